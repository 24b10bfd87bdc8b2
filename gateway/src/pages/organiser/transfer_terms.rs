//! The form that sets a sale's payment deadline for bank transfers.

use super::edited_fields::{FieldErrors, RejectedForm, form_state};
use super::planner::local_time::VenueTimeZone;
use crate::cache::Showtime;
use crate::pages::form::Form;
use crate::services::default_transfer_terms;
use std::collections::BTreeMap;
use vestibule_engine::{Millis, TRANSFER_DAYS_MAX, Timestamp, TransferTerms};
use vestibule_web::views::Forms;

const DAY: u64 = 24 * 60 * 60 * 1_000;

pub(super) fn parse_form(
    form: &Form,
    showtime: &Showtime,
    clock: &VenueTimeZone,
    now: Timestamp,
) -> Result<TransferTerms, FieldErrors> {
    let days = form.parsed("days").filter(|days| (1..=TRANSFER_DAYS_MAX).contains(days));
    let until = clock.parse(form.text("until"), "first", &[]).ok();
    let until = until.filter(|until| (now + Millis(DAY)..=showtime.starts_at()).contains(until));
    let wrong = [days.is_none().then_some(("days", "number")), until.is_none().then_some(("until", "until"))];
    let wrong = || wrong.into_iter().flatten().map(|(name, why)| (name.to_owned(), why)).collect();
    days.zip(until).map(|(days, until)| TransferTerms { days, until }).ok_or_else(wrong)
}

pub(super) fn fields(
    terms: Option<TransferTerms>,
    (showtime, clock): (&Showtime, &VenueTimeZone),
    refused: Option<RejectedForm<'_>>,
    is_done: bool,
) -> Forms {
    let usual = default_transfer_terms(showtime.starts_at());
    let (TransferTerms { days, until }, offered) = (terms.unwrap_or(usual), if terms.is_some() { "yes" } else { "" });
    let mut forms = form_state(BTreeMap::new(), refused, is_done.then_some("transfers"));
    for (name, text) in [("days", days.to_string()), ("until", clock.format(until)), ("offered", offered.to_owned())] {
        forms.values.entry(name.to_owned()).or_insert(text);
    }
    forms
}
