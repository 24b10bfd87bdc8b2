//! Model of rescheduling and profile changes.

use super::{Model, check_len, check_text_len, check_version};
use crate::*;

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_amend(&mut self, command: &DirectoryCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            DirectoryCommand::MoveShowtime(args) => self.move_showtime(args),
            DirectoryCommand::ChangeProfile(args) => self.change_profile(args),
            DirectoryCommand::AmendProfile(args) => self.amend_profile(args),
            DirectoryCommand::MoveShowtimeFrom(args) => self.move_showtime_from(args),
            DirectoryCommand::AmendVenue(args) => self.amend_venue(args),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    fn move_showtime(&mut self, args: &MoveShowtime) -> Result<Outcome, Refusal> {
        check_text_len("reason", &args.reason, 0, 200)?;
        let at = self.showtimes.iter().position(|record| record.showtime == args.showtime);
        let at = at.ok_or(Refusal::NoSuchShowtime)?;
        let before = self.showtimes[at].clone();
        let mut others = self.overlapping_showtimes(before.venue, &[args.starts_at]);
        others.retain(|other| *other != before && !args.may_overlap && before.starts_at != args.starts_at);
        if !others.is_empty() {
            return Err(Refusal::VenueTaken);
        }
        if before.state != ShowtimeState::Active && self.successors.iter().all(|(old, _)| *old != args.showtime) {
            return Err(Refusal::InUse);
        }
        if before.starts_at != args.starts_at {
            self.showtimes[at].starts_at = args.starts_at;
            self.showtimes[at].version += 1;
            let start = before.starts_at;
            let mut moved = Move { from: start, at: self.now, reason: args.reason.clone(), before: start };
            if let Some((_, last)) = self.moves.iter().rfind(|(of, _)| *of == args.showtime) {
                if last.from != args.starts_at {
                    moved.from = last.from;
                }
                if args.reason.is_empty() {
                    moved.reason.clone_from(&last.reason);
                }
            }
            self.moves.push((args.showtime, moved));
            self.emit(Event::ShowtimeMoved { showtime: args.showtime, event: before.event });
        }
        Ok(Outcome::ShowtimeStored { showtime: Box::new(self.showtimes[at].clone()) })
    }

    fn move_showtime_from(&mut self, args: &MoveShowtimeFrom) -> Result<Outcome, Refusal> {
        check_text_len("reason", &args.to.reason, 0, 200)?;
        if let Some(record) = self.showtimes.iter().find(|record| record.showtime == args.to.showtime) {
            check_version(args.expected_start_secs, record.starts_at.0 / 1_000)?;
        }
        self.move_showtime(&args.to)
    }

    pub(in crate::directory) fn venue_digest(&self, id: VenueId) -> Option<u64> {
        let found = self.venues.iter().find(|it| it.record.venue == id)?;
        let VenueRecord { venue, organisation, name, city, country, .. } = found.record.clone();
        let details = VenueDetails { venue, organisation, name, city, country, time_zone: found.time_zone.clone() };
        Some(venue_digest(&details, &self.profile(ProfileOf::Venue(id))))
    }

    fn amend_venue(&mut self, args: &AmendVenue) -> Result<Outcome, Refusal> {
        let AmendVenue { by, venue, expected_digest, name, city, time_zone, texts } = args.clone();
        name.iter().try_for_each(|text| check_text_len("name", text, 1, 200))?;
        city.iter().try_for_each(|text| check_text_len("city", text, 0, 200))?;
        time_zone.iter().try_for_each(|text| check_len("timeZone", text, 1, 64))?;
        self.check_profile_texts(&texts)?;
        check_version(expected_digest, self.venue_digest(venue).ok_or(Refusal::NoSuchVenue)?)?;
        self.change_profile(&ChangeProfile { by, of: ProfileOf::Venue(venue), texts })?;
        let update = UpdateVenue { by, venue, expected_version: None, name, city, country: None, map: None };
        self.update_venue(&update).unwrap();
        if let Some(time_zone) = time_zone {
            self.describe_venue(&DescribeVenue { by, venue, time_zone }).unwrap();
        }
        Ok(Outcome::Done)
    }

    fn check_profile_texts(&self, texts: &Profile) -> Result<(), Refusal> {
        texts.iter().try_for_each(|(name, text)| {
            check_len("texts", name, 1, 40)?;
            check_text_len(name, text, 0, 1_000)
        })
    }

    fn require_profile_owner(&self, of: ProfileOf) -> Result<(), Refusal> {
        match of {
            ProfileOf::Organisation(id) => drop(self.organisation(id)?),
            ProfileOf::Venue(id) if !(1..=self.venues.len() as u64).contains(&id.0) => {
                return Err(Refusal::NoSuchVenue);
            }
            ProfileOf::Event(id) if !self.events.contains_key(&id) => return Err(Refusal::NoSuchEvent),
            _ => {}
        }
        Ok(())
    }

    fn amend_profile(&mut self, AmendProfile { change, expected }: &AmendProfile) -> Result<Outcome, Refusal> {
        self.check_profile_texts(&change.texts)?;
        self.check_profile_texts(expected)?;
        self.require_profile_owner(change.of)?;
        for (name, read) in expected {
            let current = self.profile(change.of).remove(name).unwrap_or_default();
            if ![Some(read), change.texts.get(name)].contains(&Some(&current)) {
                return Err(Refusal::EditConflict);
            }
        }
        self.change_profile(change)
    }

    fn change_profile(&mut self, args: &ChangeProfile) -> Result<Outcome, Refusal> {
        self.check_profile_texts(&args.texts)?;
        self.require_profile_owner(args.of)?;
        self.profile_changes.push(args.clone());
        if self.profile(args.of).len() > 16 {
            self.profile_changes.pop();
            return Err(Refusal::AtCapacity { what: "texts of a profile".into() });
        }
        if let ProfileOf::Event(event) = args.of {
            self.emit(Event::EventUpdated { event });
        }
        Ok(Outcome::Done)
    }

    /// The profile after all its changes.
    pub(in crate::directory) fn profile(&self, of: ProfileOf) -> Profile {
        let is_deleted = matches!(of, ProfileOf::Event(id) if !self.events.contains_key(&id));
        let changes = self.profile_changes.iter().filter(|change| change.of == of && !is_deleted);
        let mut profile = Profile::new();
        changes.for_each(|change| profile.extend(change.texts.clone()));
        profile.retain(|_, text| !text.is_empty());
        profile
    }
}
