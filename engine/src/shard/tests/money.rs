//! Orders, payments and refunds.

use super::{GROUP, World, check, check_bounds};
use crate::bounds::Bounds;
use crate::{Event, OrderId, ShardAnswer, ShardQuery, StateMachine, codec};
use expect_test::expect;

#[test]
fn an_order_is_paid_in_time() {
    check(expect![[r#"
        0s org sale passthrough payment=60s => created 1
        0s ann hold A1 B1                   => h1 of ann: A1 B1, 8000 until 300s
        1s ann order h1                     => o1 pendingPayment until 61s: A1 B1, 8000
        1s ann show h1                      => h1 of ann: A1 B1, 8000 until 61s for o1
        1s ann order h1                     => refused: the hold has an order already
        1s ann release h1                   => refused: the hold has an order already
        1s ann extend h1                    => refused: the hold has an order already
        2s ann pay o1 p1 no 8000            => o1 pendingPayment until 61s: A1 B1, 8000
        3s ann pay o1 p2 ok 8000            => o1 completed: A1 B1, 8000, captured 8000
        3s ann show h1                      => gone
        3s ann show seats                   => A S....... B S....... floor 0 held 0 sold of 10
        3s ann cancel o1                    => refused: the order is completed
        61s ann show seats                  => A S....... B S....... floor 0 held 0 sold of 10
        61s ann show report                 => revenue 8000, captured 8000, due 0, refunded 0, 0 holds, orders: 1 completed
        61s ann show events                 => showtimes.created queue.opened inventory.hold.created orders.created payments.failed payments.succeeded inventory.seats.purchased orders.completed
    "#]]);
}

#[test]
fn an_unpaid_order_expires_with_its_hold() {
    check(expect![[r#"
        0s org sale passthrough payment=60s => created 1
        0s ann hold A1                      => h1 of ann: A1, 5000 until 300s
        1s ann order h1                     => o1 pendingPayment until 61s: A1, 5000
        61s ann show o1                     => o1 expired: A1, 5000
        61s ann show h1                     => gone
        61s ann show seats                  => A ........ B ........ floor 0 held 0 sold of 10
        61s ann cancel o1                   => refused: the order is expired
        61s ann show events                 => showtimes.created queue.opened inventory.hold.created orders.created orders.expired inventory.hold.expired
    "#]]);
}

#[test]
fn late_payment_rebooks_free_seats() {
    check(expect![[r#"
        0s org sale passthrough payment=60s => created 1
        0s ann hold A1                      => h1 of ann: A1, 5000 until 300s
        1s ann order h1                     => o1 pendingPayment until 61s: A1, 5000
        70s ann pay o1 p1 ok 5000           => o1 completed: A1, 5000, captured 5000
        70s ann show seats                  => A S....... B ........ floor 0 held 0 sold of 10
        70s ann show events                 => showtimes.created queue.opened inventory.hold.created orders.created orders.expired inventory.hold.expired payments.succeeded inventory.seats.purchased orders.completed
    "#]]);
}

#[test]
fn late_payment_is_due_for_refund_if_seats_are_taken() {
    check(expect![[r#"
        0s org sale passthrough payment=60s => created 1
        0s ann hold A1 A2                   => h1 of ann: A1 A2, 10000 until 300s
        1s ann order h1                     => o1 pendingPayment until 61s: A1 A2, 10000
        2s ann cancel o1                    => o1 canceled: A1 A2, 10000
        2s ann cancel o1                    => o1 canceled: A1 A2, 10000
        3s bob hold A2                      => h2 of bob: A2, 5000 until 303s
        4s ann pay o1 p1 ok 10000           => o1 refundDue: A1 A2, 10000, captured 10000, due 10000
        4s ann pay o1 p1 ok 10000           => p1 known, o1 refundDue: A1 A2, 10000, captured 10000, due 10000
        5s ann repay o1 r11 no 10000        => o1 refundDue: A1 A2, 10000, captured 10000, due 10000
        6s ann repay o1 r2 ok 4000          => o1 refundDue: A1 A2, 10000, captured 10000, due 6000, refunded 4000
        6s ann repay o1 r3 ok 7000          => refused: at most 6000 can be refunded
        6s ann repay o1 r11 ok 6000         => o1 refunded: A1 A2, 10000, captured 10000, refunded 10000
        6s ann repay o1 r11 ok 6000         => p11 known, o1 refunded: A1 A2, 10000, captured 10000, refunded 10000
        6s ann repay o1 r11 ok 6001         => refused: the payment id was already used with different details
        7s ann show events                  => showtimes.created queue.opened inventory.hold.created orders.created orders.canceled inventory.hold.released inventory.hold.created payments.succeeded payments.refund.due payments.refund.failed payments.refunded payments.refunded orders.refunded
    "#]]);
}

#[test]
fn duplicate_or_mismatched_payments_are_due_for_refund() {
    check(expect![[r#"
        0s org sale passthrough        => created 1
        0s ann hold A1                 => h1 of ann: A1, 5000 until 300s
        1s ann order h1                => o1 pendingPayment until 601s: A1, 5000
        2s ann pay o1 p1 ok 4999       => o1 pendingPayment until 601s: A1, 5000, captured 4999, due 4999
        2s ann pay o1 p2 ok 5000 USD   => o1 pendingPayment until 601s: A1, 5000, captured 4999, due 4999, foreign 5000 USD refunded 0
        3s ann pay o1 p3 ok 5000       => o1 completed: A1, 5000, captured 9999, due 4999, foreign 5000 USD refunded 0
        4s ann pay o1 p4 ok 5000       => o1 completed: A1, 5000, captured 14999, due 9999, foreign 5000 USD refunded 0
        4s ann pay o1 p4 no 5000       => p4 known, o1 completed: A1, 5000, captured 14999, due 9999, foreign 5000 USD refunded 0
        4s ann pay o1 p4 ok 5001       => refused: the payment id was already used with different details
        5s ann repay o1 r4 ok 9999     => refused: the payment id was already used with different details
        5s ann repay o1 r5 ok 5000 USD => o1 completed: A1, 5000, captured 14999, due 9999, foreign 5000 USD refunded 5000
        5s ann repay o1 p4 ok 5000     => refused: the payment id was already used with different details
        6s ann show report             => revenue 5000, captured 14999, due 9999, refunded 0, 0 holds, orders: 1 completed
    "#]]);
}

#[test]
fn refunds_are_full_or_per_seat() {
    check(expect![[r#"
        0s org sale passthrough      => created 1
        0s ann hold A1 A2 A3         => h1 of ann: A1 A2 A3, 15000 until 300s
        1s ann order h1              => o1 pendingPayment until 601s: A1 A2 A3, 15000
        1s ann refund o1             => refused: the order is pendingPayment
        2s ann pay o1 p1 ok 15000    => o1 completed: A1 A2 A3, 15000, captured 15000
        3s org refund o1 A2          => o1 completed: A1 A3, 15000, captured 15000, due 5000
        3s org refund o1 A2          => refused: there is no seat number 1
        3s bob hold A2               => h2 of bob: A2, 5000 until 303s
        4s org repay o1 r11 ok 5000  => o1 completed: A1 A3, 15000, captured 15000, refunded 5000
        5s org refund o1             => o1 refundDue: , 15000, captured 15000, due 10000, refunded 5000
        5s org show seats            => A .h...... B ........ floor 0 held 0 sold of 10
        6s org repay o1 r12 ok 10000 => o1 refunded: , 15000, captured 15000, refunded 15000
        6s ann pay o1 p9 ok 15000    => o1 refundDue: , 15000, captured 30000, due 15000, refunded 15000
        6s org show report           => revenue 0, captured 30000, due 15000, refunded 15000, 1 holds, orders: 1 refundDue
        6s org show events           => showtimes.created queue.opened inventory.hold.created orders.created payments.succeeded inventory.seats.purchased orders.completed passes.voided inventory.seats.released payments.refund.due inventory.hold.created payments.refunded passes.voided inventory.seats.released payments.refund.due payments.refunded orders.refunded payments.succeeded payments.refund.due
    "#]]);
}

/// A bounced refund becomes due again even after a restart, or when the order no longer lists the refund.
#[test]
fn bounced_refund_is_due_again() {
    check(expect![[r#"
        0s org sale passthrough       => created 1
        0s ann hold A1                => h1 of ann: A1, 5000 until 300s
        1s ann order h1               => o1 pendingPayment until 601s: A1, 5000
        2s ann pay o1 p1 ok 5000      => o1 completed: A1, 5000, captured 5000
        3s org refund o1              => o1 refundDue: , 5000, captured 5000, due 5000
        4s org repay o1 p2 ok 5000    => o1 refunded: , 5000, captured 5000, refunded 5000
        5s org repay o1 p2 no 4999    => refused: the payment id was already used with different details
        5s org repay o1 p2 no 5000    => o1 refundDue: , 5000, captured 5000, due 5000
        5s org show events            => showtimes.created queue.opened inventory.hold.created orders.created payments.succeeded inventory.seats.purchased orders.completed passes.voided inventory.seats.released payments.refund.due payments.refunded orders.refunded payments.refund.failed
        6s org repay o1 p2 ok 5000    => p2 known, o1 refundDue: , 5000, captured 5000, due 5000
        6s org repay o1 p2 ok 4999    => refused: the payment id was already used with different details
        6s org repay o1 p2 no 5000    => p2 known, o1 refundDue: , 5000, captured 5000, due 5000
        7s org restart                => restarted
        7s org repay o1 p2 ok 5000    => p2 known, o1 refundDue: , 5000, captured 5000, due 5000
        7s org show report            => revenue 0, captured 5000, due 5000, refunded 0, 0 holds, orders: 1 refundDue
        8s org repay o1 p3 ok 5000    => o1 refunded: , 5000, captured 5000, refunded 5000
        9s ann pay o1 p4 ok 700       => o1 refundDue: , 5000, captured 5700, due 700, refunded 5000
        9s ann pay o1 p5 ok 5 USD     => o1 refundDue: , 5000, captured 5700, due 700, refunded 5000, foreign 5 USD refunded 0
        9s org repay o1 p6 ok 5 USD   => o1 refundDue: , 5000, captured 5700, due 700, refunded 5000, foreign 5 USD refunded 5
        9s org repay o1 p7 ok 100     => o1 refundDue: , 5000, captured 5700, due 600, refunded 5100, foreign 5 USD refunded 5
        9s org repay o1 p8 ok 200     => o1 refundDue: , 5000, captured 5700, due 400, refunded 5300, foreign 5 USD refunded 5
        9s org repay o1 p9 ok 300     => o1 refundDue: , 5000, captured 5700, due 100, refunded 5600, foreign 5 USD refunded 5
        9s org repay o1 p10 ok 100    => o1 refunded: , 5000, captured 5700, refunded 5700, foreign 5 USD refunded 5
        10s org restart               => restarted
        10s org repay o1 p6 no 5 USD  => o1 refundDue: , 5000, captured 5700, refunded 5700, foreign 5 USD refunded 0
        10s org repay o1 p6 ok 5 USD  => p6 known, o1 refundDue: , 5000, captured 5700, refunded 5700, foreign 5 USD refunded 0
        11s org repay o1 p9 no 300    => o1 refundDue: , 5000, captured 5700, due 300, refunded 5400, foreign 5 USD refunded 0
        11s org restart               => restarted
        11s org repay o1 p6 ok 5 USD  => p6 known, o1 refundDue: , 5000, captured 5700, due 300, refunded 5400, foreign 5 USD refunded 0
        11s org repay o1 p9 ok 300    => p9 known, o1 refundDue: , 5000, captured 5700, due 300, refunded 5400, foreign 5 USD refunded 0
        12s org repay o1 p11 ok 300   => o1 refundDue: , 5000, captured 5700, refunded 5700, foreign 5 USD refunded 0
        12s org repay o1 p12 ok 5 USD => o1 refunded: , 5000, captured 5700, refunded 5700, foreign 5 USD refunded 5
    "#]]);
}

/// A bounced refund is recorded permanently, however many failures the order lists.
#[test]
fn bounced_refund_is_recorded_after_any_number_of_failures() {
    check_bounds(expect![[r#"
        0s org sale passthrough                  => created 1
        0s ann hold A1                           => h1 of ann: A1, 5000 until 300s
        1s ann order h1                          => o1 pendingPayment until 601s: A1, 5000
        2s ann pay o1 p1 ok 5000                 => o1 completed: A1, 5000, captured 5000
        2s ann repeat 100 pay o1 p1000{} no 5000 => o1 completed: A1, 5000, captured 5000
        3s org refund o1                         => o1 refundDue: , 5000, captured 5000, due 5000
        4s org repay o1 p2 ok 5000               => o1 refunded: , 5000, captured 5000, refunded 5000
        5s org repay o1 p2 no 5000               => o1 refundDue: , 5000, captured 5000, due 5000
        6s org restart                           => restarted
        6s org repay o1 p2 ok 5000               => p2 known, o1 refundDue: , 5000, captured 5000, due 5000
        6s org repeat 249 repay o1 p2000{} ok 1  => o1 refundDue: , 5000, captured 5000, due 4751, refunded 249
        7s org repay o1 p3 ok 1                  => refused: refunds of the order are at their limit
    "#]]);
}

#[test]
fn refunds_stay_within_the_order() {
    check(expect![[r#"
        0s org sale passthrough     => created 1
        0s ann hold A1 A2           => h1 of ann: A1 A2, 10000 until 300s
        0s ann order h1             => o1 pendingPayment until 600s: A1 A2, 10000
        0s ann pay o1 p1 ok 10000   => o1 completed: A1 A2, 10000, captured 10000
        1s org return o1 A1 kept    => o1 completed: A1 A2, 10000, captured 10000, due 5000
        1s org return o1 A1 A2 kept => refused: at most 5000 can be refunded
        1s org return o1 4000       => o1 completed: A1 A2, 10000, captured 10000, due 9000
        1s org return o1 A2         => o1 completed: A1, 10000, captured 10000, due 10000
        2s bob hold floor x3        => h2 of bob: floor x3, 3000 until 302s
        2s bob order h2             => o2 pendingPayment until 602s: floor x3, 3000
        2s bob pay o2 p2 ok 3000    => o2 completed: floor x3, 3000, captured 3000
        3s org return o2 floor x4   => refused: quantity is out of bounds: the order has 3 there
    "#]]);
}

#[test]
fn standing_places_are_refunded_in_full() {
    check(expect![[r#"
        0s org sale passthrough  => created 1
        0s ann hold floor x3     => h1 of ann: floor x3, 3000 until 300s
        0s ann order h1          => o1 pendingPayment until 600s: floor x3, 3000
        0s ann pay o1 p1 ok 3000 => o1 completed: floor x3, 3000, captured 3000
        0s org show counts       => front 8/0/0/0, back 8/0/0/0, floor 7/0/3/0
        0s org refund o1         => o1 refundDue: , 3000, captured 3000, due 3000
        0s org show counts       => front 8/0/0/0, back 8/0/0/0, floor 10/0/0/0
    "#]]);
}

#[test]
fn late_payment_rebooks_through_the_original_channel() {
    check(expect![[r#"
        0s org sale passthrough payment=60s perbuyer=20 => created 1
        0s org block A1 A2 A3 via=press                 => done
        0s ann hold A1 A2 via=press                     => h1 of ann: A1 A2, 10000 until 300s
        1s ann order h1                                 => o1 pendingPayment until 61s: A1 A2, 10000
        1s org restart                                  => restarted
        61s ann show seats                              => A ###..... B ........ floor 0 held 0 sold of 10
        62s bob hold A1                                 => refused: A1 not available
        70s ann pay o1 p1 ok 10000                      => o1 completed: A1 A2, 10000, captured 10000
        70s ann show seats                              => A SS#..... B ........ floor 0 held 0 sold of 10
        70s ann show counts                             => front 5/0/2/1, back 8/0/0/0, floor 10/0/0/0
        71s org refund o1                               => o1 refundDue: , 10000, captured 10000, due 10000
        71s ann show seats                              => A ..#..... B ........ floor 0 held 0 sold of 10
        72s cat hold A3 B1 via=press                    => h2 of cat: A3 B1, 8000 until 372s
        72s cat order h2                                => o2 pendingPayment until 132s: A3 B1, 8000
        73s cat cancel o2                               => o2 canceled: A3 B1, 8000
        73s org unblock A3                              => unblocked camera for press: A3
        73s org block A3 via=radio                      => done
        74s cat pay o2 p2 ok 8000                       => o2 refundDue: A3 B1, 8000, captured 8000, due 8000
        75s dan hold A3 via=radio                       => h3 of dan: A3, 5000 until 375s
        75s dan order h3                                => o3 pendingPayment until 135s: A3, 5000
        135s dan show o3                                => o3 expired: A3, 5000
        136s org unblock A3                             => unblocked camera for radio: A3
        137s dan pay o3 p3 ok 5000                      => o3 completed: A3, 5000, captured 5000
        137s ann show seats                             => A ..S..... B ........ floor 0 held 0 sold of 10
    "#]]);
}

/// Only failures are limited. A successful payment is always recorded.
#[test]
fn payment_is_recorded_after_any_number_of_failures() {
    check(expect![[r#"
        0s org sale passthrough                    => created 1
        0s ann hold A1                             => h1 of ann: A1, 5000 until 300s
        0s ann order h1                            => o1 pendingPayment until 600s: A1, 5000
        1s ann repeat 99 pay o1 p{} no 5000        => o1 pendingPayment until 600s: A1, 5000
        1s ann repay o1 p200 no 5000               => o1 pendingPayment until 600s: A1, 5000
        1s ann pay o1 p201 no 5000                 => o1 pendingPayment until 600s: A1, 5000
        1s ann pay o1 p201 no 5000                 => o1 pendingPayment until 600s: A1, 5000
        1s ann repay o1 p202 no 5000               => o1 pendingPayment until 600s: A1, 5000
        1s ann pay o1 p201 ok 5000                 => o1 completed: A1, 5000, captured 5000
        1s ann pay o1 p201 no 5000                 => p201 known, o1 completed: A1, 5000, captured 5000
        1s ann pay o1 p7 ok 5000                   => o1 completed: A1, 5000, captured 10000, due 5000
        1s ann repeat 150 pay o1 p1000{} ok 5000   => o1 completed: A1, 5000, captured 760000, due 755000
        2s ann repeat 150 repay o1 p2000{} ok 5000 => o1 completed: A1, 5000, captured 760000, due 5000, refunded 750000
        2s ann repay o1 p202 no 5000               => o1 completed: A1, 5000, captured 760000, due 5000, refunded 750000
        2s ann repay o1 p202 ok 5000               => o1 completed: A1, 5000, captured 760000, refunded 755000
        2s ann repay o1 p203 ok 1                  => refused: at most 0 can be refunded
    "#]]);
}

#[test]
fn late_payment_rebooks_despite_earlier_mismatched_payments() {
    check(expect![[r#"
        0s org sale passthrough payment=60s => created 1
        0s ann hold A1 A2                   => h1 of ann: A1 A2, 10000 until 300s
        1s ann order h1                     => o1 pendingPayment until 61s: A1 A2, 10000
        2s ann pay o1 p1 ok 9999            => o1 pendingPayment until 61s: A1 A2, 10000, captured 9999, due 9999
        3s ann pay o1 p2 ok 10000 USD       => o1 pendingPayment until 61s: A1 A2, 10000, captured 9999, due 9999, foreign 10000 USD refunded 0
        61s ann show o1                     => o1 refundDue: A1 A2, 10000, captured 9999, due 9999, foreign 10000 USD refunded 0
        62s ann pay o1 p3 ok 10000          => o1 completed: A1 A2, 10000, captured 19999, due 9999, foreign 10000 USD refunded 0
        62s ann show seats                  => A SS...... B ........ floor 0 held 0 sold of 10
        63s org repay o1 r4 ok 9999         => o1 completed: A1 A2, 10000, captured 19999, refunded 9999, foreign 10000 USD refunded 0
        64s org refund o1                   => o1 refundDue: , 10000, captured 19999, due 10000, refunded 9999, foreign 10000 USD refunded 0
        65s ann pay o1 p5 ok 10000          => o1 refundDue: , 10000, captured 29999, due 20000, refunded 9999, foreign 10000 USD refunded 0
        66s bob hold B1                     => h2 of bob: B1, 3000 until 366s
        66s bob order h2                    => o2 pendingPayment until 126s: B1, 3000
        66s bob pay o2 p6 ok 1              => o2 pendingPayment until 126s: B1, 3000, captured 1, due 1
        126s bob show o2                    => o2 refundDue: B1, 3000, captured 1, due 1
        126s org repay o2 r7 ok 1           => o2 refunded: B1, 3000, captured 1, refunded 1
        127s bob pay o2 p8 ok 3000          => o2 completed: B1, 3000, captured 3001, refunded 1
        127s bob show report                => revenue 3000, captured 33000, due 20000, refunded 10000, 0 holds, orders: 1 completed, 1 refundDue
    "#]]);
}

/// The reason for a refund is the one that applied at that time.
#[test]
fn refund_records_its_reason() {
    let mut world = World::with_bounds(Bounds::SMALL);
    let mut reported = Vec::new();
    for (line, reason) in [
        ("0s org sale passthrough perbuyer=2 payment=10s", ""),
        ("0s ann hold A1", ""),
        ("0s ann order h1", ""),
        ("1s ann pay o1 p1 ok 4999", "the amount is not that of the order"),
        ("12s bob hold A1", ""),
        ("12s ann pay o1 p2 ok 5000", "the seats were gone"),
        ("13s bob release h2", ""),
        ("13s ann hold B1 B2", ""),
        ("13s ann pay o1 p3 ok 5000", "the buyer has as many seats as the sale allows"),
        // Unavailable seats take precedence as the reason, because a buyer at the limit could not get them anyway.
        ("14s bob hold A1", ""),
        ("14s ann pay o1 p4 ok 5000", "the seats were gone"),
        ("14s bob release h4", ""),
        ("14s ann release h3", ""),
        ("15s ann pay o1 p5 ok 5000", ""),
        ("15s ann pay o1 p6 ok 5000", "the order was paid already"),
        ("16s org refund o1", "asked"),
        ("16s ann pay o1 p7 ok 5000", "the order was refunded"),
        ("17s cat hold A2", ""),
        ("17s cat order h5", ""),
        ("17s cat cancel o2", ""),
        ("17s cat pay o2 p8 ok 5000", "the order was cancelled"),
    ] {
        let answer = world.run(line);
        assert!(!answer.starts_with("refused"), "{line}: {answer}");
        let events = world.shard.events(1, 100).unwrap();
        let reasons = events.into_iter().filter_map(|record| match record.event {
            Event::RefundDue { reason, .. } => Some(reason),
            _ => None,
        });
        reported.extend((!reason.is_empty()).then_some(reason));
        assert_eq!(reasons.collect::<Vec<_>>(), reported, "{line}");
    }
    let nothing = "refused: amount is out of bounds: 0 is not between 1 and 1000000000000000";
    assert_eq!(world.run("17s ann repay o1 r9 ok 0"), nothing);
    assert_eq!(world.run("17s ann repay o1 r9 no 0"), nothing);
}

/// An order lists only a few of its payments. The others are stored separately, up to a limit that no provider reaches.
#[test]
fn order_size_is_bounded_under_repeated_payments() {
    check_bounds(expect![[r#"
        0s org sale passthrough                    => created 1
        0s ann hold A1                             => h1 of ann: A1, 5000 until 300s
        0s ann order h1                            => o1 pendingPayment until 600s: A1, 5000
        1s ann pay o1 p6 no 5000                   => o1 pendingPayment until 600s: A1, 5000
        1s ann repeat 249 pay o1 p1000{} ok 5000   => o1 completed: A1, 5000, captured 1245000, due 1240000
        1s ann pay o1 p6 ok 5000                   => o1 completed: A1, 5000, captured 1250000, due 1245000
        1s ann pay o1 p7 ok 5000                   => refused: payments of the order are at their limit
        1s ann pay o1 p7 no 5000                   => o1 completed: A1, 5000, captured 1250000, due 1245000
        1s ann pay o1 p6 ok 5000                   => p6 known, o1 completed: A1, 5000, captured 1250000, due 1245000
        2s org restart                             => restarted
        2s ann pay o1 p10001 ok 5000               => p10001 known, o1 completed: A1, 5000, captured 1250000, due 1245000
        2s ann pay o1 p10001 no 7                  => p10001 known, o1 completed: A1, 5000, captured 1250000, due 1245000
        2s ann pay o1 p10001 ok 4999               => refused: the payment id was already used with different details
        2s org repay o1 p10001 ok 5000             => refused: the payment id was already used with different details
        3s org repeat 250 repay o1 p2000{} ok 4000 => o1 completed: A1, 5000, captured 1250000, due 245000, refunded 1000000
        3s org repay o1 p8 ok 4000                 => refused: refunds of the order are at their limit
        3s org repay o1 p8 no 4000                 => o1 completed: A1, 5000, captured 1250000, due 245000, refunded 1000000
        3s org repay o1 p20001 ok 4000             => p20001 known, o1 completed: A1, 5000, captured 1250000, due 245000, refunded 1000000
        3s org repay o1 p20001 ok 4001             => refused: the payment id was already used with different details
        3s ann pay o1 p20001 ok 4000               => refused: the payment id was already used with different details
        3s org show report                         => revenue 5000, captured 1250000, due 245000, refunded 1000000, 0 holds, orders: 1 completed
    "#]]);

    let mut world = World::with_bounds(Bounds::SMALL);
    for line in ["0s org sale passthrough", "0s ann hold A1", "0s ann order h1"] {
        world.run(line);
    }
    let mut lens = Vec::new();
    let mut order_lens = Vec::new();
    for number in 100..300 {
        world.run(&format!("1s ann pay o1 p{number} ok 5000"));
        let query = ShardQuery::Order(OrderId::new(GROUP, 1));
        let ShardAnswer::Order(Some(order)) = world.shard.query(&query) else { panic!("it was made") };
        order_lens.push(order.payments.len());
        lens.push(codec::encode(&order).len());
    }
    assert_eq!(order_lens.iter().max(), Some(&3));
    // Only the sums may take more bytes, because they have more digits.
    assert!(lens[199] <= lens[2] + 12, "{lens:?}");
}

#[test]
fn currencies_per_order_are_limited() {
    let mut world = World::with_bounds(Bounds::SMALL);
    for line in ["0s org sale passthrough", "0s ann hold A1", "0s ann order h1"] {
        world.run(line);
    }
    let currency = |number: u8| format!("X{}{}", char::from(b'A' + number / 26), char::from(b'A' + number % 26));
    for number in 0..200 {
        let answer = world.run(&format!("1s ann pay o1 p1{number} ok 5 {}", currency(number)));
        assert!(answer.starts_with("o1 "), "{answer}");
    }
    let full = "refused: currencies of the order are at their limit";
    assert_eq!(world.run(&format!("1s ann pay o1 p2000 ok 5 {}", currency(200))), full);
    for line in ["p2000 ok 5 XAA", "p2001 ok 4999", "p2002 ok 5000"] {
        assert!(world.run(&format!("2s ann pay o1 {line}")).starts_with("o1 "), "{line}");
    }
}

#[test]
fn orders_per_buyer_are_limited() {
    let mut world = World::with_bounds(Bounds::SMALL);
    world.run("0s org sale passthrough perbuyer=2");
    for number in 1..=12 {
        assert!(!world.run("1s ann hold A1").starts_with("refused"));
        assert!(!world.run(&format!("1s ann order h{number}")).starts_with("refused"));
        assert!(!world.run(&format!("1s ann cancel o{number}")).starts_with("refused"));
    }
    assert!(world.run("1s ann hold A1").starts_with("h13"));
    assert_eq!(world.run("1s ann order h13"), "refused: orders of the buyer are at their limit");
    world.run("1s org restart");
    assert_eq!(world.run("1s ann order h13"), "refused: orders of the buyer are at their limit");
    // Other buyers are not affected, and a sale that allows more seats allows more orders.
    assert!(world.run("1s bob hold A2").starts_with("h14"));
    assert!(world.run("1s bob order h14").starts_with("o13"));
    world.run("1s org update perbuyer=3");
    assert!(world.run("1s ann order h13").starts_with("o14"));
}

/// A refund of 0 could never be recorded, and there could be any number of them.
#[test]
fn no_refund_is_due_if_nothing_was_captured() {
    check(expect![[r#"
        0s org sale passthrough   => created 1
        0s ann hold A1            => h1 of ann: A1, 5000 until 300s
        0s ann order h1           => o1 pendingPayment until 600s: A1, 5000
        1s ann show events        => showtimes.created queue.opened inventory.hold.created orders.created
        2s ann pay o1 p1 ok 0     => refused: amount is out of bounds: 0 pays for nothing but a free order, in its currency
        2s ann pay o1 p1 ok 0 USD => refused: amount is out of bounds: 0 pays for nothing but a free order, in its currency
        2s ann pay o1 p1 no 0     => o1 pendingPayment until 600s: A1, 5000
        2s ann pay o1 p1 ok 0     => refused: amount is out of bounds: 0 pays for nothing but a free order, in its currency
        3s ann show events        => payments.failed
    "#]]);
    check(expect![[r#"
        0s org sale passthrough price=0 payment=60s => created 1
        0s ann hold A1 A2                           => h1 of ann: A1 A2, 0 until 300s
        0s ann order h1                             => o1 pendingPayment until 60s: A1 A2, 0
        1s ann pay o1 p1 ok 0 USD                   => refused: amount is out of bounds: 0 pays for nothing but a free order, in its currency
        1s ann pay o1 p1 ok 0                       => o1 completed: A1 A2, 0
        1s ann show events                          => showtimes.created queue.opened inventory.hold.created orders.created payments.succeeded inventory.seats.purchased orders.completed
        2s ann pay o1 p1 ok 0                       => p1 known, o1 completed: A1 A2, 0
        2s ann pay o1 p2 ok 0                       => o1 completed: A1 A2, 0
        2s ann pay o1 p3 ok 7                       => o1 completed: A1 A2, 0, captured 7, due 7
        2s ann show events                          => payments.succeeded payments.refund.due
        3s org refund o1 A1                         => o1 completed: A2, 0, captured 7, due 7
        3s ann repay o1 r4 ok 7                     => o1 completed: A2, 0, captured 7, refunded 7
        3s org refund o1                            => o1 refunded: , 0, captured 7, refunded 7
        3s ann pay o1 p5 ok 0                       => o1 refunded: , 0, captured 7, refunded 7
        3s ann show events                          => passes.voided inventory.seats.released orders.tickets.withdrawn payments.refunded passes.voided inventory.seats.released orders.refunded orders.tickets.withdrawn
        4s bob hold B1                              => h2 of bob: B1, 0 until 304s
        4s bob order h2                             => o2 pendingPayment until 64s: B1, 0
        65s cat hold B1                             => h3 of cat: B1, 0 until 365s
        66s bob pay o2 p6 ok 0                      => o2 expired: B1, 0
        67s cat release h3                          => done
        67s bob pay o2 p6 ok 0                      => o2 completed: B1, 0
    "#]]);
}

/// A success that reuses a failure's id counts as new: it is listed as the newest, and stays listed longer than earlier
/// payments.
#[test]
fn payment_that_succeeds_after_failing_is_listed_as_newest() {
    let mut world = World::with_bounds(Bounds::SMALL);
    for line in [
        "0s org sale passthrough",
        "1s b hold A1",
        "1s b order h1",
        "2s b pay o1 p1 no 5000",
        "3s b pay o1 p2 ok 100",
        "4s b pay o1 p3 ok 100",
        "5s b pay o1 p4 ok 100",
        "6s b pay o1 p1 ok 5000",
        "7s b repay o1 r5 no 100",
        "8s b repay o1 r6 ok 100",
        "9s b repay o1 r5 ok 100",
    ] {
        let answer = world.run(line);
        assert!(!answer.starts_with("refused"), "{line}: {answer}");
        world.shard.audit().unwrap();
    }
    let ShardAnswer::Order(Some(order)) = world.shard.query(&ShardQuery::Order(OrderId::new(GROUP, 1))) else {
        panic!()
    };
    let named: Vec<_> = order.payments.iter().map(|payment| (payment.payment.0, payment.at.0 / 1_000)).collect();
    assert_eq!(named, [(1, 6), (6, 8), (5, 9)]);
}

#[test]
fn concurrent_attempts_charge_an_order_once() {
    check(expect![[r#"
        0s   org sale passthrough payment=100s => created 1
        1s   ann hold A1                       => h1 of ann: A1, 5000 until 301s
        1s   ann order h1                      => o1 pendingPayment until 101s: A1, 5000
        2s   ann begin o1 p1                   => done
        3s   ann begin o1 p2                   => refused: another payment of the order is under way
        3s   ann begin o1 p1                   => done
        3s   bob begin o1 p1                   => refused: there is no such order
        4s   ann giveup o1 p2                  => done
        4s   ann begin o1 p2                   => refused: another payment of the order is under way
        5s   ann giveup o1 p1                  => done
        6s   ann begin o1 p2                   => done
        6s   ann begin o1 p3                   => refused: another payment of the order is under way
        7s   ann pay o1 p2 no 5000             => o1 pendingPayment until 101s: A1, 5000
        8s   ann begin o1 p2                   => p2 known, o1 pendingPayment until 101s: A1, 5000
        9s   ann begin o1 p3                   => done
        10s  ann restart                       => restarted
        11s  ann begin o1 p4                   => refused: another payment of the order is under way
        12s  ann pay o1 p4 ok 4000             => o1 pendingPayment until 101s: A1, 5000, captured 4000, due 4000
        12s  ann begin o1 p5                   => refused: another payment of the order is under way
        13s  ann pay o1 p3 ok 5000             => o1 completed: A1, 5000, captured 9000, due 4000
        14s  ann begin o1 p5                   => refused: the order is completed
        14s  ann begin o1 p3                   => p3 known, o1 completed: A1, 5000, captured 9000, due 4000
        20s  bob hold A2                       => h2 of bob: A2, 5000 until 320s
        20s  bob order h2                      => o2 pendingPayment until 120s: A2, 5000
        21s  bob begin o2 p1                   => done
        121s bob begin o2 p2                   => refused: the order is expired
        122s bob pay o2 p1 ok 5000             => o2 completed: A2, 5000, captured 5000
    "#]]);
}

/// An order that owes money has one planned refund at a time, which stays the same until its result is known.
#[test]
fn refunds_are_paid_one_at_a_time() {
    check(expect![[r#"
        0s org sale passthrough payment=60s => created 1
        0s ann hold A1 A2                   => h1 of ann: A1 A2, 10000 until 300s
        0s ann order h1                     => o1 pendingPayment until 60s: A1 A2, 10000
        1s ann pay o1 p1 ok 500             => o1 pendingPayment until 60s: A1 A2, 10000, captured 500, due 500
        1s ann pay o1 p2 ok 5 USD           => o1 pendingPayment until 60s: A1 A2, 10000, captured 500, due 500, foreign 5 USD refunded 0
        1s ann show underway                => nothing
        2s org raise 2                      => done
        2s ann show underway                => o1, 500 EUR to go back from 2s
        3s ann pay o1 p3 ok 10000           => o1 completed: A1 A2, 10000, captured 10500, due 500, foreign 5 USD refunded 0
        4s org refund o1 A1                 => o1 completed: A2, 10000, captured 10500, due 5500, foreign 5 USD refunded 0
        4s ann show underway                => o1, 500 EUR to go back from 2s
        5s org repay o1 r8 ok 100           => o1 completed: A2, 10000, captured 10500, due 5400, refunded 100, foreign 5 USD refunded 0
        5s ann show underway                => o1, 500 EUR to go back from 2s
        6s org repay o1 r9 ok 5000          => o1 completed: A2, 10000, captured 10500, due 400, refunded 5100, foreign 5 USD refunded 0
        6s ann show underway                => o1, 400 EUR to go back from 6s
        7s org repay o1 r10 ok 400          => o1 completed: A2, 10000, captured 10500, refunded 5500, foreign 5 USD refunded 0
        7s ann show underway                => o1, 5 USD to go back from 7s
        8s org repay o1 r11 ok 5 USD        => o1 completed: A2, 10000, captured 10500, refunded 5500, foreign 5 USD refunded 5
        8s ann show underway                => nothing
        9s org repay o1 r9 no 5000          => o1 completed: A2, 10000, captured 10500, due 5000, refunded 500, foreign 5 USD refunded 5
        9s ann show underway                => o1, 5000 EUR to go back from 9s
    "#]]);
}

#[test]
fn pending_payment_outlives_its_order() {
    check(expect![[r#"
        0s org sale passthrough payment=60s => created 1
        0s ann hold A1                      => h1 of ann: A1, 5000 until 300s
        0s ann order h1                     => o1 pendingPayment until 60s: A1, 5000
        59s ann begin o1 p1                 => done
        60s ann show o1                     => o1 expired: A1, 5000
        60s ann show underway               => o1, pay_0000000000001 since 59s
        60s bob hold A1                     => h2 of bob: A1, 5000 until 360s
        61s ann pay o1 p1 ok 5000           => o1 refundDue: A1, 5000, captured 5000, due 5000
        61s ann show underway               => o1, 5000 EUR to go back from 61s
        62s bob order h2                    => o2 pendingPayment until 122s: A1, 5000
        62s bob begin o2 p2                 => done
        62s bob cancel o2                   => o2 canceled: A1, 5000
        62s bob show underway               => o1, 5000 EUR to go back from 61s; o2, pay_0000000000002 since 62s
        63s bob giveup o2 p2                => done
        63s bob show underway               => o1, 5000 EUR to go back from 61s
    "#]]);
}

#[test]
fn refund_can_leave_seats_with_the_buyer() {
    check(expect![[r#"
        0s org sale passthrough       => created 1
        0s ann hold A1 A2             => h1 of ann: A1 A2, 10000 until 300s
        0s ann change h1 add floor x3 => h1 of ann: A1 A2 floor x3, 13000 until 300s
        0s ann order h1               => o1 pendingPayment until 600s: A1 A2 floor x3, 13000
        0s ann pay o1 p1 ok 13000     => o1 completed: A1 A2 floor x3, 13000, captured 13000
        1s org return o1 700          => o1 completed: A1 A2 floor x3, 13000, captured 13000, due 700
        1s org return o1 A1 kept      => o1 completed: A1 A2 floor x3, 13000, captured 13000, due 5700
        1s org return o1 A1 kept      => refused: at most 7300 can be refunded
        1s org return o1 7301         => refused: at most 7300 can be refunded
        1s org return o1 100 USD      => refused: amount.currency is out of bounds: the order is in EUR
        1s org return o1 floor x1     => o1 completed: A1 A2 floor x2, 13000, captured 13000, due 6700
        1s org return o1 floor x4     => refused: quantity is out of bounds: the order has 2 there
        1s ann show seats             => A SS...... B ........ floor 0 held 2 sold of 10
        2s org return o1 A1           => o1 completed: A2 floor x2, 13000, captured 13000, due 6700
        2s org return o1 all          => o1 refundDue: , 13000, captured 13000, due 13000
        2s ann show last              => PassesVoided { order: OrderId(1970324836974593), line_ids: [LineId(1), LineId(2147483648), LineId(2147483649)], places: Places { seats: [SeatId(1)], areas: [(AreaId(0), 2)] } }, SeatsReleased { places: Places { seats: [SeatId(1)], areas: [(AreaId(0), 2)] }, reason: "asked" }, RefundDue { order: OrderId(1970324836974593), amount: Money { amount: 6300, currency: Currency([69, 85, 82]) }, reason: "asked" }
        2s ann show seats             => A ........ B ........ floor 0 held 0 sold of 10
        3s org return o1 all          => refused: the order is refundDue
    "#]]);
}

#[test]
fn box_office_searches_orders_and_changes_their_email() {
    check(expect![[r#"
        0s org sale passthrough perbuyer=8   => created 1
        1s ann hold A1 A2                    => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                      => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000            => o1 completed: A1 A2, 10000, captured 10000
        2s bob hold B1                       => h2 of bob: B1, 3000 until 302s
        2s bob order h2                      => o2 pendingPayment until 602s: B1, 3000
        3s cat hold floor x2                 => h3 of cat: floor x2, 2000 until 303s
        3s cat order h3 Zoe@Example.COM      => o3 pendingPayment until 603s: floor x2, 2000
        3s org find                          => o3 of Zoe@Example.COM, o2 of bob@example.org, more before o2
        3s org find zoe@                     => o3 of Zoe@Example.COM
        3s org find bob                      => o2 of bob@example.org
        3s org find nobody A2                => o1 of ann@example.org
        4s org readdress o1 anna@example.org => o1 completed: A1 A2, 10000, captured 10000
        4s org find anna                     => o1 of anna@example.org
        4s org readdress o1 nobody           => refused: email is out of bounds: it is no address
        4s org readdress o9 anna@example.org => refused: there is no such order
    "#]]);
}

#[test]
fn order_stores_the_buyer_name() {
    check(expect![[r#"
        0s org sale passthrough      => created 1
        1s ann hold A1 A2            => h1 of ann: A1 A2, 10000 until 301s
        1s ann buy h1 Siobhán Byrne  => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann buy h1 Siobhán Byrne  => refused: the hold has an order already
        2s bob hold B1               => h2 of bob: B1, 3000 until 302s
        2s bob buy h2                => refused: name is out of bounds: 0 characters are not between 1 and 200
        2s bob order h2              => o2 pendingPayment until 602s: B1, 3000
        3s org find byrne            => o1 of Siobhán Byrne, ann@example.org
        3s org find SIOBHAN          => o1 of Siobhán Byrne, ann@example.org
        3s org rename o2 Bob Byrne   => o2 pendingPayment until 602s: B1, 3000
        3s org find byrne            => o2 of Bob Byrne, bob@example.org, o1 of Siobhán Byrne, ann@example.org
        3s org rename o1 Ann         => o1 pendingPayment until 601s: A1 A2, 10000
        3s org restart now           => restarted
        3s org find byrne            => o2 of Bob Byrne, bob@example.org
        3s org find ann              => o1 of Ann, ann@example.org
        3s org rename o9 Ann         => refused: there is no such order
    "#]]);
}

#[test]
fn sales_are_reported_by_day_channel_and_category() {
    check(expect![[r#"
        0s org sale passthrough perbuyer=8 => created 1
        0s org block A7 A8 via=press       => done
        0s org block B8                    => done
        0s org show blocks                 => camera for press: A7 A8, camera: B8
        1s ann hold A1 B1                  => h1 of ann: A1 B1, 8000 until 301s
        1s ann order h1                    => o1 pendingPayment until 601s: A1 B1, 8000
        1s ann pay o1 p1 ok 8000           => o1 completed: A1 B1, 8000, captured 8000
        2s bob hold A7 via=press           => h2 of bob: A7, 5000 until 302s
        2s bob order h2                    => o2 pendingPayment until 602s: A7, 5000
        2s bob pay o2 p2 ok 5000           => o2 completed: A7, 5000, captured 5000
        12s cat hold floor x3              => h3 of cat: floor x3, 3000 until 312s
        12s cat order h3                   => o3 pendingPayment until 612s: floor x3, 3000
        12s cat pay o3 p3 ok 3000          => o3 completed: floor x3, 3000, captured 3000
        13s dan hold A2                    => h4 of dan: A2, 5000 until 313s
        13s dan order h4                   => o4 pendingPayment until 613s: A2, 5000
        13s org show sales                 => day 0 everybody category 0: 1, day 0 everybody category 1: 1, day 0 press category 0: 1, day 1 everybody category 2: 3
        13s org show blocks                => camera for press: A8, camera: B8
        14s org refund o1 B1               => o1 completed: A1, 8000, captured 8000, due 3000
        14s org show sales                 => day 0 everybody category 0: 1, day 0 press category 0: 1, day 1 everybody category 2: 3, day 0 everybody returned 3000
    "#]]);
}

#[test]
fn refund_is_found_by_the_total_that_it_reached() {
    let mut world = World::new();
    super::commands::script(
        &mut world,
        "0s org sale passthrough; 1s ann hold A1 A2 A3; 1s ann order h1; 1s ann pay o1 p1 ok 15000; \
         2s org refund o1 A1; 2s org refund o1",
    );
    let amounts = [5_000, 10_000, 15_000].map(|total| {
        let query = ShardQuery::RefundReaching { order: OrderId::new(GROUP, 1), total };
        let ShardAnswer::RefundReaching(found) = world.shard.query(&query) else { panic!() };
        found.map(|money| money.amount)
    });
    assert_eq!(amounts, [Some(5_000), None, Some(10_000)]);
}
