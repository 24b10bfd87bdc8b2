//! Counter-entries, transfer deadlines and refunds that wait for staff.

use super::*;
use expect_test::expect;

impl World {
    /// Renders the `fingerprint` or `memos` of the first order, or the `problems` reported since the last call.
    pub(super) fn show_corrections(&mut self, what: &str) -> String {
        let view = self.shard.money_view(self.shard.orders.get(1).unwrap());
        match what {
            "fingerprint" => view.fingerprint().to_string(),
            "memos" => list(view.payment_history.transactions.iter().map(|it| format!("[{}]", it.memo)), " "),
            _ => {
                let records = self.shard.events(self.seen + 1, 1_000).unwrap();
                self.seen = self.shard.last_sequence();
                let words = ["deadline.", "reminder", "reversed", "reopened", "withdraw", "attention"];
                let kinds = records.into_iter().map(|record| record.event.kind().to_owned());
                list(kinds.filter(|kind| words.iter().any(|word| kind.contains(word))), ", ")
            }
        }
    }
}

#[test]
fn reversed_transfer_reopens_the_order_and_keeps_its_seats() {
    check(expect![[r#"
        0s org sale passthrough           => created 1
        1s ann hold A1 A2                 => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                   => o1 pendingPayment until 601s: A1 A2, 10000
        2s org transfer o1 p1 4000 line=x => o1 pendingPayment until 601s: A1 A2, 10000, captured 4000, due 4000
        3s org transfer o1 p2 6000 line=y => o1 completed: A1 A2, 10000, captured 10000
        4s org reverse o1 p2 900s         => o1 pendingPayment until 900s: A1 A2, 10000, captured 4000, due 4000
        4s org reverse o1 p2 900s         => p2 known, o1 pendingPayment until 900s: A1 A2, 10000, captured 4000, due 4000
        4s org show problems              => payments.reversed, orders.reopened
        5s bob hold A1                    => refused: A1 not available
        5s org restart                    => restarted
        6s org transfer o1 p2 6000 line=y => p2 known, o1 pendingPayment until 900s: A1 A2, 10000, captured 4000, due 4000
        6s gw pay o1 p2 ok 6000           => p2 known, o1 pendingPayment until 900s: A1 A2, 10000, captured 4000, due 4000
        7s org transfer o1 p3 6000 line=y => o1 completed: A1 A2, 10000, captured 10000
        8s org reverse o1 p1              => o1 pendingPayment until 8s: A1 A2, 10000, captured 6000, due 6000
        9s org reverse o1 p3              => o1 expired: A1 A2, 10000
        9s bob hold A1                    => h2 of bob: A1, 5000 until 309s
        9s org show ledger                => 2s transfer Payment 4000, 2s transfer Payment -4000, 3s transfer Payment 6000, 3s transfer Payment -6000, 3s transfer Payment 6000, 3s transfer Payment -6000
    "#]]);
}

#[test]
fn money_that_was_paid_back_cannot_be_reversed() {
    check(expect![[r#"
        0s org sale passthrough     => created 1
        1s ann hold A1 A2           => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1             => o1 pendingPayment until 601s: A1 A2, 10000
        2s org transfer o1 p1 10000 => o1 completed: A1 A2, 10000, captured 10000
        3s org refund o1 A1         => o1 completed: A2, 10000, captured 10000, due 5000
        4s org handback o1 r2 5000  => o1 completed: A2, 10000, captured 10000, refunded 5000
        5s org reverse o1 p1 900s   => refused: at most 5000 can be refunded
        6s org reverse o1 r2        => o1 completed: A2, 10000, captured 10000, due 5000
        7s org reverse o1 p1 900s   => o1 pendingPayment until 900s: A2, 5000
        7s org show problems        => payments.reversed, payments.reversed, orders.reopened
        8s bob hold A1 A2           => refused: A2 not available
        8s org show ledger          => 2s transfer Payment 10000, 2s transfer Payment -10000, 4s cash Refund -5000, 6s cash Refund 5000
    "#]]);
}

#[test]
fn provider_payment_cannot_be_reversed() {
    check(expect![[r#"
        0s org sale passthrough => created 1
        1s ann hold A1          => h1 of ann: A1, 5000 until 301s
        1s ann order h1         => o1 pendingPayment until 601s: A1, 5000
        2s ann send o1 p1       => Payment of 5000 since 2s is Open
        2s gw pay o1 p1 ok 5000 => o1 completed: A1, 5000, captured 5000
        3s org reverse o1 p1    => refused: id is out of bounds: only a bank transfer or a manual refund can be reversed
    "#]]);
}

#[test]
fn reminder_follows_the_transfer_deadline() {
    check(expect![[r#"
        0s org sale passthrough        => created 1
        0s org transfers 1 900000s     => done
        1s ann hold A1                 => h1 of ann: A1, 5000 until 301s
        1s ann order h1                => o1 pendingPayment until 601s: A1, 5000
        1s org deadline o1 700000s     => refused: the order is pendingPayment
        2s ann invoiceuntil o1 700000s => o1 pendingPayment until 700000s: A1, 5000
        3s org deadline o1 500000s     => o1 pendingPayment until 500000s: A1, 5000
        3s org show problems           => orders.transfer.deadline.changed
        4s org restart                 => restarted
        327199s org tick               => done
        327199s org show problems      => nothing
        327200s org tick               => done
        327200s org show problems      => orders.transfer.reminder.due
        327201s org deadline o1 1s     => o1 pendingPayment until 327201s: A1, 5000
        327201s org show o1            => o1 expired: A1, 5000
    "#]]);
}

#[test]
fn parked_refund_is_polled_again_when_the_dispute_ends() {
    check(expect![[r#"
        0s org sale passthrough                 => created 1
        1s ann hold A1                          => h1 of ann: A1, 5000 until 301s
        1s ann order h1                         => o1 pendingPayment until 601s: A1, 5000
        2s ann send o1 p1                       => Payment of 5000 since 2s is Open
        2s gw pay o1 p1 ok 5000                 => o1 completed: A1, 5000, captured 5000
        3s gw dispute o1 p1 p2 pending          => Dispute of 500 since 3s is Pending, du_1
        3s gw dispute o1 p1 p2 pending          => Dispute of 500 since 3s is Pending, du_1
        4s org refund o1                        => o1 refundDue: , 5000, captured 5000, due 5000
        4s gw show fingerprint                  => 1290573080692901270
        4s gw parkrefund o1 1                   => refused: the resource is still in use
        4s gw parkrefund o1 1290573080692901270 => done
        5s org restart                          => restarted
        5s gw show asked                        => nothing
        6s gw dispute o1 p1 p2 ended            => Dispute of 500 since 3s is Ended, du_1
        6s gw show asked                        => refund of o1
        6s gw parkrefund o1 1290573080692901270 => refused: the resource is still in use
        6s org show problems                    => payments.withdrawal.changed, payments.withdrawal.changed
    "#]]);
}

#[test]
fn erasure_removes_the_payer_from_a_transfer() {
    check(expect![[r#"
        0s org sale passthrough             => created 1
        1s ann hold A1                      => h1 of ann: A1, 5000 until 301s
        1s ann order h1                     => o1 pendingPayment until 601s: A1, 5000
        2s org transfer o1 p1 5000 line=x   => o1 completed: A1, 5000, captured 5000
        2s org show memos                   => [some text]
        3s org people erase ann@example.org => 1 changed
        3s org show memos                   => []
    "#]]);
}

#[test]
fn erased_order_stores_no_memo() {
    check(expect![[r#"
        0s org sale passthrough             => created 1
        1s ann hold A1                      => h1 of ann: A1, 5000 until 301s
        1s ann order h1                     => o1 pendingPayment until 601s: A1, 5000
        2s org transfer o1 p1 5000 line=x   => o1 completed: A1, 5000, captured 5000
        3s org people erase ann@example.org => 1 changed
        4s org reverse o1 p1 900s           => o1 pendingPayment until 900s: A1, 5000
        5s org transfer o1 p2 5000 line=y   => o1 completed: A1, 5000, captured 5000
        5s org show memos                   => [] []
    "#]]);
}

#[test]
fn retention_erases_a_memo_that_an_erasure_left_below_level_4() {
    check(expect![[r#"
        0s org raise 3                      => done
        0s org sale passthrough             => created 1
        1s ann hold A1                      => h1 of ann: A1, 5000 until 301s
        1s ann order h1                     => o1 pendingPayment until 601s: A1, 5000
        2s org transfer o1 p1 5000 line=x   => o1 completed: A1, 5000, captured 5000
        3s org people erase ann@example.org => 1 changed
        3s org show memos                   => [some text]
        4s org raise 4                      => done
        4s org people forget all            => 1 changed
        4s org show memos                   => []
    "#]]);
}
