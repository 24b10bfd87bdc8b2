//! Access codes that move, are released or revoked, and the shared code.

use super::*;
use expect_test::expect;

#[test]
fn code_moves_until_it_has_a_place() {
    check(expect![[r#"
        0s org sale fifo prequeue=0s opens=99s => created 1
        0s org people gate invited             => done
        0s org people codes 1                  => done
        1s ann people qualify code=1 only      => done
        1s bob people qualify code=1 only      => done
        1s org restart                         => restarted
        2s ann join                            => refused: this sale is not open to everybody
        2s bob join                            => #1 prequeue
        3s ann people qualify code=1 only      => refused: somebody else has used this for this sale
        4s bob leave                           => done
        4s ann people qualify code=1           => #2 prequeue
        5s bob join                            => refused: this sale is not open to everybody
    "#]]);
}

#[test]
fn code_stays_with_its_first_buyer_below_level_6() {
    check(expect![[r#"
        0s org raise 5                    => done
        0s org sale passthrough           => created 1
        0s org people gate invited        => done
        0s org people codes 1             => done
        1s ann people qualify code=1 only => done
        1s bob people qualify code=1 only => refused: somebody else has used this for this sale
    "#]]);
}

#[test]
fn hold_or_order_ties_a_code_to_its_buyer() {
    check(expect![[r#"
        0s org sale passthrough           => created 1
        0s org people gate invited        => done
        0s org people codes 1             => done
        1s ann people qualify code=1 only => done
        1s ann hold A1                    => h1 of ann: A1, 5000 until 301s
        1s bob people qualify code=1 only => refused: somebody else has used this for this sale
        2s ann order h1                   => o1 pendingPayment until 602s: A1, 5000
        2s ann pay o1 p1 ok 5000          => o1 completed: A1, 5000, captured 5000
        3s bob people qualify code=1 only => refused: somebody else has used this for this sale
    "#]]);
}

#[test]
fn released_code_ends_the_place_of_its_holder() {
    check(expect![[r#"
        0s org sale fifo prequeue=0s opens=99s => created 1
        0s org people gate invited             => done
        0s org people codes 1                  => done
        1s ann people qualify code=1           => #1 prequeue
        2s org people release 1                => done
        2s ann join                            => refused: this sale is not open to everybody
        3s bob people qualify code=1           => #2 prequeue
    "#]]);
}

#[test]
fn revoked_code_admits_nobody_and_ends_its_hold() {
    check(expect![[r#"
        0s org sale passthrough           => created 1
        0s org people gate invited        => done
        0s org people codes 1             => done
        1s ann people qualify code=1 only => done
        1s ann hold A1                    => h1 of ann: A1, 5000 until 301s
        2s org people revoke 1            => done
        2s ann order h1                   => refused: the hold is no longer active
        2s ann hold A1                    => refused: this sale is not open to everybody
        3s bob people qualify code=1 only => refused: there is no such invitation code
        3s org people revoke 1            => refused: there is no such invitation code
    "#]]);
}

#[test]
fn revoked_code_does_not_return_after_a_missed_call() {
    check(expect![[r#"
        0s org sale fifo               => created 1
        0s org people gate invited     => done
        0s org people codes 1 2        => done
        100s ann people qualify code=1 => #1 called, place 1, 0 ahead, claim by 220s
        400s org people revoke 1       => done
        400s org restart               => restarted
        401s ann join                  => refused: this sale is not open to everybody
        402s ann people qualify code=2 => #1 called, place 1, 0 ahead, claim by 522s (as before)
    "#]]);
}

#[test]
fn shared_code_limits_its_orders() {
    check(expect![[r#"
        0s org sale passthrough           => created 1
        0s org people gate invited        => done
        0s org people codes 1             => done
        0s org people shared 7 orders=1   => done
        1s ann people qualify code=7 only => done
        1s bob people qualify code=7 only => done
        2s ann hold A1                    => h1 of ann: A1, 5000 until 302s
        2s bob hold A2                    => h2 of bob: A2, 5000 until 302s
        3s ann order h1                   => o1 pendingPayment until 603s: A1, 5000
        3s org restart                    => restarted
        3s bob order h2                   => refused: the shared access code has been used up
        3s cat people qualify code=7 only => refused: the shared access code has been used up
        4s bob people qualify code=1 only => done
        4s bob order h2                   => o2 pendingPayment until 604s: A2, 5000
        5s ann cancel o1                  => o1 canceled: A1, 5000
        5s cat people qualify code=7 only => done
    "#]]);
}

#[test]
fn new_shared_code_has_its_own_count() {
    check(expect![[r#"
        0s org sale passthrough           => created 1
        0s org people gate invited        => done
        0s org people shared 7 orders=1   => done
        1s ann people qualify code=7 only => done
        2s ann hold A1                    => h1 of ann: A1, 5000 until 302s
        3s ann order h1                   => o1 pendingPayment until 603s: A1, 5000
        4s org people shared 8 orders=1   => done
        4s bob people qualify code=8 only => done
        4s bob hold A2                    => h2 of bob: A2, 5000 until 304s
        4s bob order h2                   => o2 pendingPayment until 604s: A2, 5000
        5s ann cancel o1                  => o1 canceled: A1, 5000
        5s org restart                    => restarted
        5s cat people qualify code=8 only => refused: the shared access code has been used up
    "#]]);
}

#[test]
fn late_payment_needs_a_free_use_of_the_shared_code() {
    check(expect![[r#"
        0s org sale passthrough payment=10s => created 1
        0s org people gate invited          => done
        0s org people shared 7 orders=1     => done
        1s ann people qualify code=7 only   => done
        1s ann hold A1                      => h1 of ann: A1, 5000 until 301s
        1s ann order h1                     => o1 pendingPayment until 11s: A1, 5000
        12s bob people qualify code=7 only  => done
        12s bob hold A2                     => h2 of bob: A2, 5000 until 312s
        12s bob order h2                    => o2 pendingPayment until 22s: A2, 5000
        13s ann pay o1 p1 ok 5000           => o1 refundDue: A1, 5000, captured 5000, due 5000
    "#]]);
}

#[test]
fn released_code_keeps_its_ticket_limit() {
    check(expect![[r#"
        0s org sale passthrough perbuyer=3 perhold=3 => created 1
        0s org people gate invited                   => done
        0s org people codes 1                        => done
        1s ann people qualify code=1 only            => done
        1s ann hold A1 A2                            => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                              => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000                    => o1 completed: A1 A2, 10000, captured 10000
        2s org people release 1                      => done
        3s bob people qualify code=1 only            => done
        3s org restart                               => restarted
        3s bob hold B1 B2                            => refused: the seat limit per buyer is 3, with 2 already held or bought
        3s bob hold B1                               => h2 of bob: B1, 3000 until 303s
        3s bob order h2                              => o2 pendingPayment until 603s: B1, 3000
        4s org people release 1                      => done
        4s cat people qualify code=1 only            => done
        4s cat hold B3                               => refused: the seat limit per buyer is 3, with 3 already held or bought
        5s bob cancel o2                             => o2 canceled: B1, 3000
        5s cat hold B3                               => h3 of cat: B3, 3000 until 305s
    "#]]);
}

#[test]
fn late_payment_of_a_former_holder_fits_the_limit_of_the_code() {
    check(expect![[r#"
        0s org sale passthrough payment=10s perbuyer=1 perhold=1 => created 1
        0s org people gate invited                               => done
        0s org people codes 1                                    => done
        1s ann people qualify code=1 only                        => done
        1s ann hold A1                                           => h1 of ann: A1, 5000 until 301s
        1s ann order h1                                          => o1 pendingPayment until 11s: A1, 5000
        12s org people release 1                                 => done
        12s bob people qualify code=1 only                       => done
        12s bob hold A2                                          => h2 of bob: A2, 5000 until 312s
        13s ann pay o1 p1 ok 5000                                => o1 refundDue: A1, 5000, captured 5000, due 5000
    "#]]);
}
