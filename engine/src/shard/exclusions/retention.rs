//! Deletes the personal data of a tour's exclusions when its retention ends, and all their rows when a rehearsal does.

use crate::shard::Shard;
use crate::{TourId, UserId};

impl Shard {
    /// Whether one of a tour's exclusions has a step to come.
    pub(in crate::shard) fn has_running_exclusion(&self, tour: TourId) -> bool {
        self.exclusions.of_tour(tour).any(|(_, exclusion)| exclusion.step_at.is_some())
    }

    /// Erases the texts of a tour's exclusions, none of which may be running, and up to `count` of their people. Returns
    /// whether any people are left.
    pub(in crate::shard) fn forget_exclusions(&mut self, tour: TourId, count: usize) -> bool {
        let unerased = self.exclusions.of_tour(tour).filter(|(_, exclusion)| !exclusion.view.is_erased);
        for id in unerased.map(|(id, _)| id).collect::<Vec<_>>() {
            let view = &mut self.exclusions.get_mut(id).view;
            view.is_erased = true;
            view.reason = String::new();
            view.contact = String::new();
        }
        self.delete_excluded_people(tour, count)
    }

    pub(in crate::shard) fn purge_exclusions(&mut self, tour: TourId) {
        self.delete_excluded_people(tour, usize::MAX);
        let all = self.exclusions.of_tour(tour).map(|(id, exclusion)| (id, exclusion.step_at));
        for (id, step_at) in all.collect::<Vec<_>>() {
            self.exclusions.all.remove(id.key());
            self.deadlines.replace(step_at, None, id.due());
        }
    }

    /// Deletes up to `count` people of a tour's exclusions with their bars. Returns whether any are left.
    fn delete_excluded_people(&mut self, tour: TourId, count: usize) -> bool {
        let exclusions = self.exclusions.of_tour(tour).map(|(id, _)| id);
        let people = exclusions.flat_map(|id| self.exclusions.people_of(id, UserId(0)));
        let mut batch: Vec<_> = people.take(count.saturating_add(1)).collect();
        let has_more = batch.len() > count;
        batch.truncate(count);
        for (id, mut person) in batch {
            // A readmitted person's bar, if they have one, belongs to another exclusion.
            if person.readmitted_at.is_none() {
                self.exclusions.lift_bars(id, &mut person);
            }
            self.exclusions.people.remove(id.key());
        }
        has_more
    }
}
