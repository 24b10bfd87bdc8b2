//! The event log of a group: numbered without gaps, hash-chained per showtime, and retained until no sink needs it.
//!
//! Events without a showtime share one chain per group. Beyond the size limit the oldest 256 events are deleted, and a
//! sink that still needed them lapses. Its next lease reports the gap.

use crate::storage::record_log::{PAGE_LEN, RecordLog};
use crate::{Event, EventRecord, Millis, Sequence, ShowtimeId, Timestamp, codec};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::ops::Range;

/// A reader of a group's events.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Sink {
    /// The last event that the sink has acknowledged.
    pub(crate) acknowledged: Sequence,
    /// Whether the sink fell so far behind that events are no longer retained for it.
    pub(crate) is_lapsed: bool,
}

/// The event log. Event number n is record n - 1.
#[derive(Debug)]
pub(crate) struct Journal {
    pub(super) records: RecordLog,
    /// Sinks by name.
    pub(crate) sinks: BTreeMap<String, Sink>,
    /// The time of the oldest page's last event, cached until that page is dropped.
    oldest_page_at: Option<Timestamp>,
}

impl Journal {
    pub(crate) fn new(records: RecordLog, sinks: BTreeMap<String, Sink>) -> Self {
        Self { records, sinks, oldest_page_at: None }
    }

    pub(crate) fn records(&self) -> &RecordLog {
        &self.records
    }

    /// The number of the last event, 0 before the first.
    pub(crate) fn last_sequence(&self) -> Sequence {
        self.records.next()
    }

    /// Appends an event and links it into `chain`.
    pub(crate) fn append(&mut self, at: Timestamp, showtime: Option<ShowtimeId>, event: &Event, chain: &mut [u8; 32]) {
        let sequence = self.records.next() + 1;
        self.records.push(|bytes| {
            let from = bytes.len();
            // An `EventRecord` is these four fields followed by the link: see `EventRecord::link`.
            codec::encode_into(&(sequence, at, showtime, event), bytes);
            *chain = link(chain, &bytes[from..]);
            bytes.extend_from_slice(chain);
        });
    }

    fn record(&self, number: u64) -> Option<EventRecord> {
        Some(decode(self.records.get(number)?).expect("a record was encoded or checked at load"))
    }

    /// When an event happened, if it is still kept.
    pub(crate) fn time_of(&self, sequence: Sequence) -> Option<Timestamp> {
        let is_kept = (self.records.first() + 1..=self.records.next()).contains(&sequence);
        is_kept.then(|| self.record(sequence - 1)).flatten().map(|record| record.at)
    }

    /// The sequence number of the last event that either happened before `at` or has been evicted.
    pub(crate) fn last_before(&self, at: Timestamp) -> Sequence {
        let mut low = self.records.first();
        let mut high = self.records.next();
        while low < high {
            let middle = (low + high).div_ceil(2);
            if self.time_of(middle) < Some(at) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        low
    }

    /// See [`StateMachine::events`](crate::StateMachine::events).
    pub(crate) fn events(&self, from: Sequence, count_max: usize) -> Result<Vec<EventRecord>, Sequence> {
        Ok(self.numbers_from(from)?.take(count_max).filter_map(|number| self.record(number)).collect())
    }

    /// Copies the stored bytes of the same records.
    pub(crate) fn encoded_events(&self, from: Sequence, count_max: usize) -> Result<Vec<Vec<u8>>, Sequence> {
        let numbers = self.numbers_from(from)?.take(count_max);
        Ok(numbers.filter_map(|number| self.records.get(number)).map(<[u8]>::to_vec).collect())
    }

    /// The record numbers of the events from `from` on, or else the oldest retained sequence.
    fn numbers_from(&self, from: Sequence) -> Result<Range<u64>, Sequence> {
        let first = from.saturating_sub(1);
        if first < self.records.first() { Err(self.records.first() + 1) } else { Ok(first..self.records.next()) }
    }

    /// The number of the last event of the oldest page.
    fn oldest_page_end(&self) -> Sequence {
        (self.records.first() / PAGE_LEN + 1) * PAGE_LEN
    }

    /// Whether there are more than `count_max` events or `bytes_max` bytes. Bytes count only once the oldest page is
    /// full, because only full pages are dropped for their size.
    pub(crate) fn exceeds_limits(&self, count_max: u64, bytes_max: u64) -> bool {
        let first = self.records.first();
        let next = self.records.next();
        next - first > count_max || (self.oldest_page_end() <= next && self.records.bytes_from(first) > bytes_max)
    }

    /// Drops the oldest page, even if a sink still needs it. Returns the sinks that lapse as a result, each with its
    /// last acknowledged event.
    pub(crate) fn drop_oldest_page(&mut self) -> Vec<(String, Sequence)> {
        let end = self.oldest_page_end();
        self.records.drop_before(end);
        self.oldest_page_at = None;
        let mut lapsed = Vec::new();
        for (name, sink) in self.sinks.iter_mut().filter(|(_, sink)| !sink.is_lapsed && sink.acknowledged < end) {
            sink.is_lapsed = true;
            lapsed.push((name.clone(), sink.acknowledged));
        }
        lapsed
    }

    /// Whether the oldest page is full, and every sink has acknowledged it.
    fn can_evict(&self) -> bool {
        let end = self.oldest_page_end();
        end <= self.records.next() && self.sinks.values().all(|sink| sink.is_lapsed || sink.acknowledged >= end)
    }

    /// Whether [`evict`](Self::evict) would drop anything.
    pub(crate) fn has_expired(&self, now: Timestamp, age_min: Millis) -> bool {
        self.can_evict() && self.time_of(self.oldest_page_end()).is_some_and(|at| at + age_min <= now)
    }

    /// Drops whole pages that every sink has acknowledged and whose events are all older than `age_min`.
    pub(crate) fn evict(&mut self, now: Timestamp, age_min: Millis) {
        while self.can_evict() {
            let end = self.oldest_page_end();
            let at = match self.oldest_page_at {
                Some(at) => at,
                None => self.record(end - 1).expect("the page is full").at,
            };
            self.oldest_page_at = Some(at);
            if at + age_min > now {
                return;
            }
            self.records.drop_before(end);
            self.oldest_page_at = None;
        }
    }

    /// Checks every record.
    pub(crate) fn finish_load(&self, now: Timestamp) -> Result<(), String> {
        self.audit(now).map(|_| ())
    }

    /// Checks that events are correctly numbered, are in time order up to `now`, and form valid hash chains. Also
    /// checks that no unacknowledged event was dropped, except for lapsed sinks. Returns the last link of each chain
    /// that has retained events.
    pub(crate) fn audit(&self, now: Timestamp) -> Result<BTreeMap<Option<ShowtimeId>, [u8; 32]>, String> {
        if !self.records.is_complete() {
            return Err("pages of events are missing".into());
        }
        for (name, sink) in &self.sinks {
            let is_behind = sink.acknowledged < self.records.first();
            if is_behind != sink.is_lapsed || sink.acknowledged > self.records.next() {
                return Err(format!("sink {name} has {}, lapsed: {}", sink.acknowledged, sink.is_lapsed));
            }
        }
        let mut chains = BTreeMap::new();
        let mut last = Timestamp::default();
        for number in self.records.first()..self.records.next() {
            let bytes = self.records.get(number).ok_or("an event is missing")?;
            let record = decode(bytes).map_err(|error| format!("event {}: {error}", number + 1))?;
            if record.sequence != number + 1 || record.at < last || record.at > now {
                return Err(format!("event {} is out of order", number + 1));
            }
            last = record.at;
            // A purged showtime that is created again starts a new chain.
            let is_first = matches!(record.event, Event::ShowtimeCreated { .. });
            if let Some(previous) = chains.insert(record.showtime, record.chain)
                && !is_first
                && link(&previous, &bytes[..bytes.len() - LINK_LEN]) != record.chain
            {
                return Err(format!("event {} does not follow in its chain", number + 1));
            }
        }
        Ok(chains)
    }
}

/// The length of the hash chain link at the end of each record, in bytes.
const LINK_LEN: usize = 32;

/// Computes a record's hash chain link. `record` is the encoding without the link.
fn link(previous: &[u8; LINK_LEN], record: &[u8]) -> [u8; LINK_LEN] {
    Sha256::new().chain_update(previous).chain_update(record).finalize().into()
}

/// Decodes a record. The link is copied as one block: decoding it byte by byte would cost as much as all the rest.
fn decode(bytes: &[u8]) -> Result<EventRecord, codec::DecodeError> {
    let (head, &chain) = bytes.split_last_chunk().ok_or_else(|| codec::DecodeError("no link".into()))?;
    let (sequence, at, showtime, event) = codec::decode(head)?;
    Ok(EventRecord { sequence, at, showtime, event, chain })
}
