//! Presence tracking (idle detection) for called and admitted buyers.
//!
//! A buyer who holds nothing and whom no gateway has seen for a while is absent, and stops counting against capacity.
//! The buyer stays admitted and counts again when next seen.
//!
//! Only a gateway's report marks buyers as absent, so none become absent while no gateway reports. Buyers who were
//! called but never seen are counted per segment and need no storage, however many a step calls.

use super::{Queue, TicketStanding};
use crate::storage::table::Table;
use crate::{Millis, TicketNumber, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum gap between presence reports. A longer gap restarts every buyer's idle timer.
const REPORT_GAP_MAX: Millis = Millis(45_000);
/// The minimum interval between entries of `Reports::marks`.
const MARK_EVERY: Millis = Millis(5_000);

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
struct Mark {
    at: Timestamp,
    /// The queue's next segment at that time.
    next_segment: u64,
}

/// The timing of recent presence reports from gateways.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Reports {
    last: Timestamp,
    /// The times of the reports within the idle timeout, oldest first, each with the next segment number at that time.
    marks: Vec<Mark>,
    /// Buyers called in segments before this number count as absent until they are seen.
    silent_before: u64,
}

/// When a gateway last saw a called or admitted buyer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct LastSeen {
    at: Timestamp,
    is_gone: bool,
}

/// Which called and admitted buyers are still present.
#[derive(Debug, Default)]
pub(super) struct Presence {
    pub(super) reports: Reports,
    /// When each buyer was last seen, by ticket number.
    pub(super) last_seen: Table<LastSeen>,
    counts: Counts,
    /// Admitted tickets that have a hold. Derived.
    holders: BTreeSet<u64>,
}

/// Indexes and counters derived from the stored presence data.
#[derive(Debug, Default, PartialEq, Eq)]
struct Counts {
    /// Seen buyers who count against capacity, ordered by when they were last seen.
    present: BTreeSet<(Timestamp, u64)>,
    /// Seen buyers who have not claimed yet, by segment.
    called: BTreeMap<u64, BTreeSet<u64>>,
    /// The number of absent buyers.
    absent: u64,
}

impl Counts {
    fn remove(&mut self, number: u64, seen: LastSeen) {
        if seen.is_gone {
            self.absent -= 1;
        } else {
            self.present.remove(&(seen.at, number));
        }
    }
}

impl Presence {
    /// Marks a called or shopping buyer as seen. `segment` is set for a buyer's first call.
    fn mark_seen(&mut self, number: u64, segment: Option<u64>, now: Timestamp) {
        let fresh = LastSeen { at: now, is_gone: false };
        match self.last_seen.get_mut(number) {
            Some(seen) => {
                let before = std::mem::replace(seen, fresh);
                self.counts.remove(number, before);
            }
            None => {
                if let Some(segment) = segment {
                    self.counts.absent -= u64::from(segment < self.reports.silent_before);
                    self.counts.called.entry(segment).or_default().insert(number);
                }
                self.last_seen.insert(number, fresh);
            }
        }
        self.counts.present.insert((now, number));
    }

    /// Updates the counts when a called ticket is claimed or abandoned.
    fn end_call(&mut self, number: u64, segment: u64) {
        let called = self.counts.called.get_mut(&segment);
        if called.is_none_or(|called| !called.remove(&number)) {
            self.counts.absent -= u64::from(segment < self.reports.silent_before);
        } else if self.counts.called[&segment].is_empty() {
            self.counts.called.remove(&segment);
        }
    }

    /// Stops tracking a buyer who is no longer called or admitted.
    fn remove(&mut self, number: u64) {
        self.holders.remove(&number);
        if let Some(seen) = self.last_seen.remove(number) {
            self.counts.remove(number, seen);
        }
    }
}

impl Queue {
    /// The number of called and admitted buyers who count against capacity.
    pub(crate) fn present(&self) -> u64 {
        self.head.active - self.presence.counts.absent
    }

    /// The number of present buyers without a hold.
    pub(crate) fn present_without_hold(&self) -> u64 {
        self.present() - self.presence.holders.len() as u64
    }

    /// Marks a buyer as seen. Ignores buyers who are neither called nor admitted.
    pub(crate) fn mark_seen(&mut self, number: TicketNumber, now: Timestamp) {
        if !self.rules.notices_absence {
            return;
        }
        let segment = match self.presence.last_seen.get(number.0) {
            Some(_) => None,
            None => match self.standing(number) {
                TicketStanding::Called { segment, .. } => segment,
                TicketStanding::Shopping { .. } => None,
                _ => return,
            },
        };
        self.presence.mark_seen(number.0, segment, now);
    }

    /// Records that a ticket has a hold. A buyer with a hold always counts against capacity.
    pub(crate) fn record_hold(&mut self, number: TicketNumber, now: Timestamp) {
        if !matches!(self.standing(number), TicketStanding::Shopping { .. }) {
            return;
        }
        self.presence.holders.insert(number.0);
        if self.presence.last_seen.get(number.0).is_some_and(|seen| seen.is_gone) {
            self.mark_seen(number, now);
        }
    }

    /// Records that a ticket has a hold during loading, when the rest of the presence state is already restored.
    pub(crate) fn load_holder(&mut self, number: TicketNumber) {
        if self.ticket(number).is_some() && matches!(self.standing(number), TicketStanding::Shopping { .. }) {
            self.presence.holders.insert(number.0);
        }
    }

    /// Whether a buyer who is choosing seats has a hold.
    pub(crate) fn has_holders(&self) -> bool {
        !self.presence.holders.is_empty()
    }

    /// Records that a ticket's last hold has ended.
    pub(crate) fn record_last_hold_ended(&mut self, number: TicketNumber) {
        self.presence.holders.remove(&number.0);
    }

    /// Updates presence when a ticket called in `segment` is claimed or abandoned.
    pub(super) fn untrack_call(&mut self, number: TicketNumber, segment: u64) {
        self.presence.end_call(number.0, segment);
    }

    /// Stops tracking a buyer who is no longer called or admitted.
    pub(super) fn untrack_presence(&mut self, number: TicketNumber) {
        self.presence.remove(number.0);
    }

    /// Stops tracking a segment's unclaimed tickets when its claim window closes.
    pub(super) fn untrack_calls(&mut self, segment: u64) {
        let seen = self.presence.counts.called.remove(&segment).unwrap_or_default();
        if segment < self.presence.reports.silent_before {
            let called = self.segments.get(segment).map_or(0, |segment| segment.called);
            self.presence.counts.absent -= called - seen.len() as u64;
        }
        seen.into_iter().for_each(|number| self.presence.remove(number));
    }

    /// Applies a gateway's report of the buyers seen since its previous report. Buyers unseen during `idle_timeout`
    /// of continuous reporting become absent.
    pub(crate) fn report(&mut self, seen: &[TicketNumber], now: Timestamp, idle_timeout: Option<Millis>) {
        for &number in seen {
            if self.ticket(number).is_some() {
                self.mark_seen(number, now);
            }
        }
        let Some(idle_timeout) = idle_timeout else { return };
        let reports = &mut self.presence.reports;
        if now - reports.last > REPORT_GAP_MAX {
            reports.marks.clear();
        }
        reports.last = now;
        if reports.marks.last().is_none_or(|mark| now - mark.at >= MARK_EVERY) {
            reports.marks.push(Mark { at: now, next_segment: self.head.next_segment });
        }
        self.attendance_dirty = true;
        let old = reports.marks.partition_point(|mark| mark.at + idle_timeout <= now);
        let Some(latest) = old.checked_sub(1) else { return };
        reports.marks.drain(..latest);
        let Mark { at: listened_at, next_segment } = reports.marks[0];

        let from = reports.silent_before;
        reports.silent_before = from.max(next_segment);
        let segments = self.segments.iter_from(from).take_while(|&(number, _)| number < next_segment);
        for (number, segment) in segments.filter(|(_, segment)| !segment.is_over) {
            let seen = self.presence.counts.called.get(&number).map_or(0, |called| called.len() as u64);
            self.presence.counts.absent += segment.called - seen;
        }
        let silent = self.presence.counts.present.range(..=(listened_at, u64::MAX));
        let silent: Vec<_> = silent.copied().filter(|(_, number)| !self.presence.holders.contains(number)).collect();
        for silent in silent {
            self.presence.counts.present.remove(&silent);
            self.presence.counts.absent += 1;
            self.presence.last_seen.get_mut(silent.1).expect("every present buyer has a last-seen time").is_gone = true;
        }
    }

    /// Computes the counts from the stored data.
    fn count_present(&self) -> Result<Counts, String> {
        let mut counts = Counts::default();
        for (number, seen) in self.presence.last_seen.iter() {
            let standing = self.ticket(TicketNumber(number)).map(|_| self.standing(TicketNumber(number)));
            match standing {
                Some(TicketStanding::Called { segment: Some(segment), .. }) => {
                    counts.called.entry(segment).or_default().insert(number);
                }
                Some(TicketStanding::Called { .. } | TicketStanding::Shopping { .. }) => {}
                _ => return Err(format!("ticket {number} has a presence record but is neither called nor admitted")),
            }
            if seen.is_gone {
                counts.absent += 1;
            } else {
                counts.present.insert((seen.at, number));
            }
        }
        let silent = |&(number, _): &(u64, _)| number < self.presence.reports.silent_before;
        for (number, segment) in self.live_segments().take_while(silent) {
            let seen = counts.called.get(&number).map_or(0, |called| called.len() as u64);
            counts.absent += segment.called.checked_sub(seen).ok_or("more buyers were seen than were called")?;
        }
        if counts.absent > self.head.active {
            return Err("more buyers are absent than are active".into());
        }
        Ok(counts)
    }

    /// Rebuilds the derived state.
    pub(super) fn load_presence(&mut self) -> Result<(), String> {
        self.presence.counts = self.count_present()?;
        Ok(())
    }

    /// Verifies the derived state. `holders` are the tickets that have a hold.
    pub(crate) fn audit_presence(&self, holders: &BTreeSet<u64>) -> Result<(), String> {
        let is_inside =
            |number: &&u64| matches!(self.standing(TicketNumber(**number)), TicketStanding::Shopping { .. });
        if !holders.iter().filter(is_inside).eq(&self.presence.holders) {
            return Err("the tickets that hold something do not match the holds".into());
        }
        match self.count_present()? == self.presence.counts {
            true => Ok(()),
            false => Err("the count of absent buyers is wrong".into()),
        }
    }
}
