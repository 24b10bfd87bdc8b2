//! `RecordScans`: check-in at the doors. From level 5, `presence` records the scans of known passes.

use super::RecordedScan;
use super::{StoredLine, StoredLines};
use crate::group_state::Events;
use crate::protocol::validation::check_user_text;
use crate::shard::Shard;
use crate::{
    Arrivals, CheckIn, DOOR_LEN_MAX, DOORS_MAX, DoorCounts, Event, LineState, OrderView, Outcome, PassTransferState,
    RecordScans, Refusal, SCANS_MAX, Scan, ScanAction, ScanConflict, ScanResult, ScanVerdict, SeatState, ShowtimeId,
    TicketTypeId,
};
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;

/// How many recorded scans of each pass are recognised when they are repeated.
const REMEMBERED_SCANS: usize = 8;
/// How many conflicts of a showtime are stored. Further ones are only counted.
pub(super) const CONFLICTS_MAX: u64 = 5_000;
/// How many conflicts an answer lists.
const LISTED_CONFLICTS_MAX: usize = 200;

/// The counts of a showtime.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(in crate::shard) struct Attendance {
    pub(super) arrived: u64,
    pub(super) inside: u64,
    doors: Vec<DoorCounts>,
}

impl Attendance {
    pub(super) fn conflicts(&self) -> u64 {
        self.doors.iter().map(|it| it.conflicts).sum()
    }

    pub(super) fn door_mut(&mut self, name: &str) -> &mut DoorCounts {
        let index = self.doors.iter().position(|it| it.door == name).unwrap_or_else(|| {
            self.doors.push(DoorCounts { door: name.to_owned(), ..DoorCounts::default() });
            self.doors.len() - 1
        });
        &mut self.doors[index]
    }
}

pub(super) const fn result(verdict: ScanVerdict) -> ScanResult {
    ScanResult { verdict, earlier: None, ticket_type: TicketTypeId::FULL_PRICE }
}

/// What a scan does.
enum Decision {
    Record,
    /// The scan was recorded before.
    Repeated(ScanVerdict),
    Refuse(ScanResult),
}

impl Shard {
    pub(crate) fn record_scans(&mut self, args: &RecordScans, events: &mut Events) -> Result<Outcome, Refusal> {
        check_user_text(self.state.rules(), "door", &args.door, 1, DOOR_LEN_MAX)?;
        if !(1..=SCANS_MAX).contains(&args.scans.len()) {
            let reason = format!("{} is not between 1 and {SCANS_MAX}", args.scans.len());
            return Err(Refusal::out_of_bounds("scans", reason));
        }
        self.seated_showtime(args.showtime)?;
        let doors = self.passes.attendance.get(&[args.showtime.0]).map_or(&[][..], |it| &it.doors);
        if doors.len() >= DOORS_MAX && doors.iter().all(|it| it.door != args.door) {
            return Err(Refusal::AtCapacity { what: "doors".into() });
        }

        let results = args.scans.iter().map(|scan| {
            let result = self.record_scan(args.showtime, &args.door, scan, events);
            let is_here = self.order(scan.order).is_ok_and(|order| order.showtime == args.showtime);
            let lines = if is_here { self.passes.lines.get(scan.order.counter()) } else { None };
            let line = lines.and_then(|it| it.line(scan.line_id));
            ScanResult { ticket_type: line.map(StoredLine::ticket_type).unwrap_or_default(), ..result }
        });
        Ok(Outcome::Scanned { results: results.collect() })
    }

    fn record_scan(&mut self, id: ShowtimeId, door: &str, scan: &Scan, events: &mut Events) -> ScanResult {
        let now = self.state.now;
        let check_in =
            CheckIn { door: door.to_owned(), at: scan.offline_at.map_or(now, |at| at.min(now)), nonce: scan.nonce };
        if self.state.rules().orders_scans_by_time
            && let Some(decided) = self.log_scan(id, scan, &check_in, events)
        {
            return decided;
        }
        let key = |nonce| [id.0, scan.order.0, u64::from(scan.line_id.0), nonce];
        if let (ScanAction::In, Some(conflict)) = (scan.action, self.passes.conflicts.get(&key(scan.nonce))) {
            return conflict.result.clone();
        }
        if let ScanAction::Undo(Some(nonce)) = scan.action
            && let Some(conflict) = self.passes.conflicts.remove(key(nonce))
        {
            let counts = self.attendance_mut(id).door_mut(&conflict.scan.door);
            counts.conflicts = counts.conflicts.saturating_sub(1);
            return result(ScanVerdict::Valid);
        }
        let decided = match self.decide_scan(id, scan) {
            Decision::Record => {
                self.apply_scan(id, scan, &check_in);
                result(ScanVerdict::Valid)
            }
            Decision::Repeated(verdict) => return result(verdict),
            Decision::Refuse(result) if scan.action == ScanAction::In && scan.offline_at.is_some() => {
                let attendance = self.attendance_mut(id);
                attendance.door_mut(door).conflicts += 1;
                if attendance.conflicts() <= CONFLICTS_MAX {
                    let Scan { order, line_id, .. } = *scan;
                    let result = result.clone();
                    let conflict = ScanConflict { order, line_id, scan: check_in.clone(), result, synced_at: now };
                    self.passes.conflicts.insert(key(scan.nonce), conflict);
                }
                result
            }
            Decision::Refuse(result) => return result,
        };
        self.attendance_mut(id).door_mut(door).last_scan_at = now;
        let Scan { order, line_id, action, .. } = *scan;
        let verdict = decided.verdict;
        events.push(id, Event::PassScanned { order, line_id, action, verdict, scan: Box::new(check_in) });
        decided
    }

    fn decide_scan(&self, id: ShowtimeId, scan: &Scan) -> Decision {
        let refuse = |verdict| Decision::Refuse(result(verdict));
        let order = match self.order(scan.order) {
            Ok(order) if order.showtime == id => order,
            Err(_) if scan.order.group() == id.group() => return refuse(ScanVerdict::Unknown),
            _ => return refuse(ScanVerdict::WrongShowtime),
        };
        let all = self.lines_of(order);
        // Level 1 did not record refunded places, so a signed code may name a line that is gone.
        let Some(line) = all.line(scan.line_id) else { return refuse(ScanVerdict::Void) };
        let is_inside_by = |nonce| line.inside.as_ref().is_some_and(|it| it.nonce == nonce);
        if let Some(index) = line.scans.iter().position(|it| it.nonce == scan.nonce && it.action == scan.action) {
            // A door that retries a check-in must not admit its guest after the check-in was undone.
            let is_undone = matches!(line.scans.get(index + 1), Some(RecordedScan { action: ScanAction::Undo(_), .. }));
            return Decision::Repeated(if is_undone { ScanVerdict::NotInside } else { ScanVerdict::Valid });
        }
        if let Some(verdict) = self.invalid_because(order, &all, line, scan) {
            let earlier = if verdict == ScanVerdict::Replaced { line.inside.clone() } else { None };
            return Decision::Refuse(ScanResult { earlier, ..result(verdict) });
        }
        match (scan.action, &line.inside) {
            (ScanAction::In, None) | (ScanAction::Out | ScanAction::Undo(None), Some(_)) => Decision::Record,
            (ScanAction::Undo(Some(nonce)), _) if is_inside_by(nonce) => Decision::Record,
            (ScanAction::In, earlier) => {
                Decision::Refuse(ScanResult { earlier: earlier.clone(), ..result(ScanVerdict::AlreadyUsed) })
            }
            _ => refuse(ScanVerdict::NotInside),
        }
    }

    /// Why the scanned code is not valid. The holder of a pass that became void inside the venue can still leave.
    pub(super) fn invalid_because(
        &self,
        order: &OrderView,
        all: &StoredLines,
        line: &StoredLine,
        scan: &Scan,
    ) -> Option<ScanVerdict> {
        let current = self.generation(order.order, all, line.id);
        let is_entering = scan.action == ScanAction::In;
        match self.line_state(order, all, line) {
            _ if is_entering && self.showtimes[&order.showtime].require_not_cancelled().is_err() => {
                Some(ScanVerdict::Cancelled)
            }
            LineState::Void if is_entering => Some(ScanVerdict::Void),
            LineState::Unpaid if is_entering => Some(ScanVerdict::Unpaid),
            _ if scan.generation.is_some_and(|it| it > current) => Some(ScanVerdict::Unknown),
            _ if scan.generation.is_some_and(|it| it < current) => Some(ScanVerdict::Replaced),
            _ => all.latest(line.id, PassTransferState::Pending).map(|_| ScanVerdict::Replaced),
        }
    }

    fn apply_scan(&mut self, id: ShowtimeId, scan: &Scan, check_in: &CheckIn) {
        let line = self.lines_mut(scan.order).line_mut(scan.line_id);
        line.scans.push(RecordedScan { nonce: scan.nonce, action: scan.action });
        line.scans.drain(..line.scans.len().saturating_sub(REMEMBERED_SCANS));
        let was_used = line.check_ins > 0;
        let before = line.inside.take();
        match scan.action {
            ScanAction::In => {
                line.check_ins = line.check_ins.saturating_add(1);
                line.inside = Some(check_in.clone());
            }
            ScanAction::Undo(_) => line.check_ins -= 1,
            ScanAction::Out => {}
        }
        let is_used = line.check_ins > 0;
        let is_inside = line.inside.is_some();
        let attendance = self.attendance_mut(id);
        attendance.arrived = attendance.arrived + u64::from(is_used) - u64::from(was_used);
        attendance.inside = attendance.inside + u64::from(is_inside) - u64::from(before.is_some());
        match (scan.action, before) {
            (ScanAction::Undo(_), Some(undone)) => {
                let counts = attendance.door_mut(&undone.door);
                counts.check_ins = counts.check_ins.saturating_sub(1);
            }
            (ScanAction::In, _) => attendance.door_mut(&check_in.door).check_ins += 1,
            _ => attendance.door_mut(&check_in.door).check_outs += 1,
        }
    }

    pub(super) fn attendance_mut(&mut self, id: ShowtimeId) -> &mut Attendance {
        self.passes.attendance.get_or_default([id.0])
    }

    pub(crate) fn arrivals(&self, id: ShowtimeId) -> Option<Arrivals> {
        let sold = self.showtimes.get(&id)?.seats.counts.iter().map(|it| u64::from(it.of(SeatState::Sold))).sum();
        let Attendance { arrived, inside, doors } = self.passes.attendance.get(&[id.0]).cloned().unwrap_or_default();
        let mut conflicts: Vec<_> = self.passes.conflicts.with_prefix(&[id.0]).map(|(_, conflict)| conflict).collect();
        conflicts.sort_by_key(|it| Reverse((it.synced_at, it.scan.at)));
        let conflicts = conflicts.into_iter().take(LISTED_CONFLICTS_MAX).cloned().collect();
        Some(Arrivals { sold, arrived, inside: inside.saturating_sub(self.count_ended_visits(id)), doors, conflicts })
    }
}
