//! Old rules that the recorded logs of `testing::released_log` do not reach.

use super::{check, check_bounds};
use expect_test::expect;

#[test]
fn stall_does_not_raise_the_wait_estimate_below_level_3() {
    check(expect![[r#"
        0s org raise 2                                                      => done
        0s org sale fifo rate=60 room=2 session=3600s opens=10s prequeue=0s => created 1
        1s ann join                                                         => #1 prequeue
        1s bob join                                                         => #2 prequeue
        1s cat join                                                         => #3 prequeue
        1s dan join                                                         => #4 prequeue
        10s dan show ticket                                                 => #4 waiting, place 4, 3 ahead, eta 3s
        11s dan show ticket                                                 => #4 waiting, place 4, 2 ahead, eta 2s
        100s dan show ticket                                                => #4 waiting, place 4, 2 ahead, eta 90s
    "#]]);
}

#[test]
fn channel_code_passes_a_full_queue_from_level_3() {
    check(expect![[r#"
        0s org sale fifo                              => created 1
        1s org raise 2                                => done
        1s org block A1 A2 A3 A4 A5 A6 A7 A8 via=club => done
        1s org block B1 B2 B3 B4 B5 B6 B7 B8          => done
        1s org size capacity=0                        => done
        2s ann hold A1 via=club                       => refused: the ticket has not been admitted
        3s org raise 3                                => done
        3s ann hold A1 via=club                       => h1 of ann: A1, 5000 until 303s
    "#]]);
}

#[test]
fn new_payment_makes_a_waiting_refund_due_from_level_4() {
    check(expect![[r#"
        0s org raise 3             => done
        0s org sale passthrough    => created 1
        1s ann hold A1             => h1 of ann: A1, 5000 until 301s
        1s ann order h1            => o1 pendingPayment until 601s: A1, 5000
        2s gw pay o1 p1 ok 7       => o1 pendingPayment until 601s: A1, 5000, captured 7, due 7
        2s gw look o1 planned 900s => done
        3s gw pay o1 p2 ok 8       => o1 pendingPayment until 601s: A1, 5000, captured 15, due 15
        3s org show asked          => nothing
        4s org raise 4             => done
        4s gw pay o1 p3 ok 9       => o1 pendingPayment until 601s: A1, 5000, captured 24, due 24
        4s org show asked          => refund of o1
    "#]]);
}

#[test]
fn promo_code_matches_without_its_dash_from_level_5() {
    check(expect![[r#"
        0s org raise 4                    => done
        0s org sale passthrough           => created 1
        0s org promo SPRING-26 10%        => done
        1s ann hold A1                    => h1 of ann: A1, 5000 until 301s
        1s ann ask quote h1 code=SPRING26 => refused: the promo code is unknown
        2s org raise 5                    => done
        2s ann ask quote h1 code=SPRING26 => A1 4500 (500 off); total 4500
    "#]]);
}

#[test]
fn entrants_who_left_count_as_ahead_below_level_6() {
    check_bounds(expect![[r#"
        0s org raise 5                                => done
        0s org sale draw opens=10s prequeue=0s room=1 => created 1
        1s repeat 20 u{} join                         => #20 prequeue
        2s repeat 17 u{} leave                        => done
        10s org tick                                  => done
        10020ms org tick                              => done
        10040ms org tick                              => done
        10060ms org tick                              => done
        10080ms org tick                              => done
        10100ms u18 show ticket                       => #18 waiting, place 20, 4 ahead, eta 1s
        10100ms u19 show ticket                       => #19 waiting, place 10, 2 ahead, eta 1s
        10100ms u20 show ticket                       => #20 called, place 7, 0 ahead, claim by 130060ms
    "#]]);
}

#[test]
fn transfer_after_the_entry_day_buys_the_seat_below_level_7() {
    check(expect![[r#"
        0s org raise 6               => done
        0s org sale passthrough      => created 1
        0s org apply 1 day=100       => applied except []
        1s ann hold A1               => h1 of ann: A1, 5000 until 301s
        1s ann order h1              => o1 pendingPayment until 601s: A1, 5000
        100s org tick                => done
        101s org transfer o1 p1 5000 => o1 completed: A1, 5000, captured 5000
    "#]]);
}

#[test]
fn released_code_gets_a_new_ticket_limit_below_level_7() {
    check(expect![[r#"
        0s org raise 6                               => done
        0s org sale passthrough perbuyer=3 perhold=3 => created 1
        0s org people gate invited                   => done
        0s org people codes 1                        => done
        1s ann people qualify code=1 only            => done
        1s ann hold A1 A2                            => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                              => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000                    => o1 completed: A1 A2, 10000, captured 10000
        2s org people release 1                      => done
        3s bob people qualify code=1 only            => done
        3s bob hold B1 B2                            => h2 of bob: B1 B2, 6000 until 303s
    "#]]);
}

#[test]
fn replaced_sale_keeps_its_waitlist_below_level_7() {
    check(expect![[r#"
        0s org raise 6                                              => done
        0s org sale passthrough waitlist=yes perhold=20 perbuyer=20 => created 1
        0s org start 100s v1                                        => done
        1s fay waitlist 19                                          => w1 with 0 ahead
        2s org apply 1 replace                                      => applied except []
        2s fay show w1                                              => w1 waiting for 19, 0 ahead
    "#]]);
}
