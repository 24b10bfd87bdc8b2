//! The planner: a step-by-step wizard for a new sale. Fields hold the raw input, so that a rejected form is redisplayed
//! as submitted.

use super::{Moment, Money};
use serde::Serialize;
use std::collections::BTreeMap;

/// One step of a new sale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Planner {
    /// The id of the draft. `None` until its first step is saved.
    pub draft: Option<String>,
    /// When the draft was last saved.
    pub saved_at: Option<Moment>,
    /// The version and fields that the page shows, encoded by the gateway. Forms send it back unchanged.
    pub seen: String,
    /// The fields that another user has saved since the page was loaded. Empty if they belong to another step.
    pub theirs: Option<Vec<SavedField>>,
    /// Errors by field.
    pub wrong: BTreeMap<String, PlannerFieldError>,
    /// The step, with its fields.
    pub now: PlanStep,
}

/// A field that another user has changed concurrently.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SavedField {
    /// The form field's name. All price fields use `price`.
    pub field: String,
    /// The price category, for a price field.
    pub group: Option<String>,
    /// Its saved value.
    pub value: String,
}

/// A validation error of a form field.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum PlannerFieldError {
    /// A required value is missing.
    Needed,
    /// The text is too long or has unprintable characters.
    Text,
    /// The value is not a number, or is out of range.
    Number,
    /// The value is not a price.
    Price,
    /// The value is not a time.
    Time,
    /// The time is in the past.
    Passed,
    /// The time is out of order relative to another time field.
    Order,
    /// The file cannot be imported as a venue.
    File,
    /// The time is after the showtime's start.
    Late,
    /// The price is in another currency.
    Currency,
    /// The local time is ambiguous, because the clocks go back (DST).
    Twice,
    /// The local time does not exist, because the clocks go forward (DST).
    Skipped,
}

impl PlannerFieldError {
    /// All variants.
    pub const ALL: [Self; 12] = [
        Self::Needed,
        Self::Text,
        Self::Number,
        Self::Price,
        Self::Time,
        Self::Passed,
        Self::Order,
        Self::File,
        Self::Late,
        Self::Currency,
        Self::Twice,
        Self::Skipped,
    ];
}

/// A step with its fields.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum PlanStep {
    /// The event and its dates.
    Show(ShowStep),
    /// The venue.
    House(Box<VenueStep>),
    /// The prices.
    Prices(PricesStep),
    /// The method and times of the sale.
    Schedule(ScheduleStep),
    /// Limits for buyers and the queue.
    Limits(LimitsStep),
    /// All settings, and how buyers will see them.
    Review(Box<ReviewStep>),
}

/// The event and its dates.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ShowStep {
    /// The event's title, if the showtime is being added to an existing event.
    pub known: Option<String>,
    /// The title of a new event.
    pub title: String,
    /// Its category.
    pub category: String,
    /// Its city.
    pub city: String,
    /// Its description.
    pub description: String,
    /// The dates as form values, such as `2027-03-13T19:30`. An empty string renders a blank field.
    pub dates: Vec<String>,
}

/// The venue.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct VenueStep {
    /// The chosen venue.
    pub taken: Option<ChosenVenue>,
    /// Venues to choose from.
    pub venues: Vec<VenueChoice>,
    /// The selected option: the id of a venue, `file` or `made`.
    pub way: String,
    /// The name of a new venue.
    pub name: String,
    /// Its city.
    pub city: String,
    /// Its time zone.
    pub zone: String,
    /// All time zones.
    pub zones: Vec<String>,
    /// The number of seats, for a generated layout.
    pub seats: String,
    /// The number of rows, for a generated layout.
    pub rows: String,
    /// Errors and warnings about the file, in English: the page translates them.
    pub notes: Vec<PlanNote>,
    /// A drawing of the venue, or of what could be read from the file.
    pub drawing: Option<Drawing>,
}

/// The chosen venue.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ChosenVenue {
    /// The venue's name.
    pub name: String,
    /// Its city.
    pub city: String,
    /// The number of seats and places.
    pub seats: u64,
    /// Its sections and areas.
    pub parts: Vec<VenuePart>,
    /// The number of wheelchair spaces.
    pub wheelchairs: u64,
    /// The number of seats with a restricted view.
    pub restricted: u64,
    /// The number of seats that are not for sale.
    pub kept_back: u64,
}

/// A section or area of a venue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct VenuePart {
    /// Its name.
    pub name: String,
    /// The number of its rows; `None` for an area.
    pub rows: Option<u64>,
    /// The number of its seats or places.
    pub seats: u64,
}

/// A venue to choose.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct VenueChoice {
    /// Its id.
    pub venue: String,
    /// Its name.
    pub name: String,
    /// Its city.
    pub city: String,
    /// The number of its seats and places, if known.
    pub seats: Option<u64>,
    /// Distinguishes venues with the same name, numbered from the oldest.
    pub number: Option<u64>,
}

/// An error or warning about a file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PlanNote {
    /// The location in the file.
    pub place: String,
    /// The message.
    pub message: String,
}

/// A top-down drawing of a venue. Adjacent seats are ten units apart.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Drawing {
    /// Its width.
    pub width: i64,
    /// Its height.
    pub height: i64,
    /// One SVG path per price category, with a dot for each seat.
    pub seats: Vec<String>,
    /// The positions of marked seats.
    pub marks: Vec<[i64; 2]>,
}

/// The prices.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PricesStep {
    /// The currency of all prices. Empty if none is set.
    pub currency: String,
    /// Currencies to choose from.
    pub currencies: Vec<CurrencyChoice>,
    /// Categories without a price.
    pub missing: Vec<String>,
    /// All categories, in the order of the layout.
    pub groups: Vec<PriceField>,
    /// The total number of seats and standing places.
    pub seats: u64,
    /// The revenue if everything is sold, once every category has a price.
    pub total: Option<Money>,
}

/// A currency.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CurrencyChoice {
    /// Its ISO 4217 code.
    pub code: String,
    /// Minor units per major unit.
    pub unit: u32,
}

/// A price category.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PriceField {
    /// Its name.
    pub name: String,
    /// The number of its seats and places.
    pub seats: u64,
    /// Its price, as typed.
    pub price: String,
    /// The revenue if the category sells out.
    pub total: Option<Money>,
}

/// The method and times of the sale.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ScheduleStep {
    /// `draw`, `fifo` or `passthrough`.
    pub method: String,
    /// When buyers can start joining, as a form value.
    pub joins: String,
    /// When the sale opens.
    pub opens: String,
    /// When the sale closes.
    pub closes: String,
    /// The time zone of the times in this form.
    pub zone: String,
}

/// Limits for buyers and the queue.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct LimitsStep {
    /// The maximum number of seats per buyer.
    pub seats: String,
    /// Whether one email address may get more than that.
    pub ignores_addresses: bool,
    /// The time allowed for payment, in minutes.
    pub minutes: String,
    /// Whether to reject selections that leave a single isolated seat.
    pub no_single: bool,
    /// Whether the sale has a queue.
    pub has_line: bool,
    /// The admission rate limit per minute.
    pub rate: String,
    /// The limit on concurrent buyers.
    pub inside: String,
    /// The time that a called buyer has to enter the sale, in minutes.
    pub claim: String,
}

/// The review step, which summarises all settings.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ReviewStep {
    /// The title of the event.
    pub title: String,
    /// When the shows begin.
    pub dates: Vec<Moment>,
    /// The venue.
    pub house: Option<ChosenVenue>,
    /// All price categories.
    pub groups: Vec<PricedGroup>,
    /// The lowest and the highest price.
    pub prices: Option<[Money; 2]>,
    /// The revenue if everything is sold.
    pub total: Option<Money>,
    /// `draw`, `fifo` or `passthrough`.
    pub method: String,
    /// When people can join.
    pub joins_at: Option<Moment>,
    /// When the sale opens. `None` if an organiser will open it by hand.
    pub opens_at: Option<Moment>,
    /// When the sale closes.
    pub closes_at: Option<Moment>,
    /// The maximum number of seats per buyer.
    pub seats_max: u32,
    /// The time allowed for payment, in seconds.
    pub pay_seconds: u64,
    /// The admission rate limit per minute.
    pub rate: u32,
    /// The limit on concurrent buyers.
    pub inside: u32,
    /// The issues that prevent publishing.
    pub missing: Vec<Missing>,
}

/// A price category in the review.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PricedGroup {
    /// Its name.
    pub name: String,
    /// The number of its seats and places.
    pub seats: u64,
    /// Its price.
    pub price: Option<Money>,
}

/// An issue that prevents the draft from being published.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Missing {
    /// `title`, `date`, `passed`, `house`, `price`, `opens_late` or `ended`.
    pub what: String,
    /// The wizard step in which the issue can be fixed.
    pub step: String,
    /// The price category, if its price is missing.
    pub name: Option<String>,
}

/// A draft in the list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DraftRow {
    /// Its id.
    pub draft: String,
    /// The title of the event. Empty if it is not set.
    pub title: String,
    /// When the first show begins.
    pub starts_at: Option<Moment>,
    /// The number of dates after the first.
    pub more: u64,
    /// When the draft was last saved.
    pub saved_at: Moment,
}
