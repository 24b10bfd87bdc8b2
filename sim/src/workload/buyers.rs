//! Buyer workload: buyers compete for seats, order, pay (late, twice or not at all), cancel and are refunded. Their
//! queueing behaviour is in [`crowd`](super::crowd).

use super::SaleCatalogue;
use super::closing::due;
use super::{Client, Shop, Stage};
use crate::dice::Dice;
use crate::options::Options;
use std::time::Duration;
use vestibule_engine::{
    AreaId, BeginPayment, BestSeats, CancelOrder, ChangeHold, Currency, ExtendHold, GiveUpPayment, HoldSeats, HoldView,
    Method, Money, OrderPart, OrderState, OrderView, Outcome, PaymentId, PaymentOutcome, PlaceNamedOrder, PlaceOrder,
    ReaddressOrder, RecordPayment, RecordRefund, RefundOrder, RefundPart, Refusal, ReleaseHold, RenameOrder,
    SeatChoice, SeatId, ShardCommand, ShowtimeId, TicketNumber, UserId,
};

/// Buys until the run closes, then checks that every group with a sale still responds.
pub async fn buy(client: Client, user: UserId, options: Options, shop: Shop, dice: Dice) {
    let mut buyer = Buyer::new(client, user, &options, shop.clone(), dice);
    let catalogue = shop.await_catalogue().await;
    while shop.stage() < Stage::Closing {
        buyer.think().await;
        if shop.favours_visitors() {
            tokio::time::sleep(Duration::from_millis(100)).await;
            continue;
        }
        buyer.visit(&catalogue, &options).await;
    }
    for &showtime in &catalogue.showtimes {
        let choice = SeatChoice::Named(vec![SeatId(0)]);
        let request = ShardCommand::HoldSeats(HoldSeats { showtime, user, ticket: None, channel: None, choice });
        while buyer.client.shard(showtime.group(), request.clone()).await.is_none() {
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    }
}

pub(super) struct Buyer {
    pub(super) client: Client,
    pub(super) shop: Shop,
    pub(super) user: UserId,
    think_max: Duration,
    exchange_percent: u64,
    pub(super) dice: Dice,
    /// The random choices of ticket types, promo codes and the counter.
    pub(super) box_office: Dice,
}

impl Buyer {
    pub(super) fn new(client: Client, user: UserId, options: &Options, shop: Shop, mut dice: Dice) -> Self {
        // A run without clerks draws nothing for them.
        let box_office = Dice::new(if shop.clerks > 0 { dice.number() } else { 0 }, "box office");
        let exchange_percent = options.market.exchange_percent;
        Self { client, shop, user, think_max: options.think_max, exchange_percent, dice, box_office }
    }

    pub(super) async fn think(&mut self) {
        let think_max = u64::try_from(self.think_max.as_millis()).unwrap_or(u64::MAX);
        tokio::time::sleep(self.dice.millis(0..=think_max)).await;
    }

    fn choice(&mut self, catalogue: &SaleCatalogue, options: &Options) -> SeatChoice {
        let seats = catalogue.seat_map.seat_count();
        let quantity = self.dice.within(1..=4) as u32;
        if self.dice.percent(10) {
            let area = AreaId(self.dice.index(catalogue.seat_map.areas.len()) as u16);
            return SeatChoice::Area { area, quantity };
        }
        if self.dice.percent(options.market.best) {
            let together = self.dice.percent(50);
            let best =
                BestSeats { quantity, category: None, section: None, accessible: false, companion: false, together };
            return SeatChoice::Best(best);
        }
        // Most buyers want the same few seats.
        let wanted = if options.market.storm && self.dice.percent(80) { seats.min(12) } else { seats };
        let named = (0..quantity).map(|_| SeatId(self.dice.index(wanted) as u32)).collect();
        SeatChoice::Named(named)
    }

    async fn visit(&mut self, catalogue: &SaleCatalogue, options: &Options) {
        let index = self.dice.index(catalogue.showtimes.len());
        let showtime = catalogue.showtimes[index];
        if options.market.waitlist && self.dice.percent(15) {
            self.wait_for_seats(showtime, catalogue, options).await;
        } else if options.market.methods[index] == Method::Passthrough {
            self.shop(showtime, None, catalogue, options).await;
        } else if self.dice.percent(5) {
            // Try without a ticket, or with one that belongs to somebody else.
            let number = self.dice.within(1..=20);
            let ticket = self.dice.percent(80).then_some(TicketNumber(number));
            self.shop(showtime, ticket, catalogue, options).await;
        } else {
            self.queue_and_shop(showtime, catalogue, options).await;
        }
    }

    /// Holds seats and continues with the purchase.
    pub(super) async fn shop(
        &mut self,
        showtime: ShowtimeId,
        ticket: Option<TicketNumber>,
        catalogue: &SaleCatalogue,
        options: &Options,
    ) {
        let choice = self.choice(catalogue, options);
        let request = HoldSeats { showtime, user: self.user, ticket, channel: None, choice };
        let hold = match self.client.shard(showtime.group(), ShardCommand::HoldSeats(request)).await {
            Some(Ok(Outcome::Held { hold })) => hold,
            Some(Err(Refusal::BuyerLimit { .. })) => {
                // This buyer has reached the limit, so continue as a new user.
                self.user = UserId(self.dice.wide());
                return;
            }
            _ => return,
        };
        if let Some(other) = self.shop.share_hold(hold.hold).filter(|_| self.dice.percent(10)) {
            // Try to release another buyer's hold, or one of this buyer's that may have ended.
            let request = ReleaseHold { hold: other, user: self.user };
            self.client.shard(other.group(), ShardCommand::ReleaseHold(request)).await;
        }
        self.think().await;
        if self.dice.percent(20) {
            let request = ExtendHold { hold: hold.hold, user: self.user };
            self.client.shard(showtime.group(), ShardCommand::ExtendHold(request)).await;
        }
        if self.dice.percent(25) {
            self.change(&hold, catalogue, options).await;
        }
        match self.dice.within(0..=99) {
            0..=64 => self.order(*hold, options).await,
            65..=84 => {
                let request = ReleaseHold { hold: hold.hold, user: self.user };
                self.client.shard(showtime.group(), ShardCommand::ReleaseHold(request)).await;
            }
            _ => {}
        }
    }

    /// Adds, removes or swaps seats in an existing hold.
    async fn change(&mut self, hold: &HoldView, catalogue: &SaleCatalogue, options: &Options) {
        let add = self.dice.percent(70).then(|| self.choice(catalogue, options));
        // Remove one seat, occasionally one that is not in the hold.
        let seat = hold.places.seats.first().copied().filter(|_| self.dice.percent(90)).unwrap_or(SeatId(7));
        let remove = (add.is_none() || self.dice.percent(50)).then(|| SeatChoice::Named(vec![seat]));
        let request = ChangeHold { hold: hold.hold, user: self.user, add, remove };
        self.client.shard(hold.showtime.group(), ShardCommand::ChangeHold(request)).await;
    }

    pub(super) async fn order(&mut self, hold: HoldView, options: &Options) {
        let group = hold.showtime.group();
        let request = PlaceOrder { hold: hold.hold, user: self.user, email: "buyer@example.org".to_owned() };
        let priced = self.priced_order(&hold, &request).await;
        // A late payment must take the code's use again, so buyers with a code are often late.
        let is_late =
            priced.as_ref().is_some_and(|it| it.selection.promo_code.is_some()) && self.box_office.percent(25);
        let command = match priced {
            Some(priced) => ShardCommand::PlacePricedOrder(Box::new(priced)),
            None if hold.hold.counter().is_multiple_of(4) => {
                ShardCommand::PlaceNamedOrder(PlaceNamedOrder { order: request, name: "Ann Byrne".to_owned() })
            }
            None => ShardCommand::PlaceOrder(request),
        };
        let Some(Ok(Outcome::Ordered { order })) = self.client.shard(group, command).await else {
            return;
        };
        if is_late {
            tokio::time::sleep(options.payment_ttl).await;
        }
        self.think().await;
        match self.dice.within(0..=99) {
            0..=11 => self.pay_by_transfer(&order).await,
            12..=59 => self.pay(&order, order.total, PaymentOutcome::Succeeded).await,
            60..=67 => {
                // Pay late: the order may have expired by then.
                tokio::time::sleep(options.payment_ttl).await;
                self.pay(&order, order.total, PaymentOutcome::Succeeded).await;
            }
            68..=75 => {
                self.pay(&order, order.total, PaymentOutcome::Failed).await;
                self.pay(&order, order.total, PaymentOutcome::Succeeded).await;
            }
            76..=81 => {
                // Pay twice: one payment must be refunded.
                self.pay(&order, order.total, PaymentOutcome::Succeeded).await;
                self.pay(&order, order.total, PaymentOutcome::Succeeded).await;
            }
            82..=85 => {
                let wrong = Money { amount: order.total.amount + 1, ..order.total };
                self.pay(&order, wrong, PaymentOutcome::Succeeded).await;
            }
            86..=92 => {
                let request = CancelOrder { order: order.order, user: self.user };
                self.client.shard(group, ShardCommand::CancelOrder(request)).await;
            }
            93..=95 => {
                // Pay in another currency: the whole payment must be refunded.
                let foreign = Money { currency: Currency(*b"USD"), ..order.total };
                self.pay(&order, foreign, PaymentOutcome::Succeeded).await;
                if self.dice.percent(50) {
                    self.pay(&order, order.total, PaymentOutcome::Succeeded).await;
                }
            }
            _ => {}
        }
    }

    async fn pay(&mut self, order: &OrderView, amount: Money, outcome: PaymentOutcome) {
        let group = order.showtime.group();
        let payment = PaymentId(self.dice.number());
        // Gateways send `BeginPayment` only for a provider that takes tokens. No other can report its outcome.
        if self.dice.percent(60) && self.shop.web.books.takes_tokens() {
            let begin = BeginPayment { order: order.order, user: self.user, payment };
            self.client.shard(group, ShardCommand::BeginPayment(begin.clone())).await;
            if self.dice.percent(20) {
                // Abandon the payment, as if the provider had no record of it, and start it again.
                let request = GiveUpPayment { order: order.order, payment };
                self.client.shard(group, ShardCommand::GiveUpPayment(request)).await;
                self.client.shard(group, ShardCommand::BeginPayment(begin)).await;
            }
        }
        let request = RecordPayment { order: order.order, payment, outcome, amount };
        let paid = self.client.shard(group, ShardCommand::RecordPayment(request.clone())).await;
        if self.dice.percent(20) {
            // The provider repeats its webhook.
            self.client.shard(group, ShardCommand::RecordPayment(request)).await;
        }
        let Some(Ok(Outcome::Ordered { order } | Outcome::PaymentKnown { order, .. })) = paid else { return };
        if order.order.counter().is_multiple_of(4) {
            // The buyer asks to have a typing error corrected.
            let request = ReaddressOrder { order: order.order, email: "ann@example.org".to_owned() };
            self.client.shard(group, ShardCommand::ReaddressOrder(request)).await;
            let request = RenameOrder { order: order.order, name: "Anna Byrne".to_owned() };
            self.client.shard(group, ShardCommand::RenameOrder(request)).await;
        }
        self.after_payment(order).await;
    }

    /// Exchanges, uses and refunds an order's tickets.
    pub(super) async fn after_payment(&mut self, mut order: Box<OrderView>) {
        if order.state == OrderState::Completed && self.dice.percent(40) {
            self.use_pass(&order).await;
        }
        while order.state == OrderState::Completed
            && self.shop.has_ticket_types()
            && self.box_office.percent(self.exchange_percent)
        {
            let Some(exchanged) = self.exchange(&order).await else { break };
            order = exchanged;
            if self.box_office.percent(30) {
                self.use_pass(&order).await;
            }
        }
        if order.state == OrderState::Completed && self.dice.percent(50) {
            self.think().await;
            let small = Money { amount: 100, ..order.total };
            // Refund one seat or all of them.
            let one = order.places.seats.iter().take(1).copied().collect();
            let seats = Some(one).filter(|one: &Vec<SeatId>| !one.is_empty() && self.dice.percent(40));
            let order = order.order;
            let reason = "ill".to_owned();
            let request = if self.dice.percent(30) {
                // Refund a small amount or the whole price, while the buyer keeps the seats.
                let part = if self.dice.percent(50) { OrderPart::Amount(small) } else { OrderPart::Whole };
                ShardCommand::RefundPart(RefundPart { order, part, keeps_places: true, reason })
            } else {
                ShardCommand::RefundOrder(RefundOrder { order, seats, reason })
            };
            let refunded = self.client.shard(order.group(), request).await;
            if let Some(Ok(Outcome::Ordered { order })) = refunded {
                self.pay_due_refunds(&order).await;
            }
        } else {
            self.pay_due_refunds(&order).await;
        }
    }

    async fn pay_due_refunds(&mut self, order: &OrderView) {
        for amount in due(order) {
            if self.shop.has_ticket_types() && self.box_office.percent(40) {
                self.pay_out(order.order, amount).await;
            } else {
                self.refund(order, amount).await;
            }
        }
        self.read_receipts(order.order).await;
    }

    async fn refund(&mut self, order: &OrderView, amount: Money) {
        let group = order.showtime.group();
        let refund = PaymentId(self.dice.number());
        let request =
            |outcome| ShardCommand::RecordRefund(RecordRefund { order: order.order, refund, outcome, amount });
        let gone = request(PaymentOutcome::Succeeded);
        let failed = request(PaymentOutcome::Failed);
        if self.dice.percent(20) {
            // The provider fails at first.
            if self.client.shard(group, failed.clone()).await.is_none() {
                // The failure may still be recorded. If it followed a success, it would count as a bounced refund.
                return;
            }
        }
        let recorded = self.client.shard(group, gone.clone()).await;
        if self.dice.percent(20) {
            self.client.shard(group, gone).await;
        }
        if matches!(recorded, Some(Ok(_))) && self.dice.percent(15) {
            // The buyer's bank rejects the refund, so it is due again and [`closing`](super::closing) pays it. Retry
            // until the outcome is known: the rejection must not be recorded after `closing` has checked the order.
            self.think().await;
            while self.client.shard(group, failed.clone()).await.is_none() {
                tokio::time::sleep(Duration::from_millis(100)).await;
            }
        }
    }
}
