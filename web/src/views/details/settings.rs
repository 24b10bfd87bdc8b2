//! The organisation's settings pages, and the navigation between an event's performances.

use super::PlannerDetails;
use crate::views::{Forms, Moment, PlannerFieldError, Show, VenueChoice, VenueStep};
use serde::Serialize;
use std::collections::BTreeMap;

/// A page under `/organiser/settings`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum SettingsPage {
    /// The organisation's contact details, policies, time zone and currency.
    Organisation {
        /// The form fields, named as in the API.
        forms: Forms,
        /// The time zones to choose from.
        time_zones: Vec<String>,
        /// The currencies to choose from.
        currencies: Vec<&'static str>,
    },
    /// The organisation's tax terms.
    Tax {
        /// The form fields.
        forms: Forms,
        /// The title and start of the first performances that do not have the saved terms.
        behind: Vec<(String, Moment)>,
        /// The number of all those performances.
        behind_count: u64,
    },
    /// The list of venues.
    Venues {
        /// The venues, oldest first.
        venues: Vec<VenueChoice>,
        /// When venues with the same name were created, by venue id.
        venue_dates: BTreeMap<String, Moment>,
    },
    /// The form that creates a venue.
    NewVenue {
        /// The submitted values, and the errors in an uploaded file.
        now: Box<VenueStep>,
        /// Validation errors by field.
        wrong: BTreeMap<String, PlannerFieldError>,
        /// The questions about an uploaded file.
        #[serde(flatten)]
        upload: Box<PlannerDetails>,
    },
    /// One venue.
    Venue {
        /// Its id.
        id: String,
        /// The form fields, named as in the API.
        forms: Forms,
        /// Its seating plan, and the time zones to choose from.
        now: Box<VenueStep>,
        /// The labels of the seating plan.
        labels: PlanLabels,
    },
}

impl SettingsPage {
    pub(crate) fn template(&self) -> &'static str {
        match self {
            Self::Organisation { .. } => "organiser/settings/organisation.html",
            Self::Tax { .. } => "organiser/settings/tax.html",
            Self::Venues { .. } => "organiser/settings/venues.html",
            Self::NewVenue { .. } => "organiser/settings/new-venue.html",
            Self::Venue { .. } => "organiser/settings/venue.html",
        }
    }
}

/// The settings page for the logo and the colour.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct BrandingPage {
    /// The form field `colour`, and the path of the saved logo as `logo`.
    pub forms: Forms,
}

/// The labels of a [`Drawing`](crate::views::Drawing). Each position is in the drawing's units.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PlanLabels {
    /// Each section's name, with the point that it is centred above.
    pub sections: Vec<(String, [i64; 2])>,
    /// Each row's name, with the position of its leftmost seat.
    pub rows: Vec<(String, [i64; 2])>,
    /// The names of the price bands, in the order of the drawing's paths.
    pub bands: Vec<String>,
    /// How far the stage is moved down, to make room for a section behind it.
    pub stage_offset: i64,
}

/// The performance that a back office page is about, and the event's other dates.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PerformanceNav {
    /// The performance.
    pub show: Show,
    /// Whether it is cancelled.
    pub is_canceled: bool,
    /// The id and start of the event's performances, soonest first.
    pub dates: Vec<(String, Moment)>,
}
