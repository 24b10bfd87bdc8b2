//! The commands about transactions and transfers.

use super::money::{has_order, parse_order};
use super::*;
use TransactionState::{Done, Ended, Open, Pending};

pub(super) const NO_ORDER: OrderId = OrderId::new(GROUP, 9);
const TERMS: TransferTerms = TransferTerms { days: 7, until: Timestamp(1 << 40) };

pub(super) fn entries() -> Vec<Entry> {
    vec![
        open_payment(),
        open_refund(),
        note_transaction(),
        swap_memo(),
        note_withdrawal(),
        acquire_poll_lease(),
        offer_transfer(),
        await_transfer(),
        record_transfer(),
        record_own_refund(),
    ]
}

/// Parses `p1`, or the full id of a planned refund.
pub(super) fn parse_payment_id(word: &str) -> PaymentId {
    PaymentId(word[1..].parse().unwrap())
}

/// The value of `name=value`, or an empty string.
fn option<'a>(words: &[&'a str], name: &str) -> &'a str {
    words.iter().find_map(|word| word.strip_prefix(name)?.strip_prefix('=')).unwrap_or_default()
}

fn parse_state(words: &[&str]) -> Option<TransactionState> {
    let states = [("open", Open), ("pending", Pending), ("done", Done), ("ended", Ended)];
    states.into_iter().find(|(name, _)| words.contains(name)).map(|(_, state)| state)
}

fn has_transactions(model: &Model, _: &ModelShowtime) -> bool {
    model.payment_history.values().any(|payment_history| !payment_history.transactions.is_empty())
}

/// Picks a transaction, usually an existing and recent one.
fn some_transaction(dice: &mut SeededRng, model: &Model, of: &Targets) -> (OrderId, PaymentId) {
    let all = model
        .payment_history
        .iter()
        .flat_map(|(&order, payment_history)| payment_history.transactions.iter().map(move |it| (order, it.id)));
    let last: Vec<_> = all.rev().take(4).collect();
    if last.is_empty() || dice.one_in(10) { (of.order.0, PaymentId(dice.below(6))) } else { dice.pick(&last) }
}

/// Fills the order to its limit with transactions that cannot be evicted. The order is unpaid and has a refund due.
pub(super) fn fill_transactions(world: &mut World) {
    while world.shard.check_transaction_limit(ORDER, PaymentId(u64::MAX)).is_ok() {
        let id = PaymentId(1_000 + world.shard.transactions.of(ORDER).map_or(0, |it| it.transactions.len() as u64));
        let dispute = Transaction::new(id, TransactionKind::Dispute, "card", eur(1), Timestamp(0));
        world.shard.put_transaction(ORDER, dispute);
    }
}

fn open_payment_command(order: OrderId, user: UserId, payment: u64, payment_method: &str) -> ShardCommand {
    ShardCommand::OpenPayment(OpenPayment {
        order,
        user,
        payment: PaymentId(payment),
        payment_method: payment_method.into(),
    })
}

fn open_payment() -> Entry {
    Entry {
        verb: "send",
        read: |Line { words, user, .. }| {
            open_payment_command(parse_order(words), user, parse_payment_id(words[1]).0, "card")
        },
        samples: vec![(8_100, open_payment_command(ORDER, USER, 11, "stripe"))],
        valid_cases: vec![(open_payment_command(ORDER, user_id("eve"), 7, "card"), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(OpenPayment, "OutOfBounds", |args| args.payment_method.clear()),
                row!(OpenPayment, "NoSuchOrder", |args| args.user = user_id("bob")),
                exclusive_with(
                    row!(OpenPayment, "WrongOrderState", "5s eve cancel o1", |_ask| {}),
                    &["PaymentInProgress"],
                ),
                row!(OpenPayment, "PaymentInProgress", "5s eve begin o1 p1", |_ask| {}),
                exclusive_with(
                    row!(
                        OpenPayment,
                        "PaymentIdReused",
                        "5s eve pay o1 p1 ok 500; 5s org repay o1 r7 ok 500",
                        |_ask| {}
                    ),
                    &["WrongOrderState", "PaymentInProgress"],
                ),
                with_setup(row!(OpenPayment, "AtCapacity", |_ask| {}), fill_transactions),
            ]
        },
        weight: 20,
        may_have_effect: |model, _| has_order(model, OrderState::PendingPayment),
        generate: |dice, _, of| {
            open_payment_command(of.order.0, of.order.1, dice.below(8), if dice.one_in(30) { "" } else { "card" })
        },
    }
}

fn open_refund_command(order: OrderId, refund: PaymentId, amount: Money) -> ShardCommand {
    ShardCommand::OpenRefund(OpenRefund {
        order,
        refund,
        of: Some(PaymentId(1)),
        payment_method: "card".into(),
        amount,
    })
}

/// Makes 500 due for refund on the order. The planned refund has id 7.
pub(super) fn add_due_refund(world: &mut World) {
    script(world, "5s eve send o1 p1; 5s eve pay o1 p1 ok 500");
    world.shard.due_refunds.get_mut(1).unwrap().refund = PaymentId(7);
}

fn open_refund() -> Entry {
    Entry {
        verb: "askback",
        read: |Line { words, .. }| {
            open_refund_command(parse_order(words), parse_payment_id(words[1]), eur(words[2].parse().unwrap()))
        },
        samples: vec![(8_110, open_refund_command(ORDER, PaymentId(12), eur(500)))],
        valid_cases: vec![(open_refund_command(ORDER, PaymentId(7), eur(500)), add_due_refund)],
        refusal_cases: |_| {
            vec![
                row!(OpenRefund, "OutOfBounds", |args| args.payment_method.clear()),
                row!(OpenRefund, "NoSuchOrder", |args| args.order = NO_ORDER),
                row!(OpenRefund, "PaymentIdReused", |args| args.refund = PaymentId(1)),
                row!(OpenRefund, "MoreThanDue", |args| args.amount.amount = 501),
                with_setup(row!(OpenRefund, "AtCapacity", |_ask| {}), fill_transactions),
            ]
        },
        weight: 15,
        may_have_effect: |model, _| !model.due_refunds.is_empty(),
        generate: |dice, model, of| {
            let planned: Vec<_> = model.due_refunds.iter().map(|(&order, &due)| (order, due)).collect();
            if planned.is_empty() || dice.one_in(6) {
                return open_refund_command(of.order.0, PaymentId(dice.below(8)), of.amount(dice));
            }
            let (order, due) = dice.pick(&planned);
            open_refund_command(
                order,
                due.refund,
                Money { amount: due.amount.amount + dice.pick(&[0, 0, -1, 1]), ..due.amount },
            )
        },
    }
}

fn note_transaction() -> Entry {
    let noted =
        |id| NoteTransaction { order: ORDER, id: PaymentId(id), reference: "cs_1".into(), ..Default::default() };
    let charge = "pi_1".into();
    let url = "https://pay.example/1".into();
    let state = Some(Pending);
    let poll_at = Some(Timestamp(9));
    Entry {
        verb: "note",
        read: |Line { words, .. }| {
            let [reference, charge, url] = ["as", "charge", "url"].map(|name| option(words, name).to_owned());
            let poll_at = Some(option(words, "look")).filter(|at| !at.is_empty()).map(|at| Timestamp(parse_time(at)));
            let order = parse_order(words);
            let id = parse_payment_id(words[1]);
            let state = parse_state(words);
            ShardCommand::NoteTransaction(NoteTransaction { order, id, reference, charge, url, state, poll_at })
        },
        samples: vec![(
            8_120,
            ShardCommand::NoteTransaction(NoteTransaction { charge, url, state, poll_at, ..noted(11) }),
        )],
        valid_cases: vec![(ShardCommand::NoteTransaction(noted(1)), |world| script(world, "5s eve send o1 p1"))],
        refusal_cases: |_| {
            vec![
                row!(NoteTransaction, "OutOfBounds", |args| args.state = Some(Done)),
                row!(NoteTransaction, "NoSuchOrder", |args| args.order = NO_ORDER),
                dependent(row!(NoteTransaction, "OutOfBounds", |args| args.id = PaymentId(2))),
            ]
        },
        weight: 20,
        may_have_effect: has_transactions,
        generate: |dice, model, of| {
            let (order, id) = some_transaction(dice, model, of);
            let [reference, charge, url] = [(); 3].map(|()| dice.pick(&["", "a", "a", "a", "b"]).to_owned());
            let state = dice.pick(&[None, None, Some(Open), Some(Pending), Some(Pending), Some(Ended), Some(Done)]);
            let poll_at = dice.one_in(2).then(|| model.now + Millis(dice.below(2_000)));
            ShardCommand::NoteTransaction(NoteTransaction { order, id, reference, charge, url, state, poll_at })
        },
    }
}

fn swap_memo_command((order, id): (OrderId, PaymentId), from: &str, to: &str) -> ShardCommand {
    ShardCommand::CompareAndSwapMemo(CompareAndSwapMemo { order, id, from: from.into(), to: to.into() })
}

fn swap_memo() -> Entry {
    Entry {
        verb: "memo",
        read: |Line { words, .. }| {
            swap_memo_command((parse_order(words), parse_payment_id(words[1])), option(words, "from"), words[2])
        },
        samples: vec![(8_130, swap_memo_command((ORDER, PaymentId(11)), "", "paid"))],
        valid_cases: vec![(swap_memo_command((ORDER, PaymentId(1)), "", "paid"), |world| {
            script(world, "5s eve send o1 p1")
        })],
        refusal_cases: |_| {
            vec![
                row!(CompareAndSwapMemo, "OutOfBounds", |args| args.to = text_of_len(201)),
                row!(CompareAndSwapMemo, "NoSuchOrder", |args| args.order = NO_ORDER),
                dependent(row!(CompareAndSwapMemo, "OutOfBounds", |args| args.id = PaymentId(2))),
            ]
        },
        weight: 3,
        may_have_effect: has_transactions,
        generate: |dice, model, of| {
            swap_memo_command(some_transaction(dice, model, of), dice.pick(&["", "a"]), dice.pick(&["a", "b"]))
        },
    }
}

fn withdrawal_command((order, of): (OrderId, PaymentId), id: u64, state: TransactionState) -> NoteWithdrawal {
    let id = PaymentId(id);
    NoteWithdrawal { order, id, of, kind: TransactionKind::Dispute, state, amount: eur(500), reference: "du_1".into() }
}

fn note_withdrawal() -> Entry {
    let disputed = |of, id| ShardCommand::NoteWithdrawal(withdrawal_command((ORDER, PaymentId(of)), id, Pending));
    Entry {
        verb: "dispute",
        read: |Line { words, .. }| {
            let of = (parse_order(words), parse_payment_id(words[1]));
            ShardCommand::NoteWithdrawal(withdrawal_command(
                of,
                parse_payment_id(words[2]).0,
                parse_state(words).unwrap(),
            ))
        },
        samples: vec![(8_140, disputed(11, 13))],
        valid_cases: vec![(disputed(1, 8), add_due_refund)],
        refusal_cases: |_| {
            vec![
                row!(NoteWithdrawal, "OutOfBounds", |args| args.state = Open),
                row!(NoteWithdrawal, "NoSuchOrder", |args| args.order = NO_ORDER),
                dependent(row!(NoteWithdrawal, "OutOfBounds", |args| args.of = PaymentId(2))),
                row!(NoteWithdrawal, "PaymentIdReused", |args| args.id = PaymentId(1)),
                with_setup(row!(NoteWithdrawal, "AtCapacity", |_ask| {}), fill_transactions),
            ]
        },
        weight: 8,
        may_have_effect: has_transactions,
        generate: |dice, model, of| {
            let id = dice.pick(&[1, 20, 20, 21, 22, 23]);
            let state = dice.pick(&[Pending, Pending, Done, Ended, Open]);
            let kind = if dice.one_in(4) { TransactionKind::OutsideRefund } else { TransactionKind::Dispute };
            ShardCommand::NoteWithdrawal(NoteWithdrawal {
                kind,
                ..withdrawal_command(some_transaction(dice, model, of), id, state)
            })
        },
    }
}

fn poll_command((order, id): (OrderId, PaymentId), until: u64) -> ShardCommand {
    ShardCommand::AcquirePollLease(AcquirePollLease { order, id, until: Timestamp(until) })
}

fn acquire_poll_lease() -> Entry {
    Entry {
        verb: "look",
        read: |Line { words, .. }| poll_command((parse_order(words), parse_payment_id(words[1])), parse_time(words[2])),
        samples: vec![(8_150, poll_command((ORDER, PaymentId(11)), 9_000))],
        valid_cases: vec![(poll_command((ORDER, PaymentId(1)), 9_000), |world| script(world, "5s eve begin o1 p1"))],
        refusal_cases: |_| {
            vec![
                row!(AcquirePollLease, "NoSuchOrder", |args| args.order = NO_ORDER),
                row!(AcquirePollLease, "InUse", "5s gw look o1 p1 6s", |_ask| {}),
            ]
        },
        weight: 8,
        may_have_effect: |model, _| !model.pending_payments.is_empty() || !model.due_refunds.is_empty(),
        generate: |dice, model, of| {
            let payments = model.pending_payments.iter().map(|(&order, begun)| (order, begun.0));
            let refunds = model.due_refunds.iter().map(|(&order, due)| (order, due.refund));
            let all: Vec<_> = payments.chain(refunds).chain([(of.order.0, PaymentId(1))]).collect();
            poll_command(dice.pick(&all), model.now.0 + dice.below(3_000))
        },
    }
}

fn offer_transfer_command(showtime: ShowtimeId, terms: Option<TransferTerms>) -> ShardCommand {
    ShardCommand::OfferTransfer(OfferTransfer { showtime, terms })
}

fn offer_transfer() -> Entry {
    Entry {
        verb: "transfers",
        read: |Line { words, showtime, .. }| {
            let terms =
                |days: &&str| TransferTerms { days: days.parse().unwrap(), until: Timestamp(parse_time(words[1])) };
            offer_transfer_command(showtime, words.first().map(terms))
        },
        samples: vec![(8_160, offer_transfer_command(SHOWTIME, Some(TERMS)))],
        valid_cases: vec![(offer_transfer_command(SHOWTIME, Some(TERMS)), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(OfferTransfer, "OutOfBounds", |args| args.terms = Some(TransferTerms { days: 91, ..TERMS })),
                row!(OfferTransfer, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
            ]
        },
        weight: 14,
        may_have_effect: |_, _| true,
        generate: |dice, model, of| {
            let until = model.now + Millis(dice.pick(&[500, 20_000, 700_000, 1 << 40]));
            let terms = TransferTerms { days: dice.pick(&[0, 1, 1, 7, 90, 90]), until };
            offer_transfer_command(of.showtime, (!dice.one_in(8)).then_some(terms))
        },
    }
}

fn await_transfer_command((order, user): (OrderId, UserId), latest: u64) -> ShardCommand {
    ShardCommand::AwaitTransfer(AwaitTransfer { order, user, latest: Timestamp(latest) })
}

fn await_transfer() -> Entry {
    Entry {
        verb: "invoice",
        read: |Line { words, user, .. }| {
            await_transfer_command((parse_order(words), user), words.get(1).map_or(u64::MAX, |at| parse_time(at)))
        },
        samples: vec![(8_170, await_transfer_command((ORDER, USER), 1 << 40))],
        valid_cases: vec![(await_transfer_command((ORDER, user_id("eve")), 1 << 40), |world| {
            script(world, "5s org transfers 7 9000s")
        })],
        refusal_cases: |_| {
            vec![
                row!(AwaitTransfer, "NoSuchOrder", |args| args.user = user_id("bob")),
                dependent(row!(AwaitTransfer, "OutOfBounds", "5s org transfers", |_ask| {})),
                exclusive_with(
                    row!(AwaitTransfer, "WrongOrderState", "5s eve cancel o1", |_ask| {}),
                    &["PaymentInProgress"],
                ),
                row!(AwaitTransfer, "PaymentInProgress", "5s eve begin o1 p1", |_ask| {}),
            ]
        },
        weight: 20,
        may_have_effect: |model, _| !model.transfers.is_empty() && has_order(model, OrderState::PendingPayment),
        generate: |dice, model, of| {
            let may_wait =
                |it: &&OrderView| it.state == OrderState::PendingPayment && model.transfers.contains_key(&it.showtime);
            let fitting = model.orders.iter().rfind(may_wait).filter(|_| !dice.one_in(4));
            let order = fitting.map_or(of.order, |it| (it.order, it.user));
            await_transfer_command(order, model.now.0 + dice.pick(&[0, 30_000, 1 << 40, 1 << 40]))
        },
    }
}

pub(super) fn record_transfer_command(order: OrderId, payment: u64, amount: Money, line: &str) -> ShardCommand {
    let payment = PaymentId(payment);
    let at = Timestamp(3_000);
    ShardCommand::RecordTransfer(RecordTransfer { order, payment, amount, at, line: line.into(), memo: text() })
}

fn record_transfer() -> Entry {
    Entry {
        verb: "transfer",
        read: |Line { words, .. }| {
            record_transfer_command(
                parse_order(words),
                parse_payment_id(words[1]).0,
                eur(words[2].parse().unwrap()),
                option(words, "line"),
            )
        },
        samples: vec![(8_180, record_transfer_command(ORDER, 14, eur(500), "line"))],
        valid_cases: vec![(record_transfer_command(ORDER, 7, eur(10_000), ""), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(RecordTransfer, "OutOfBounds", |args| args.amount.amount = 0),
                row!(RecordTransfer, "NoSuchOrder", |args| args.order = NO_ORDER),
                row!(RecordTransfer, "WrongOrderState", "5s eve pay o1 p1 ok 10000", |_ask| {}),
                row!(RecordTransfer, "PaymentIdReused", "5s eve pay o1 p7 no 10000", |_ask| {}),
                with_setup(row!(RecordTransfer, "AtCapacity", |_ask| {}), fill_transactions),
            ]
        },
        weight: 25,
        may_have_effect: |model, _| !model.orders.is_empty(),
        generate: |dice, _, of| {
            let amount = of.amount(dice);
            let amount = Money { amount: amount.amount * dice.pick(&[1, 1, 2, 3]) / 2, ..amount };
            record_transfer_command(
                of.order.0,
                dice.pick(&[1, 30, 31, 32, 33]),
                amount,
                dice.pick(&["", "", "x", "y", "z"]),
            )
        },
    }
}

fn manual_refund_command(order: OrderId, refund: u64, amount: Money) -> ShardCommand {
    let refund = PaymentId(refund);
    let payment_method = "cash".into();
    let at = Timestamp(4_000);
    ShardCommand::RecordOwnRefund(RecordOwnRefund { order, refund, amount, payment_method, at, memo: text() })
}

fn record_own_refund() -> Entry {
    Entry {
        verb: "handback",
        read: |Line { words, .. }| {
            manual_refund_command(parse_order(words), parse_payment_id(words[1]).0, eur(words[2].parse().unwrap()))
        },
        samples: vec![(8_190, manual_refund_command(ORDER, 15, eur(500)))],
        valid_cases: vec![(manual_refund_command(ORDER, 8, eur(500)), add_due_refund)],
        refusal_cases: |_| {
            vec![
                row!(RecordOwnRefund, "OutOfBounds", |args| args.payment_method.clear()),
                row!(RecordOwnRefund, "NoSuchOrder", |args| args.order = NO_ORDER),
                exclusive_with(
                    row!(RecordOwnRefund, "PaymentInProgress", "5s gw askback o1 r7 500", |_ask| {}),
                    &["AtCapacity"],
                ),
                row!(RecordOwnRefund, "PaymentIdReused", |args| args.refund = PaymentId(1)),
                row!(RecordOwnRefund, "MoreThanDue", |args| args.amount.amount = 501),
                with_setup(row!(RecordOwnRefund, "AtCapacity", |_ask| {}), fill_transactions),
            ]
        },
        weight: 8,
        may_have_effect: |model, _| model.orders.iter().any(|order| order.refund_due.amount > 0),
        generate: |dice, _, of| {
            manual_refund_command(of.order.0, dice.pick(&[1, 40, 41, 42]), eur(of.due / dice.pick(&[1, 1, 2])))
        },
    }
}
