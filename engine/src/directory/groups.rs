//! `SetGroups`, `PlanGroups`, `KeepGroup`: the shard groups, and the assignment of showtimes to them.
//!
//! ```text
//!   planned ──formed by the controller──▶ gets showtimes ◀──▶ reserved for a high-demand sale
//! ```

use super::{Directory, check_version};
use crate::group_state::Events;
use crate::{
    Event, GroupId, GroupOccupancy, GroupPlan, GroupRecord, GroupReservation, GroupUsage, KeepGroup, Outcome,
    PlanGroups, Refusal, SetGroups, ShowtimeId, ShowtimeRecord, ShowtimeState, TourTarget,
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

/// The showtimes that need a group.
#[derive(Debug, Clone, Copy)]
pub(super) struct NewShowtimes {
    pub(super) count: usize,
    /// The draft that the first one replaces.
    pub(super) draft: Option<ShowtimeId>,
    /// Whether they need dedicated groups.
    pub(super) is_hot: bool,
    /// The tour whose dates they become.
    pub(super) tour: Option<TourTarget>,
    /// What each one adds to its group's demand before the next one is placed.
    pub(super) demand: u64,
}

impl NewShowtimes {
    /// A single ordinary showtime.
    pub(super) const ONE: Self = Self { count: 1, draft: None, is_hot: false, tour: None, demand: 0 };
}

/// What must fit into a group.
#[derive(Debug, Clone, Copy)]
struct Room {
    showtimes: usize,
    tours: usize,
}

impl Room {
    const SHOWTIME: Self = Self { showtimes: 1, tours: 0 };
}

/// A candidate group for a new showtime.
struct Candidate {
    group: GroupId,
    /// All showtimes and drafts. Archived showtimes stay in their group and count towards its limit.
    total: usize,
    /// Drafts and unarchived showtimes.
    load: usize,
    /// Drafts and upcoming showtimes, as they were before the command.
    upcoming: usize,
    /// The coming tours. Always 0 below level 7.
    tours: usize,
    /// The coming demand, in buyers. It is ignored below level 7.
    demand: u64,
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

    pub(super) fn group_usage(&self) -> Vec<GroupUsage> {
        let max = self.state.bounds.group_showtimes_max as u64;
        let usage =
            |it: &Candidate| GroupUsage { group: it.group, used: self.used_room(it.total, it.tours) as u64, max };
        self.candidates().iter().map(usage).collect()
    }

    pub(super) fn group_occupancy(&self, id: ShowtimeId) -> Option<GroupOccupancy> {
        let record = self.showtimes.get(&id)?;
        let is_to_come = record.state != ShowtimeState::Archived && record.starts_at > self.state.now;
        let candidates = self.candidates();
        Some(GroupOccupancy {
            others: (self.demand.coming.of_group(id.group()).showtimes - usize::from(is_to_come)) as u64,
            elsewhere: self.emptiest_group(&candidates, None, Room::SHOWTIME).map(|at| candidates[at].upcoming as u64),
            kept: self.group_reservation(id.group()),
        })
    }

    /// Chooses a group for each new showtime. A draft stays in its group, unless it becomes a tour's date, or it needs a
    /// dedicated group and another is emptier.
    pub(super) fn choose_groups(&self, new: NewShowtimes) -> Result<Vec<ChosenGroup>, Refusal> {
        let mut candidates = self.candidates();
        if candidates.is_empty() {
            return Err(Refusal::NoGroups);
        }
        let added = new.count - usize::from(new.draft.is_some());
        if self.showtimes.len() + self.drafts.len() + added > self.state.bounds.showtimes_max {
            return Err(Refusal::AtCapacity { what: "showtimes".into() });
        }
        let index_of = |group: GroupId| group.0 as usize - 1;
        let mut home = new.draft.map(ShowtimeId::group);
        if let Some(draft) = new.draft {
            let candidate = &mut candidates[index_of(draft.group())];
            candidate.total -= 1;
            candidate.load -= 1;
            candidate.demand -= self.demand.coming.demand_of(draft);
        }
        let all_full = || Refusal::AtCapacity { what: "showtimes of all groups".into() };
        if let Some(target) = new.tour
            && self.state.rules().spreads_by_demand
        {
            let chosen = self.group_for_tour(&candidates, target, new).ok_or_else(all_full)?;
            return Ok(vec![chosen; new.count]);
        }

        let mut groups = Vec::with_capacity(new.count);
        for _ in 0..new.count {
            let own = if new.is_hot { self.emptiest_group(&candidates, home, Room::SHOWTIME) } else { None };
            let at = own.or(home.map(index_of)).or_else(|| self.least_loaded_group(&candidates, Room::SHOWTIME));
            let chosen = &mut candidates[at.ok_or_else(all_full)?];
            chosen.total += 1;
            chosen.load += 1;
            chosen.demand += new.demand;
            chosen.is_reserved |= own.is_some();
            groups.push(ChosenGroup { group: chosen.group, is_dedicated: own.is_some() });
            home = None;
        }
        Ok(groups)
    }

    /// The group of all new dates of a tour. An existing tour may use the room that tours have reserved.
    fn group_for_tour(&self, candidates: &[Candidate], target: TourTarget, new: NewShowtimes) -> Option<ChosenGroup> {
        if let TourTarget::Existing(tour) = target {
            return Some(ChosenGroup { group: tour.group(), is_dedicated: false });
        }
        let room = Room { showtimes: new.count, tours: 1 };
        let home = new.draft.map(ShowtimeId::group);
        let own = if new.is_hot { self.emptiest_group(candidates, home, room) } else { None };
        let at = own.or_else(|| self.least_loaded_group(candidates, room))?;
        Some(ChosenGroup { group: candidates[at].group, is_dedicated: own.is_some() })
    }

    /// The group for a room's next run. The groups that are not reserved take turns, since runs count in no demand or limit.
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
        let counts_tours = self.state.rules().spreads_by_demand;
        let candidate = |group| {
            let load = self.index.load(group);
            let coming = self.demand.coming.of_group(group);
            let ever = load.showtimes + load.drafts;
            Candidate {
                group,
                total: ever,
                load: ever - load.archived,
                upcoming: coming.showtimes,
                tours: if counts_tours { coming.tours } else { 0 },
                demand: coming.buyers,
                is_reserved: self.group_reservation(group).is_some(),
            }
        };
        (1..=self.group_count).map(GroupId).map(candidate).collect()
    }

    fn can_reserve_another(&self, candidates: &[Candidate]) -> bool {
        2 * (candidates.iter().filter(|candidate| candidate.is_reserved).count() + 1) <= candidates.len()
    }

    /// How much of a group's limit these showtimes use, together with the room that these coming tours reserve.
    fn used_room(&self, showtimes: usize, tours: usize) -> usize {
        let bounds = &self.state.bounds;
        if tours == 0 {
            return showtimes;
        }
        showtimes + (tours * bounds.reserved_per_tour).max(bounds.reserved_for_tours_min)
    }

    fn groups_with_room<'a>(
        &'a self,
        candidates: &'a [Candidate],
        room: Room,
    ) -> impl Iterator<Item = (usize, &'a Candidate)> {
        let max = self.state.bounds.group_showtimes_max;
        let fits = move |it: &Candidate| self.used_room(it.total + room.showtimes, it.tours + room.tours) <= max;
        candidates.iter().enumerate().filter(move |(_, candidate)| fits(candidate))
    }

    /// The group for a high-demand sale, if another group can be reserved. `home` is the group of the sale's own draft,
    /// which is not counted.
    fn emptiest_group(&self, candidates: &[Candidate], home: Option<GroupId>, room: Room) -> Option<usize> {
        let rank = |&(_, candidate): &(usize, &Candidate)| {
            let is_home = Some(candidate.group) == home;
            (candidate.upcoming + candidate.tours - usize::from(is_home), !is_home, Reverse(candidate.group))
        };
        let free = self.groups_with_room(candidates, room).filter(|(_, candidate)| !candidate.is_reserved);
        let (best, _) = free.min_by_key(rank)?;
        self.can_reserve_another(candidates).then_some(best)
    }

    /// The group for an ordinary sale: the one with the least coming demand, and then with the fewest showtimes.
    fn least_loaded_group(&self, candidates: &[Candidate], room: Room) -> Option<usize> {
        let rules = self.state.rules();
        let free = self.group_count / self.state.bounds.groups_per_free;
        let last_usual = if rules.leaves_groups_free { self.group_count - free } else { self.group_count };
        let rank = |&(at, it): &(usize, &Candidate)| {
            let demand = if rules.spreads_by_demand { it.demand } else { 0 };
            (it.is_reserved, it.group.0 > last_usual, demand, it.load, at)
        };
        self.groups_with_room(candidates, room).min_by_key(rank).map(|(at, _)| at)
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
