//! The queries of review, which page out a tour's signals, orders and groups.
//!
//! Only the bounds and the limit end a page, so all replicas give the same pages. The query's budget ends a step.

use super::scans::{PLACES_PER_ORDER, Scan};
use crate::incremental::{QueryBudget, cost};
use crate::shard::Shard;
use crate::shard::showtime::count;
use crate::{
    GROUP_MEMBERS_PER_ANSWER_MAX, MemberPage, OrderState, OrderView, QueryStep, ReviewCutoff, ReviewedOrder,
    ReviewedOrderPage, ScanCursor, ShardAnswer, SignalFilter, SignalKind, SignalPage, TourId, UserId,
};

/// The number of places that a query visits before it looks at its budget. It is a multiple of [`PLACES_PER_ORDER`], so
/// that it does not change where a page ends.
const PLACES_AT_ONCE_MAX: usize = 1_024;
/// The number of places whose signals are compared per cost unit.
const PLACES_PER_UNIT: usize = 4;
/// The cursor of a scan of orders has the date's index above this many bits, and the next order's counter below.
const COUNTER_BITS: u32 = 48;

/// The progress of a scan through one page.
struct PageScan {
    tour: TourId,
    filter: SignalFilter,
    cursor: ScanCursor,
    /// How many more places the page may visit.
    left: usize,
}

impl Shard {
    pub(in crate::shard) fn review_cutoff(&self, tour: TourId) -> Option<ReviewCutoff> {
        self.tour(tour).ok()?;
        let joined = self.showtimes.range(tour.round_ids()).map(|round| round.queue.head.joined);
        Some(ReviewCutoff { joined: joined.collect(), last_order: self.counters.order })
    }

    fn begin_page(&self, tour: TourId, filter: SignalFilter, cursor: ScanCursor) -> PageScan {
        PageScan { tour, filter, cursor, left: self.state.bounds.places_scanned_max }
    }

    pub(in crate::shard) fn signal_page(
        &self,
        tour: TourId,
        kind: SignalKind,
        filter: SignalFilter,
        from: ScanCursor,
    ) -> QueryStep<Self> {
        if kind == SignalKind::Card || filter.card.is_some() {
            return QueryStep::Answer(ShardAnswer::Signals(SignalPage::default()));
        }
        self.collect_signals(self.begin_page(tour, filter, from), kind, Vec::new())
    }

    fn collect_signals(&self, mut scan: PageScan, kind: SignalKind, mut values: Vec<u64>) -> QueryStep<Self> {
        let mut budget = QueryBudget::new(&self.state.bounds);
        while self.tour(scan.tour).is_ok()
            && let Some(run) = self.next_ticket_run(scan.tour, None, scan.cursor, scan.left)
        {
            if scan.left == 0 {
                return QueryStep::Answer(ShardAnswer::Signals(SignalPage { values, next: Some(scan.cursor) }));
            }
            for (number, signals) in run.members(&scan.filter) {
                // An exclusion ends every unused place, so the others alone need a look-up.
                if !run.round.queue.is_unused(number) {
                    budget.spend(cost::READ);
                    if self.is_barred(scan.tour, run.owner(number)) {
                        continue;
                    }
                }
                values.extend(signals.value(kind));
            }
            scan.left -= run.len;
            scan.cursor = run.end();
            budget.spend(cost::READ + run.len / PLACES_PER_UNIT);
            if budget.is_spent() {
                return QueryStep::More(Box::new(move |shard: &Self| shard.collect_signals(scan, kind, values)));
            }
        }
        QueryStep::Answer(ShardAnswer::Signals(SignalPage { values, next: None }))
    }

    pub(in crate::shard) fn member_page(
        &self,
        tour: TourId,
        filter: SignalFilter,
        cutoff: Option<ReviewCutoff>,
        from: ScanCursor,
        limit: u32,
    ) -> QueryStep<Self> {
        let limit = limit.clamp(1, GROUP_MEMBERS_PER_ANSWER_MAX) as usize;
        self.collect_members(self.begin_page(tour, filter, from), cutoff, limit, Vec::new())
    }

    fn collect_members(
        &self,
        mut scan: PageScan,
        cutoff: Option<ReviewCutoff>,
        limit: usize,
        mut people: Vec<UserId>,
    ) -> QueryStep<Self> {
        let mut budget = QueryBudget::new(&self.state.bounds);
        let next = loop {
            let allowed = scan.left.min(PLACES_AT_ONCE_MAX);
            let mut unused = allowed;
            let stop = self.next_group_member(scan.tour, &scan.filter, cutoff.as_ref(), &mut scan.cursor, &mut unused);
            let visited = allowed - unused;
            scan.left -= visited;
            match stop {
                Scan::Found(user) if self.is_barred(scan.tour, user) => {}
                Scan::Found(user) => people.push(self.identity.canonical_id(user)),
                Scan::Paused if scan.left > 0 => {}
                Scan::Paused => break Some(scan.cursor),
                Scan::End => break None,
            }
            if people.len() == limit {
                break Some(scan.cursor);
            }
            budget.spend(cost::READ + cost::COPY + visited / PLACES_PER_UNIT);
            if budget.is_spent() {
                return QueryStep::More(Box::new(move |shard: &Self| {
                    shard.collect_members(scan, cutoff, limit, people)
                }));
            }
        };
        QueryStep::Answer(ShardAnswer::GroupMembers(MemberPage { people, next }))
    }

    pub(in crate::shard) fn reviewed_order_page(
        &self,
        tour: TourId,
        filter: SignalFilter,
        from: ScanCursor,
    ) -> QueryStep<Self> {
        self.collect_reviewed_orders(self.begin_page(tour, filter, from), Vec::new())
    }

    fn collect_reviewed_orders(&self, mut scan: PageScan, mut orders: Vec<ReviewedOrder>) -> QueryStep<Self> {
        let mut budget = QueryBudget::new(&self.state.bounds);
        while let Some((counter, next)) = self.next_order_of_tour(scan.tour, scan.cursor) {
            if scan.left == 0 {
                let page = ReviewedOrderPage { orders, next: Some(scan.cursor) };
                return QueryStep::Answer(ShardAnswer::ReviewedOrders(page));
            }
            scan.left = scan.left.saturating_sub(PLACES_PER_ORDER);
            scan.cursor = next;
            let reviewed = self.orders.get(counter).and_then(|order| self.reviewed_order(scan.tour, order));
            orders.extend(reviewed.filter(|order| scan.filter.matches(&order.signals, order.card)));
            // Besides the order, this has read its date, its buyer's bar, its signals and its card.
            budget.spend(self.orders.read_cost(counter) + 4 * cost::READ + cost::COPY);
            if budget.is_spent() {
                return QueryStep::More(Box::new(move |shard: &Self| shard.collect_reviewed_orders(scan, orders)));
            }
        }
        QueryStep::Answer(ShardAnswer::ReviewedOrders(ReviewedOrderPage { orders, next: None }))
    }

    /// The counter of the order that a scan visits next, and the cursor after it.
    fn next_order_of_tour(&self, tour: TourId, cursor: ScanCursor) -> Option<(u64, ScanCursor)> {
        self.tour(tour).ok()?;
        let first_date = tour.date((cursor.0 >> COUNTER_BITS) as u16);
        let mut from = cursor.0 % (1 << COUNTER_BITS);
        for date in self.showtimes.range(first_date..=*tour.date_ids().end()) {
            if let Some(&counter) = date.orders.get(date.orders.partition_point(|&counter| counter < from)) {
                let date_index = date.id.0 - tour.date(0).0;
                return Some((counter, ScanCursor((date_index << COUNTER_BITS) + counter + 1)));
            }
            from = 0;
        }
        None
    }

    fn reviewed_order(&self, tour: TourId, order: &OrderView) -> Option<ReviewedOrder> {
        if order.state != OrderState::Completed || order.user.is_counter_customer() || self.is_barred(tour, order.user)
        {
            return None;
        }
        let place = self.place_of_order(tour, order);
        Some(ReviewedOrder {
            user: self.identity.canonical_id(order.user),
            place,
            signals: self.signals_of_place(place),
            card: self.card_of(order),
            tickets: count(&order.places),
        })
    }
}
