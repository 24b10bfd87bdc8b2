//! Changing or cancelling a showtime that is on sale.

use super::*;
use expect_test::expect;

#[test]
fn holds_and_orders_keep_their_prices() {
    check(expect![[r#"
        0s org sale passthrough   => created 1
        1s ann hold A1 A2         => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1           => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000 => o1 completed: A1 A2, 10000, captured 10000
        1s bob hold A3            => h2 of bob: A3, 5000 until 301s
        2s org prices 8000 - -    => done
        2s org restart            => restarted
        3s bob order h2           => o2 pendingPayment until 603s: A3, 5000
        3s bob pay o2 p2 ok 5000  => o2 completed: A3, 5000, captured 5000
        3s eve hold A5 B1         => h3 of eve: A5 B1, 11000 until 303s
        4s org prices 100 100 100 => done
        4s eve order h3           => o3 pendingPayment until 604s: A5 B1, 11000
        4s eve pay o3 p3 ok 11000 => o3 completed: A5 B1, 11000, captured 11000
        5s org show revenue       => [23000, 3000, 0], of the day [23000, 3000]
        5s org refund o1 A1       => o1 completed: A2, 10000, captured 10000, due 5000
        5s org refund o3 A5       => o3 completed: B1, 11000, captured 11000, due 8000
        5s org show revenue       => [10000, 3000, 0], of the day [10000, 3000]
        6s org prices 1 1         => refused: prices is out of bounds: 2 prices for 3 categories
        6s org prices -1 - -      => refused: prices is out of bounds: -1 is not between 0 and 1000000000000
    "#]]);
}

#[test]
fn cancellation_refunds_all_orders_across_restarts() {
    check_bounds(expect![[r#"
        0s org sale passthrough          => created 1
        1s ann hold A1 A2                => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                  => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000        => o1 completed: A1 A2, 10000, captured 10000
        1s bob hold A3                   => h2 of bob: A3, 5000 until 301s
        1s bob order h2                  => o2 pendingPayment until 601s: A3, 5000
        1s bob pay o2 p2 ok 5000         => o2 completed: A3, 5000, captured 5000
        1s cat hold A4                   => h3 of cat: A4, 5000 until 301s
        1s cat order h3                  => o3 pendingPayment until 601s: A4, 5000
        1s cat pay o3 p3 ok 5000         => o3 completed: A4, 5000, captured 5000
        1s dan hold B1                   => h4 of dan: B1, 3000 until 301s
        1s dan order h4                  => o4 pendingPayment until 601s: B1, 3000
        1s eve hold B2                   => h5 of eve: B2, 3000 until 301s
        1s org show repayment            => 3 wait, 0 under way, [] failed, 0 refunded, 0 back, 20000 to go
        2s org calloff                   => refused: reason is out of bounds: 0 characters are not between 1 and 200
        2s org calloff The singer is ill => done
        2s org show repayment            => 2 wait, 1 under way, [] failed, 0 refunded, 0 back, 20000 to go
        2s org restart                   => restarted
        2s org calloff Another reason    => done
        2s eve order h5                  => refused: the hold is no longer active
        2s org open                      => refused: the show is cancelled
        2s org prices 1 - -              => refused: the show is cancelled
        2s dan pay o4 p4 ok 3000         => o4 refundDue: B1, 3000, captured 3000, due 3000
        2020ms org show repayment        => 0 wait, 4 under way, [] failed, 0 refunded, 0 back, 23000 to go
        3s org repay o1 r11 ok 10000     => o1 refunded: , 10000, captured 10000, refunded 10000
        3s org repay o2 r12 no 5000      => o2 refundDue: , 5000, captured 5000, due 5000
        3s org show repayment            => 0 wait, 2 under way, [2] failed, 1 refunded, 10000 back, 13000 to go
        3s org show seats                => A ........ B ........ floor 0 held 0 sold of 10
    "#]]);
}

#[test]
fn order_link_renewals_are_limited() {
    check(expect![[r#"
        0s org sale passthrough    => created 1
        1s ann hold A1             => h1 of ann: A1, 5000 until 301s
        1s ann order h1            => o1 pendingPayment until 601s: A1, 5000
        1s org relink o2           => refused: there is no such order
        1s org relink o1 key=a     => Stored { version: 1 }
        1s org relink o1 key=a     => Stored { version: 1 } (replayed)
        2s repeat 30 org relink o1 => Stored { version: 31 }
        2s org relink o1           => refused: links of the order are at their limit
    "#]]);
}

#[test]
fn picture_storage_is_limited_per_organisation() {
    check_bounds(expect![[r#"
        0s org picture 1 1 163841 => refused: picture is out of bounds: 163841 bytes are more than 163840
        0s org picture 1 1 3000   => done
        0s org picture 1 2 2000   => refused: pictures of the organisation are at their limit
        0s org picture 1 1 4000   => done
        0s org restart            => restarted
        0s org picture 2 3 3000   => done
        0s org picture 3 4 1      => refused: pictures are at their limit
        0s org picture 1 1 0      => done
        0s org picture 3 4 1      => done
    "#]]);
}

#[test]
fn amendment_requires_the_current_digest() {
    check(expect![[r#"
        0s org sale passthrough      => created 1
        1s org amend first=8000 if=7 => refused: version mismatch: the current version is 3932801442, not 7
        1s org amend first=8000      => done
        1s org amend hours=9000      => refused: accessibleOpensHours is out of bounds: 9000 is not between 0 and 8760
        1s org amend hours=48        => updated
        2s ann hold A1               => h1 of ann: A1, 8000 until 302s
    "#]]);
}
