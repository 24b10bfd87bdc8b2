//! The form that sets a sale's payment deadline for bank transfers.

use crate::cache::Showtime;
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use crate::pages::shared::local_time::VenueTimeZone;
use crate::services::default_transfer_terms;
use vestibule_engine::{Millis, SettingValue, ShowtimeSettings, TRANSFER_DAYS_MAX, Timestamp};

const DAY: u64 = 24 * 60 * 60 * 1_000;

/// The saved terms, or the usual ones while transfers are not offered.
pub(super) fn fields(settings: &ShowtimeSettings, showtime: &Showtime, clock: &VenueTimeZone) -> Vec<Field> {
    let terms = settings.transfer_terms().unwrap_or(default_transfer_terms(showtime.starts_at()));
    vec![Field::text("days", &terms.days.to_string()), Field::time("until", &clock.format(terms.until))]
}

pub(super) fn stopping_values() -> Vec<SettingValue> {
    vec![SettingValue::TransferDays(None), SettingValue::TransfersUntil(None)]
}

/// The edited values, or both if the form enables transfers.
pub(super) fn parse_form(
    form: &Form,
    settings: &ShowtimeSettings,
    (showtime, clock, now): (&Showtime, &VenueTimeZone, Timestamp),
) -> Result<Vec<SettingValue>, FieldErrors> {
    let is_wanted = |name| settings.transfer_terms().is_none() || form.is_edited(name);
    let mut reader = FormReader::new(form);
    let mut values = Vec::new();
    if is_wanted("days") {
        let parse = |text: &str| text.parse().ok().filter(|days| (1..=TRANSFER_DAYS_MAX).contains(days));
        values.push(SettingValue::TransferDays(reader.required("days", "number", parse)));
    }
    if is_wanted("until") {
        let possible_ends = now + Millis(DAY)..=showtime.starts_at();
        let parse = |text: &str| clock.parse_earlier(text).filter(|at| possible_ends.contains(at));
        values.push(SettingValue::TransfersUntil(reader.required("until", "until", parse)));
    }
    reader.finish(values)
}
