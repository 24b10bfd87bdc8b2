//! Shows what a change does to a performance's times, and asks before a conflict is saved.

use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::{Misfit, Preview, Slot};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_engine::ShowtimeId;
use vestibule_web::views::{ConfirmTimes, PriceRow, TimeRow};

/// The table of `organiser/timetable.html`.
pub(super) fn timetable_rows(preview: &Preview, zone: Option<&str>) -> Vec<TimeRow> {
    let mut rows = Vec::new();
    for it in &preview.rows {
        let kind = match it.slot {
            Slot::Prequeue => "prequeue",
            Slot::Opening => "opening",
            Slot::Phase(_) => "phase",
            Slot::TypeEnd(_) => "type",
            Slot::PromoEnd(_) => "promo",
            Slot::Transfers => "transfers",
            Slot::Returns => "returns",
            Slot::Closing => "closing",
            Slot::Start => "start",
            Slot::DayFrom(_) => "day-from",
            Slot::DayUntil(_) => "day-until",
            Slot::End => "end",
        };
        let name = match it.slot {
            Slot::DayFrom(index) | Slot::DayUntil(index) => (index + 1).to_string(),
            _ => it.name.clone(),
        };
        let misfit = it.misfit.map(|misfit| match misfit {
            Misfit::BeforeOpening => "before-opening",
            Misfit::AfterClosing => "after-closing",
            Misfit::OutsidePerformance => "outside",
        });
        let before = it.before.map(|at| moment(at, zone));
        rows.push(TimeRow { kind, name, before, after: moment(it.after, zone), misfit });
    }
    rows
}

/// What a form would change, beyond what was typed.
pub(super) struct Question {
    /// The form's path below the showtime's.
    pub(super) path: &'static str,
    pub(super) preview: Preview,
    pub(super) prices: Vec<PriceRow>,
}

/// Asks whether to save a form. It is sent again with `sure` to save, or with `edit` to go back.
pub(super) async fn ask_before_saving(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    form: &Form,
    question: Question,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let view = ConfirmTimes {
        show: visit.add_showtime(&showtime, Some(&event)),
        action: format!("/organiser/showtimes/{id}/{}", question.path),
        fields: form.to_submitted_fields(),
        has_conflicts: question.preview.has_conflicts(),
        prices: question.prices,
        timetable: timetable_rows(&question.preview, event.zone(showtime.info.venue)),
    };
    let settings = FrameSettings { heading: Some(event.seller.clone()), ..FrameSettings::default() };
    visit.render(StatusCode::OK, view, settings).await
}
