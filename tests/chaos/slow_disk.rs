//! The disk of one node is slow, under more load than that node can keep up with.

use crate::buyers::Crowd;
use crate::session::Session;
use crate::support::{Cluster, vestibule_with_slow_disk};
use crate::{group_of, repetitions, run_serially};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::{Duration, Instant};
use vestibule_engine::{SetQueueMessage, ShardCommand, ShowtimeId};

/// The delay added to each sync. It exceeds the leader's timeout for one append.
const DELAY: Duration = Duration::from_millis(300);
/// The number of holds per measurement.
const HOLDS: usize = 21;
/// The concurrency and size of the load's commands, chosen to fill a log segment quickly.
const LOAD_IN_FLIGHT: usize = 4;
const LOAD_LEN: usize = 100_000;
/// The interval between load commands: several arrive during one slow sync, but the node can still catch up afterwards.
const LOAD_GAP: Duration = Duration::from_millis(25);

/// The median latency of sequential holds.
fn median_latency(crowd: &Crowd) -> Duration {
    let mut times: Vec<Duration> = (0..HOLDS)
        .map(|_| {
            let began = Instant::now();
            crowd.hold_one();
            began.elapsed()
        })
        .collect();
    times.sort_unstable();
    times[HOLDS / 2]
}

/// A guard that stops the load on drop.
struct StopOnDrop<'a>(&'a AtomicBool);

impl Drop for StopOnDrop<'_> {
    fn drop(&mut self) {
        self.0.store(true, Ordering::SeqCst);
    }
}

/// Proposes and counts large commands until stopped. The group logs each command and then refuses it.
fn generate_load(cluster: &Cluster, showtime: &str, is_over: &AtomicBool, count: &AtomicUsize) {
    let group: u64 = group_of(showtime);
    let showtime: ShowtimeId = showtime.parse().expect("a showtime's id");
    let text = Some("x".repeat(LOAD_LEN));
    let command = || ShardCommand::SetQueueMessage(SetQueueMessage { showtime, text: text.clone() });
    while !is_over.load(Ordering::SeqCst) {
        let mut session = Session::open(&cluster.node_address(cluster.leader(group)));
        (0..LOAD_IN_FLIGHT).for_each(|_| session.propose(group, command()));
        while !is_over.load(Ordering::SeqCst) {
            match session.next() {
                Some(Ok(_)) => drop(count.fetch_add(1, Ordering::SeqCst)),
                // Another node leads now.
                Some(Err(_)) | None => break,
            }
            std::thread::sleep(LOAD_GAP);
            session.propose(group, command());
        }
    }
}

#[test]
fn slow_follower_disk_causes_no_slowdown_or_crash() {
    let _turn = run_serially();
    let probe = vestibule_with_slow_disk(Duration::from_millis(1), &["--version"]).output();
    let works = probe.as_ref().is_ok_and(|output| output.status.success());
    if !works {
        vestibule_servers::skip_test(format!("strace cannot delay system calls: {probe:?}"));
        return;
    }
    let mut cluster = Cluster::without_nodes(3, 2, &["--segment-mib", "4", "--ballast-mib", "1"]);
    cluster.log_nodes("error");
    (1..=3).for_each(|id| cluster.start_node(id));
    let token = cluster.token();
    let showtime = cluster.sell_arena(&token, repetitions(40_000, 80_000));
    let group = group_of(&showtime);
    let crowd = Crowd::start(&cluster, &showtime);
    crowd.wait_for_responses(50);
    let usual = median_latency(&crowd);

    let leader = cluster.leader(group);
    let slow = leader % 3 + 1;
    cluster.kill_node(slow);
    cluster.start_node_with_slow_disk(slow, DELAY);
    cluster.wait_until_caught_up(slow);
    // Leaderships are spread over all running nodes, but the load has to go to a group that another node leads.
    if cluster.leader(group) == slow {
        let moved = cluster.ctl(&["transfer", &format!("g{group}"), &leader.to_string()]).output();
        assert!(moved.expect("the binary runs").status.success());
    }
    let with_slow = median_latency(&crowd);
    eprintln!("median hold: {usual:?}, with a slow follower {with_slow:?}");
    assert!(with_slow < usual + DELAY * 2 / 3, "{with_slow:?} with a slow follower, {usual:?} without");

    // This duration exceeds every disk timeout in the node.
    let span = Duration::from_secs(repetitions(45, 150) as u64);
    let is_over = AtomicBool::new(false);
    let count = AtomicUsize::new(0);
    std::thread::scope(|scope| {
        // Stop the load when this scope exits, even on a panic.
        let _over = StopOnDrop(&is_over);
        scope.spawn(|| generate_load(&cluster, &showtime, &is_over, &count));
        let began = Instant::now();
        while began.elapsed() < span {
            crowd.wait_for_responses(5);
        }
    });
    let says = std::fs::read_to_string(cluster.node_log(slow)).unwrap_or_default();
    assert!(cluster.node(slow).is_running(), "the node with the slow disk ended: {says}");
    let count = count.load(Ordering::SeqCst);
    eprintln!("{count} commands of {LOAD_LEN} bytes in {span:?}, beside the crowd");
    assert!(count * LOAD_LEN > 8 << 20, "{count} commands are too little load");
    // The slow node replicates all of the load's writes. It stays a few syncs behind, because buyers are still active.
    let ended = Instant::now();
    cluster.wait_until_caught_up(slow);
    eprintln!("the slow node had all of it {:?} later", ended.elapsed());
    crowd.wait_for_responses(20);
    crowd.finish().check(&cluster);
}
