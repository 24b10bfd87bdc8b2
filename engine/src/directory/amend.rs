//! `MoveShowtime` and `ChangeProfile`: rescheduling and public profile texts.

use super::{Directory, check_capacity};
use crate::group_state::Events;
use crate::protocol::validation::{check_text, check_user_text};
use crate::{
    ChangeProfile, Event, Move, MoveShowtime, Outcome, PROFILE_TEXT_LEN_MAX, PROFILE_TEXTS_MAX, ProfileOf, Refusal,
    ShowtimeId, ShowtimeSchedule, ShowtimeState,
};

impl Directory {
    pub(super) fn move_showtime(&mut self, args: &MoveShowtime, events: &mut Events) -> Result<Outcome, Refusal> {
        check_user_text(self.state.rules(), "reason", &args.reason, 0, 200)?;
        let mut record = self.showtimes.get(&args.showtime).ok_or(Refusal::NoSuchShowtime)?.clone();
        let is_new = record.starts_at != args.starts_at;
        let is_taken =
            || self.overlapping(record.venue, &[args.starts_at]).any(|other| other.showtime != args.showtime);
        if is_new && !args.may_overlap && is_taken() {
            return Err(Refusal::VenueTaken);
        }
        // Tickets for a replaced showtime remain valid, so it is rescheduled along with its successor.
        if record.state != ShowtimeState::Active && !self.successors.contains_key(&args.showtime) {
            return Err(Refusal::InUse);
        }

        if is_new {
            let earlier = self.moves.get(&args.showtime);
            let before = record.starts_at;
            let from = earlier.map(|moved| moved.from).filter(|from| *from != args.starts_at).unwrap_or(before);
            let reason = match earlier {
                Some(moved) if args.reason.is_empty() => moved.reason.clone(),
                _ => args.reason.clone(),
            };
            let moved = Move { from, at: self.state.now, reason, before };
            self.moves.insert(args.showtime, moved);
            record.starts_at = args.starts_at;
            record.version += 1;
            self.put_showtime(record.clone());
            events.push_group(Event::ShowtimeMoved { showtime: args.showtime, event: record.event });
        }
        Ok(Outcome::ShowtimeStored { showtime: Box::new(record) })
    }

    pub(super) fn check_profile_texts(&self, texts: &crate::Profile) -> Result<(), Refusal> {
        for (name, text) in texts {
            check_text("texts", name, 1, 40)?;
            check_user_text(self.state.rules(), name, text, 0, PROFILE_TEXT_LEN_MAX)?;
        }
        Ok(())
    }

    pub(super) fn change_profile(&mut self, args: &ChangeProfile, events: &mut Events) -> Result<Outcome, Refusal> {
        self.check_profile_texts(&args.texts)?;
        self.require_profile_owner(args.of)?;
        let mut profile = self.profiles.get(&args.of).cloned().unwrap_or_default();
        profile.extend(args.texts.clone());
        profile.retain(|_, text| !text.is_empty());
        check_capacity("texts of a profile", profile.len(), PROFILE_TEXTS_MAX + 1)?;

        self.profiles.set(args.of, (!profile.is_empty()).then_some(profile));
        if let (ProfileOf::Event(event), true) = (args.of, self.state.rules().reports_event_profiles) {
            events.push_group(Event::EventUpdated { event });
        }
        Ok(Outcome::Done)
    }

    /// Refuses unless the organisation, venue or event exists.
    pub(super) fn require_profile_owner(&self, of: ProfileOf) -> Result<(), Refusal> {
        match of {
            ProfileOf::Organisation(id) => self.organisations.get(&id).map(drop).ok_or(Refusal::NoSuchOrganisation),
            ProfileOf::Venue(id) => self.venues.get(&id).map(drop).ok_or(Refusal::NoSuchVenue),
            ProfileOf::Event(id) => self.events.get(&id).map(drop).ok_or(Refusal::NoSuchEvent),
        }
    }

    pub(super) fn showtime_schedule(&self, id: ShowtimeId) -> Option<ShowtimeSchedule> {
        let record = self.showtimes.get(&id)?;
        let venue = self.venue_details(record.venue)?;
        Some(ShowtimeSchedule { starts_at: record.starts_at, moved: self.moves.get(&id).cloned(), venue })
    }
}
