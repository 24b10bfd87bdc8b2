//! Events and drafts.

use crate::bodies::catalogue::{EventBody, EventInput};
use crate::bodies::drafts::{EventDetailsBody, Times};
use vestibule_engine::{EventDetails, EventEntry, Timestamp};

impl EventBody {
    pub fn new(entry: &EventEntry) -> Self {
        Self {
            event_id: entry.event.into(),
            organisation_id: entry.organisation.into(),
            version: entry.version,
            title: entry.details.title.clone(),
            description: entry.details.description.clone(),
            category: entry.details.category.clone(),
            city: entry.details.city.clone(),
            performers: entry.details.performers.clone(),
        }
    }
}

impl From<EventInput> for EventDetails {
    fn from(EventInput { title, description, category, city, performers }: EventInput) -> Self {
        Self { title, description, category, city, performers }
    }
}

impl Times {
    pub fn into_list(self) -> Vec<Timestamp> {
        match self {
            Self::One(time) => vec![time.into()],
            Self::Several(times) => times.into_iter().map(Timestamp::from).collect(),
        }
    }
}

impl From<EventDetails> for EventDetailsBody {
    fn from(EventDetails { title, description, category, city, performers }: EventDetails) -> Self {
        Self { title, description, category, city, performers }
    }
}
