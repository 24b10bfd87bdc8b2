//! A leader process is suspended and later resumed.

use crate::buyers::Crowd;
use crate::session::Session;
use crate::support::{Cluster, eventually};
use crate::{group_of, repetitions, run_serially};
use std::time::{Duration, Instant};
use vestibule_engine::{GetHold, HoldAnswer, HoldId, ShardQuery, TypedQuery, codec};

/// The number of queries sent while the node is suspended, and again right after it resumes.
const QUERIES: usize = 50;

/// Checks what a node answers about a hold that it missed: it may refuse to answer, but it must not deny the hold.
fn check_no_stale_reads(session: &mut Session, hold: HoldId) -> (usize, usize) {
    let mut answered = 0;
    let mut refused = 0;
    for _ in 0..QUERIES {
        match session.next() {
            Some(Ok(answer)) => {
                let found =
                    GetHold::unpack(codec::decode(&answer).expect("an answer")).expect("the answer about a hold");
                assert!(
                    matches!(&found, HoldAnswer::Live(found) if found.hold == hold),
                    "the node answers from an old state: {found:?}"
                );
                answered += 1;
            }
            Some(Err(_)) => refused += 1,
            // The node may close a connection that has been idle this long.
            None => break,
        }
    }
    (answered, refused)
}

#[test]
fn resumed_leader_serves_no_stale_reads_and_loses_no_writes() {
    let _turn = run_serially();
    let mut cluster = Cluster::start(3, 2);
    let token = cluster.token();
    let showtime = cluster.sell_arena(&token, repetitions(12_000, 40_000));
    let group = group_of(&showtime);
    let crowd = Crowd::start(&cluster, &showtime);
    let span = Duration::from_secs(repetitions(3, 10) as u64);
    for _ in 0..repetitions(1, 5) {
        crowd.wait_for_responses(20);
        let old = cluster.leader(group);
        let mut session = Session::open(&cluster.node_address(old));
        cluster.node(old).signal("STOP");
        let began = Instant::now();
        eventually("another node becomes leader", || (cluster.leader(group) != old).then_some(()));
        let hold: HoldId = crowd.hold_one().parse().expect("a hold's id");
        while began.elapsed() < span {
            crowd.wait_for_responses(10);
        }

        // The suspended node reads these queries first when it resumes.
        (0..QUERIES).for_each(|_| session.query_linearizable(group, &ShardQuery::Hold(hold)));
        cluster.node(old).signal("CONT");
        let waiting = check_no_stale_reads(&mut session, hold);
        let mut session = Session::open(&cluster.node_address(old));
        (0..QUERIES).for_each(|_| session.query_linearizable(group, &ShardQuery::Hold(hold)));
        let later = check_no_stale_reads(&mut session, hold);
        assert!(waiting.0 + waiting.1 + later.0 + later.1 > 0, "the node said nothing");
        eprintln!("frozen for {span:?}: (answered, refused) {waiting:?} of what waited, {later:?} after");
        cluster.wait_until_caught_up(old);
    }
    crowd.wait_for_responses(20);
    crowd.finish().check(&cluster);
}
