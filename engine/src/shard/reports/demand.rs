//! The [`Demand`] query (sales funnel): incrementally scans a showtime's orders, then its queue tickets.
//!
//! Each ticket, and each buyer without one, is counted once, so the totals add up even if the state changes between
//! steps.

use crate::incremental::{QueryBudget, cost};
use crate::shard::Shard;
use crate::shard::holds::count;
use crate::shard::queue::Progress;
use crate::shard::showtime::Showtime;
use crate::{
    Demand, Funnel, FunnelStage, Method, OrderState, OrderView, Places, QueryStep, QueueState, ShardAnswer, ShowtimeId,
    TicketNumber, Timestamp, UserId,
};

/// The number of ticket flags read per unit of query cost.
const FLAGS_PER_UNIT: u64 = 16;

/// The state of an incremental demand scan.
#[derive(Default)]
struct DemandScan {
    demand: Demand,
    /// Places of the orders counted so far.
    sold: u64,
    orders_counted: usize,
    tickets_counted: u64,
    funnel: Funnel,
    unclaimed: u64,
    chose: FunnelStage,
    /// Whether some ticket has an order but no recorded seat selection.
    lacks_choices: bool,
}

/// How far an order has progressed towards payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum OrderProgress {
    Unpaid,
    Paying,
    Paid,
}

impl OrderProgress {
    fn of(order: &OrderView) -> Self {
        match order.state {
            OrderState::PendingPayment => Self::Paying,
            OrderState::Completed => Self::Paid,
            // Only a refund removes an order's places, so an order without places was paid.
            _ if order.places == Places::default() => Self::Paid,
            _ => Self::Unpaid,
        }
    }
}

impl Shard {
    /// Records that a queue ticket was used to hold seats.
    pub(in crate::shard) fn record_choice(&mut self, id: ShowtimeId, ticket: TicketNumber) {
        if self.state.rules().counts_choices {
            let chose = &mut self.showtime_mut(id).tickets_that_held;
            if chose.get(ticket.0).is_none() {
                chose.insert(ticket.0, true);
            }
        }
    }

    pub(in crate::shard) fn demand(&self, id: ShowtimeId) -> QueryStep<Self> {
        let mut count = DemandScan::default();
        for category in self.showtimes.get(&id).map(Showtime::category_counts).unwrap_or_default() {
            count.demand.for_sale +=
                [category.available, category.held, category.sold].map(u64::from).iter().sum::<u64>();
        }
        self.count_demand(id, count)
    }

    fn count_demand(&self, id: ShowtimeId, mut count: DemandScan) -> QueryStep<Self> {
        let Some(showtime) = self.showtimes.get(&id) else { return QueryStep::Answer(ShardAnswer::Demand(None)) };
        let mut budget = QueryBudget::new(&self.state.bounds);
        // The queue tickets of a tour's buyers are in its rounds.
        let has_queue =
            matches!(showtime.sale().method, Method::Draw | Method::Fifo) && self.tour_of_date(id).is_none();
        loop {
            if budget.is_spent() {
                return QueryStep::More(Box::new(move |shard: &Self| shard.count_demand(id, count)));
            }
            let number = TicketNumber(count.tickets_counted + 1);
            if let Some(&counter) = showtime.orders.get(count.orders_counted) {
                count.orders_counted += 1;
                budget.spend(self.orders.read_cost(counter));
                if let Some(order) = self.orders.get(counter) {
                    count.add_sale(order, |at| self.on_sale_since(showtime, at));
                    if !has_queue || order.ticket.is_none() {
                        self.count_buyer_without_ticket(showtime, order, has_queue, &mut count, &mut budget);
                    }
                }
            } else if has_queue && let Some(progress) = showtime.queue.progress(number) {
                count.tickets_counted += 1;
                budget.spend(usize::from(number.0.is_multiple_of(FLAGS_PER_UNIT)));
                self.count_ticket(showtime, number, progress, &mut count, &mut budget);
            } else {
                break;
            }
        }
        let [waiting, called, missed] = showtime.queue.split_unclaimed(count.unclaimed);
        let DemandScan { mut demand, mut funnel, chose, sold, lacks_choices, .. } = count;
        funnel.queued.still = waiting;
        funnel.called.still = called;
        funnel.called.gave_up += missed;
        if self.state.rules().counts_choices && !lacks_choices {
            funnel.chose = Some(chose);
        } else {
            funnel.entered.still += chose.still;
            funnel.entered.gave_up += chose.gave_up;
        }
        let is_ahead = matches!(showtime.queue.head.state, QueueState::Scheduled | QueueState::Prequeue);
        if demand.opened_at.is_none() && !is_ahead {
            demand.opened_at = self.on_sale_since(showtime, self.state.now);
        }
        demand.line = has_queue.then_some(funnel);
        demand.sold = sold;
        demand.for_sale = demand.for_sale.max(sold);
        QueryStep::Answer(ShardAnswer::Demand(Some(Box::new(demand))))
    }

    /// When a showtime went on sale, if that was by `until`. A tour's date waits for the first round that opens.
    fn on_sale_since(&self, showtime: &Showtime, until: Timestamp) -> Option<Timestamp> {
        let own = opening(showtime, until);
        let Some(tour) = self.tour_of_date(showtime.id) else { return own };
        let first_round = self.showtimes.range(tour.round_ids()).filter_map(|round| opening(round, until)).min()?;
        own.max(Some(first_round))
    }

    /// A buyer's orders, oldest first.
    fn orders_by(&self, showtime: &Showtime, user: UserId, budget: &mut QueryBudget) -> Vec<&OrderView> {
        let ids = showtime.buyers.get(&user).map(|buyer| &*buyer.orders).unwrap_or_default();
        budget.spend(cost::READ * (1 + ids.len()));
        ids.iter().filter_map(|id| self.orders.get(id.counter())).collect()
    }

    /// Counts a buyer without a ticket, if this is their first such order.
    fn count_buyer_without_ticket(
        &self,
        showtime: &Showtime,
        order: &OrderView,
        has_queue: bool,
        count: &mut DemandScan,
        budget: &mut QueryBudget,
    ) {
        let mut orders = self.orders_by(showtime, order.user, budget);
        orders.retain(|order| !has_queue || order.ticket.is_none());
        if orders.first().is_some_and(|first| first.order == order.order) {
            match orders.into_iter().map(OrderProgress::of).max() {
                Some(OrderProgress::Paid) => count.demand.direct_paid += 1,
                furthest => add(&mut count.demand.direct_unpaid, furthest == Some(OrderProgress::Paying)),
            }
        }
    }

    fn count_ticket(
        &self,
        showtime: &Showtime,
        number: TicketNumber,
        progress: Progress,
        count: &mut DemandScan,
        budget: &mut QueryBudget,
    ) {
        let funnel = &mut count.funnel;
        match progress {
            Progress::Unclaimed => count.unclaimed += 1,
            Progress::LeftWaiting => funnel.queued.gave_up += 1,
            Progress::LeftCalled => funnel.called.gave_up += 1,
            Progress::Claimed { by, is_inside } => {
                let orders = self.orders_by(showtime, by, budget).into_iter();
                let furthest = orders.filter(|order| order.ticket == Some(number)).map(OrderProgress::of).max();
                let has_chosen = showtime.tickets_that_held.get(number.0).is_some();
                budget.spend(cost::READ);
                count.lacks_choices |= furthest.is_some() && !has_chosen;
                match furthest {
                    Some(OrderProgress::Paid) => funnel.paid += 1,
                    Some(ordered) => add(&mut funnel.ordered, is_inside || ordered == OrderProgress::Paying),
                    None if has_chosen => add(&mut count.chose, is_inside),
                    None => add(&mut funnel.entered, is_inside),
                }
            }
        }
    }
}

impl DemandScan {
    /// Adds the money and the places of the next order.
    fn add_sale(&mut self, order: &OrderView, on_sale_since: impl FnOnce(Timestamp) -> Option<Timestamp>) {
        let demand = &mut self.demand;
        demand.gross = demand.gross.saturating_add(order.captured.amount);
        demand.returned = demand.returned.saturating_add(order.refunded.amount).saturating_add(order.refund_due.amount);
        if order.state != OrderState::Completed {
            return;
        }
        let at = order.placed_at;
        let places = u64::from(count(&order.places));
        let opened_at = *demand.opened_at.get_or_insert_with(|| on_sale_since(at).unwrap_or(at));
        self.sold += places;
        for (sold, span) in demand.sold_within.iter_mut().zip(Demand::SPANS) {
            *sold += if at < opened_at + span { places } else { 0 };
        }
        for (reached_at, percent) in demand.reached_at.iter_mut().zip(Demand::PERCENTS) {
            if self.sold * 100 >= demand.for_sale * percent {
                reached_at.get_or_insert(at);
            }
        }
    }
}

/// The latest opening at or before `until`. The call history starts at the first opening, which may have been reverted.
fn opening(showtime: &Showtime, until: Timestamp) -> Option<Timestamp> {
    let recorded = showtime.queue.calls.as_ref().map(|calls| calls.since);
    recorded.into_iter().chain(showtime.sale().opens_at).filter(|&at| at <= until).max()
}

fn add(stage: &mut FunnelStage, can_go_on: bool) {
    *if can_go_on { &mut stage.still } else { &mut stage.gave_up } += 1;
}
