//! Model of scaling: planned and reserved groups, and the choice of group for a new showtime.

use super::{Model, bounds};
use crate::*;

/// The group of a new showtime, and whether the group is reserved for that showtime.
pub(super) type GroupChoice = (GroupId, bool);

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_groups(&mut self, command: &DirectoryCommand) -> Result<Option<Outcome>, Refusal> {
        match command {
            DirectoryCommand::PlanGroups(PlanGroups { count }) => {
                if *count == 0 || *count > 1_024 {
                    return Err(bounds("count", format!("{count} is not between 1 and 1024")));
                }
                if *count < self.all_groups() {
                    return Err(bounds("count", format!("there are {} groups already", self.all_groups())));
                }
                self.planned = *count;
            }
            DirectoryCommand::KeepGroup(KeepGroup { showtime, until }) => {
                let is_tour = self.tours.iter().any(|it| it.0.first_round() == *showtime);
                if !is_tour && self.showtimes.iter().all(|record| record.showtime != *showtime) {
                    return Err(Refusal::NoSuchShowtime);
                }
                let holder = self.group_plan().kept.get(&showtime.group()).map(|kept| kept.showtime);
                if until.is_some() && holder.is_some_and(|holder| holder != *showtime) {
                    return Err(Refusal::InUse);
                }
                if until.is_some() && holder.is_none() && self.group_plan().kept.len() >= self.groups as usize / 2 {
                    return Err(Refusal::AtCapacity { what: "groups for hot sales".into() });
                }
                if until.is_some() || holder == Some(*showtime) {
                    self.reservations.push(GroupReservation { showtime: *showtime, until: until.unwrap_or_default() });
                }
            }
            _ => return Ok(None),
        }
        Ok(Some(Outcome::Done))
    }

    /// The number of groups, including planned ones.
    pub(in crate::directory) fn all_groups(&self) -> u32 {
        self.groups.max(self.planned)
    }

    pub(super) fn group_plan(&self) -> GroupPlan {
        let mut kept: std::collections::BTreeMap<_, _> =
            self.reservations.iter().map(|it| (it.showtime.group(), *it)).collect();
        let is_archived = |id| self.showtimes.iter().any(|it| it.showtime == id && it.state == ShowtimeState::Archived);
        kept.retain(|_, kept| kept.until > self.now && !is_archived(kept.showtime));
        GroupPlan { count: self.groups, planned: self.all_groups(), kept }
    }

    pub(super) fn group_occupancy(&self, id: ShowtimeId) -> Option<GroupOccupancy> {
        self.showtimes.iter().find(|record| record.showtime == id)?;
        Some(GroupOccupancy {
            others: self.upcoming_count(id.group(), Some(id)),
            elsewhere: self.dedicated_group(None, &[], None).map(|group| self.upcoming_count(group, None)),
            kept: self.group_plan().kept.get(&id.group()).copied(),
        })
    }

    /// How many showtimes of a group are not archived.
    pub(super) fn load(&self, group: u32) -> u64 {
        let of_group = |showtime: &&ShowtimeRecord| {
            showtime.showtime.group() == GroupId(group) && showtime.state != ShowtimeState::Archived
        };
        self.showtimes.iter().filter(of_group).count() as u64
    }

    /// Counts a group's upcoming showtimes and drafts, excluding `except`.
    fn upcoming_count(&self, group: GroupId, except: Option<ShowtimeId>) -> u64 {
        let ahead = self.showtimes.iter().filter(|it| it.state != ShowtimeState::Archived && it.starts_at > self.now);
        let all = ahead.map(|record| record.showtime).chain(self.drafts.iter().map(|draft| draft.showtime));
        all.filter(|id| id.group() == group && Some(*id) != except).count() as u64
    }

    /// Counts a group's drafts, except the one being published, plus the new showtimes assigned to it so far.
    fn pending_count(&self, group: GroupId, draft: Option<ShowtimeId>, chosen: &[GroupChoice]) -> usize {
        let drafts = self.drafts.iter().filter(|it| it.showtime.group() == group && Some(it.showtime) != draft);
        drafts.count() + chosen.iter().filter(|(other, _)| *other == group).count()
    }

    /// A group's showtimes, including archived ones, and the room for its coming tours and `new_tours` more.
    fn used_room(&self, group: GroupId, pending: usize, new_tours: usize) -> usize {
        let shown = self.showtimes.iter().filter(|showtime| showtime.showtime.group() == group).count();
        let reserved = match self.tour_count(group) + new_tours {
            0 => 0,
            tours => self.bounds.reserved_for_tours_min.max(tours * self.bounds.reserved_per_tour),
        };
        shown + pending + reserved
    }

    fn tour_count(&self, group: GroupId) -> usize {
        self.coming_tours().filter(|tour| tour.group() == group).count()
    }

    #[cfg(test)]
    pub(super) fn group_usage(&self) -> Vec<GroupUsage> {
        let usage = |group| {
            let used = self.used_room(group, self.pending_count(group, None, &[]), 0) as u64;
            GroupUsage { group, used, max: self.bounds.group_showtimes_max as u64 }
        };
        (1..=self.groups).map(GroupId).map(usage).collect()
    }

    /// The groups with room for one showtime, or for a new tour with that many dates.
    fn groups_with_room(
        &self,
        draft: Option<ShowtimeId>,
        chosen: &[GroupChoice],
        dates: Option<usize>,
    ) -> Vec<GroupId> {
        let has_room = |&group: &GroupId| {
            let pending = self.pending_count(group, draft, chosen) + dates.unwrap_or(1);
            self.used_room(group, pending, usize::from(dates.is_some())) <= self.bounds.group_showtimes_max
        };
        (1..=self.groups).map(GroupId).filter(has_room).collect()
    }

    fn reserved_groups(&self, chosen: &[GroupChoice]) -> Vec<GroupId> {
        let new = chosen.iter().filter(|(_, is_kept)| *is_kept).map(|(group, _)| *group);
        self.group_plan().kept.into_keys().chain(new).collect()
    }

    fn dedicated_group(
        &self,
        draft: Option<ShowtimeId>,
        chosen: &[GroupChoice],
        dates: Option<usize>,
    ) -> Option<GroupId> {
        let kept = self.reserved_groups(chosen);
        let mut free = self.groups_with_room(draft, chosen, dates);
        free.retain(|group| !kept.contains(group) && kept.len() < self.groups as usize / 2);
        // Only the first showtime corresponds to the draft.
        let own = if chosen.is_empty() { draft } else { None };
        let sales = |group| self.upcoming_count(group, own) + self.tour_count(group) as u64;
        free.reverse();
        free.sort_by_key(|&group| (sales(group), own.is_none_or(|own| own.group() != group)));
        free.first().copied()
    }

    /// The best of these groups for an ordinary sale. Each showtime that was chosen before has `new_demand`.
    fn usual_group(
        &self,
        groups: Vec<GroupId>,
        draft: Option<ShowtimeId>,
        chosen: &[GroupChoice],
        new_demand: u64,
    ) -> Option<GroupId> {
        let free = self.groups / self.bounds.groups_per_free;
        let kept = self.reserved_groups(chosen);
        let mut sales = Vec::new();
        if self.level >= 7 {
            sales.extend(self.coming_demand(draft));
            sales.extend(chosen.iter().map(|it| (it.0, new_demand)));
        }
        let demand = |group: GroupId| sales.iter().filter(|it| it.0 == group).map(|it| it.1).sum::<u64>();
        let load = |group: GroupId| self.load(group.0) + self.pending_count(group, draft, chosen) as u64;
        let rank = |&group: &GroupId| (kept.contains(&group), group.0 + free > self.groups, demand(group), load(group));
        groups.into_iter().min_by_key(rank)
    }

    fn check_room_in_cluster(&self, count: usize) -> Result<(), Refusal> {
        if self.groups == 0 {
            return Err(Refusal::NoGroups);
        }
        if self.showtimes.len() + self.drafts.len() + count > self.bounds.showtimes_max {
            return Err(Refusal::AtCapacity { what: "showtimes".into() });
        }
        Ok(())
    }

    /// Chooses a group for the draft's showtime, if any, and then for each of `count` more showtimes.
    pub(super) fn choose_groups(
        &self,
        draft: Option<ShowtimeId>,
        count: usize,
        is_hot: bool,
        new_demand: u64,
    ) -> Result<Vec<GroupChoice>, Refusal> {
        self.check_room_in_cluster(count)?;
        let mut chosen: Vec<GroupChoice> = Vec::new();
        while chosen.len() < count + draft.iter().len() {
            let usual = match draft {
                Some(draft) if chosen.is_empty() => Some(draft.group()),
                _ => self.usual_group(self.groups_with_room(draft, &chosen, None), draft, &chosen, new_demand),
            };
            let own = if is_hot { self.dedicated_group(draft, &chosen, None) } else { None };
            let group = own.or(usual).ok_or(Refusal::AtCapacity { what: "showtimes of all groups".into() })?;
            chosen.push((group, own.is_some()));
        }
        Ok(chosen)
    }

    /// The same for the dates of a tour.
    pub(super) fn choose_tour_groups(
        &self,
        draft: Option<ShowtimeId>,
        count: usize,
        target: TourTarget,
    ) -> Result<Vec<GroupChoice>, Refusal> {
        let is_hot = matches!(target, TourTarget::New(Some(_)));
        if self.level < 7 {
            return self.choose_groups(draft, count, is_hot, 0);
        }
        self.check_room_in_cluster(count)?;
        let dates = count + draft.iter().len();
        if let TourTarget::Existing(tour) = target {
            return Ok(vec![(tour.group(), false); dates]);
        }
        let usual = self.usual_group(self.groups_with_room(draft, &[], Some(dates)), draft, &[], 0);
        let own = if is_hot { self.dedicated_group(draft, &[], Some(dates)) } else { None };
        let group = own.or(usual).ok_or(Refusal::AtCapacity { what: "showtimes of all groups".into() })?;
        Ok(vec![(group, own.is_some()); dates])
    }

    /// Reserves a new showtime's group until a week after its sale opens, or until the showtime starts if that is
    /// earlier.
    pub(super) fn reserve_group_for(&mut self, record: &ShowtimeRecord) {
        let week_after = record.sale.opens_at.map_or(u64::MAX, |at| at.0.max(self.now.0).saturating_add(604_800_000));
        self.reservations
            .push(GroupReservation { showtime: record.showtime, until: Timestamp(record.starts_at.0.min(week_after)) });
    }
}
