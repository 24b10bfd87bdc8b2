//! Serialises the state that both machines share to storage rows, and loads it from them.

use super::History;
use super::{GroupState, HISTORIES_MAX, LevelRecord, Limits};
use crate::group_state::idempotency::IdempotencyCache;
use crate::group_state::journal::{Journal, Sink};
use crate::row::{CorruptRow, Row, row_value};
use crate::storage::record_log::RecordLog;
use crate::storage::schema::{Schema, TableDef, table};
use crate::{GroupId, LEVEL_MAX, Level, Sequence, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The tables that the shard and the directory both have.
pub(crate) const TABLES: Schema<GroupState> =
    Schema(&[HEADER, LEVEL, table!(0x70, journal.records), table!(0x71, idempotency.records)]);

/// Log time, limits, sinks, and the bounds of the event log and the idempotency cache. It sorts before every other
/// table.
const HEADER: TableDef<GroupState> =
    table!(0x01, dirty: header_dirty, value: GroupState::header_row, load: GroupState::load_header);

/// The rules level and the event history ids. A group at level 1 has no such row.
const LEVEL: TableDef<GroupState> =
    table!(0x03, dirty: raised_dirty, value: GroupState::level_row, load: GroupState::load_level);

/// The number of a log's first record, and the number that its next one gets.
#[derive(Clone, Copy, Serialize, Deserialize)]
struct LogBounds {
    first: u64,
    next: u64,
}

#[derive(Serialize, Deserialize)]
struct Header {
    group: GroupId,
    now: Timestamp,
    limits: Limits,
    chain: [u8; 32],
    sinks: BTreeMap<String, Sink>,
    events: LogBounds,
    requests: LogBounds,
}

impl GroupState {
    fn header(&self) -> Vec<u8> {
        let events = self.journal.records();
        let requests = self.idempotency.records();
        row_value(&Header {
            group: self.group,
            now: self.now,
            limits: self.limits.clone(),
            chain: self.chain,
            sinks: self.journal.sinks.clone(),
            events: LogBounds { first: events.first(), next: events.next() },
            requests: LogBounds { first: requests.first(), next: requests.next() },
        })
    }

    fn header_row(&self) -> Option<Vec<u8>> {
        self.started.then(|| self.header())
    }

    fn level_row(&self) -> Option<Vec<u8>> {
        self.raised.as_ref().map(row_value)
    }

    /// Loads a row if its table is one of [`TABLES`], and returns whether it is.
    pub(crate) fn load_row(&mut self, table: u8, row: &Row) -> Result<bool, CorruptRow> {
        if table != HEADER.id && !self.started {
            return Err(row.corrupt("the header is missing"));
        }
        if TABLES.contains(table) { TABLES.load(self, None, row).map(|()| true) } else { Ok(false) }
    }

    fn load_header(&mut self, row: &Row) -> Result<(), CorruptRow> {
        let header: Header = row.decode()?;
        if header.group != self.group {
            return Err(row.corrupt(format!("these are the rows of {}", header.group)));
        }
        let in_order = |LogBounds { first, next }| first <= next && next < u64::MAX / 2;
        if self.started || !in_order(header.events) || !in_order(header.requests) {
            return Err(row.corrupt("a second header, or its logs end before they begin"));
        }
        header.limits.check().map_err(|refusal| row.corrupt(refusal.to_string()))?;
        self.started = true;
        self.now = header.now;
        self.limits = header.limits;
        self.chain = header.chain;
        self.journal = Journal::new(RecordLog::with_bounds(header.events.first, header.events.next), header.sinks);
        let requests = RecordLog::with_bounds(header.requests.first, header.requests.next);
        self.idempotency = IdempotencyCache::new(requests, &self.bounds);
        Ok(())
    }

    fn load_level(&mut self, row: &Row) -> Result<(), CorruptRow> {
        let raised: LevelRecord = row.decode()?;
        let level = raised.level;
        if !(1..=LEVEL_MAX).contains(&level) {
            let reason = format!("the group follows level {level}, and this program up to {LEVEL_MAX}");
            return Err(row.corrupt(reason));
        }
        let next = self.journal.last_sequence() + 1;
        let is_in_order = raised.histories.is_sorted_by_key(|history| history.from);
        if raised.histories.last().is_none_or(|history| history.from > next) || !is_in_order {
            return Err(row.corrupt("the histories are out of order"));
        }
        self.raised = Some(raised);
        Ok(())
    }
}

/// Begins a new history at event `from`, for a group restored from a backup. Rows other than the level row are returned
/// unchanged. The next [`RaiseLevel`] assigns the history id.
pub fn begin_history(row: Row, from: Sequence) -> Result<Row, CorruptRow> {
    if row.key != [LEVEL.id] {
        return Ok(row);
    }
    let mut raised: LevelRecord = row.decode()?;
    raised.histories.push(History { from, id: 0 });
    let too_many = raised.histories.len().saturating_sub(HISTORIES_MAX);
    raised.histories.drain(..too_many);
    Ok(Row { key: row.key, value: row_value(&raised) })
}

/// Whether this row key exists only in groups above level 1.
pub fn is_of_raised_groups(key: &[u8]) -> bool {
    key == [LEVEL.id]
}

/// The level of the group, if this is the level row.
pub fn level_in(row: &Row) -> Option<Level> {
    let raised: Option<LevelRecord> = (row.key == [LEVEL.id]).then(|| row.decode().ok()).flatten();
    raised.map(|raised| raised.level)
}
