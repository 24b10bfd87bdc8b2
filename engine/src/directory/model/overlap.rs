//! Overlapping showtimes at one venue.

use super::{Model, bounds};
use crate::*;

/// The overlaps that a command declares.
#[derive(Default)]
pub(super) struct DeclaredOverlaps {
    is_strict: bool,
    pub(super) is_hot: bool,
    is_relocation: bool,
    pub(super) beside: Vec<ShowtimeId>,
    pub(super) replaced: Vec<ShowtimeId>,
    pub(super) tour: Option<TourTarget>,
}

fn millis_between(one: Timestamp, other: Timestamp) -> u64 {
    one.0.max(other.0) - one.0.min(other.0)
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_overlap(&mut self, command: &DirectoryCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            DirectoryCommand::ScheduleOverlapping(args) => self.schedule_overlapping(args, None),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    /// The venue's showtimes that start less than an hour before or after one of these times.
    pub(in crate::directory) fn overlapping_showtimes(
        &self,
        venue: VenueId,
        starts: &[Timestamp],
    ) -> Vec<ShowtimeRecord> {
        let mut found = self.showtimes.clone();
        found.retain(|record| record.venue == venue && record.state != ShowtimeState::Archived);
        found.retain(|record| starts.iter().any(|start| millis_between(*start, record.starts_at) < 3_600_000));
        found.sort_by_key(|record| record.showtime);
        found
    }

    pub(super) fn check_venue_is_free(
        &self,
        venue: &VenueRecord,
        event: Option<crate::EventId>,
        starts: &[Timestamp],
        overlaps: &DeclaredOverlaps,
    ) -> Result<(), Refusal> {
        let mut others = self.overlapping_showtimes(venue.venue, starts);
        if !overlaps.is_strict {
            others.retain(|record| event == Some(record.event) && starts.contains(&record.starts_at));
        }
        others.retain(|record| !overlaps.beside.contains(&record.showtime));
        others.retain(|record| {
            let may_go = record.state == ShowtimeState::Active && record.seat_map_version == venue.seat_map_version;
            !(may_go && overlaps.replaced.contains(&record.showtime))
        });
        if others.is_empty() { Ok(()) } else { Err(Refusal::VenueTaken) }
    }

    /// The group of each new showtime, once replacements have followed their predecessors.
    pub(super) fn place_replacements(
        &self,
        mut groups: Vec<(GroupId, bool)>,
        (venue, starts): (&VenueRecord, &[Timestamp]),
        draft: Option<ShowtimeId>,
        overlaps: &DeclaredOverlaps,
    ) -> Result<Vec<(GroupId, bool)>, Refusal> {
        if self.level < 7 || overlaps.is_relocation {
            for (chosen, &start) in groups.iter_mut().zip(starts).filter(|_| overlaps.tour.is_none()) {
                *chosen = self.predecessor_group(venue, start, starts.len(), overlaps).unwrap_or(*chosen);
            }
            return Ok(groups);
        }
        let mut old = self.overlapping_showtimes(venue.venue, starts);
        old.retain(|it| it.state == ShowtimeState::Active && it.seat_map_version == venue.seat_map_version);
        old.retain(|it| overlaps.replaced.contains(&it.showtime));
        let reserved = self.group_plan().kept;
        let follow = |sales: &[ShowtimeRecord]| {
            let group = sales.first()?.showtime.group();
            let was_dedicated = sales.iter().any(|it| reserved.values().any(|kept| kept.showtime == it.showtime));
            sales.iter().all(|it| it.showtime.group() == group).then_some((group, overlaps.is_hot && was_dedicated))
        };
        if overlaps.tour.is_some() {
            groups[0] = follow(&old).unwrap_or(groups[0]);
            return Ok(groups);
        }
        for (chosen, &start) in groups.iter_mut().zip(starts) {
            let mut own = old.clone();
            own.retain(|it| {
                starts.iter().all(|&other| millis_between(start, it.starts_at) <= millis_between(other, it.starts_at))
            });
            if !own.is_empty() {
                let reason = "these sales are in different groups, so one showtime cannot replace them all";
                *chosen = follow(&own).ok_or_else(|| bounds("replaces", reason))?;
            }
        }
        let drafts = self.drafts.iter().map(|it| it.showtime).filter(|it| Some(*it) != draft);
        let mut all = Vec::from_iter(self.showtimes.iter().map(|it| it.showtime).chain(drafts).map(|it| it.group()));
        all.extend(groups.iter().map(|it| it.0));
        let count = |group| all.iter().filter(|it| **it == group).count();
        if old.iter().any(|it| count(it.showtime.group()) > self.bounds.group_showtimes_max) {
            return Err(Refusal::AtCapacity { what: "showtimes of the replaced sale's group".into() });
        }
        Ok(groups)
    }

    /// The group of the showtime that a new one replaces, if the new one stays there, and whether it is reserved for it.
    fn predecessor_group(
        &self,
        venue: &VenueRecord,
        starts_at: Timestamp,
        count: usize,
        overlaps: &DeclaredOverlaps,
    ) -> Option<(GroupId, bool)> {
        let mut others = self.overlapping_showtimes(venue.venue, &[starts_at]);
        others.retain(|it| it.state == ShowtimeState::Active && it.seat_map_version == venue.seat_map_version);
        let id = *overlaps.replaced.iter().find(|id| others.iter().any(|it| it.showtime == **id))?;
        let ids = self.showtimes.iter().map(|it| it.showtime).chain(self.drafts.iter().map(|it| it.showtime));
        let has_room = ids.filter(|it| it.group() == id.group()).count() + count <= self.bounds.group_showtimes_max;
        let is_dedicated = self.group_plan().kept.get(&id.group()).is_some_and(|it| it.showtime == id);
        (has_room && (is_dedicated || !overlaps.is_hot)).then_some((id.group(), overlaps.is_hot))
    }

    pub(super) fn schedule_overlapping(
        &mut self,
        args: &ScheduleOverlapping,
        tour: Option<TourTarget>,
    ) -> Result<Outcome, Refusal> {
        if let Some(hours) = args.hours.filter(|hours| *hours > 8_760) {
            return Err(bounds("accessibleOpensHours", format!("{hours} is not between 0 and 8760")));
        }
        for (field, count) in [("alongside", args.beside.len()), ("replaces", args.replaced.len())] {
            if count > 1_000 {
                return Err(bounds(field, format!("{count} are more than 1000")));
            }
        }
        if args.replaced.iter().any(|id| id.tour().is_some_and(|it| tour != Some(TourTarget::Existing(it)))) {
            return Err(bounds("replaces", "only a date of the same tour can replace a tour's date"));
        }
        let before = self.showtimes.len();
        let overlaps = DeclaredOverlaps {
            is_strict: args.names_all,
            is_relocation: matches!((&args.planned, &args.replaced[..]), (Planned::Showtime(new), &[old])
                if relocated_from(&new.draw_secret) == Some(old)),
            is_hot: tour.map_or(args.is_hot, |it| matches!(it, TourTarget::New(Some(_)))),
            tour,
            beside: args.beside.clone(),
            replaced: args.replaced.clone(),
        };
        let outcome = self.schedule_planned(&args.planned, &overlaps)?;
        let new = self.showtimes[before..].to_vec();
        if let Some(hours) = args.hours {
            self.accessible_hours.extend(new.iter().map(|record| (record.showtime, hours)));
        }
        for original in self.showtimes[..before].iter().filter(|record| Some(record.showtime) == args.original) {
            let alike = new
                .iter()
                .filter(|new| new.venue == original.venue && new.seat_map_version == original.seat_map_version);
            self.originals.extend(alike.map(|new| (new.showtime, original.showtime)));
        }
        for old in &args.replaced {
            let Some(at) = self.showtimes.iter().position(|record| record.showtime == *old) else { continue };
            let record = self.showtimes[at].clone();
            let mut successors = new.clone();
            successors.retain(|new| new.venue == record.venue && new.seat_map_version == record.seat_map_version);
            successors.retain(|new| millis_between(new.starts_at, record.starts_at) < 3_600_000);
            successors.sort_by_key(|new| (millis_between(new.starts_at, record.starts_at), new.showtime));
            if record.state != ShowtimeState::Active {
                continue;
            }
            let Some(successor) = successors.first() else { continue };
            self.showtimes[at].state = ShowtimeState::Archived;
            self.showtimes[at].version += 1;
            self.successors.push((*old, successor.showtime));
            if let (Some(&buyers), None) = (self.stated_buyers.get(old), successor.showtime.tour()) {
                self.stated_buyers.entry(successor.showtime).or_insert(buyers);
            }
            self.emit(Event::ShowtimeArchived { showtime: *old });
        }
        Ok(outcome)
    }

    pub(super) fn replaced_by(&self, id: ShowtimeId) -> Vec<ShowtimeId> {
        let mut found: Vec<ShowtimeId> =
            self.successors.iter().filter(|(_, new)| *new == id).map(|(old, _)| *old).collect();
        found.sort();
        found
    }
}
