//! `SetGroups`, `PlanGroups`, `KeepGroup`: the shard groups, and the assignment of showtimes to them.
//!
//! ```text
//!   planned ──formed by the controller──▶ gets showtimes ◀──▶ reserved for a high-demand sale
//! ```

use super::{Directory, check_version};
use crate::group_state::Events;
use crate::{
    Event, GroupId, GroupOccupancy, GroupPlan, GroupRecord, GroupReservation, KeepGroup, Outcome, PlanGroups, Refusal,
    SetGroups, ShowtimeId, ShowtimeRecord, ShowtimeState,
};
use std::cmp::Reverse;

/// The maximum number of shard groups.
const GROUPS_MAX: u32 = 1_024;

/// The group of a new showtime.
#[derive(Debug, Clone, Copy)]
pub(super) struct ChosenGroup {
    pub(super) group: GroupId,
    /// Whether to reserve the group for that showtime.
    pub(super) is_dedicated: bool,
}

/// A candidate group for a new showtime.
struct Candidate {
    group: GroupId,
    /// All showtimes and drafts. Archived showtimes stay in their group and count towards its limit.
    total: usize,
    /// Drafts and unarchived showtimes.
    load: usize,
    is_reserved: bool,
}

fn check_count(count: u32, least: u32) -> Result<(), Refusal> {
    if !(1..=GROUPS_MAX).contains(&count) {
        return Err(Refusal::out_of_bounds("count", format!("{count} is not between 1 and {GROUPS_MAX}")));
    }
    if count < least {
        return Err(Refusal::out_of_bounds("count", format!("there are {least} groups already")));
    }
    Ok(())
}

impl Directory {
    pub(super) fn set_groups(&mut self, args: &SetGroups, events: &mut Events) -> Result<Outcome, Refusal> {
        check_count(args.count, self.group_count)?;
        check_version(args.expected_version, u64::from(self.group_count))?;

        if args.count > self.group_count {
            self.group_count = args.count;
            self.cluster_dirty = true;
            events.push_group(Event::GroupsChanged { count: args.count });
        }
        if self.groups_planned.get().is_some_and(|planned| planned <= args.count) {
            self.groups_planned.set(None);
        }
        Ok(Outcome::Done)
    }

    pub(super) fn plan_groups(&mut self, args: &PlanGroups) -> Result<Outcome, Refusal> {
        check_count(args.count, self.last_group())?;

        if args.count > self.last_group() {
            self.groups_planned.set(Some(args.count));
        }
        Ok(Outcome::Done)
    }

    pub(super) fn keep_group(&mut self, args: &KeepGroup) -> Result<Outcome, Refusal> {
        let showtime = args.showtime;
        let group = args.showtime.group();
        if !self.showtimes.contains_key(&showtime) && !self.is_first_round(showtime) {
            return Err(Refusal::NoSuchShowtime);
        }
        let holder = self.group_reservation(group).map(|kept| kept.showtime);
        match (args.until, holder) {
            (Some(_), Some(other)) if other != showtime => return Err(Refusal::InUse),
            (Some(_), None) if !self.can_reserve_another(&self.candidates()) => {
                return Err(Refusal::AtCapacity { what: "groups for hot sales".into() });
            }
            (Some(until), _) => self.reserved_groups.insert(group, GroupReservation { showtime, until }),
            (None, _) if holder == Some(showtime) => self.reserved_groups.set(group, None),
            (None, _) => return Ok(Outcome::Done),
        };
        Ok(Outcome::Done)
    }

    /// The number of the last group, planned ones included.
    pub(super) fn last_group(&self) -> u32 {
        self.groups_planned.get().unwrap_or(self.group_count)
    }

    /// The shard groups and how many showtimes each has, archived ones not counted.
    pub(super) fn group_records(&self) -> Vec<GroupRecord> {
        let record = |group| {
            let load = self.index.load(group);
            GroupRecord { group, showtimes: (load.showtimes - load.archived) as u64 }
        };
        (1..=self.group_count).map(GroupId).map(record).collect()
    }

    pub(super) fn group_plan(&self) -> GroupPlan {
        let kept =
            self.reserved_groups.keys().filter_map(|&group| Some((group, self.group_reservation(group)?))).collect();
        GroupPlan { count: self.group_count, planned: self.last_group(), kept }
    }

    pub(super) fn group_occupancy(&self, id: ShowtimeId) -> Option<GroupOccupancy> {
        let record = self.showtimes.get(&id)?;
        let is_to_come = record.state != ShowtimeState::Archived && record.starts_at > self.state.now;
        let candidates = self.candidates();
        Some(GroupOccupancy {
            others: (self.upcoming_count(id.group()) - usize::from(is_to_come)) as u64,
            elsewhere: self
                .emptiest_group(&candidates, None)
                .map(|at| self.upcoming_count(candidates[at].group) as u64),
            kept: self.group_reservation(id.group()),
        })
    }

    /// Chooses groups for `count` new showtimes. If `draft` is given, the result starts with an extra entry for it. A
    /// draft stays in its group unless `is_hot` is set and another group is emptier.
    pub(super) fn choose_groups(
        &self,
        draft: Option<ShowtimeId>,
        count: usize,
        is_hot: bool,
    ) -> Result<Vec<ChosenGroup>, Refusal> {
        let mut candidates = self.candidates();
        if candidates.is_empty() {
            return Err(Refusal::NoGroups);
        }
        if self.showtimes.len() + self.drafts.len() + count > self.state.bounds.showtimes_max {
            return Err(Refusal::AtCapacity { what: "showtimes".into() });
        }
        let mut choose = |home: Option<GroupId>| {
            let at_home = home.map(|group| group.0 as usize - 1);
            if let Some(at) = at_home {
                candidates[at].total -= 1;
                candidates[at].load -= 1;
            }
            let own = if is_hot { self.emptiest_group(&candidates, home) } else { None };
            let at = own.or(at_home).or_else(|| self.least_loaded_group(&candidates));
            let chosen = &mut candidates[at.ok_or(Refusal::AtCapacity { what: "showtimes of all groups".into() })?];
            chosen.total += 1;
            chosen.load += 1;
            chosen.is_reserved |= own.is_some();
            Ok(ChosenGroup { group: chosen.group, is_dedicated: own.is_some() })
        };
        let homes = draft.map(|draft| Some(draft.group())).into_iter().chain((0..count).map(|_| None));
        homes.map(&mut choose).collect()
    }

    /// The group for a room's next run. The groups that are not reserved take turns, since runs count in no load.
    pub(super) fn group_for_run(&self) -> Result<GroupId, Refusal> {
        let mut groups = self.candidates();
        groups.retain(|candidate| !candidate.is_reserved);
        let at = self.counters.showtime.checked_rem(groups.len() as u64).ok_or(Refusal::NoGroups)?;
        Ok(groups[at as usize].group)
    }

    /// Reserves a new showtime's group, if it was chosen as a dedicated group.
    pub(super) fn reserve_chosen_group(&mut self, chosen: ChosenGroup, record: &ShowtimeRecord) {
        // A tour has reserved its own group.
        if chosen.is_dedicated && record.showtime.tour().is_none() {
            let until = KeepGroup::usual_end(self.state.now, record.sale.opens_at, record.starts_at);
            self.reserved_groups.insert(chosen.group, GroupReservation { showtime: record.showtime, until });
        }
    }

    pub(super) fn group_reservation(&self, group: GroupId) -> Option<GroupReservation> {
        let is_on_sale = |id| self.showtimes.get(id).is_some_and(|record| record.state != ShowtimeState::Archived);
        self.reserved_groups
            .get(&group)
            .filter(|kept| {
                kept.until > self.state.now && (is_on_sale(&kept.showtime) || self.is_first_round(kept.showtime))
            })
            .copied()
    }

    fn candidates(&self) -> Vec<Candidate> {
        let candidate = |group| {
            let load = self.index.load(group);
            let ever = load.showtimes + load.drafts;
            Candidate {
                group,
                total: ever,
                load: ever - load.archived,
                is_reserved: self.group_reservation(group).is_some(),
            }
        };
        (1..=self.group_count).map(GroupId).map(candidate).collect()
    }

    fn can_reserve_another(&self, candidates: &[Candidate]) -> bool {
        2 * (candidates.iter().filter(|candidate| candidate.is_reserved).count() + 1) <= candidates.len()
    }

    /// The number of upcoming showtimes and drafts in a group.
    fn upcoming_count(&self, group: GroupId) -> usize {
        self.index.starting_after(group, self.state.now) + self.index.load(group).drafts
    }

    fn groups_with_capacity<'a>(
        &self,
        candidates: &'a [Candidate],
    ) -> impl Iterator<Item = (usize, &'a Candidate)> + use<'a> {
        let max = self.state.bounds.group_showtimes_max;
        candidates.iter().enumerate().filter(move |(_, candidate)| candidate.total < max)
    }

    /// The group for a high-demand showtime, if another group can be reserved. `home` is the group of the showtime's
    /// own draft, which is not counted.
    fn emptiest_group(&self, candidates: &[Candidate], home: Option<GroupId>) -> Option<usize> {
        let rank = |&(_, candidate): &(usize, &Candidate)| {
            let is_home = Some(candidate.group) == home;
            (self.upcoming_count(candidate.group) - usize::from(is_home), !is_home, Reverse(candidate.group))
        };
        let free = self.groups_with_capacity(candidates).filter(|(_, candidate)| !candidate.is_reserved);
        let (best, _) = free.min_by_key(rank)?;
        self.can_reserve_another(candidates).then_some(best)
    }

    /// The group for an ordinary showtime.
    fn least_loaded_group(&self, candidates: &[Candidate]) -> Option<usize> {
        let free = self.group_count / self.state.bounds.groups_per_free;
        let last_usual = if self.state.rules().leaves_groups_free { self.group_count - free } else { self.group_count };
        let rank = |&(at, it): &(usize, &Candidate)| (it.is_reserved, it.group.0 > last_usual, it.load, at);
        self.groups_with_capacity(candidates).min_by_key(rank).map(|(at, _)| at)
    }

    pub(super) fn audit_groups(&self) -> Result<(), String> {
        if self.groups_planned.get().is_some_and(|planned| planned <= self.group_count || planned > GROUPS_MAX) {
            return Err("the planned group count is out of range".into());
        }
        let is_theirs = |(group, kept): (&GroupId, &GroupReservation)| {
            kept.showtime.group() == *group
                && (self.showtimes.contains_key(&kept.showtime) || self.is_first_round(kept.showtime))
        };
        if !self.reserved_groups.iter().all(is_theirs) {
            return Err("a group is reserved for a showtime that it does not have".into());
        }
        match self
            .renamed
            .iter()
            .find(|(draft, id)| self.showtimes.contains_key(draft) || !self.showtimes.contains_key(id))
        {
            Some((draft, id)) => Err(format!("the draft {draft} has not become {id}")),
            None => Ok(()),
        }
    }
}
