//! Hosted-page payments, asynchronous refunds, bank transfers and the ledger.

use super::*;
use expect_test::expect;

pub(super) fn text(transaction: &Transaction) -> String {
    let Transaction { kind, state, amount, begun_at, reference, charge, url, memo, .. } = transaction;
    let names: String =
        [reference, charge, url, memo].iter().filter(|it| !it.is_empty()).map(|it| format!(", {it}")).collect();
    format!("{kind:?} of {} since {} is {state:?}{names}", amount.amount, time(*begun_at))
}

impl World {
    /// Renders `asked`, the transactions due for polling, or `ledger`, all movements of money.
    pub(super) fn show_money(&self, what: &str) -> String {
        let all: Vec<String> = if what == "asked" {
            let filter = MoneyFilter { due_at: Some(self.shard.now()), ..MoneyFilter::default() };
            let ShardAnswer::MoneyDue(page) = self.shard.query(&ShardQuery::MoneyDue(filter)) else { panic!() };
            let of = |view: &MoneyView| if view.payment.is_some() { "payment" } else { "refund" };
            page.orders.iter().map(|view| format!("{} of o{}", of(view), view.order.order.counter())).collect()
        } else {
            let filter =
                LedgerFilter { organisation: OrganisationId(1), until: Timestamp(u64::MAX), ..Default::default() };
            let ShardAnswer::Ledger { lines, .. } = self.shard.query(&ShardQuery::Ledger(filter)) else { panic!() };
            lines
                .iter()
                .map(|it| format!("{} {} {:?} {}", time(it.at), it.payment_method, it.kind, it.amount.amount))
                .collect()
        };
        if all.is_empty() { "nothing".into() } else { all.join(", ") }
    }
}

#[test]
fn a_payment_keeps_its_start_and_its_first_reference() {
    check(expect![[r#"
        0s org sale passthrough                     => created 1
        1s ann hold A1 A2                           => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                             => o1 pendingPayment until 601s: A1 A2, 10000
        2s ann send o1 p1                           => Payment of 10000 since 2s is Open
        3s ann send o1 p1                           => Payment of 10000 since 2s is Open
        4s gw note o1 p1 as=cs_1 url=there look=60s => Payment of 10000 since 2s is Open, cs_1, there
        4s gw note o1 p1 as=cs_2 url=elsewhere      => Payment of 10000 since 2s is Open, cs_1, there
        5s gw giveup o1 p1                          => done
        5s ann send o1 p2                           => refused: another payment of the order is under way
        5s gw memo o1 p1 paid                       => Payment of 10000 since 2s is Open, cs_1, there, paid
        5s gw memo o1 p1 canceled                   => Payment of 10000 since 2s is Open, cs_1, there, paid
        6s org restart                              => restarted
        6s gw note o1 p1 as=cs_1 charge=pi_1        => Payment of 10000 since 2s is Open, cs_1, pi_1, there, paid
        6s gw pay o1 p1 ok 10000                    => o1 completed: A1 A2, 10000, captured 10000
        7s gw note o1 p1 as=cs_1 ended              => Payment of 10000 since 2s is Done, cs_1, pi_1, paid
        7s ann send o1 p1                           => p1 known, o1 completed: A1 A2, 10000, captured 10000
        7s org show ledger                          => 6s card Payment 10000
    "#]]);
}

#[test]
fn only_a_payment_without_a_provider_reference_can_be_reopened() {
    check(expect![[r#"
        0s org sale passthrough            => created 1
        1s ann hold A1 A2                  => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                    => o1 pendingPayment until 601s: A1 A2, 10000
        2s ann send o1 p1                  => Payment of 10000 since 2s is Open
        3s gw giveup o1 p1                 => done
        3s gw note o1 p1 as=cs_1 url=there => Payment of 10000 since 2s is Ended
        4s ann send o1 p1                  => Payment of 10000 since 4s is Open
        4s gw note o1 p1 as=cs_2 url=there => Payment of 10000 since 4s is Open, cs_2, there
        5s gw note o1 p1 as=cs_2 ended     => Payment of 10000 since 4s is Ended, cs_2
        6s ann send o1 p1                  => Payment of 10000 since 4s is Ended, cs_2
        6s org show underway               => nothing
        6s ann send o1 p2                  => Payment of 10000 since 6s is Open
    "#]]);
}

#[test]
fn one_gateway_polls_at_a_time() {
    check(expect![[r#"
        0s org sale passthrough      => created 1
        1s ann hold A1 A2            => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1              => o1 pendingPayment until 601s: A1 A2, 10000
        2s ann send o1 p1            => Payment of 10000 since 2s is Open
        2s org show asked            => payment of o1
        2s gw look o1 p1 30s         => done
        3s gw look o1 p1 40s         => refused: the resource is still in use
        29s org show asked           => nothing
        30s org show asked           => payment of o1
        30s gw look o1 p1 900s       => done
        31s gw pay o1 p1 ok 7        => o1 pendingPayment until 601s: A1 A2, 10000, captured 7, due 7
        31s org show asked           => refund of o1
        31s gw look o1 planned 900s  => done
        32s org show asked           => nothing
        32s gw repay o1 planned no 7 => o1 pendingPayment until 601s: A1 A2, 10000, captured 7, due 7
        37s org show asked           => refund of o1
    "#]]);
}

#[test]
fn payment_for_a_cancelled_order_or_closed_sale_is_refunded() {
    check(expect![[r#"
        0s org sale passthrough    => created 1
        1s ann hold A1 A2          => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1            => o1 pendingPayment until 601s: A1 A2, 10000
        2s ann cancel o1           => o1 canceled: A1 A2, 10000
        3s gw pay o1 p1 ok 10000   => o1 refundDue: A1 A2, 10000, captured 10000, due 10000
        3s gw repay o1 r2 ok 10000 => o1 refunded: A1 A2, 10000, captured 10000, refunded 10000
        4s gw pay o1 p3 ok 10000   => o1 refundDue: A1 A2, 10000, captured 20000, due 10000, refunded 10000
        5s bob hold A1             => h2 of bob: A1, 5000 until 305s
        5s bob order h2            => o2 pendingPayment until 605s: A1, 5000
        5s cat hold A2             => h3 of cat: A2, 5000 until 305s
        5s cat order h3            => o3 pendingPayment until 605s: A2, 5000
        605s gw pay o2 p1 ok 5000  => o2 completed: A1, 5000, captured 5000
        606s org close             => done
        607s gw pay o3 p1 ok 5000  => o3 refundDue: A2, 5000, captured 5000, due 5000
    "#]]);
}

#[test]
fn transfers_accumulate_and_statement_lines_are_deduplicated() {
    check(expect![[r#"
        0s org sale passthrough                => created 1
        1s ann hold A1 A2                      => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                        => o1 pendingPayment until 601s: A1 A2, 10000
        2s ann invoice o1                      => refused: method is out of bounds: this sale takes no transfers now
        2s org transfers 7 500000s             => done
        3s ann invoice o1                      => o1 pendingPayment until 500000s: A1 A2, 10000
        4s ann invoice o1                      => o1 pendingPayment until 500000s: A1 A2, 10000
        400000s org transfer o1 p1 4000 line=a => o1 pendingPayment until 500000s: A1 A2, 10000, captured 4000, due 4000
        400000s org transfer o1 p9 4000 line=a => p1 known, o1 pendingPayment until 500000s: A1 A2, 10000, captured 4000, due 4000
        400001s org transfer o1 p2 6500        => o1 completed: A1 A2, 10000, captured 10500, due 500
        400002s org transfer o1 p3 6500        => refused: the order is completed
        400002s org transfer o1 p4 6500 line=b => p2 known, o1 completed: A1 A2, 10000, captured 10500, due 500
        400003s org transfer o1 p4 6500 line=b => p2 known, o1 completed: A1 A2, 10000, captured 10500, due 500
        400004s org transfer o1 p5 6500 line=c => o1 completed: A1 A2, 10000, captured 17000, due 7000
        400005s org handback o1 r6 7000        => o1 completed: A1 A2, 10000, captured 17000, refunded 7000
        400005s org handback o1 r6 7000        => p6 known, o1 completed: A1 A2, 10000, captured 17000, refunded 7000
        400006s org show ledger                => 3s transfer Payment 4000, 3s transfer Payment 6500, 3s transfer Payment 6500, 4s cash Refund -7000
    "#]]);
}

#[test]
fn transfer_order_frees_capacity_and_refunds_partial_payment_on_expiry() {
    check(expect![[r#"
        0s org sale fifo room=1               => created 1
        0s org transfers 1 900000s            => done
        0s ann join                           => #1 called, place 1, 0 ahead, claim by 120s
        0s bob join                           => #2 waiting, place 2, 1 ahead, eta 1s
        1s ann claim                          => #1 shopping until 601s, place 1, 0 ahead
        1s ann hold A1                        => h1 of ann: A1, 5000 until 301s
        1s ann order h1                       => o1 pendingPayment until 601s: A1, 5000
        2s ann invoice o1                     => o1 pendingPayment until 86402s: A1, 5000
        3s bob claim                          => #2 shopping until 603s, place 2, 0 ahead
        3s bob leave                          => done
        4s org transfer o1 p1 1000 line=a     => o1 pendingPayment until 86402s: A1, 5000, captured 1000, due 1000
        122s org tick                         => done
        86402s org show o1                    => o1 refundDue: A1, 5000, captured 1000, due 1000
        86403s org transfer o1 p2 4000 line=b => o1 completed: A1, 5000, captured 5000
    "#]]);
}

#[test]
fn manual_refund_is_refused_while_a_provider_refund_is_pending() {
    check(expect![[r#"
        0s org sale passthrough                => created 1
        1s ann hold A1 A2                      => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                        => o1 pendingPayment until 601s: A1 A2, 10000
        2s ann send o1 p1                      => Payment of 10000 since 2s is Open
        2s gw pay o1 p1 ok 10000               => o1 completed: A1 A2, 10000, captured 10000
        3s org refund o1                       => o1 refundDue: , 10000, captured 10000, due 10000
        3s gw askback o1 planned 10001         => refused: at most 10000 can be refunded
        3s gw askback o1 planned 6000          => Refund of 6000 since 3s is Open
        4s gw askback o1 planned 10000         => Refund of 6000 since 3s is Open
        4s org handback o1 r5 10000            => refused: another payment of the order is under way
        5s gw repay o1 planned ok 6000         => o1 refundDue: , 10000, captured 10000, due 4000, refunded 6000
        6s gw askback o1 planned 4000          => Refund of 4000 since 6s is Open
        6s gw note o1 planned as=re_1 pending  => Refund of 4000 since 6s is Pending, re_1
        90000s org handback o1 r5 4000         => refused: another payment of the order is under way
        90000s gw note o1 planned as=re_1 open => Refund of 4000 since 6s is Open, re_1
        90000s org handback o1 r5 4000         => o1 refunded: , 10000, captured 10000, refunded 10000
        90001s org show asked                  => nothing
    "#]]);
}

#[test]
fn returned_money_has_its_own_ledger_entry() {
    check(expect![[r#"
        0s org sale passthrough        => created 1
        1s ann hold A1 A2              => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                => o1 pendingPayment until 601s: A1 A2, 10000
        2s ann send o1 p1              => Payment of 10000 since 2s is Open
        2s gw pay o1 p1 ok 10000       => o1 completed: A1 A2, 10000, captured 10000
        3s org return o1 700           => o1 completed: A1 A2, 10000, captured 10000, due 700
        4s org handback o1 r2 700      => o1 completed: A1 A2, 10000, captured 10000, refunded 700
        5s gw repay o1 r2 no 700       => o1 completed: A1 A2, 10000, captured 10000, due 700
        6s gw dispute o1 p1 d3 pending => Dispute of 500 since 6s is Pending, du_1
        7s gw dispute o1 p1 d3 ended   => Dispute of 500 since 6s is Ended, du_1
        8s gw dispute o1 p1 d3 done    => Dispute of 500 since 6s is Ended, du_1
        9s org show ledger             => 2s card Payment 10000, 4s cash Refund -700, 5s cash Refund 700, 6s card Dispute -500, 7s card Dispute 500
        9s gw askback o1 planned 700   => Refund of 700 since 9s is Open
        9s gw note o1 planned ended    => Refund of 700 since 9s is Ended
        9s org handback o1 r4 700      => o1 completed: A1 A2, 10000, captured 10000, refunded 700
    "#]]);
}

#[test]
fn stale_report_does_not_complete_a_failed_refund() {
    let mut world = World::new();
    let lines = "0s org sale passthrough; 1s ann hold A1; 1s ann order h1; 2s gw pay o1 p1 ok 7; \
                 3s gw askback o1 planned 7";
    lines.split("; ").for_each(|line| assert!(!world.run(line).starts_with("refused"), "{line}"));
    let refund = world.shard.due_refunds.get(1).unwrap().refund.0;
    world.run(&format!("4s gw repay o1 r{refund} no 7"));
    assert!(world.run(&format!("5s gw repay o1 r{refund} ok 7")).ends_with("captured 7, due 7"));
}

/// The raise from level 1 plans a refund without an event, so the next refund of that amount gets the same id.
#[test]
fn refund_stays_in_the_ledger_when_its_id_is_reused_in_another_currency() {
    let mut world = World::at_level_1(Bounds::PRODUCTION);
    let order = OrderId::new(GROUP, 1);
    let lines = "0s org sale passthrough; 1s ann hold A1; 1s ann order h1; 2s ann pay o1 p1 ok 5000 USD; \
                 3s ann pay o1 p2 ok 5000; 4s ann pay o1 p3 ok 5000";
    for line in lines.split("; ") {
        world.run(line);
    }
    world.run(&format!("4s org raise {LEVEL_MAX}"));
    let DueRefund { refund, amount, .. } = *world.shard.due_refunds.get(1).unwrap();
    let returned = RecordRefund { order, refund, outcome: PaymentOutcome::Succeeded, amount };
    world.apply(5_000, None, ShardCommand::RecordRefund(returned));
    let before = world.show_money("ledger");
    assert!(before.contains("Refund -5000"), "{before}");

    let amount = Money { currency: Currency(*b"USD"), ..amount };
    let opened = OpenRefund { order, refund, of: None, payment_method: "card".into(), amount };
    assert!(world.apply(6_000, None, ShardCommand::OpenRefund(opened)).ends_with("is Open"));
    assert_eq!(world.show_money("ledger"), before);
}

#[test]
fn transfer_after_the_entry_day_is_due_for_a_refund() {
    check(expect![[r#"
        0s org sale passthrough      => created 1
        0s org apply 1 day=100       => applied except []
        1s ann hold A1               => h1 of ann: A1, 5000 until 301s
        1s ann order h1              => o1 pendingPayment until 601s: A1, 5000
        101s org transfer o1 p1 5000 => o1 refundDue: A1, 5000, captured 5000, due 5000
        101s org show counts         => front 0/0/0/8, back 8/0/0/0, floor 10/0/0/0
    "#]]);
}

#[test]
fn late_payment_does_not_rebook_a_day_that_is_over() {
    check(expect![[r#"
        0s org sale passthrough    => created 1
        0s org apply 1 day=100     => applied except []
        1s ann hold A1             => h1 of ann: A1, 5000 until 301s
        1s ann order h1            => o1 pendingPayment until 601s: A1, 5000
        700s ann pay o1 p1 ok 5000 => o1 refundDue: A1, 5000, captured 5000, due 5000
    "#]]);
}

#[test]
fn guest_who_came_in_still_owes_a_recalled_transfer() {
    check(expect![[r#"
        0s org sale passthrough      => created 1
        0s org apply 1 day=100       => applied except []
        1s ann hold A1               => h1 of ann: A1, 5000 until 301s
        1s ann order h1              => o1 pendingPayment until 601s: A1, 5000
        1s org transfer o1 p1 5000   => o1 completed: A1, 5000, captured 5000
        99s north scan o1 A1 n1      => Valid
        101s org settle o1 recall p1 => o1 pendingPayment until 900s: A1, 5000
        102s org transfer o1 p2 5000 => o1 completed: A1, 5000, captured 5000
    "#]]);
}
