//! The commands that correct transfers, their deadlines and refunds.

use super::money::{has_order, parse_order};
use super::transactions::{NO_ORDER, add_due_refund, parse_payment_id};
use super::*;

const DAY: u64 = 86_400_000;

pub(super) fn entries() -> Vec<Entry> {
    vec![await_transfer_until(), set_transfer_deadline(), reverse_entry(), park_refund()]
}

/// A deadline that has passed, is near, or leaves time for a reminder.
fn some_deadline(dice: &mut SeededRng, model: &Model) -> Timestamp {
    model.now + Millis(dice.pick(&[0, 30_000, DAY - 1, DAY, DAY, 9 * DAY]))
}

fn await_command((order, user): (OrderId, UserId), pay_by: Timestamp) -> ShardCommand {
    ShardCommand::AwaitTransferUntil(AwaitTransferUntil { order, user, pay_by })
}

fn await_transfer_until() -> Entry {
    Entry {
        verb: "invoiceuntil",
        read: |Line { words, user, .. }| await_command((parse_order(words), user), Timestamp(parse_time(words[1]))),
        samples: vec![(9_905, await_command((ORDER, USER), Timestamp(1 << 40)))],
        valid_cases: vec![(await_command((ORDER, user_id("eve")), Timestamp(1 << 40)), |world| {
            script(world, "5s org transfers 7 9000s")
        })],
        refusal_cases: |_| {
            vec![
                row!(AwaitTransferUntil, "NoSuchOrder", |args| args.user = user_id("bob")),
                dependent(row!(AwaitTransferUntil, "OutOfBounds", "5s org transfers", |_ask| {})),
                exclusive_with(
                    row!(AwaitTransferUntil, "WrongOrderState", "5s eve cancel o1", |_ask| {}),
                    &["PaymentInProgress"],
                ),
                row!(AwaitTransferUntil, "PaymentInProgress", "5s eve begin o1 p1", |_ask| {}),
            ]
        },
        weight: 10,
        may_have_effect: |model, _| !model.transfers.is_empty() && has_order(model, OrderState::PendingPayment),
        generate: |dice, model, of| {
            let may_wait =
                |it: &&OrderView| it.state == OrderState::PendingPayment && model.transfers.contains_key(&it.showtime);
            let fitting = model.orders.iter().rfind(may_wait).filter(|_| !dice.one_in(4));
            await_command(fitting.map_or(of.order, |it| (it.order, it.user)), some_deadline(dice, model))
        },
    }
}

fn deadline_command(order: OrderId, pay_by: Timestamp) -> ShardCommand {
    ShardCommand::SetTransferDeadline(SetTransferDeadline { order, pay_by })
}

/// The last order that awaits a transfer.
fn waiting_order(model: &Model) -> Option<OrderId> {
    let awaits = |it: &&OrderView| model.payment_history.get(&it.order).is_some_and(|it| it.awaits_transfer);
    model.orders.iter().filter(|it| it.state == OrderState::PendingPayment).rfind(awaits).map(|it| it.order)
}

fn set_transfer_deadline() -> Entry {
    Entry {
        verb: "deadline",
        read: |Line { words, .. }| deadline_command(parse_order(words), Timestamp(parse_time(words[1]))),
        samples: vec![(9_915, deadline_command(ORDER, Timestamp(1 << 40)))],
        valid_cases: vec![(deadline_command(ORDER, Timestamp(1 << 40)), |world| {
            script(world, "5s org transfers 7 9000s; 5s eve invoice o1")
        })],
        refusal_cases: |_| {
            vec![
                row!(SetTransferDeadline, "NoSuchOrder", |args| args.order = NO_ORDER),
                row!(SetTransferDeadline, "WrongOrderState", "5s eve cancel o1", |_ask| {}),
            ]
        },
        weight: 60,
        may_have_effect: |model, _| waiting_order(model).is_some(),
        generate: |dice, model, of| {
            let order = waiting_order(model).filter(|_| !dice.one_in(4)).unwrap_or(of.order.0);
            deadline_command(order, some_deadline(dice, model))
        },
    }
}

fn reverse_command((order, id): (OrderId, PaymentId), pay_by: Timestamp) -> ShardCommand {
    ShardCommand::ReverseEntry(ReverseEntry { order, id, memo: "mistake".into(), pay_by })
}

fn manual_entries(model: &Model) -> Vec<(OrderId, PaymentId)> {
    let all = model.payment_history.iter().flat_map(|(&order, it)| it.transactions.iter().map(move |it| (order, it)));
    all.filter(|(_, it)| it.is_manual()).map(|(order, it)| (order, it.id)).collect()
}

pub(super) fn add_open_refund(world: &mut World) {
    world.shard.due_refunds.get_mut(1).unwrap().refund = PaymentId(9);
    script(world, "5s gw askback o1 r9 500");
}

fn reverse_entry() -> Entry {
    Entry {
        verb: "reverse",
        read: |Line { words, .. }| {
            let pay_by = Timestamp(words.get(2).map_or(0, |at| parse_time(at)));
            reverse_command((parse_order(words), parse_payment_id(words[1])), pay_by)
        },
        samples: vec![(9_925, reverse_command((ORDER, PaymentId(14)), Timestamp(1 << 40)))],
        valid_cases: vec![(reverse_command((ORDER, PaymentId(7)), Timestamp(1 << 40)), |world| {
            script(world, "5s org transfer o1 p7 500")
        })],
        refusal_cases: |_| {
            vec![
                row!(ReverseEntry, "OutOfBounds", |args| args.memo = text_of_len(201)),
                row!(ReverseEntry, "NoSuchOrder", |args| args.order = NO_ORDER),
                dependent(row!(ReverseEntry, "OutOfBounds", |args| args.id = PaymentId(2))),
                exclusive_with(
                    with_setup(row!(ReverseEntry, "PaymentInProgress", |_ask| {}), add_open_refund),
                    &["MoreThanDue"],
                ),
                row!(ReverseEntry, "MoreThanDue", "5s org handback o1 r8 500", |_ask| {}),
            ]
        },
        weight: 15,
        may_have_effect: |model, _| !manual_entries(model).is_empty(),
        generate: |dice, model, of| {
            let all = manual_entries(model);
            let entry = if all.is_empty() || dice.one_in(8) { (of.order.0, PaymentId(1)) } else { dice.pick(&all) };
            reverse_command(entry, some_deadline(dice, model))
        },
    }
}

fn park_command(order: OrderId, seen: u64) -> ShardCommand {
    ShardCommand::ParkRefund(ParkRefund { order, seen })
}

fn park_refund() -> Entry {
    // The fingerprint of the order after `add_due_refund`.
    let seen = 8_287_328_527_048_060_019;
    Entry {
        verb: "parkrefund",
        read: |Line { words, .. }| park_command(parse_order(words), words[1].parse().unwrap()),
        samples: vec![(9_935, park_command(ORDER, 1 << 40))],
        valid_cases: vec![(park_command(ORDER, seen), add_due_refund)],
        refusal_cases: |_| {
            vec![
                row!(ParkRefund, "NoSuchOrder", |args| args.order = NO_ORDER),
                row!(ParkRefund, "InUse", "5s gw dispute o1 p1 p8 pending", |_ask| {}),
            ]
        },
        weight: 8,
        may_have_effect: |model, _| !model.due_refunds.is_empty(),
        generate: |dice, model, of| match model.orders.iter().find(|it| it.order == of.order.0) {
            Some(order) if !dice.one_in(8) => park_command(order.order, model.money_view(order).fingerprint()),
            _ => park_command(of.order.0, 0),
        },
    }
}
