//! The input to the consistency checks: the recorded responses and the final snapshots.

use super::SeatTally;
use super::record::Record;
use crate::bodies::ledger::LedgerBody;
use crate::bodies::reports::SaleReport;
use crate::{SeatState, Time};
use std::collections::BTreeMap;
use std::time::Duration;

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
#[derive(Debug, Clone, Default)]
pub(super) struct FinalSnapshot {
    /// Whether the snapshot could be fetched.
    pub(super) complete: bool,
    pub(super) states: BTreeMap<String, SeatState>,
    /// The seat counts that the server reported. `None` if they include standing places.
    pub(super) counts: Option<SeatTally>,
    pub(super) cursor: u64,
    /// The seat states rebuilt from deltas alone, if they reached the same sequence number as this snapshot.
    pub(super) from_deltas: Option<BTreeMap<String, SeatState>>,
    pub(super) now: Time,
}

/// The organisation's ledger and the showtime's report. The report is fetched both before and after the ledger, because
/// other buyers may change the totals in between.
pub(super) struct LedgerSnapshot {
    pub(super) ledger: LedgerBody,
    pub(super) reports: [SaleReport; 2],
}
