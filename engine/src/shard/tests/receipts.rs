//! Receipts, credit notes and invoice addresses, and the stored rows of the whole box office.

use super::commands::{apply_request, base_state, cases, script};
use super::*;
use crate::testing::golden;
use crate::testing::golden::row_line;
use expect_test::expect;

#[test]
fn credit_notes_return_exactly_the_tax_of_the_receipts() {
    check(expect![[r#"
        0s org sale passthrough                => created 1
        0s org types v0 Child:2500,-,-:tax7000 => done
        0s org tax 19000                       => done
        1s ann hold A1 A2 A3                   => h1 of ann: A1 A2 A3, 15000 until 301s
        1s ann checkout h1 12500 A3=1          => o1 pendingPayment until 601s: A1 A2 A3, 12500
        1s org ask receipts o1                 => nothing
        1s ann pay o1 p1 ok 12500              => o1 completed: A1 A2 A3, 12500, captured 12500
        1s ann pay o1 p2 ok 12500              => o1 completed: A1 A2 A3, 12500, captured 25000, due 12500
        2s org tax 20000 S                     => done
        2s org refund o1 A1                    => o1 completed: A2 A3, 12500, captured 25000, due 17500
        3s org return o1 1000                  => o1 completed: A2 A3, 12500, captured 25000, due 18500
        4s org calloff Storm                   => done
        4s org ask receipts o1                 => R-7-1-00001: 2500 with 164 at 7000, 10000 with 1597 at 19000; R-7-1-00002 for R-7-1-00001: -5000 with -799 at 19000; R-7-1-00003 for R-7-1-00001: -333 with -22 at 7000, -667 with -106 at 19000; R-7-1-00004 for R-7-1-00001: -2167 with -142 at 7000, -4333 with -692 at 19000
        4s org ask breakdown                   => counter: 0 for 0, tax 0 at 7000, tax 0 at 19000
    "#]]);
}

#[test]
fn numbers_have_no_gaps_across_sales_voids_and_exchanges() {
    check(expect![[r#"
        0s org sale passthrough              => created 1
        0s org tax 19000                     => done
        1s @1 pick A1                        => h1 of @1: A1, 5000 until 901s
        1s @1 sell h1 5000 cash              => o1 completed: A1, 5000, captured 5000
        1s @2 pick A2                        => h2 of @2: A2, 5000 until 901s
        1s @2 sell h2 5000 free              => o2 completed: A2, 0
        1s @3 pick B1                        => h3 of @3: B1, 3000 until 901s
        1s @3 sell h3 3000 card              => o3 completed: B1, 3000, captured 3000
        2s org voidsale o1 r2                => o1 refunded: , 5000, captured 5000, refunded 5000
        2s org restart                       => restarted
        3s @4 pick A1                        => h4 of @4: A1, 5000 until 903s
        3s @4 exchange 2000 cash p2 o3 h4 B1 => o3 completed: A1, 3000, captured 5000
        3s org ask receipts o1               => R-7-1-00001: 5000 with 798 at 19000; R-7-1-00003 for R-7-1-00001: -5000 with -798 at 19000
        3s org ask receipts o2               => nothing
        3s org ask receipts o3               => R-7-1-00002: 3000 with 479 at 19000; R-7-1-00004 for R-7-1-00002: -3000 with -479 at 19000; R-7-1-00005: 5000 with 798 at 19000
    "#]]);
}

#[test]
fn money_from_before_the_tax_terms_gets_no_documents_but_a_surcharge_does() {
    check(expect![[r#"
        0s org sale passthrough              => created 1
        1s @1 pick B1 B2                     => h1 of @1: B1 B2, 6000 until 901s
        1s @1 sell h1 6000 cash              => o1 completed: B1 B2, 6000, captured 6000
        2s org tax 19000                     => done
        2s org bill o1 Acme                  => refused: the order is completed
        2s @2 pick A1                        => h2 of @2: A1, 5000 until 902s
        2s @2 exchange 2000 cash p2 o1 h2 B1 => o1 completed: A1 B2, 6000, captured 8000
        3s org refund o1 B2                  => o1 completed: A1, 6000, captured 8000, due 3000
        3s org ask receipts o1               => R-7-1-00001: 2000 with 319 at 19000
    "#]]);
}

#[test]
fn reversed_transfer_is_credited_and_the_next_gets_a_new_receipt() {
    check(expect![[r#"
        0s org sale passthrough                  => created 1
        0s org tax 19000                         => done
        0s org promo TEN 10%                     => done
        1s @1 pick A1                            => h1 of @1: A1, 5000 until 901s
        1s @1 sell h1 4500 invoice=900s code=TEN => o1 pendingPayment until 900s: A1, 4500
        2s org transfer o1 p2 4500               => o1 completed: A1, 4500, captured 4500
        3s org reverse o1 p2 900s                => o1 pendingPayment until 900s: A1, 4500
        3s org ask codes                         => TEN used 1
        4s org transfer o1 p3 4500               => o1 completed: A1, 4500, captured 4500
        5s @2 pick B1                            => h2 of @2: B1, 3000 until 905s
        5s @2 exchange -1800 refund p4 o1 h2 A1  => o1 completed: B1, 4500, captured 4500, due 1800
        6s org reverse o1 p3 900s                => o1 pendingPayment until 900s: B1, 2700
        6s org ask receipts o1                   => R-7-1-00001: 4500 with 718 at 19000; R-7-1-00002 for R-7-1-00001: -4500 with -718 at 19000; R-7-1-00003: 4500 with 718 at 19000; R-7-1-00004 for R-7-1-00003: -4500 with -718 at 19000; R-7-1-00005: 2700 with 431 at 19000; R-7-1-00006 for R-7-1-00005: -2700 with -431 at 19000
    "#]]);
}

#[test]
fn erasure_keeps_only_the_addresses_that_an_invoice_shows() {
    check(expect![[r#"
        0s org sale passthrough             => created 1
        0s org tax 19000                    => done
        1s ann hold A1                      => h1 of ann: A1, 5000 until 301s
        1s ann order h1                     => o1 pendingPayment until 601s: A1, 5000
        1s ann bill o1 Acne                 => done
        1s ann bill o1 Acme                 => done
        1s ann pay o1 p1 ok 5000            => o1 completed: A1, 5000, captured 5000
        1s ann bill o1 Acme-Ltd             => done
        2s ann hold A2                      => h2 of ann: A2, 5000 until 302s
        2s ann order h2                     => o2 pendingPayment until 602s: A2, 5000
        2s ann bill o2 Acme                 => done
        2s ann cancel o2                    => o2 canceled: A2, 5000
        2s @1 pick A3                       => h3 of @1: A3, 5000 until 902s
        2s @1 sell h3 5000 free             => o3 completed: A3, 0
        2s org ask counter o3               => Sale Complimentary 0 x1, press, voidable until 1802s
        3s org people erase ann@example.org => 2 changed
        3s org people forget all            => 3 changed
        3s org ask receipts o1              => R-7-1-00001: 5000 with 798 at 19000; R-7-1-00002 for R-7-1-00001: -5000 with -798 at 19000; R-7-1-00003 for R-7-1-00001: 5000 with 798 at 19000; to Acme-Ltd, corrected 1 times
        3s org ask receipts o2              => nothing
        3s org ask counter o3               => Sale Complimentary 0 x1, voidable until 1802s
        347846400s org ask receipts o1      => R-7-1-00001: 5000 with 798 at 19000; R-7-1-00002 for R-7-1-00001: -5000 with -798 at 19000; R-7-1-00003 for R-7-1-00001: 5000 with 798 at 19000; to Acme-Ltd, corrected 1 times
        347846401s org ask receipts o1      => R-7-1-00001: 5000 with 798 at 19000; R-7-1-00002 for R-7-1-00001: -5000 with -798 at 19000; R-7-1-00003 for R-7-1-00001: 5000 with 798 at 19000
    "#]]);
}

#[test]
fn name_on_an_order_without_an_address_is_erased_while_a_refund_is_due() {
    check(expect![[r#"
        0s org sale passthrough  => created 1
        1s @1 pick A1            => h1 of @1: A1, 5000 until 901s
        1s @1 sell h1 5000 cash  => o1 completed: A1, 5000, captured 5000
        1s org rename o1 Ann     => o1 completed: A1, 5000, captured 5000
        2s org refund o1         => o1 refundDue: , 5000, captured 5000, due 5000
        2s org find Ann          => o1 of Ann, erased@invalid
        3s org people forget all => 1 changed
        3s org find erased       => o1 of erased@invalid
    "#]]);
}

#[test]
fn refunds_that_keep_the_tickets_stop_at_the_bound_on_receipts() {
    let mut world = World { is_checked: false, ..World::new() };
    script(&mut world, "0s org sale passthrough; 0s org tax 19000; 1s @1 pick A1");
    script(&mut world, "1s @1 sell h1 5000 cash; 1s org repeat 99 return o1 1");
    assert!(world.run("1s org return o1 1").contains("receipts of the order"));
    script(&mut world, "1s org refund o1");
    world.check_storage();
}

/// A showtime with a row in every table of the box office.
fn busy_box_office() -> World {
    fill_box_office(World::new(), 1_350)
}

/// The exchange pays out `difference`, which depends on the level.
fn fill_box_office(mut world: World, difference: i64) -> World {
    script(
        &mut world,
        "0s org sale passthrough; 0s org types v0 Child:2500,1500,-:max2:tax7000; \
         0s org promo TEN 10% uses=5 until=90s; 0s org tax 19000; 0s org block A1 via=press; 1s @1 pick A1 A2; \
         1s @1 sell h1 6750 cash A2=1 code=TEN; 2s org bill o1 Acme; 3s @2 pick floor x1",
    );
    script(&mut world, &format!("3s @2 exchange -{difference} card p2 o1 h2 A2"));
    script(&mut world, "4s @3 pick B1; 4s @3 sell h3 3000 free");
    world
}

fn is_of_box_office(row: &Row) -> bool {
    row.key[0] == 0x61 || (0xa0..=0xa6).contains(&row.key[0])
}

#[test]
fn restore_begins_a_new_series() {
    let mut world = busy_box_office();
    let from = world.shard.last_sequence() + 1;
    let rows = world.shard.rows().into_iter().map(|row| begin_history(row, from).unwrap());
    world = World { shard: load(Bounds::PRODUCTION, rows).unwrap(), is_checked: false, ..World::new() };
    script(&mut world, "255s org refund o1 A1; 256s org restart; 300s org refund o1");
    world.shard.audit().unwrap();
    let issued = world.shard.receipts.of(OrderId::new(GROUP, 1));
    let numbers: Vec<_> = issued[4..].iter().map(|it| (it.series, it.number.as_str())).collect();
    assert_eq!(numbers, [(0, "R-7-1-00005"), (1, "R-7-1-RFF-00001"), (1, "R-7-1-RFF-00002")]);
}

#[test]
fn encoding_matches_level_4() {
    let mut world = World::at_level_1(Bounds::PRODUCTION);
    script(&mut world, "0s org raise 4");
    let rows: Vec<Row> = fill_box_office(world, 1_500).shard.rows().into_iter().filter(is_of_box_office).collect();
    assert_eq!(rows.len(), 8, "every table needs a row");
    let fixture = include_str!("../../../tests/fixtures/shard-box-office-v4.txt");
    golden::check("shard-box-office-v4.txt", fixture, &rows.iter().map(row_line).collect::<Vec<_>>());
}

#[test]
fn missing_and_orphaned_rows_fail_to_load() {
    let rows = busy_box_office().shard.rows();
    for row in rows.iter().filter(|row| is_of_box_office(row)) {
        assert!(load(Bounds::PRODUCTION, [row.clone()]).is_err(), "table {:x} loads on its own", row.key[0]);
        // Nothing refers to an invoice's address or to the counter's entries.
        let is_needed = ![0xa4, 0xa6].contains(&row.key[0]);
        let others = rows.iter().filter(|other| *other != row).cloned();
        assert_eq!(load(Bounds::PRODUCTION, others).is_err(), is_needed, "without table {:x}", row.key[0]);
    }
}

#[test]
fn audit_detects_wrong_receipts() {
    let rows = busy_box_office().shard.rows();
    let corruptions: [fn(&mut Vec<TaxReceipt>); 6] = [
        |all| all[1].sequence = 1,
        |all| all[2].sequence = 4,
        |all| all[0].taxes[0].tax += 1,
        |all| all[0].lines[0].gross += 1,
        |all| all[0].terms_version = 1,
        |all| drop(all.pop()),
    ];
    for (index, corrupt) in corruptions.into_iter().enumerate() {
        let mut shard = load(Bounds::PRODUCTION, rows.clone()).unwrap();
        corrupt(shard.receipts.issued.get_mut(1).unwrap());
        assert!(load(Bounds::PRODUCTION, shard.rows()).is_err(), "corruption {index}");
    }
}

#[test]
fn corrupt_rows_never_panic() {
    let rows = busy_box_office().shard.rows();
    for index in (0..rows.len()).filter(|&index| is_of_box_office(&rows[index])) {
        for byte in 0..rows[index].value.len() {
            for corrupt in [0, 1, 7, 249, rows[index].value[byte] ^ 1] {
                let mut corrupted = rows.clone();
                corrupted[index].value[byte] = corrupt;
                // Corruption that still loads is detected by the storage layer's per-row checksum.
                let _ = load(Bounds::PRODUCTION, corrupted);
            }
        }
    }
}

/// The golden samples of these commands are all refused, so this mutates the valid cases instead.
#[test]
fn mutated_commands_keep_the_invariants() {
    let first =
        crate::testing::precedence::variants::<ShardCommand>().iter().position(|name| *name == "SetTicketTypes");
    for case in cases().into_iter().filter(|it| Some(usize::from(codec::encode(&it.command)[0])) >= first).take(10) {
        let mut world = base_state();
        let bytes = codec::encode(&case.command);
        (case.prepare)(&mut world);
        let rows = world.shard.rows();
        for (position, byte) in (1..bytes.len()).flat_map(|at| [0, 1, 2, 0xfa, bytes[at] ^ 1].map(|it| (at, it))) {
            let mutated = [&bytes[..position], &[byte], &bytes[position + 1..]].concat();
            let Ok(command) = codec::decode(&mutated) else { continue };
            world.shard = load(Bounds::SMALL, rows.clone()).unwrap();
            let before = world.shard.digest();
            let result = apply_request(&mut world, None, command);
            world.shard.audit().unwrap();
            assert!(result.is_ok() || world.shard.digest() == before, "{result:?} changed the state");
        }
    }
}
