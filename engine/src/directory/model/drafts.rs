//! Drafts: planned showtimes that are not on sale yet.

use super::catalogue::{check_details, check_each_price};
use super::overlap::DeclaredOverlaps;
use super::{Model, bounds, check_len, check_room, check_version};
use crate::*;

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_drafts(&mut self, command: &DirectoryCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            DirectoryCommand::PutDraft(ask) => self.put_draft(ask),
            DirectoryCommand::PublishDraft(ask) => self.publish_draft(ask, &DeclaredOverlaps::default()),
            DirectoryCommand::DropDraft(ask) => self.drop_draft(ask),
            DirectoryCommand::ScheduleAccessible(ask) => self.schedule_accessible(ask),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    pub(super) fn put_draft(&mut self, ask: &PutDraft) -> Result<Outcome, Refusal> {
        check_len("plan", &ask.plan, 1, 65_536)?;
        let is_it = |draft: &&DraftRecord| Some(draft.showtime) == ask.draft && draft.organisation == ask.organisation;
        let known = self.drafts.iter().find(is_it).cloned();
        if ask.draft.is_some() && known.is_none() {
            return Err(Refusal::NoSuchShowtime);
        }
        self.organisation(ask.organisation)?;
        if let Some(event) = ask.event {
            let event = self.events.get(&event).ok_or(Refusal::NoSuchEvent)?;
            if event.organisation != ask.organisation {
                return Err(Refusal::NoSuchEvent);
            }
        }
        let version = known.as_ref().map_or(0, |draft| draft.version);
        check_version(ask.expected_version, version)?;
        let showtime = match known {
            Some(draft) => draft.showtime,
            None => {
                let group = self.free_groups(None, 1, false)?[0].0;
                let theirs = self.drafts.iter().filter(|draft| draft.organisation == ask.organisation).count();
                check_room("drafts", theirs, self.bounds.drafts_max)?;
                self.showtimes_made += 1;
                ShowtimeId::new(group, self.showtimes_made)
            }
        };
        let PutDraft { organisation, event, plan, .. } = ask.clone();
        let version = version + 1;
        self.drafts.retain(|draft| draft.showtime != showtime);
        self.drafts.push(DraftRecord { showtime, organisation, event, plan, changed_at: self.now, version });
        Ok(Outcome::DraftStored { draft: showtime, version })
    }

    pub(super) fn publish_draft(&mut self, ask: &PublishDraft, said: &DeclaredOverlaps) -> Result<Outcome, Refusal> {
        let count = ask.dates.len();
        if count == 0 || count > 100 {
            return Err(bounds("dates", format!("{count} is not between 1 and 100")));
        }
        for date in &ask.dates {
            date.sale.validate()?;
        }
        check_each_price(&ask.prices)?;
        if let Some(details) = &ask.event {
            check_details(self.level, details)?;
        }
        let draft = self.drafts.iter().find(|draft| draft.showtime == ask.draft).cloned();
        let draft = draft.ok_or(Refusal::NoSuchShowtime)?;
        let venue = self.venue(ask.venue).ok_or(Refusal::NoSuchVenue)?.record.clone();
        if venue.organisation != draft.organisation {
            return Err(Refusal::NoSuchVenue);
        }
        if draft.event.is_none() && ask.event.is_none() {
            return Err(Refusal::NoSuchEvent);
        }
        let (given, wanted) = (ask.prices.len(), venue.map.categories.len());
        if given != wanted {
            return Err(bounds("prices", format!("{given} prices for {wanted} categories")));
        }
        check_version(ask.expected_version, draft.version)?;
        check_version(ask.seat_map_version.map(u64::from), u64::from(venue.seat_map_version))?;
        let starts: Vec<Timestamp> = ask.dates.iter().map(|date| date.starts_at).collect();
        self.check_is_free(&venue, draft.event, &starts, said)?;
        if draft.event.is_none() {
            check_room("events", self.events.len(), self.bounds.events_max)?;
        }
        let groups = self.free_groups(Some(ask.draft), count - 1, said.is_hot)?;

        let event = match draft.event {
            Some(event) => event,
            None => {
                self.events_made += 1;
                let (event, details) = (EventId(self.events_made), ask.event.clone().unwrap());
                let organisation = draft.organisation;
                self.events.insert(event, EventEntry { event, organisation, version: 1, details });
                self.emit(Event::EventCreated { event });
                event
            }
        };
        self.drafts.retain(|other| other.showtime != ask.draft);
        let mut made = Vec::new();
        for (index, date) in ask.dates.iter().enumerate() {
            let showtime = match index {
                0 if groups[0].0 == ask.draft.group() => ask.draft,
                _ => {
                    self.showtimes_made += 1;
                    ShowtimeId::new(groups[index].0, self.showtimes_made)
                }
            };
            made.push(ShowtimeRecord {
                showtime,
                organisation: draft.organisation,
                event,
                venue: ask.venue,
                seat_map_version: venue.seat_map_version,
                starts_at: date.starts_at,
                prices: ask.prices.clone(),
                sale: date.sale.clone(),
                draw_secret: date.draw_secret,
                state: ShowtimeState::Provisioning,
                version: 1,
            });
            if groups[index].1 {
                self.keep_for(&made[index]);
            }
            self.emit(Event::ShowtimeScheduled { showtime, event });
        }
        self.renamed.extend((made[0].showtime != ask.draft).then_some((ask.draft, made[0].showtime)));
        self.showtimes.extend(made.clone());
        Ok(Outcome::DraftPublished { showtimes: made })
    }

    pub(super) fn schedule_accessible(&mut self, ask: &ScheduleAccessible) -> Result<Outcome, Refusal> {
        if ask.hours > 8_760 {
            return Err(bounds("accessibleOpensHours", format!("{} is not between 0 and 8760", ask.hours)));
        }
        let before = self.showtimes.len();
        let outcome = self.schedule_planned(&ask.planned, &DeclaredOverlaps::default())?;
        let new = self.showtimes[before..].iter().map(|record| (record.showtime, ask.hours));
        self.accessible_hours.extend(new);
        Ok(outcome)
    }

    pub(super) fn schedule_planned(&mut self, planned: &Planned, said: &DeclaredOverlaps) -> Result<Outcome, Refusal> {
        match planned {
            Planned::Showtime(ask) => self.schedule_showtime(ask, said),
            Planned::Draft(ask) => self.publish_draft(ask, said),
        }
    }

    pub(super) fn drop_draft(&mut self, ask: &DropDraft) -> Result<Outcome, Refusal> {
        let before = self.drafts.len();
        self.drafts.retain(|draft| draft.showtime != ask.draft);
        if self.drafts.len() == before { Err(Refusal::NoSuchShowtime) } else { Ok(Outcome::Done) }
    }
}
