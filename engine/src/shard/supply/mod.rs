//! Supply: what a queue has left to sell. Calls, holds, waitlists and the status all read [`Shard::supply`].
//!
//! A sale outside a tour may sell all of its [stock](super::showtime::Stock). A round is also bound by its cap, and by the
//! places that ballots have promised to their winners: [`tour`] has the formulas, and [`round_places`] the counters.

mod round_places;
mod tour;

pub(super) use round_places::RoundPlaces;

use super::Shard;
use super::showtime::Showtime;
use crate::{HoldId, Places, QueueId, QueueState, Refusal, RoundCap, Supply, TicketId, TicketNumber, TourId};
use tour::TourStock;

/// Who wants places of a tour's date.
#[derive(Debug, Clone, Copy)]
pub(super) enum Claimant {
    /// A buyer, with the round against whose cap the places count, and their ticket in it.
    Buyer { round: Option<QueueId>, ticket: Option<TicketNumber> },
    /// A waitlist's offer, which counts against the cap of the current round.
    Offer,
}

impl Claimant {
    /// A buyer who makes a new hold in this turn, or with a channel code.
    pub(super) fn in_turn(turn: Option<TicketId>) -> Self {
        Self::Buyer { round: turn.map(|it| it.queue), ticket: turn.map(|it| it.number) }
    }
}

impl Shard {
    /// What a queue has left to sell. For a date on sale, it is what the current round has left on that date.
    pub(super) fn supply(&self, queue: &Showtime) -> Supply {
        if let Some(tour) = self.tour_of_round(queue.id) {
            return TourStock::new(self, tour).supply(queue.id.own_queue(), None);
        }
        match self.tour_of_date(queue.id) {
            Some(tour) if queue.queue.head.state == QueueState::Open => {
                TourStock::new(self, tour).supply(self.current_round(tour).own_queue(), Some(queue.id))
            }
            _ => queue.stock().supply(),
        }
    }

    /// What a round has left on each date that is on sale, in the order of their ids.
    pub(super) fn supply_by_date(&self, tour: TourId, round: QueueId) -> Vec<Supply> {
        let stock = TourStock::new(self, tour);
        self.dates_on_sale(tour).map(|date| stock.supply(round, Some(date.id))).collect()
    }

    /// How many buyers without a hold a queue may have after a step.
    pub(super) fn call_limit(&self, queue: &Showtime) -> u64 {
        let Some(tour) = self.tour_of_round(queue.id) else { return queue.own_call_limit() };
        let round = queue.id.own_queue();
        let callable = TourStock::new(self, tour).callable(round, None);
        match self.ballot(round.showtime()).zip(self.ticket_limit(tour)) {
            // A step subtracts the buyers without a hold again.
            Some((ballot, limit)) => {
                self.invitations_possible(queue, ballot, limit, callable) + queue.queue.present_without_hold()
            }
            None => callable,
        }
    }

    /// Whether a ballot that has ended can promise seats to one more winner, and every other promise still holds.
    pub(super) fn has_seats_for_another_winner(&self, tour: TourId, ballot: QueueId) -> bool {
        let live_turns = |id: QueueId| self.queue(id).queue.head.active;
        if self.ballots_of(tour).any(|other| other != ballot && live_turns(other) > 0) {
            return false;
        }
        let free = TourStock::new(self, tour).callable(ballot, None);
        match live_turns(ballot) {
            0 => free > 0,
            live => free / u64::from(self.ticket_limit(tour).unwrap_or(1)) > live,
        }
    }

    /// The buyer of an existing hold, or of the order that was placed with it.
    pub(super) fn claimant_of(&self, hold: HoldId, ticket: Option<TicketNumber>) -> Claimant {
        Claimant::Buyer { round: self.tours.hold_rounds.get(hold.counter()).copied(), ticket }
    }

    /// Refuses free places in exchange for `removed` ones, if they exceed a cap or are promised to somebody else.
    pub(super) fn check_supply(
        &self,
        date: &Showtime,
        claimant: Claimant,
        added: &Places,
        removed: &Places,
    ) -> Result<(), Refusal> {
        let Some(allowance) = self.allowance(date, claimant) else { return Ok(()) };
        let count = |places| u64::from(super::showtime::count(places));
        let more = count(added).saturating_sub(count(removed));
        let more_callable = u64::from(date.callable_among(added).saturating_sub(date.callable_among(removed)));
        let available = |count| u32::try_from(count).unwrap_or(u32::MAX);
        if more > allowance.within_cap {
            return Err(Refusal::CapReached { available: available(allowance.ordinary()) });
        }
        if more > allowance.unpromised_in_cap || more_callable > allowance.unpromised {
            return Err(Refusal::SeatsPromised { available: available(allowance.ordinary()) });
        }
        Ok(())
    }

    /// The most ordinary places that caps and promises leave for a waitlist's offer.
    pub(super) fn offer_room(&self, date: &Showtime) -> u64 {
        self.allowance(date, Claimant::Offer).map_or(u64::MAX, |it| it.ordinary())
    }

    /// `None` if neither a cap nor a promise applies.
    fn allowance(&self, date: &Showtime, claimant: Claimant) -> Option<tour::Allowance> {
        let tour = self.tour_of_date(date.id)?;
        let (round, ticket) = match claimant {
            Claimant::Buyer { round, ticket } => (round, ticket),
            Claimant::Offer => (Some(self.current_round(tour).own_queue()), None),
        };
        if round.and_then(|round| self.cap_of(round)).is_none() && tour::promises(self, tour).next().is_none() {
            return None;
        }
        let has_turn = round.zip(ticket).is_some_and(|(round, number)| self.queue(round).queue.is_shopping(number));
        Some(TourStock::new(self, tour).allowance(date.id, round, has_turn))
    }

    pub(super) fn cap_of(&self, round: QueueId) -> Option<RoundCap> {
        self.attributes.get(&round.showtime())?.cap
    }

    /// The caller has validated the cap, and found the round, which is not a rehearsal's.
    pub(super) fn store_cap(&mut self, round: QueueId, cap: Option<RoundCap>) {
        if cap != self.cap_of(round) {
            self.attributes.get_or_default(round.showtime()).cap = cap;
            self.schedule_step(round.showtime());
        }
    }

    /// Applies the rule to the tours that are on sale when the group reaches its level. Until then, their dates are not compressed.
    pub(super) fn start_checking_supply(&mut self) {
        let dates = self.tours.all.keys().flat_map(|tour| self.showtimes.unclosed(tour.date_ids()));
        for id in Vec::from_iter(dates.map(|date| date.id)) {
            self.update_accessible_release(id);
            self.schedule_calling_round(id);
        }
    }
}
