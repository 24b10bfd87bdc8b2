//! Verifies the rows of exclusions against each other and against their tours.

use super::{ExcludedPerson, Exclusion, ExclusionId, PersonId, tour_key};
use crate::shard::Shard;
use crate::{ExclusionStage, TicketId, TourId, UserId};
use std::collections::BTreeMap;

impl Shard {
    pub(in crate::shard) fn audit_exclusions(&self) -> Result<(), String> {
        for (&key, exclusion) in self.exclusions.all.iter() {
            let id = ExclusionId { tour: TourId(key[0]), number: exclusion.view.number };
            let follows_another = key[1] > 1 && self.exclusions.all.contains_key(&[key[0], key[1] - 1]);
            if self.tour(id.tour).is_err() || id.key() != key || !(key[1] == 1 || follows_another) {
                return Err(format!("exclusion {} of {} has no tour, or a wrong number", key[1], id.tour));
            }
            self.audit_exclusion(id, exclusion)
                .map_err(|reason| format!("exclusion {} of {}: {reason}", id.number.0, id.tour))?;
        }
        self.audit_bars()
    }

    fn audit_exclusion(&self, id: ExclusionId, exclusion: &Exclusion) -> Result<(), &'static str> {
        let view = &exclusion.view;
        let has_ended = matches!(view.stage, ExclusionStage::Finished | ExclusionStage::Undone);
        let is_undone = matches!(view.stage, ExclusionStage::Undoing | ExclusionStage::Undone);
        if exclusion.step_at.is_none() != has_ended
            || exclusion.target.is_some() != (view.stage == ExclusionStage::Barring)
            || view.undone_at.is_some() != is_undone
        {
            return Err("its stage contradicts its progress");
        }
        let mut people = 0;
        let mut readmitted = 0;
        for (_, person) in self.exclusions.people_of(id, UserId(0)) {
            self.audit_excluded_person(id.tour, &person)?;
            people += 1;
            readmitted += u32::from(person.readmitted_at.is_some());
        }
        if !view.is_erased && (people != view.counts.people || readmitted != view.counts.readmitted) {
            return Err("its people are counted wrong");
        }
        if view.stage == ExclusionStage::Undone && readmitted < people {
            return Err("it is undone, and still bars somebody");
        }
        Ok(())
    }

    fn audit_excluded_person(&self, tour: TourId, person: &ExcludedPerson) -> Result<(), &'static str> {
        let exists = |ticket: &TicketId| {
            let round = ticket.queue.showtime();
            self.tour_of_round(round) == Some(tour)
                && self.showtimes.get(&round).is_some_and(|round| round.queue.owner(ticket.number).is_some())
        };
        if !person.places.iter().all(exists) {
            return Err("a person's place is missing");
        }
        if person.readmitted_at.is_some() && !person.keys.is_empty() {
            return Err("a readmitted person's address or card is barred");
        }
        Ok(())
    }

    /// Verifies that the bars are exactly those of the people who were not readmitted.
    fn audit_bars(&self) -> Result<(), String> {
        let mut barred = 0;
        let mut barred_keys = BTreeMap::new();
        for (key, person) in self.exclusions.people.iter_from([0; 3]) {
            let id = PersonId::from_key(key);
            if !self.exclusions.all.contains_key(&id.exclusion.key()) {
                return Err(format!("the exclusion of {} is missing", id.user));
            }
            if person.readmitted_at.is_none() {
                if self.exclusions.bars.get(&id.bar_key()) != Some(id.exclusion.number) {
                    return Err(format!("{} is excluded and not barred", id.user));
                }
                barred += 1;
            }
            for key in person.keys {
                *barred_keys.entry(tour_key(id.exclusion.tour, key)).or_insert(0) += 1;
            }
        }
        if barred != self.exclusions.bars.len() {
            return Err("somebody is barred without an exclusion".into());
        }
        if !self.exclusions.barred_keys.iter_from([0; 3]).eq(barred_keys) {
            return Err("the barred addresses and cards are counted wrong".into());
        }
        Ok(())
    }
}
