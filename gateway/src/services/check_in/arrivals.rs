//! Arrivals by door, and the conflicts of offline doors.

use super::scans::ScanDecision;
use super::service::CheckInService;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::tokens::Caller;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use vestibule_engine::{CheckIn, DoorCounts, GetArrivals, ShowtimeId, Timestamp};

const CONFLICTS_MAX: usize = 200;

/// The arrivals at a showtime, including those with passes of showtimes that it has replaced.
#[derive(Default)]
pub(crate) struct ArrivalsReport {
    pub(crate) sold: u64,
    pub(crate) arrived: u64,
    pub(crate) inside: u64,
    /// By door name.
    pub(crate) doors: BTreeMap<String, DoorCounts>,
    /// Newest first.
    pub(crate) conflicts: Vec<OfflineConflict>,
}

/// An offline check-in that would have been refused online.
pub(crate) struct OfflineConflict {
    pub(crate) scan: CheckIn,
    pub(crate) decision: ScanDecision,
    pub(crate) synced_at: Timestamp,
}

impl CheckInService {
    pub(crate) async fn get_arrivals(&self, caller: Caller, id: ShowtimeId) -> Result<ArrivalsReport, ServiceError> {
        let mut report = ArrivalsReport::default();
        for showtime in self.admitted_showtimes(caller, id).await? {
            let arrivals = *self.ctx.cluster.read(GetArrivals(showtime.id())).await?.ok_or_else(no_such_showtime)?;
            report.sold += arrivals.sold;
            report.arrived += arrivals.arrived;
            report.inside += arrivals.inside;
            for counts in arrivals.doors {
                let sum = report.doors.entry(counts.door).or_default();
                sum.check_ins += counts.check_ins;
                sum.check_outs += counts.check_outs;
                sum.conflicts += counts.conflicts;
                sum.last_scan_at = sum.last_scan_at.max(counts.last_scan_at);
            }
            for conflict in arrivals.conflicts {
                let decision =
                    ScanDecision::new(&self.ctx.cluster, &showtime, conflict.order, conflict.line_id, conflict.result)
                        .await?;
                report.conflicts.push(OfflineConflict { decision, scan: conflict.scan, synced_at: conflict.synced_at });
            }
        }
        report.conflicts.sort_by_key(|conflict| Reverse((conflict.synced_at, conflict.scan.at)));
        report.conflicts.truncate(CONFLICTS_MAX);
        Ok(report)
    }
}
