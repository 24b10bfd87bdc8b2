//! `MoveShowtimeFrom`, `AmendVenue` and `AmendProfile`: changes that are refused if somebody else has made one since the
//! sender's read.

use super::{Directory, check_version};
use crate::group_state::Events;
use crate::protocol::validation::{check_text, check_user_text};
use crate::{
    AmendProfile, AmendVenue, ChangeProfile, DescribeVenue, MoveShowtimeFrom, Outcome, ProfileOf, Refusal, UpdateVenue,
    venue_digest,
};

impl Directory {
    pub(super) fn move_showtime_from(
        &mut self,
        args: &MoveShowtimeFrom,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        check_user_text(self.state.rules(), "reason", &args.to.reason, 0, 200)?;
        let record = self.showtimes.get(&args.to.showtime).ok_or(Refusal::NoSuchShowtime)?;
        check_version(args.expected_start_secs, record.starts_at.0 / 1_000)?;

        self.move_showtime(&args.to, events)
    }

    pub(super) fn amend_venue(&mut self, args: &AmendVenue, events: &mut Events) -> Result<Outcome, Refusal> {
        let AmendVenue { by, venue, expected_digest, name, city, time_zone, texts } = args.clone();
        name.iter().try_for_each(|text| check_user_text(self.state.rules(), "name", text, 1, 200))?;
        city.iter().try_for_each(|text| check_user_text(self.state.rules(), "city", text, 0, 200))?;
        time_zone.iter().try_for_each(|text| check_text("timeZone", text, 1, 64))?;
        self.check_profile_texts(&texts)?;
        let details = self.venue_details(venue).ok_or(Refusal::NoSuchVenue)?;
        let of = ProfileOf::Venue(venue);
        check_version(expected_digest, venue_digest(&details, &self.profiles.get(&of).cloned().unwrap_or_default()))?;

        // Only this first step can still be refused.
        self.change_profile(&ChangeProfile { by, of, texts }, events)?;
        let update = UpdateVenue { by, venue, expected_version: None, name, city, country: None, map: None };
        self.update_venue(&update, events)?;
        if let Some(time_zone) = time_zone {
            self.describe_venue(&DescribeVenue { by, venue, time_zone }, events)?;
        }
        Ok(Outcome::Done)
    }

    pub(super) fn amend_profile(&mut self, args: &AmendProfile, events: &mut Events) -> Result<Outcome, Refusal> {
        let AmendProfile { change, expected } = args;
        self.check_profile_texts(&change.texts)?;
        self.check_profile_texts(expected)?;
        self.require_profile_owner(change.of)?;
        let profile = self.profiles.get(&change.of);
        for (name, read) in expected {
            let current = profile.and_then(|it| it.get(name)).map_or("", String::as_str);
            if current != read && change.texts.get(name).is_none_or(|new| new != current) {
                return Err(Refusal::EditConflict);
            }
        }

        self.change_profile(change, events)
    }
}
