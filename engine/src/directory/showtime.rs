//! `ScheduleShowtime`, `ActivateShowtime`, `ArchiveShowtime`: the lifecycle of a showtime.
//!
//! ```text
//!   provisioning ──created in its shard──▶ active ──▶ archived
//! ```

use super::groups::NewShowtimes;
use super::overlap::ScheduleOptions;
use super::{Directory, check_version};
use crate::group_state::Events;
use crate::protocol::validation::{check_each_price, check_prices};
use crate::{
    ActivateShowtime, ArchiveShowtime, Event, GroupId, Outcome, Refusal, ScheduleShowtime, ShowtimeId, ShowtimeRecord,
    ShowtimeState,
};

impl Directory {
    pub(super) fn schedule_showtime(
        &mut self,
        args: &ScheduleShowtime,
        named: ScheduleOptions<'_>,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        args.sale.validate()?;
        check_each_price(&args.prices)?;
        let venue = self.venues.get(&args.venue).ok_or(Refusal::NoSuchVenue)?;
        let event = self.events.get(&args.event).ok_or(Refusal::NoSuchEvent)?;
        if venue.organisation != event.organisation {
            return Err(Refusal::NoSuchVenue);
        }
        check_prices(&venue.map, &args.prices)?;
        check_version(args.seat_map_version.map(u64::from), u64::from(venue.seat_map_version))?;
        self.check_venue_is_free(venue, Some(args.event), &[args.starts_at], named)?;
        let mut groups =
            self.choose_groups(NewShowtimes { is_hot: named.is_hot, tour: named.tour, ..NewShowtimes::ONE })?;
        self.place_replacements(&mut groups, (venue, &[args.starts_at]), None, named)?;
        let chosen = groups[0];
        let organisation = event.organisation;
        let seat_map_version = venue.seat_map_version;
        if let Some(tour) = named.tour {
            self.check_tour(tour, chosen, Some(args.event), 1, named.replaced)?;
        }

        let showtime = match named.tour {
            Some(target) => {
                let tour = self.find_or_create_tour(target, chosen, organisation, args.event);
                self.next_date_id(tour)
            }
            None => self.next_showtime_id(chosen.group),
        };
        let record = ShowtimeRecord {
            showtime,
            organisation,
            event: args.event,
            venue: args.venue,
            seat_map_version,
            starts_at: args.starts_at,
            prices: args.prices.clone(),
            sale: args.sale.clone(),
            draw_secret: args.draw_secret,
            state: ShowtimeState::Provisioning,
            version: 1,
        };
        self.put_showtime(record.clone());
        self.reserve_chosen_group(chosen, &record);
        events.push_group(Event::ShowtimeScheduled { showtime, event: args.event });
        Ok(Outcome::ShowtimeStored { showtime: Box::new(record) })
    }

    pub(super) fn next_showtime_id(&mut self, group: GroupId) -> ShowtimeId {
        self.counters.showtime += 1;
        self.cluster_dirty = true;
        ShowtimeId::new(group, self.counters.showtime)
    }

    pub(super) fn activate_showtime(
        &mut self,
        args: &ActivateShowtime,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let mut record = self.showtimes.get(&args.showtime).ok_or(Refusal::NoSuchShowtime)?.clone();
        check_version(args.expected_version, record.version)?;

        if record.state == ShowtimeState::Provisioning {
            record.state = ShowtimeState::Active;
            record.version += 1;
            self.put_showtime(record.clone());
            events.push_group(Event::ShowtimeActivated { showtime: args.showtime });
        }
        self.remove_accessible_hours(args.showtime);
        self.originals.remove(args.showtime);
        Ok(Outcome::ShowtimeStored { showtime: Box::new(record) })
    }

    pub(super) fn archive_showtime(&mut self, args: &ArchiveShowtime, events: &mut Events) -> Result<Outcome, Refusal> {
        let mut record = self.showtimes.get(&args.showtime).ok_or(Refusal::NoSuchShowtime)?.clone();
        check_version(args.expected_version, record.version)?;
        if record.state == ShowtimeState::Provisioning {
            return Err(Refusal::InUse);
        }

        if record.state == ShowtimeState::Active {
            record.state = ShowtimeState::Archived;
            record.version += 1;
            self.put_showtime(record.clone());
            events.push_group(Event::ShowtimeArchived { showtime: args.showtime });
        }
        Ok(Outcome::ShowtimeStored { showtime: Box::new(record) })
    }
}
