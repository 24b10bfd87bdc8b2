//! Counter workload: clerks hold seats, including blocked ones, and sell, void, pay out and exchange them. A clerk is a
//! [`Buyer`] who acts for the customer, so counter orders are also scanned, transferred and refunded.

use super::buyers::Buyer;
use super::{Client, Shop, Stage};
use crate::dice::Dice;
use crate::options::Options;
use crate::order_query::GetOrder;
use std::time::Duration;
use tokio::time::sleep;
use vestibule_engine::{
    AreaId, BestSeats, BlockSeats, COUNTER_HOLD_TTL, CounterPayment, Exchange, ExchangeSeats, GetExchangeQuote,
    GetSeats, HoldAtCounter, HoldView, LineState, Money, OrderId, OrderState, OrderView, Outcome, PaymentId,
    RefundAtCounter, ReleaseHold, SeatChoice, SeatId, SellAtCounter, Settlement, ShardCommand, ShowtimeId, Tender,
    Timestamp, UnblockSeats, UserId, VoidSale, order_part,
};

/// Seat states in [`vestibule_engine::SeatsView`].
const FREE: u8 = 0;
const BLOCKED: u8 = 3;
/// Until a run is conclusive, the counter leaves this many seats to online buyers.
const SEATS_LEFT_MIN: usize = 50;

/// Serves customers until the run closes.
pub(crate) async fn run_counter(client: Client, user: UserId, options: Options, shop: Shop, dice: Dice) {
    let mut clerk = Buyer::new(client, user, &options, shop.clone(), dice);
    let catalogue = shop.await_catalogue().await;
    while shop.stage() < Stage::Closing {
        sleep(clerk.box_office.millis(100..=600)).await;
        if shop.has_ticket_types() {
            let showtime = *clerk.box_office.pick(&catalogue.showtimes);
            clerk.serve(showtime).await;
        }
    }
}

impl Buyer {
    fn new_payment_id(&mut self) -> PaymentId {
        PaymentId(self.box_office.number())
    }

    fn tender(&mut self) -> Tender {
        *self.box_office.pick(&[Tender::Cash, Tender::Terminal])
    }

    /// Chooses a few seats or standing places. `blocked_percent` is the chance that it prefers blocked seats.
    async fn choose_at_counter(&mut self, showtime: ShowtimeId, blocked_percent: u64) -> Option<SeatChoice> {
        let view = self.client.query(GetSeats(showtime), false).await??;
        let in_state = |wanted: u8| -> Vec<SeatId> {
            view.states.iter().zip(0..).filter(|(state, _)| **state == wanted).map(|(_, seat)| SeatId(seat)).collect()
        };
        let free = in_state(FREE);
        let blocked = in_state(BLOCKED);
        if !self.shop.has_sold() && free.len() < SEATS_LEFT_MIN {
            return None;
        }
        let seats = if !blocked.is_empty() && self.box_office.percent(blocked_percent) { blocked } else { free };
        let quantity = self.box_office.within(1..=3) as u32;
        Some(if seats.is_empty() || self.box_office.percent(20) {
            SeatChoice::Area { area: AreaId(self.box_office.index(view.areas.len()) as u16), quantity }
        } else {
            SeatChoice::Named((0..quantity).map(|_| *self.box_office.pick(&seats)).collect())
        })
    }

    async fn hold_at_counter(&self, request: HoldAtCounter) -> Option<Box<HoldView>> {
        match self.client.shard(request.showtime.group(), ShardCommand::HoldAtCounter(Box::new(request))).await? {
            Ok(Outcome::Held { hold }) => Some(hold),
            _ => None,
        }
    }

    fn new_customer(&mut self, showtime: ShowtimeId, choice: SeatChoice) -> HoldAtCounter {
        let customer = UserId::counter_customer(self.box_office.number());
        HoldAtCounter { showtime, customer, add: Some(choice), remove: None, channel: None }
    }

    /// Sends a command that uses up a counter hold. If it fails, releases the hold, which would outlast the run.
    async fn use_hold(&self, hold: &HoldView, command: Option<ShardCommand>) -> Option<Box<OrderView>> {
        let group = hold.hold.group();
        if let Some(command) = command
            && let Some(Ok(Outcome::Ordered { order })) = self.client.shard(group, command).await
        {
            return Some(order);
        }
        let release = ShardCommand::ReleaseHold(ReleaseHold { hold: hold.hold, user: hold.user });
        while self.client.shard(group, release.clone()).await.is_none() && self.shop.stage() < Stage::Closing {
            sleep(Duration::from_millis(100)).await;
        }
        None
    }

    /// Serves one customer, for whom the seats are sometimes blocked first.
    async fn serve(&mut self, showtime: ShowtimeId) {
        let blocks = self.box_office.percent(25);
        let Some(choice) = self.choose_at_counter(showtime, if blocks { 0 } else { 50 }).await else { return };
        let seats = match &choice {
            SeatChoice::Named(seats) if blocks => seats.clone(),
            _ => return self.sell(showtime, choice).await,
        };
        let block = BlockSeats { showtime, seats: seats.clone(), reason: "house seats".to_owned(), channel: None };
        self.client.shard(showtime.group(), ShardCommand::BlockSeats(block)).await;
        self.sell(showtime, choice).await;
        self.client.shard(showtime.group(), ShardCommand::UnblockSeats(UnblockSeats { showtime, seats })).await;
    }

    async fn sell(&mut self, showtime: ShowtimeId, choice: SeatChoice) {
        let request = self.new_customer(showtime, choice);
        let Some(mut hold) = self.hold_at_counter(request.clone()).await else { return };
        // The simulator's clocks are skewed, so take the time from the log.
        let held_at = hold.expires_at.0 - COUNTER_HOLD_TTL.0;
        if self.box_office.percent(30) {
            let quantity = self.box_office.within(1..=2) as u32;
            let together = false;
            let best =
                BestSeats { quantity, category: None, section: None, accessible: false, companion: false, together };
            let seat = hold.places.seats.first().filter(|_| self.box_office.percent(50));
            let add = Some(SeatChoice::Best(best));
            let remove = seat.map(|&seat| SeatChoice::Named(vec![seat]));
            hold = self.hold_at_counter(HoldAtCounter { add, remove, ..request }).await.unwrap_or(hold);
        }
        self.think().await;
        let payment = match self.box_office.within(0..=9) {
            0..=5 => CounterPayment::Now(self.tender()),
            6..=7 => CounterPayment::Invoice { pay_by: Timestamp(held_at + self.box_office.within(2_000..=6_000)) },
            _ => CounterPayment::Complimentary { reason: "press".to_owned() },
        };
        let sale = self.select(&hold, 30).await.map(|(selection, expected_total)| {
            let email = self.box_office.percent(30).then(|| "walk-in@example.org".to_owned());
            let name = None;
            let customer = hold.user;
            let clerk = self.user;
            let payment_id = self.new_payment_id();
            let hold = hold.hold;
            let sale =
                SellAtCounter { hold, customer, clerk, selection, expected_total, payment, payment_id, email, name };
            ShardCommand::SellAtCounter(Box::new(sale))
        });
        let Some(order) = self.use_hold(&hold, sale).await else { return };
        self.think().await;
        let id = order.order;
        if self.box_office.percent(35) {
            return self.void(id).await;
        }
        if order.state == OrderState::PendingPayment {
            sleep(self.box_office.millis(0..=4_000)).await;
            for amount in self.transfer(id, order.total).await {
                self.pay_out(id, amount).await;
            }
        } else {
            self.after_payment(order).await;
        }
        // This is refused if the order has changed since the sale.
        if self.box_office.percent(30) {
            self.void(id).await;
        }
    }

    /// Voids a sale, sometimes twice.
    async fn void(&mut self, order: OrderId) {
        for _ in 0..*self.box_office.pick(&[1, 1, 2]) {
            let request = VoidSale { order, clerk: self.user, refund_id: self.new_payment_id() };
            self.client.shard(order.group(), ShardCommand::VoidSale(request)).await;
        }
        self.read_receipts(order).await;
    }

    /// Pays out a due refund. If that fails, [`closing`](super::closing) pays it.
    pub(super) async fn pay_out(&mut self, order: OrderId, amount: Money) {
        let clerk = self.user;
        let refund_id = self.new_payment_id();
        let tender = self.tender();
        let request = RefundAtCounter { order, clerk, refund_id, amount, tender, memo: String::new() };
        self.client.shard(order.group(), ShardCommand::RefundAtCounter(request)).await;
    }

    /// Exchanges one or two tickets of a completed order, sometimes for a seat that the order had before.
    pub(super) async fn exchange(&mut self, order: &OrderView) -> Option<Box<OrderView>> {
        let id = order.order;
        let all = self.client.query(GetOrder(id, order_part::Lines), true).await??;
        let (void, valid): (Vec<_>, Vec<_>) = all.lines.iter().partition(|line| line.state == LineState::Void);
        let line_ids = valid.iter().take(self.box_office.within(1..=2) as usize).map(|line| line.line_id).collect();
        let choice = match void.iter().find_map(|line| line.line_id.as_seat()) {
            Some(seat) if self.box_office.percent(50) => SeatChoice::Named(vec![seat]),
            _ => self.choose_at_counter(order.showtime, 50).await?,
        };
        let request = self.new_customer(order.showtime, choice);
        let hold = self.hold_at_counter(request).await?;
        let types = self.choose_types(&hold, false);
        let exchange = Exchange { order: id, line_ids, hold: hold.hold, customer: hold.user, types };
        let command = match self.client.query(GetExchangeQuote(Box::new(exchange.clone())), true).await {
            Some(quote) => {
                // A refused exchange is sent anyway, so that the command must refuse it too.
                let expected_difference = quote.map_or(hold.total, |quote| quote.difference);
                let now = Settlement::Now(self.tender());
                let refunds = if expected_difference.amount > 0 { 1 } else { 8 };
                let settlement =
                    *self.box_office.weighted(&[(now, 8), (Settlement::Refund, refunds), (Settlement::Waive, 4)]);
                let clerk = self.user;
                let payment_id = self.new_payment_id();
                let request = ExchangeSeats { exchange, clerk, expected_difference, settlement, payment_id };
                Some(ShardCommand::ExchangeSeats(Box::new(request)))
            }
            _ => None,
        };
        self.use_hold(&hold, command).await
    }
}
