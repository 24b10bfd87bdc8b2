//! The planner: a step-by-step wizard for a new sale. Fields hold the raw input, so that a rejected form is redisplayed
//! as submitted.

use super::{InheritedView, ListLinesView, Moment, Money, PageView, Readiness, ShowtimeListRow};
use serde::Serialize;
use std::collections::BTreeMap;

/// One step of a new sale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Planner {
    /// The id of the draft. `None` until its first step is saved.
    pub draft: Option<String>,
    /// When the draft was last saved.
    pub saved_at: Option<Moment>,
    /// The draft's version, which the review's forms send back.
    pub version: Option<u64>,
    /// Errors by field.
    pub wrong: BTreeMap<String, PlannerFieldError>,
    /// The step, with its fields.
    pub now: PlanStep,
    /// Whether the sale should get a dedicated group.
    pub wants_dedicated_group: bool,
    /// The submitted values of the fields that the step does not name, by field name.
    pub submitted: BTreeMap<String, String>,
    /// Whether the draft is a copy of a tour's date, and so has no queue of its own.
    pub adds_tour_date: bool,
}

impl PageView for Planner {
    fn template(&self) -> &'static str {
        match self.now {
            PlanStep::Show(_) => "organiser/plan/show.html",
            PlanStep::Venue(_) => "organiser/plan/venue.html",
            PlanStep::Prices(_) => "organiser/plan/prices.html",
            PlanStep::Schedule(_) => "organiser/plan/schedule.html",
            PlanStep::Limits(_) => "organiser/plan/limits.html",
            PlanStep::Review(_) => "organiser/plan/review.html",
        }
    }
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
    Price,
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
    /// A tier lacks a quota and an end, or is not for everyone.
    Tier,
    /// The value is not a tax rate.
    Tax,
}

impl PlannerFieldError {
    /// All variants.
    pub const ALL: [Self; 14] = [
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
        Self::Tier,
        Self::Tax,
    ];
}

/// A step with its fields.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum PlanStep {
    /// The event and its dates.
    Show(ShowStep),
    /// The venue. Templates build the step's URL and translation key from the serialised name.
    #[serde(rename = "house")]
    Venue(Box<VenueStep>),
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
    pub title: String,
    pub category: String,
    pub city: String,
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
    pub source: String,
    pub name: String,
    pub city: String,
    pub zone: String,
    pub zones: Vec<String>,
    /// The number of seats, for a generated layout.
    pub seats: String,
    /// The number of rows, for a generated layout.
    pub rows: String,
    /// Errors and warnings about the file, in English: the page translates them.
    pub notes: Vec<PlanNote>,
    /// What became of each line of a seat list.
    pub lines: Option<ListLinesView>,
    /// A drawing of the venue, or of what could be read from the file.
    pub drawing: Option<Drawing>,
    /// The form field for standing capacity.
    pub standing_capacity: String,
    /// The questions to answer before a file is imported.
    pub questions: Vec<SeatQuestion>,
    /// The uploaded file, encoded by the gateway. The form sends it back unchanged.
    pub encoded_file: String,
    pub labels: PlanLabels,
    /// When venues with the same name were created, by venue id.
    pub venue_dates: BTreeMap<String, Moment>,
}

/// The chosen venue.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ChosenVenue {
    pub name: String,
    pub city: String,
    /// The number of seats and places.
    pub seats: u64,
    /// Its sections and areas.
    pub parts: Vec<VenuePart>,
    pub wheelchairs: u64,
    /// The number of seats with a restricted view.
    pub restricted: u64,
    /// The number of seats that are not for sale.
    pub blocked: u64,
}

/// A section or area of a venue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct VenuePart {
    pub name: String,
    /// The number of its rows; `None` for an area.
    pub rows: Option<u64>,
    /// The number of its seats or places.
    pub seats: u64,
}

/// A venue to choose.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct VenueChoice {
    pub venue: String,
    pub name: String,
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
    pub message: String,
}

/// A top-down drawing of a venue. Adjacent seats are ten units apart.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Drawing {
    pub width: i64,
    pub height: i64,
    /// One SVG path per price category, with a dot for each seat.
    pub seats: Vec<String>,
    /// The positions of marked seats.
    pub marks: Vec<[i64; 2]>,
}

/// The prices.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PricesStep {
    /// The id of the venue that the prices are for.
    pub venue: String,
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
    /// The ticket types, followed by empty rows.
    pub ticket_types: Vec<PlannedTypeRow>,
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
    pub opens: String,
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
    /// Whether the sale should get a dedicated group.
    pub expects_rush: bool,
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
    pub title: String,
    /// When the shows begin.
    pub dates: Vec<Moment>,
    /// The venue.
    pub venue: Option<ChosenVenue>,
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
    /// Whether the planned opening has passed, so that the sale would open at once.
    pub opens_late: bool,
    /// Whether the first buyers get their positions by a draw.
    pub has_draw: bool,
    /// Overlapping showtimes at the venue. The organiser chooses which still take place.
    pub overlaps: Vec<ShowtimeListRow>,
    /// The ids of overlapping showtimes that use another seating plan and cannot be replaced.
    pub other_plans: Vec<String>,
    /// The organiser's choice for each overlapping showtime, keyed by showtime id: `replace` or `beside` (keep both).
    pub overlap_answers: BTreeMap<String, String>,
    /// The ticket types, followed by empty rows.
    pub ticket_types: Vec<PlannedTypeRow>,
    /// Whether the draft creates its event, which then needs a picture.
    pub asks_picture: bool,
    /// Why the picture was rejected.
    pub picture_error: Option<&'static str>,
    /// Whether the organisation has a bank account, so that it can offer bank transfers.
    pub has_bank_account: bool,
    /// How many dates are too soon for bank transfers.
    pub dates_without_transfers: u64,
    /// Whether the cluster can sell in rounds.
    pub has_rounds: bool,
    /// Whether the dates can form a tour in which staff look for touts.
    pub offers_review: bool,
    /// The id of the event's tour that the dates can join.
    pub joinable_tour: Option<String>,
    /// Whether that tour has review `on` or `off`. `None` if the cluster cannot have review yet.
    pub joinable_review: Option<&'static str>,
    /// What a copy takes over from its original.
    pub inherited: Option<InheritedView>,
    /// What the draft would take over from each overlapping showtime by replacing it.
    pub replacements: BTreeMap<String, InheritedView>,
    /// The end of each date of a draft, if it has a running time.
    pub planned_ends: Vec<Moment>,
    pub readiness: Option<Readiness>,
    /// The codes of the risks that would stop a ballot.
    pub ballot_risks: Vec<&'static str>,
}

/// A price category in the review.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PricedGroup {
    pub name: String,
    /// The number of its seats and places.
    pub seats: u64,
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

/// What the review step says about a type.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SavedType {
    pub name: String,
    pub prices: BTreeMap<String, Money>,
    pub until: Option<Moment>,
}

/// The form fields of a ticket type in the new sale wizard.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PlannedTypeRow {
    pub name: String,
    /// The price in each band.
    pub prices: Vec<String>,
    /// `yes` for a tier, and empty for a concession.
    pub tier: String,
    pub quota: String,
    pub until: String,
    /// `code`, `counter`, `companion`, or empty for everyone.
    pub audience: String,
    pub condition: String,
    /// The limit per order.
    pub max: String,
    /// The tax rate in percent.
    pub tax: String,
    pub saved: Option<SavedType>,
}

/// An unrecognised seat annotation in an imported file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SeatQuestion {
    /// The title of the column.
    pub source: String,
    /// The value in the file.
    pub text: String,
    /// The number of affected seats.
    pub count: u64,
    /// The affected seats, by row.
    pub seats: Vec<String>,
    /// The number of further rows that are not listed.
    pub more: u64,
    /// The answer that is proposed: `keepBack`, `sell`, `wheelchair`, `companion` or `restrictedView`.
    pub answer: String,
}

/// The labels of a [`Drawing`](crate::views::Drawing). Each position is in the drawing's units.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PlanLabels {
    /// Each section's name, with the point that it is centred above.
    pub sections: Vec<PlanLabel>,
    /// Each row's name, with the position of its leftmost seat.
    pub rows: Vec<PlanLabel>,
    /// The names of the price bands, in the order of the drawing's paths.
    pub bands: Vec<String>,
    /// How far the stage is moved down, to make room for a section behind it.
    pub stage_offset: i64,
    /// The stage, if the plan draws it. Otherwise it is shown at the top.
    pub stage: Option<PlanShape>,
    /// The standing areas that the plan draws, largest first.
    pub areas: Vec<PlanShape>,
}

/// The outline of the stage or of a standing area.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PlanShape {
    /// The corners, as an SVG polygon lists them.
    pub points: String,
    /// An area's name, at the centre of the outline.
    pub label: PlanLabel,
    /// The font size at which the label suits the outline.
    pub font_size: i64,
    /// An area's price band: an index into [`PlanLabels::bands`].
    pub band: usize,
}

/// The name of a section or row, at a point of the drawing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PlanLabel {
    pub name: String,
    pub x: i64,
    pub y: i64,
}
