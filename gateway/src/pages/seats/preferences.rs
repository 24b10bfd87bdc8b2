//! A buyer's wishes on their way from page to page. A form has them in its fields, or encoded in `wishes`. The page
//! that follows it has them in its address.

use crate::services::SeatPreferences;
use crate::http::extract::Query;
use crate::pages::form::Form;
use crate::pages::showtime_context::{ShowtimeContext, path_of};
use vestibule_engine::{NAME_LEN_MAX, ShowtimeId};
use vestibule_web::views::BestForm;

/// The number of seats that the form suggests.
const DEFAULT_QUANTITY: u32 = 2;

/// What a page is to make an offer for: `?offer=`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::pages) enum OfferRequest {
    /// The wishes in its address.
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

/// The wishes in the fields of a form.
pub(in crate::pages) fn from_form(form: &Form) -> SeatPreferences {
    parse_preferences(|name| Some(form.text(if name == "in" { "section" } else { name }).to_owned()))
}

/// The address of the page that follows a form.
pub(in crate::pages) fn path_after(id: ShowtimeId, form: &Form, asked: Option<OfferRequest>) -> String {
    let mut query = form_urlencoded::Serializer::new(carried_preferences(form).map(|wishes| to_query_string(&wishes)).unwrap_or_default());
    query.extend_pairs(asked.map(|asked| ("offer", asked.name())));
    match query.finish() {
        query if query.is_empty() => path_of(id),
        query => format!("{}?{query}", path_of(id)),
    }
}

/// The search as the page shows it: as it was sent, or else for seats like those in the basket.
pub(super) fn search_form(context: &ShowtimeContext, query: &Query, refused: Option<&Form>, max_seats: u32) -> BestForm {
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

/// As a query. The section is called `in`, since `section` opens the list.
pub(super) fn to_query_string(wishes: &SeatPreferences) -> String {
    let mut query = form_urlencoded::Serializer::new(String::new());
    query.extend_pairs((wishes.quantity > 0).then(|| ("quantity", wishes.quantity.to_string())));
    query.extend_pairs(wishes.section.iter().map(|section| ("in", section)));
    query.extend_pairs(wishes.category.iter().map(|category| ("category", category)));
    query.extend_pairs(wishes.wheelchair.then_some(("accessible", "true")));
    query.finish()
}

/// The wishes that a form takes along, whatever it does.
fn carried_preferences(form: &Form) -> Option<SeatPreferences> {
    if form.has("do") {
        return Some(from_form(form));
    }
    let pairs = || form_urlencoded::parse(form.text("wishes").as_bytes());
    form.has("wishes")
        .then(|| parse_preferences(|name| pairs().find(|(other, _)| other == name).map(|(_, value)| value.into_owned())))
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
