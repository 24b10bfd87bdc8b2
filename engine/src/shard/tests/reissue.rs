//! Corrected email addresses, and new links and entry codes.

use super::*;
use expect_test::expect;

#[test]
fn new_address_replaces_unused_codes_and_gets_the_tickets() {
    check(expect![[r#"
        0s org sale passthrough            => created 1
        1s ann hold A1 A2                  => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                    => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000          => o1 completed: A1 A2, 10000, captured 10000
        2s north scan o1 A1 n1             => Valid
        2s org show events                 => showtimes.created queue.opened inventory.hold.created orders.created payments.succeeded inventory.seats.purchased orders.completed passes.checked_in
        3s org correct ann@b.example staff => o1 completed: A1 A2, 10000, captured 10000
        3s org show lines                  => A1 Valid g1, A2 Valid g2
        3s org show events                 => orders.buyer.changed orders.tickets.requested
        3s org relink o1                   => Stored { version: 2 }
    "#]]);
}

#[test]
fn new_address_takes_back_the_transfers_that_nobody_has_accepted() {
    check(expect![[r#"
        0s org sale passthrough            => created 1
        1s ann hold A1 A2                  => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                    => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000          => o1 completed: A1 A2, 10000, captured 10000
        2s ann give o1 A1 eve@b.example    => t0 Pending
        2s ann give o1 A2 bob@b.example    => t1 Pending
        2s bob accept o1 t1                => t1 Accepted
        3s org correct ann@b.example staff => o1 completed: A1 A2, 10000, captured 10000
        4s eve accept o1 t0                => refused: the transfer was taken back
        4s ann takeback o1 t1              => refused: the transfer has been accepted
        4s north scan o1 A1 n1 gen=3       => Valid
    "#]]);
}

#[test]
fn staff_can_keep_the_codes_but_not_the_link() {
    check(expect![[r#"
        0s org sale passthrough           => created 1
        1s ann hold A1                    => h1 of ann: A1, 5000 until 301s
        1s ann order h1                   => o1 pendingPayment until 601s: A1, 5000
        1s ann pay o1 p1 ok 5000          => o1 completed: A1, 5000, captured 5000
        3s org correct ann@b.example keep => o1 completed: A1, 5000, captured 5000
        3s org show lines                 => A1 Valid g1
        3s org relink o1                  => Stored { version: 2 }
    "#]]);
}

#[test]
fn change_of_case_replaces_nothing() {
    check(expect![[r#"
        0s org sale passthrough            => created 1
        1s ann hold A1                     => h1 of ann: A1, 5000 until 301s
        1s ann order h1 ann@b.example      => o1 pendingPayment until 601s: A1, 5000
        1s ann pay o1 p1 ok 5000           => o1 completed: A1, 5000, captured 5000
        3s org correct Ann@B.example staff => o1 completed: A1, 5000, captured 5000
        3s org show lines                  => A1 Valid g1
        3s org relink o1                   => Stored { version: 1 }
    "#]]);
}

#[test]
fn reset_emails_the_new_codes() {
    check(expect![[r#"
        0s org sale passthrough  => created 1
        1s ann hold A1           => h1 of ann: A1, 5000 until 301s
        1s ann order h1          => o1 pendingPayment until 601s: A1, 5000
        1s ann pay o1 p1 ok 5000 => o1 completed: A1, 5000, captured 5000
        2s org show events       => showtimes.created queue.opened inventory.hold.created orders.created payments.succeeded inventory.seats.purchased orders.completed
        3s org settle o1 reissue => Stored { version: 1 }
        3s org show lines        => A1 Valid g2
        3s org show events       => orders.tickets.requested
    "#]]);
}

#[test]
fn codes_from_before_a_recalled_transfer_are_replaced_too() {
    check(expect![[r#"
        0s org sale passthrough            => created 1
        1s ann hold A1                     => h1 of ann: A1, 5000 until 301s
        1s ann order h1                    => o1 pendingPayment until 601s: A1, 5000
        1s org transfer o1 p1 5000         => o1 completed: A1, 5000, captured 5000
        2s org settle o1 recall p1         => o1 pendingPayment until 900s: A1, 5000
        3s org correct ann@b.example staff => o1 pendingPayment until 900s: A1, 5000
        4s org transfer o1 p2 5000         => o1 completed: A1, 5000, captured 5000
        4s org show lines                  => A1 Valid g2
    "#]]);
}

#[test]
fn buyer_cannot_move_a_paid_order_to_a_full_address() {
    check(expect![[r#"
        0s org sale passthrough perbuyer=1 perhold=1 => created 1
        0s org addresses count                       => done
        1s bob hold A1                               => h1 of bob: A1, 5000 until 301s
        1s bob order h1 bob@b.example                => o1 pendingPayment until 601s: A1, 5000
        1s ann hold A2                               => h2 of ann: A2, 5000 until 301s
        1s ann order h2 ann@b.example                => o2 pendingPayment until 601s: A2, 5000
        2s bob correct ann@b.example                 => refused: the seat limit per email address is 1, with 1 already ordered
        2s bob pay o1 p1 ok 5000                     => o1 completed: A1, 5000, captured 5000
        2s bob correct ann@b.example                 => refused: order is out of bounds: only the box office can change this order's email address
    "#]]);
}

#[test]
fn buyer_corrects_an_address_three_times() {
    check(expect![[r#"
        0s org sale passthrough                 => created 1
        1s ann hold A1                          => h1 of ann: A1, 5000 until 301s
        1s ann order h1                         => o1 pendingPayment until 601s: A1, 5000
        2s repeat 3 ann correct ann{}@b.example => o1 pendingPayment until 601s: A1, 5000
        2s ann correct ann4@b.example           => refused: order is out of bounds: only the box office can change this order's email address
        2s org correct ann4@b.example staff     => o1 pendingPayment until 601s: A1, 5000
    "#]]);
}
