//! The input to the consistency checks: the recorded responses and the final snapshots.

use super::record::Record;
use crate::{Counts, Ledger, Report, SeatState};
use std::collections::BTreeMap;
use std::time::Duration;
use time::OffsetDateTime;

/// The input to all checks.
pub(super) struct CheckInput {
    pub(super) fifo: bool,
    pub(super) has_queue: bool,
    pub(super) has_redirects: bool,
    pub(super) allow_other_buyers: bool,
    pub(super) staleness_max: Duration,
    pub(super) record: Record,
    pub(super) final_snapshot: FinalSnapshot,
    pub(super) ledger_snapshot: Option<LedgerSnapshot>,
}

/// The state that the public API reports after the load test.
#[derive(Debug, Clone)]
pub(super) struct FinalSnapshot {
    /// Whether the snapshot could be fetched.
    pub(super) complete: bool,
    pub(super) states: BTreeMap<String, SeatState>,
    /// The counts in the same response, unless they include places in areas.
    pub(super) counts: Option<Counts>,
    pub(super) cursor: u64,
    /// The seat states built from deltas alone, if available at the same sequence.
    pub(super) from_deltas: Option<BTreeMap<String, SeatState>>,
    pub(super) now: OffsetDateTime,
}

impl Default for FinalSnapshot {
    fn default() -> Self {
        Self {
            complete: false,
            states: BTreeMap::new(),
            counts: None,
            cursor: 0,
            from_deltas: None,
            now: OffsetDateTime::UNIX_EPOCH,
        }
    }
}

/// The organisation's ledger, with the showtime's report from just before and after, because others may be buying.
pub(super) struct LedgerSnapshot {
    pub(super) ledger: Ledger,
    pub(super) reports: [Report; 2],
}
