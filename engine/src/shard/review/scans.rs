//! Finds the members of a group. There is no index, which would cost more memory than the signals themselves.
//!
//! A scan of places visits the tickets of each round in order. Its cursor has the round's index in its upper half, and
//! the number of tickets that it has visited there in the lower. A scan of cards has the next order's counter.

use super::PAGE_LEN;
use crate::shard::Shard;
use crate::shard::showtime::Showtime;
use crate::{OrderView, ReviewCutoff, ScanCursor, SignalFilter, Signals, TicketId, TicketNumber, TourId, UserId};

/// An order or a card costs a scan as much as this many places.
pub(super) const PLACES_PER_ORDER: usize = 8;

/// Where a scan has stopped.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::shard) enum Scan {
    /// At a ticket or an order of the group. This is its own user id, who may be barred.
    Found(UserId),
    /// At its limit, before the end.
    Paused,
    /// At the end.
    End,
}

/// Consecutive tickets of a round that share a page of signals.
pub(super) struct TicketRun<'a> {
    pub(super) round: &'a Showtime,
    round_index: u64,
    /// The number of the ticket before the first.
    after: u64,
    pub(super) len: usize,
    /// The signals from the first ticket on. They may end before or after the last.
    signals: &'a [Signals],
}

impl TicketRun<'_> {
    /// The tickets that belong to a group. One without signals belongs to none.
    pub(super) fn members(&self, filter: &SignalFilter) -> impl Iterator<Item = (TicketNumber, &Signals)> {
        let tickets = (self.after + 1..).map(TicketNumber).zip(self.signals).take(self.len);
        tickets.filter(move |(_, signals)| **signals != Signals::default() && filter.matches(signals, None))
    }

    pub(super) fn owner(&self, number: TicketNumber) -> UserId {
        self.round.queue.owner(number).expect("a run has only tickets that exist")
    }

    /// Where the scan continues after this run.
    pub(super) const fn end(&self) -> ScanCursor {
        ScanCursor((self.round_index << u32::BITS) + self.after + self.len as u64)
    }
}

impl Shard {
    /// Continues a scan until it finds a member of a group. It subtracts the places that it visits from `left`.
    pub(in crate::shard) fn next_group_member(
        &self,
        tour: TourId,
        filter: &SignalFilter,
        cutoff: Option<&ReviewCutoff>,
        cursor: &mut ScanCursor,
        left: &mut usize,
    ) -> Scan {
        if self.tour(tour).is_err() {
            Scan::End
        } else if filter.card.is_some() {
            self.next_member_by_card(tour, filter, cutoff, cursor, left)
        } else {
            self.next_member_by_place(tour, filter, cutoff, cursor, left)
        }
    }

    fn next_member_by_place(
        &self,
        tour: TourId,
        filter: &SignalFilter,
        cutoff: Option<&ReviewCutoff>,
        cursor: &mut ScanCursor,
        left: &mut usize,
    ) -> Scan {
        while let Some(mut run) = self.next_ticket_run(tour, cutoff, *cursor, *left) {
            if *left == 0 {
                return Scan::Paused;
            }
            let found = run.members(filter).next().map(|(number, _)| number);
            if let Some(number) = found {
                run.len = (number.0 - run.after) as usize;
            }
            *left -= run.len;
            *cursor = run.end();
            if let Some(number) = found {
                return Scan::Found(run.owner(number));
            }
        }
        Scan::End
    }

    fn next_member_by_card(
        &self,
        tour: TourId,
        filter: &SignalFilter,
        cutoff: Option<&ReviewCutoff>,
        cursor: &mut ScanCursor,
        left: &mut usize,
    ) -> Scan {
        let last_order = cutoff.map_or(u64::MAX, |cutoff| cutoff.last_order);
        for (counter, card) in self.cards_from(tour, cursor.0).take_while(|&(counter, _)| counter <= last_order) {
            if *left == 0 {
                return Scan::Paused;
            }
            *left = left.saturating_sub(PLACES_PER_ORDER);
            *cursor = ScanCursor(counter + 1);
            // The card is compared first, because reading an order may decompress it.
            if filter.card == Some(card.0)
                && let Some(order) = self.orders.get(counter)
                && filter.matches(&self.signals_of_place(self.place_of_order(tour, order)), Some(card))
            {
                return Scan::Found(order.user);
            }
        }
        Scan::End
    }

    /// Up to `len_max` of the tickets that a scan of places visits next, or `None` at its end. The tour must exist.
    pub(super) fn next_ticket_run(
        &self,
        tour: TourId,
        cutoff: Option<&ReviewCutoff>,
        cursor: ScanCursor,
        len_max: usize,
    ) -> Option<TicketRun<'_>> {
        let first_index = u8::try_from(cursor.0 >> u32::BITS).ok()?;
        let mut after = cursor.0 & u64::from(u32::MAX);
        for round in self.showtimes.range(tour.round(first_index)..=tour.round(u8::MAX)) {
            let round_index = round.id.0 - tour.first_round().0;
            let previewed = cutoff.map_or(u64::MAX, |it| it.joined.get(round_index as usize).copied().unwrap_or(0));
            let last = round.queue.head.joined.min(previewed);
            if after < last {
                let slot = after % PAGE_LEN;
                let len = ((last - after).min(PAGE_LEN - slot) as usize).min(len_max);
                let page = self.review.signals.get(&[round.id.0, after / PAGE_LEN]);
                let signals = page.and_then(|page| page.get(slot as usize..)).unwrap_or_default();
                return Some(TicketRun { round, round_index, after, len, signals });
            }
            after = 0;
        }
        None
    }

    /// See [`ReviewedOrder::place`](crate::ReviewedOrder::place).
    pub(super) fn place_of_order(&self, tour: TourId, order: &OrderView) -> Option<TicketId> {
        self.ticket_of_order(order).or_else(|| self.latest_place(tour, order.user))
    }

    pub(super) fn signals_of_place(&self, place: Option<TicketId>) -> Signals {
        place.map(|ticket| self.signals_of(ticket)).unwrap_or_default()
    }
}
