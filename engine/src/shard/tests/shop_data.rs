//! External references, return URLs, the list of changed orders, and the events that shops follow.

use super::commands::script;
use super::*;
use crate::testing::golden;
use crate::testing::golden::row_line;
use expect_test::expect;

fn changes(world: &World, after: ChangePosition) -> Option<Vec<(ChangePosition, u64)>> {
    let query = ShardQuery::OrderChanges { organisation: OrganisationId(1), after, limit: 100 };
    let ShardAnswer::OrderChanges(page) = world.shard.query(&query) else { panic!() };
    Some(page?.orders.into_iter().map(|(position, bought)| (position, bought.order.order.counter())).collect())
}

fn changed_since(world: &World, millis: u64) -> Vec<u64> {
    let listed = changes(world, ChangePosition { at: Timestamp(millis), number: 0 }).unwrap();
    listed.into_iter().map(|(_, counter)| counter).collect()
}

#[test]
fn reference_and_return_url_are_stored() {
    check(expect![[r#"
        0s org sale passthrough                        => created 1
        1s ann hold A1                                 => h1 of ann: A1, 5000 until 301s
        1s ann shop-order h1 cart-7                    => o1 pendingPayment until 601s: A1, 5000
        1s ann return-url o1 https://shop.example/done => done
        1s ann return-url o2 https://shop.example/done => refused: there is no such order
        1s org restart                                 => restarted
        1s org find cart-7                             => o1 of a@b.example
    "#]]);
}

#[test]
fn events_report_changed_buyers_voided_passes_and_full_refunds() {
    check(expect![[r#"
        0s org sale passthrough    => created 1
        1s ann hold A1 A2          => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1            => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000  => o1 completed: A1 A2, 10000, captured 10000
        1s org show events         => showtimes.created queue.opened inventory.hold.created orders.created payments.succeeded inventory.seats.purchased orders.completed
        2s org rename o1 Ann Byrne => o1 completed: A1 A2, 10000, captured 10000
        2s org rename o1 Ann Byrne => o1 completed: A1 A2, 10000, captured 10000
        2s org show events         => orders.buyer.changed
        3s org refund o1 A1        => o1 completed: A2, 10000, captured 10000, due 5000
        3s org repay o1 p2 ok 5000 => o1 completed: A2, 10000, captured 10000, refunded 5000
        3s org show events         => passes.voided inventory.seats.released payments.refund.due payments.refunded
        4s org refund o1           => o1 refundDue: , 10000, captured 10000, due 5000, refunded 5000
        4s org repay o1 p3 ok 5000 => o1 refunded: , 10000, captured 10000, refunded 10000
        4s org show events         => passes.voided inventory.seats.released payments.refund.due payments.refunded orders.refunded
    "#]]);
}

#[test]
fn change_in_the_same_millisecond_follows_the_cursor() {
    let mut world = World::new();
    script(&mut world, "0s org sale passthrough; 1s ann hold A1; 1s ann order h1; 1s bob hold B1");
    script(&mut world, "1s bob order h2");
    let cursor = changes(&world, ChangePosition::default()).unwrap()[1].0;
    assert_eq!(changes(&world, cursor), Some(Vec::new()));

    script(&mut world, "1s org restart; 1s ann pay o1 p1 ok 5000");
    assert!(matches!(changes(&world, cursor).unwrap()[..], [(_, 1)]));
}

#[test]
fn orders_from_before_level_4_count_as_changed_until_then() {
    let mut world = World::at_level_1(Bounds::PRODUCTION);
    script(&mut world, "0s org raise 3; 0s org sale passthrough; 1s ann hold A1; 1s ann order h1; 1s bob hold B1");
    script(&mut world, "1s bob order h2");
    assert_eq!(changes(&world, ChangePosition::default()), None);

    script(&mut world, "5s org raise 4; 7s ann pay o1 p1 ok 5000");
    assert_eq!(changed_since(&world, 5_000), [2, 1]);
    assert_eq!(changed_since(&world, 7_000), [1]);
    assert_eq!(changed_since(&world, 7_001), [0; 0]);
}

#[test]
fn listing_reads_only_the_changed_orders() {
    let mut world = World { is_checked: false, ..World::new() };
    script(&mut world, "0s org sale passthrough");
    for number in 1..=200 {
        script(&mut world, &format!("1s u{number} hold A1; 1s u{number} order h{number}"));
        script(&mut world, &format!("1s u{number} cancel o{number}"));
    }
    script(&mut world, "2s org rename o7 Ann");
    crate::storage::table::READS.set(0);
    assert_eq!(changed_since(&world, 2_000), [7]);
    assert!(crate::storage::table::READS.get() < 10, "{} reads", crate::storage::table::READS.get());
}

#[test]
fn encoding_matches_level_4() {
    let mut world = World::at_level_1(Bounds::PRODUCTION);
    script(
        &mut world,
        "0s org sale passthrough; 1s ann hold A1; 1s ann order h1; 2s org raise 4; 3s bob hold B1; \
         3s bob shop-order h2 cart-7; 3s bob return-url o2 https://shop.example/",
    );
    let rows: Vec<Row> = world.shard.rows().into_iter().filter(|row| (0x78..=0x7a).contains(&row.key[0])).collect();
    assert_eq!(rows.len(), 3, "every table needs a row");
    let fixture = include_str!("../../../tests/fixtures/shard-shops-v4.txt");
    golden::check("shard-shops-v4.txt", fixture, &rows.iter().map(row_line).collect::<Vec<_>>());
}
