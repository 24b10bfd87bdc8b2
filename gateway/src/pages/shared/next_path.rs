//! The box that applies a performance's form to its other dates.

use super::form::Form;
use vestibule_engine::ShowtimeId;

/// Where a saved form leads: back to its page or, if it should apply to other dates, to the preview of these settings.
pub(crate) fn next_path(id: ShowtimeId, form: &Form, back: &str, settings: &[String]) -> String {
    if form.text("all").is_empty() {
        return format!("/organiser/showtimes/{id}/{back}");
    }
    let query = form_urlencoded::Serializer::new(String::new()).append_pair("settings", &settings.join("\n")).finish();
    format!("/organiser/showtimes/{id}/dates?done=this-date&{query}")
}
