//! Order ids and entry codes after a restore.

use super::commands::script;
use super::*;

fn restore(backup: &Shard) -> World {
    let rows = backup.rows().into_iter().map(|row| begin_history(row, backup.last_sequence() + 1).unwrap());
    World { is_checked: false, shard: Shard::load(GROUP, rows).unwrap(), ..World::new() }
}

fn backup() -> Shard {
    let mut world = World::new();
    script(&mut world, "0s org sale passthrough; 1s ann hold A1 A2; 1s ann order h1");
    script(&mut world, "1s ann pay o1 p1 ok 10000");
    world.shard
}

fn generations(world: &World) -> Vec<u16> {
    world.shard.order_lines(OrderId::new(GROUP, 1)).unwrap().lines.iter().map(|line| line.generation).collect()
}

#[test]
fn two_restores_of_one_backup_issue_different_ids_and_codes() {
    let [first, second] = [100, 101].map(|at| {
        let mut world = restore(&backup());
        script(&mut world, &format!("{at}s bob hold B1; {at}s bob order h2; {at}s ann give o1 A1 cy@b.example"));
        let order = world.shard.counters.order;
        let generation = generations(&world)[0];
        assert!(order > 1_000 && generation > 64, "{order}, {generation}");
        // Within one epoch, both count on by one. An unchanged ticket keeps its code.
        world.shard = Shard::load(GROUP, world.shard.rows().into_iter()).unwrap();
        script(
            &mut world,
            "200s dan hold B2; 200s dan order h3; 200s ann takeback o1 t0; 200s ann give o1 A1 e@b.example",
        );
        assert_eq!((world.shard.counters.order, generations(&world)), (order + 1, vec![generation + 1, 1]));
        (order, generation)
    });
    assert!(first.0.abs_diff(second.0) > 1_000 && first.1.abs_diff(second.1) > 10, "{first:?}, {second:?}");
}

#[test]
fn restore_skips_no_order_ids_below_level_5() {
    let mut original = World::at_level_1(Bounds::PRODUCTION);
    script(&mut original, "0s org raise 4; 0s org sale passthrough; 1s ann hold A1; 1s ann order h1");
    let mut world = restore(&original.shard);
    script(&mut world, "100s bob hold B1; 100s bob order h2");
    assert_eq!(world.shard.counters.order, 2);
}

#[test]
fn two_restores_of_an_unused_group_issue_different_ids_from_level_6() {
    for (level, differ) in [(5, false), (6, true)] {
        let mut unused = World::at_level_1(Bounds::PRODUCTION);
        script(&mut unused, &format!("0s org raise {level}"));
        assert_eq!(unused.shard.last_sequence(), 0);
        let [first, second] = [100, 101].map(|at| {
            let mut world = restore(&unused.shard);
            script(&mut world, &format!("{at}s org sale passthrough; {at}s bob hold B1; {at}s bob order h1"));
            world.shard.counters.order
        });
        assert_eq!(first != second, differ, "level {level}: {first}, {second}");
    }
}

#[test]
fn pass_without_generations_left_is_not_transferred() {
    let mut world = restore(&backup());
    world.shard.passes.attributes.get_or_default([1, u64::from(seat_id("A1").0)]).skipped_generations =
        crate::shard::passes::SkippedGenerations { epoch: 2, count: 64_990 };
    assert_eq!(world.run("9s ann give o1 A1 cy@b.example"), "refused: entry codes of the order are at their limit");
}

#[test]
fn transfer_that_was_pending_in_the_backup_ends_with_a_new_code() {
    let mut original = World { is_checked: false, shard: backup(), ..World::new() };
    script(&mut original, "2s ann give o1 A1 bo@b.example");
    for end in ["9s ann takeback o1 t0", "9s bo accept o1 t0"] {
        let mut world = restore(&original.shard);
        script(&mut world, end);
        assert!(generations(&world)[0] > 64, "{end}");
    }
}
