//! All queries, and the model's answers.

use super::{Model, ModelVenue};
use crate::testing::rng::SeededRng;
use crate::text_folding::plain;
use crate::*;

impl ModelVenue {
    fn details(&self) -> VenueDetails {
        let VenueRecord { venue, organisation, name, city, country, .. } = self.record.clone();
        VenueDetails { venue, organisation, name, city, country, time_zone: self.time_zone.clone() }
    }
}

impl Model {
    /// Every query for every existing entity, and for a few nonexistent ones.
    pub(super) fn all_queries(&self, dice: &mut SeededRng) -> Vec<DirectoryQuery> {
        let mut questions = vec![
            DirectoryQuery::Provisioning,
            DirectoryQuery::Groups,
            DirectoryQuery::Level,
            DirectoryQuery::LastBackup,
            DirectoryQuery::ExpectsContinuousBackup,
            DirectoryQuery::GroupPlan,
            DirectoryQuery::GroupUsage,
            DirectoryQuery::TokenKeys,
            DirectoryQuery::PassKeys,
            DirectoryQuery::Organisations,
            DirectoryQuery::Nodes,
            DirectoryQuery::NodeNames,
            DirectoryQuery::Placements,
            DirectoryQuery::Staff(StaffQuery::Keys),
            DirectoryQuery::Staff(StaffQuery::CreditPage {
                organisation: OrganisationId(1),
                is_open: true,
                after: None,
                limit: 2,
            }),
            DirectoryQuery::Staff(StaffQuery::Memberships(UserId(1))),
            DirectoryQuery::Events(EventFilter::default()),
            DirectoryQuery::Events(random_filter(dice)),
            DirectoryQuery::Events(random_filter(dice)),
        ];
        let organisations = 0..=self.organisations.len() as u64 + 1;
        questions.extend(organisations.map(|id| DirectoryQuery::Organisation(OrganisationId(id))));
        for id in (0..=self.venues.len() as u64 + 1).map(VenueId) {
            questions.extend([DirectoryQuery::Venue(id), DirectoryQuery::VenueDetails(id)]);
            questions.extend((0..=5).map(|version| DirectoryQuery::SeatMap { venue: id, version }));
        }
        for id in (0..=self.organisations.len() as u64 + 1).map(OrganisationId) {
            questions.extend([DirectoryQuery::Drafts(id), DirectoryQuery::Venues(id), DirectoryQuery::Settings(id)]);
            questions.extend([DirectoryQuery::Rooms(id), DirectoryQuery::JobsFrom(id)]);
        }
        for id in (0..=self.last_event_number + 1).map(EventId) {
            questions.extend([DirectoryQuery::Event(id), DirectoryQuery::Showtimes(id), DirectoryQuery::Tours(id)]);
        }
        questions.extend(self.tours.iter().map(|it| it.0).chain([TourId(1)]).map(DirectoryQuery::Tour));
        let unknown = ShowtimeId::new(GroupId(1), self.last_showtime_number + 1);
        questions.extend([DirectoryQuery::Room(RoomId(1)), DirectoryQuery::RoomOfRun(unknown)]);
        questions.extend(
            self.rooms.iter().flat_map(|it| [DirectoryQuery::Room(it.room), DirectoryQuery::RoomOfRun(it.run)]),
        );
        let showtimes = self.showtimes.iter().map(|record| record.showtime).chain([unknown]);
        questions.extend(showtimes.flat_map(|id| {
            [
                DirectoryQuery::Showtime(id),
                DirectoryQuery::AccessibleHours(id),
                DirectoryQuery::Succession(id),
                DirectoryQuery::Schedule(id),
            ]
        }));
        questions.extend(self.sign_ins.keys().map(|hash| DirectoryQuery::Staff(StaffQuery::OperatorSession(*hash))));
        questions.extend(self.renamed.iter().map(|(draft, _)| DirectoryQuery::Succession(*draft)));
        let any = self.showtimes.get(dice.below(self.showtimes.len() as u64 + 1) as usize);
        questions.push(DirectoryQuery::GroupOccupancy(any.map_or(unknown, |record| record.showtime)));
        questions.extend([0, 1].map(|hours| DirectoryQuery::Overlapping {
            venue: VenueId(1),
            starts: vec![Timestamp(hours * 3_600_000), Timestamp(2 + hours)],
        }));
        let afters = self.showtimes.iter().map(|record| Some(record.showtime)).chain([None]);
        questions.extend(afters.map(|after| DirectoryQuery::Starts { from: Timestamp(dice.below(4)), after }));
        let of = |id| {
            [ProfileOf::Organisation(OrganisationId(id)), ProfileOf::Venue(VenueId(id)), ProfileOf::Event(EventId(id))]
        };
        questions.push(DirectoryQuery::Profiles((0..9).flat_map(of).collect()));
        let drafts = self.drafts.iter().map(|draft| draft.showtime).chain([unknown]);
        questions.extend(drafts.clone().map(DirectoryQuery::Draft));
        let rounds = self.tours.iter().map(|it| it.0.round(3)).chain([TourId::new(GroupId(1), 99).first_round()]);
        let sales = self.showtimes.iter().map(|record| record.showtime).chain(drafts).chain(rounds);
        questions.push(DirectoryQuery::ExpectedBuyers(sales.collect()));
        for number in 0..9 {
            questions.push(DirectoryQuery::User(UserId(number)));
            let email = format!("U{number}@Example.org");
            let email = if dice.one_in(2) { email } else { email.to_lowercase() };
            questions.push(DirectoryQuery::UserByEmail(email));
        }
        questions
    }

    pub(super) fn answer(&self, query: &DirectoryQuery) -> DirectoryAnswer {
        match query {
            DirectoryQuery::Venue(id) => {
                DirectoryAnswer::Venue(self.venue(*id).map(|venue| Box::new(venue.record.clone())))
            }
            DirectoryQuery::VenueDetails(id) => {
                DirectoryAnswer::VenueDetails(self.venue(*id).map(ModelVenue::details).map(Box::new))
            }
            DirectoryQuery::Event(id) => DirectoryAnswer::Event(self.events.get(id).cloned().map(Box::new)),
            DirectoryQuery::Events(filter) => self.find_events(filter),
            DirectoryQuery::Showtime(id) => {
                let found = self.showtimes.iter().find(|record| record.showtime == *id);
                DirectoryAnswer::Showtime(found.cloned().map(Box::new))
            }
            DirectoryQuery::Showtimes(event) => {
                let mut found = self.showtimes.clone();
                found.retain(|record| record.event == *event);
                found.sort_by_key(|record| (record.starts_at, record.showtime));
                DirectoryAnswer::Showtimes(found)
            }
            DirectoryQuery::Provisioning => {
                let mut found = self.showtimes.clone();
                found.retain(|record| record.state == ShowtimeState::Provisioning);
                found.retain(|it| {
                    !self
                        .jobs
                        .iter()
                        .any(|job| job.organisation == it.organisation && job.showtimes.contains(&it.showtime))
                });
                found.sort_by_key(|record| record.showtime);
                DirectoryAnswer::Showtimes(found)
            }
            DirectoryQuery::Groups => {
                let record = |group| GroupRecord { group: GroupId(group), showtimes: self.load(group) };
                DirectoryAnswer::Groups((1..=self.groups).map(record).collect())
            }
            DirectoryQuery::TokenKeys => {
                DirectoryAnswer::TokenKeys { version: self.keys_version, keys: self.keys.clone() }
            }
            DirectoryQuery::Staff(query) => DirectoryAnswer::Staff(self.answer_staff(query)),
            DirectoryQuery::PassKeys => DirectoryAnswer::PassKeys(self.pass_keys.clone()),
            DirectoryQuery::Organisation(id) => {
                let found = self.organisations.iter().find(|record| record.organisation == *id);
                DirectoryAnswer::Organisation(found.cloned())
            }
            DirectoryQuery::Draft(id) => {
                let found = self.drafts.iter().find(|draft| draft.showtime == *id);
                DirectoryAnswer::Draft(found.cloned().map(Box::new))
            }
            DirectoryQuery::Drafts(organisation) => {
                let mut found = self.drafts.clone();
                found.retain(|draft| draft.organisation == *organisation);
                found.sort_by_key(|draft| draft.showtime);
                DirectoryAnswer::Drafts(found)
            }
            DirectoryQuery::Venues(organisation) => {
                let theirs = self.venues.iter().filter(|venue| venue.record.organisation == *organisation);
                DirectoryAnswer::Venues(theirs.map(ModelVenue::details).collect())
            }
            DirectoryQuery::AccessibleHours(id) => {
                let provisioning = |record: &&ShowtimeRecord| record.state == ShowtimeState::Provisioning;
                let record = self.showtimes.iter().filter(provisioning).find(|record| record.showtime == *id);
                DirectoryAnswer::AccessibleHours(record.and_then(|_| self.accessible_hours.get(id).copied()))
            }
            DirectoryQuery::Overlapping { venue, starts } => {
                DirectoryAnswer::Showtimes(self.overlapping_showtimes(*venue, starts))
            }
            DirectoryQuery::Succession(id) => {
                let is_provisioning = self
                    .showtimes
                    .iter()
                    .any(|record| record.showtime == *id && record.state == ShowtimeState::Provisioning);
                DirectoryAnswer::Succession {
                    replaced: self.replaced_by(*id),
                    original: if is_provisioning { self.originals.get(id).copied() } else { None },
                    successor: self
                        .successors
                        .iter()
                        .chain(&self.renamed)
                        .find(|(old, _)| old == id)
                        .map(|(_, new)| *new),
                }
            }
            DirectoryQuery::Settings(id) => DirectoryAnswer::Settings(self.settings(*id)),
            DirectoryQuery::Starts { from, after } => DirectoryAnswer::Starts(self.starts(*from, *after)),
            DirectoryQuery::JobsFrom(id) => DirectoryAnswer::Jobs(self.jobs_from(*id)),
            DirectoryQuery::ExpectsContinuousBackup => {
                DirectoryAnswer::ExpectsContinuousBackup(self.expects_continuous_backup)
            }
            DirectoryQuery::LastBackup => DirectoryAnswer::LastBackup(self.backups.iter().max().copied()),
            DirectoryQuery::ExpectedBuyers(ids) => DirectoryAnswer::ExpectedBuyers(
                ids.iter().filter_map(|&id| Some((id, self.expected_buyers(id)?))).collect(),
            ),
            DirectoryQuery::GroupUsage => DirectoryAnswer::GroupUsage(self.group_usage()),
            DirectoryQuery::GroupPlan => DirectoryAnswer::GroupPlan(self.group_plan()),
            DirectoryQuery::GroupOccupancy(id) => DirectoryAnswer::GroupOccupancy(self.group_occupancy(*id)),
            DirectoryQuery::Level => DirectoryAnswer::Level(self.level),
            DirectoryQuery::Schedule(id) => {
                let moved = self.moves.iter().rfind(|(of, _)| of == id).map(|(_, moved)| moved.clone());
                DirectoryAnswer::Schedule(self.showtimes.iter().find(|record| record.showtime == *id).map(|record| {
                    let venue = self.venue(record.venue).unwrap().details();
                    Box::new(ShowtimeSchedule { starts_at: record.starts_at, moved, venue })
                }))
            }
            DirectoryQuery::Profiles(wanted) => {
                let all = wanted.iter().map(|of| (*of, self.profile(*of)));
                DirectoryAnswer::Profiles(all.filter(|(_, profile)| !profile.is_empty()).collect())
            }
            DirectoryQuery::Organisations => DirectoryAnswer::Organisations(self.organisations.clone()),
            DirectoryQuery::SeatMap { venue, version } => DirectoryAnswer::SeatMap(self.seat_map(*venue, *version)),
            DirectoryQuery::User(id) => {
                let found = self.users.iter().find(|record| record.user == *id);
                DirectoryAnswer::User(found.cloned().map(Box::new))
            }
            DirectoryQuery::UserByEmail(email) => {
                DirectoryAnswer::User(self.user_by_email(email).cloned().map(Box::new))
            }
            DirectoryQuery::Tour(id) => DirectoryAnswer::Tour(self.tour_listing(*id).map(Box::new)),
            DirectoryQuery::Tours(id) => {
                DirectoryAnswer::Tours(self.tours.iter().filter(|it| it.1 == *id).map(|it| it.0).collect())
            }
            DirectoryQuery::Room(id) => self.rooms_where(|room| room.room == *id),
            DirectoryQuery::RoomOfRun(id) => self.rooms_where(|room| room.run == *id),
            DirectoryQuery::Rooms(id) => self.rooms_where(|room| room.organisation == *id),
            DirectoryQuery::NodeNames => DirectoryAnswer::NodeNames(self.node_names.clone()),
            DirectoryQuery::Nodes => DirectoryAnswer::Nodes(self.nodes.values().cloned().collect()),
            DirectoryQuery::Placements => DirectoryAnswer::Placements(self.placements.values().cloned().collect()),
            DirectoryQuery::Catalogue { .. } | DirectoryQuery::CatalogueSince { .. } => {
                unreachable!("a copy is compared as a whole")
            }
        }
    }

    /// The whole catalogue as gateways cache it, and the events that have only drafts.
    pub(super) fn catalogue(&self) -> (Vec<CatalogueEvent>, Vec<EventId>) {
        let starts_of = |event: EventId| {
            let of_event = self.showtimes.iter().filter(|record| record.event == event);
            let mut starts: Vec<_> = of_event.map(|record| (record.starts_at, record.venue)).collect();
            starts.sort();
            starts
        };
        let events = self.events.values().cloned();
        let listed = |entry: EventEntry| {
            let starts = starts_of(entry.event);
            let venues: std::collections::BTreeSet<VenueId> = starts.iter().map(|(_, venue)| *venue).collect();
            let venues = venues.into_iter().map(|venue| match self.answer(&DirectoryQuery::VenueDetails(venue)) {
                DirectoryAnswer::VenueDetails(Some(details)) => VenueDetails::clone(&details),
                other => panic!("{other:?} is no venue"),
            });
            CatalogueEvent { venues: venues.collect(), starts, entry }
        };
        let events: Vec<_> = events.map(listed).collect();
        let has_draft = |event: EventId| self.drafts.iter().any(|draft| draft.event == Some(event));
        let planned = events.iter().filter(|event| event.starts.is_empty() && has_draft(event.entry.event));
        let planned = planned.map(|event| event.entry.event).collect();
        (events, planned)
    }

    fn matches_filter(&self, filter: &EventFilter, entry: &EventEntry) -> bool {
        let EventDetails { title, description, category, city, performers } = &entry.details;
        let is_planned = self.drafts.iter().any(|draft| draft.event == Some(entry.event));
        let is_shown = self.showtimes.iter().any(|showtime| showtime.event == entry.event);
        let mut is_wanted = match filter.organisation {
            Some(organisation) => organisation == entry.organisation,
            None => is_shown || !is_planned,
        };
        if let Some(text) = &filter.text {
            let everything = format!("{title}\n{description}\n{city}\n{}", performers.join("\n"));
            let everything: Vec<String> = everything.lines().map(plain).collect();
            is_wanted &= text.len() <= SEARCH_LEN_MAX;
            is_wanted &= plain(text).split_whitespace().all(|word| everything.iter().any(|part| part.contains(word)));
        }
        for (wanted, value) in [(&filter.city, city), (&filter.category, category)] {
            is_wanted &= wanted.as_ref().is_none_or(|wanted| plain(wanted) == plain(value));
        }
        if filter.from.is_some() || filter.to.is_some() {
            is_wanted &= self.showtimes.iter().any(|showtime| {
                showtime.event == entry.event
                    && filter.from.is_none_or(|from| from <= showtime.starts_at)
                    && filter.to.is_none_or(|to| showtime.starts_at < to)
            });
        }
        is_wanted && filter.after.is_none_or(|after| after < entry.event)
    }

    fn find_events(&self, filter: &EventFilter) -> DirectoryAnswer {
        let mut events: Vec<EventEntry> = self.events.values().cloned().collect();
        events.retain(|entry| self.matches_filter(filter, entry));
        let limit = if filter.limit == 0 { 100 } else { filter.limit.min(1_000) as usize };
        let next = (events.len() > limit).then(|| events[limit - 1].event);
        events.truncate(limit);
        DirectoryAnswer::Events { events, next }
    }
}

/// A random filter that matches some events.
fn random_filter(dice: &mut SeededRng) -> EventFilter {
    let text = |dice: &mut SeededRng| dice.pick(&[None, None, None, Some("a"), Some("É"), Some("")]).map(str::to_owned);
    EventFilter {
        organisation: dice.one_in(3).then(|| OrganisationId(dice.below(3))),
        text: text(dice),
        city: text(dice),
        category: text(dice),
        from: dice.one_in(4).then(|| Timestamp(dice.below(4))),
        to: dice.one_in(4).then(|| Timestamp(dice.below(4))),
        after: dice.one_in(4).then(|| EventId(dice.below(6))),
        limit: dice.pick(&[0, 1, 2, 3, 5_000]),
    }
}
