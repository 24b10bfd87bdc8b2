//! The runs of rooms: admission without seats, idle timeouts and the purge.

use super::commands::script;
use super::*;
use expect_test::expect;

#[test]
fn run_admits_visitors_and_stores_nothing_else() {
    check(expect![[r#"
        0s org raise 4 => x
        0s org run idle=59s => x
        0s org run purge=0s => x
        0s org run => x
        0s ann join => x
        1s bob join => x
        1s ann claim => x
        1s ann hold floor x1 => x
        1s bob contact phone=1 => x
        1s org people gate invited => x
        2s ann leave => x
        2s bob show ticket => x
    "#]]);
}

#[test]
fn visitor_counts_until_the_idle_timeout_if_there_is_one() {
    let active_after = |run: &str, seconds: u64| {
        let mut world = World::new();
        script(&mut world, &format!("0s org raise 4; 0s org {run}; 0s ann join; 0s ann claim"));
        (0..=seconds).step_by(15).for_each(|at| script(&mut world, &format!("{at}s gw hear")));
        world.shard.showtimes[&showtime_id()].queue.present()
    };
    assert_eq!(active_after("run idle=120s", 105), 1);
    assert_eq!(active_after("run idle=120s", 120), 0);
    assert_eq!(active_after("run", 585), 1);
    assert_eq!(active_after("run", 600), 0, "the session has ended");
}

#[test]
fn only_runs_are_purged_and_their_ids_can_be_used_again() {
    check(expect![[r#"
        0s org raise 4 => x
        0s org sale fifo showtime=2 => x
        0s org purge showtime=2 => x
        0s org run showtime=2 => x
        0s org run purge=50s => x
        0s ann join => x
        1s ann claim => x
        2s org purge => x
        2s org purge => x
        2s org show due => x
        3s org run purge=10s => x
        3s org run purge=20s => x
        3s bob join => x
        19s org show line => x
        20s org show line => x
        20s org show due => x
    "#]]);
}

#[test]
fn purge_returns_the_rows_to_their_earlier_count_in_bounded_steps() {
    let mut world = World::with_bounds(Bounds::SMALL);
    // Events and cached replies age out by themselves.
    let rows = |world: &World| world.stored.keys().filter(|key| ![0x70, 0x71].contains(&key[0])).count();
    script(&mut world, "0s org raise 4; 0s org sale fifo showtime=2");
    let before = rows(&world);
    script(&mut world, "0s org run idle=60s; 0s repeat 2100 u{} join; 1s u1 claim; 2s gw hear 1; 3s org purge");
    assert_eq!(rows(&world), before + 3, "two of three pages remain, and the row of the purge");
    assert!(world.run("3s org run").starts_with("refused"));
    world.restart();
    script(&mut world, "3020ms org tick");
    assert_eq!(rows(&world), before + 2);
    script(&mut world, "3040ms org tick");
    assert_eq!((rows(&world), world.shard.next_due()), (before, None));
}
