//! Compares every sequence of up to five payment reports, and of refund reports for a paid order, with the table in
//! `docs/engine/payments.md`.

use super::*;

const TABLE: &str = include_str!("../../../../docs/engine/payments.md");

/// The events in the table, plus one in which another buyer takes a free seat.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum PaymentEvent {
    Success(u64),
    Failure(u64),
    WrongAmount,
    OtherCurrency,
    TimeRunsOut,
    BuyerCancels,
    OrganiserRefunds,
    OrganiserRefundsSeat,
    RefundConfirmed,
    RefundOfOtherCurrency,
    RefundFailed,
    /// The most recently confirmed refund bounces.
    RefundBounces,
    SeatTaken,
    /// A refund with this id and amount, regardless of the amount due.
    Refund(u64, PaymentOutcome, i64),
}

const ALL: [PaymentEvent; 14] = [
    PaymentEvent::Success(1),
    PaymentEvent::Success(2),
    PaymentEvent::Failure(1),
    PaymentEvent::WrongAmount,
    PaymentEvent::OtherCurrency,
    PaymentEvent::TimeRunsOut,
    PaymentEvent::BuyerCancels,
    PaymentEvent::OrganiserRefunds,
    PaymentEvent::OrganiserRefundsSeat,
    PaymentEvent::RefundConfirmed,
    PaymentEvent::RefundOfOtherCurrency,
    PaymentEvent::RefundFailed,
    PaymentEvent::RefundBounces,
    PaymentEvent::SeatTaken,
];

/// Refund reports that reuse ids: one id with two amounts, the payment's own id, and an id that a later payment may
/// use.
const REFUNDS: [PaymentEvent; 11] = [
    PaymentEvent::Refund(20, PaymentOutcome::Succeeded, SEAT_PRICE),
    PaymentEvent::Refund(20, PaymentOutcome::Succeeded, PRICE),
    PaymentEvent::Refund(20, PaymentOutcome::Failed, SEAT_PRICE),
    PaymentEvent::Refund(20, PaymentOutcome::Failed, PRICE),
    PaymentEvent::Refund(21, PaymentOutcome::Succeeded, SEAT_PRICE),
    PaymentEvent::Refund(21, PaymentOutcome::Failed, SEAT_PRICE),
    PaymentEvent::Refund(1, PaymentOutcome::Succeeded, SEAT_PRICE),
    PaymentEvent::Success(2),
    PaymentEvent::Success(20),
    PaymentEvent::OrganiserRefunds,
    PaymentEvent::OrganiserRefundsSeat,
];

/// The price of the whole order: two seats.
const PRICE: i64 = 5_000;
const SEAT_PRICE: i64 = PRICE / 2;

/// All order states. `any` in the table stands for this list.
const STATES: &str = "pendingPayment, completed, canceled, expired, refundDue, refunded";

/// Maps each state and event to the next state and the effect on amounts.
fn table() -> BTreeMap<(String, String), (String, String)> {
    let rows = TABLE.lines().filter(|line| line.starts_with("| ") && !line.starts_with("| order is"));
    let mut table = BTreeMap::new();
    for line in rows {
        let cells: Vec<&str> = line.trim_matches('|').split('|').map(str::trim).collect();
        let states = if cells[0] == "any" { STATES } else { cells[0] };
        for state in states.split(", ") {
            let then = if cells[2] == "unchanged" { state } else { cells[2] };
            let key = (state.to_owned(), cells[1].to_owned());
            let before = table.insert(key, (then.to_owned(), cells[3].to_owned()));
            assert!(before.is_none(), "the table has two entries for {state} and {}", cells[1]);
        }
    }
    table
}

/// The answer to a report.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Reply {
    /// Accepted, leaving the order in this state.
    Order(String),
    /// The report is a duplicate.
    Duplicate,
    Done,
    /// Refused because the order is in this state.
    WrongState(String),
    /// The refund exceeds the amount due.
    MoreThanDue,
    /// The id was used for something else.
    IdReused,
    /// The table does not apply: the event concerns another buyer, or an order without seats.
    NotApplicable,
}

impl Reply {
    fn of(result: Result<Outcome, Refusal>) -> Self {
        match result {
            Ok(Outcome::Ordered { order }) => Self::Order(order.state.as_str().to_owned()),
            Ok(Outcome::PaymentKnown { .. }) => Self::Duplicate,
            Ok(Outcome::Done) => Self::Done,
            Err(Refusal::WrongOrderState { state }) => Self::WrongState(state.as_str().to_owned()),
            Err(Refusal::MoreThanDue { .. }) => Self::MoreThanDue,
            Err(Refusal::PaymentIdReused) => Self::IdReused,
            other => panic!("the table knows no such answer: {other:?}"),
        }
    }
}

/// The expected state, amounts and reports of an order, according to the table.
#[derive(Debug, Clone)]
struct Expected {
    state: String,
    captured: i64,
    owed: i64,
    refunded: i64,
    foreign_owed: i64,
    seats_left: i64,
    seat_is_free: bool,
    other_has_it: bool,
    was_canceled: bool,
    succeeded: Vec<u64>,
    failed: Vec<u64>,
    /// The latest report of each refund that has an explicit id.
    refunds: BTreeMap<u64, (PaymentOutcome, i64)>,
    /// Refunds that failed after they had succeeded.
    bounced: Vec<u64>,
    /// The amount of the last refund reported under a fresh id, and whether it was in the foreign currency. Cleared
    /// when it bounces.
    confirmed: Option<(i64, bool)>,
}

impl Expected {
    fn new() -> Self {
        Self {
            state: "pendingPayment".into(),
            captured: 0,
            owed: 0,
            refunded: 0,
            foreign_owed: 0,
            seats_left: 2,
            seat_is_free: false,
            other_has_it: false,
            was_canceled: false,
            succeeded: Vec::new(),
            failed: Vec::new(),
            refunds: BTreeMap::new(),
            bounced: Vec::new(),
            confirmed: None,
        }
    }

    /// The reply to a refund report if the report changes nothing, otherwise `None`.
    fn reply_if_unchanged(&self, id: u64, outcome: PaymentOutcome, amount: i64) -> Option<Reply> {
        if self.succeeded.contains(&id) || self.failed.contains(&id) {
            return Some(Reply::IdReused);
        }
        match (self.refunds.get(&id), outcome) {
            (None, _) => None,
            (Some((PaymentOutcome::Failed, _)), PaymentOutcome::Succeeded) if !self.bounced.contains(&id) => None,
            (Some((PaymentOutcome::Succeeded, known)), PaymentOutcome::Failed) if *known == amount => None,
            (Some((_, known)), _) if *known == amount => Some(Reply::Duplicate),
            _ => Some(Reply::IdReused),
        }
    }

    /// Applies a report, and returns the expected answer.
    fn apply_event(&mut self, table: &BTreeMap<(String, String), (String, String)>, news: PaymentEvent) -> Reply {
        if news == PaymentEvent::TimeRunsOut {
            // The other buyer's hold expires too.
            self.seat_is_free |= std::mem::take(&mut self.other_has_it);
        }
        let is_lost = !matches!(self.state.as_str(), "pendingPayment" | "completed");
        let (text, amount) = match news {
            PaymentEvent::Success(id) if self.succeeded.contains(&id) => return Reply::Duplicate,
            PaymentEvent::Success(id) if self.refunds.contains_key(&id) => return Reply::IdReused,
            PaymentEvent::Success(id) => {
                self.succeeded.push(id);
                let text = match (is_lost, self.seat_is_free) {
                    (false, _) => "success",
                    (true, _) if self.was_canceled => "success, was cancelled",
                    (true, true) => "success, seats free",
                    (true, false) => "success, seats gone",
                };
                (text, PRICE)
            }
            PaymentEvent::Failure(id) if self.succeeded.contains(&id) || self.failed.contains(&id) => {
                return Reply::Duplicate;
            }
            PaymentEvent::Failure(id) => {
                self.failed.push(id);
                ("failure", 0)
            }
            PaymentEvent::WrongAmount if self.succeeded.contains(&3) => return Reply::Duplicate,
            PaymentEvent::WrongAmount => {
                self.succeeded.push(3);
                ("wrong amount", PRICE - 1)
            }
            PaymentEvent::OtherCurrency if self.succeeded.contains(&4) => return Reply::Duplicate,
            PaymentEvent::OtherCurrency => {
                self.succeeded.push(4);
                ("other currency", 0)
            }
            PaymentEvent::TimeRunsOut => ("time runs out", 0),
            PaymentEvent::BuyerCancels => ("buyer cancels", 0),
            PaymentEvent::OrganiserRefunds => ("organiser refunds all", self.seats_left * SEAT_PRICE),
            PaymentEvent::OrganiserRefundsSeat if self.seats_left > 1 => {
                ("organiser refunds one seat of several", SEAT_PRICE)
            }
            PaymentEvent::OrganiserRefundsSeat => ("organiser refunds the last seat", SEAT_PRICE),
            // If nothing is due, there is nothing to confirm.
            PaymentEvent::RefundConfirmed if self.owed == 0 => return Reply::MoreThanDue,
            PaymentEvent::RefundConfirmed => {
                self.confirmed = Some((self.owed, false));
                ("refund confirmed", self.owed)
            }
            PaymentEvent::RefundOfOtherCurrency if self.foreign_owed == 0 => return Reply::MoreThanDue,
            PaymentEvent::RefundOfOtherCurrency => {
                self.confirmed = Some((PRICE, true));
                ("refund confirmed", 0)
            }
            PaymentEvent::RefundFailed => ("refund failed", 0),
            PaymentEvent::RefundBounces => match self.confirmed.take() {
                Some((_, true)) => {
                    self.foreign_owed = PRICE;
                    ("refund bounces", 0)
                }
                Some((amount, false)) => ("refund bounces", amount),
                None => return Reply::NotApplicable,
            },
            PaymentEvent::Refund(id, outcome, amount) => {
                if let Some(reply) = self.reply_if_unchanged(id, outcome, amount) {
                    return reply;
                }
                if outcome == PaymentOutcome::Succeeded && amount > self.owed {
                    return Reply::MoreThanDue;
                }
                let before = self.refunds.insert(id, (outcome, amount));
                match (before, outcome) {
                    (_, PaymentOutcome::Succeeded) => ("refund confirmed", amount),
                    (Some((PaymentOutcome::Succeeded, _)), _) => {
                        self.bounced.push(id);
                        ("refund bounces", amount)
                    }
                    _ => ("refund failed", 0),
                }
            }
            PaymentEvent::SeatTaken => {
                self.other_has_it |= std::mem::take(&mut self.seat_is_free);
                return Reply::NotApplicable;
            }
        };
        let Some((then, money)) = table.get(&(self.state.clone(), text.to_owned())) else {
            return match news {
                PaymentEvent::TimeRunsOut => Reply::Done,
                PaymentEvent::BuyerCancels if self.state == "canceled" => Reply::Order(self.state.clone()),
                PaymentEvent::OrganiserRefundsSeat if self.seats_left == 0 => Reply::NotApplicable,
                _ => Reply::WrongState(self.state.clone()),
            };
        };
        if matches!(news, PaymentEvent::Success(_) | PaymentEvent::WrongAmount) {
            self.captured += amount;
        }
        match (money.as_str(), news) {
            ("owed", PaymentEvent::OtherCurrency) => self.foreign_owed += PRICE,
            ("returned", PaymentEvent::RefundOfOtherCurrency) => self.foreign_owed = 0,
            ("owed" | "price owed", _) => self.owed += amount,
            ("returned", _) => {
                self.owed -= amount;
                self.refunded += amount;
            }
            ("owed again", _) => {
                self.owed += amount;
                self.refunded -= amount;
            }
            ("kept" | "–", _) => {}
            other => panic!("the table does not say {other:?}"),
        }
        match news {
            PaymentEvent::BuyerCancels => self.was_canceled = true,
            PaymentEvent::OrganiserRefunds => self.seats_left = 0,
            PaymentEvent::OrganiserRefundsSeat => self.seats_left -= 1,
            _ => {}
        }
        let then = match then.split_once(" / ") {
            Some((_, owing)) if self.owed > 0 || self.foreign_owed > 0 => owing,
            Some((not_owing, _)) => not_owing,
            None => then,
        };
        if matches!(text, "time runs out" | "buyer cancels" | "organiser refunds all") {
            self.seat_is_free = true;
        } else if then == "completed" {
            self.seat_is_free = false;
        }
        // An order that was refunded has no seats left that could be free.
        self.seat_is_free &= self.seats_left > 0;
        self.state = then.to_owned();
        if news == PaymentEvent::TimeRunsOut { Reply::Done } else { Reply::Order(self.state.clone()) }
    }
}

/// One order for both seats of a venue, and the reports about it.
struct OrderUnderTest {
    shard: Shard,
    at: u64,
    /// The channel that all holds use. The seats are blocked for other channels.
    channel: Option<&'static str>,
    /// The last refund reported under a fresh id. Cleared when it bounces.
    confirmed: Option<(PaymentId, Money)>,
}

impl OrderUnderTest {
    fn new(channel: Option<&'static str>) -> Self {
        let mut actual = Self { shard: Shard::with_bounds(GROUP, Bounds::SMALL), at: 0, channel, confirmed: None };
        let category = Category { name: "all".into(), color: String::new() };
        let seat = |number: i32| Seat {
            number: number.to_string(),
            guid: format!("A{number}"),
            x: number,
            y: 0,
            category: CategoryId(0),
            flags: 0,
        };
        let row = SeatRow { name: "A".into(), seats: vec![seat(1), seat(2)] };
        let section = Section { name: "S".into(), rows: vec![row] };
        let seat_map = Arc::new(SeatMap::new("Two".into(), vec![category], vec![section], Vec::new()).unwrap());
        let created = ShardCommand::CreateShowtime(CreateShowtime {
            showtime: showtime_id(),
            organisation: OrganisationId(1),
            seat_map,
            prices: vec![eur(SEAT_PRICE)],
            sale: Sale { method: Method::Passthrough, opens_at: Some(Timestamp(0)), ..Sale::default() },
            draw_secret: [0; 32],
        });
        actual.submit(ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 })).unwrap();
        actual.submit(created).unwrap();
        if let Some(channel) = channel {
            actual.block(channel);
        }
        actual.hold(UserId(1), vec![SeatId(0), SeatId(1)]);
        let hold = HoldId::new(GROUP, 1);
        let user = UserId(1);
        actual.submit(ShardCommand::PlaceOrder(PlaceOrder { hold, user, email: "a@b".into() })).unwrap();
        actual
    }

    fn submit(&mut self, command: ShardCommand) -> Result<Outcome, Refusal> {
        self.shard.apply(Timestamp(self.at), &[Envelope { request: None, command }]).remove(0).result
    }

    fn block(&mut self, channel: &str) {
        let seats = vec![SeatId(0), SeatId(1)];
        let channel = Some(channel.to_owned());
        let block = BlockSeats { showtime: showtime_id(), seats, reason: "kept".into(), channel };
        self.submit(ShardCommand::BlockSeats(block)).unwrap();
    }

    fn hold(&mut self, user: UserId, seats: Vec<SeatId>) {
        let channel = self.channel.map(str::to_owned);
        let choice = SeatChoice::Named(seats);
        let args = HoldSeats { showtime: showtime_id(), user, ticket: None, channel, choice };
        let _ = self.submit(ShardCommand::HoldSeats(args));
    }

    fn order(&self) -> OrderView {
        match self.shard.query(&ShardQuery::Order(OrderId::new(GROUP, 1))) {
            ShardAnswer::Order(Some(order)) => *order,
            other => panic!("{other:?}"),
        }
    }

    fn apply_event(&mut self, news: PaymentEvent, step: u64) -> Reply {
        let order = OrderId::new(GROUP, 1);
        let pay = |payment, outcome, amount| {
            ShardCommand::RecordPayment(RecordPayment { order, payment: PaymentId(payment), outcome, amount })
        };
        let repay = |refund, outcome, amount| {
            ShardCommand::RecordRefund(RecordRefund { order, refund: PaymentId(refund), outcome, amount })
        };
        let usd = |amount| Money { amount, currency: Currency(*b"USD") };
        let before = self.order();
        let command = match news {
            PaymentEvent::Success(id) => pay(id, PaymentOutcome::Succeeded, eur(PRICE)),
            PaymentEvent::Failure(id) => pay(id, PaymentOutcome::Failed, eur(PRICE)),
            PaymentEvent::WrongAmount => pay(3, PaymentOutcome::Succeeded, eur(PRICE - 1)),
            PaymentEvent::OtherCurrency => pay(4, PaymentOutcome::Succeeded, usd(PRICE)),
            PaymentEvent::TimeRunsOut => {
                // Long enough for the order and for the other buyer's hold to expire. A leader ticks when something is due.
                while let Some(due) = self.shard.next_due().filter(|due| due.0 <= self.at + 600_000) {
                    self.shard.apply(due, &[]);
                }
                self.at += 600_000;
                ShardCommand::Tick
            }
            PaymentEvent::BuyerCancels => ShardCommand::CancelOrder(CancelOrder { order, user: UserId(1) }),
            PaymentEvent::OrganiserRefunds => {
                ShardCommand::RefundOrder(RefundOrder { order, seats: None, reason: String::new() })
            }
            PaymentEvent::OrganiserRefundsSeat => {
                let seats = before.places.seats.first().map(|&seat| vec![seat]);
                if seats.is_none() {
                    return Reply::NotApplicable;
                }
                ShardCommand::RefundOrder(RefundOrder { order, seats, reason: String::new() })
            }
            PaymentEvent::RefundConfirmed if before.refund_due.amount == 0 => {
                repay(20 + step, PaymentOutcome::Succeeded, eur(10))
            }
            PaymentEvent::RefundConfirmed => repay(20 + step, PaymentOutcome::Succeeded, before.refund_due),
            PaymentEvent::RefundOfOtherCurrency => repay(30 + step, PaymentOutcome::Succeeded, usd(PRICE)),
            PaymentEvent::RefundFailed => repay(40 + step, PaymentOutcome::Failed, eur(PRICE)),
            PaymentEvent::RefundBounces => match self.confirmed.take() {
                Some((PaymentId(refund), amount)) => repay(refund, PaymentOutcome::Failed, amount),
                None => return Reply::NotApplicable,
            },
            PaymentEvent::Refund(id, outcome, amount) => repay(id, outcome, eur(amount)),
            PaymentEvent::SeatTaken => {
                self.hold(UserId(2), vec![SeatId(0)]);
                return Reply::NotApplicable;
            }
        };
        let confirmed = match (&command, news) {
            (ShardCommand::RecordRefund(args), PaymentEvent::RefundConfirmed | PaymentEvent::RefundOfOtherCurrency) => {
                Some((args.refund, args.amount))
            }
            _ => None,
        };
        let reply = Reply::of(self.submit(command));
        if let Reply::Order(_) = reply {
            self.confirmed = confirmed.or(self.confirmed);
        }
        reply
    }
}

/// Runs one sequence, and compares only after its last step: each prefix is tested as a separate sequence.
fn run_sequence(
    table: &BTreeMap<(String, String), (String, String)>,
    sequence: &[PaymentEvent],
    channel: Option<&'static str>,
) {
    let mut actual = OrderUnderTest::new(channel);
    let mut expected = Expected::new();
    for (news, step) in sequence.iter().zip(0..) {
        let wanted = expected.apply_event(table, *news);
        assert_eq!(actual.apply_event(*news, step), wanted, "step {step} of {sequence:?} through {channel:?}");
    }
    let order = actual.order();
    let foreign: i64 = order.foreign.iter().map(|foreign| foreign.captured.amount - foreign.refunded.amount).sum();
    let got = (order.state.as_str(), order.captured.amount, order.refund_due.amount, order.refunded.amount, foreign);
    let Expected { state, captured, owed, refunded, foreign_owed, .. } = &expected;
    assert_eq!(got, (state.as_str(), *captured, *owed, *refunded, *foreign_owed), "{sequence:?} through {channel:?}");
    actual.shard.audit_showtimes().unwrap();
    // In every state a payment of 0 is refused.
    let id = PaymentId(50);
    let sequence_len = actual.shard.last_sequence();
    let nothing = RecordPayment { order: order.order, payment: id, outcome: PaymentOutcome::Succeeded, amount: eur(0) };
    let refusal = actual.submit(ShardCommand::RecordPayment(nothing)).unwrap_err();
    assert!(matches!(refusal, Refusal::OutOfBounds { .. }), "{refusal} after {sequence:?}");
    assert_eq!((actual.order(), actual.shard.last_sequence()), (order, sequence_len), "{sequence:?}");
}

/// Runs every sequence of these events, each after the prefix `beginning`.
fn run_all_sequences(beginning: &[PaymentEvent], news: &[PaymentEvent], len_max: u32, channel: Option<&'static str>) {
    let table = table();
    assert!(table.len() > 30, "the table was not found");
    for len in 1..=len_max {
        for code in 0..news.len().pow(len) {
            let rest = (0..len).map(|place| news[code / news.len().pow(place) % news.len()]);
            let sequence: Vec<PaymentEvent> = beginning.iter().copied().chain(rest).collect();
            run_sequence(&table, &sequence, channel);
        }
    }
}

#[test]
fn sequences_of_up_to_four_match_the_state_table() {
    run_all_sequences(&[], &ALL, 4, None);
    run_all_sequences(&[PaymentEvent::Success(1)], &REFUNDS, 4, None);
}

#[test]
#[ignore = "long: just long"]
fn long_sequences_of_up_to_five_match_the_state_table() {
    run_all_sequences(&[], &ALL, 5, None);
}

/// Seats that are blocked for all but one channel are free for the orders that were held through it.
#[test]
fn channel_sequences_of_up_to_four_match_the_state_table() {
    run_all_sequences(&[], &ALL, 4, Some("press"));
}

#[test]
#[ignore = "long: just long"]
fn long_refund_sequences_of_up_to_five_match_the_state_table() {
    run_all_sequences(&[PaymentEvent::Success(1)], &REFUNDS, 5, None);
}
