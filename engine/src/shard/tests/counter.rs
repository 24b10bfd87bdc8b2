//! Counter sales, voids, payouts and seat exchanges.

use super::*;
use expect_test::expect;

#[test]
fn counter_ignores_the_queue_the_limits_and_the_closing() {
    check(expect![[r#"
        0s org sale fifo perhold=2 perbuyer=2 => created 1
        0s org addresses count                => done
        0s org block A8                       => done
        1s ann pick A1                        => refused: customer is out of bounds: it is not the id of a counter customer
        1s @1 pick A1 A2 A8                   => h1 of @1: A1 A2 A8, 15000 until 901s
        1s @1 pick floor x2                   => h1 of @1: A1 A2 A8 floor x2, 17000 until 901s
        1s @2 pick A1                         => refused: A1 not available
        1s @1 pick without A2                 => h1 of @1: A1 A8 floor x2, 12000 until 901s
        2s org close                          => done
        2s @1 sell h1 9999 cash               => refused: the amount has changed to 12000 EUR
        2s @1 sell h1 12000 card              => o1 completed: A1 A8 floor x2, 12000, captured 12000
        2s org ask counter o1                 => Sale Tender(Terminal) 12000 x4, voidable until 1802s
        3s @2 pick best 3                     => h2 of @2: B3 B4 B5, 9000 until 903s
        3s @2 sell h2 9000 invoice=900s       => o2 pendingPayment until 900s: B3 B4 B5, 9000
        3s org readdress o2 school@b.example  => o2 pendingPayment until 900s: B3 B4 B5, 9000
        4s org transfer o2 p2 9000            => o2 completed: B3 B4 B5, 9000, captured 9000
        4s org show ledger                    => 3s transfer Payment 9000, 2s card terminal Payment 12000
        5s org calloff Storm                  => done
        5s @3 pick B1                         => refused: the show is cancelled
        5s org show o1                        => o1 refundDue: , 12000, captured 12000, due 12000
    "#]]);
}

#[test]
fn void_restores_blocks_before_the_waitlist_gets_offers() {
    check(expect![[r#"
        0s org sale passthrough waitlist=yes        => created 1
        0s org promo ONCE 10% uses=1                => done
        0s org block A1 A3 A4 A5 A6 A7 A8 via=press => done
        1s @1 pick A1 A2                            => h1 of @1: A1 A2, 10000 until 901s
        1s @1 sell h1 9000 cash code=ONCE           => o1 completed: A1 A2, 9000, captured 9000
        2s ann waitlist 1 category=front            => w1 with 0 ahead
        2s bob waitlist 1 category=front            => w2 with 1 ahead
        3s org voidsale o1 p1                       => refused: the payment id was already used with different details
        3s org voidsale o1 r2                       => o1 refunded: , 9000, captured 9000, refunded 9000
        3s org voidsale o1 r3                       => o1 refunded: , 9000, captured 9000, refunded 9000
        3s org show seats                           => A #h###### B ........ floor 0 held 0 sold of 10
        3s org show blocks                          => camera for press: A3 A4 A5 A6 A7 A8, camera for press: A1
        3s org show w2                              => w2 waiting for 1, 0 ahead
        3s org ask codes                            => ONCE used 0
        3s org ask counter o1                       => Sale Tender(Cash) 9000 x2, Void Tender(Cash) -9000 x-2
        3s north scan o1 A1 n1                      => Void
    "#]]);
}

#[test]
fn only_a_recent_unchanged_counter_sale_can_be_voided() {
    check(expect![[r#"
        0s org sale passthrough         => created 1
        1s ann hold A1                  => h1 of ann: A1, 5000 until 301s
        1s ann order h1                 => o1 pendingPayment until 601s: A1, 5000
        1s org voidsale o1 r2           => refused: the order was not sold at the counter
        1s @1 pick B1 B2                => h2 of @1: B1 B2, 6000 until 901s
        1s @1 sell h2 6000 cash         => o2 completed: B1 B2, 6000, captured 6000
        2s north scan o2 B1 n1          => Valid
        2s org voidsale o2 r2           => refused: the ticket has been scanned
        2s org refund o2 B1             => o2 completed: B2, 6000, captured 6000, due 3000
        2s org voidsale o2 r2           => refused: the order has changed since the sale: refund it instead
        3s @2 pick B3                   => h3 of @2: B3, 3000 until 903s
        3s @2 sell h3 3000 invoice=900s => o3 pendingPayment until 900s: B3, 3000
        3s org voidsale o3 r2           => o3 canceled: B3, 3000
        3s org ask counter o3           => Sale Invoice 3000 x1, Void Invoice -3000 x-1
        4s @3 pick B3                   => h4 of @3: B3, 3000 until 904s
        4s @3 sell h4 3000 free         => o4 completed: B3, 0
        1804s org voidsale o4 r2        => refused: the sale is too old to be voided: refund it instead
    "#]]);
}

#[test]
fn reversed_payout_returns_to_the_drawer() {
    check(expect![[r#"
        0s org sale passthrough       => created 1
        1s @1 pick A1 A2              => h1 of @1: A1 A2, 10000 until 901s
        1s @1 sell h1 10000 cash      => o1 completed: A1 A2, 10000, captured 10000
        2s org payout o1 r2 5000 cash => refused: at most 0 can be refunded
        2s org refund o1 A1           => o1 completed: A2, 10000, captured 10000, due 5000
        2s org payout o1 r2 5000 cash => o1 completed: A2, 10000, captured 10000, refunded 5000
        2s org payout o1 r2 5000 cash => p2 known, o1 completed: A2, 10000, captured 10000, refunded 5000
        3s org reverse o1 p1          => refused: id is out of bounds: only a bank transfer or a manual refund can be reversed
        3s org reverse o1 r2          => o1 completed: A2, 10000, captured 10000, due 5000
        3s org reverse o1 r2          => p2 known, o1 completed: A2, 10000, captured 10000, due 5000
        3s org ask counter o1         => Sale Tender(Cash) 10000 x2, Refund Tender(Cash) -5000 x0, Reversal Tender(Cash) 5000 x0
    "#]]);
}

#[test]
fn difference_of_an_exchange_is_paid_refunded_or_waived() {
    check(expect![[r#"
        0s org sale passthrough                   => created 1
        0s org promo TEN 10%                      => done
        1s ann hold B1                            => h1 of ann: B1, 3000 until 301s
        1s ann checkout h1 2700 code=TEN          => o1 pendingPayment until 601s: B1, 2700
        1s ann pay o1 p1 ok 2700                  => o1 completed: B1, 2700, captured 2700
        2s @1 pick A1                             => h2 of @1: A1, 5000 until 902s
        2s @1 ask exchange o1 h2 B1               => A1 4500 (500 off); total 4500, difference 1800
        2s @1 exchange 1800 refund p2 o1 h2 B1    => refused: the new seats cost more: take the difference or waive it
        2s @1 exchange 1799 card p2 o1 h2 B1      => refused: the amount has changed to 1800 EUR
        2s @1 exchange 1800 card p2 o1 h2 B1      => o1 completed: A1, 2700, captured 4500
        3s @1 pick floor x2                       => h3 of @1: floor x2, 2000 until 903s
        3s @1 sell h3 1999 cash                   => refused: the amount has changed to 2000 EUR
        3s @1 exchange -2700 refund p3 o1 h3 A1   => o1 completed: floor x2, 2700, captured 4500, due 2700
        4s @1 pick A2                             => h4 of @1: A2, 5000 until 904s
        4s @1 exchange 3600 waive p4 o1 h4 floor1 => o1 completed: A2 floor x1, 2700, captured 4500, due 2700
        4s org ask prices o1                      => A1 4500 (500 off) Exchanged, A2 900 (4100 off) Valid, B1 2700 (300 off) Exchanged, floor0 900 (100 off) Valid, floor1 900 (100 off) Exchanged
        4s org ask counter o1                     => Exchange Tender(Terminal) 1800 x0, Exchange NoPayment 0 x1, Exchange NoPayment 0 x0
        5s org refund o1                          => o1 refundDue: , 2700, captured 4500, due 4500
    "#]]);
}

#[test]
fn exchange_pays_out_no_more_than_the_order_has_kept() {
    check(expect![[r#"
        0s org sale passthrough              => created 1
        1s @1 pick A1 A2 A3                  => h1 of @1: A1 A2 A3, 15000 until 901s
        1s @1 sell h1 15000 cash             => o1 completed: A1 A2 A3, 15000, captured 15000
        2s org refund o1 A3                  => o1 completed: A1 A2, 15000, captured 15000, due 5000
        2s org return o1 A2 kept             => o1 completed: A1 A2, 15000, captured 15000, due 10000
        2s org return o1 4500                => o1 completed: A1 A2, 15000, captured 15000, due 14500
        3s @2 pick A3                        => h2 of @2: A3, 5000 until 903s
        3s @2 ask exchange o1 h2 A1          => refused: the seat was refunded from this order: sell it in a new order
        3s @3 pick B1                        => h3 of @3: B1, 3000 until 903s
        3s @3 ask exchange o1 h3 A2          => refused: the ticket has been refunded
        3s @3 exchange -500 cash p2 o1 h3 A1 => o1 completed: A2 B1, 15000, captured 15000, due 14500, refunded 500
    "#]]);
}

#[test]
fn seat_that_returns_by_exchange_has_a_new_code() {
    check(expect![[r#"
        0s org sale passthrough           => created 1
        1s @1 pick A1                     => h1 of @1: A1, 5000 until 901s
        1s @1 sell h1 5000 cash           => o1 completed: A1, 5000, captured 5000
        2s @2 pick A2                     => h2 of @2: A2, 5000 until 902s
        2s @2 exchange 0 cash p2 o1 h2 A1 => o1 completed: A2, 5000, captured 5000
        2s north scan o1 A1 n1            => Void
        3s @2 pick A1                     => h3 of @2: A1, 5000 until 903s
        3s @2 exchange 0 cash p3 o1 h3 A2 => o1 completed: A1, 5000, captured 5000
        3s org show lines                 => A1 Valid g2, A2 Void g1
        3s north scan o1 A1 n2            => Replaced
        3s north scan o1 A1 n3 gen=2      => Valid
        4s @2 pick A2                     => h4 of @2: A2, 5000 until 904s
        4s @2 exchange 0 cash p4 o1 h4 A1 => refused: the ticket has been scanned
    "#]]);
}

#[test]
fn exchanges_can_void_more_standing_places_than_the_area_has() {
    check(expect![[r#"
        0s org sale passthrough                                                       => created 1
        1s @1 pick floor x6                                                           => h1 of @1: floor x6, 6000 until 901s
        1s @1 sell h1 6000 cash                                                       => o1 completed: floor x6, 6000, captured 6000
        2s @1 pick A1                                                                 => h2 of @1: A1, 5000 until 902s
        2s @1 exchange -1000 waive p2 o1 h2 floor0 floor1 floor2 floor3 floor4 floor5 => o1 completed: A1, 6000, captured 6000
        3s @1 pick floor x5                                                           => h3 of @1: floor x5, 5000 until 903s
        3s @1 exchange 0 waive p3 o1 h3 A1                                            => o1 completed: floor x5, 6000, captured 6000
        4s org refund o1                                                              => o1 refundDue: , 6000, captured 6000, due 6000
        4s org restart                                                                => restarted
    "#]]);
}

#[test]
fn counter_entries_of_an_order_are_bounded() {
    let mut world = World { is_checked: false, ..World::new() };
    commands::script(
        &mut world,
        "0s org sale passthrough; 1s @1 pick A1 A2; 1s @1 sell h1 10000 cash; 1s org refund o1 A2; \
         1s @2 pick A3; 1s org repeat 99 payout o1 r10{} 1 cash",
    );
    for line in ["1s org payout o1 r2 1 cash", "1s @2 exchange 0 waive p2 o1 h2 A1"] {
        assert!(world.run(line).contains("counter entries of the order"), "{line}");
    }
    world.check_storage();
}
