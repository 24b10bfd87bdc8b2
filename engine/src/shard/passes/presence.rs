//! Who is inside, from level 5. The log of commands decides each verdict, but presence, counts and conflicts are derived
//! from each pass's [`scan_log`], so the order in which doors sync does not matter.

use super::RecordedScan;
use super::ScansSinceReset;
use super::check_in::{CONFLICTS_MAX, result};
use super::scan_log::{self, Effect, LoggedScan, replay};
use super::{StoredLine, line_key};
use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::attributes::ScanResets;
use crate::shard::seat_state::BLOCKS_MAX;
use crate::{
    CheckIn, Event, LineId, OCCUPIED_BLOCK_REASON, OrderId, OrderView, Scan, ScanAction, ScanConflict, ScanResult,
    ScanVerdict, SeatId, SeatState, ShowtimeId, Timestamp,
};
use std::borrow::Cow;

/// What the scans of a pass say.
#[derive(Default)]
pub(super) struct Presence {
    /// Whether any of its codes has admitted somebody.
    pub(super) has_arrived: bool,
    /// How many people are inside with any of its codes.
    pub(super) people: u64,
    /// Whether its current code has admitted somebody.
    pub(super) is_used: bool,
    /// The check-in of the guest who is inside with its current code.
    pub(super) inside: Option<CheckIn>,
}

impl Presence {
    fn of(log: &[LoggedScan], generation: u16, now: Timestamp) -> Self {
        let inside = replay(log).inside;
        Self {
            has_arrived: log.iter().any(LoggedScan::is_arrival),
            people: inside.len() as u64,
            is_used: log.iter().any(|it| it.is_arrival() && it.generation == generation),
            inside: inside
                .into_iter()
                .map(|index| &log[index])
                .find(|it| it.generation == generation && !it.has_ended(now))
                .map(|it| it.scan.clone()),
        }
    }
}

/// The scans that stand for what level 4 stored in a line.
fn seed_log(line: &StoredLine, generation: u16) -> Vec<LoggedScan> {
    let logged = |scan, is_entry| LoggedScan {
        scan,
        is_entry,
        is_offline: false,
        generation,
        verdict: ScanVerdict::Valid,
        undone_by: None,
        ends_at: None,
    };
    let mut log = Vec::new();
    if line.check_ins > u32::from(line.inside.is_some()) {
        let unknown = CheckIn { door: String::new(), at: Timestamp(0), nonce: u64::MAX };
        log.extend([logged(unknown.clone(), true), logged(unknown, false)]);
    }
    log.extend(line.inside.clone().map(|scan| logged(scan, true)));
    log
}

/// The other visit in the conflict of the check-in at `index`.
fn conflicting(log: &[LoggedScan], index: usize) -> Option<CheckIn> {
    let other = replay(log).effects.into_iter().enumerate().find_map(|(at, effect)| match effect {
        Effect::Conflict(_, Some(other)) if at == index => Some(other),
        Effect::Conflict(_, Some(other)) if other == index => Some(at),
        _ => None,
    });
    other.map(|other| log[other].scan.clone())
}

/// The answer to a scan that is already in the log.
fn repeated(log: &[LoggedScan], scan: &Scan) -> Option<ScanResult> {
    if let ScanAction::Undo(_) = scan.action {
        return log.iter().any(|it| it.undone_by == Some(scan.nonce)).then(|| result(ScanVerdict::Valid));
    }
    let index =
        log.iter().position(|it| (it.scan.nonce, it.is_entry) == (scan.nonce, scan.action == ScanAction::In))?;
    Some(match log[index].verdict {
        // A door that retries a check-in must not admit its guest after the check-in was undone.
        _ if log[index].undone_by.is_some() => result(ScanVerdict::NotInside),
        verdict @ ScanVerdict::AlreadyUsed => ScanResult { earlier: conflicting(log, index), ..result(verdict) },
        verdict => result(verdict),
    })
}

/// Decides a new scan, and changes the log if somebody has passed the door or a check-in is undone. The verdict of `new`
/// says whether its code is valid.
fn decide(log: &mut Vec<LoggedScan>, action: ScanAction, new: LoggedScan) -> ScanResult {
    let or_invalid = |verdict| if new.verdict == ScanVerdict::Valid { verdict } else { new.verdict };
    let not_inside = or_invalid(ScanVerdict::NotInside);
    let already_used = or_invalid(ScanVerdict::AlreadyUsed);
    let before = replay(log);
    let visit = before
        .inside
        .iter()
        .copied()
        .find(|&index| log[index].generation == new.generation && !log[index].has_ended(new.scan.at));
    if let ScanAction::Undo(nonce) = action {
        let is_meant = |&index: &usize| {
            let is_open = before.inside.contains(&index) || matches!(before.effects[index], Effect::Conflict(..));
            log[index].is_arrival() && Some(log[index].scan.nonce) == nonce && (is_open || new.is_offline)
        };
        let undone = if nonce.is_some() {
            (0..log.len()).find(is_meant)
        } else {
            visit.filter(|&index| log[index].scan.at <= new.scan.at)
        };
        let Some(index) = undone else { return result(not_inside) };
        log[index].undone_by = Some(new.scan.nonce);
        return result(ScanVerdict::Valid);
    }
    if new.is_entry && !new.is_offline && (visit.is_some() || new.verdict != ScanVerdict::Valid) {
        let earlier = if new.verdict == ScanVerdict::Valid { visit.map(|index| log[index].scan.clone()) } else { None };
        return ScanResult { earlier, ..result(already_used) };
    }
    let index = scan_log::insert(log, new);
    let earlier = if already_used == ScanVerdict::AlreadyUsed { conflicting(log, index) } else { None };
    log[index].verdict = match replay(log).effects[index] {
        Effect::None => not_inside,
        Effect::CheckOut(_) => ScanVerdict::Valid,
        _ if earlier.is_some() => already_used,
        _ => log[index].verdict,
    };
    ScanResult { earlier, ..result(log[index].verdict) }
}

impl Shard {
    pub(in crate::shard) fn scan_resets(&self, id: ShowtimeId) -> ScanResets {
        self.attributes.get(&id).map(|it| it.scan_resets).unwrap_or_default()
    }

    /// Each pass's log becomes stale, so this takes no time per pass.
    pub(in crate::shard) fn reset_scans(&mut self, id: ShowtimeId) {
        let resets = &mut self.attributes.get_or_default(id).scan_resets;
        resets.count = resets.count.saturating_add(1);
        resets.last_at = self.state.now;
        self.passes.attendance.remove([id.0]);
        self.attributes.get_or_default(id).inside_by_window.clear();
        for key in self.passes.conflicts.with_prefix(&[id.0]).map(|(key, _)| *key).collect::<Vec<_>>() {
            self.passes.conflicts.remove(key);
        }
    }

    /// A line's scans since the last reset, and its current generation. A line that was scanned is stored.
    fn scan_log(&self, order: &OrderView, line_id: LineId) -> Option<(Cow<'_, [LoggedScan]>, u16)> {
        let all = self.passes.lines.get(order.order.counter())?;
        let resets = self.scan_resets(order.showtime).count;
        let generation = self.generation(order.order, all, line_id);
        match self.passes.attributes.get(&line_key(order.order, line_id)).and_then(|it| it.scans.as_ref()) {
            Some(scans) if scans.resets == resets => Some((Cow::Borrowed(&scans.log), generation)),
            None if resets == 0 => Some((Cow::Owned(seed_log(all.line(line_id)?, generation)), generation)),
            _ => None,
        }
    }

    pub(super) fn presence(&self, order: &OrderView, line_id: LineId) -> Presence {
        self.scan_log(order, line_id)
            .map(|(log, generation)| Presence::of(&log, generation, self.state.now))
            .unwrap_or_default()
    }

    /// Records a scan. Returns `None` if it names no pass of this showtime, or repeats or undoes a scan that is stored
    /// outside the pass's log.
    pub(super) fn log_scan(
        &mut self,
        id: ShowtimeId,
        scan: &Scan,
        check_in: &CheckIn,
        events: &mut Events,
    ) -> Option<ScanResult> {
        if check_in.at < self.scan_resets(id).last_at {
            return Some(result(ScanVerdict::Valid));
        }
        let order = self.order(scan.order).ok().filter(|order| order.showtime == id)?;
        let all = self.lines_of(order);
        let line = all.line(scan.line_id)?;
        let current = self.generation(scan.order, &all, scan.line_id);
        let before = self.scan_log(order, scan.line_id).map(|(log, _)| log.into_owned()).unwrap_or_default();
        let holder = Presence::of(&before, current, self.state.now).inside;
        let explain = |decided: ScanResult| match decided.verdict {
            ScanVerdict::Replaced => ScanResult { earlier: holder.clone(), ..decided },
            _ => decided,
        };
        if let Some(decided) = repeated(&before, scan) {
            return Some(explain(decided));
        }
        let is_other_conflict = |nonce| {
            self.passes.conflicts.contains_key(&conflict_key(id, scan, nonce))
                && !before.iter().any(|it| it.is_entry && it.scan.nonce == nonce)
        };
        match scan.action {
            ScanAction::In if is_other_conflict(scan.nonce) => return None,
            ScanAction::Undo(Some(nonce)) if is_other_conflict(nonce) => return None,
            action if line.scans.contains(&RecordedScan { nonce: scan.nonce, action }) => return None,
            _ => {}
        }
        let is_on_time = scan.action != ScanAction::In || self.is_valid_at(id, scan.line_id, check_in.at);
        let timing = if is_on_time { ScanVerdict::Valid } else { ScanVerdict::WrongTime };
        let verdict = self.invalid_because(order, &all, line, scan).unwrap_or(timing);
        // While a transfer is pending, nobody has the current code.
        let latest = if verdict == ScanVerdict::Replaced { current - 1 } else { u16::MAX };
        let generation = scan.generation.unwrap_or(current).min(latest);
        let is_entry = scan.action == ScanAction::In;
        let new = LoggedScan {
            scan: check_in.clone(),
            is_entry,
            is_offline: scan.offline_at.is_some(),
            generation,
            verdict,
            undone_by: None,
            ends_at: self.end_of_visit(id, check_in.at),
        };
        let mut log = before.clone();
        let decided = explain(decide(&mut log, scan.action, new));
        if log == before {
            return Some(decided);
        }

        self.attendance_mut(id).door_mut(&check_in.door).last_scan_at = self.state.now;
        self.recount_doors(id, scan, &before, &log);
        scan_log::trim(&mut log);
        self.recount_windows(id, &before, &log);
        let was = Presence::of(&before, current, self.state.now);
        let is = Presence::of(&log, current, self.state.now);
        let attendance = self.attendance_mut(id);
        attendance.arrived = attendance.arrived + u64::from(is.has_arrived) - u64::from(was.has_arrived);
        attendance.inside = attendance.inside + is.people - was.people;
        self.lines_mut(scan.order);
        self.passes.attributes.get_or_default(line_key(scan.order, scan.line_id)).scans =
            Some(ScansSinceReset { resets: self.scan_resets(id).count, log });
        if is_entry || decided.verdict == ScanVerdict::Valid {
            let Scan { order, line_id, action, .. } = *scan;
            let scan = Box::new(check_in.clone());
            events.push(id, Event::PassScanned { order, line_id, action, verdict: decided.verdict, scan });
        }
        if is_entry {
            self.block_occupied_seats(scan.order, scan.line_id.as_seat().as_slice(), events);
        }
        Some(decided)
    }

    /// Updates the counts of the doors and the list of conflicts after a pass's log has changed.
    fn recount_doors(&mut self, id: ShowtimeId, scan: &Scan, before: &[LoggedScan], after: &[LoggedScan]) {
        let mut listed = Vec::new();
        for (log, step) in [(before, -1), (after, 1)] {
            // A scan without a door is from level 4, and its counts never change.
            for (it, effect) in log.iter().zip(replay(log).effects).filter(|(it, _)| !it.scan.door.is_empty()) {
                let counts = self.attendance_mut(id).door_mut(&it.scan.door);
                let count = match effect {
                    Effect::None => continue,
                    Effect::CheckIn => &mut counts.check_ins,
                    Effect::CheckOut(_) => &mut counts.check_outs,
                    Effect::Conflict(..) => &mut counts.conflicts,
                };
                *count = count.saturating_add_signed(step);
                let Effect::Conflict(verdict, other) = effect else { continue };
                let key = conflict_key(id, scan, it.scan.nonce);
                if step < 0 {
                    listed.extend(self.passes.conflicts.remove(key));
                    continue;
                }
                let synced_at = listed.iter().find(|known| known.scan == it.scan).map(|known| known.synced_at);
                if synced_at.is_some() || self.attendance_mut(id).conflicts() <= CONFLICTS_MAX {
                    let result = ScanResult { earlier: other.map(|other| log[other].scan.clone()), ..result(verdict) };
                    let synced_at = synced_at.unwrap_or(self.state.now);
                    let conflict = ScanConflict {
                        order: scan.order,
                        line_id: scan.line_id,
                        scan: it.scan.clone(),
                        result,
                        synced_at,
                    };
                    self.passes.conflicts.insert(key, conflict);
                }
            }
        }
    }

    /// Blocks those of the seats that are on sale although somebody is inside with this order's pass for them.
    pub(in crate::shard) fn block_occupied_seats(&mut self, id: OrderId, seats: &[SeatId], events: &mut Events) {
        let order = self.order(id).expect("the caller found the order");
        let showtime_id = order.showtime;
        let showtime = &self.showtimes[&order.showtime];
        if !self.state.rules().blocks_occupied_seats || showtime.require_not_cancelled().is_err() {
            return;
        }
        let is_occupied = |seat: &SeatId| {
            showtime.seats.state(*seat) == SeatState::Available && self.presence(order, LineId::seat(*seat)).people > 0
        };
        let seats: Vec<SeatId> = seats.iter().copied().filter(is_occupied).collect();
        if !seats.is_empty() && showtime.blocks.len() < BLOCKS_MAX {
            self.showtime_mut(showtime_id).block(&seats, OCCUPIED_BLOCK_REASON, None);
            events.push(showtime_id, Event::SeatsBlocked { seats, reason: OCCUPIED_BLOCK_REASON.to_owned() });
        }
    }
}

fn conflict_key(id: ShowtimeId, scan: &Scan, nonce: u64) -> [u64; 4] {
    [id.0, scan.order.0, u64::from(scan.line_id.0), nonce]
}
