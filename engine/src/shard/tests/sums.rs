//! A property test: lines, discounts, tax and refunds add up to the minor unit, whatever the prices and the currency. It
//! uses only commands and queries, and keeps its own account of the money.

use super::commands::pricing::tax;
use super::*;
use crate::testing::rng::SeededRng;

const ORDER: OrderId = OrderId::new(GROUP, 1);
const CUSTOMER: UserId = UserId::counter_customer(1);

/// One order in one showtime.
struct Case {
    shard: Shard,
    dice: SeededRng,
    currency: Currency,
    /// The price of each type in each category. Type 0 is the full price.
    prices: Vec<Vec<i64>>,
    /// The money that the order should have kept.
    kept: i64,
}

impl Case {
    fn new(seed: u64, code: &str, decimals: u32) -> Self {
        let mut dice = SeededRng::new(seed);
        let currency = Currency::new(code).unwrap();
        // Tiny prices make rounding matter, and huge ones would overflow.
        let limit = dice.pick(&[4, 10_u64.pow(decimals) * 5, 10_u64.pow(decimals) * 500, PRICE_MAX as u64]);
        let prices = (0..4).map(|_| (0..3).map(|_| dice.below(limit + 1) as i64).collect()).collect();
        let mut case = Self { shard: Shard::new(GROUP), dice, currency, prices, kept: 0 };
        case.create_showtime(limit);
        case
    }

    fn money(&self, amount: i64) -> Money {
        Money { amount, currency: self.currency }
    }

    fn apply(&mut self, command: ShardCommand) -> Result<Outcome, Refusal> {
        self.shard.apply(Timestamp(1), &[Envelope { request: None, command }]).remove(0).result
    }

    fn create_showtime(&mut self, limit: u64) {
        let showtime = showtime_id();
        let dice = &mut self.dice;
        let mut rate = || [0, 7_000, 8_875, 19_000, 100_000, dice.below(30_000) as u32][dice.below(6) as usize];
        let types = self.prices[1..].iter().zip(["A", "B", "C"]).map(|(prices, name)| TicketType {
            name: name.into(),
            condition: String::new(),
            prices: prices.iter().copied().map(Some).collect(),
            per_order_max: None,
            audience: TicketAudience::Anybody,
            tax_rate: Some(TaxRate(rate())),
            is_retired: false,
        });
        let types = types.collect();
        let terms = tax(showtime, rate(), "R");
        let effects =
            [PromoEffect::Percent(1 + dice.below(100) as u8), PromoEffect::Amount(1 + dice.below(limit) as i64)];
        let promo = PromoCode { code: "OFF".into(), effect: dice.pick(&effects), uses_max: None, until: None };
        let ShardCommand::CreateShowtime(mut create) = commands::create_showtime_command(Sale::default()) else {
            panic!()
        };
        create.prices = self.prices[0].iter().map(|&price| self.money(price)).collect();
        for command in [
            ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 }),
            ShardCommand::CreateShowtime(create),
            ShardCommand::SetTicketTypes(SetTicketTypes { showtime, version: 0, types }),
            ShardCommand::PutPromoCode(PutPromoCode { showtime, promo }),
            terms,
        ] {
            self.apply(command).unwrap();
        }
    }

    /// Holds some seats and standing places, and chooses a type for each.
    fn hold(&mut self) -> Option<(HoldId, Vec<(LineId, TicketTypeId)>)> {
        let seats = SeatChoice::Named((0..=self.dice.below(4)).map(|_| SeatId(self.dice.below(16) as u32)).collect());
        let standing = SeatChoice::Area { area: AreaId(0), quantity: 1 + self.dice.below(3) as u32 };
        let held = [seats, standing].into_iter().take(1 + self.dice.below(2) as usize).filter_map(|choice| {
            let showtime = showtime_id();
            let args = HoldAtCounter { showtime, customer: CUSTOMER, add: Some(choice), remove: None, channel: None };
            self.apply(ShardCommand::HoldAtCounter(Box::new(args))).ok()
        });
        let Outcome::Held { hold } = Vec::from_iter(held).pop()? else { panic!() };
        Some((
            hold.hold,
            hold.places.line_ids().into_iter().map(|it| (it, TicketTypeId(self.dice.below(4) as u8))).collect(),
        ))
    }

    fn sell(&mut self) {
        let (hold, types) = self.hold().unwrap();
        let selection = TicketSelection { types, promo_code: Some("OFF".into()) };
        let request = QuoteRequest { hold, user: CUSTOMER, selection: selection.clone() };
        let ShardAnswer::Quote(Ok(quote)) = self.shard.query(&ShardQuery::Quote(Box::new(request))) else { panic!() };
        let listed = |it: &QuotedLine| self.prices[usize::from(it.ticket_type.0)][usize::from(it.category.0)];
        let subtotal = quote.lines.iter().map(listed).sum::<i64>();
        let discount = quote.discount.amount;
        assert_eq!(quote.total, self.money(subtotal - discount));
        assert_eq!(quote.lines.iter().map(|it| it.discount).sum::<i64>(), discount);
        match quote.promo.as_ref().unwrap().effect {
            PromoEffect::Percent(percent) => {
                assert!((-49..=50).contains(&(discount * 100 - subtotal * i64::from(percent))))
            }
            effect => assert!(effect == PromoEffect::Amount(discount) || discount == subtotal),
        }
        for line in &quote.lines {
            assert!(line.price >= 0 && line.discount >= 0 && line.price + line.discount == listed(line));
            let error =
                i128::from(line.discount) * i128::from(subtotal) - i128::from(discount) * i128::from(listed(line));
            assert!(error.abs() < i128::from(subtotal.max(1)), "a share is a whole unit from its due");
        }
        let payment = CounterPayment::Now(Tender::Cash);
        let payment_id = PaymentId(0);
        let expected_total = quote.total;
        let customer = CUSTOMER;
        let clerk = UserId(1);
        let email = None;
        let name = None;
        let sale = SellAtCounter { hold, customer, clerk, selection, expected_total, payment, payment_id, email, name };
        self.apply(ShardCommand::SellAtCounter(Box::new(sale))).unwrap();
        self.kept = expected_total.amount;
    }

    fn live_lines(&self) -> Vec<OrderLine> {
        let ShardAnswer::OrderLines(Some(all)) = self.shard.query(&ShardQuery::OrderLines(ORDER)) else { panic!() };
        all.lines.into_iter().filter(|it| it.state != LineState::Void).collect()
    }

    /// Refunds a ticket or an amount, or exchanges a ticket.
    fn change(&mut self, step: u64) {
        let line = self.dice.pick(&self.live_lines());
        match self.dice.below(4) {
            0 if self.kept > 0 => {
                let amount = 1 + self.dice.below((self.kept as u64).div_ceil(3)) as i64;
                let part = OrderPart::Amount(self.money(amount));
                let refund = RefundPart { order: ORDER, part, keeps_places: true, reason: String::new() };
                self.apply(ShardCommand::RefundPart(refund)).unwrap();
                self.kept -= amount;
            }
            1 if step < 12 => self.exchange(line, PaymentId(step)),
            _ => {
                let refund = RefundPasses { order: ORDER, line_ids: vec![line.line_id], reason: String::new() };
                self.apply(ShardCommand::RefundPasses(refund)).unwrap();
                self.kept = (self.kept - line.price.amount).max(0);
            }
        }
    }

    fn exchange(&mut self, line: OrderLine, payment_id: PaymentId) {
        let Some((hold, types)) = self.hold() else { return };
        let exchange = Exchange { order: ORDER, line_ids: vec![line.line_id], hold, customer: CUSTOMER, types };
        let quote = match self.shard.query(&ShardQuery::ExchangeQuote(Box::new(exchange.clone()))) {
            ShardAnswer::ExchangeQuote(Ok(quote)) => quote,
            other => {
                assert_eq!(other, ShardAnswer::ExchangeQuote(Err(CounterRefusal::SeatRefundedBefore.into())));
                self.apply(ShardCommand::ReleaseHold(ReleaseHold { hold, user: CUSTOMER })).unwrap();
                return;
            }
        };
        let settlement = self.dice.pick(&[Settlement::Waive, Settlement::Now(Tender::Cash)]);
        let sum = |case: &Self| case.live_lines().iter().map(|it| it.price.amount).sum::<i64>();
        let before = sum(self);
        let args =
            ExchangeSeats { exchange, clerk: UserId(1), expected_difference: quote.difference, settlement, payment_id };
        self.apply(ShardCommand::ExchangeSeats(Box::new(args))).unwrap();
        let change = if settlement == Settlement::Waive { 0 } else { quote.new.total.amount - line.price.amount };
        assert_eq!(sum(self), before + change);
        self.kept = (self.kept + change).max(0);
    }

    /// Checks the order's money and documents against the test's own account.
    fn check(&self) {
        let ShardAnswer::Order(Some(order)) = self.shard.query(&ShardQuery::Order(ORDER)) else { panic!() };
        assert_eq!(order.captured.amount - order.refund_due.amount - order.refunded.amount, self.kept);
        let ShardAnswer::OrderReceipts(Some(all)) = self.shard.query(&ShardQuery::OrderReceipts(ORDER)) else {
            panic!()
        };
        let mut by_rate: BTreeMap<TaxRate, (i64, i64)> = BTreeMap::new();
        for ((receipt, _), sequence) in all.receipts.iter().zip(1..) {
            assert_eq!((receipt.sequence, receipt.currency), (sequence, self.currency));
            assert_eq!(receipt.lines.iter().map(|it| it.gross).sum::<i64>(), receipt.gross());
            let sign = if receipt.kind == ReceiptKind::Sale { 1 } else { -1 };
            for it in &receipt.taxes {
                assert!((0..=it.gross * sign).contains(&(it.tax * sign)), "{receipt:?}");
                let sum = by_rate.entry(it.rate).or_default();
                *sum = (sum.0 + it.gross, sum.1 + it.tax);
            }
        }
        assert_eq!(by_rate.values().map(|it| it.0).sum::<i64>(), self.kept);
        for (rate, (gross, tax)) in by_rate {
            let whole = 100_000 + i128::from(rate.0);
            let error = i128::from(tax) * whole - i128::from(gross) * i128::from(rate.0);
            assert!(
                gross >= 0 && (1 - whole..=whole).contains(&(2 * error)),
                "{tax} is not the tax in {gross} at {rate:?}"
            );
        }
    }
}

#[test]
fn lines_discounts_tax_and_refunds_add_up() {
    for (code, decimals) in [("JPY", 0), ("EUR", 2), ("KWD", 3)] {
        for seed in 0..1_000 {
            // A failure shows the last line.
            println!("{code}, seed {seed}");
            let mut case = Case::new(seed, code, decimals);
            case.sell();
            assert_eq!(case.live_lines().iter().map(|it| it.price.amount).sum::<i64>(), case.kept);
            for step in 1.. {
                case.check();
                if case.live_lines().is_empty() {
                    break;
                }
                case.change(step);
            }
            assert_eq!(case.kept, 0, "money is left after the last refund");
            case.shard.audit().unwrap();
        }
    }
}
