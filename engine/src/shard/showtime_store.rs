//! A shard's showtimes, with dirty tracking so that a checkpoint writes only those that changed. Idle showtimes are
//! [compressed](super::compressed_showtime) transparently.

use super::compressed_showtime::CompressedShowtime;
use super::showtime::Showtime;
use crate::bounds::Bounds;
use crate::incremental::cost;
use crate::row::RowWriter;
use crate::storage::memory::tree_bytes;
use crate::{Millis, OrganisationId, QueueState, Rules, ScheduledOpening, ShowtimeId, Timestamp, UserId};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Bound, Index, RangeInclusive};

/// The maximum number of showtimes that one compression step scans.
const SCANNED_PER_STEP_MAX: usize = 512;
/// The maximum number of openings that `openings_around` scans in each direction.
const OPENINGS_MAX: usize = 128;
/// How far back it looks.
const RECENT_OPENINGS: Millis = Millis::from_secs(24 * 3_600);

/// The heap of a seat in a shared seat map, with its texts and its part of the search layout.
const MAP_SEAT_BYTES: usize = 100;

/// The showtimes by id. They change only through [`get_mut`](Self::get_mut), which marks them as changed.
#[derive(Debug)]
pub(crate) struct Showtimes {
    map: BTreeMap<ShowtimeId, Slot>,
    bounds: Bounds,
    /// An index by organisation.
    of_organisation: BTreeSet<(OrganisationId, ShowtimeId)>,
    /// An index by announced opening time.
    openings: BTreeSet<(Timestamp, ShowtimeId)>,
    /// Showtimes that may have changed since they were last written.
    dirty: BTreeSet<ShowtimeId>,
    /// The showtime last marked dirty. Consecutive changes usually touch the same one, so this saves a set look-up.
    last: Option<ShowtimeId>,
    /// Where the compression pass resumes.
    compress_from: ShowtimeId,
}

#[derive(Debug)]
enum Slot {
    Active(Box<Showtime>),
    Compressed(Box<CompressedShowtime>),
}

impl Slot {
    fn get(&self, bounds: &Bounds) -> &Showtime {
        match self {
            Self::Active(showtime) => showtime,
            Self::Compressed(compressed) => compressed.get(bounds),
        }
    }

    fn get_mut(&mut self, bounds: &Bounds) -> &mut Showtime {
        if let Self::Compressed(compressed) = self {
            *self = Self::Active(compressed.take_decompressed(bounds));
        }
        let Self::Active(showtime) = self else { unreachable!("the showtime was just decompressed") };
        showtime
    }

    fn as_active(&self) -> Option<&Showtime> {
        if let Self::Active(showtime) = self { Some(showtime) } else { None }
    }

    fn is_closed(&self) -> bool {
        match self {
            Self::Active(showtime) => showtime.queue.head.state == QueueState::Closed,
            Self::Compressed(compressed) => compressed.is_closed,
        }
    }

    fn is_idle(&self, before: Timestamp) -> bool {
        self.as_active().is_none_or(|showtime| showtime.updated_at <= before)
    }
}

impl Index<&ShowtimeId> for Showtimes {
    type Output = Showtime;

    fn index(&self, id: &ShowtimeId) -> &Showtime {
        self.map[id].get(&self.bounds)
    }
}

impl Showtimes {
    pub(crate) fn new(bounds: Bounds) -> Self {
        Self {
            map: Default::default(),
            bounds,
            of_organisation: Default::default(),
            openings: Default::default(),
            dirty: Default::default(),
            last: None,
            compress_from: ShowtimeId(0),
        }
    }

    pub(crate) fn len(&self) -> usize {
        self.map.len()
    }

    pub(crate) fn contains_key(&self, id: &ShowtimeId) -> bool {
        self.map.contains_key(id)
    }

    pub(crate) fn keys(&self) -> impl Iterator<Item = &ShowtimeId> {
        self.map.keys()
    }

    pub(crate) fn get(&self, id: &ShowtimeId) -> Option<&Showtime> {
        Some(self.map.get(id)?.get(&self.bounds))
    }

    /// Iterates over all showtimes in id order. This decompresses them, so use it only for loading and audits.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (&ShowtimeId, &Showtime)> {
        self.map.iter().map(|(id, slot)| (id, slot.get(&self.bounds)))
    }

    /// The showtimes with these ids, in order.
    pub(crate) fn range(&self, ids: RangeInclusive<ShowtimeId>) -> impl DoubleEndedIterator<Item = &Showtime> {
        self.map.range(ids).map(|(_, slot)| slot.get(&self.bounds))
    }

    /// The rounds or dates with these ids that are not closed. No closed one is decompressed.
    pub(crate) fn unclosed(&self, ids: RangeInclusive<ShowtimeId>) -> impl Iterator<Item = &Showtime> {
        self.map.range(ids).filter(|(_, slot)| !slot.is_closed()).map(|(_, slot)| slot.get(&self.bounds))
    }

    /// Whether a user may have a ticket, an order or a waitlist entry in a showtime. This decompresses nothing.
    pub(crate) fn may_know(&self, id: ShowtimeId, user: UserId) -> bool {
        match self.map.get(&id) {
            Some(Slot::Compressed(compressed)) => compressed.may_contain_user(user),
            slot => slot.is_some(),
        }
    }

    /// Whether a showtime is unchanged since `before`.
    pub(crate) fn is_idle(&self, id: ShowtimeId, before: Timestamp) -> bool {
        self.map.get(&id).is_none_or(|slot| slot.is_idle(before))
    }

    /// Whether a round or a date may be read by every hold of its tour, which must not wait for a decompression.
    /// `is_past` says whether one that is idle, but not closed, may be compressed all the same.
    fn is_needed_by_tour(&self, id: ShowtimeId, before: Timestamp, is_past: impl Fn(ShowtimeId) -> bool) -> bool {
        let Some(tour) = id.tour() else { return false };
        let mut sales = self.map.range(id..=id).chain(self.map.range(tour.date_ids()));
        sales.any(|(&id, slot)| !(slot.is_closed() || slot.is_idle(before) && is_past(id)))
    }

    /// Estimates the heap of all showtimes and their seat maps.
    pub(crate) fn memory_bytes(&self) -> usize {
        let mut bytes = tree_bytes::<(ShowtimeId, Slot, [u64; 4])>(self.map.len());
        let mut maps = Vec::with_capacity(self.map.len());
        for slot in self.map.values() {
            match slot {
                Slot::Active(showtime) => {
                    bytes += showtime.memory_bytes();
                    maps.push((showtime.seats.len(), showtime.map_digest));
                }
                Slot::Compressed(compressed) => {
                    bytes += compressed.memory_bytes();
                    maps.push((compressed.seat_count, compressed.map_digest));
                }
            }
        }
        maps.sort_unstable();
        maps.dedup();
        bytes + maps.iter().map(|(seats, _)| seats * MAP_SEAT_BYTES).sum::<usize>()
    }

    /// Iterates over the showtimes after `after`, each with its query cost. A compressed showtime yields `None`, unless
    /// `user` may have a ticket or order in it.
    pub(crate) fn after(
        &self,
        after: Option<ShowtimeId>,
        user: Option<UserId>,
    ) -> impl Iterator<Item = (ShowtimeId, Option<&Showtime>, usize)> {
        let rest = self.map.range((after.map_or(Bound::Unbounded, Bound::Excluded), Bound::Unbounded));
        rest.map(move |(&id, slot)| match slot {
            Slot::Compressed(compressed) if user.is_some_and(|user| compressed.may_contain_user(user)) => {
                let cost = if compressed.has_cached_copy() { cost::READ } else { cost::DECOMPRESS_SHOWTIME };
                (id, Some(compressed.get(&self.bounds)), cost)
            }
            slot => (id, slot.as_active(), cost::READ),
        })
    }

    fn touch(&mut self, id: ShowtimeId) {
        if self.last != Some(id) {
            self.dirty.insert(id);
            self.last = Some(id);
        }
    }

    pub(crate) fn insert(&mut self, id: ShowtimeId, showtime: Showtime) {
        self.touch(id);
        self.of_organisation.insert((showtime.organisation(), id));
        self.move_opening(id, None, showtime.sale().opens_at);
        self.map.insert(id, Slot::Active(Box::new(showtime)));
    }

    /// Removes a showtime. The caller removes its rows.
    pub(crate) fn remove(&mut self, id: ShowtimeId) -> Option<Box<Showtime>> {
        let showtime = match self.map.remove(&id)? {
            Slot::Active(showtime) => showtime,
            Slot::Compressed(mut compressed) => compressed.take_decompressed(&self.bounds),
        };
        self.of_organisation.remove(&(showtime.organisation(), id));
        self.move_opening(id, showtime.sale().opens_at, None);
        Some(showtime)
    }

    /// Updates the index after a showtime's announced opening changes.
    pub(crate) fn move_opening(&mut self, id: ShowtimeId, from: Option<Timestamp>, to: Option<Timestamp>) {
        if let Some(from) = from {
            self.openings.remove(&(from, id));
        }
        self.openings.extend(to.map(|to| (to, id)));
    }

    /// See [`StateMachine::scheduled_openings`](crate::StateMachine::scheduled_openings).
    pub(crate) fn openings_around(&self, now: Timestamp) -> Vec<ScheduledOpening> {
        let opening = |&(at, showtime): &(Timestamp, ShowtimeId)| {
            let head = &self.map[&showtime].as_active()?.queue.head;
            // A tour's dates open with its rounds.
            let is_date = showtime.tour().is_some() && !showtime.is_round();
            (head.state != QueueState::Closed && !is_date).then_some(ScheduledOpening {
                showtime,
                at,
                joined: head.joined,
            })
        };
        let first = |at| (at, ShowtimeId(0));
        let since = Timestamp(now.0.saturating_sub(RECENT_OPENINGS.0));
        let recent = self.openings.range(first(since)..first(now)).rev().take(OPENINGS_MAX);
        let mut openings: Vec<ScheduledOpening> = recent.filter_map(opening).collect();
        openings.reverse();
        openings.extend(self.openings.range(first(now)..).take(OPENINGS_MAX).filter_map(opening));
        openings
    }

    /// A compressed showtime is idle, so none is decompressed.
    pub(crate) fn busy_queues(&self, len_min: u64, since: Timestamp) -> Vec<ShowtimeId> {
        let is_busy = |it: &Showtime| {
            let head = &it.queue.head;
            head.state == QueueState::Open
                && head.joined.saturating_sub(head.cursor) >= len_min
                && it.updated_at >= since
        };
        self.map
            .iter()
            .filter(|(id, it)| !id.is_rehearsal() && it.as_active().is_some_and(is_busy))
            .map(|it| *it.0)
            .collect()
    }

    /// The showtimes of an organisation, in order.
    pub(crate) fn of_organisation(&self, organisation: OrganisationId) -> impl Iterator<Item = ShowtimeId> {
        let all = (organisation, ShowtimeId(0))..=(organisation, ShowtimeId(u64::MAX));
        self.of_organisation.range(all).map(|&(_, id)| id)
    }

    pub(crate) fn is_of_organisation(&self, id: ShowtimeId, organisation: OrganisationId) -> bool {
        self.of_organisation.contains(&(organisation, id))
    }

    /// Returns a showtime for modification and marks it dirty.
    pub(crate) fn get_mut(&mut self, id: &ShowtimeId) -> Option<&mut Showtime> {
        self.touch(*id);
        Some(self.map.get_mut(id)?.get_mut(&self.bounds))
    }

    pub(crate) fn write_all(&self, rows: &mut RowWriter) {
        for (&id, slot) in &self.map {
            match slot {
                Slot::Active(showtime) => showtime.write_all(rows),
                Slot::Compressed(compressed) => compressed.write_all(id, rows),
            }
        }
    }

    /// Writes the rows changed since the last call.
    pub(crate) fn write_dirty(&mut self, rows: &mut RowWriter) {
        self.last = None;
        for id in std::mem::take(&mut self.dirty) {
            self.map.get_mut(&id).into_iter().for_each(|slot| slot.get_mut(&self.bounds).write_dirty(rows));
        }
    }

    /// Runs one step of a pass that compresses showtimes unchanged since `before`, or else packs their queues. Returns
    /// whether the pass has more steps. For `is_past`, see [`is_needed_by_tour`](Self::is_needed_by_tour).
    pub(crate) fn compress_idle(
        &mut self,
        before: Timestamp,
        rules: Rules,
        is_past: impl Fn(ShowtimeId) -> bool,
    ) -> bool {
        let batch: Vec<_> =
            self.map.range(self.compress_from..).map(|(&id, _)| id).take(SCANNED_PER_STEP_MAX + 1).collect();
        for (scanned, id) in batch.into_iter().enumerate() {
            self.compress_from = id;
            let can_compress = self.map[&id].as_active().is_some_and(|showtime| showtime.can_compress(before))
                && !self.dirty.contains(&id)
                && !self.is_needed_by_tour(id, before, &is_past);
            let slot = self.map.get_mut(&id).expect("the id was just read");
            let has_worked = match slot {
                _ if scanned == SCANNED_PER_STEP_MAX => true,
                Slot::Active(showtime) if can_compress => {
                    *slot = Slot::Compressed(Box::new(CompressedShowtime::of(showtime, rules)));
                    true
                }
                Slot::Active(showtime) => showtime.updated_at <= before && showtime.queue.pack(),
                Slot::Compressed(compressed) => compressed.compress() || compressed.drop_unread(),
            };
            if has_worked {
                return true;
            }
        }
        self.compress_from = ShowtimeId(0);
        false
    }

    /// The number of showtimes held uncompressed in memory.
    #[cfg(test)]
    pub(crate) fn uncompressed_count(&self) -> usize {
        self.map
            .values()
            .filter(|slot| !matches!(slot, Slot::Compressed(compressed) if !compressed.has_cached_copy()))
            .count()
    }

    /// Iterates mutably without marking showtimes dirty, for changes that affect no stored row.
    pub(crate) fn iter_mut_untracked(&mut self) -> impl Iterator<Item = &mut Showtime> {
        self.map.values_mut().map(|slot| slot.get_mut(&self.bounds))
    }

    /// Iterates mutably during loading, and marks all showtimes clean.
    pub(crate) fn iter_mut_for_load(&mut self) -> impl Iterator<Item = (ShowtimeId, &mut Showtime)> {
        self.last = None;
        self.dirty.clear();
        self.iter_mut_untracked().map(|showtime| (showtime.id, showtime))
    }
}
