//! The form that sets a sale's payment deadline for bank transfers.

use super::form_state::{RejectedForm, form_state};
use crate::cache::Showtime;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FieldErrors;
use crate::pages::shared::form_reader::FormReader;
use crate::pages::shared::local_time::VenueTimeZone;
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
    let mut reader = FormReader::new(form);
    let days = reader
        .required("days", "number", |text| text.parse().ok().filter(|days| (1..=TRANSFER_DAYS_MAX).contains(days)));
    let possible_ends = now + Millis(DAY)..=showtime.starts_at();
    let until =
        reader.required("until", "until", |text| clock.parse_earlier(text).filter(|at| possible_ends.contains(at)));
    match (days, until) {
        (Some(days), Some(until)) => Ok(TransferTerms { days, until }),
        _ => Err(reader.into_errors()),
    }
}

pub(super) fn fields(
    terms: Option<TransferTerms>,
    (showtime, clock): (&Showtime, &VenueTimeZone),
    refused: Option<RejectedForm<'_>>,
    is_done: bool,
) -> Forms {
    let usual = default_transfer_terms(showtime.starts_at());
    let TransferTerms { days, until } = terms.unwrap_or(usual);
    let offered = if terms.is_some() { "yes" } else { "" };
    let mut forms = form_state(BTreeMap::new(), refused, is_done.then_some("transfers"));
    for (name, text) in [("days", days.to_string()), ("until", clock.format(until)), ("offered", offered.to_owned())] {
        forms.values.entry(name.to_owned()).or_insert(text);
    }
    forms
}
