//! Access codes that move, are released or revoked, and the shared code.

use super::*;
use expect_test::expect;

#[test]
fn code_moves_until_it_has_a_place() {
    check(expect![[r#"
        0s org raise 6
        0s org sale fifo prequeue=0s opens=99s
        0s org people gate invited
        0s org people codes 1
        1s ann people qualify code=1 only
        1s bob people qualify code=1 only
        1s org restart
        2s ann join
        2s bob join
        3s ann people qualify code=1 only
        4s bob leave
        4s ann people qualify code=1
        5s bob join
    "#]]);
}

#[test]
fn code_stays_with_its_first_buyer_below_level_6() {
    check(expect![[r#"
        0s org raise 5
        0s org sale passthrough
        0s org people gate invited
        0s org people codes 1
        1s ann people qualify code=1 only
        1s bob people qualify code=1 only
    "#]]);
}

#[test]
fn hold_or_order_ties_a_code_to_its_buyer() {
    check(expect![[r#"
        0s org raise 6
        0s org sale passthrough
        0s org people gate invited
        0s org people codes 1
        1s ann people qualify code=1 only
        1s ann hold A1
        1s bob people qualify code=1 only
        2s ann order h1
        2s ann pay o1 p1 ok 5000
        3s bob people qualify code=1 only
    "#]]);
}

#[test]
fn released_code_ends_the_place_of_its_holder() {
    check(expect![[r#"
        0s org raise 6
        0s org sale fifo prequeue=0s opens=99s
        0s org people gate invited
        0s org people codes 1
        1s ann people qualify code=1
        2s org people release 1
        2s ann join
        3s bob people qualify code=1
    "#]]);
}

#[test]
fn revoked_code_admits_nobody_and_ends_its_hold() {
    check(expect![[r#"
        0s org raise 6
        0s org sale passthrough
        0s org people gate invited
        0s org people codes 1
        1s ann people qualify code=1 only
        1s ann hold A1
        2s org people revoke 1
        2s ann order h1
        2s ann hold A1
        3s bob people qualify code=1 only
        3s org people revoke 1
    "#]]);
}

#[test]
fn revoked_code_does_not_return_after_a_missed_call() {
    check(expect![[r#"
        0s org raise 6
        0s org sale fifo
        0s org people gate invited
        0s org people codes 1 2
        100s ann people qualify code=1
        400s org people revoke 1
        400s org restart
        401s ann join
        402s ann people qualify code=2
    "#]]);
}

#[test]
fn shared_code_limits_its_orders() {
    check(expect![[r#"
        0s org raise 6
        0s org sale passthrough
        0s org people gate invited
        0s org people codes 1
        0s org people shared 7 orders=1
        1s ann people qualify code=7 only
        1s bob people qualify code=7 only
        2s ann hold A1
        2s bob hold A2
        3s ann order h1
        3s org restart
        3s bob order h2
        3s cat people qualify code=7 only
        4s bob people qualify code=1 only
        4s bob order h2
        5s ann cancel o1
        5s cat people qualify code=7 only
    "#]]);
}

#[test]
fn late_payment_needs_a_free_use_of_the_shared_code() {
    check(expect![[r#"
        0s org raise 6
        0s org sale passthrough
        0s org people gate invited
        0s org people shared 7 orders=1
        1s ann people qualify code=7 only
        1s ann hold A1
        1s ann order h1
        2000s bob people qualify code=7 only
        2000s bob hold A2
        2000s bob order h2
        2001s ann pay o1 p1 ok 5000
    "#]]);
}
