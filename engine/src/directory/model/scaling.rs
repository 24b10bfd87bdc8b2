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
            elsewhere: self.dedicated_group(None, &[]).map(|group| self.upcoming_count(group, None)),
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

    /// The groups below their showtime limit, which includes archived showtimes.
    fn groups_with_capacity(&self, draft: Option<ShowtimeId>, chosen: &[GroupChoice]) -> Vec<GroupId> {
        let shown = |group| self.showtimes.iter().filter(|showtime| showtime.showtime.group() == group).count();
        let has_room = |&group: &GroupId| {
            shown(group) + self.pending_count(group, draft, chosen) < self.bounds.group_showtimes_max
        };
        (1..=self.groups).map(GroupId).filter(has_room).collect()
    }

    fn reserved_groups(&self, chosen: &[GroupChoice]) -> Vec<GroupId> {
        let new = chosen.iter().filter(|(_, is_kept)| *is_kept).map(|(group, _)| *group);
        self.group_plan().kept.into_keys().chain(new).collect()
    }

    fn dedicated_group(&self, draft: Option<ShowtimeId>, chosen: &[GroupChoice]) -> Option<GroupId> {
        let kept = self.reserved_groups(chosen);
        let mut free = self.groups_with_capacity(draft, chosen);
        free.retain(|group| !kept.contains(group) && kept.len() < self.groups as usize / 2);
        // Only the first showtime corresponds to the draft.
        let own = if chosen.is_empty() { draft } else { None };
        free.reverse();
        free.sort_by_key(|&group| (self.upcoming_count(group, own), own.is_none_or(|own| own.group() != group)));
        free.first().copied()
    }

    /// Chooses a group for the draft's showtime, if any, and then for each of `count` more showtimes.
    pub(super) fn choose_groups(
        &self,
        draft: Option<ShowtimeId>,
        count: usize,
        is_hot: bool,
    ) -> Result<Vec<GroupChoice>, Refusal> {
        if self.groups == 0 {
            return Err(Refusal::NoGroups);
        }
        if self.showtimes.len() + self.drafts.len() + count > self.bounds.showtimes_max {
            return Err(Refusal::AtCapacity { what: "showtimes".into() });
        }
        let free = self.groups / self.bounds.groups_per_free;
        let mut chosen: Vec<GroupChoice> = Vec::new();
        while chosen.len() < count + draft.iter().len() {
            let mut usual = self.groups_with_capacity(draft, &chosen);
            let kept = self.reserved_groups(&chosen);
            let load = |group: GroupId| self.load(group.0) + self.pending_count(group, draft, &chosen) as u64;
            usual.sort_by_key(|&group| (kept.contains(&group), group.0 + free > self.groups, load(group)));
            let usual = match draft {
                Some(draft) if chosen.is_empty() => Some(draft.group()),
                _ => usual.first().copied(),
            };
            let own = if is_hot { self.dedicated_group(draft, &chosen) } else { None };
            let group = own.or(usual).ok_or(Refusal::AtCapacity { what: "showtimes of all groups".into() })?;
            chosen.push((group, own.is_some()));
        }
        Ok(chosen)
    }

    /// Reserves a new showtime's group until a week after its sale opens, or until the showtime starts if that is
    /// earlier.
    pub(super) fn reserve_group_for(&mut self, record: &ShowtimeRecord) {
        let week_after = record.sale.opens_at.map_or(u64::MAX, |at| at.0.max(self.now.0).saturating_add(604_800_000));
        self.reservations
            .push(GroupReservation { showtime: record.showtime, until: Timestamp(record.starts_at.0.min(week_after)) });
    }
}
