//! `CreateVenue`, `UpdateVenue` and `DescribeVenue`: a venue, the versions of its layout, and its time zone.

use super::{Directory, check_capacity, check_version};
use crate::group_state::Events;
use crate::protocol::validation::{check_text, check_user_text};
use crate::{
    CreateVenue, DescribeVenue, Event, Outcome, Refusal, SeatMap, UpdateVenue, VenueDetails, VenueId, VenueRecord,
};
use std::sync::Arc;

impl Directory {
    pub(super) fn create_venue(&mut self, args: &CreateVenue, events: &mut Events) -> Result<Outcome, Refusal> {
        check_user_text(self.state.rules(), "name", &args.name, 1, 200)?;
        check_user_text(self.state.rules(), "city", &args.city, 0, 200)?;
        check_user_text(self.state.rules(), "country", &args.country, 0, 200)?;
        args.map
            .check_with_rules(self.state.rules())
            .map_err(|error| Refusal::out_of_bounds("plan", error.to_string()))?;
        if !self.organisations.contains_key(&args.organisation) {
            return Err(Refusal::NoSuchOrganisation);
        }
        check_capacity("venues", self.venues.len(), self.state.bounds.venues_max)?;

        self.counters.venue += 1;
        let venue = VenueId(self.counters.venue);
        let record = VenueRecord {
            venue,
            organisation: args.organisation,
            name: args.name.clone(),
            city: args.city.clone(),
            country: args.country.clone(),
            version: 1,
            seat_map_version: 1,
            map: args.map.clone(),
        };
        self.venues.insert(venue, record);
        self.index.venues.insert((args.organisation, venue));
        self.index.add_seat_map(venue, 1, &args.map);
        self.cluster_dirty = true;
        self.dirty_venues.insert(venue);
        self.dirty_seat_maps.insert((venue, 1));
        events.push_group(Event::VenueCreated { venue });
        Ok(Outcome::VenueCreated { venue, version: 1 })
    }

    pub(super) fn update_venue(&mut self, args: &UpdateVenue, events: &mut Events) -> Result<Outcome, Refusal> {
        check_user_text(self.state.rules(), "name", args.name.as_deref().unwrap_or("kept"), 1, 200)?;
        check_user_text(self.state.rules(), "city", args.city.as_deref().unwrap_or_default(), 0, 200)?;
        check_user_text(self.state.rules(), "country", args.country.as_deref().unwrap_or_default(), 0, 200)?;
        if let Some(map) = &args.map {
            map.check_with_rules(self.state.rules())
                .map_err(|error| Refusal::out_of_bounds("plan", error.to_string()))?;
        }
        let venue = self.venues.get(&args.venue).ok_or(Refusal::NoSuchVenue)?;
        let mut changed = venue.clone();
        changed.name = args.name.clone().unwrap_or(changed.name);
        changed.city = args.city.clone().unwrap_or(changed.city);
        changed.country = args.country.clone().unwrap_or(changed.country);
        if let Some(map) = &args.map
            && *map != changed.map
        {
            changed.map = map.clone();
            changed.seat_map_version += 1;
        }
        check_version(args.expected_version, venue.version)?;
        if changed.seat_map_version > self.state.bounds.seat_map_versions_max {
            return Err(Refusal::AtCapacity { what: "versions of the seat map".into() });
        }

        if *venue != changed {
            changed.version += 1;
            let version = changed.seat_map_version;
            if venue.seat_map_version != version {
                self.seat_maps.insert((args.venue, venue.seat_map_version), venue.map.clone());
                self.dirty_seat_maps.insert((args.venue, version));
                self.index.add_seat_map(args.venue, version, &changed.map);
            }
            self.dirty_venues.insert(args.venue);
            events.push_group(Event::VenueUpdated { venue: args.venue, version });
        }
        let version = changed.version;
        self.venues.insert(args.venue, changed);
        Ok(Outcome::Stored { version })
    }

    pub(super) fn describe_venue(&mut self, args: &DescribeVenue, events: &mut Events) -> Result<Outcome, Refusal> {
        check_text("timeZone", &args.time_zone, 1, 64)?;
        let venue = self.venues.get(&args.venue).ok_or(Refusal::NoSuchVenue)?;

        if self.time_zones.get(&args.venue) != Some(&args.time_zone) {
            self.time_zones.insert(args.venue, args.time_zone.clone());
            events.push_group(Event::VenueUpdated { venue: args.venue, version: venue.seat_map_version });
        }
        Ok(Outcome::Done)
    }

    pub(super) fn venue_details(&self, id: VenueId) -> Option<VenueDetails> {
        let VenueRecord { venue, organisation, name, city, country, .. } = self.venues.get(&id)?;
        Some(VenueDetails {
            venue: *venue,
            organisation: *organisation,
            name: name.clone(),
            city: city.clone(),
            country: country.clone(),
            time_zone: self.time_zones.get(&id).cloned(),
        })
    }

    /// One version of a venue's layout.
    pub(super) fn seat_map(&self, venue: VenueId, version: u32) -> Option<&Arc<SeatMap>> {
        let current = self.venues.get(&venue).filter(|venue| venue.seat_map_version == version).map(|venue| &venue.map);
        current.or_else(|| self.seat_maps.get(&(venue, version)))
    }
}
