//! `Readmit`: lifts a person's bars, and gives their places back.
//!
//! Baskets, waitlist entries, cancelled orders and refunded tickets do not return, because others may have those seats now.

use super::{ExcludedPerson, ExclusionId, PersonId};
use crate::group_state::Events;
use crate::shard::Shard;
use crate::{Event, ExclusionNumber, Outcome, Refusal, TourId, UserId};
use std::collections::BTreeMap;

impl Shard {
    pub(in crate::shard) fn readmit(
        &mut self,
        tour: TourId,
        number: ExclusionNumber,
        user: UserId,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let exclusion = ExclusionId { tour, number };
        self.unerased_exclusion(exclusion)?;
        let rows: Vec<_> = self.rows_in_exclusion(exclusion, user).collect();
        if rows.is_empty() {
            return Err(Refusal::NoSuchUser);
        }

        for (id, person) in rows {
            if person.readmitted_at.is_none() {
                self.readmit_person(id, person, events);
            }
        }
        Ok(Outcome::Done)
    }

    /// Readmits a person who is barred.
    pub(super) fn readmit_person(&mut self, id: PersonId, mut person: ExcludedPerson, events: &mut Events) {
        person.readmitted_at = Some(self.state.now);
        self.exclusions.lift_bars(id, &mut person);
        self.exclusions.get_mut(id.exclusion).view.counts.readmitted += 1;

        let mut last_places = BTreeMap::new();
        for &ticket in &person.places {
            last_places.insert(ticket.queue, ticket);
        }
        for ticket in last_places.into_values() {
            if self.turn_obstacle(ticket, true).is_none() {
                self.restore_place(ticket, true, events);
                person.places.retain(|&other| other != ticket);
            }
        }
        self.exclusions.people.insert(id.key(), &person);
        let ExclusionId { tour, number } = id.exclusion;
        events.push(tour.first_round(), Event::BuyerReadmitted { exclusion: number, user: id.user });
    }
}
