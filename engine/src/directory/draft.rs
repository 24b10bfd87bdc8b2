//! `PutDraft`, `PublishDraft`, `DropDraft`: planned showtimes that are not on sale yet.
//!
//! ```text
//!   draft ──published──▶ provisioning ─▶ …     see `showtime`
//!     └────dropped
//! ```
//!
//! A draft already has the id of its future showtime and counts towards that group's demand. It does not exist in the
//! group yet, and only its organisation can see it. A draft gets a different id if it is published in another group, or in a tour.

use super::event::check_details;
use super::groups::NewShowtimes;
use super::overlap::ScheduleOptions;
use super::{Directory, check_capacity, check_version};
use crate::group_state::Events;
use crate::protocol::validation::{check_each_price, check_prices, check_text};
use crate::{
    DraftRecord, DropDraft, Event, EventEntry, EventId, Outcome, PublishDraft, PutDraft, Refusal, ShowtimeId,
    ShowtimeRecord, ShowtimeState, Timestamp,
};

/// The longest plan, in bytes.
const PLAN_LEN_MAX: usize = 64 << 10;
/// The maximum number of showtimes per draft.
const DATES_MAX: usize = 100;

impl Directory {
    pub(super) fn put_draft(&mut self, args: &PutDraft) -> Result<Outcome, Refusal> {
        check_text("plan", &args.plan, 1, PLAN_LEN_MAX)?;
        let known = match args.draft {
            Some(id) => {
                let draft = self.drafts.get(&id).filter(|draft| draft.organisation == args.organisation);
                Some(draft.ok_or(Refusal::NoSuchShowtime)?)
            }
            None => None,
        };
        if !self.organisations.contains_key(&args.organisation) {
            return Err(Refusal::NoSuchOrganisation);
        }
        let is_theirs = |event: &EventEntry| event.organisation == args.organisation;
        if args.event.is_some_and(|event| !self.events.get(&event).is_some_and(is_theirs)) {
            return Err(Refusal::NoSuchEvent);
        }
        let version = known.map_or(0, |draft| draft.version);
        check_version(args.expected_version, version)?;
        let is_new = known.is_none();
        let draft = match known {
            Some(draft) => draft.showtime,
            None => {
                let group = self.choose_groups(NewShowtimes::ONE)?[0].group;
                check_capacity("drafts", self.index.draft_count(args.organisation), self.state.bounds.drafts_max)?;
                ShowtimeId::new(group, self.counters.showtime + 1)
            }
        };

        if is_new {
            self.counters.showtime += 1;
            self.cluster_dirty = true;
        }
        let record = DraftRecord {
            showtime: draft,
            organisation: args.organisation,
            event: args.event,
            plan: args.plan.clone(),
            changed_at: self.state.now,
            version: version + 1,
        };
        self.store_draft(record);
        Ok(Outcome::DraftStored { draft, version: version + 1 })
    }

    pub(super) fn publish_draft(
        &mut self,
        args: &PublishDraft,
        named: ScheduleOptions<'_>,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        if !(1..=DATES_MAX).contains(&args.dates.len()) {
            let reason = format!("{} is not between 1 and {DATES_MAX}", args.dates.len());
            return Err(Refusal::out_of_bounds("dates", reason));
        }
        args.dates.iter().try_for_each(|date| date.sale.validate())?;
        check_each_price(&args.prices)?;
        args.event.iter().try_for_each(|event| check_details(self.state.rules(), event))?;
        let draft = self.drafts.get(&args.draft).ok_or(Refusal::NoSuchShowtime)?;
        let organisation = draft.organisation;
        let venue = self.venues.get(&args.venue).filter(|venue| venue.organisation == organisation);
        let venue = venue.ok_or(Refusal::NoSuchVenue)?;
        let new_event =
            if draft.event.is_some() { None } else { Some(args.event.as_ref().ok_or(Refusal::NoSuchEvent)?) };
        check_prices(&venue.map, &args.prices)?;
        check_version(args.expected_version, draft.version)?;
        check_version(args.seat_map_version.map(u64::from), u64::from(venue.seat_map_version))?;
        let starts: Vec<Timestamp> = args.dates.iter().map(|date| date.starts_at).collect();
        self.check_venue_is_free(venue, draft.event, &starts, named)?;
        if new_event.is_some() {
            check_capacity("events", self.events.len(), self.state.bounds.events_max)?;
        }
        let mut groups = self.choose_groups(NewShowtimes {
            count: args.dates.len(),
            draft: Some(args.draft),
            is_hot: named.is_hot,
            tour: named.tour,
            demand: self.demand_of_new(venue, named.expected_buyers),
        })?;
        self.place_replacements(&mut groups, (venue, &starts), Some(args.draft), named)?;
        if let Some(tour) = named.tour {
            self.check_tour(tour, groups[0], draft.event, starts.len(), named.replaced)?;
        }

        let event = draft.event.unwrap_or(EventId(self.counters.event + 1));
        let seat_map_version = venue.seat_map_version;
        if let Some(details) = new_event {
            self.counters.event += 1;
            self.put_event(EventEntry { event, organisation, version: 1, details: details.clone() });
            events.push_group(Event::EventCreated { event });
        }
        self.remove_draft(args.draft);
        self.cluster_dirty = true;
        let tour = named.tour.map(|target| self.find_or_create_tour(target, groups[0], organisation, event));
        let mut showtimes = Vec::with_capacity(args.dates.len());
        for (number, (chosen, date)) in groups.into_iter().zip(&args.dates).enumerate() {
            let showtime = match tour {
                Some(tour) => self.next_date_id(tour),
                None if number == 0 && chosen.group == args.draft.group() => args.draft,
                None => self.next_showtime_id(chosen.group),
            };
            if number == 0 && showtime != args.draft {
                self.renamed.insert(args.draft, showtime);
            }
            let record = ShowtimeRecord {
                showtime,
                organisation,
                event,
                venue: args.venue,
                seat_map_version,
                starts_at: date.starts_at,
                prices: args.prices.clone(),
                sale: date.sale.clone(),
                draw_secret: date.draw_secret,
                state: ShowtimeState::Provisioning,
                version: 1,
            };
            self.put_showtime(record.clone());
            self.reserve_chosen_group(chosen, &record);
            events.push_group(Event::ShowtimeScheduled { showtime, event });
            showtimes.push(record);
        }
        Ok(Outcome::DraftPublished { showtimes })
    }

    pub(super) fn drop_draft(&mut self, args: &DropDraft) -> Result<Outcome, Refusal> {
        if !self.drafts.contains_key(&args.draft) {
            return Err(Refusal::NoSuchShowtime);
        }

        self.remove_draft(args.draft);
        Ok(Outcome::Done)
    }
}
