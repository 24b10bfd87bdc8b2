//! Carries a buyer's seat preferences between pages. A form has them as separate fields or encoded in `wishes`; the
//! next page gets them in its query string.

use crate::http::extract::Query;
use crate::pages::shared::form::Form;
use crate::pages::shared::showtime_context::{ShowtimeContext, path_of};
use crate::services::SeatPreferences;
use vestibule_engine::{NAME_LEN_MAX, ShowtimeId};
use vestibule_web::views::BestForm;

/// The number of seats that the form suggests.
const DEFAULT_QUANTITY: u32 = 2;

/// The kind of seat suggestion requested with `?offer=`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::pages) enum OfferRequest {
    /// Seats that match the preferences in the query string.
    Preferences,
    /// One more seat beside those in the basket.
    OneMore,
}

impl OfferRequest {
    pub(super) fn of(query: &Query) -> Option<Self> {
        [Self::Preferences, Self::OneMore].into_iter().find(|asked| query.text("offer") == Some(asked.name()))
    }

    fn name(self) -> &'static str {
        match self {
            Self::Preferences => "wishes",
            Self::OneMore => "one-more",
        }
    }
}

/// Parses the preferences from a form's fields.
pub(in crate::pages) fn from_form(form: &Form) -> SeatPreferences {
    parse_preferences(|name| Some(form.text(if name == "in" { "section" } else { name }).to_owned()))
}

/// The URL to redirect to after a form.
pub(in crate::pages) fn path_after(id: ShowtimeId, form: &Form, asked: Option<OfferRequest>) -> String {
    let mut query = form_urlencoded::Serializer::new(
        carried_preferences(form).map(|wishes| to_query_string(&wishes)).unwrap_or_default(),
    );
    query.extend_pairs(asked.map(|asked| ("offer", asked.name())));
    match query.finish() {
        query if query.is_empty() => path_of(id),
        query => format!("{}?{query}", path_of(id)),
    }
}

/// Prefills the search form with the submitted preferences, or else to match the seats in the basket.
pub(super) fn search_form(
    context: &ShowtimeContext<'_>,
    query: &Query,
    refused: Option<&Form>,
    max_seats: u32,
) -> BestForm {
    let wishes = refused.and_then(carried_preferences).unwrap_or_else(|| from_query(query));
    let held = context.current_hold().map(|hold| &*hold.places.seats).unwrap_or_default();
    let usual = u32::try_from(held.len()).ok().filter(|&count| count > 0).unwrap_or(DEFAULT_QUANTITY);
    let has_accessible = held.iter().any(|seat| context.showtime.layout.accessible.binary_search(seat).is_ok());
    BestForm {
        quantity: if wishes.quantity > 0 { wishes.quantity } else { usual }.min(max_seats).max(1),
        section: wishes.section.unwrap_or_default(),
        category: wishes.category.unwrap_or_default(),
        accessible: wishes.wheelchair || wishes.quantity == 0 && has_accessible,
    }
}

pub(super) fn from_query(query: &Query) -> SeatPreferences {
    parse_preferences(|name| query.text(name).map(str::to_owned))
}

/// Encodes preferences as a query string. The section is named `in`, because `section` selects the seat list to show.
pub(super) fn to_query_string(wishes: &SeatPreferences) -> String {
    let mut query = form_urlencoded::Serializer::new(String::new());
    query.extend_pairs((wishes.quantity > 0).then(|| ("quantity", wishes.quantity.to_string())));
    query.extend_pairs(wishes.section.iter().map(|section| ("in", section)));
    query.extend_pairs(wishes.category.iter().map(|category| ("category", category)));
    query.extend_pairs(wishes.wheelchair.then_some(("accessible", "true")));
    query.finish()
}

/// The preferences that a form carries, regardless of its action.
fn carried_preferences(form: &Form) -> Option<SeatPreferences> {
    if form.has("do") {
        return Some(from_form(form));
    }
    let pairs = || form_urlencoded::parse(form.text("wishes").as_bytes());
    form.has("wishes").then(|| {
        parse_preferences(|name| pairs().find(|(other, _)| other == name).map(|(_, value)| value.into_owned()))
    })
}

fn parse_preferences(value: impl Fn(&str) -> Option<String>) -> SeatPreferences {
    let text = |name| value(name).filter(|text| (1..=NAME_LEN_MAX).contains(&text.chars().count()));
    SeatPreferences {
        quantity: text("quantity").and_then(|text| text.parse().ok()).unwrap_or(0),
        section: text("in"),
        category: text("category"),
        wheelchair: text("accessible").is_some(),
    }
}
