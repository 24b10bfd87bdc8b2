//! Repriced exchanges, debts, and documents that never change.

use super::*;
use expect_test::expect;

#[test]
fn percentage_applies_again_as_it_was_at_the_sale() {
    check(expect![[r#"
        1s org sale passthrough           => created 1
        1s org promo HALF 50%             => done
        1s @1 pick A1                     => h1 of @1: A1, 5000 until 901s
        1s @1 sell h1 2500 cash code=HALF => o1 completed: A1, 2500, captured 2500
        1s org promo HALF 100%            => done
        1s @2 pick B1                     => h2 of @2: B1, 3000 until 901s
        1s @2 ask exchange o1 h2 A1       => B1 1500 (1500 off); total 1500, difference -1000
    "#]]);
}

#[test]
fn waiver_is_never_paid_out() {
    check(expect![[r#"
        1s org sale passthrough               => created 1
        1s @1 pick B1                         => h1 of @1: B1, 3000 until 901s
        1s @1 sell h1 3000 cash               => o1 completed: B1, 3000, captured 3000
        1s @2 pick A1                         => h2 of @2: A1, 5000 until 901s
        1s @2 exchange 2000 waive p2 o1 h2 B1 => o1 completed: A1, 3000, captured 3000
        1s @3 pick B1                         => h3 of @3: B1, 3000 until 901s
        1s @3 ask exchange o1 h3 A1           => B1 3000; total 3000, difference 0
    "#]]);
}

#[test]
fn amount_code_is_worth_only_its_unused_part() {
    check(expect![[r#"
        1s org sale passthrough          => created 1
        1s org promo TEN 1000            => done
        1s @1 pick A1 A2                 => h1 of @1: A1 A2, 10000 until 901s
        1s @1 sell h1 9000 cash code=TEN => o1 completed: A1 A2, 9000, captured 9000
        1s org refund o1 A2              => o1 completed: A1, 9000, captured 9000, due 4500
        1s @2 pick B1                    => h2 of @2: B1, 3000 until 901s
        1s @2 ask exchange o1 h2 A1      => B1 2500 (500 off); total 2500, difference -2000
    "#]]);
}

#[test]
fn edited_code_of_an_older_order_is_capped_by_its_rate() {
    check(expect![[r#"
        1s org raise 4                    => done
        1s org sale passthrough           => created 1
        1s org promo HALF 50%             => done
        1s @1 pick A1                     => h1 of @1: A1, 5000 until 901s
        1s @1 sell h1 2500 cash code=HALF => o1 completed: A1, 2500, captured 2500
        1s @2 pick B1                     => h2 of @2: B1, 3000 until 901s
        1s @2 ask exchange o1 h2 A1       => B1 500 (2500 off); total 500, difference -2000
        1s org raise 5                    => done
        1s org promo HALF 100%            => done
        1s @2 ask exchange o1 h2 A1       => B1 1500 (1500 off); total 1500, difference -1000
    "#]]);
}

#[test]
fn reversal_after_a_surcharge_keeps_the_seats() {
    check(expect![[r#"
        1s org sale passthrough              => created 1
        1s org tax 19000                     => done
        1s ann hold B1                       => h1 of ann: B1, 3000 until 301s
        1s ann order h1                      => o1 pendingPayment until 601s: B1, 3000
        1s org transfer o1 p1 3000           => o1 completed: B1, 3000, captured 3000
        1s @2 pick A1                        => h2 of @2: A1, 5000 until 901s
        1s @2 exchange 2000 cash p2 o1 h2 B1 => o1 completed: A1, 3000, captured 5000
        1s org reverse o1 p1 900s            => o1 pendingPayment until 900s: A1, 5000, captured 2000, due 2000
        1s org settle o1 cash p3 5000        => refused: the amount has changed to 3000 EUR
        1s org settle o1 cash p3 3000        => o1 completed: A1, 5000, captured 5000
        1s org ask counter o1                => Exchange Tender(Cash) 2000 x0, Sale Tender(Cash) 3000 x0, voidable until 1801s
        1s org ask receipts o1               => R-7-1-00001: 3000 with 479 at 19000; R-7-1-00002 for R-7-1-00001: -3000 with -479 at 19000; R-7-1-00003: 5000 with 798 at 19000; R-7-1-00004 for R-7-1-00003: -5000 with -798 at 19000; R-7-1-00005: 5000 with 798 at 19000
    "#]]);
}

#[test]
fn recall_after_a_payout_leaves_a_shortfall() {
    check(expect![[r#"
        1s org sale passthrough               => created 1
        1s ann hold A1                        => h1 of ann: A1, 5000 until 301s
        1s ann order h1                       => o1 pendingPayment until 601s: A1, 5000
        1s org transfer o1 p1 5000            => o1 completed: A1, 5000, captured 5000
        1s @2 pick B1                         => h2 of @2: B1, 3000 until 901s
        1s @2 exchange -2000 cash r2 o1 h2 A1 => o1 completed: B1, 5000, captured 5000, refunded 2000
        1s org reverse o1 p1 900s             => refused: at most 3000 can be refunded
        1s org settle o1 recall p1            => o1 pendingPayment until 900s: B1, 3000, captured 2000, refunded 2000
        1s org transfer o1 p3 3500            => o1 completed: B1, 3000, captured 5000, refunded 2000
        1s org settle o1 writeoff 2000        => refused: the amount has changed to 1500 EUR
        1s org settle o1 writeoff 1500        => o1 completed: B1, 3000, captured 5000, refunded 2000
        1s org settle o1 cash p4 1500         => refused: the order is completed
        1s org show ledger                    => 1s transfer Payment 5000, 1s transfer Payment -5000, 1s cash Refund -2000, 1s transfer Payment 3500, 1s write off Payment 1500, 1s write off OutsideRefund -1500
    "#]]);
}

#[test]
fn surcharge_of_an_order_without_receipts_gets_one() {
    check(expect![[r#"
        1s org sale passthrough              => created 1
        1s @1 pick B1 B2                     => h1 of @1: B1 B2, 6000 until 901s
        1s @1 sell h1 6000 cash              => o1 completed: B1 B2, 6000, captured 6000
        1s org tax 19000                     => done
        1s @2 pick A1                        => h2 of @2: A1, 5000 until 901s
        1s @2 exchange 2000 cash p2 o1 h2 B1 => o1 completed: A1 B2, 6000, captured 8000
        1s org refund o1 B2                  => o1 completed: A1, 6000, captured 8000, due 3000
        1s org ask receipts o1               => R-7-1-00001: 2000 with 319 at 19000
        1s org refund o1                     => o1 refundDue: , 6000, captured 8000, due 8000
        1s org ask receipts o1               => R-7-1-00001: 2000 with 319 at 19000; R-7-1-00002 for R-7-1-00001: -2000 with -319 at 19000
    "#]]);
}

#[test]
fn corrections_use_the_terms_of_their_original() {
    check(expect![[r#"
        1s org sale passthrough => created 1
        1s org tax 19000        => done
        1s @1 pick A1           => h1 of @1: A1, 5000 until 901s
        1s @1 sell h1 5000 cash => o1 completed: A1, 5000, captured 5000
        1s org tax 7000 S       => done
        1s org bill o1 Bob      => done
        1s org refund o1        => o1 refundDue: , 5000, captured 5000, due 5000
        1s org ask receipts o1  => R-7-1-00001: 5000 with 798 at 19000; R-7-1-00002 for R-7-1-00001: -5000 with -798 at 19000; R-7-1-00003 for R-7-1-00001: 5000 with 798 at 19000; R-7-1-00004 for R-7-1-00003: -5000 with -798 at 19000; to Bob, corrected 0 times
    "#]]);
}

#[test]
fn refund_without_a_key_is_not_repeated_for_ten_minutes() {
    check(expect![[r#"
        0s org sale passthrough   => created 1
        0s ann hold A1 A2         => h1 of ann: A1 A2, 10000 until 300s
        0s ann order h1           => o1 pendingPayment until 600s: A1 A2, 10000
        0s ann pay o1 p1 ok 10000 => o1 completed: A1 A2, 10000, captured 10000
        1s org once o1 700        => o1 completed: A1 A2, 10000, captured 10000, due 700
        1s org once o1 700        => refused: the same refund was made less than ten minutes ago
        1s org once o1 800        => o1 completed: A1 A2, 10000, captured 10000, due 1500
        1s org once o1 A1         => o1 completed: A2, 10000, captured 10000, due 6500
        1s org once o1 A1         => refused: the same refund was made less than ten minutes ago
        2s org restart            => restarted
        600s org once o1 700      => refused: the same refund was made less than ten minutes ago
        601s org once o1 700      => o1 completed: A2, 10000, captured 10000, due 7200
        602s org once o1 700      => refused: the same refund was made less than ten minutes ago
        602s org return o1 700    => o1 completed: A2, 10000, captured 10000, due 7900
    "#]]);
}

#[test]
fn waived_difference_is_not_settled_by_a_later_exchange() {
    check(expect![[r#"
        1s org sale passthrough                => created 1
        1s @1 pick B1                          => h1 of @1: B1, 3000 until 901s
        1s @1 sell h1 3000 cash                => o1 completed: B1, 3000, captured 3000
        1s @2 pick A1                          => h2 of @2: A1, 5000 until 901s
        1s @2 exchange 2000 waive p2 o1 h2 B1  => o1 completed: A1, 3000, captured 3000
        1s @3 pick A2                          => h3 of @3: A2, 5000 until 901s
        1s @3 ask exchange o1 h3 A1            => A2 3000 (2000 off); total 3000, difference 0
        1s @4 pick A5                          => h4 of @4: A5, 5000 until 901s
        1s @4 sell h4 5000 cash                => o2 completed: A5, 5000, captured 5000
        1s @5 pick B5                          => h5 of @5: B5, 3000 until 901s
        1s @5 exchange -2000 waive p3 o2 h5 A5 => o2 completed: B5, 5000, captured 5000
        1s org restart                         => restarted
        1s @6 pick B6                          => h6 of @6: B6, 3000 until 901s
        1s @6 ask exchange o2 h6 B5            => B6 5000; total 5000, difference 0
        1s @6 exchange 0 cash p4 o2 h6 B5      => o2 completed: B6, 5000, captured 5000
        1s @7 pick B7                          => h7 of @7: B7, 3000 until 901s
        1s @7 ask exchange o2 h7 B6            => B7 5000; total 5000, difference 0
    "#]]);
}

#[test]
fn voided_payment_keeps_the_reservation() {
    check(expect![[r#"
        1s org sale passthrough          => created 1
        1s @1 pick A1                    => h1 of @1: A1, 5000 until 901s
        1s @1 sell h1 5000 invoice=9000s => o1 pendingPayment until 9000s: A1, 5000
        2s org settle o1 cash p2 5000    => o1 completed: A1, 5000, captured 5000
        3s org voidsale o1 p3            => o1 pendingPayment until 9000s: A1, 5000
        3s org voidsale o1 p4            => o1 pendingPayment until 9000s: A1, 5000
        4s org settle o1 cash p5 5000    => o1 completed: A1, 5000, captured 5000
        4s org ask counter o1            => Sale Invoice 5000 x1, Sale Tender(Cash) 5000 x0, Void Tender(Cash) -5000 x0, Sale Tender(Cash) 5000 x0, voidable until 1804s
        1804s org voidsale o1 p6         => refused: the sale is too old to be voided: refund it instead
    "#]]);
}
