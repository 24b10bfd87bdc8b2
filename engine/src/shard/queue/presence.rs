//! Who is still there. Buyers inside of whom no gateway has heard for a while, and who hold nothing, leave their room to
//! others. They stay inside, and take room again as soon as they are heard.
//!
//! Only a report makes buyers count as gone: while no gateway reports, nobody does. Nothing is stored for buyers who were
//! called and never heard of, however many a step calls: those are counted by segment.

use super::{Queue, TicketStanding};
use crate::table::Table;
use crate::{Millis, TicketNumber, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// How long buyers may be silent.
const IDLE_TIMEOUT: Millis = Millis(60_000);
/// After a longer pause between two reports, everybody's silence is counted anew.
const PAUSE_MAX: Millis = Millis(45_000);
/// The least time between two reports that are remembered.
const MARK_EVERY: Millis = Millis(5_000);

/// The reports of gateways.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Reports {
    last: Timestamp,
    /// Reports of the last minute, and the number of the next segment at each, oldest first.
    marks: Vec<(Timestamp, u64)>,
    /// Who was called in a segment before this one counts as gone until heard of.
    silent_before: u64,
}

/// A buyer inside of whom a gateway has heard.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct LastSeen {
    at: Timestamp,
    is_gone: bool,
}

/// Who of the buyers inside is still there.
#[derive(Debug, Default)]
pub(super) struct Presence {
    pub(super) reports: Reports,
    /// By ticket number.
    pub(super) heard: Table<LastSeen>,
    counts: Counts,
    /// Tickets inside with which something is held. Derived.
    holders: BTreeSet<u64>,
}

/// Derived from the rest.
#[derive(Debug, Default, PartialEq, Eq)]
struct Counts {
    /// Those heard of who take room, by the time when they were heard last.
    there: BTreeSet<(Timestamp, u64)>,
    /// Those heard of who have not claimed yet, by segment.
    called: BTreeMap<u64, BTreeSet<u64>>,
    /// How many buyers inside count as gone.
    gone: u64,
}

impl Counts {
    fn remove(&mut self, number: u64, heard: LastSeen) {
        if heard.is_gone {
            self.gone -= 1;
        } else {
            self.there.remove(&(heard.at, number));
        }
    }
}

impl Presence {
    /// A buyer who is called, in this segment if the call was the first, or who shops.
    fn mark_seen(&mut self, number: u64, segment: Option<u64>, now: Timestamp) {
        let fresh = LastSeen { at: now, is_gone: false };
        match self.heard.get_mut(number) {
            Some(heard) => {
                let before = std::mem::replace(heard, fresh);
                self.counts.remove(number, before);
            }
            None => {
                if let Some(segment) = segment {
                    self.counts.gone -= u64::from(segment < self.reports.silent_before);
                    self.counts.called.entry(segment).or_default().insert(number);
                }
                self.heard.insert(number, fresh);
            }
        }
        self.counts.there.insert((now, number));
    }

    /// A buyer claims, or gives up a ticket that was called.
    fn end_call(&mut self, number: u64, segment: u64) {
        let called = self.counts.called.get_mut(&segment);
        if called.is_none_or(|called| !called.remove(&number)) {
            self.counts.gone -= u64::from(segment < self.reports.silent_before);
        } else if self.counts.called[&segment].is_empty() {
            self.counts.called.remove(&segment);
        }
    }

    /// A buyer is no longer inside.
    fn remove(&mut self, number: u64) {
        self.holders.remove(&number);
        if let Some(heard) = self.heard.remove(number) {
            self.counts.remove(number, heard);
        }
    }
}

impl Queue {
    /// Buyers inside who take room.
    pub(crate) fn present(&self) -> u64 {
        self.head.active - self.presence.counts.gone
    }

    /// Buyers inside who take room and hold nothing yet.
    pub(super) fn empty_handed(&self) -> u64 {
        self.present() - self.presence.holders.len() as u64
    }

    /// Notes that a buyer is there. Of those outside nothing is noted.
    pub(crate) fn mark_seen(&mut self, number: TicketNumber, now: Timestamp) {
        if !self.rules.notices_absence {
            return;
        }
        let segment = match self.presence.heard.get(number.0) {
            Some(_) => None,
            None => match self.standing(number) {
                TicketStanding::Called { segment, .. } => segment,
                TicketStanding::Shopping { .. } => None,
                _ => return,
            },
        };
        self.presence.mark_seen(number.0, segment, now);
    }

    /// Notes that something is held with a ticket. Who holds something takes room.
    pub(crate) fn record_hold(&mut self, number: TicketNumber, now: Timestamp) {
        if !matches!(self.standing(number), TicketStanding::Shopping { .. }) {
            return;
        }
        self.presence.holders.insert(number.0);
        if self.presence.heard.get(number.0).is_some_and(|heard| heard.is_gone) {
            self.mark_seen(number, now);
        }
    }

    /// The same while the state is loaded: everything else is there already.
    pub(crate) fn load_holder(&mut self, number: TicketNumber) {
        if self.ticket(number).is_some() && matches!(self.standing(number), TicketStanding::Shopping { .. }) {
            self.presence.holders.insert(number.0);
        }
    }

    /// Notes that nothing is held with a ticket any more.
    pub(crate) fn record_last_hold_ended(&mut self, number: TicketNumber) {
        self.presence.holders.remove(&number.0);
    }

    /// A ticket that was called in this segment is claimed or given up.
    pub(super) fn untrack_call(&mut self, number: TicketNumber, segment: u64) {
        self.presence.end_call(number.0, segment);
    }

    /// A buyer is no longer inside.
    pub(super) fn untrack_presence(&mut self, number: TicketNumber) {
        self.presence.remove(number.0);
    }

    /// The time to claim is over for everybody who is still called in this segment.
    pub(super) fn untrack_calls(&mut self, segment: u64) {
        let heard = self.presence.counts.called.remove(&segment).unwrap_or_default();
        if segment < self.presence.reports.silent_before {
            let called = self.segments.get(segment).map_or(0, |segment| segment.called);
            self.presence.counts.gone -= called - heard.len() as u64;
        }
        heard.into_iter().for_each(|number| self.presence.remove(number));
    }

    /// Takes the report of a gateway: it has heard of these buyers since its last one. Whoever has been silent for a
    /// minute, while gateways listened, counts as gone.
    pub(crate) fn report(&mut self, heard: &[TicketNumber], now: Timestamp) {
        for &number in heard {
            if self.ticket(number).is_some() {
                self.mark_seen(number, now);
            }
        }
        let reports = &mut self.presence.reports;
        if now - reports.last > PAUSE_MAX {
            reports.marks.clear();
        }
        reports.last = now;
        if reports.marks.last().is_none_or(|&(at, _)| now - at >= MARK_EVERY) {
            reports.marks.push((now, self.head.next_segment));
        }
        self.attendance_dirty = true;
        let old = reports.marks.partition_point(|&(at, _)| at + IDLE_TIMEOUT <= now);
        let Some(latest) = old.checked_sub(1) else { return };
        reports.marks.drain(..latest);
        let (listened_at, next_segment) = reports.marks[0];

        let from = reports.silent_before;
        reports.silent_before = from.max(next_segment);
        let segments = self.segments.iter_from(from).take_while(|&(number, _)| number < next_segment);
        for (number, segment) in segments.filter(|(_, segment)| !segment.is_over) {
            let heard = self.presence.counts.called.get(&number).map_or(0, |called| called.len() as u64);
            self.presence.counts.gone += segment.called - heard;
        }
        let silent = self.presence.counts.there.range(..=(listened_at, u64::MAX));
        let silent: Vec<_> = silent.copied().filter(|(_, number)| !self.presence.holders.contains(number)).collect();
        for silent in silent {
            self.presence.counts.there.remove(&silent);
            self.presence.counts.gone += 1;
            self.presence.heard.get_mut(silent.1).expect("somebody there was heard of").is_gone = true;
        }
    }

    /// Derives who is there from what is stored.
    fn count_present(&self) -> Result<Counts, String> {
        let mut counts = Counts::default();
        for (number, heard) in self.presence.heard.iter() {
            let standing = self.ticket(TicketNumber(number)).map(|_| self.standing(TicketNumber(number)));
            match standing {
                Some(TicketStanding::Called { segment: Some(segment), .. }) => {
                    counts.called.entry(segment).or_default().insert(number);
                }
                Some(TicketStanding::Called { .. } | TicketStanding::Shopping { .. }) => {}
                _ => return Err(format!("ticket {number} was heard of and is not inside")),
            }
            if heard.is_gone {
                counts.gone += 1;
            } else {
                counts.there.insert((heard.at, number));
            }
        }
        let silent = |&(number, _): &(u64, _)| number < self.presence.reports.silent_before;
        for (number, segment) in self.live_segments().take_while(silent) {
            let heard = counts.called.get(&number).map_or(0, |called| called.len() as u64);
            counts.gone += segment.called.checked_sub(heard).ok_or("more were heard of than were called")?;
        }
        if counts.gone > self.head.active {
            return Err("more buyers are gone than were inside".into());
        }
        Ok(counts)
    }

    /// Rebuilds what is derived.
    pub(super) fn load_presence(&mut self) -> Result<(), String> {
        self.presence.counts = self.count_present()?;
        Ok(())
    }

    /// Checks what is derived. `holders` are the tickets with which something is held.
    pub(crate) fn audit_presence(&self, holders: &BTreeSet<u64>) -> Result<(), String> {
        let is_inside = |number: &&u64| matches!(self.standing(TicketNumber(**number)), TicketStanding::Shopping { .. });
        if !holders.iter().filter(is_inside).eq(&self.presence.holders) {
            return Err("the tickets that hold something do not match the holds".into());
        }
        match self.count_present()? == self.presence.counts {
            true => Ok(()),
            false => Err("the count of those who are gone is wrong".into()),
        }
    }
}
