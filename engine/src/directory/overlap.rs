//! `ScheduleOverlapping`: prevents double-booking a venue, unless the organiser allows the overlap.
//!
//! Two colleagues may add the same showtime, or one may add it again to correct a price. Every seat would then be sold
//! twice. A showtime that starts at about the same time as another at its venue is therefore refused until the caller
//! lists the other one: either both take place, or the new one replaces it.
//!
//! The other scheduling commands refuse only the same event at the same time, because API clients use them for
//! half-hourly tours, or for several events on one seating plan.
//!
//! ```text
//!   active ──replaced──▶ archived, with a successor
//! ```

use super::Directory;
use super::accessible::scheduled_showtimes;
use super::groups::ChosenGroup;
use crate::group_state::Events;
use crate::protocol::validation::{check_accessible_hours, check_capacity};
use crate::{
    Event, EventId, Millis, Outcome, Planned, Refusal, ScheduleAccessible, ScheduleOverlapping, ShowtimeId,
    ShowtimeRecord, ShowtimeState, Timestamp, TourTarget, VenueId, VenueRecord, relocated_from,
};

/// Showtimes at one venue overlap if they start less than this apart. Few shows are shorter than an hour, and a matinee
/// starts more than an hour before the evening performance.
const START_GAP_MIN: Millis = Millis(60 * 60 * 1_000);
/// The maximum number of showtimes in each list of a command.
const LISTED_SHOWTIMES_MAX: usize = 1_000;

/// The overlap and placement options of a scheduling command: see [`ScheduleOverlapping`].
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct ScheduleOptions<'a> {
    /// Whether all overlapping showtimes must be listed.
    is_strict: bool,
    /// Whether the new showtimes need dedicated groups.
    pub(super) is_hot: bool,
    /// Whether a sale without buyers moves to another group, instead of being replaced.
    is_relocation: bool,
    beside: &'a [ShowtimeId],
    pub(super) replaced: &'a [ShowtimeId],
    /// The tour whose dates they become.
    pub(super) tour: Option<TourTarget>,
    /// The organiser's estimate for each of them.
    pub(super) expected_buyers: Option<u64>,
}

impl ScheduleOptions<'_> {
    pub(super) fn expecting(expected_buyers: Option<u64>) -> Self {
        Self { expected_buyers, ..Self::default() }
    }
}

/// The time between two start times, or `None` if they are too far apart to overlap.
fn overlap_distance(one: Timestamp, other: Timestamp) -> Option<u64> {
    Some(one.0.abs_diff(other.0)).filter(|apart| *apart < START_GAP_MIN.0)
}

/// Whether a showtime can be replaced: it must be active and have the same seat map as the new one.
fn is_replaceable(record: &ShowtimeRecord, seat_map_version: u32) -> bool {
    record.state == ShowtimeState::Active && record.seat_map_version == seat_map_version
}

impl Directory {
    /// The showtimes of a venue that begin at about one of these times, in order of id. Archived ones do not count.
    pub(super) fn overlapping<'a>(
        &'a self,
        venue: VenueId,
        starts: &'a [Timestamp],
    ) -> impl Iterator<Item = &'a ShowtimeRecord> {
        self.showtimes.values().filter(move |record| {
            record.venue == venue
                && record.state != ShowtimeState::Archived
                && starts.iter().any(|start| overlap_distance(*start, record.starts_at).is_some())
        })
    }

    /// Refuses new showtimes if the venue has others at that time that the caller did not name.
    pub(super) fn check_venue_is_free(
        &self,
        venue: &VenueRecord,
        event: Option<EventId>,
        starts: &[Timestamp],
        named: ScheduleOptions<'_>,
    ) -> Result<(), Refusal> {
        if !self.state.rules().one_show_at_a_time {
            return Ok(());
        }
        let is_named = |record: &ShowtimeRecord| {
            named.beside.contains(&record.showtime)
                || named.replaced.contains(&record.showtime) && is_replaceable(record, venue.seat_map_version)
        };
        let is_twin = |record: &ShowtimeRecord| Some(record.event) == event && starts.contains(&record.starts_at);
        let is_free =
            self.overlapping(venue.venue, starts).filter(|other| named.is_strict || is_twin(other)).all(is_named);
        if is_free { Ok(()) } else { Err(Refusal::VenueTaken) }
    }

    pub(super) fn schedule_accessible(
        &mut self,
        args: &ScheduleAccessible,
        options: ScheduleOptions<'_>,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        check_accessible_hours(args.hours)?;
        let outcome = self.schedule_planned(&args.planned, options, events)?;
        self.record_accessible_hours(&outcome, args.hours);
        Ok(outcome)
    }

    pub(super) fn schedule_overlapping(
        &mut self,
        args: &ScheduleOverlapping,
        tour: Option<TourTarget>,
        options: ScheduleOptions<'_>,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        args.hours.map_or(Ok(()), check_accessible_hours)?;
        for (field, named) in [("alongside", &args.beside), ("replaces", &args.replaced)] {
            if named.len() > LISTED_SHOWTIMES_MAX {
                return Err(Refusal::out_of_bounds(
                    field,
                    format!("{} are more than {LISTED_SHOWTIMES_MAX}", named.len()),
                ));
            }
        }
        // Tickets of a replaced date must go on counting against its tour's limit.
        if args.replaced.iter().filter_map(|id| id.tour()).any(|id| tour != Some(TourTarget::Existing(id))) {
            return Err(Refusal::out_of_bounds("replaces", "only a date of the same tour can replace a tour's date"));
        }
        let moved = match &args.planned {
            Planned::Showtime(args) => relocated_from(&args.draw_secret),
            Planned::Draft(_) => None,
        };
        let named = ScheduleOptions {
            is_relocation: moved.is_some_and(|id| args.replaced == [id]),
            is_strict: args.names_all,
            is_hot: tour.map_or(args.is_hot, |tour| matches!(tour, TourTarget::New(Some(_)))),
            tour,
            beside: &args.beside,
            replaced: &args.replaced,
            expected_buyers: options.expected_buyers,
        };
        let layout = |record: &ShowtimeRecord| (record.venue, record.seat_map_version);
        let original = args.original.and_then(|id| Some((id, layout(self.showtimes.get(&id)?))));
        let outcome = self.schedule_planned(&args.planned, named, events)?;

        if let Some(hours) = args.hours {
            self.record_accessible_hours(&outcome, hours);
        }
        for new in scheduled_showtimes(&outcome) {
            if let Some((original, _)) = original.filter(|(_, same)| *same == layout(new)) {
                self.originals.insert(new.showtime, original);
            }
        }
        for &old in &args.replaced {
            self.replace(old, scheduled_showtimes(&outcome), events);
        }
        Ok(outcome)
    }

    fn schedule_planned(
        &mut self,
        planned: &Planned,
        named: ScheduleOptions<'_>,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        match planned {
            Planned::Showtime(args) => self.schedule_showtime(args, named, events),
            Planned::Draft(args) => self.publish_draft(args, named, events),
        }
    }

    /// Moves each replacement to its predecessors' group, which has their codes and counts. `groups` has the group of each
    /// start. All dates of a tour get the first, so they can follow their predecessors only into one group of a new tour.
    pub(super) fn place_replacements(
        &self,
        groups: &mut [ChosenGroup],
        (venue, starts): (&VenueRecord, &[Timestamp]),
        draft: Option<ShowtimeId>,
        named: ScheduleOptions<'_>,
    ) -> Result<(), Refusal> {
        let is_pinned = self.state.rules().pins_replacements && !named.is_relocation;
        match named.tour {
            None if is_pinned => self.pin_replacements(groups, (venue, starts), draft, named)?,
            None => {
                for (chosen, &starts_at) in groups.iter_mut().zip(starts) {
                    *chosen = self.preferred_group(*chosen, (venue, starts_at), starts.len(), named);
                }
            }
            Some(TourTarget::New(_)) if is_pinned => {
                let all = starts.iter().flat_map(|&start| self.predecessors(venue, start, starts, named));
                if let Some(shared) = self.common_group(&Vec::from_iter(all), named) {
                    groups.fill(shared);
                }
            }
            Some(_) => {}
        }
        Ok(())
    }

    fn pin_replacements(
        &self,
        groups: &mut [ChosenGroup],
        (venue, starts): (&VenueRecord, &[Timestamp]),
        draft: Option<ShowtimeId>,
        named: ScheduleOptions<'_>,
    ) -> Result<(), Refusal> {
        let mut pinned = Vec::new();
        for (chosen, &start) in groups.iter_mut().zip(starts) {
            let predecessors = self.predecessors(venue, start, starts, named);
            if !predecessors.is_empty() {
                let reason = "these sales are in different groups, so one showtime cannot replace them all";
                *chosen = self
                    .common_group(&predecessors, named)
                    .ok_or_else(|| Refusal::out_of_bounds("replaces", reason))?;
                pinned.push(chosen.group);
            }
        }
        for group in pinned {
            let load = self.index.load(group);
            let other_drafts = load.drafts - usize::from(draft.is_some_and(|it| it.group() == group));
            let total = load.showtimes + other_drafts + groups.iter().filter(|it| it.group == group).count();
            check_capacity("showtimes of the replaced sale's group", total, self.state.bounds.group_showtimes_max + 1)?;
        }
        Ok(())
    }

    /// The listed sales that the new showtime at `start` replaces, because no other of the new `starts` is closer to them.
    fn predecessors(
        &self,
        venue: &VenueRecord,
        start: Timestamp,
        starts: &[Timestamp],
        named: ScheduleOptions<'_>,
    ) -> Vec<ShowtimeId> {
        let is_closest = |old: &&ShowtimeRecord| {
            let distance = overlap_distance(start, old.starts_at);
            distance.is_some() && distance == starts.iter().filter_map(|&it| overlap_distance(it, old.starts_at)).min()
        };
        let listed = named.replaced.iter().filter_map(|id| self.showtimes.get(id));
        let replaceable = listed.filter(|old| old.venue == venue.venue && is_replaceable(old, venue.seat_map_version));
        replaceable.filter(is_closest).map(|old| old.showtime).collect()
    }

    /// The group that has all these sales, if there is one.
    fn common_group(&self, sales: &[ShowtimeId], named: ScheduleOptions<'_>) -> Option<ChosenGroup> {
        let group = sales.first()?.group();
        let was_dedicated = self.group_reservation(group).is_some_and(|it| sales.contains(&it.showtime));
        let chosen = ChosenGroup { group, is_dedicated: named.is_hot && was_dedicated };
        sales.iter().all(|it| it.group() == group).then_some(chosen)
    }

    /// The group of a relocated showtime, or of a new one below level 7. A replacement stays with its predecessor, unless
    /// that group has no room for `count` showtimes, or the replacement needs a dedicated group and its predecessor has none.
    fn preferred_group(
        &self,
        chosen: ChosenGroup,
        (venue, starts_at): (&VenueRecord, Timestamp),
        count: usize,
        named: ScheduleOptions<'_>,
    ) -> ChosenGroup {
        let is_predecessor = |record: &&ShowtimeRecord| {
            record.venue == venue.venue
                && is_replaceable(record, venue.seat_map_version)
                && overlap_distance(starts_at, record.starts_at).is_some()
        };
        let predecessor = named.replaced.iter().filter_map(|id| self.showtimes.get(id)).find(is_predecessor);
        let Some(id) = predecessor.map(|record| record.showtime) else { return chosen };
        let load = self.index.load(id.group());
        let has_room = load.showtimes + load.drafts + count <= self.state.bounds.group_showtimes_max;
        let is_dedicated = self.group_reservation(id.group()).is_some_and(|it| it.showtime == id);
        if self.state.rules().keeps_replacements_together && has_room && (is_dedicated || !named.is_hot) {
            return ChosenGroup { group: id.group(), is_dedicated: named.is_hot };
        }
        chosen
    }

    /// Archives `old` and records the closest new showtime as its successor. Does nothing if no new showtime overlaps
    /// it.
    fn replace(&mut self, old: ShowtimeId, new: &[ShowtimeRecord], events: &mut Events) {
        let Some(record) = self.showtimes.get(&old) else { return };
        let successors =
            new.iter().filter(|new| new.venue == record.venue && is_replaceable(record, new.seat_map_version));
        let successors =
            successors.filter_map(|new| Some((overlap_distance(new.starts_at, record.starts_at)?, new.showtime)));
        let Some((_, successor)) = successors.min() else { return };
        self.put_showtime(ShowtimeRecord {
            state: ShowtimeState::Archived,
            version: record.version + 1,
            ..record.clone()
        });
        self.successors.insert(old, successor);
        self.replaced.insert((successor, old));
        self.inherit_expected_buyers(old, successor);
        events.push_group(Event::ShowtimeArchived { showtime: old });
    }

    /// The showtimes that `id` replaced, ordered by id.
    pub(super) fn replaced_by(&self, id: ShowtimeId) -> Vec<ShowtimeId> {
        self.replaced.range((id, ShowtimeId(0))..=(id, ShowtimeId(u64::MAX))).map(|(_, old)| *old).collect()
    }
}
