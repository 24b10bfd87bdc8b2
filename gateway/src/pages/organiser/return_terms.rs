//! The form that allows buyers to return tickets.

use crate::cache::Showtime;
use crate::pages::shared::form::Form;
use crate::pages::shared::local_time::VenueTimeZone;
use crate::services::ReturnTermsChange;
use vestibule_engine::{ReturnTerms, Timestamp};
use vestibule_web::views::Forms;

const UNTIL: &str = "returns-until";
const ONLY_WITH_WAITLIST: &str = "returns-waitlist";
/// The suggested deadline leaves a day to resell the seats.
const DEFAULT_BEFORE_START_MS: u64 = 24 * 60 * 60 * 1_000;

/// `None` if the deadline is not a time.
pub(super) fn parse_form(form: &Form, clock: &VenueTimeZone) -> Option<ReturnTermsChange> {
    let until = if form.has("stop") { None } else { Some(clock.parse_earlier(form.text(UNTIL))?) };
    Some(ReturnTermsChange { until: Some(until), only_with_waitlist: Some(form.has(ONLY_WITH_WAITLIST)) })
}

/// The form's state. `rejected` is a submitted form whose deadline was invalid.
pub(super) fn fields(
    terms: Option<ReturnTerms>,
    (showtime, clock, now): (&Showtime, &VenueTimeZone, Timestamp),
    rejected: Option<&Form>,
    is_done: bool,
) -> Forms {
    let day_before = Timestamp(showtime.starts_at().0.saturating_sub(DEFAULT_BEFORE_START_MS));
    let suggested = if day_before > now { day_before } else { showtime.starts_at() };
    let until = clock.format(terms.map_or(suggested, |terms| terms.until));
    let mut forms = Forms::default();
    let (until, only_with_waitlist) = match rejected {
        Some(form) => {
            forms.wrong.insert(UNTIL.to_owned(), UNTIL);
            (form.text(UNTIL).to_owned(), form.has(ONLY_WITH_WAITLIST))
        }
        None => (until, terms.is_some_and(|terms| terms.only_with_waitlist)),
    };
    forms.values.insert(UNTIL.to_owned(), until);
    let flags = [(ONLY_WITH_WAITLIST, only_with_waitlist), ("allowed", terms.is_some())];
    forms.values.extend(flags.into_iter().filter(|it| it.1).map(|(name, _)| (name.to_owned(), "yes".to_owned())));
    forms.done = is_done.then(|| "returns".to_owned());
    forms
}
