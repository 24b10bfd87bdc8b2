//! The organisation's settings pages.

use super::{Forms, Moment, PageView, PlannerFieldError, VenueChoice, VenueStep};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// The settings page for the logo and the colour.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct BrandingPage {
    /// The form field `colour`, and the path of the saved logo as `logo`.
    pub forms: Forms,
}

impl PageView for BrandingPage {
    fn template(&self) -> &'static str {
        "organiser/branding.html"
    }
}

/// The organisation's contact details, policies, time zone and currency.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OrganisationPage {
    /// The form fields, named as in the API.
    pub forms: Forms,
    /// The time zones to choose from.
    pub time_zones: Vec<String>,
    /// The currencies to choose from.
    pub currencies: Vec<&'static str>,
}

impl PageView for OrganisationPage {
    fn template(&self) -> &'static str {
        "organiser/settings/organisation.html"
    }
}

/// The organisation's tax terms.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TaxPage {
    pub forms: Forms,
    /// The first performances that do not have the saved terms.
    pub behind: Vec<OutdatedPerformance>,
    /// The number of all those performances.
    pub behind_count: u64,
}

impl PageView for TaxPage {
    fn template(&self) -> &'static str {
        "organiser/settings/tax.html"
    }
}

/// The list of venues.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct VenueListPage {
    /// The venues, oldest first.
    pub venues: Vec<VenueChoice>,
    /// When venues with the same name were created, by venue id.
    pub venue_dates: BTreeMap<String, Moment>,
}

impl PageView for VenueListPage {
    fn template(&self) -> &'static str {
        "organiser/settings/venues.html"
    }
}

/// The form that creates a venue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct NewVenuePage {
    /// The submitted values, and the errors in an uploaded file.
    pub now: VenueStep,
    /// Validation errors by field.
    pub wrong: BTreeMap<String, PlannerFieldError>,
}

impl PageView for NewVenuePage {
    fn template(&self) -> &'static str {
        "organiser/settings/new-venue.html"
    }
}

/// One venue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct VenuePage {
    pub id: String,
    /// The form fields, named as in the API.
    pub forms: Forms,
    /// Its seating plan, and the time zones to choose from.
    pub now: VenueStep,
    pub correction: PlanCorrection,
}

impl PageView for VenuePage {
    fn template(&self) -> &'static str {
        "organiser/settings/venue.html"
    }
}

/// A date on which seats of a correction are taken.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PlanConflict {
    pub title: String,
    /// The date.
    pub starts_at: Moment,
    /// Those seats, as text.
    pub seats: String,
}

/// The form that corrects a venue's seating plan.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PlanCorrection {
    pub bands: Vec<String>,
    /// The submitted values, by field name.
    pub submitted: BTreeMap<String, String>,
    /// The seats as they were read, by row. Without them, the confirmation repeats the submitted text.
    pub seats: Vec<String>,
    /// The number of a new seat that may be meant as a count or as several seats.
    pub implausible_number: Option<String>,
    /// How many seats the correction changes. It is set once the correction was checked and awaits confirmation.
    pub seat_count: Option<usize>,
    /// How many dates it changes.
    pub date_count: usize,
    pub events: BTreeSet<String>,
    /// The dates that prevent it.
    pub conflicts: Vec<PlanConflict>,
}

/// A performance that does not have the saved tax terms.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OutdatedPerformance {
    pub title: String,
    pub starts_at: Moment,
}
