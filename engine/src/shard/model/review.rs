//! Model of review: the signals of places, the cards of orders, their retention, and the scans for groups.

use super::{Model, count_places};
use crate::*;
use std::collections::{BTreeMap, BTreeSet};

const SIGNALS_KEPT: Millis = Millis(90 * 86_400_000);

#[derive(Debug, Clone, Default)]
pub(crate) struct ModelReview {
    /// The tours that have review on.
    pub(crate) tours: BTreeSet<TourId>,
    /// When the signals of each round are deleted.
    pub(super) expiries: BTreeMap<ShowtimeId, Timestamp>,
    pub(crate) cards: BTreeMap<OrderId, CardHash>,
}

/// Something that the scan for a group visits, in the order of the scan.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ScanItem {
    /// A round and a ticket number.
    Place(ShowtimeId, u64),
    Card(OrderId),
}

impl ScanItem {
    /// The part of a step's allowance that the visit takes.
    pub(super) fn cost(self) -> usize {
        match self {
            Self::Place(..) => 1,
            Self::Card(_) => 8,
        }
    }
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_review(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::JoinRound(args) => self.join_round(args),
            ShardCommand::RecordCardPayment(args) => self.pay_with(&args.payment, false, Some(args.card)),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    pub(super) fn set_review(&mut self, tour: TourId, is_on: bool) -> Result<(), Refusal> {
        self.require_tour(tour)?;
        self.review.tours.remove(&tour);
        self.review.tours.extend(is_on.then_some(tour));
        Ok(())
    }

    fn has_review(&self, id: ShowtimeId) -> bool {
        self.tour_of(id).is_some_and(|tour| self.review.tours.contains(&tour))
    }

    fn join_round(&mut self, args: &JoinRound) -> Result<Outcome, Refusal> {
        let outcome = self.execute(&args.without_signals())?;
        if let Outcome::Queued { ticket, joined: true } = &outcome
            && self.has_review(ticket.queue.showtime())
            && args.signals != Signals::default()
        {
            let round = ticket.queue.showtime();
            self.show_mut(round).tickets[ticket.number.0 as usize - 1].signals = args.signals;
            let opening = self.shows[&round].sale.opens_at.unwrap_or(self.now).max(self.now);
            self.review.expiries.entry(round).or_insert(opening + SIGNALS_KEPT);
        }
        Ok(outcome)
    }

    /// Counts the retention of a round's signals from now, because the round has opened.
    pub(super) fn restart_signal_retention(&mut self, round: ShowtimeId) {
        if let Some(at) = self.review.expiries.get_mut(&round) {
            *at = self.now + SIGNALS_KEPT;
        }
    }

    pub(super) fn delete_signals(&mut self, round: ShowtimeId) {
        self.review.expiries.remove(&round);
        self.show_mut(round).tickets.iter_mut().for_each(|ticket| ticket.signals = Signals::default());
    }

    /// Deletes the signals of all of a person's places in a round.
    pub(super) fn blank_signals(&mut self, round: ShowtimeId, user: UserId) {
        for number in self.places_in_round(round, user) {
            self.show_mut(round).tickets[number as usize - 1].signals = Signals::default();
        }
    }

    pub(super) fn store_card(&mut self, order: &OrderView, card: CardHash) {
        if self.has_review(order.showtime) && !order.user.is_counter_customer() {
            self.review.cards.insert(order.order, card);
            self.repeat_purge_of(order.showtime.tour().unwrap());
        }
    }

    /// Makes the retention job return to a tour, which has got new personal data.
    pub(super) fn repeat_purge_of(&mut self, tour: TourId) {
        self.identity.purges.retain(|(id, _)| *id != tour.first_round());
    }

    /// The orders of a tour that have a card, oldest first.
    fn orders_with_card(&self, tour: TourId) -> Vec<OrderId> {
        let of_tour = self.orders.iter().filter(|order| order.showtime.tour() == Some(tour));
        of_tour.map(|order| order.order).filter(|id| self.review.cards.contains_key(id)).collect()
    }

    /// Deletes up to `count` cards of a tour, and returns whether any are left.
    pub(super) fn delete_cards(&mut self, tour: TourId, count: usize) -> bool {
        let orders = self.orders_with_card(tour);
        for id in orders.iter().take(count) {
            self.review.cards.remove(id);
        }
        orders.len() > count
    }

    /// The place whose turn an order used, or else its buyer's latest.
    fn reviewed_place(&self, order: &OrderView) -> Option<TicketId> {
        self.ticket_of_order(order).or_else(|| self.latest_place(order.showtime.tour()?, order.user))
    }

    fn signals_of_order(&self, order: &OrderView) -> Signals {
        self.reviewed_place(order).map(|place| self.ticket(place).signals).unwrap_or_default()
    }

    /// Everything that the scan for a group visits.
    pub(super) fn scan_items(
        &self,
        tour: TourId,
        filter: &SignalFilter,
        cutoff: Option<&ReviewCutoff>,
    ) -> Vec<ScanItem> {
        if filter.card.is_some() {
            let is_in_time = |id: &OrderId| cutoff.is_none_or(|cutoff| id.counter() <= cutoff.last_order);
            return self.orders_with_card(tour).into_iter().filter(is_in_time).map(ScanItem::Card).collect();
        }
        let mut items = Vec::new();
        for (index, round) in self.rounds(tour).into_iter().enumerate() {
            let last = cutoff.map_or(u64::MAX, |cutoff| cutoff.joined.get(index).copied().unwrap_or(0));
            let numbers = 1..=last.min(self.shows[&round].tickets.len() as u64);
            items.extend(numbers.map(|number| ScanItem::Place(round, number)));
        }
        items
    }

    /// The owner of the item, if it belongs to the group.
    pub(super) fn member_at(&self, item: ScanItem, filter: &SignalFilter) -> Option<UserId> {
        match item {
            ScanItem::Place(round, number) => {
                let ticket = &self.shows[&round].tickets[number as usize - 1];
                (ticket.signals != Signals::default() && filter.matches(&ticket.signals, None)).then_some(ticket.user)
            }
            ScanItem::Card(id) => {
                let order = &self.orders[self.order_index(id).unwrap()];
                filter.matches(&self.signals_of_order(order), Some(self.review.cards[&id])).then_some(order.user)
            }
        }
    }

    /// The person of each place or order of a group, including those who are barred.
    pub(crate) fn group(&self, tour: TourId, filter: &SignalFilter, cutoff: Option<&ReviewCutoff>) -> Vec<UserId> {
        let members = self.scan_items(tour, filter, cutoff).into_iter().filter_map(|item| self.member_at(item, filter));
        members.map(|user| self.owning_account(user)).collect()
    }

    /// All pages of `GetGroupMembers`.
    pub(crate) fn group_members(
        &self,
        tour: TourId,
        filter: &SignalFilter,
        cutoff: Option<&ReviewCutoff>,
    ) -> Vec<UserId> {
        self.group(tour, filter, cutoff).into_iter().filter(|&user| !self.is_barred(tour, user)).collect()
    }

    pub(crate) fn review_cutoff(&self, tour: TourId) -> Option<ReviewCutoff> {
        self.tours.get(&tour)?;
        let joined = self.rounds(tour).iter().map(|round| self.shows[round].tickets.len() as u64).collect();
        Some(ReviewCutoff { joined, last_order: self.orders_made })
    }

    /// All pages of `GetSignals`.
    pub(crate) fn signal_values(&self, tour: TourId, kind: SignalKind, filter: &SignalFilter) -> Vec<u64> {
        let tickets = self.rounds(tour).into_iter().flat_map(|round| &self.shows[&round].tickets);
        let counted = tickets.filter(|it| filter.matches(&it.signals, None) && !self.is_barred(tour, it.user));
        counted.filter_map(|ticket| ticket.signals.value(kind)).collect()
    }

    /// All pages of `GetReviewedOrders`.
    pub(crate) fn reviewed_orders(&self, tour: TourId, filter: &SignalFilter) -> Vec<ReviewedOrder> {
        let mut orders = Vec::from_iter(self.orders.iter().filter(|order| order.showtime.tour() == Some(tour)));
        orders.retain(|order| order.state == OrderState::Completed);
        orders.retain(|order| !order.user.is_counter_customer() && !self.is_barred(tour, order.user));
        orders.sort_by_key(|order| order.showtime);
        let reviewed = orders.into_iter().map(|order| ReviewedOrder {
            user: self.owning_account(order.user),
            place: self.reviewed_place(order),
            signals: self.signals_of_order(order),
            card: self.review.cards.get(&order.order).copied(),
            tickets: count_places(&order.places),
        });
        reviewed.filter(|order| filter.matches(&order.signals, order.card)).collect()
    }
}
