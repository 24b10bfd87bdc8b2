//! The form that allows buyers to return tickets.

use crate::cache::Showtime;
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use crate::pages::shared::local_time::VenueTimeZone;
use vestibule_engine::{SettingValue, ShowtimeSettings, Timestamp};

pub(super) const UNTIL: &str = "returns-until";
const ONLY_WITH_WAITLIST: &str = "returns-waitlist";
/// The suggested deadline leaves a day to resell the seats.
const DEFAULT_BEFORE_START_MS: u64 = 24 * 60 * 60 * 1_000;

/// The saved terms, or suggested ones while returns are not allowed.
pub(super) fn fields(
    settings: &ShowtimeSettings,
    (showtime, clock, now): (&Showtime, &VenueTimeZone, Timestamp),
) -> Vec<Field> {
    let day_before = Timestamp(showtime.starts_at().0.saturating_sub(DEFAULT_BEFORE_START_MS));
    let suggested = if day_before > now { day_before } else { showtime.starts_at() };
    vec![
        Field::time(UNTIL, &clock.format(settings.returns_until.unwrap_or(suggested)))
            .labelled("terms-returns-deadline"),
        Field::checkbox(ONLY_WITH_WAITLIST, settings.returns_need_waitlist).labelled("terms-returns-waitlist"),
    ]
}

/// The edited values, and the deadline if the form allows returns anew.
pub(super) fn parse_form(
    form: &Form,
    settings: &ShowtimeSettings,
    clock: &VenueTimeZone,
) -> Result<Vec<SettingValue>, FieldErrors> {
    let mut reader = FormReader::new(form);
    let mut values = Vec::from_iter(reader.edited_checkbox(ONLY_WITH_WAITLIST).map(SettingValue::ReturnsNeedWaitlist));
    if settings.returns_until.is_none() || form.is_edited(UNTIL) {
        values.push(SettingValue::ReturnsUntil(reader.required(UNTIL, UNTIL, |text| clock.parse_earlier(text))));
    }
    reader.finish(values)
}
