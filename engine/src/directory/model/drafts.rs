//! Drafts: planned showtimes that are not on sale yet.

use super::catalogue::{check_details, check_each_price};
use super::overlap::DeclaredOverlaps;
use super::{Model, bounds, check_capacity, check_len, check_version};
use crate::*;

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_drafts(&mut self, command: &DirectoryCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            DirectoryCommand::PutDraft(args) => self.put_draft(args),
            DirectoryCommand::PublishDraft(args) => self.publish_draft(args, &DeclaredOverlaps::default()),
            DirectoryCommand::DropDraft(args) => self.drop_draft(args),
            DirectoryCommand::ScheduleAccessible(args) => self.schedule_accessible(args),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    pub(super) fn put_draft(&mut self, args: &PutDraft) -> Result<Outcome, Refusal> {
        check_len("plan", &args.plan, 1, 65_536)?;
        let is_it =
            |draft: &&DraftRecord| Some(draft.showtime) == args.draft && draft.organisation == args.organisation;
        let known = self.drafts.iter().find(is_it).cloned();
        if args.draft.is_some() && known.is_none() {
            return Err(Refusal::NoSuchShowtime);
        }
        self.organisation(args.organisation)?;
        if let Some(event) = args.event {
            let event = self.events.get(&event).ok_or(Refusal::NoSuchEvent)?;
            if event.organisation != args.organisation {
                return Err(Refusal::NoSuchEvent);
            }
        }
        let version = known.as_ref().map_or(0, |draft| draft.version);
        check_version(args.expected_version, version)?;
        let showtime = match known {
            Some(draft) => draft.showtime,
            None => {
                let group = self.choose_groups(None, 1, false, 0)?[0].0;
                let theirs = self.drafts.iter().filter(|draft| draft.organisation == args.organisation).count();
                check_capacity("drafts", theirs, self.bounds.drafts_max)?;
                self.last_showtime_number += 1;
                ShowtimeId::new(group, self.last_showtime_number)
            }
        };
        let PutDraft { organisation, event, plan, .. } = args.clone();
        let version = version + 1;
        self.drafts.retain(|draft| draft.showtime != showtime);
        self.draft_buyers.remove(&showtime);
        self.drafts.push(DraftRecord { showtime, organisation, event, plan, changed_at: self.now, version });
        Ok(Outcome::DraftStored { draft: showtime, version })
    }

    pub(super) fn publish_draft(
        &mut self,
        args: &PublishDraft,
        overlaps: &DeclaredOverlaps,
    ) -> Result<Outcome, Refusal> {
        let count = args.dates.len();
        if count == 0 || count > 100 {
            return Err(bounds("dates", format!("{count} is not between 1 and 100")));
        }
        for date in &args.dates {
            date.sale.validate()?;
        }
        check_each_price(&args.prices)?;
        if let Some(details) = &args.event {
            check_details(details)?;
        }
        let draft = self.drafts.iter().find(|draft| draft.showtime == args.draft).cloned();
        let draft = draft.ok_or(Refusal::NoSuchShowtime)?;
        let venue = self.venue(args.venue).ok_or(Refusal::NoSuchVenue)?.record.clone();
        if venue.organisation != draft.organisation {
            return Err(Refusal::NoSuchVenue);
        }
        if draft.event.is_none() && args.event.is_none() {
            return Err(Refusal::NoSuchEvent);
        }
        let given = args.prices.len();
        let wanted = venue.map.categories.len();
        if given != wanted {
            return Err(bounds("prices", format!("{given} prices for {wanted} categories")));
        }
        check_version(args.expected_version, draft.version)?;
        check_version(args.seat_map_version.map(u64::from), u64::from(venue.seat_map_version))?;
        let starts: Vec<Timestamp> = args.dates.iter().map(|date| date.starts_at).collect();
        self.check_venue_is_free(&venue, draft.event, &starts, overlaps)?;
        if draft.event.is_none() {
            check_capacity("events", self.events.len(), self.bounds.events_max)?;
        }
        let groups = match overlaps.tour {
            Some(target) => self.choose_tour_groups(Some(args.draft), count - 1, target)?,
            None => self.choose_groups(Some(args.draft), count - 1, overlaps.is_hot, self.new_demand(&venue))?,
        };
        let groups = self.place_replacements(groups, (&venue, &starts), Some(args.draft), overlaps)?;
        let first = groups[0];
        overlaps.tour.map(|tour| self.check_tour(tour, first, draft.event, count, &overlaps.replaced)).transpose()?;

        let event = match draft.event {
            Some(event) => event,
            None => {
                self.last_event_number += 1;
                let event = EventId(self.last_event_number);
                let details = args.event.clone().unwrap();
                self.events.insert(event, EventEntry { event, organisation: draft.organisation, version: 1, details });
                self.emit(Event::EventCreated { event });
                event
            }
        };
        self.drafts.retain(|other| other.showtime != args.draft);
        let tour = overlaps.tour.map(|target| self.find_or_create_tour(target, first, event));
        let mut made = Vec::new();
        for (index, date) in args.dates.iter().enumerate() {
            let showtime = match tour {
                Some(tour) => self.date_id(tour, index),
                None if index == 0 && groups[0].0 == args.draft.group() => args.draft,
                _ => {
                    self.last_showtime_number += 1;
                    ShowtimeId::new(groups[index].0, self.last_showtime_number)
                }
            };
            made.push(ShowtimeRecord {
                showtime,
                organisation: draft.organisation,
                event,
                venue: args.venue,
                seat_map_version: venue.seat_map_version,
                starts_at: date.starts_at,
                prices: args.prices.clone(),
                sale: date.sale.clone(),
                draw_secret: date.draw_secret,
                state: ShowtimeState::Provisioning,
                version: 1,
            });
            if groups[index].1 && tour.is_none() {
                self.reserve_group_for(&made[index]);
            }
            self.emit(Event::ShowtimeScheduled { showtime, event });
        }
        self.renamed.extend((made[0].showtime != args.draft).then_some((args.draft, made[0].showtime)));
        self.showtimes.extend(made.clone());
        Ok(Outcome::DraftPublished { showtimes: made })
    }

    pub(super) fn schedule_accessible(&mut self, args: &ScheduleAccessible) -> Result<Outcome, Refusal> {
        if args.hours > 8_760 {
            return Err(bounds("accessibleOpensHours", format!("{} is not between 0 and 8760", args.hours)));
        }
        let before = self.showtimes.len();
        let outcome = self.schedule_planned(&args.planned, &DeclaredOverlaps::default())?;
        let new = self.showtimes[before..].iter().map(|record| (record.showtime, args.hours));
        self.accessible_hours.extend(new);
        Ok(outcome)
    }

    pub(super) fn schedule_planned(
        &mut self,
        planned: &Planned,
        overlaps: &DeclaredOverlaps,
    ) -> Result<Outcome, Refusal> {
        match planned {
            Planned::Showtime(args) => self.schedule_showtime(args, overlaps),
            Planned::Draft(args) => self.publish_draft(args, overlaps),
        }
    }

    pub(super) fn drop_draft(&mut self, args: &DropDraft) -> Result<Outcome, Refusal> {
        let before = self.drafts.len();
        self.drafts.retain(|draft| draft.showtime != args.draft);
        if self.drafts.len() == before { Err(Refusal::NoSuchShowtime) } else { Ok(Outcome::Done) }
    }
}
