//! Presence and head counts.

use super::commands::script;
use super::*;
use crate::testing::rng::SeededRng;
use expect_test::expect;

fn paid_order() -> World {
    let mut world = World { is_checked: false, ..World::with_bounds(Bounds::SMALL) };
    script(&mut world, "0s org sale passthrough; 1s ann hold A1; 1s ann order h1; 1s ann pay o1 p1 ok 5000");
    world
}

#[test]
fn counts_do_not_depend_on_which_door_syncs_first() {
    for seed in 0..200 {
        let mut dice = SeededRng::new(seed);
        let mut doors = [const { Vec::new() }; 3];
        for nonce in 1..=10 {
            let door = dice.below(3) as usize;
            let action = dice.pick(&["", "out"]);
            let at = 10 + nonce / 2;
            let code = format!("o1 A1 n{nonce} gen={}", dice.pick(&[1, 1, 1, 2]));
            doors[door].push(format!("99s door{door} scan {code} {action} offline={at}s"));
            if action.is_empty() && dice.one_in(5) {
                doors[door].push(format!("99s door{door} scan o1 A1 n{} undo of=n{nonce} offline={at}s", nonce + 50));
            }
        }
        let online = dice.pick(&["", "12s main scan o1 A1 n99", "12s main scan o1 A1 n99 out"]);
        let synced = |order: [usize; 3]| {
            let mut world = paid_order();
            script(&mut world, online);
            order.iter().for_each(|&door| script(&mut world, &doors[door].join(";")));
            world.shard.audit().unwrap();
            let mut arrivals = world.shard.arrivals(showtime_id()).unwrap();
            arrivals.doors.sort_by(|one, other| one.door.cmp(&other.door));
            (arrivals, world.shard.order_lines(OrderId::new(GROUP, 1)))
        };
        for order in [[0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]] {
            assert_eq!(synced(order), synced([0, 1, 2]), "{order:?} of {doors:#?}");
        }
    }
}

#[test]
fn many_scans_of_one_pass_keep_it_used_and_its_row_small() {
    let mut world = paid_order();
    for nonce in 1..=100 {
        assert_eq!(world.run(&format!("9s north scan o1 A1 n{nonce}")), "Valid");
        assert_eq!(world.run(&format!("9s north scan o1 A1 n{nonce} out")), "Valid");
    }
    assert_eq!(world.run("9s org show arrivals"), "1 of 1, 0 inside; north +100 -100 !0");
    script(&mut world, "10s north scan o1 A1 n200; 20s repeat 100 south scan o1 A1 n30{} gen=2 offline=15s");
    assert_eq!(world.run("21s north scan o1 A1 n201"), "AlreadyUsed at north 10s");
    assert!(world.shard.rows().iter().any(|row| row.key[0] == 0xb1 && row.value.len() < 1_000));
    world.shard.audit().unwrap();
}

#[test]
fn late_exit_counts_at_its_own_time() {
    check(expect![[r#"
        0s org sale passthrough                 => created 1
        1s ann hold A1 A2                       => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                         => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000               => o1 completed: A1 A2, 10000, captured 10000
        30s south scan o1 A1 n1 out offline=20s => NotInside
        30s north scan o1 A1 n2 offline=10s     => Valid
        31s north scan o1 A1 n3                 => Valid
        32s south scan o1 A1 n4 out offline=25s => NotInside
        33s north scan o1 A1 n5                 => AlreadyUsed at north 31s
        33s org show arrivals                   => 1 of 2, 1 inside; south +0 -1 !0, north +2 -0 !0
    "#]]);
}

#[test]
fn guest_with_a_void_pass_counts_and_keeps_the_seat_off_sale() {
    check(expect![[r#"
        0s org sale passthrough           => created 1
        1s ann hold A1 A2                 => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                   => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000         => o1 completed: A1 A2, 10000, captured 10000
        2s north scan o1 A1 n1            => Valid
        3s org refund o1                  => o1 refundDue: , 10000, captured 10000, due 10000
        4s bob hold A1                    => refused: A1 not available
        9s south scan o1 A2 n2 offline=8s => Void
        9s bob hold A2                    => refused: A2 not available
        9s org show arrivals              => 2 of 0, 2 inside; north +1 -0 !0, south +0 -0 !1, south 8s: Void
        10s south scan o1 A2 n3 out       => Valid
        10s org unblock A2                => unblocked its guest was inside when the ticket became void: A2
        10s bob hold A2                   => h2 of bob: A2, 5000 until 310s
    "#]]);
}

#[test]
fn seat_of_a_reversed_transfer_stays_off_sale_while_its_guest_is_inside() {
    check(expect![[r#"
        0s org sale passthrough     => created 1
        1s ann hold A1 A2           => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1             => o1 pendingPayment until 601s: A1 A2, 10000
        1s org transfer o1 p1 10000 => o1 completed: A1 A2, 10000, captured 10000
        2s north scan o1 A1 n1      => Valid
        3s org reverse o1 p1 9s     => o1 pendingPayment until 9s: A1 A2, 10000
        10s bob hold A1             => refused: A1 not available
        10s bob hold A2             => h2 of bob: A2, 5000 until 310s
    "#]]);
}

#[test]
fn scans_of_level_4_count_until_a_reset() {
    check(expect![[r#"
        0s org raise 4                     => done
        0s org sale passthrough            => created 1
        1s ann hold A1 A2                  => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                    => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000          => o1 completed: A1 A2, 10000, captured 10000
        2s north scan o1 A1 n1             => Valid
        2s north scan o1 A2 n2             => Valid
        3s org raise 5                     => done
        4s south scan o1 A1 n3             => AlreadyUsed at north 2s
        4s south scan o1 A1 n4 out         => Valid
        4s org show arrivals               => 2 of 2, 1 inside; north +2 -0 !0, south +0 -1 !0
        10s org apply 7 reset              => applied except []
        10s org restart                    => restarted
        11s south scan o1 A1 n5 offline=9s => Valid
        11s org show arrivals              => 0 of 2, 0 inside; nothing
        12s north scan o1 A1 n6            => Valid
        12s north scan o1 A2 n7            => Valid
        13s org apply 7 reset              => applied except []
        13s north scan o1 A2 n8            => AlreadyUsed at north 12s
    "#]]);
}
