//! The buyers that each sale expects, and the coming demand of each group.
//!
//! A sale is *coming* until its showtime starts or is archived. A draft always is. A tour's rounds count as one sale, under
//! the id of the first round, from the tour's creation until its last date starts. Each date counts as well.

use super::Directory;
use crate::storage::stored_map::StoredMap;
use crate::{
    GroupId, LARGE_SALE_BUYERS, Outcome, PutDraftWithDemand, Refusal, ShowtimeId, ShowtimeRecord, ShowtimeState,
    Timestamp, TourId, VenueId, VenueRecord,
};
use std::collections::{BTreeMap, BTreeSet};

/// Each coming sale adds at least this many buyers to its group's demand, so that small and empty ones spread too.
const DEMAND_MIN: u64 = 100;
/// Higher estimates count as this many, so that no sum overflows.
const EXPECTED_BUYERS_MAX: u64 = 100_000_000;
const NEVER: Timestamp = Timestamp(u64::MAX);

#[derive(Debug, Default)]
pub(super) struct Demand {
    /// The organisers' estimates, by [`sale_id`].
    pub(super) stated: StoredMap<ShowtimeId, u64>,
    /// The places that each draft's venue had when the draft was saved.
    pub(super) draft_places: StoredMap<ShowtimeId, u64>,
    /// Derived.
    pub(super) coming: ComingSales,
}

/// The coming sales with their sums by group, so that choosing a group reads no sale.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct ComingSales {
    sales: BTreeMap<ShowtimeId, ComingSale>,
    by_end: BTreeSet<(Timestamp, ShowtimeId)>,
    groups: BTreeMap<GroupId, GroupDemand>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct ComingSale {
    buyers: u64,
    ends_at: Timestamp,
}

/// The coming sales of one group.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct GroupDemand {
    /// The sum of their demand. A reservation adds nothing, because a reserved group is chosen last anyway.
    pub(super) buyers: u64,
    /// The number of upcoming showtimes and drafts.
    pub(super) showtimes: usize,
    pub(super) tours: usize,
}

/// The id that stands for a showtime's queue: its own, or that of its tour's first round.
fn sale_id(id: ShowtimeId) -> ShowtimeId {
    id.tour().map_or(id, TourId::first_round)
}

/// The buyers that a sale expects, unless it has a dedicated group.
fn estimate(stated: Option<u64>, places: u64) -> u64 {
    stated.unwrap_or(places / 2).min(EXPECTED_BUYERS_MAX)
}

impl ComingSale {
    fn demand(&self) -> u64 {
        self.buyers.max(DEMAND_MIN)
    }
}

impl ComingSales {
    pub(super) fn of_group(&self, group: GroupId) -> GroupDemand {
        self.groups.get(&group).copied().unwrap_or_default()
    }

    /// What a sale adds to its group's demand.
    pub(super) fn demand_of(&self, id: ShowtimeId) -> u64 {
        self.sales.get(&id).map_or(0, ComingSale::demand)
    }

    /// Removes the sales that are over at this time.
    pub(super) fn advance(&mut self, now: Timestamp) {
        while let Some(&(ends_at, id)) = self.by_end.first()
            && ends_at <= now
        {
            self.remove(id);
        }
    }

    fn insert(&mut self, id: ShowtimeId, sale: ComingSale) {
        self.sales.insert(id, sale);
        self.by_end.insert((sale.ends_at, id));
        let group = self.groups.entry(id.group()).or_default();
        group.buyers += sale.demand();
        group.showtimes += usize::from(!id.is_round());
        group.tours += usize::from(id.is_round());
    }

    fn remove(&mut self, id: ShowtimeId) {
        let Some(sale) = self.sales.remove(&id) else { return };
        self.by_end.remove(&(sale.ends_at, id));
        let group = self.groups.entry(id.group()).or_default();
        group.buyers -= sale.demand();
        group.showtimes -= usize::from(!id.is_round());
        group.tours -= usize::from(id.is_round());
        if *group == GroupDemand::default() {
            self.groups.remove(&id.group());
        }
    }
}

impl Directory {
    /// See [`GetExpectedBuyers`](crate::GetExpectedBuyers).
    pub(super) fn expected_buyers(&self, id: ShowtimeId) -> Option<u64> {
        let id = if id.is_round() { sale_id(id) } else { id };
        // The index saves adding up the dates of a tour.
        let sale = self.demand.coming.sales.get(&id).copied().or_else(|| self.read_sale(id))?;
        let is_dedicated = self.group_reservation(id.group()).is_some_and(|kept| kept.showtime == id);
        Some(if is_dedicated { sale.buyers.max(LARGE_SALE_BUYERS) } else { sale.buyers })
    }

    /// What a new showtime at this venue adds to its group's demand.
    pub(super) fn demand_of_new(&self, venue: &VenueRecord, stated: Option<u64>) -> u64 {
        estimate(stated, self.index.places(venue.venue, venue.seat_map_version)).max(DEMAND_MIN)
    }

    pub(super) fn put_draft_with_demand(&mut self, args: &PutDraftWithDemand) -> Result<Outcome, Refusal> {
        let outcome = self.put_draft(&args.draft)?;

        if let Outcome::DraftStored { draft, .. } = outcome {
            self.demand.stated.set(draft, args.expected_buyers);
            self.demand.draft_places.set(draft, args.venue.and_then(|id| self.current_places(id)));
            self.update_demand(draft);
        }
        Ok(outcome)
    }

    fn current_places(&self, venue: VenueId) -> Option<u64> {
        Some(self.index.places(venue, self.venues.get(&venue)?.seat_map_version))
    }

    /// Stores the organiser's estimate for a showtime, or for its tour.
    pub(super) fn set_expected_buyers(&mut self, id: ShowtimeId, buyers: u64) {
        self.demand.stated.insert(sale_id(id), buyers);
        self.update_demand(sale_id(id));
    }

    /// Passes an estimate on to a replacement that has none. A tour keeps its own.
    pub(super) fn inherit_expected_buyers(&mut self, old: ShowtimeId, successor: ShowtimeId) {
        if let Some(&buyers) = self.demand.stated.get(&old)
            && successor.tour().is_none()
            && !self.demand.stated.contains_key(&successor)
        {
            self.set_expected_buyers(successor, buyers);
        }
    }

    /// Call this after a showtime, a draft or a tour has changed.
    pub(super) fn update_demand(&mut self, id: ShowtimeId) {
        self.demand.coming.remove(id);
        if let Some(sale) = self.read_coming_sale(id) {
            self.demand.coming.insert(id, sale);
        }
        if sale_id(id) != id {
            self.update_demand(sale_id(id));
        }
    }

    /// Builds the index of coming sales from the records.
    pub(super) fn find_coming_sales(&self) -> ComingSales {
        let tours = self.tours.all.keys().map(|tour| tour.first_round());
        let mut coming = ComingSales::default();
        for id in self.showtimes.keys().chain(self.drafts.keys()).copied().chain(tours) {
            if let Some(sale) = self.read_coming_sale(id) {
                coming.insert(id, sale);
            }
        }
        coming
    }

    fn read_coming_sale(&self, id: ShowtimeId) -> Option<ComingSale> {
        self.read_sale(id).filter(|sale| sale.ends_at > self.state.now)
    }

    /// Reads a sale from the records, even if it is over.
    fn read_sale(&self, id: ShowtimeId) -> Option<ComingSale> {
        let places_of = |record: &ShowtimeRecord| self.index.places(record.venue, record.seat_map_version);
        let is_live = |record: &&ShowtimeRecord| record.state != ShowtimeState::Archived;
        let end_of = |record: &ShowtimeRecord| if is_live(&record) { record.starts_at } else { Timestamp(0) };
        let sale =
            |places, ends_at| ComingSale { buyers: estimate(self.demand.stated.get(&id).copied(), places), ends_at };
        if let Some(record) = self.showtimes.get(&id) {
            return Some(sale(places_of(record), end_of(record)));
        }
        if self.drafts.contains_key(&id) {
            return Some(sale(self.demand.draft_places.get(&id).copied().unwrap_or(0), NEVER));
        }
        let tour = id.tour()?;
        self.is_first_round(id).then(|| {
            let places = self.dates_of(tour).filter(is_live).map(places_of).sum();
            sale(places, self.dates_of(tour).map(end_of).max().unwrap_or(NEVER))
        })
    }

    pub(super) fn audit_demand(&self) -> Result<(), String> {
        let is_sale = |id: &ShowtimeId| {
            self.showtimes.contains_key(id) || self.drafts.contains_key(id) || self.is_first_round(*id)
        };
        if let Some(id) = self.demand.stated.keys().find(|id| !is_sale(id)) {
            return Err(format!("{id} expects buyers and is missing"));
        }
        match self.demand.draft_places.keys().find(|id| !self.drafts.contains_key(id)) {
            Some(id) => Err(format!("the draft {id} has places and is missing")),
            None => Ok(()),
        }
    }
}
