//! The link between a hold and its queue ticket. In a tour, the ticket is in a round, and its holds are on any dates.

use crate::shard::Shard;
use crate::shard::holds::Hold;
use crate::shard::queue::TicketStanding;
use crate::shard::showtime::Showtime;
use crate::{HoldId, OrderView, QueueId, QueueState, ShowtimeId, TicketId, TicketNumber, UserId};

impl Showtime {
    pub(in crate::shard) const fn queue_id(&self) -> QueueId {
        self.id.own_queue()
    }

    /// Ranks a user's rounds. The one with the lowest value matters most to them.
    fn urgency_for(&self, user: UserId) -> u8 {
        match self.queue.ticket_of(user).map(|number| self.queue.standing(number)) {
            _ if self.has_stopped_turns() => 3,
            Some(TicketStanding::Shopping { .. }) => 0,
            Some(TicketStanding::Called { .. }) => 1,
            Some(TicketStanding::Prequeue | TicketStanding::Waiting) if self.queue.head.state != QueueState::Closed => {
                2
            }
            _ => 3,
        }
    }
}

impl Shard {
    /// Like [`Self::queue_of`], but prefers a round in which the user has a turn or a place.
    pub(in crate::shard) fn queue_of_user(&self, id: ShowtimeId, user: UserId) -> QueueId {
        let current = self.queue_of(id);
        let Some(tour) = self.tour_of_date(id) else { return current };
        if !self.showtimes.contains_key(&id) {
            return id.own_queue();
        }
        let rounds = self.showtimes.range(tour.round_ids());
        rounds
            .min_by_key(|round| (round.urgency_for(user), round.queue_id() != current))
            .map_or(current, Showtime::queue_id)
    }

    /// The queue in which a buyer has this ticket. A command names only its number, which a buyer can have in two rounds.
    pub(in crate::shard) fn queue_of_ticket(
        &self,
        id: ShowtimeId,
        user: UserId,
        number: Option<TicketNumber>,
    ) -> QueueId {
        let Some(tour) = self.tour_of_date(id) else { return id.own_queue() };
        let has_ticket = |round: &&Showtime| number.is_some() && round.queue.ticket_of(user) == number;
        let rounds = self.showtimes.range(tour.round_ids()).filter(has_ticket);
        let current = self.current_round(tour).own_queue();
        rounds
            .min_by_key(|round| (round.urgency_for(user), round.queue_id() != current))
            .map_or(current, Showtime::queue_id)
    }

    /// The round in which a hold was made, or else its own showtime.
    pub(in crate::shard) fn queue_of_hold(&self, hold: HoldId, showtime: ShowtimeId) -> QueueId {
        self.tours.hold_rounds.get(hold.counter()).copied().unwrap_or(showtime.own_queue())
    }

    /// The queue ticket with which a hold was made.
    pub(in crate::shard) fn ticket_of_hold(&self, id: HoldId, hold: &Hold) -> Option<TicketId> {
        Some(TicketId { number: hold.ticket?, queue: self.queue_of_hold(id, hold.showtime) })
    }

    /// The queue ticket with which an order's hold was made.
    pub(in crate::shard) fn ticket_of_order(&self, order: &OrderView) -> Option<TicketId> {
        Some(TicketId { number: order.ticket?, queue: self.queue_of_hold(order.hold, order.showtime) })
    }

    /// The live holds that were made with a ticket, date by date.
    pub(in crate::shard) fn holds_of_ticket(&self, ticket: TicketId) -> impl Iterator<Item = (HoldId, &Hold)> {
        let owner = self.queue(ticket.queue).queue.owner(ticket.number).unwrap_or_default();
        let buyers = self.sales_of_queue(ticket.queue.showtime()).filter_map(move |sale| sale.buyers.get(&owner));
        let holds = buyers.flat_map(|buyer| buyer.holds.iter()).filter_map(|id| Some((id, self.live_hold(id)?)));
        holds.filter(move |&(id, hold)| self.ticket_of_hold(id, hold) == Some(ticket))
    }

    /// Whether a turn outlasts its purchase, because its buyer may want another date.
    pub(in crate::shard) fn may_buy_another_date(&self, ticket: TicketId) -> bool {
        let Some(tour) = self.tour_of(ticket.queue.showtime()) else { return false };
        let owner = self.queue(ticket.queue).queue.owner(ticket.number).unwrap_or_default();
        self.dates_on_sale(tour).nth(1).is_some() && self.check_tour_limit(ticket.queue.showtime(), owner, 1, 0).is_ok()
    }
}
