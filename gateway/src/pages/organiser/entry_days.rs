//! The page of a performance's entry windows. Each field's name ends with the number of its window.

use super::change::field_of;
use super::edited_fields::FieldErrors;
use super::planner::local_time::VenueTimeZone;
use super::run_page::{form_values, next_path, render_run_page};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::visit::{Visit, with_retry};
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_engine::{CategoryId, ENTRY_WINDOWS_MAX, EntryWindow, Millis, ShowtimeId};
use vestibule_web::views::RunPage;

const DAY: Millis = Millis::from_secs(24 * 60 * 60);

pub(crate) async fn show_page(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    render(id, caller, visit, None, query.text("done")).await
}

pub(crate) async fn save(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let (app, mut wrong, mut all) = (visit.app.clone(), FieldErrors::new(), Vec::new());
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let clock = VenueTimeZone::of(event.zone(showtime.info.venue));
    for row in (0..ENTRY_WINDOWS_MAX).filter(|row| form.parsed("remove") != Some(*row)) {
        let (fields, mut window) = (["from", "until"].map(|name| format!("{name}-{row}")), EntryWindow::default());
        let bands = 0..showtime.layout.map.categories.len() as u16;
        window.categories = bands.filter(|band| form.has(&format!("band-{band}-{row}"))).map(CategoryId).collect();
        if window.categories.is_empty() {
            wrong.extend(fields.iter().any(|it| !form.text(it).is_empty()).then(|| (format!("bands-{row}"), "events")));
            continue;
        }
        [window.from, window.until] = fields.map(|name| {
            clock.parse(form.text(&name), "first", &[]).map_err(|_| wrong.insert(name, "time")).unwrap_or_default()
        });
        all.push(window);
    }
    if wrong.is_empty() {
        match with_retry(|| app.runs.set_entry_windows(caller, id, all.clone())).await {
            Ok(()) => {
                return visit.redirect(&next_path(id, &form, "days?done=days", &["windows".to_owned()]), None, None);
            }
            Err(problem) if field_of(&problem) == "from" => wrong.insert("days".to_owned(), "days-outside"),
            Err(problem) if field_of(&problem) == "until" => wrong.insert("days".to_owned(), "days-overlap"),
            Err(problem) => return Err(problem),
        };
    }
    render(id, caller, visit, Some((&form, wrong)), None).await
}

async fn render(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    submitted: Option<(&Form, FieldErrors)>,
    done: Option<&str>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;

    let (options, clock) =
        (with_retry(|| showtime.options_now()).await?, VenueTimeZone::of(event.zone(showtime.info.venue)));
    let (mut saved, mut page) = (Vec::new(), RunPage::default());
    for (row, it) in options.windows.iter().enumerate() {
        saved
            .extend([(format!("from-{row}"), clock.format(it.from)), (format!("until-{row}"), clock.format(it.until))]);
        saved.extend(it.categories.iter().map(|band| (format!("band-{}-{row}", band.0), "1".to_owned())));
    }
    let days = event.length().map_or(1, |it| it.0.div_ceil(DAY.0)) as usize;
    (page.kind, page.saved, page.rows) =
        ("days", options.windows.len(), days.max(options.windows.len() + 1).min(ENTRY_WINDOWS_MAX));
    render_run_page(visit, (showtime, event), form_values(saved, submitted, done), page).await
}
