//! `ScheduleShowtime`, `ActivateShowtime`, `ArchiveShowtime`: the lifecycle of a showtime.
//!
//! ```text
//!   provisioning ──created in its shard──▶ active ──▶ archived
//! ```

use super::overlap::ScheduleOptions;
use super::rows::Dirty;
use super::{Directory, check_version};
use crate::group_state::Events;
use crate::shard::{check_each_price, check_prices};
use crate::{
    ActivateShowtime, ArchiveShowtime, Event, Outcome, Refusal, ScheduleShowtime, ShowtimeId, ShowtimeRecord,
    ShowtimeState,
};

impl Directory {
    pub(super) fn schedule_showtime(
        &mut self,
        ask: &ScheduleShowtime,
        named: ScheduleOptions<'_>,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        ask.sale.validate()?;
        check_each_price(&ask.prices)?;
        let venue = self.venues.get(&ask.venue).ok_or(Refusal::NoSuchVenue)?;
        let event = self.events.get(&ask.event).ok_or(Refusal::NoSuchEvent)?;
        if venue.organisation != event.organisation {
            return Err(Refusal::NoSuchVenue);
        }
        check_prices(&venue.map, &ask.prices)?;
        check_version(ask.seat_map_version.map(u64::from), u64::from(venue.seat_map_version))?;
        self.check_venue_is_free(venue, Some(ask.event), &[ask.starts_at], named)?;
        let chosen = self.choose_groups(None, 1, named.is_hot)?[0];

        self.counters.showtime += 1;
        let showtime = ShowtimeId::new(chosen.group, self.counters.showtime);
        let record = ShowtimeRecord {
            showtime,
            organisation: event.organisation,
            event: ask.event,
            venue: ask.venue,
            seat_map_version: venue.seat_map_version,
            starts_at: ask.starts_at,
            prices: ask.prices.clone(),
            sale: ask.sale.clone(),
            draw_secret: ask.draw_secret,
            state: ShowtimeState::Provisioning,
            version: 1,
        };
        self.put_showtime(record.clone());
        self.reserve_chosen_group(chosen, &record);
        self.dirty.insert(Dirty::Cluster);
        events.push_group(Event::ShowtimeScheduled { showtime, event: ask.event });
        Ok(Outcome::ShowtimeStored { showtime: Box::new(record) })
    }

    pub(super) fn activate_showtime(
        &mut self,
        ask: &ActivateShowtime,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let mut record = self.showtimes.get(&ask.showtime).ok_or(Refusal::NoSuchShowtime)?.clone();
        check_version(ask.expected_version, record.version)?;

        if record.state == ShowtimeState::Provisioning {
            record.state = ShowtimeState::Active;
            record.version += 1;
            self.put_showtime(record.clone());
            events.push_group(Event::ShowtimeActivated { showtime: ask.showtime });
        }
        self.remove_accessible_hours(ask.showtime);
        if self.originals.remove(&ask.showtime).is_some() {
            self.dirty.insert(Dirty::Original(ask.showtime));
        }
        Ok(Outcome::ShowtimeStored { showtime: Box::new(record) })
    }

    pub(super) fn archive_showtime(&mut self, ask: &ArchiveShowtime, events: &mut Events) -> Result<Outcome, Refusal> {
        let mut record = self.showtimes.get(&ask.showtime).ok_or(Refusal::NoSuchShowtime)?.clone();
        check_version(ask.expected_version, record.version)?;
        if record.state == ShowtimeState::Provisioning {
            return Err(Refusal::InUse);
        }

        if record.state == ShowtimeState::Active {
            record.state = ShowtimeState::Archived;
            record.version += 1;
            self.put_showtime(record.clone());
            events.push_group(Event::ShowtimeArchived { showtime: ask.showtime });
        }
        Ok(Outcome::ShowtimeStored { showtime: Box::new(record) })
    }
}
