//! The counter's commands. A transcript names a customer as `@1`. They have weight 0, because `random/box_office.rs` runs
//! them.

use super::corrections::add_open_refund;
use super::money::{has_order, parse_order};
use super::passes::parse_line_id;
use super::pricing::{parse_selection, random_selection, random_total};
use super::transactions::{NO_ORDER, parse_payment_id};
use super::*;

const CUSTOMER: UserId = UserId::counter_customer(1);
const CLERK: UserId = UserId(77);
/// The first hold and the first order after [`base_state`].
const NEW_HOLD: HoldId = HoldId::new(GROUP, 3);
const NEW_ORDER: OrderId = OrderId::new(GROUP, 2);

pub(super) fn entries() -> Vec<Entry> {
    vec![hold_at_counter(), sell_at_counter(), void_sale(), refund_at_counter(), exchange_seats(), amend_order()]
}

fn parse_tender(word: &str) -> Tender {
    match word {
        "cash" => Tender::Cash,
        "card" => Tender::Terminal,
        other => panic!("no such tender: {other}"),
    }
}

fn random_tender(dice: &mut SeededRng) -> Tender {
    dice.pick(&[Tender::Cash, Tender::Terminal])
}

/// Usually an id that is new.
fn random_payment_id(dice: &mut SeededRng) -> PaymentId {
    PaymentId(if dice.one_in(6) { dice.below(6) } else { dice.below(1 << 40) })
}

fn counter_holds(model: &Model) -> Vec<(HoldId, UserId)> {
    let holds = model.holds.iter().filter(|(_, it)| it.user.is_counter_customer() && it.order.is_none());
    holds.map(|(&id, it)| (id, it.user)).collect()
}

fn some_counter_hold(dice: &mut SeededRng, model: &Model, of: &Targets) -> (HoldId, UserId) {
    let holds = counter_holds(model);
    if holds.is_empty() || dice.one_in(10) { (of.hold.0, dice.pick(&[of.hold.1, CUSTOMER])) } else { dice.pick(&holds) }
}

fn pick(
    showtime: ShowtimeId,
    customer: UserId,
    [add, remove]: [Option<SeatChoice>; 2],
    channel: Option<String>,
) -> ShardCommand {
    ShardCommand::HoldAtCounter(Box::new(HoldAtCounter { showtime, customer, add, remove, channel }))
}

fn hold_at_counter() -> Entry {
    /// The refusals that depend on the choice, so that no two can occur together.
    const OF_CHOICE: &[&str] =
        &["NoSuchSeat", "NoSuchArea", "TooManySeats", "SeatsUnavailable", "NoSeatsFit", "AreaFull"];
    fn add(words: &[&str]) -> Option<SeatChoice> {
        Some(choice(words, AreaId(0)))
    }
    Entry {
        verb: "pick",
        // `pick A1 A2`, `pick best 2` or `pick without A1`
        read: |Line { words, user, showtime, channel, .. }| match words[0] {
            "without" => pick(showtime, user, [None, add(&words[1..])], channel),
            _ => pick(showtime, user, [add(words), None], channel),
        },
        samples: vec![(9_987, pick(SHOWTIME, CUSTOMER, [add(&["B1"]), add(&["B2"])], Some("press".into())))],
        valid_cases: vec![(pick(SHOWTIME, CUSTOMER, [add(&["B1"]), None], None), |world| {
            script(world, "5s @1 pick B2")
        })],
        refusal_cases: |_| {
            let of_choice = [
                row!(HoldAtCounter, "NoSuchSeat", |args| args.add = add(&["C1"])),
                row!(HoldAtCounter, "NoSuchArea", |args| args.add = Some(choice(&["floor", "x1"], AreaId(1)))),
                dependent(row!(HoldAtCounter, "OutOfBounds", |args| args.add = add(&["best", "1", "category=none"]))),
                row!(HoldAtCounter, "TooManySeats", |args| args.add = add(&["best", "100"])),
                row!(HoldAtCounter, "SeatsUnavailable", |args| args.add = add(&["B2"])),
                row!(HoldAtCounter, "NoSeatsFit", |args| args.add = add(&["best", "99"])),
                row!(HoldAtCounter, "AreaFull", |args| args.add = add(&["floor", "x11"])),
            ];
            let others = [
                row!(HoldAtCounter, "OutOfBounds", |args| args.customer = USER),
                row!(HoldAtCounter, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                exclusive_with(
                    row!(HoldAtCounter, "WrongQueueState", "5s org apply 7 replace", |_ask| {}),
                    &["ShowtimeCanceled"],
                ),
                with_setup(row!(HoldAtCounter, "ShowtimeCanceled", |_ask| {}), cancel_but_keep_baskets),
                with_setup(row!(HoldAtCounter, "HoldIsOffer", |_ask| {}), |world| {
                    world.shard.holds.get_mut(3).unwrap().offer = Some(OfferId::new(GROUP, 1));
                }),
            ];
            of_choice.into_iter().map(|row| exclusive_with(row, OF_CHOICE)).chain(others).collect()
        },
        weight: 0,
        may_have_effect: |_, _| true,
        generate: |dice, model, of| {
            if let Some(hold) = model.holds.get(&of.hold.0).filter(|it| it.user.is_counter_customer() && dice.one_in(4))
            {
                let change = [dice.one_in(2).then(|| of.choice(dice)), Some(of.part(dice, model))];
                return pick(hold.showtime, hold.user, change, None);
            }
            let customer = if dice.one_in(30) { of.user } else { UserId::counter_customer(dice.below(6)) };
            // Seats that an order has lost may come back to it by an exchange.
            let lost = model.refunded.get(&of.order.0).filter(|it| !it.seats.is_empty() && dice.one_in(3));
            let add = match lost {
                Some(it) => SeatChoice::Named(vec![dice.pick(&it.seats)]),
                None => of.choice(dice),
            };
            pick(of.showtime, customer, [Some(add), None], any::channel(dice))
        },
    }
}

fn sale(
    QuoteRequest { hold, user: customer, selection }: QuoteRequest,
    total: Money,
    payment: CounterPayment,
) -> SellAtCounter {
    let clerk = CLERK;
    let payment_id = PaymentId(1);
    let email = None;
    let name = None;
    SellAtCounter { hold, customer, clerk, selection, expected_total: total, payment, payment_id, email, name }
}

fn sell(sale: SellAtCounter) -> ShardCommand {
    ShardCommand::SellAtCounter(Box::new(sale))
}

fn sell_at_counter() -> Entry {
    let plain = |payment| {
        sale(QuoteRequest { hold: NEW_HOLD, user: CUSTOMER, selection: parse_selection(&[]) }, eur(3_000), payment)
    };
    let email = Some("a@b".into());
    let name = Some("Ann".into());
    let selection = parse_selection(&["B1=1", "code=TEN"]);
    Entry {
        verb: "sell",
        // `sell h1 7500 cash A1=1 mail=a@b.example`; instead of `cash` also `card`, `free` or `invoice=900s`.
        read: |Line { words, user, .. }| {
            let payment = match (words[2], value_of(words, "invoice")) {
                ("free", _) => CounterPayment::Complimentary { reason: "press".into() },
                (_, Some(at)) => CounterPayment::Invoice { pay_by: Timestamp(parse_time(at)) },
                (tender, None) => CounterPayment::Now(parse_tender(tender)),
            };
            let request = QuoteRequest { hold: parse_hold(words), user, selection: parse_selection(words) };
            let email = value_of(words, "mail").map(str::to_owned);
            sell(SellAtCounter { email, ..sale(request, eur(words[1].parse().unwrap()), payment) })
        },
        samples: vec![
            (9_988, sell(SellAtCounter { email, name, selection, ..plain(CounterPayment::Now(Tender::Terminal)) })),
            (9_989, sell(plain(CounterPayment::Invoice { pay_by: Timestamp(1 << 20) }))),
            (9_990, sell(plain(CounterPayment::Complimentary { reason: "press".into() }))),
        ],
        valid_cases: vec![(sell(plain(CounterPayment::Now(Tender::Cash))), |world| {
            script(world, "5s org tax 19000; 5s @1 pick B1")
        })],
        refusal_cases: |_| {
            vec![
                row!(SellAtCounter, "OutOfBounds", |args| args.payment =
                    CounterPayment::Invoice { pay_by: Timestamp(5_000) }),
                row!(SellAtCounter, "OutOfBounds", |args| args.email = Some("nobody".into())),
                exclusive_with(row!(SellAtCounter, "NoSuchHold", |args| args.customer.0 += 1), &["HoldGone"]),
                row!(SellAtCounter, "HoldGone", "5s @1 release h3", |_ask| {}),
                exclusive_with(
                    row!(SellAtCounter, "HoldHasOrder", "5s @1 order h3", |_ask| {}),
                    &["HoldGone", "AtCapacity"],
                ),
                exclusive_with(
                    with_setup(row!(SellAtCounter, "ShowtimeCanceled", |_ask| {}), cancel_but_keep_baskets),
                    &["HoldHasOrder"],
                ),
                row!(SellAtCounter, "Pricing", |args| args.selection.promo_code = Some("NONE".into())),
                row!(SellAtCounter, "Pricing", |args| args.expected_total.amount += 1),
                with_setup(row!(SellAtCounter, "AtCapacity", |_ask| {}), |world| {
                    let buyers = &mut world.shard.showtimes.get_mut(&showtime_id()).unwrap().buyers;
                    buyers.entry(CUSTOMER).or_default().orders.extend([NO_ORDER; 100]);
                }),
            ]
        },
        weight: 0,
        may_have_effect: |model, _| !counter_holds(model).is_empty(),
        generate: |dice, model, of| {
            let (hold, user) = some_counter_hold(dice, model, of);
            let request = QuoteRequest { hold, user, selection: random_selection(dice, model, hold) };
            let payment = match dice.below(6) {
                0 => CounterPayment::Invoice {
                    pay_by: model.now + Millis(dice.pick(&[0, 500, 2_000, 1 << 30, 1 << 40])),
                },
                1 => CounterPayment::Complimentary { reason: any::name(dice) },
                _ => CounterPayment::Now(random_tender(dice)),
            };
            let total = random_total(dice, model, &request);
            let payment_id = random_payment_id(dice);
            let email = dice.one_in(3).then(|| "a@b.example".into());
            let name = dice.one_in(5).then(|| any::name(dice));
            sell(SellAtCounter { payment_id, email, name, ..sale(request, total, payment) })
        },
    }
}

fn void(order: OrderId, refund_id: PaymentId) -> ShardCommand {
    ShardCommand::VoidSale(VoidSale { order, clerk: CLERK, refund_id })
}

fn allow_one_transaction(world: &mut World) {
    world.shard.state.bounds.transactions_max = 1;
}

fn void_sale() -> Entry {
    Entry {
        verb: "voidsale",
        read: |Line { words, .. }| void(parse_order(words), parse_payment_id(words[1])),
        samples: vec![(9_991, void(ORDER, PaymentId(9)))],
        valid_cases: vec![(void(NEW_ORDER, PaymentId(9)), |world| {
            script(world, "5s org tax 19000; 5s org block B1; 5s @1 pick B1; 5s @1 sell h3 3000 cash")
        })],
        refusal_cases: |_| {
            vec![
                row!(VoidSale, "NoSuchOrder", |args| args.order = NO_ORDER),
                row!(VoidSale, "WrongOrderState", "5s org refund o2", |_ask| {}),
                row!(VoidSale, "Pass", "5s north scan o2 B1 n1", |_ask| {}),
                row!(VoidSale, "Counter", "1805s org tick", |_ask| {}),
                row!(VoidSale, "PaymentIdReused", |args| args.refund_id = PaymentId(1)),
                with_setup(row!(VoidSale, "AtCapacity", |_ask| {}), allow_one_transaction),
            ]
        },
        weight: 0,
        may_have_effect: |model, _| !model.counter.entries.is_empty(),
        generate: |dice, model, of| {
            let last = model.counter.entries.last().filter(|_| dice.one_in(2));
            void(last.map_or(of.order.0, |it| it.order), random_payment_id(dice))
        },
    }
}

fn pay_out(order: OrderId, refund_id: PaymentId, amount: Money, tender: Tender) -> ShardCommand {
    ShardCommand::RefundAtCounter(RefundAtCounter {
        order,
        clerk: CLERK,
        refund_id,
        amount,
        tender,
        memo: "ill".into(),
    })
}

fn refund_at_counter() -> Entry {
    Entry {
        verb: "payout",
        // `payout o1 r9 500 cash`
        read: |Line { words, .. }| {
            pay_out(
                parse_order(words),
                parse_payment_id(words[1]),
                eur(words[2].parse().unwrap()),
                parse_tender(words[3]),
            )
        },
        samples: vec![(9_992, pay_out(ORDER, PaymentId(9), eur(500), Tender::Cash))],
        valid_cases: vec![(pay_out(ORDER, PaymentId(8), eur(4_000), Tender::Cash), |world| {
            script(world, "5s org transfer o1 p1 10000; 5s org refund o1 A3")
        })],
        refusal_cases: |_| {
            vec![
                row!(RefundAtCounter, "OutOfBounds", |args| args.memo = text_of_len(201)),
                row!(RefundAtCounter, "NoSuchOrder", |args| args.order = NO_ORDER),
                exclusive_with(
                    with_setup(row!(RefundAtCounter, "PaymentInProgress", |_ask| {}), add_open_refund),
                    &["AtCapacity"],
                ),
                row!(RefundAtCounter, "PaymentIdReused", |args| args.refund_id = PaymentId(1)),
                row!(RefundAtCounter, "MoreThanDue", |args| args.amount.amount = 5_001),
                with_setup(row!(RefundAtCounter, "AtCapacity", |_ask| {}), allow_one_transaction),
            ]
        },
        weight: 0,
        may_have_effect: |model, _| !model.due_refunds.is_empty(),
        generate: |dice, model, of| {
            let owed: Vec<_> = model.due_refunds.iter().map(|(&order, due)| (order, due.amount)).collect();
            let (order, due) =
                if owed.is_empty() || dice.one_in(8) { (of.order.0, of.amount(dice)) } else { dice.pick(&owed) };
            pay_out(
                order,
                random_payment_id(dice),
                Money { amount: due.amount / dice.pick(&[1, 1, 3]), ..due },
                random_tender(dice),
            )
        },
    }
}

/// Parses `o1 h2 A1 A2 B1=1`: the order, the hold, the old lines, and the types of the new ones.
pub(in crate::shard::tests) fn parse_exchange(words: &[&str], customer: UserId) -> Exchange {
    let line_ids = words[2..].iter().filter(|word| !word.contains('=')).map(|word| parse_line_id(word)).collect();
    let order = parse_order(words);
    let hold = parse_hold(&words[1..]);
    let types = parse_selection(words).types;
    Exchange { order, line_ids, hold, customer, types }
}

fn exchange(
    exchange: Exchange,
    expected_difference: Money,
    settlement: Settlement,
    payment_id: PaymentId,
) -> ShardCommand {
    let args = ExchangeSeats { exchange, clerk: CLERK, expected_difference, settlement, payment_id };
    ShardCommand::ExchangeSeats(Box::new(args))
}

fn random_exchange(dice: &mut SeededRng, model: &Model, of: &Targets) -> Exchange {
    let (hold, customer) = some_counter_hold(dice, model, of);
    let showtime = model.holds.get(&hold).map(|it| it.showtime);
    let mut paid: Vec<_> = model.orders.iter().filter(|it| Some(it.showtime) == showtime).collect();
    paid.retain(|it| it.state == OrderState::Completed || dice.one_in(10));
    let order = of.order.0;
    let mut line_ids = vec![LineId(1)];
    let found = (!paid.is_empty() && !dice.one_in(15)).then(|| dice.pick(&paid));
    if let Some(live) = found.map(|it| model.live_line_ids(it)).filter(|it| !it.is_empty()) {
        line_ids = (0..dice.pick(&[0, 1, 1, 1, 1, 2, 2, 3, 9])).map(|_| dice.pick(&live)).collect();
    }
    let types = random_selection(dice, model, hold).types;
    Exchange { order: found.map_or(order, |it| it.order), line_ids, hold, customer, types }
}

fn exchange_seats() -> Entry {
    let cheaper = |settlement| {
        exchange(parse_exchange(&["o1", "h3", "A3", "B1=0"], CUSTOMER), eur(-2_000), settlement, PaymentId(8))
    };
    Entry {
        verb: "exchange",
        // `exchange -2000 cash p5 o1 h2 A1 B1=1`; instead of `cash` also `card`, `refund` or `waive`.
        read: |Line { words, user, .. }| {
            let settlement = match words[1] {
                "refund" => Settlement::Refund,
                "waive" => Settlement::Waive,
                tender => Settlement::Now(parse_tender(tender)),
            };
            exchange(
                parse_exchange(&words[3..], user),
                eur(words[0].parse().unwrap()),
                settlement,
                parse_payment_id(words[2]),
            )
        },
        samples: vec![
            (9_993, cheaper(Settlement::Refund)),
            (9_994, cheaper(Settlement::Now(Tender::Cash))),
            (9_995, cheaper(Settlement::Waive)),
        ],
        valid_cases: vec![(cheaper(Settlement::Now(Tender::Cash)), |world| {
            script(world, "5s org tax 19000; 5s org transfer o1 p1 10000; 5s @1 pick B1")
        })],
        refusal_cases: |_| {
            /// These end the order, so no refund of a part can follow.
            const ENDED: &[&str] = &["WrongOrderState", "ShowtimeCanceled"];
            vec![
                row!(ExchangeSeats, "OutOfBounds", |args| args.exchange.line_ids.clear()),
                exclusive_with(row!(ExchangeSeats, "NoSuchHold", |args| args.exchange.customer.0 += 1), &["HoldGone"]),
                row!(ExchangeSeats, "HoldGone", "5s @1 release h3", |_ask| {}),
                row!(ExchangeSeats, "NoSuchOrder", |args| args.exchange.order = NO_ORDER),
                exclusive_with(
                    with_setup(row!(ExchangeSeats, "ShowtimeCanceled", |_ask| {}), cancel_but_keep_baskets),
                    &["HoldHasOrder", "WrongOrderState"],
                ),
                exclusive_with(row!(ExchangeSeats, "HoldHasOrder", "5s @1 order h3", |_ask| {}), &["HoldGone"]),
                row!(ExchangeSeats, "Pricing", |args| args.exchange.types[0].1 = TicketTypeId(1)),
                row!(ExchangeSeats, "WrongOrderState", "5s org refund o1", |_ask| {}),
                row!(ExchangeSeats, "Pass", "5s north scan o1 A3 n1", |_ask| {}),
                exclusive_with(row!(ExchangeSeats, "Counter", "5s org return o1 A3 kept", |_ask| {}), ENDED),
                row!(ExchangeSeats, "Pricing", |args| args.expected_difference.amount += 1),
                exclusive_with(
                    with_setup(row!(ExchangeSeats, "PaymentInProgress", |_ask| {}), |world| {
                        script(world, "5s org refund o1 A4");
                        add_open_refund(world);
                    }),
                    &["WrongOrderState", "ShowtimeCanceled", "AtCapacity"],
                ),
                row!(ExchangeSeats, "PaymentIdReused", |args| args.payment_id = PaymentId(1)),
                with_setup(row!(ExchangeSeats, "AtCapacity", |_ask| {}), allow_one_transaction),
            ]
        },
        weight: 0,
        may_have_effect: |model, _| !counter_holds(model).is_empty() && has_order(model, OrderState::Completed),
        generate: |dice, model, of| {
            let asked = random_exchange(dice, model, of);
            let difference =
                model.quote_exchange(&asked).ok().filter(|_| !dice.one_in(15)).map_or(eur(0), |it| it.difference);
            let now = Settlement::Now(random_tender(dice));
            exchange(
                asked,
                difference,
                dice.pick(&[Settlement::Refund, Settlement::Waive, now, now]),
                random_payment_id(dice),
            )
        },
    }
}

fn amend_order() -> Entry {
    fn amend(order: OrderId, amendment: OrderAmendment) -> ShardCommand {
        ShardCommand::AmendOrder(Box::new(AmendOrder { order, amendment }))
    }
    fn collect(id: PaymentId, amount: Money) -> OrderAmendment {
        OrderAmendment::PayAtCounter(CLERK, id, Tender::Cash, amount)
    }
    fn recall(id: PaymentId) -> OrderAmendment {
        OrderAmendment::Recall(id, String::new(), Timestamp(900_000))
    }
    let exchange = ExchangeSeats {
        exchange: parse_exchange(&["o1", "h3", "A3", "B1=0"], CUSTOMER),
        clerk: CLERK,
        expected_difference: eur(-2_000),
        settlement: Settlement::Waive,
        payment_id: PaymentId(8),
    };
    let billing = BillingAddress { name: text(), address: text(), tax_id: text() };
    let all = [
        recall(PaymentId(1)),
        collect(PaymentId(8), eur(1)),
        OrderAmendment::WriteOff(eur(1)),
        OrderAmendment::BillingAddress(billing, PostalAddress::default()),
        OrderAmendment::Exchange(Box::new(exchange), 1),
    ];
    Entry {
        verb: "settle",
        // `settle o1 cash p2 500`, `settle o1 recall p1`, `settle o1 reissue` or `settle o1 writeoff 500`
        read: |Line { words, .. }| {
            amend(
                parse_order(words),
                match words[1] {
                    "cash" => collect(parse_payment_id(words[2]), eur(words[3].parse().unwrap())),
                    "recall" => recall(parse_payment_id(words[2])),
                    "reissue" => OrderAmendment::RenewLinkAndCodes,
                    _ => OrderAmendment::WriteOff(eur(words[2].parse().unwrap())),
                },
            )
        },
        samples: (10_550..).zip(all.map(|it| amend(ORDER, it))).collect(),
        valid_cases: vec![(amend(ORDER, collect(PaymentId(8), eur(10_000))), no_setup)],
        refusal_cases: |_| {
            const ALL: &[&str] = &[
                "OutOfBounds",
                "NoSuchOrder",
                "WrongOrderState",
                "Pricing",
                "PaymentInProgress",
                "PaymentIdReused",
                "AtCapacity",
            ];
            let rows = [
                row!(AmendOrder, "OutOfBounds", |args| args.amendment = recall(PaymentId(3))),
                row!(AmendOrder, "NoSuchOrder", |args| args.order = NO_ORDER),
                row!(AmendOrder, "WrongOrderState", "5s eve pay o1 p1 ok 10000", |_ask| {}),
                row!(AmendOrder, "Pricing", "5s org transfer o1 p1 100", |_ask| {}),
                row!(AmendOrder, "PaymentInProgress", "5s eve begin o1 p1", |_ask| {}),
                row!(AmendOrder, "PaymentIdReused", "5s eve pay o1 p8 no 10000", |_ask| {}),
                with_setup(row!(AmendOrder, "AtCapacity", |_ask| {}), |world| {
                    world.shard.state.bounds.successes_max = 0
                }),
            ];
            rows.map(|row| exclusive_with(row, ALL)).into()
        },
        weight: 0,
        may_have_effect: |model, _| !model.orders.is_empty(),
        generate: |dice, model, of| {
            if dice.one_in(5) {
                return amend(of.order.0, OrderAmendment::RenewLinkAndCodes);
            }
            let mut useful = vec![amend(of.order.0, collect(random_payment_id(dice), of.amount(dice)))];
            for it in &model.orders {
                let owed = model.outstanding(it);
                let shortfall = model.shortfall(it.order);
                useful.extend((owed.amount > 0).then(|| amend(it.order, collect(random_payment_id(dice), owed))));
                useful.extend(
                    (shortfall > 0)
                        .then(|| amend(it.order, OrderAmendment::WriteOff(Money { amount: shortfall, ..owed }))),
                );
                let transfers = model
                    .transactions(it.order)
                    .into_iter()
                    .filter(|paid| paid.payment_method == BY_TRANSFER && paid.amount.currency == owed.currency);
                useful
                    .extend(transfers.filter(|_| it.refunded.amount > 0).map(|paid| amend(it.order, recall(paid.id))));
            }
            useful.swap_remove(dice.below(useful.len() as u64) as usize)
        },
    }
}
