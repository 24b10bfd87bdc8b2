//! The idempotency cache: a retried request gets the reply of the first attempt.
//!
//! Bodies are compared by the first 128 bits of their SHA-256. Secrets that the proposer generates are not compared.
//! Passwords and token keys in a command are, so a retry must repeat them unchanged.

use crate::bounds::Bounds;
use crate::storage::lookup;
use crate::storage::lookup::Index;
use crate::storage::record_log::RecordLog;
use crate::{Millis, Refusal, Reply, RequestId, Timestamp, codec};
use std::collections::BTreeMap;
use std::hash::BuildHasher;

/// The length of a record's header, which holds the request id, the body fingerprint and the log time.
const HEAD_LEN: usize = 16 + 16 + 8;

#[derive(Debug, Clone, Copy)]
struct IndexEntry {
    /// The hash of the request's id.
    hash: u64,
    /// The record's number.
    number: u64,
}

/// Recent replies, oldest first, with an index by request id.
pub(crate) struct IdempotencyCache {
    pub(super) records: RecordLog,
    /// Record numbers by request id, each with the hash of its id so that the table grows without reading the records.
    /// Only looked up, never iterated.
    index: Index<IndexEntry>,
    /// The time of the oldest record, cached because every command needs it.
    oldest_at: Option<Timestamp>,
    /// See [`Bounds::requests_evicted_max`].
    evicted_max: u64,
}

/// The TTL and size limits of cached replies.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Retention {
    pub(crate) now: Timestamp,
    pub(crate) age_max: Millis,
    pub(crate) count_max: u64,
    pub(crate) bytes_max: u64,
}

/// A hash of a request's body. Equal fingerprints mean equal bodies.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct RequestFingerprint(pub(crate) [u8; 16]);

fn hash_of(id: RequestId) -> u64 {
    lookup::hasher(0x7665_7374_6962_756c).hash_one(id.0)
}

fn id_of(record: &[u8]) -> RequestId {
    RequestId(u128::from_le_bytes(*record.first_chunk().expect("every record begins with a header")))
}

fn timestamp_of(record: &[u8]) -> Timestamp {
    let head = record.first_chunk::<HEAD_LEN>().expect("every record begins with a header");
    Timestamp(u64::from_le_bytes(*head.last_chunk().expect("a header ends with an 8-byte timestamp")))
}

impl IdempotencyCache {
    pub(crate) fn new(records: RecordLog, bounds: &Bounds) -> Self {
        let forgotten_max = bounds.requests_evicted_max;
        Self { records, index: Index::new(bounds), oldest_at: None, evicted_max: forgotten_max }
    }

    pub(super) fn memory_bytes(&self) -> usize {
        self.records.memory_bytes() + self.index.memory_bytes()
    }

    pub(crate) fn records(&self) -> &RecordLog {
        &self.records
    }

    /// Returns the cached reply, or a refusal if the id was used with a different body. Expired records are ignored
    /// even before they are evicted.
    pub(crate) fn find(&self, id: RequestId, fingerprint: RequestFingerprint, retention: Retention) -> Option<Reply> {
        let record = self.record_of(id, retention)?;
        if record[16..32] != fingerprint.0 {
            return Some(Reply { result: Err(Refusal::RequestIdReused), replayed: false });
        }
        let result = codec::decode(&record[HEAD_LEN..]).expect("a record was encoded or checked at load");
        Some(Reply { result, replayed: true })
    }

    /// Loads the index entries of these requests into the processor's cache. The index is far larger than that cache,
    /// and misses overlap only in a short loop such as this one.
    pub(crate) fn prefetch(&self, ids: impl Iterator<Item = RequestId>) {
        for id in ids {
            std::hint::black_box(self.index.find(hash_of(id), |_| false));
        }
    }

    /// Whether a reply is cached for this id, regardless of the request body.
    pub(crate) fn contains(&self, id: RequestId, retention: Retention) -> bool {
        self.record_of(id, retention).is_some()
    }

    /// The record of a request, unless it has expired.
    fn record_of(&self, id: RequestId, retention: Retention) -> Option<&[u8]> {
        let hash = hash_of(id);
        let same = |&IndexEntry { hash: other, number }: &IndexEntry| {
            other == hash && self.records.get(number).is_some_and(|record| id_of(record) == id)
        };
        let IndexEntry { number, .. } = self.index.find(hash, same)?;
        let record = self.records.get(*number)?;
        (!self.has_expired(*number, timestamp_of(record), retention)).then_some(record)
    }

    /// Caches a reply after a miss in [`find`](Self::find). An expired record with the same id is removed from the
    /// index.
    pub(crate) fn insert(&mut self, id: RequestId, fingerprint: RequestFingerprint, at: Timestamp, reply: &Reply) {
        let hash = hash_of(id);
        let records = &self.records;
        let same = |&IndexEntry { hash: other, number }: &IndexEntry| {
            other == hash && records.get(number).is_some_and(|record| id_of(record) == id)
        };
        self.index.remove(hash, same);
        let number = self.records.push(|bytes| {
            bytes.extend_from_slice(&id.0.to_le_bytes());
            bytes.extend_from_slice(&fingerprint.0);
            bytes.extend_from_slice(&at.0.to_le_bytes());
            codec::encode_into(&reply.result, bytes);
        });
        self.index.insert(hash, IndexEntry { hash, number }, |entry| entry.hash);
    }

    /// Whether a record has expired: it is too old, or it and all newer records together exceed the count or size
    /// limit.
    fn has_expired(&self, number: u64, at: Timestamp, retention: Retention) -> bool {
        let Retention { now, age_max, count_max, bytes_max } = retention;
        let is_over = self.records.next() - number > count_max || self.records.bytes_from(number) > bytes_max;
        at + age_max <= now || is_over
    }

    /// Whether the oldest record has expired.
    pub(crate) fn has_any_expired(&self, retention: Retention) -> bool {
        let first = self.records.first();
        self.records.get(first).is_some_and(|record| self.has_expired(first, timestamp_of(record), retention))
    }

    /// Releases index memory after a load spike.
    pub(crate) fn shrink(&mut self) {
        self.index.shrink(|entry| entry.hash);
    }

    /// Evicts expired records, oldest first, up to the per-command limit.
    pub(crate) fn evict(&mut self, retention: Retention) {
        let mut first = self.records.first();
        let end = first + self.evicted_max;
        while let Some(at) = self.oldest_at.or_else(|| self.records.get(first).map(timestamp_of)) {
            self.oldest_at = Some(at);
            if first == end || !self.has_expired(first, at, retention) {
                break;
            }
            self.oldest_at = None;
            let record = self.records.get(first).expect("the oldest record was just read");
            self.index.remove(hash_of(id_of(record)), |entry| entry.number == first);
            first += 1;
        }
        if first > self.records.first() {
            self.records.drop_before(first);
        }
    }

    /// Rebuilds the index and checks every record.
    pub(crate) fn finish_load(&mut self) -> Result<(), String> {
        if !self.records.is_complete() {
            return Err("pages of remembered requests are missing".into());
        }
        // All records are present, so their count can be trusted for the allocation.
        self.index.clear((self.records.next() - self.records.first()) as usize);
        let mut last = Timestamp::default();
        for number in self.records.first()..self.records.next() {
            let record = self.records.get(number).expect("the log is complete");
            if record.len() < HEAD_LEN || timestamp_of(record) < last {
                return Err(format!("remembered request {number} is malformed or out of order"));
            }
            last = timestamp_of(record);
            let _: Result<crate::Outcome, Refusal> =
                codec::decode(&record[HEAD_LEN..]).map_err(|error| format!("remembered request {number}: {error}"))?;
            let id = id_of(record);
            let records = &self.records;
            let same = |entry: &IndexEntry| records.get(entry.number).is_some_and(|record| id_of(record) == id);
            let hash = hash_of(id);
            // Any earlier record with this id has expired and awaits eviction.
            self.index.remove(hash, same);
            self.index.insert(hash, IndexEntry { hash, number }, |entry| entry.hash);
        }
        Ok(())
    }

    /// Checks that the index contains exactly the latest record of each request id.
    pub(crate) fn audit(&self) -> Result<(), String> {
        let mut last = BTreeMap::new();
        for number in self.records.first()..self.records.next() {
            let id = id_of(self.records.get(number).ok_or("a remembered request is missing")?);
            last.insert(id, number);
        }
        if self.index.len() != last.len() {
            return Err(format!("{} requests are indexed, {} remembered", self.index.len(), last.len()));
        }
        for (id, number) in last {
            if self.index.find(hash_of(id), |entry| entry.number == number).is_none() {
                return Err(format!("remembered request {number} is not indexed"));
            }
        }
        Ok(())
    }
}

impl std::fmt::Debug for IdempotencyCache {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Ledger").field("first", &self.records.first()).field("next", &self.records.next()).finish()
    }
}
