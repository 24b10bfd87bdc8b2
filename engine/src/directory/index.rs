//! Secondary indexes of the directory. They are derived from the records and never stored.

use super::Directory;
use crate::{
    DraftRecord, EventEntry, EventId, GroupId, OrganisationId, RoomId, RoomRecord, SeatMap, ShowtimeId, ShowtimeRecord,
    ShowtimeState, Timestamp, VenueId,
};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::sync::OnceLock;

/// Record ids by query key.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Index {
    pub(super) events: BTreeSet<(OrganisationId, EventId)>,
    pub(super) venues: BTreeSet<(OrganisationId, VenueId)>,
    pub(super) drafts: BTreeSet<(OrganisationId, ShowtimeId)>,
    /// The showtimes of each event, by start.
    pub(super) showtimes: BTreeSet<(EventId, Timestamp, ShowtimeId)>,
    /// The drafts that belong to an existing event.
    drafts_by_event: BTreeSet<(EventId, ShowtimeId)>,
    /// Events that have drafts and no showtime.
    planned: BTreeSet<EventId>,
    pub(super) provisioning: BTreeSet<ShowtimeId>,
    rooms: BTreeSet<(OrganisationId, RoomId)>,
    /// The room of each current run.
    pub(super) runs: BTreeMap<ShowtimeId, RoomId>,
    loads: BTreeMap<GroupId, Load>,
    /// The number of places in each version of a venue's layout.
    places: BTreeMap<(VenueId, u32), u64>,
}

/// How many showtimes a group has.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Load {
    /// The number of showtimes, including archived ones, which stay in their group.
    pub(super) showtimes: usize,
    pub(super) archived: usize,
    /// Drafts, which will be showtimes of this group.
    pub(super) drafts: usize,
}

/// The key range of [`Index::showtimes`] for an event's showtimes that start in this period.
pub(super) fn start_time_range(
    event: EventId,
    from: Timestamp,
    last: Timestamp,
) -> RangeInclusive<(EventId, Timestamp, ShowtimeId)> {
    (event, from, ShowtimeId(0))..=(event, last, ShowtimeId(u64::MAX))
}

impl Index {
    /// Builds the index from a directory's records.
    pub(super) fn of(directory: &Directory) -> Self {
        let mut index = Self {
            events: directory.events.values().map(|entry| (entry.organisation, entry.event)).collect(),
            venues: directory.venues.values().map(|venue| (venue.organisation, venue.venue)).collect(),
            rooms: directory.rooms.values().map(|room| (room.organisation, room.room)).collect(),
            runs: directory.rooms.values().map(|room| (room.run, room.room)).collect(),
            ..Self::default()
        };
        directory.venues.values().for_each(|venue| index.add_seat_map(venue.venue, venue.seat_map_version, &venue.map));
        directory.seat_maps.iter().for_each(|(&(venue, version), map)| index.add_seat_map(venue, version, map));
        directory.showtimes.values().for_each(|record| index.add_showtime(record));
        directory.drafts.values().for_each(|draft| index.add_draft(draft));
        index
    }

    pub(super) fn load(&self, group: GroupId) -> Load {
        self.loads.get(&group).copied().unwrap_or_default()
    }

    /// The number of places in one version of a venue's layout.
    pub(super) fn places(&self, venue: VenueId, version: u32) -> u64 {
        self.places.get(&(venue, version)).copied().unwrap_or(0)
    }

    pub(super) fn add_seat_map(&mut self, venue: VenueId, version: u32, map: &SeatMap) {
        self.places.insert((venue, version), map.place_count());
    }

    pub(super) fn has_showtimes(&self, event: EventId) -> bool {
        self.starts_between(event, None, None)
    }

    /// Whether an event has a showtime that starts at `from` or later and before `to`.
    pub(super) fn starts_between(&self, event: EventId, from: Option<Timestamp>, to: Option<Timestamp>) -> bool {
        let last = to.map_or(Some(u64::MAX), |to| to.0.checked_sub(1)).map(Timestamp);
        let (from, Some(last)) = (from.unwrap_or_default(), last) else { return false };
        from <= last && self.showtimes.range(start_time_range(event, from, last)).next().is_some()
    }

    pub(super) fn has_drafts(&self, event: EventId) -> bool {
        self.drafts_by_event.range((event, ShowtimeId(0))..=(event, ShowtimeId(u64::MAX))).next().is_some()
    }

    /// The showtimes of an event, ordered by start time.
    pub(super) fn by_start(&self, event: EventId) -> impl Iterator<Item = ShowtimeId> {
        self.showtimes.range(start_time_range(event, Timestamp(0), Timestamp(u64::MAX))).map(|&(.., id)| id)
    }

    /// Whether an event has drafts and no showtime. Only its organisation may see it then.
    pub(super) fn is_planned(&self, event: EventId) -> bool {
        self.planned.contains(&event)
    }

    pub(super) fn planned(&self) -> impl Iterator<Item = EventId> {
        self.planned.iter().copied()
    }

    /// Recomputes whether an event has only drafts.
    fn update_planned(&mut self, event: EventId) {
        if self.has_drafts(event) && !self.has_showtimes(event) {
            self.planned.insert(event);
        } else {
            self.planned.remove(&event);
        }
    }

    pub(super) fn rooms_of(&self, organisation: OrganisationId) -> impl Iterator<Item = &RoomId> {
        self.rooms.range((organisation, RoomId(0))..=(organisation, RoomId(u64::MAX))).map(|(_, room)| room)
    }

    /// How many drafts an organisation has.
    pub(super) fn draft_count(&self, organisation: OrganisationId) -> usize {
        self.drafts.range((organisation, ShowtimeId(0))..=(organisation, ShowtimeId(u64::MAX))).count()
    }

    fn add_showtime(&mut self, record: &ShowtimeRecord) {
        let id = record.showtime;
        self.showtimes.insert((record.event, record.starts_at, id));
        let load = self.loads.entry(id.group()).or_default();
        load.showtimes += 1;
        load.archived += usize::from(record.state == ShowtimeState::Archived);
        if record.state == ShowtimeState::Provisioning {
            self.provisioning.insert(id);
        }
        self.planned.remove(&record.event);
    }

    fn remove_showtime(&mut self, record: &ShowtimeRecord) {
        let id = record.showtime;
        self.showtimes.remove(&(record.event, record.starts_at, id));
        let load = self.loads.entry(id.group()).or_default();
        load.showtimes -= 1;
        load.archived -= usize::from(record.state == ShowtimeState::Archived);
        self.provisioning.remove(&id);
        self.update_planned(record.event);
    }

    fn add_draft(&mut self, draft: &DraftRecord) {
        self.drafts.insert((draft.organisation, draft.showtime));
        if let Some(event) = draft.event {
            self.drafts_by_event.insert((event, draft.showtime));
            self.update_planned(event);
        }
        self.loads.entry(draft.showtime.group()).or_default().drafts += 1;
    }

    fn remove_draft(&mut self, draft: &DraftRecord) {
        self.drafts.remove(&(draft.organisation, draft.showtime));
        if let Some(event) = draft.event {
            self.drafts_by_event.remove(&(event, draft.showtime));
            self.update_planned(event);
        }
        let load = self.loads.entry(draft.showtime.group()).or_default();
        load.drafts -= 1;
        if *load == Load::default() {
            self.loads.remove(&draft.showtime.group());
        }
    }
}

/// Indexed records must be changed only through these methods.
impl Directory {
    pub(super) fn put_event(&mut self, entry: EventEntry) {
        self.index.events.insert((entry.organisation, entry.event));
        self.search_texts.insert(entry.event, OnceLock::new());
        self.events.insert(entry.event, entry);
    }

    pub(super) fn remove_event(&mut self, id: EventId) {
        if let Some(entry) = self.events.remove(id) {
            self.index.events.remove(&(entry.organisation, id));
            self.search_texts.remove(&id);
        }
    }

    pub(super) fn put_showtime(&mut self, record: ShowtimeRecord) {
        let id = record.showtime;
        if let Some(before) = self.showtimes.get(&id) {
            self.index.remove_showtime(before);
        }
        self.index.add_showtime(&record);
        self.showtimes.insert(id, record);
        self.update_demand(id);
    }

    pub(super) fn store_draft(&mut self, draft: DraftRecord) {
        let id = draft.showtime;
        self.remove_draft(id);
        self.index.add_draft(&draft);
        self.drafts.insert(id, draft);
        self.update_demand(id);
    }

    pub(super) fn remove_draft(&mut self, id: ShowtimeId) {
        if let Some(draft) = self.drafts.remove(id) {
            self.index.remove_draft(&draft);
            self.demand.stated.remove(id);
            self.demand.draft_places.remove(id);
            self.update_demand(id);
        }
    }

    pub(super) fn put_room(&mut self, room: RoomRecord) {
        self.remove_room(room.room);
        self.index.rooms.insert((room.organisation, room.room));
        self.index.runs.insert(room.run, room.room);
        self.rooms.insert([room.room.0], room);
    }

    pub(super) fn remove_room(&mut self, id: RoomId) {
        if let Some(room) = self.rooms.remove([id.0]) {
            self.index.rooms.remove(&(room.organisation, id));
            self.index.runs.remove(&room.run);
        }
    }

    /// Builds the index after loading.
    pub(super) fn build_index(&mut self) {
        self.index = Index::of(self);
        self.demand.coming = self.find_coming_sales();
        self.search_texts = self.events.keys().map(|&id| (id, OnceLock::new())).collect();
    }

    /// Compares the index with a freshly built one.
    pub(super) fn audit_index(&self) -> Result<(), String> {
        if self.index != Index::of(self) || self.demand.coming != self.find_coming_sales() {
            return Err("the index does not match the records".into());
        }
        let is_right = |(id, text): (&EventId, &OnceLock<Box<crate::EventText>>)| {
            let event = self.events.get(id);
            event.is_some_and(|event| text.get().is_none_or(|text| **text == crate::EventText::new(&event.details)))
        };
        if self.search_texts.len() != self.events.len() || !self.search_texts.iter().all(is_right) {
            return Err("the texts for searches do not match the events".into());
        }
        Ok(())
    }
}
