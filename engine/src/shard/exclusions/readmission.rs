//! `Readmit`: lifts a person's bars, and gives their places back.
//!
//! Baskets, waitlist entries, cancelled orders and refunded tickets do not return, because others may have those seats now.

use super::{ExcludedPerson, ExclusionId, PersonId};
use crate::group_state::Events;
use crate::shard::Shard;
use crate::{Event, ExclusionNumber, Outcome, Refusal, TicketId, TourId, UserId};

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
        let rows: Vec<PersonId> = self.rows_in_exclusion(exclusion, user).map(|(id, _)| id).collect();
        if rows.is_empty() {
            return Err(Refusal::NoSuchUser);
        }

        for id in rows {
            let person = self.exclusions.person(id);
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

        let ExclusionId { tour, number } = id.exclusion;
        if let Some((other_id, mut other)) = self.barring_row(tour, id.user) {
            // Another of their ids is still barred, so its readmission gives these places back, and announces it.
            for ticket in std::mem::take(&mut person.places) {
                other.add_place(ticket);
            }
            self.exclusions.people.insert(other_id.key(), &other);
        } else {
            self.restore_best_places(&mut person, events);
            let user = self.identity.canonical_id(id.user);
            events.push(tour.first_round(), Event::BuyerReadmitted { exclusion: number, user });
        }
        self.exclusions.people.insert(id.key(), &person);
    }

    /// Restores the best possible place in each round, which is then an obstacle to the others. The caller stores the person.
    fn restore_best_places(&mut self, person: &mut ExcludedPerson, events: &mut Events) {
        let mut places = person.places.clone();
        places.sort_by_cached_key(|ticket: &TicketId| {
            let round = self.queue(ticket.queue);
            (ticket.queue, round.queue.public_position(ticket.number, round.sale().method), ticket.number)
        });
        for ticket in places {
            if self.turn_obstacle(ticket, true).is_none() {
                self.restore_place(ticket, true, events);
                person.places.retain(|&other| other != ticket);
            }
        }
    }
}
