//! Determinism: machines that apply the same log are byte-identical, regardless of hash seeds and batching.

use super::random::{Step, random_log};
use super::*;
use crate::storage::lookup::{hasher, with_other_seeds};
use std::hash::BuildHasher;

/// All output of applying a log.
#[derive(Debug, PartialEq)]
struct RunOutput {
    replies: Vec<Reply>,
    events: Vec<EventRecord>,
    drained: Vec<Row>,
    rows: Vec<Row>,
    digest: [u8; 32],
}

/// Applies a log in batches of at most `batch_max` commands. Returns the result, and the buyers in hash map order.
fn apply_log(steps: &[Step], batch_max: usize) -> (RunOutput, Vec<UserId>) {
    let mut shard = Shard::with_bounds(GROUP, Bounds::SMALL);
    let mut given = RunOutput { replies: vec![], events: vec![], drained: vec![], rows: vec![], digest: [0; 32] };
    let mut stored = DirtyRows::default();
    for same_time in steps.chunk_by(|a, b| a.0 == b.0) {
        for batch in same_time.chunks(batch_max) {
            let envelopes: Vec<_> = batch.iter().map(|(_, envelope)| envelope.clone()).collect();
            given.replies.extend(shard.apply(batch[0].0, &envelopes));
            stored.merge(shard.drain_dirty());
        }
    }
    shard.audit().unwrap();
    // Read only the retained events. The rows contain the hash chains over all events.
    let oldest = shard.events(1, 1).err().unwrap_or(1);
    given.events = shard.events(oldest, usize::MAX).unwrap();
    given.drained = stored.0.into_iter().filter_map(|(key, value)| Some(Row { key, value: value? })).collect();
    given.rows = shard.rows();
    given.digest = shard.digest();
    let buyers = shard.showtimes.get(&showtime_id()).map(|showtime| showtime.buyers.keys().copied().collect());
    (given, buyers.unwrap_or_default())
}

fn assert_equal(got: &RunOutput, wanted: &RunOutput, what: &str) {
    assert!(got.replies == wanted.replies, "{what}: the replies differ");
    assert!(got.events == wanted.events, "{what}: the events differ");
    assert!(got.drained == wanted.drained, "{what}: the drained rows differ");
    assert!(got.rows == wanted.rows, "{what}: the rows differ");
    assert!(got.digest == wanted.digest, "{what}: the digests differ");
}

#[test]
fn state_is_independent_of_hash_seeds_and_batching() {
    let mut reordered = 0;
    let mut replayed = 0;
    let mut kinds = BTreeMap::<&str, u32>::new();
    for number in 0..60 {
        let steps = random_log(10_000 + number, 500);
        let (wanted, buyers) = apply_log(&steps, 1);
        replayed += wanted.replies.iter().filter(|reply| reply.replayed).count();
        wanted.events.iter().for_each(|record| *kinds.entry(record.event.kind()).or_default() += 1);
        for (other, batch_max) in [(0, 2), (0, 7), (0, usize::MAX), (1, 1), (u64::MAX, 1), (number + 2, 3)] {
            let (got, got_buyers) = with_other_seeds(other, || apply_log(&steps, batch_max));
            assert_equal(&got, &wanted, &format!("log {number}, seed {other}, batches of {batch_max}"));
            reordered += u32::from(got_buyers != buyers);
        }
    }
    // Check that the test is meaningful: the seeds had an effect, and the log did enough work.
    let hash = |other| with_other_seeds(other, || hasher(7).hash_one(1_u128));
    assert_ne!(hash(0), hash(1));
    assert!(reordered >= 30 && replayed >= 100, "{reordered} reordered, {replayed} replayed");
    for kind in ["inventory.hold.expired", "inventory.seats.purchased", "queue.draw.published", "waitlist.offered"] {
        assert!(kinds.get(kind).is_some_and(|&count| count >= 5), "{kind} hardly happened: {kinds:?}");
    }
}
