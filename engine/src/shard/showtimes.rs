//! The showtimes of a shard. They remember which of them changed, so that a checkpoint looks only at those.

use super::showtime::Showtime;
use crate::{OrganisationId, ShowtimeId};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Deref;

/// The showtimes by id. They change only through [`get_mut`](Self::get_mut), which marks them as changed.
#[derive(Debug, Default)]
pub(crate) struct Showtimes {
    map: BTreeMap<ShowtimeId, Showtime>,
    /// Those of each organisation.
    of_house: BTreeSet<(OrganisationId, ShowtimeId)>,
    /// Those that may have changed since they were last written.
    dirty: BTreeSet<ShowtimeId>,
    /// The one touched last. Most changes touch the same showtime as the change before, and need no look into the set.
    last: Option<ShowtimeId>,
}

impl Deref for Showtimes {
    type Target = BTreeMap<ShowtimeId, Showtime>;

    fn deref(&self) -> &Self::Target {
        &self.map
    }
}

impl Showtimes {
    fn touch(&mut self, id: ShowtimeId) {
        if self.last != Some(id) {
            self.dirty.insert(id);
            self.last = Some(id);
        }
    }

    pub(crate) fn insert(&mut self, id: ShowtimeId, showtime: Showtime) {
        self.touch(id);
        self.of_house.insert((showtime.organisation(), id));
        self.map.insert(id, showtime);
    }

    /// The showtimes of an organisation, in order.
    pub(crate) fn of_house(&self, house: OrganisationId) -> impl Iterator<Item = ShowtimeId> {
        let all = (house, ShowtimeId(0))..=(house, ShowtimeId(u64::MAX));
        self.of_house.range(all).map(|&(_, id)| id)
    }

    /// A showtime, to be changed.
    pub(crate) fn get_mut(&mut self, id: &ShowtimeId) -> Option<&mut Showtime> {
        self.touch(*id);
        self.map.get_mut(id)
    }

    /// Visits those that may have changed since the last time, in order.
    pub(crate) fn each_dirty(&mut self, mut work: impl FnMut(&mut Showtime)) {
        self.last = None;
        for id in std::mem::take(&mut self.dirty) {
            self.map.get_mut(&id).into_iter().for_each(&mut work);
        }
    }

    /// All of them, for a change that no row shows.
    pub(crate) fn unchanged_mut(&mut self) -> impl Iterator<Item = &mut Showtime> {
        self.map.values_mut()
    }

    /// All of them, to be loaded: none of them counts as changed afterwards.
    pub(crate) fn loading(&mut self) -> impl Iterator<Item = (ShowtimeId, &mut Showtime)> {
        self.last = None;
        self.dirty.clear();
        self.map.iter_mut().map(|(&id, showtime)| (id, showtime))
    }
}
