//! Organisations, venues, events and showtimes.

use super::overlap::DeclaredOverlaps;
use super::{Model, ModelVenue, bounds, check_capacity, check_len, check_text_len, check_version};
use crate::*;
use std::sync::Arc;

fn next_number<T>(list: &[T]) -> u64 {
    list.len() as u64 + 1
}

fn index_of(number: u64) -> usize {
    (number as usize).wrapping_sub(1)
}

/// Reuses the layout's validation, which is tested separately.
fn check_map(map: &SeatMap, level: Level) -> Result<(), Refusal> {
    map.check_with_rules(Rules::at(level)).map_err(|error| bounds("plan", error.to_string()))
}

/// Refuses details of an event that are out of bounds.
pub(super) fn check_details(details: &EventDetails) -> Result<(), Refusal> {
    let EventDetails { title, description, category, city, performers } = details;
    check_text_len("title", title, 1, 300)?;
    check_text_len("description", description, 0, 20_000)?;
    check_text_len("category", category, 0, 100)?;
    check_text_len("city", city, 0, 200)?;
    check_performers(performers)
}

fn check_performers(performers: &[String]) -> Result<(), Refusal> {
    if performers.len() > 100 {
        return Err(bounds("performers", "more than 100"));
    }
    performers.iter().try_for_each(|performer| check_text_len("performers", performer, 1, 200))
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
            DirectoryCommand::CreateOrganisation(args) => self.create_organisation(args),
            DirectoryCommand::CreateVenue(args) => self.create_venue(args),
            DirectoryCommand::CreateEvent(args) => self.create_event(args),
            DirectoryCommand::UpdateEvent(args) => self.update_event(args),
            DirectoryCommand::DeleteEvent(args) => self.delete_event(args),
            DirectoryCommand::ScheduleShowtime(args) => self.schedule_showtime(args, &DeclaredOverlaps::default()),
            DirectoryCommand::ActivateShowtime(args) => self.activate_showtime(args),
            DirectoryCommand::ArchiveShowtime(args) => self.archive_showtime(args),
            DirectoryCommand::UpdateOrganisation(args) => self.update_organisation(args),
            DirectoryCommand::UpdateVenue(args) => self.update_venue(args),
            DirectoryCommand::DescribeVenue(args) => self.describe_venue(args),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    pub(super) fn organisation(&self, id: OrganisationId) -> Result<&OrganisationRecord, Refusal> {
        self.organisations.get(index_of(id.0)).ok_or(Refusal::NoSuchOrganisation)
    }

    pub(super) fn create_organisation(&mut self, args: &CreateOrganisation) -> Result<Outcome, Refusal> {
        check_len("name", &args.name, 1, 200)?;
        if self.level >= 7
            && let Some(record) = self.organisations.iter().find(|it| it.name == args.name)
        {
            return Ok(Outcome::OrganisationCreated { organisation: record.organisation });
        }
        check_capacity("organisations", self.organisations.len(), self.bounds.organisations_max)?;
        let organisation = OrganisationId(next_number(&self.organisations));
        self.organisations.push(OrganisationRecord { organisation, name: args.name.clone(), version: 1 });
        self.emit(Event::OrganisationCreated { organisation });
        Ok(Outcome::OrganisationCreated { organisation })
    }

    pub(super) fn update_organisation(&mut self, args: &UpdateOrganisation) -> Result<Outcome, Refusal> {
        check_len("name", &args.name, 1, 200)?;
        let OrganisationRecord { organisation, name, version } = self.organisation(args.organisation)?.clone();
        if self.level >= 7 && name != args.name && self.organisations.iter().any(|it| it.name == args.name) {
            return Err(Refusal::AlreadyExists);
        }
        check_version(args.expected_version, version)?;
        if name == args.name {
            return Ok(Outcome::Stored { version });
        }
        let version = version + 1;
        self.organisations[index_of(organisation.0)] =
            OrganisationRecord { organisation, name: args.name.clone(), version };
        self.emit(Event::OrganisationUpdated { organisation });
        Ok(Outcome::Stored { version })
    }

    pub(super) fn create_venue(&mut self, args: &CreateVenue) -> Result<Outcome, Refusal> {
        check_text_len("name", &args.name, 1, 200)?;
        check_text_len("city", &args.city, 0, 200)?;
        check_text_len("country", &args.country, 0, 200)?;
        check_map(&args.map, self.level)?;
        self.organisation(args.organisation)?;
        check_capacity("venues", self.venues.len(), self.bounds.venues_max)?;
        let venue = VenueId(next_number(&self.venues));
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
        self.venues.push(ModelVenue { record, maps: vec![args.map.clone()], time_zone: None });
        self.emit(Event::VenueCreated { venue });
        Ok(Outcome::VenueCreated { venue, version: 1 })
    }

    pub(super) fn update_venue(&mut self, args: &UpdateVenue) -> Result<Outcome, Refusal> {
        args.name.iter().try_for_each(|text| check_text_len("name", text, 1, 200))?;
        args.city.iter().try_for_each(|text| check_text_len("city", text, 0, 200))?;
        args.country.iter().try_for_each(|text| check_text_len("country", text, 0, 200))?;
        args.map.as_ref().map_or(Ok(()), |map| check_map(map, self.level))?;
        let ModelVenue { record: old, mut maps, time_zone } =
            self.venues.get(index_of(args.venue.0)).ok_or(Refusal::NoSuchVenue)?.clone();
        check_version(args.expected_version, old.version)?;
        let mut new = old.clone();
        args.name.iter().for_each(|name| new.name = name.clone());
        args.city.iter().for_each(|city| new.city = city.clone());
        args.country.iter().for_each(|country| new.country = country.clone());
        if let Some(map) = args.map.as_ref().filter(|map| **map != old.map) {
            check_capacity("versions of the seat map", maps.len(), self.bounds.seat_map_versions_max as usize)?;
            maps.push(map.clone());
            new.map = map.clone();
            new.seat_map_version = maps.len() as u32;
        }
        if new != old {
            new.version += 1;
            self.emit(Event::VenueUpdated { venue: args.venue, version: new.seat_map_version });
        }
        let version = new.version;
        self.venues[index_of(args.venue.0)] = ModelVenue { record: new, maps, time_zone };
        Ok(Outcome::Stored { version })
    }

    pub(super) fn describe_venue(&mut self, args: &DescribeVenue) -> Result<Outcome, Refusal> {
        check_len("timeZone", &args.time_zone, 1, 64)?;
        let venue = self.venues.get_mut(index_of(args.venue.0)).ok_or(Refusal::NoSuchVenue)?;
        let version = venue.record.seat_map_version;
        let zone = Some(args.time_zone.clone());
        if venue.time_zone != zone {
            venue.time_zone = zone;
            self.emit(Event::VenueUpdated { venue: args.venue, version });
        }
        Ok(Outcome::Done)
    }

    pub(super) fn create_event(&mut self, args: &CreateEvent) -> Result<Outcome, Refusal> {
        check_details(&args.details)?;
        self.organisation(args.organisation)?;
        check_capacity("events", self.events.len(), self.bounds.events_max)?;
        self.last_event_number += 1;
        let event = EventId(self.last_event_number);
        let organisation = args.organisation;
        let details = args.details.clone();
        self.events.insert(event, EventEntry { event, organisation, version: 1, details });
        self.emit(Event::EventCreated { event });
        Ok(Outcome::EventStored { event, version: 1 })
    }

    pub(super) fn update_event(&mut self, args: &UpdateEvent) -> Result<Outcome, Refusal> {
        args.title.iter().try_for_each(|text| check_text_len("title", text, 1, 300))?;
        args.description.iter().try_for_each(|text| check_text_len("description", text, 0, 20_000))?;
        args.category.iter().try_for_each(|text| check_text_len("category", text, 0, 100))?;
        args.city.iter().try_for_each(|text| check_text_len("city", text, 0, 200))?;
        args.performers.as_ref().map_or(Ok(()), |performers| check_performers(performers))?;
        let old = self.events.get(&args.event).ok_or(Refusal::NoSuchEvent)?.clone();
        check_version(args.expected_version, old.version)?;
        let mut new = old.clone();
        args.title.iter().for_each(|title| new.details.title = title.clone());
        args.description.iter().for_each(|text| new.details.description = text.clone());
        args.category.iter().for_each(|category| new.details.category = category.clone());
        args.city.iter().for_each(|city| new.details.city = city.clone());
        args.performers.iter().for_each(|performers| new.details.performers = performers.clone());
        if new != old {
            new.version += 1;
            self.emit(Event::EventUpdated { event: args.event });
        }
        let version = new.version;
        self.events.insert(args.event, new);
        Ok(Outcome::EventStored { event: args.event, version })
    }

    pub(super) fn delete_event(&mut self, args: &DeleteEvent) -> Result<Outcome, Refusal> {
        let entry = self.events.get(&args.event).ok_or(Refusal::NoSuchEvent)?;
        check_version(args.expected_version, entry.version)?;
        let is_planned = self.drafts.iter().any(|draft| draft.event == Some(args.event));
        let has_tours = self.tours.iter().any(|it| it.1 == args.event);
        if is_planned || has_tours || self.showtimes.iter().any(|showtime| showtime.event == args.event) {
            return Err(Refusal::InUse);
        }
        self.events.remove(&args.event);
        self.emit(Event::EventDeleted { event: args.event });
        Ok(Outcome::Done)
    }

    pub(super) fn schedule_showtime(
        &mut self,
        args: &ScheduleShowtime,
        said: &DeclaredOverlaps,
    ) -> Result<Outcome, Refusal> {
        // Reuses the settings' validation, which is tested separately.
        args.sale.validate()?;
        check_each_price(&args.prices)?;
        let venue = self.venues.get(index_of(args.venue.0)).ok_or(Refusal::NoSuchVenue)?.record.clone();
        let organisation = self.events.get(&args.event).ok_or(Refusal::NoSuchEvent)?.organisation;
        if venue.organisation != organisation {
            return Err(Refusal::NoSuchVenue);
        }
        let count = args.prices.len();
        let wanted = venue.map.categories.len();
        if count != wanted {
            return Err(bounds("prices", format!("{count} prices for {wanted} categories")));
        }
        check_version(args.seat_map_version.map(u64::from), u64::from(venue.seat_map_version))?;
        self.check_venue_is_free(&venue, Some(args.event), &[args.starts_at], said)?;
        let groups = match said.tour {
            Some(target) => self.choose_tour_groups(None, 1, target)?,
            None => self.choose_groups(None, 1, said.is_hot, 0)?,
        };
        let chosen = self.place_replacements(groups, (&venue, &[args.starts_at]), None, said)?[0];
        let (group, is_kept) = chosen;
        let showtime = if let Some(target) = said.tour {
            self.check_tour(target, chosen, Some(args.event), 1, &said.replaced)?;
            let tour = self.find_or_create_tour(target, chosen, args.event);
            self.date_id(tour, 0)
        } else {
            self.last_showtime_number += 1;
            ShowtimeId::new(group, self.last_showtime_number)
        };
        let record = ShowtimeRecord {
            showtime,
            organisation,
            event: args.event,
            venue: args.venue,
            seat_map_version: venue.seat_map_version,
            starts_at: args.starts_at,
            prices: args.prices.clone(),
            sale: args.sale.clone(),
            draw_secret: args.draw_secret,
            state: ShowtimeState::Provisioning,
            version: 1,
        };
        self.showtimes.push(record.clone());
        if is_kept && said.tour.is_none() {
            self.reserve_group_for(&record);
        }
        self.emit(Event::ShowtimeScheduled { showtime, event: args.event });
        Ok(Outcome::ShowtimeStored { showtime: Box::new(record) })
    }

    /// The index of a showtime in the list.
    fn find_showtime(&self, id: ShowtimeId) -> Result<usize, Refusal> {
        self.showtimes.iter().position(|showtime| showtime.showtime == id).ok_or(Refusal::NoSuchShowtime)
    }

    pub(super) fn activate_showtime(&mut self, args: &ActivateShowtime) -> Result<Outcome, Refusal> {
        let index = self.find_showtime(args.showtime)?;
        check_version(args.expected_version, self.showtimes[index].version)?;
        if self.showtimes[index].state == ShowtimeState::Provisioning {
            self.showtimes[index].state = ShowtimeState::Active;
            self.showtimes[index].version += 1;
            self.emit(Event::ShowtimeActivated { showtime: args.showtime });
        }
        Ok(Outcome::ShowtimeStored { showtime: Box::new(self.showtimes[index].clone()) })
    }

    pub(super) fn archive_showtime(&mut self, args: &ArchiveShowtime) -> Result<Outcome, Refusal> {
        let index = self.find_showtime(args.showtime)?;
        check_version(args.expected_version, self.showtimes[index].version)?;
        match self.showtimes[index].state {
            ShowtimeState::Provisioning => return Err(Refusal::InUse),
            ShowtimeState::Archived => {}
            ShowtimeState::Active => {
                self.showtimes[index].state = ShowtimeState::Archived;
                self.showtimes[index].version += 1;
                self.emit(Event::ShowtimeArchived { showtime: args.showtime });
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
