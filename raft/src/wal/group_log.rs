//! The log of one group in memory.

use super::record::{Ballot, EntryBody};
use crate::wal::LogPosition;
use std::collections::VecDeque;

/// The location of an entry's record on disk.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct RecordLocation {
    pub(crate) segment: u64,
    pub(crate) offset: u32,
    pub(crate) len: u32,
}

/// A log entry. The body stays in memory while the entry is recent or unwritten. The location is set once the entry is
/// on disk.
#[derive(Debug, Clone)]
struct Slot {
    position: LogPosition,
    /// A counter over the entries of all groups, which orders them by age.
    sequence: u64,
    body: Option<EntryBody>,
    location: Option<RecordLocation>,
}

/// The result of looking up an entry: its body, or its location on disk.
#[derive(Debug, Clone)]
pub(crate) enum EntryLookup {
    InMemory(LogPosition, EntryBody),
    OnDisk(LogPosition, RecordLocation),
}

/// The log of one group: the entries after the purge point, the vote, and the commit point.
///
/// The bodies of recent entries stay in memory, up to a bound. All slots from `resident_from` on have their body. A
/// body is evicted only once its record is on disk.
#[derive(Debug, Default)]
pub(crate) struct GroupLog {
    pub(crate) vote: Option<Ballot>,
    /// The last vote that is on disk.
    pub(crate) durable_vote: Option<Ballot>,
    pub(crate) committed: Option<LogPosition>,
    pub(crate) purged: Option<LogPosition>,
    slots: VecDeque<Slot>,
    resident_from: usize,
    resident_bytes: usize,
}

impl GroupLog {
    pub(crate) fn last(&self) -> Option<LogPosition> {
        self.slots.back().map(|slot| slot.position).or(self.purged)
    }

    pub(crate) fn stored_bytes_from(&self, index: u64) -> u64 {
        let slots = self.slots.iter().rev().take_while(|slot| slot.position.index >= index);
        slots.filter_map(|slot| Some(u64::from(slot.location.as_ref()?.len))).sum()
    }

    fn first_index(&self) -> Option<u64> {
        self.slots.front().map(|slot| slot.position.index)
    }

    /// Appends an entry. Fails with the expected index if the entry's index differs.
    pub(crate) fn append(
        &mut self,
        sequence: u64,
        position: LogPosition,
        body: EntryBody,
        location: Option<RecordLocation>,
    ) -> Result<(), u64> {
        if let Some(due) = self.last().map(|last| last.index + 1)
            && position.index != due
        {
            return Err(due);
        }
        self.resident_bytes += body.bytes().len();
        self.slots.push_back(Slot { position, sequence, body: Some(body), location });
        Ok(())
    }

    /// Adds an entry that was read from disk. The first one may come after a gap: entries before it were purged and
    /// their segments dropped, and the record of that purge comes only later.
    pub(crate) fn append_recovered(
        &mut self,
        sequence: u64,
        position: LogPosition,
        body: EntryBody,
        location: RecordLocation,
    ) -> Result<(), u64> {
        if self.slots.is_empty() && self.purged.is_some_and(|purged| purged.index < position.index) {
            self.resident_from = 0;
            self.resident_bytes = body.bytes().len();
            self.slots.push_back(Slot { position, sequence, body: Some(body), location: Some(location) });
            return Ok(());
        }
        self.append(sequence, position, body, Some(location))
    }

    /// The first missing index, if entries are missing between the purge point and the first entry, or before the
    /// commit point.
    pub(crate) fn first_missing_index(&self) -> Option<u64> {
        let due = self.purged.map_or(0, |purged| purged.index + 1);
        if self.first_index().is_some_and(|first| first != due) {
            return Some(due);
        }
        let next = self.last().map_or(0, |last| last.index + 1);
        self.committed.is_some_and(|committed| committed.index >= next).then_some(next)
    }

    /// Records an entry's location on disk, unless the entry has since been replaced.
    pub(crate) fn set_location(&mut self, position: LogPosition, location: RecordLocation) {
        if let Some(slot) = self.slot_of(position.index)
            && self.slots[slot].position == position
        {
            self.slots[slot].location = Some(location);
        }
    }

    fn slot_of(&self, index: u64) -> Option<usize> {
        let at = usize::try_from(index.checked_sub(self.first_index()?)?).ok()?;
        (at < self.slots.len()).then_some(at)
    }

    /// Whether the entry is in memory and not on disk yet.
    pub(crate) fn is_pending(&self, index: u64) -> bool {
        self.slot_of(index).is_some_and(|slot| self.slots[slot].location.is_none())
    }

    /// Deletes every entry after `last`.
    pub(crate) fn truncate(&mut self, last: Option<LogPosition>) {
        let keep_below = last.map_or(0, |last| last.index + 1);
        while self.slots.back().is_some_and(|slot| slot.position.index >= keep_below) {
            if let Some(slot) = self.slots.pop_back() {
                self.resident_bytes -= slot.body.map_or(0, |body| body.bytes().len());
            }
        }
        self.resident_from = self.resident_from.min(self.slots.len());
    }

    /// The position of the entry at an index, if the log has it.
    pub(crate) fn position(&self, index: u64) -> Option<LogPosition> {
        let first = self.slots.front()?.position.index;
        let slot = self.slots.get(usize::try_from(index.checked_sub(first)?).ok()?)?;
        Some(slot.position)
    }

    /// Deletes every entry up to `upto`. A purge point beyond the last entry empties the log.
    pub(crate) fn purge(&mut self, upto: LogPosition) {
        while self.slots.front().is_some_and(|slot| slot.position.index <= upto.index) {
            if let Some(slot) = self.slots.pop_front() {
                self.resident_bytes -= slot.body.map_or(0, |body| body.bytes().len());
                self.resident_from = self.resident_from.saturating_sub(1);
            }
        }
        if self.slots.is_empty() {
            // The replica may have left this node.
            self.slots.shrink_to_fit();
        }
        if self.purged.is_none_or(|purged| purged.index < upto.index) {
            self.purged = Some(upto);
        }
    }

    /// Bytes of entries in memory.
    pub(crate) fn resident_bytes(&self) -> usize {
        self.resident_bytes
    }

    /// The sequence number of the oldest evictable entry.
    pub(crate) fn oldest_resident(&self) -> Option<u64> {
        self.slots.get(self.resident_from).filter(|slot| slot.location.is_some()).map(|slot| slot.sequence)
    }

    /// Evicts the oldest entry bodies until `bytes` are freed. Only entries that are on disk and have a sequence number
    /// of at most `until` qualify. Returns the bytes freed.
    pub(crate) fn evict(&mut self, bytes: usize, until: u64) -> usize {
        let mut freed = 0;
        while freed < bytes && self.oldest_resident().is_some_and(|sequence| sequence <= until) {
            if let Some(body) = self.slots[self.resident_from].body.take() {
                freed += body.bytes().len();
            }
            self.resident_from += 1;
        }
        self.resident_bytes -= freed;
        freed
    }

    /// The entries from `start` up to, but not including, `end`, in order. Returns at most `bytes_max` of bodies, but
    /// at least one entry if there is any.
    pub(crate) fn find(&self, start: u64, end: u64, bytes_max: usize) -> Vec<EntryLookup> {
        let Some(first) = self.first_index() else { return Vec::new() };
        let from = usize::try_from(start.saturating_sub(first)).unwrap_or(usize::MAX);
        let to = usize::try_from(end.saturating_sub(first)).unwrap_or(usize::MAX).min(self.slots.len());
        let mut found = Vec::new();
        let mut bytes = 0;
        for slot in self.slots.range(from.min(to)..to) {
            let (len, entry) = match (&slot.body, slot.location) {
                (Some(body), _) => (body.bytes().len(), EntryLookup::InMemory(slot.position, body.clone())),
                (None, Some(location)) => (location.len as usize, EntryLookup::OnDisk(slot.position, location)),
                (None, None) => unreachable!("a body leaves memory only once its record has a place on disk"),
            };
            bytes += len;
            if bytes > bytes_max && !found.is_empty() {
                break;
            }
            found.push(entry);
        }
        found
    }

    /// The oldest segment with an entry of this group.
    pub(crate) fn oldest_segment(&self) -> Option<u64> {
        self.slots.front().and_then(|slot| slot.location).map(|location| location.segment)
    }

    /// Whether the log has exactly these entries.
    pub(crate) fn contains_exactly(&self, entries: &[(LogPosition, EntryBody)]) -> bool {
        let held = self.slots.iter().map(|slot| slot.position);
        held.eq(entries.iter().map(|(position, _)| *position))
    }

    /// Bytes of this group's entries on disk.
    pub(crate) fn bytes_on_disk(&self) -> u64 {
        self.slots.iter().filter_map(|slot| slot.location).map(|location| u64::from(location.len)).sum()
    }

    /// The number of entries.
    pub(crate) fn len(&self) -> usize {
        self.slots.len()
    }
}
