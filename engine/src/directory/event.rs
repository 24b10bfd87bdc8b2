//! `CreateEvent`, `UpdateEvent`, `DeleteEvent`: the catalogue.

use super::{Directory, check_capacity, check_version};
use crate::group_state::Events;
use crate::protocol::validation::check_user_text;
use crate::{CreateEvent, DeleteEvent, Event, EventDetails, EventEntry, EventId, Outcome, Refusal, UpdateEvent};

pub(super) fn check_details(rules: crate::Rules, details: &EventDetails) -> Result<(), Refusal> {
    check_user_text(rules, "title", &details.title, 1, 300)?;
    check_user_text(rules, "description", &details.description, 0, 20_000)?;
    check_user_text(rules, "category", &details.category, 0, 100)?;
    check_user_text(rules, "city", &details.city, 0, 200)?;
    if details.performers.len() > 100 {
        return Err(Refusal::out_of_bounds("performers", "more than 100"));
    }
    details.performers.iter().try_for_each(|performer| check_user_text(rules, "performers", performer, 1, 200))
}

impl Directory {
    pub(super) fn create_event(&mut self, args: &CreateEvent, events: &mut Events) -> Result<Outcome, Refusal> {
        check_details(self.state.rules(), &args.details)?;
        if !self.organisations.contains_key(&args.organisation) {
            return Err(Refusal::NoSuchOrganisation);
        }
        check_capacity("events", self.events.len(), self.state.bounds.events_max)?;

        self.counters.event += 1;
        let event = EventId(self.counters.event);
        let details = args.details.clone();
        self.put_event(EventEntry { event, organisation: args.organisation, version: 1, details });
        self.cluster_dirty = true;
        events.push_group(Event::EventCreated { event });
        Ok(Outcome::EventStored { event, version: 1 })
    }

    pub(super) fn update_event(&mut self, args: &UpdateEvent, events: &mut Events) -> Result<Outcome, Refusal> {
        check_details(
            self.state.rules(),
            &EventDetails {
                title: args.title.clone().unwrap_or_else(|| "kept".into()),
                description: args.description.clone().unwrap_or_default(),
                category: args.category.clone().unwrap_or_default(),
                city: args.city.clone().unwrap_or_default(),
                performers: args.performers.clone().unwrap_or_default(),
            },
        )?;
        let entry = self.events.get(&args.event).ok_or(Refusal::NoSuchEvent)?;
        let old = &entry.details;
        let details = EventDetails {
            title: args.title.clone().unwrap_or_else(|| old.title.clone()),
            description: args.description.clone().unwrap_or_else(|| old.description.clone()),
            category: args.category.clone().unwrap_or_else(|| old.category.clone()),
            city: args.city.clone().unwrap_or_else(|| old.city.clone()),
            performers: args.performers.clone().unwrap_or_else(|| old.performers.clone()),
        };
        check_version(args.expected_version, entry.version)?;

        let organisation = entry.organisation;
        let mut version = entry.version;
        if entry.details != details {
            version += 1;
            self.put_event(EventEntry { event: args.event, organisation, version, details });
            events.push_group(Event::EventUpdated { event: args.event });
        }
        Ok(Outcome::EventStored { event: args.event, version })
    }

    pub(super) fn delete_event(&mut self, args: &DeleteEvent, events: &mut Events) -> Result<Outcome, Refusal> {
        let entry = self.events.get(&args.event).ok_or(Refusal::NoSuchEvent)?;
        check_version(args.expected_version, entry.version)?;
        if self.index.has_drafts(args.event)
            || self.index.has_showtimes(args.event)
            || !self.tours.of_event(args.event).is_empty()
        {
            return Err(Refusal::InUse);
        }

        self.remove_event(args.event);
        self.profiles.events.remove(args.event);
        events.push_group(Event::EventDeleted { event: args.event });
        Ok(Outcome::Done)
    }
}
