//! Box office queries: orders, statistics, daily sales and blocked seats. They scan the orders incrementally, because a
//! venue can have a hundred thousand.

mod demand;
mod openings;

use super::Shard;
use super::orders::{has_refund_due, net_captured};
use super::seat_state::BlockId;
use super::showtime::Showtime;
use crate::email_address::other_spelling;
use crate::incremental::{QueryBudget, cost};
use crate::text_folding::{Words, spellings};
use crate::{
    BlockView, BoughtView, CategoryId, Money, OrderFilter, OrderId, OrderKey, OrderState, OrderView, PassTransfer,
    PaymentOutcome, QueryStep, RefundProgress, Report, ReturnedOnDay, SalesBreakdown, SalesView, SeatId, ShardAnswer,
    ShowtimeId, SoldOnDay, TaxTotal, Timestamp,
};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of orders per page.
const ORDERS_MAX: usize = 1_000;
/// The maximum number of orders listed with a failed refund.
const FAILURES_MAX: usize = 100;

/// A further condition that the orders of a search must meet.
type OrderCondition = fn(&Shard, &OrderView) -> bool;

/// The state of an incremental order search.
struct OrderSearch {
    filter: OrderFilter,
    key: OrderKey,
    condition: OrderCondition,
    limit: usize,
    text: Option<Words>,
    seats: BTreeMap<ShowtimeId, BTreeSet<SeatId>>,
    /// The showtimes of the organisation.
    showtimes: BTreeSet<ShowtimeId>,
    /// Only orders before this one are still to be searched.
    before: u64,
    scanned: usize,
    found: Vec<BoughtView>,
}

impl OrderSearch {
    /// Whether the email address and name contain all search words, or the address of a transfer's recipient does, or
    /// the order has one of the seats. Every order matches if neither words nor seats are given.
    fn matches(&self, order: &OrderView, name: Option<&String>, transfers: &[PassTransfer]) -> bool {
        let has_seat = || {
            let of_showtime = self.seats.get(&order.showtime);
            of_showtime.is_some_and(|seats| order.places.seats.iter().any(|seat| seats.contains(seat)))
        };
        let Some(text) = &self.text else { return self.seats.is_empty() || has_seat() };
        let is_person = |email: &str, name: Option<&String>| {
            let other = other_spelling(email);
            let [other, name] = [other.as_ref(), name].map(|text| text.map(|text| spellings(text)).unwrap_or_default());
            text.are_in(&[&spellings(email), &other, &name])
        };
        is_person(&order.email, name) || transfers.iter().any(|it| is_person(&it.email, None)) || has_seat()
    }
}

/// Sums over the orders of a showtime.
struct OrderSums {
    orders: BTreeMap<OrderState, u64>,
    captured: i64,
    refund_due: i64,
    refunded: i64,
    /// Revenue from sold places, by category.
    revenue: BTreeMap<CategoryId, i64>,
}

/// Sums over the orders of a showtime, by the day on which they were placed.
struct DaySums {
    days: Vec<Timestamp>,
    sold: BTreeMap<DayAndChannel, BTreeMap<CategoryId, Sold>>,
    returned: BTreeMap<DayAndChannel, i64>,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct DayAndChannel {
    day: u32,
    channel: Option<String>,
}

#[derive(Default)]
struct Sold {
    quantity: u64,
    revenue: i64,
}

impl Shard {
    pub(super) fn find_orders(
        &self,
        filter: &OrderFilter,
        key: OrderKey,
        condition: OrderCondition,
    ) -> QueryStep<Self> {
        let mut seats: BTreeMap<ShowtimeId, BTreeSet<SeatId>> = BTreeMap::new();
        for &(showtime, seat) in &filter.seats {
            seats.entry(showtime).or_default().insert(seat);
        }
        let is_wanted = |id: &ShowtimeId| filter.showtime.is_none_or(|wanted| wanted == *id);
        let search = OrderSearch {
            limit: (filter.limit as usize).clamp(1, ORDERS_MAX),
            text: filter.text.as_deref().map(Words::new),
            seats,
            showtimes: self.showtimes.of_organisation(filter.organisation).filter(is_wanted).collect(),
            before: filter.before.map_or(u64::MAX, |order| order.counter()),
            scanned: 0,
            found: Vec::new(),
            filter: filter.clone(),
            key,
            condition,
        };
        if search.showtimes.is_empty() {
            return QueryStep::Answer(ShardAnswer::Orders { orders: Vec::new(), next: None });
        }
        self.find_more_orders(search)
    }

    fn find_more_orders(&self, mut search: OrderSearch) -> QueryStep<Self> {
        let mut budget = QueryBudget::new(&self.state.bounds);
        let only = search.filter.showtime.and_then(|id| self.showtimes.get(&id));
        let orders: Box<dyn Iterator<Item = &OrderView>> =
            match (self.shops.candidates(&search.key, search.before), only) {
                (Some(counters), _) => Box::new(counters.filter_map(|counter| self.orders.get(counter))),
                (None, Some(showtime)) => {
                    let earlier = showtime.orders.partition_point(|&counter| counter < search.before);
                    let earlier = showtime.orders[..earlier].iter().rev();
                    Box::new(earlier.filter_map(|&counter| self.orders.get(counter)))
                }
                (None, None) => Box::new(self.orders.iter_before(search.before).map(|(_, order)| order)),
            };
        let mut next = None;
        for order in orders {
            if search.scanned == self.state.bounds.orders_scanned_max || search.found.len() == search.limit {
                next = Some(OrderId::new(self.state.group, search.before));
                break;
            }
            if budget.is_spent() {
                return QueryStep::More(Box::new(move |shard: &Self| shard.find_more_orders(search)));
            }
            search.scanned += 1;
            search.before = order.order.counter();
            budget.spend(self.orders.read_cost(search.before) * if search.text.is_some() { 2 } else { 1 });
            let mut transfers: &[PassTransfer] = &[];
            if search.text.is_some() && search.showtimes.contains(&order.showtime) {
                transfers = self.transfers_of_order(order.order);
                budget.spend(self.passes.lines.read_cost(search.before) + transfers.len());
            }
            let is_reference = |text: &str| self.shops.reference_of(order.order) == Some(text);
            let is_found = search.showtimes.contains(&order.showtime)
                && search.filter.state.is_none_or(|state| state == order.state)
                && self.shops.has_key(order, &search.key)
                && (search.condition)(self, order)
                && (search.matches(order, self.names.get(order.order.counter()), transfers)
                    || search.filter.text.as_deref().is_some_and(is_reference));
            if is_found {
                budget.spend(cost::COPY);
                search.found.push(self.bought_view(order));
            }
        }
        QueryStep::Answer(ShardAnswer::Orders { orders: search.found, next })
    }

    /// Incrementally folds a showtime's orders into `sums` with `add`, starting at index `from`, then passes the result
    /// to `answer`.
    fn fold_orders<T: Send + 'static>(
        &self,
        id: ShowtimeId,
        from: usize,
        mut sums: T,
        add: fn(&mut T, &Self, &OrderView),
        answer: fn(Option<&Showtime>, T) -> ShardAnswer,
    ) -> QueryStep<Self> {
        let Some(showtime) = self.showtimes.get(&id) else { return QueryStep::Answer(answer(None, sums)) };
        let mut budget = QueryBudget::new(&self.state.bounds);
        for (index, &counter) in showtime.orders.iter().enumerate().skip(from) {
            if budget.is_spent() {
                return QueryStep::More(Box::new(move |shard: &Self| shard.fold_orders(id, index, sums, add, answer)));
            }
            if let Some(order) = self.orders.get(counter) {
                add(&mut sums, self, order);
                let lines = self.passes.lines.get(counter).map_or(0, |_| self.passes.lines.read_cost(counter));
                budget.spend(self.orders.read_cost(counter) + 2 * lines + order.places.seats.len());
            }
        }
        QueryStep::Answer(answer(Some(showtime), sums))
    }

    /// A showtime's statistics. The sold, held and called counts are as of the scan's last step.
    pub(super) fn report(&self, id: ShowtimeId) -> QueryStep<Self> {
        let sums =
            OrderSums { orders: BTreeMap::new(), captured: 0, refund_due: 0, refunded: 0, revenue: BTreeMap::new() };
        let add = |sums: &mut OrderSums, shard: &Self, order: &OrderView| {
            for (category, _, worth) in shard.sold_places_of(order) {
                let sum = sums.revenue.entry(category).or_default();
                *sum = sum.saturating_add(worth);
            }
            *sums.orders.entry(order.state).or_insert(0) += 1;
            sums.captured = sums.captured.saturating_add(order.captured.amount);
            sums.refund_due = sums.refund_due.saturating_add(order.refund_due.amount);
            sums.refunded = sums.refunded.saturating_add(order.refunded.amount);
        };
        self.fold_orders(id, 0, sums, add, |showtime, sums| {
            ShardAnswer::Report(showtime.map(|showtime| Box::new(showtime.report(sums))))
        })
    }

    /// The seats sold through each channel. Their blocks no longer exist, so the channel name also serves as the
    /// reason.
    pub(super) fn sold_by_channel(&self, id: ShowtimeId) -> QueryStep<Self> {
        let add = |sold: &mut BTreeMap<String, Vec<SeatId>>, _: &Self, order: &OrderView| {
            if let Some(channel) = &order.channel
                && order.state == OrderState::Completed
            {
                sold.entry(channel.clone()).or_default().extend(&order.places.seats);
            }
        };
        self.fold_orders(id, 0, BTreeMap::new(), add, |showtime, sold| {
            let block =
                |(channel, seats): (String, _)| BlockView { reason: channel.clone(), channel: Some(channel), seats };
            ShardAnswer::Blocks(showtime.map(|_| sold.into_iter().map(block).collect()))
        })
    }

    /// A showtime's daily sales. `days` gives the start of each day.
    pub(super) fn sales(&self, id: ShowtimeId, days: &[Timestamp]) -> QueryStep<Self> {
        let sums = DaySums { days: days.to_vec(), sold: BTreeMap::new(), returned: BTreeMap::new() };
        self.fold_orders(id, 0, sums, DaySums::add, |showtime, sums| {
            ShardAnswer::Sales(showtime.map(|showtime| sums.view(showtime).0))
        })
    }

    /// A showtime's daily sales, including revenue.
    pub(super) fn sales_with_revenue(&self, id: ShowtimeId, days: &[Timestamp]) -> QueryStep<Self> {
        let sums = DaySums { days: days.to_vec(), sold: BTreeMap::new(), returned: BTreeMap::new() };
        self.fold_orders(id, 0, sums, DaySums::add, |showtime, sums| {
            ShardAnswer::SalesValues(showtime.map(|showtime| sums.view(showtime)))
        })
    }

    /// The sold places that an order still has, as category, quantity and total price.
    fn sold_places_of(&self, order: &OrderView) -> Vec<(CategoryId, u32, i64)> {
        let showtime = &self.showtimes[&order.showtime];
        if order.state != OrderState::Completed {
            return Vec::new();
        }
        if self.has_line_prices(order.order) {
            return self.line_prices(order).iter().map(|it| (showtime.category_of(it.0), 1, it.1.price)).collect();
        }
        let prices = showtime.prices_of(order.hold);
        let priced = |(category, count): (CategoryId, u32)| {
            (category, count, prices[usize::from(category.0)].amount.saturating_mul(count.into()))
        };
        showtime.categories_of(&order.places).map(priced).collect()
    }

    /// A showtime's sales by ticket type, promo code and tax rate.
    pub(super) fn sales_breakdown(&self, id: ShowtimeId) -> QueryStep<Self> {
        let add = |sums: &mut SalesBreakdown, shard: &Self, order: &OrderView| {
            let taxes = shard.receipts.of(order.order).iter().flat_map(|receipt| &receipt.taxes);
            sums.taxes = TaxTotal::sum(sums.taxes.iter().chain(taxes));
            let sold = if order.state == OrderState::Completed { shard.line_prices(order) } else { Vec::new() };
            for (line_id, line) in sold {
                let key = (line.ticket_type, shard.showtimes[&order.showtime].category_of(line_id));
                let by_code =
                    shard.promo_use(order.order).map(|it| sums.by_promo_code.entry(it.code.clone()).or_default());
                let at_counter = order.user.is_counter_customer().then_some(&mut sums.at_counter);
                for sum in [Some(sums.by_type.entry(key).or_default()), by_code, at_counter].into_iter().flatten() {
                    sum.quantity += 1;
                    sum.revenue = sum.revenue.saturating_add(line.price);
                    sum.discount = sum.discount.saturating_add(line.discount);
                }
            }
        };
        self.fold_orders(id, 0, SalesBreakdown::default(), add, |showtime, sums| {
            ShardAnswer::SalesBreakdown(showtime.map(|_| Box::new(sums)))
        })
    }

    /// The progress of refunds to a showtime's buyers.
    pub(super) fn refund_progress(&self, id: ShowtimeId) -> QueryStep<Self> {
        let Some(nothing) = self.showtimes.get(&id).map(Showtime::zero_amount) else {
            return QueryStep::Answer(ShardAnswer::Repayment(None));
        };
        let returned = nothing;
        let outstanding = nothing;
        let failures = Vec::new();
        let sums = RefundProgress { waiting: 0, under_way: 0, failed: 0, refunded: 0, returned, outstanding, failures };
        let add = |sums: &mut RefundProgress, _: &Self, order: &OrderView| {
            sums.returned.amount = sums.returned.amount.saturating_add(order.refunded.amount);
            sums.outstanding.amount =
                sums.outstanding.amount.saturating_add(net_captured(order) + order.refund_due.amount);
            let last = order.payments.iter().rfind(|payment| payment.refund);
            match order.state {
                OrderState::Completed => sums.waiting += 1,
                OrderState::Refunded => sums.refunded += 1,
                _ if !has_refund_due(order) => {}
                _ if last.is_none_or(|refund| refund.outcome == PaymentOutcome::Succeeded) => sums.under_way += 1,
                _ => {
                    sums.failed += 1;
                    let has_room = sums.failures.len() < FAILURES_MAX;
                    sums.failures.extend(has_room.then_some((order.order, order.refund_due)));
                }
            }
        };
        self.fold_orders(id, 0, sums, add, |_, sums| ShardAnswer::Repayment(Some(Box::new(sums))))
    }
}

impl DaySums {
    fn add(&mut self, shard: &Shard, order: &OrderView) {
        let day = self.days.partition_point(|&begins| begins <= order.placed_at).saturating_sub(1);
        let key = || DayAndChannel { day: day as u32, channel: order.channel.clone() };
        let back = order.refunded.amount.saturating_add(order.refund_due.amount);
        if back > 0 {
            let sum = self.returned.entry(key()).or_default();
            *sum = sum.saturating_add(back);
        }
        for (category, quantity, worth) in shard.sold_places_of(order) {
            let sold = self.sold.entry(key()).or_default().entry(category).or_default();
            sold.quantity += u64::from(quantity);
            sold.revenue = sold.revenue.saturating_add(worth);
        }
    }

    /// The view, and the revenue of each of its `sold` rows.
    fn view(self, showtime: &Showtime) -> (SalesView, Vec<Money>) {
        let money = |amount| Money { amount, ..showtime.zero_amount() };
        let mut sold = Vec::new();
        let mut revenues = Vec::new();
        for (DayAndChannel { day, channel }, categories) in self.sold {
            for (category, Sold { quantity, revenue }) in categories {
                sold.push(SoldOnDay { day, channel: channel.clone(), category, quantity });
                revenues.push(money(revenue));
            }
        }
        let returned = self.returned.into_iter().map(|(DayAndChannel { day, channel }, amount)| ReturnedOnDay {
            day,
            channel,
            amount: money(amount),
        });
        (SalesView { sold, returned: returned.collect() }, revenues)
    }
}

impl Showtime {
    fn report(&self, sums: OrderSums) -> Report {
        let categories = self.category_counts();
        let revenue = categories.iter().map(|category| Money {
            amount: sums.revenue.get(&category.category).copied().unwrap_or(0),
            currency: category.price.currency,
        });
        let money = |amount| Money { amount, ..self.zero_amount() };
        Report {
            revenue: revenue.collect(),
            categories,
            orders: sums.orders,
            captured: money(sums.captured),
            refund_due: money(sums.refund_due),
            refunded: money(sums.refunded),
            holds: self.live_holds,
            queue: self.queue.head.report,
        }
    }

    /// The blocks with their seats.
    pub(super) fn block_views(&self) -> Vec<BlockView> {
        self.blocks_among((0..self.seats.len() as u32).map(SeatId))
    }

    /// The blocks that cover `seats`, restricted to those seats and sorted by first seat.
    pub(super) fn blocks_of(&self, seats: &[SeatId]) -> Vec<BlockView> {
        let mut blocks = self.blocks_among(seats.iter().copied());
        blocks.sort_by_key(|block| block.seats.first().copied());
        blocks
    }

    fn blocks_among(&self, seats: impl Iterator<Item = SeatId>) -> Vec<BlockView> {
        let mut by_block: BTreeMap<BlockId, Vec<SeatId>> = BTreeMap::new();
        // Seats of one block are mostly side by side, so they are added together.
        let mut run: (BlockId, Vec<SeatId>) = Default::default();
        for seat in seats.filter(|&seat| !self.seats.is_removed(seat)) {
            let number = self.seats.block(seat);
            if number != run.0 {
                let (ended, seats) = std::mem::replace(&mut run, (number, Vec::new()));
                by_block.entry(ended).or_default().extend(seats);
            }
            run.1.push(seat);
        }
        by_block.entry(run.0).or_default().extend(run.1);
        let view = |(number, seats)| {
            let block = self.blocks.get(&number)?;
            Some(BlockView { reason: block.reason.clone(), channel: block.channel.clone(), seats })
        };
        by_block.into_iter().filter_map(view).collect()
    }
}
