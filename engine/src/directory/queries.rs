//! Read-only directory queries.

use super::Directory;
use super::index::start_time_range;
use crate::incremental::{QueryBudget, cost};
use crate::{
    DirectoryAnswer, DirectoryQuery, EventEntry, EventFilter, EventId, EventMatcher, EventText, OrganisationId,
    QueryStep, ShowtimeId, Timestamp, VenueId,
};
use std::ops::Bound;
use std::sync::Arc;

/// Events per page, if the filter sets no limit.
const EVENTS_LIMIT: usize = 100;
/// The maximum number of events per page.
const EVENTS_LIMIT_MAX: usize = 1_000;
/// The maximum number of profiles in one answer.
const PROFILES_MAX: usize = 200;

/// A half-open range of times. Either end may be absent.
#[derive(Clone, Copy)]
struct StartRange {
    from: Option<Timestamp>,
    to: Option<Timestamp>,
}

/// A search for events that is in progress.
struct EventSearch {
    wanted: EventMatcher,
    organisation: Option<OrganisationId>,
    /// The range in which a showtime must start, if filtering by date.
    starts: Option<StartRange>,
    /// The last event scanned.
    after: Option<EventId>,
    limit: usize,
    found: Vec<EventEntry>,
}

/// An ordered iterator over keys and items.
type Items<'a, K, T> = Box<dyn Iterator<Item = (K, T)> + 'a>;

/// The range of all keys after `after`.
fn range_after<K>(after: Option<K>) -> (Bound<K>, Bound<K>) {
    (after.map_or(Bound::Unbounded, Bound::Excluded), Bound::Unbounded)
}

impl Directory {
    /// Begins to answer a query.
    pub(super) fn start_query(&self, query: &DirectoryQuery) -> QueryStep<Self> {
        QueryStep::Answer(match query {
            DirectoryQuery::Venue(id) => DirectoryAnswer::Venue(self.venues.get(id).cloned().map(Box::new)),
            DirectoryQuery::Event(id) => DirectoryAnswer::Event(self.events.get(id).cloned().map(Box::new)),
            DirectoryQuery::Events(filter) => return self.find_events(filter),
            DirectoryQuery::Showtime(id) => DirectoryAnswer::Showtime(self.showtimes.get(id).cloned().map(Box::new)),
            DirectoryQuery::Showtimes(event) => return self.showtimes_of(*event),
            DirectoryQuery::Provisioning => return self.provisioning(),
            DirectoryQuery::Groups => DirectoryAnswer::Groups(self.group_records()),
            DirectoryQuery::TokenKeys => {
                DirectoryAnswer::TokenKeys { version: self.keys_version, keys: self.keys.clone() }
            }
            DirectoryQuery::Organisation(id) => DirectoryAnswer::Organisation(self.organisations.get(id).cloned()),
            DirectoryQuery::SeatMap { venue, version } => {
                DirectoryAnswer::SeatMap(self.seat_map(*venue, *version).cloned())
            }
            DirectoryQuery::User(id) => DirectoryAnswer::User(self.users.get(id).cloned().map(Box::new)),
            DirectoryQuery::UserByEmail(email) => {
                let user = self.users_by_email.get(&email.to_lowercase()).and_then(|id| self.users.get(id));
                DirectoryAnswer::User(user.cloned().map(Box::new))
            }
            DirectoryQuery::Nodes => DirectoryAnswer::Nodes(self.nodes.values().cloned().collect()),
            DirectoryQuery::Placements => DirectoryAnswer::Placements(self.placements.values().cloned().collect()),
            DirectoryQuery::VenueDetails(id) => DirectoryAnswer::VenueDetails(self.venue_details(*id).map(Box::new)),
            DirectoryQuery::PassKeys => DirectoryAnswer::PassKeys(self.pass_keys.values().cloned().collect()),
            DirectoryQuery::Draft(id) => DirectoryAnswer::Draft(self.drafts.get(id).cloned().map(Box::new)),
            DirectoryQuery::Drafts(organisation) => return self.drafts_of(*organisation),
            DirectoryQuery::Venues(organisation) => return self.venues_of(*organisation),
            DirectoryQuery::AccessibleHours(id) => {
                DirectoryAnswer::AccessibleHours(self.accessible_hours.get(id).copied())
            }
            DirectoryQuery::Overlapping { venue, starts } => {
                DirectoryAnswer::Showtimes(self.overlapping(*venue, starts).cloned().collect())
            }
            DirectoryQuery::Succession(id) => DirectoryAnswer::Succession {
                replaced: self.replaced_by(*id),
                original: self.originals.get(id).copied(),
                successor: self.successors.get(id).or(self.renamed.get(id)).copied(),
            },
            DirectoryQuery::Settings(id) => {
                DirectoryAnswer::Settings(self.settings.get(id).cloned().unwrap_or_default())
            }
            &DirectoryQuery::Starts { from, after } => DirectoryAnswer::Starts(self.list_start_times(from, after)),
            DirectoryQuery::Staff(query) => DirectoryAnswer::Staff(self.answer_staff(query)),
            DirectoryQuery::JobsFrom(id) => DirectoryAnswer::Jobs(self.jobs_from(*id)),
            DirectoryQuery::NodeNames => DirectoryAnswer::NodeNames((*self.node_names).clone()),
            DirectoryQuery::Room(id) => self.room_answer([id]),
            DirectoryQuery::RoomOfRun(id) => self.room_answer(self.index.runs.get(id)),
            DirectoryQuery::Rooms(id) => self.room_answer(self.index.rooms_of(*id)),
            DirectoryQuery::Tour(id) => DirectoryAnswer::Tour(self.tour_listing(*id).map(Box::new)),
            DirectoryQuery::Tours(event) => DirectoryAnswer::Tours(self.tours.of_event(*event)),
            DirectoryQuery::ExpectsContinuousBackup => {
                DirectoryAnswer::ExpectsContinuousBackup(self.expects_continuous_backup.get() == Some(true))
            }
            DirectoryQuery::LastBackup => DirectoryAnswer::LastBackup(self.last_backup.get()),
            DirectoryQuery::ExpectedBuyers(ids) => return self.expected_buyers_of(ids.as_slice().into()),
            DirectoryQuery::GroupUsage => DirectoryAnswer::GroupUsage(self.group_usage()),
            DirectoryQuery::GroupPlan => DirectoryAnswer::GroupPlan(self.group_plan()),
            DirectoryQuery::GroupOccupancy(id) => DirectoryAnswer::GroupOccupancy(self.group_occupancy(*id)),
            DirectoryQuery::Level => DirectoryAnswer::Level(self.state.level()),
            DirectoryQuery::Schedule(id) => DirectoryAnswer::Schedule(self.showtime_schedule(*id).map(Box::new)),
            DirectoryQuery::Profiles(wanted) => {
                let found =
                    wanted.iter().take(PROFILES_MAX).filter_map(|of| Some((*of, self.profiles.get(of)?.clone())));
                DirectoryAnswer::Profiles(found.collect())
            }
            DirectoryQuery::Organisations => return self.all_organisations(),
            DirectoryQuery::Catalogue { after } => {
                DirectoryAnswer::Catalogue(Some(Box::new(self.catalogue_after(*after))))
            }
            DirectoryQuery::CatalogueSince { history, sequence } => {
                DirectoryAnswer::Catalogue(self.catalogue_since(*history, *sequence).map(Box::new))
            }
        })
    }

    /// Builds a list over as many query steps as needed. `found` holds the items up to `after`, `items` yields the
    /// rest, and `each` is the cost per item.
    fn list<K, T, F>(
        &self,
        mut after: Option<K>,
        mut found: Vec<T>,
        each: usize,
        items: F,
        answer: fn(Vec<T>) -> DirectoryAnswer,
    ) -> QueryStep<Self>
    where
        K: Copy + Send + 'static,
        T: Send + 'static,
        F: for<'a> Fn(&'a Self, Option<K>) -> Items<'a, K, T> + Send + 'static,
    {
        let mut budget = QueryBudget::new(&self.state.bounds);
        for (key, item) in items(self, after) {
            found.push(item);
            after = Some(key);
            budget.spend(each);
            if budget.is_spent() {
                return QueryStep::More(Box::new(move |directory: &Self| {
                    directory.list(after, found, each, items, answer)
                }));
            }
        }
        QueryStep::Answer(answer(found))
    }

    fn showtimes_of(&self, event: EventId) -> QueryStep<Self> {
        self.list(
            None::<(Timestamp, ShowtimeId)>,
            Vec::new(),
            cost::COPY,
            move |directory, after| {
                let from = after.map_or(Timestamp(0), |(starts_at, _)| starts_at);
                let ids = directory.index.showtimes.range(start_time_range(event, from, Timestamp(u64::MAX)));
                let ids = ids.map(|&(_, starts_at, id)| (starts_at, id)).filter(move |&key| Some(key) > after);
                Box::new(ids.filter_map(|key| Some((key, directory.showtimes.get(&key.1)?.clone()))))
            },
            DirectoryAnswer::Showtimes,
        )
    }

    fn expected_buyers_of(&self, ids: Arc<[ShowtimeId]>) -> QueryStep<Self> {
        self.list(
            None::<usize>,
            Vec::new(),
            cost::COPY,
            move |directory, after| {
                let ids = Arc::clone(&ids);
                let rest = after.map_or(0, |at| at + 1)..ids.len();
                Box::new(rest.map(move |at| (at, directory.expected_buyers(ids[at]).map(|buyers| (ids[at], buyers)))))
            },
            |found| DirectoryAnswer::ExpectedBuyers(found.into_iter().flatten().collect()),
        )
    }

    fn provisioning(&self) -> QueryStep<Self> {
        self.list(
            None::<ShowtimeId>,
            Vec::new(),
            cost::COPY,
            |directory, after| {
                let ids = directory.index.provisioning.range(range_after(after));
                let records = ids.filter_map(|id| directory.showtimes.get(id)).filter(|it| !directory.has_job(it));
                Box::new(records.map(|record| (record.showtime, record.clone())))
            },
            DirectoryAnswer::Showtimes,
        )
    }

    fn drafts_of(&self, organisation: OrganisationId) -> QueryStep<Self> {
        self.list(
            None::<ShowtimeId>,
            Vec::new(),
            // Each draft has a plan of up to 64 KiB.
            cost::COPY + (64 << 10) / cost::COPY_BYTES_PER_UNIT,
            move |directory, after| {
                let from = after
                    .map_or(Bound::Included((organisation, ShowtimeId(0))), |id| Bound::Excluded((organisation, id)));
                let ids = directory.index.drafts.range((from, Bound::Included((organisation, ShowtimeId(u64::MAX)))));
                Box::new(ids.filter_map(|(_, id)| Some((*id, directory.drafts.get(id)?.clone()))))
            },
            DirectoryAnswer::Drafts,
        )
    }

    fn venues_of(&self, organisation: OrganisationId) -> QueryStep<Self> {
        self.list(
            None::<VenueId>,
            Vec::new(),
            cost::COPY,
            move |directory, after| {
                let from =
                    after.map_or(Bound::Included((organisation, VenueId(0))), |id| Bound::Excluded((organisation, id)));
                let ids = directory.index.venues.range((from, Bound::Included((organisation, VenueId(u64::MAX)))));
                Box::new(ids.filter_map(|&(_, id)| Some((id, directory.venue_details(id)?))))
            },
            DirectoryAnswer::Venues,
        )
    }

    fn all_organisations(&self) -> QueryStep<Self> {
        self.list(
            None::<OrganisationId>,
            Vec::new(),
            cost::COPY,
            |directory, after| {
                Box::new(directory.organisations.range(range_after(after)).map(|(id, record)| (*id, record.clone())))
            },
            DirectoryAnswer::Organisations,
        )
    }

    fn find_events(&self, filter: &EventFilter) -> QueryStep<Self> {
        let limit = match filter.limit as usize {
            0 => EVENTS_LIMIT,
            limit => limit.min(EVENTS_LIMIT_MAX),
        };
        let &EventFilter { organisation, from, to, after, .. } = filter;
        self.find_more_events(EventSearch {
            wanted: EventMatcher::new(filter),
            organisation,
            starts: (from.is_some() || to.is_some()).then_some(StartRange { from, to }),
            after,
            limit,
            found: Vec::new(),
        })
    }

    fn find_more_events(&self, mut search: EventSearch) -> QueryStep<Self> {
        let mut budget = QueryBudget::new(&self.state.bounds);
        let after = search.after;
        let events: Box<dyn Iterator<Item = EventId>> = match search.organisation {
            Some(organisation) => {
                let from =
                    after.map_or(Bound::Included((organisation, EventId(0))), |id| Bound::Excluded((organisation, id)));
                let ids = self.index.events.range((from, Bound::Included((organisation, EventId(u64::MAX)))));
                Box::new(ids.map(|&(_, id)| id))
            }
            None => Box::new(self.events.range(range_after(after)).map(|(&id, _)| id)),
        };
        for id in events {
            if budget.is_spent() {
                return QueryStep::More(Box::new(move |directory: &Self| directory.find_more_events(search)));
            }
            search.after = Some(id);
            let Some(entry) = self.events.get(&id) else { continue };
            if !self.matches_search(entry, &search, &mut budget) {
                continue;
            }
            if search.found.len() == search.limit {
                let next = search.found.last().map(|entry| entry.event);
                return QueryStep::Answer(DirectoryAnswer::Events { events: search.found, next });
            }
            budget.spend(cost::COPY + entry.details.description.len() / cost::COPY_BYTES_PER_UNIT);
            search.found.push(entry.clone());
        }
        QueryStep::Answer(DirectoryAnswer::Events { events: search.found, next: None })
    }

    fn matches_search(&self, entry: &EventEntry, search: &EventSearch, budget: &mut QueryBudget) -> bool {
        budget.spend(cost::READ);
        let EventSearch { wanted, organisation, starts, .. } = search;
        // The gateway sets this filter only for an organisation's own requests, which may see its draft-only events.
        if organisation.is_none() && self.index.is_planned(entry.event) {
            return false;
        }
        if starts.is_some_and(|StartRange { from, to }| !self.index.starts_between(entry.event, from, to)) {
            return false;
        }
        wanted.is_anything()
            || self.search_text(entry, budget).is_some_and(|text| {
                budget.spend(wanted.cost(text));
                wanted.matches(text)
            })
    }

    /// The normalised search text of an event, computed on first use.
    fn search_text(&self, entry: &EventEntry, budget: &mut QueryBudget) -> Option<&EventText> {
        let text = self.search_texts.get(&entry.event)?;
        Some(text.get_or_init(|| {
            let text = EventText::new(&entry.details);
            budget.spend(entry.details.description.len() / cost::NORMALISE_BYTES_PER_UNIT + cost::COPY);
            Box::new(text)
        }))
    }
}
