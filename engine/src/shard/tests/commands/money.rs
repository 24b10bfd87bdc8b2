//! The commands about orders, payments and refunds.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![
        place_order(),
        place_named_order(),
        rename_order(),
        readdress_order(),
        cancel_order(),
        begin_payment(),
        give_up_payment(),
        record_payment(),
        refund_order(),
        refund_part(),
        refund_once(),
        record_refund(),
    ]
}

fn place_order() -> Entry {
    Entry {
        verb: "order",
        read: |Line { words, who, user, .. }| {
            let email = words.get(1).map_or(format!("{who}@example.org"), |email| (*email).to_owned());
            ShardCommand::PlaceOrder(PlaceOrder { hold: parse_hold(words), user, email })
        },
        samples: vec![(
            80,
            ShardCommand::PlaceOrder(PlaceOrder { hold: HOLD, user: USER, email: "a@b.example".into() }),
        )],
        valid_cases: vec![(
            ShardCommand::PlaceOrder(PlaceOrder { hold: HOLD, user: user_id("ann"), email: "a@b.example".into() }),
            no_setup,
        )],
        refusal_cases: |_| {
            vec![
                row!(PlaceOrder, "OutOfBounds", |args| args.email = "nobody".into()),
                exclusive_with(row!(PlaceOrder, "NoSuchHold", |args| args.user = user_id("bob")), &["HoldGone"]),
                row!(PlaceOrder, "HoldGone", "5s ann release h1", |_ask| {}),
                exclusive_with(
                    row!(PlaceOrder, "HoldHasOrder", "5s ann order h1", |_ask| {}),
                    &["HoldGone", "AtCapacity"],
                ),
                with_setup(row!(PlaceOrder, "AtCapacity", |_ask| {}), order_up_to_limit),
                exclusive_with(
                    with_setup(row!(PlaceOrder, "ShowtimeCanceled", |_ask| {}), cancel_but_keep_baskets),
                    &["HoldHasOrder", "AtCapacity"],
                ),
                // Eve has ordered two seats.
                exclusive_with(
                    row!(PlaceOrder, "AddressLimit", "5s org addresses count; 5s org update perbuyer=2", |args| {
                        args.email = "eve@example.org".into()
                    }),
                    &["OutOfBounds", "HoldGone"],
                ),
            ]
        },
        weight: 35,
        may_have_effect: |model, _| model.holds.values().any(|hold| hold.order.is_none()),
        generate: |dice, _, of| {
            let email = if dice.one_in(30) { "nobody" } else { dice.pick(&EMAILS) }.into();
            ShardCommand::PlaceOrder(PlaceOrder { hold: of.hold.0, user: of.hold.1, email })
        },
    }
}

fn place_named_order() -> Entry {
    Entry {
        verb: "buy",
        read: |Line { words, who, user, .. }| {
            // `buy h1 Ann Byrne`
            let order = PlaceOrder { hold: parse_hold(words), user, email: format!("{who}@example.org") };
            ShardCommand::PlaceNamedOrder(PlaceNamedOrder { order, name: words[1..].join(" ") })
        },
        samples: vec![(
            130,
            ShardCommand::PlaceNamedOrder(PlaceNamedOrder {
                order: PlaceOrder { hold: HoldId::new(GROUP, 2), user: USER, email: "a@b.example".into() },
                name: text(),
            }),
        )],
        valid_cases: vec![(
            ShardCommand::PlaceNamedOrder(PlaceNamedOrder {
                order: PlaceOrder { hold: HOLD, user: user_id("ann"), email: "a@b.example".into() },
                name: "Ann Byrne".into(),
            }),
            no_setup,
        )],
        refusal_cases: |_| {
            vec![
                row!(PlaceNamedOrder, "OutOfBounds", |args| args.name = text_of_len(201)),
                exclusive_with(
                    row!(PlaceNamedOrder, "NoSuchHold", |args| args.order.user = user_id("bob")),
                    &["HoldGone"],
                ),
                row!(PlaceNamedOrder, "HoldGone", "5s ann release h1", |_ask| {}),
                exclusive_with(
                    row!(PlaceNamedOrder, "HoldHasOrder", "5s ann order h1", |_ask| {}),
                    &["HoldGone", "AtCapacity"],
                ),
                with_setup(row!(PlaceNamedOrder, "AtCapacity", |_ask| {}), order_up_to_limit),
                exclusive_with(
                    with_setup(row!(PlaceNamedOrder, "ShowtimeCanceled", |_ask| {}), cancel_but_keep_baskets),
                    &["HoldHasOrder", "AtCapacity"],
                ),
                exclusive_with(
                    row!(PlaceNamedOrder, "AddressLimit", "5s org addresses count; 5s org update perbuyer=2", |args| {
                        args.order.email = "eve@example.org".into()
                    }),
                    &["HoldGone"],
                ),
            ]
        },
        weight: 35,
        may_have_effect: |model, _| model.holds.values().any(|hold| hold.order.is_none()),
        generate: |dice, _, of| {
            let order = PlaceOrder { hold: of.hold.0, user: of.hold.1, email: "a@b.example".into() };
            ShardCommand::PlaceNamedOrder(PlaceNamedOrder { order, name: any::name(dice) })
        },
    }
}

fn rename_order() -> Entry {
    Entry {
        verb: "rename",
        read: |Line { words, .. }| {
            ShardCommand::RenameOrder(RenameOrder { order: parse_order(words), name: words[1..].join(" ") })
        },
        samples: vec![(140, ShardCommand::RenameOrder(RenameOrder { order: ORDER, name: text() }))],
        valid_cases: vec![(
            ShardCommand::RenameOrder(RenameOrder { order: ORDER, name: "Ann Byrne".into() }),
            no_setup,
        )],
        refusal_cases: |_| {
            vec![
                row!(RenameOrder, "OutOfBounds", |args| args.name = "\u{7}".into()),
                row!(RenameOrder, "NoSuchOrder", |args| args.order = OrderId::new(GROUP, 9)),
            ]
        },
        weight: 4,
        may_have_effect: |model, _| !model.orders.is_empty(),
        generate: |dice, _, of| ShardCommand::RenameOrder(RenameOrder { order: of.order.0, name: any::name(dice) }),
    }
}

fn readdress_order() -> Entry {
    Entry {
        verb: "readdress",
        read: |Line { words, .. }| {
            ShardCommand::ReaddressOrder(ReaddressOrder { order: parse_order(words), email: words[1].into() })
        },
        samples: vec![(
            120,
            ShardCommand::ReaddressOrder(ReaddressOrder { order: ORDER, email: "c@d.example".into() }),
        )],
        valid_cases: vec![(
            ShardCommand::ReaddressOrder(ReaddressOrder { order: ORDER, email: "c@d.example".into() }),
            no_setup,
        )],
        refusal_cases: |_| {
            vec![
                row!(ReaddressOrder, "OutOfBounds", |args| args.email = "nobody".into()),
                row!(ReaddressOrder, "NoSuchOrder", |args| args.order = OrderId::new(GROUP, 9)),
                row!(
                    ReaddressOrder,
                    "AddressLimit",
                    "5s org addresses count; 5s ann order h1 c@d.example; 5s org update perbuyer=2",
                    |_args| {}
                ),
            ]
        },
        weight: 4,
        may_have_effect: |model, _| !model.orders.is_empty(),
        generate: |dice, _, of| {
            let email = if dice.one_in(10) { "nobody" } else { "b@c.example" }.into();
            ShardCommand::ReaddressOrder(ReaddressOrder { order: of.order.0, email })
        },
    }
}

fn cancel_order() -> Entry {
    Entry {
        verb: "cancel",
        read: |Line { words, user, .. }| ShardCommand::CancelOrder(CancelOrder { order: parse_order(words), user }),
        samples: vec![(230, ShardCommand::CancelOrder(CancelOrder { order: ORDER, user: USER }))],
        valid_cases: vec![(ShardCommand::CancelOrder(CancelOrder { order: ORDER, user: user_id("eve") }), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(CancelOrder, "NoSuchOrder", |args| args.user = user_id("bob")),
                row!(CancelOrder, "WrongOrderState", "5s eve pay o1 p1 ok 10000", |_ask| {}),
            ]
        },
        weight: 20,
        may_have_effect: |model, _| has_order(model, OrderState::PendingPayment),
        generate: |_, _, of| ShardCommand::CancelOrder(CancelOrder { order: of.order.0, user: of.order.1 }),
    }
}

fn begin_payment() -> Entry {
    Entry {
        verb: "begin",
        read: |Line { words, user, .. }| {
            let payment = PaymentId(words[1][1..].parse().unwrap());
            ShardCommand::BeginPayment(BeginPayment { order: parse_order(words), user, payment })
        },
        samples: vec![
            (90, ShardCommand::BeginPayment(BeginPayment { order: ORDER, user: USER, payment: PaymentId(3) })),
            (150, ShardCommand::BeginPayment(BeginPayment { order: ORDER, user: USER, payment: PaymentId(1) })),
        ],
        valid_cases: vec![(
            ShardCommand::BeginPayment(BeginPayment { order: ORDER, user: user_id("eve"), payment: PaymentId(7) }),
            no_setup,
        )],
        refusal_cases: |_| {
            vec![
                row!(BeginPayment, "NoSuchOrder", |args| args.user = user_id("bob")),
                exclusive_with(
                    row!(BeginPayment, "WrongOrderState", "5s eve cancel o1", |_ask| {}),
                    // An order that has ended cannot start another payment.
                    &["PaymentInProgress"],
                ),
                row!(BeginPayment, "PaymentInProgress", "5s eve begin o1 p1", |_ask| {}),
                exclusive_with(
                    row!(
                        BeginPayment,
                        "PaymentIdReused",
                        "5s eve pay o1 p1 ok 500 USD; 5s org repay o1 r7 ok 500 USD",
                        |_ask| {}
                    ),
                    // The payment id stays recorded in every order state.
                    &["WrongOrderState", "PaymentInProgress"],
                ),
            ]
        },
        weight: 20,
        may_have_effect: |model, _| has_order(model, OrderState::PendingPayment),
        generate: |dice, _, of| {
            let payment = PaymentId(dice.below(6));
            ShardCommand::BeginPayment(BeginPayment { order: of.order.0, user: of.order.1, payment })
        },
    }
}

fn give_up_payment() -> Entry {
    Entry {
        verb: "giveup",
        read: |Line { words, .. }| {
            let payment = PaymentId(words[1][1..].parse().unwrap());
            ShardCommand::GiveUpPayment(GiveUpPayment { order: parse_order(words), payment })
        },
        samples: vec![(100, ShardCommand::GiveUpPayment(GiveUpPayment { order: ORDER, payment: PaymentId(3) }))],
        valid_cases: vec![(
            ShardCommand::GiveUpPayment(GiveUpPayment { order: ORDER, payment: PaymentId(7) }),
            no_setup,
        )],
        refusal_cases: |_| vec![row!(GiveUpPayment, "NoSuchOrder", |args| args.order = OrderId::new(GROUP, 9))],
        weight: 6,
        may_have_effect: |model, _| has_order(model, OrderState::PendingPayment),
        generate: |dice, _, of| {
            let payment = PaymentId(dice.below(6));
            ShardCommand::GiveUpPayment(GiveUpPayment { order: of.order.0, payment })
        },
    }
}

fn record_payment() -> Entry {
    Entry {
        verb: "pay",
        read: |Line { words, .. }| {
            let (payment, outcome, amount) = parse_payment(words);
            ShardCommand::RecordPayment(RecordPayment { order: parse_order(words), payment, outcome, amount })
        },
        samples: vec![(
            160,
            ShardCommand::RecordPayment(RecordPayment {
                order: ORDER,
                payment: PaymentId(1),
                outcome: PaymentOutcome::Succeeded,
                amount: eur(10_000),
            }),
        )],
        valid_cases: vec![(
            ShardCommand::RecordPayment(RecordPayment {
                order: ORDER,
                payment: PaymentId(7),
                outcome: PaymentOutcome::Succeeded,
                amount: eur(10_000),
            }),
            no_setup,
        )],
        refusal_cases: |_| {
            vec![
                row!(RecordPayment, "OutOfBounds", |args| args.amount.amount = -1),
                row!(RecordPayment, "NoSuchOrder", |args| args.order = OrderId::new(GROUP, 9)),
                dependent(row!(RecordPayment, "OutOfBounds", |args| args.amount.amount = 0)),
                // An already recorded payment cannot exceed the limit.
                exclusive_with(
                    row!(RecordPayment, "PaymentIdReused", "5s eve pay o1 p500 ok 4000", |args| {
                        args.payment = PaymentId(500)
                    }),
                    &["AtCapacity"],
                ),
                with_setup(row!(RecordPayment, "AtCapacity", |_ask| {}), |world| {
                    for payment in 1_000..1_100 {
                        world.run(&format!("5s eve pay o1 p{payment} ok 1000000000000000"));
                    }
                }),
            ]
        },
        weight: 90,
        may_have_effect: |model, _| !model.orders.is_empty(),
        generate: |dice, _, of| {
            let payment = PaymentId(dice.below(6));
            let order = of.order.0;
            let outcome = any::outcome(dice);
            let amount = of.amount(dice);
            ShardCommand::RecordPayment(RecordPayment { order, payment, outcome, amount })
        },
    }
}

fn refund_order() -> Entry {
    Entry {
        verb: "refund",
        read: |Line { words, .. }| {
            let seats = (words.len() > 1).then(|| words[1..].iter().map(|label| seat_id(label)).collect());
            ShardCommand::RefundOrder(RefundOrder { order: parse_order(words), seats, reason: "asked".into() })
        },
        samples: vec![(
            170,
            ShardCommand::RefundOrder(RefundOrder { order: ORDER, seats: Some(vec![SeatId(1)]), reason: text() }),
        )],
        valid_cases: vec![(
            ShardCommand::RefundOrder(RefundOrder { order: ORDER, seats: None, reason: "asked".into() }),
            |world| script(world, "5s eve pay o1 p1 ok 10000"),
        )],
        refusal_cases: |_| {
            vec![
                row!(RefundOrder, "OutOfBounds", |args| args.reason = text_of_len(201)),
                row!(RefundOrder, "NoSuchOrder", |args| args.order = OrderId::new(GROUP, 9)),
                row!(RefundOrder, "NoSuchSeat", |args| args.seats = Some(seats(&["B8"]))),
                row!(RefundOrder, "WrongOrderState", "5s org refund o1", |_ask| {}),
            ]
        },
        weight: 20,
        may_have_effect: |model, _| has_order(model, OrderState::Completed),
        generate: |dice, _, of| {
            let seats = match dice.below(8) {
                0..4 => None,
                4 => Some(Vec::new()),
                _ => Some(of.order_seats.clone()),
            };
            ShardCommand::RefundOrder(RefundOrder { order: of.order.0, seats, reason: "asked".into() })
        },
    }
}

fn refund_part() -> Entry {
    Entry {
        verb: "return",
        read: |Line { words, area, .. }| {
            // `return o1 A1 kept`, `return o1 floor x1`, `return o1 700` or `return o1 all`
            let keeps_places = words.contains(&"kept");
            let words: Vec<&str> = words.iter().copied().filter(|word| *word != "kept").collect();
            let part = match (words[1], words[1].parse()) {
                (_, Ok(amount)) => {
                    let currency = words.get(2).and_then(|word| Currency::new(word)).unwrap_or(Currency(*b"EUR"));
                    OrderPart::Amount(Money { amount, currency })
                }
                ("all", _) => OrderPart::Whole,
                _ => match choice(&words[1..], area) {
                    SeatChoice::Area { area, quantity } => OrderPart::Area { area, quantity },
                    SeatChoice::Named(seats) => OrderPart::Seats(seats),
                    SeatChoice::Best(_) => panic!("an order has no best seats"),
                },
            };
            ShardCommand::RefundPart(RefundPart {
                order: parse_order(&words),
                part,
                keeps_places,
                reason: "asked".into(),
            })
        },
        samples: vec![
            (190, refund_part_command(ORDER, OrderPart::Amount(eur(700)), true, "some text")),
            (200, refund_part_command(ORDER, OrderPart::Area { area: AreaId(0), quantity: 1 }, false, "some text")),
            (210, refund_part_command(ORDER, OrderPart::Seats(vec![SeatId(2)]), true, "some text")),
            (220, refund_part_command(ORDER, OrderPart::Whole, false, "some text")),
        ],
        valid_cases: vec![
            (refund_part_command(ORDER, OrderPart::Whole, false, "asked"), |world| {
                script(world, "5s eve pay o1 p1 ok 10000")
            }),
            (refund_part_command(ORDER, OrderPart::Seats(seats(&["A3"])), false, "asked"), |world| {
                script(world, "5s eve pay o1 p1 ok 10000")
            }),
            (refund_part_command(ORDER, OrderPart::Amount(eur(700)), false, "asked"), |world| {
                script(world, "5s eve pay o1 p1 ok 10000")
            }),
            (refund_part_command(OrderId::new(GROUP, 2), places(0, 1), false, "asked"), |world| {
                script(world, "5s eve hold floor x3; 5s eve order h3; 5s eve pay o2 p2 ok 3000")
            }),
        ],
        refusal_cases: |command| {
            let ShardCommand::RefundPart(args) = command else { unreachable!("another command") };
            let mut rows = vec![
                row!(RefundPart, "OutOfBounds", |args| args.reason = text_of_len(201)),
                row!(RefundPart, "NoSuchOrder", |args| args.order = OrderId::new(GROUP, 9)),
            ];
            let over = row!(RefundPart, "WrongOrderState", "5s org refund o1", |_ask| {});
            match args.part {
                OrderPart::Whole => {
                    let all_back =
                        row!(RefundPart, "MoreThanDue", "5s org return o1 10000", |args| args.keeps_places = true);
                    rows.extend([exclusive_with(over, &["MoreThanDue"]), all_back]);
                }
                // A refunded order has no places left to select.
                OrderPart::Seats(_) => {
                    rows.push(row!(RefundPart, "NoSuchSeat", |args| args.part = OrderPart::Seats(seats(&["B8"]))))
                }
                OrderPart::Area { .. } => {
                    let too_many = dependent(row!(RefundPart, "OutOfBounds", |args| args.part = places(0, 4)));
                    let elsewhere = row!(RefundPart, "NoSuchArea", |args| args.part = places(1, 1));
                    rows.extend([exclusive_with(too_many, &["NoSuchArea"]), elsewhere]);
                }
                OrderPart::Amount(_) => {
                    let too_much = row!(RefundPart, "MoreThanDue", |args| args.part = OrderPart::Amount(eur(10_001)));
                    rows.extend([over, too_much]);
                }
            }
            rows
        },
        weight: 20,
        may_have_effect: |model, _| has_order(model, OrderState::Completed),
        generate: |dice, _, of| {
            let part = match dice.below(8) {
                0 => OrderPart::Whole,
                1 => OrderPart::Seats(dice.pick(&[Vec::new(), of.order_seats.clone(), vec![SeatId(3)]])),
                2 => OrderPart::Seats(of.order_seats.clone()),
                3..5 => OrderPart::Amount(of.amount(dice)),
                5 => OrderPart::Amount(eur(dice.pick(&[0, 1, 700, 1_000]))),
                _ => {
                    let &(area, count) = of.order_areas.first().unwrap_or(&(AreaId(0), 1));
                    let quantity = if dice.one_in(8) { dice.pick(&[0, count + 1]) } else { 1 + dice.below(2) as u32 };
                    OrderPart::Area { area, quantity }
                }
            };
            let keeps_places = dice.one_in(3);
            ShardCommand::RefundPart(RefundPart { order: of.order.0, part, keeps_places, reason: "asked".into() })
        },
    }
}

fn refund_once() -> Entry {
    fn once(order: OrderId, part: OrderPart) -> ShardCommand {
        let refund = RefundPart { order, part, keeps_places: false, reason: "asked".into() };
        ShardCommand::RefundOnce(Box::new(RefundOnce::new(refund)))
    }
    Entry {
        verb: "once",
        // It takes the words of `return`.
        read: |line| {
            let ShardCommand::RefundPart(refund) = read("return", line) else { unreachable!("another command") };
            ShardCommand::RefundOnce(Box::new(RefundOnce::new(refund)))
        },
        samples: vec![(20_000, once(ORDER, OrderPart::Amount(eur(700))))],
        valid_cases: vec![(once(ORDER, OrderPart::Amount(eur(700))), |world| {
            script(world, "5s eve pay o1 p1 ok 10000")
        })],
        refusal_cases: |_| {
            let repeated = row!(RefundOnce, "DuplicateRefund", "5s org once o1 700", |_ask| {});
            vec![
                row!(RefundOnce, "OutOfBounds", |args| args.refund.reason = text_of_len(201)),
                row!(RefundOnce, "NoSuchOrder", |args| args.refund.order = OrderId::new(GROUP, 9)),
                exclusive_with(repeated, &["WrongOrderState", "MoreThanDue"]),
                row!(RefundOnce, "WrongOrderState", "5s org refund o1", |_ask| {}),
                row!(RefundOnce, "MoreThanDue", |args| args.refund.part = OrderPart::Amount(eur(10_001))),
            ]
        },
        weight: 8,
        may_have_effect: |model, _| has_order(model, OrderState::Completed),
        // There are few different commands, so that some are repeated.
        generate: |dice, _, of| match dice.below(8) {
            0 => once(of.order.0, OrderPart::Whole),
            1 => once(of.order.0, OrderPart::Amount(of.amount(dice))),
            _ => once(of.order.0, OrderPart::Amount(eur(1))),
        },
    }
}

fn record_refund() -> Entry {
    Entry {
        verb: "repay",
        read: |Line { words, .. }| {
            let (refund, outcome, amount) = parse_payment(words);
            ShardCommand::RecordRefund(RecordRefund { order: parse_order(words), refund, outcome, amount })
        },
        samples: vec![(
            180,
            ShardCommand::RecordRefund(RecordRefund {
                order: ORDER,
                refund: PaymentId(2),
                outcome: PaymentOutcome::Succeeded,
                amount: eur(5_000),
            }),
        )],
        valid_cases: vec![(
            ShardCommand::RecordRefund(RecordRefund {
                order: ORDER,
                refund: PaymentId(7),
                outcome: PaymentOutcome::Succeeded,
                amount: eur(5_000),
            }),
            |world| script(world, "5s eve pay o1 p1 ok 10000; 5s org refund o1 A3"),
        )],
        refusal_cases: |_| {
            vec![
                row!(RecordRefund, "OutOfBounds", |args| args.amount.currency = Currency(*b"eur")),
                row!(RecordRefund, "NoSuchOrder", |args| args.order = OrderId::new(GROUP, 9)),
                row!(RecordRefund, "PaymentIdReused", |args| args.refund = PaymentId(1)),
                row!(RecordRefund, "MoreThanDue", |args| args.amount.amount = 100_000),
                // An already recorded refund cannot exceed the limit.
                exclusive_with(
                    with_setup(row!(RecordRefund, "AtCapacity", |_ask| {}), |world| {
                        script(world, "5s eve pay o1 p900 ok 10000; 5s org repeat 250 repay o1 p1000{} ok 1");
                    }),
                    &["PaymentIdReused"],
                ),
            ]
        },
        weight: 20,
        may_have_effect: |model, _| {
            model.orders.iter().any(|order| order.refund_due.amount > 0 || !order.foreign.is_empty())
        },
        generate: |dice, _, of| {
            let order = of.order.0;
            if let Some(DueRefund { refund, amount, .. }) = of.planned.filter(|_| dice.one_in(2)) {
                return ShardCommand::RecordRefund(RecordRefund { order, refund, outcome: any::outcome(dice), amount });
            }
            if let Some(refund) = of.refund.filter(|_| dice.one_in(3)) {
                let (refund, amount) = refund;
                return ShardCommand::RecordRefund(RecordRefund { order, refund, outcome: any::outcome(dice), amount });
            }
            let refund = PaymentId(5 + dice.below(6));
            let amount = if dice.one_in(3) { of.amount(dice) } else { eur(of.due) };
            ShardCommand::RecordRefund(RecordRefund { order, refund, outcome: any::outcome(dice), amount })
        },
    }
}

/// Places orders for Ann up to the limit per buyer.
pub(super) fn order_up_to_limit(world: &mut World) {
    let showtime = world.shard.showtimes.get_mut(&showtime_id()).unwrap();
    let orders = (100..200).map(|counter| OrderId::new(GROUP, counter));
    showtime.buyers.entry(user_id("ann")).or_default().orders.extend(orders);
}

fn places(area: u16, quantity: u32) -> OrderPart {
    OrderPart::Area { area: AreaId(area), quantity }
}

/// The order that a line names first, such as `o1`.
pub(super) fn parse_order(words: &[&str]) -> OrderId {
    OrderId::new(GROUP, words[0][1..].parse().unwrap())
}

/// Parses `o1 p1 ok 5000`. An optional currency may follow; the default is euros.
pub(super) fn parse_payment(words: &[&str]) -> (PaymentId, PaymentOutcome, Money) {
    let outcome = if words[2] == "ok" { PaymentOutcome::Succeeded } else { PaymentOutcome::Failed };
    let currency = Currency::new(words.get(4).copied().unwrap_or("EUR")).unwrap_or(Currency(*b"???"));
    (PaymentId(words[1][1..].parse().unwrap()), outcome, Money { amount: words[3].parse().unwrap(), currency })
}

fn refund_part_command(order: OrderId, part: OrderPart, keeps_places: bool, reason: &str) -> ShardCommand {
    ShardCommand::RefundPart(RefundPart { order, part, keeps_places, reason: reason.into() })
}

pub(super) fn has_order(model: &Model, state: OrderState) -> bool {
    model.orders.iter().any(|order| order.state == state)
}

/// Two mailboxes, each in two spellings.
const EMAILS: [&str; 4] = ["a@b.example", "A+x@b.example", "ab@gmail.com", "a.b@googlemail.com"];
