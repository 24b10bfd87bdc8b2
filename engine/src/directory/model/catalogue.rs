//! Organisations, venues, events and showtimes.

use super::overlap::DeclaredOverlaps;
use super::{Model, ModelVenue, bounds, check_len, check_room, check_typed, check_version};
use crate::*;
use std::sync::Arc;

fn number<T>(list: &[T]) -> u64 {
    list.len() as u64 + 1
}

fn index_of(number: u64) -> usize {
    (number as usize).wrapping_sub(1)
}

/// Reuses the layout's validation, which is tested separately.
fn check_map(map: &SeatMap, level: Level) -> Result<(), Refusal> {
    map.check_by(Rules::at(level)).map_err(|error| bounds("plan", error.to_string()))
}

/// Refuses details of an event that are out of bounds.
pub(super) fn check_details(level: Level, details: &EventDetails) -> Result<(), Refusal> {
    let EventDetails { title, description, category, city, performers } = details;
    check_typed(level, "title", title, 1, 300)?;
    check_typed(level, "description", description, 0, 20_000)?;
    check_typed(level, "category", category, 0, 100)?;
    check_typed(level, "city", city, 0, 200)?;
    check_performers(level, performers)
}

fn check_performers(level: Level, performers: &[String]) -> Result<(), Refusal> {
    if performers.len() > 100 {
        return Err(bounds("performers", "more than 100"));
    }
    performers.iter().try_for_each(|performer| check_typed(level, "performers", performer, 1, 200))
}

pub(super) fn check_each_price(prices: &[Money]) -> Result<(), Refusal> {
    for price in prices {
        let is_code = price.currency.0.iter().all(u8::is_ascii_uppercase);
        if !is_code || price.currency != prices[0].currency {
            return Err(bounds("prices", "one ISO 4217 currency for all prices"));
        }
        if price.amount < 0 || price.amount > PRICE_MAX {
            return Err(bounds("prices", format!("{} is not between 0 and {PRICE_MAX}", price.amount)));
        }
    }
    Ok(())
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_catalogue(&mut self, command: &DirectoryCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            DirectoryCommand::CreateOrganisation(ask) => self.create_organisation(ask),
            DirectoryCommand::CreateVenue(ask) => self.create_venue(ask),
            DirectoryCommand::CreateEvent(ask) => self.create_event(ask),
            DirectoryCommand::UpdateEvent(ask) => self.update_event(ask),
            DirectoryCommand::DeleteEvent(ask) => self.delete_event(ask),
            DirectoryCommand::ScheduleShowtime(ask) => self.schedule_showtime(ask, &DeclaredOverlaps::default()),
            DirectoryCommand::ActivateShowtime(ask) => self.activate_showtime(ask),
            DirectoryCommand::ArchiveShowtime(ask) => self.archive_showtime(ask),
            DirectoryCommand::UpdateOrganisation(ask) => self.update_organisation(ask),
            DirectoryCommand::UpdateVenue(ask) => self.update_venue(ask),
            DirectoryCommand::DescribeVenue(ask) => self.describe_venue(ask),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    pub(super) fn organisation(&self, id: OrganisationId) -> Result<&OrganisationRecord, Refusal> {
        self.organisations.get(index_of(id.0)).ok_or(Refusal::NoSuchOrganisation)
    }

    pub(super) fn create_organisation(&mut self, ask: &CreateOrganisation) -> Result<Outcome, Refusal> {
        check_len("name", &ask.name, 1, 200)?;
        check_room("organisations", self.organisations.len(), self.bounds.organisations_max)?;
        let organisation = OrganisationId(number(&self.organisations));
        self.organisations.push(OrganisationRecord { organisation, name: ask.name.clone(), version: 1 });
        self.emit(Event::OrganisationCreated { organisation });
        Ok(Outcome::OrganisationCreated { organisation })
    }

    pub(super) fn update_organisation(&mut self, ask: &UpdateOrganisation) -> Result<Outcome, Refusal> {
        check_len("name", &ask.name, 1, 200)?;
        let OrganisationRecord { organisation, name, version } = self.organisation(ask.organisation)?.clone();
        check_version(ask.expected_version, version)?;
        if name == ask.name {
            return Ok(Outcome::Stored { version });
        }
        let (name, version) = (ask.name.clone(), version + 1);
        self.organisations[index_of(organisation.0)] = OrganisationRecord { organisation, name, version };
        self.emit(Event::OrganisationUpdated { organisation });
        Ok(Outcome::Stored { version })
    }

    pub(super) fn create_venue(&mut self, ask: &CreateVenue) -> Result<Outcome, Refusal> {
        check_typed(self.level, "name", &ask.name, 1, 200)?;
        check_typed(self.level, "city", &ask.city, 0, 200)?;
        check_typed(self.level, "country", &ask.country, 0, 200)?;
        check_map(&ask.map, self.level)?;
        self.organisation(ask.organisation)?;
        check_room("venues", self.venues.len(), self.bounds.venues_max)?;
        let venue = VenueId(number(&self.venues));
        let record = VenueRecord {
            venue,
            organisation: ask.organisation,
            name: ask.name.clone(),
            city: ask.city.clone(),
            country: ask.country.clone(),
            version: 1,
            seat_map_version: 1,
            map: ask.map.clone(),
        };
        self.venues.push(ModelVenue { record, maps: vec![ask.map.clone()], time_zone: None });
        self.emit(Event::VenueCreated { venue });
        Ok(Outcome::VenueCreated { venue, version: 1 })
    }

    pub(super) fn update_venue(&mut self, ask: &UpdateVenue) -> Result<Outcome, Refusal> {
        ask.name.iter().try_for_each(|text| check_typed(self.level, "name", text, 1, 200))?;
        ask.city.iter().try_for_each(|text| check_typed(self.level, "city", text, 0, 200))?;
        ask.country.iter().try_for_each(|text| check_typed(self.level, "country", text, 0, 200))?;
        ask.map.as_ref().map_or(Ok(()), |map| check_map(map, self.level))?;
        let ModelVenue { record: old, mut maps, time_zone } =
            self.venues.get(index_of(ask.venue.0)).ok_or(Refusal::NoSuchVenue)?.clone();
        check_version(ask.expected_version, old.version)?;
        let mut new = old.clone();
        ask.name.iter().for_each(|name| new.name = name.clone());
        ask.city.iter().for_each(|city| new.city = city.clone());
        ask.country.iter().for_each(|country| new.country = country.clone());
        if let Some(map) = ask.map.as_ref().filter(|map| **map != old.map) {
            check_room("versions of the seat map", maps.len(), self.bounds.seat_map_versions_max as usize)?;
            maps.push(map.clone());
            new.map = map.clone();
            new.seat_map_version = maps.len() as u32;
        }
        if new != old {
            new.version += 1;
            self.emit(Event::VenueUpdated { venue: ask.venue, version: new.seat_map_version });
        }
        let version = new.version;
        self.venues[index_of(ask.venue.0)] = ModelVenue { record: new, maps, time_zone };
        Ok(Outcome::Stored { version })
    }

    pub(super) fn describe_venue(&mut self, ask: &DescribeVenue) -> Result<Outcome, Refusal> {
        check_len("timeZone", &ask.time_zone, 1, 64)?;
        let venue = self.venues.get_mut(index_of(ask.venue.0)).ok_or(Refusal::NoSuchVenue)?;
        let (version, zone) = (venue.record.seat_map_version, Some(ask.time_zone.clone()));
        if venue.time_zone != zone {
            venue.time_zone = zone;
            self.emit(Event::VenueUpdated { venue: ask.venue, version });
        }
        Ok(Outcome::Done)
    }

    pub(super) fn create_event(&mut self, ask: &CreateEvent) -> Result<Outcome, Refusal> {
        check_details(self.level, &ask.details)?;
        self.organisation(ask.organisation)?;
        check_room("events", self.events.len(), self.bounds.events_max)?;
        self.events_made += 1;
        let event = EventId(self.events_made);
        let (organisation, details) = (ask.organisation, ask.details.clone());
        self.events.insert(event, EventEntry { event, organisation, version: 1, details });
        self.emit(Event::EventCreated { event });
        Ok(Outcome::EventStored { event, version: 1 })
    }

    pub(super) fn update_event(&mut self, ask: &UpdateEvent) -> Result<Outcome, Refusal> {
        ask.title.iter().try_for_each(|text| check_typed(self.level, "title", text, 1, 300))?;
        ask.description.iter().try_for_each(|text| check_typed(self.level, "description", text, 0, 20_000))?;
        ask.category.iter().try_for_each(|text| check_typed(self.level, "category", text, 0, 100))?;
        ask.city.iter().try_for_each(|text| check_typed(self.level, "city", text, 0, 200))?;
        ask.performers.as_ref().map_or(Ok(()), |performers| check_performers(self.level, performers))?;
        let old = self.events.get(&ask.event).ok_or(Refusal::NoSuchEvent)?.clone();
        check_version(ask.expected_version, old.version)?;
        let mut new = old.clone();
        ask.title.iter().for_each(|title| new.details.title = title.clone());
        ask.description.iter().for_each(|text| new.details.description = text.clone());
        ask.category.iter().for_each(|category| new.details.category = category.clone());
        ask.city.iter().for_each(|city| new.details.city = city.clone());
        ask.performers.iter().for_each(|performers| new.details.performers = performers.clone());
        if new != old {
            new.version += 1;
            self.emit(Event::EventUpdated { event: ask.event });
        }
        let version = new.version;
        self.events.insert(ask.event, new);
        Ok(Outcome::EventStored { event: ask.event, version })
    }

    pub(super) fn delete_event(&mut self, ask: &DeleteEvent) -> Result<Outcome, Refusal> {
        let entry = self.events.get(&ask.event).ok_or(Refusal::NoSuchEvent)?;
        check_version(ask.expected_version, entry.version)?;
        let is_planned = self.drafts.iter().any(|draft| draft.event == Some(ask.event));
        if is_planned || self.showtimes.iter().any(|showtime| showtime.event == ask.event) {
            return Err(Refusal::InUse);
        }
        self.events.remove(&ask.event);
        self.emit(Event::EventDeleted { event: ask.event });
        Ok(Outcome::Done)
    }

    pub(super) fn schedule_showtime(
        &mut self,
        ask: &ScheduleShowtime,
        said: &DeclaredOverlaps,
    ) -> Result<Outcome, Refusal> {
        // Reuses the settings' validation, which is tested separately.
        ask.sale.validate()?;
        check_each_price(&ask.prices)?;
        let venue = self.venues.get(index_of(ask.venue.0)).ok_or(Refusal::NoSuchVenue)?.record.clone();
        let organisation = self.events.get(&ask.event).ok_or(Refusal::NoSuchEvent)?.organisation;
        if venue.organisation != organisation {
            return Err(Refusal::NoSuchVenue);
        }
        let (count, wanted) = (ask.prices.len(), venue.map.categories.len());
        if count != wanted {
            return Err(bounds("prices", format!("{count} prices for {wanted} categories")));
        }
        check_version(ask.seat_map_version.map(u64::from), u64::from(venue.seat_map_version))?;
        self.check_is_free(&venue, Some(ask.event), &[ask.starts_at], said)?;
        let (group, is_kept) = self.free_groups(None, 1, said.is_hot)?[0];
        self.showtimes_made += 1;
        let showtime = ShowtimeId::new(group, self.showtimes_made);
        let record = ShowtimeRecord {
            showtime,
            organisation,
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
        self.showtimes.push(record.clone());
        if is_kept {
            self.keep_for(&record);
        }
        self.emit(Event::ShowtimeScheduled { showtime, event: ask.event });
        Ok(Outcome::ShowtimeStored { showtime: Box::new(record) })
    }

    /// The index of a showtime in the list.
    fn find_showtime(&self, id: ShowtimeId) -> Result<usize, Refusal> {
        self.showtimes.iter().position(|showtime| showtime.showtime == id).ok_or(Refusal::NoSuchShowtime)
    }

    pub(super) fn activate_showtime(&mut self, ask: &ActivateShowtime) -> Result<Outcome, Refusal> {
        let index = self.find_showtime(ask.showtime)?;
        check_version(ask.expected_version, self.showtimes[index].version)?;
        if self.showtimes[index].state == ShowtimeState::Provisioning {
            self.showtimes[index].state = ShowtimeState::Active;
            self.showtimes[index].version += 1;
            self.emit(Event::ShowtimeActivated { showtime: ask.showtime });
        }
        Ok(Outcome::ShowtimeStored { showtime: Box::new(self.showtimes[index].clone()) })
    }

    pub(super) fn archive_showtime(&mut self, ask: &ArchiveShowtime) -> Result<Outcome, Refusal> {
        let index = self.find_showtime(ask.showtime)?;
        check_version(ask.expected_version, self.showtimes[index].version)?;
        match self.showtimes[index].state {
            ShowtimeState::Provisioning => return Err(Refusal::InUse),
            ShowtimeState::Archived => {}
            ShowtimeState::Active => {
                self.showtimes[index].state = ShowtimeState::Archived;
                self.showtimes[index].version += 1;
                self.emit(Event::ShowtimeArchived { showtime: ask.showtime });
            }
        }
        Ok(Outcome::ShowtimeStored { showtime: Box::new(self.showtimes[index].clone()) })
    }

    pub(in crate::directory) fn venue(&self, id: VenueId) -> Option<&ModelVenue> {
        self.venues.get(index_of(id.0))
    }

    pub(super) fn seat_map(&self, venue: VenueId, version: u32) -> Option<Arc<SeatMap>> {
        self.venue(venue)?.maps.get(index_of(version.into())).cloned()
    }
}
