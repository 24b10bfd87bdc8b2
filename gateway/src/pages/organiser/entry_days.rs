//! The page of a performance's entry windows. Each field's name ends with the number of its window.

use super::run_page::price_bands;
use super::run_page::{form_values, next_path, render_run_page};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use crate::pages::shared::local_time::VenueTimeZone;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::sale_schedule::sale_schedule;
use crate::pages::shared::visit::Visit;
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_engine::{CategoryId, ENTRY_WINDOWS_MAX, EntryWindow, Millis, ShowtimeId};
use vestibule_web::views::EntryDaysPage;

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
    let app = visit.app.clone();
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let zone = VenueTimeZone::of(event.zone(showtime.info.venue));
    let windows = match parse_windows(&form, showtime.layout.map.categories.len() as u16, &zone) {
        Ok(windows) => windows,
        Err(errors) => return render(id, caller, visit, Some((&form, errors)), None).await,
    };
    let errors = match with_retry(|| app.runs.set_entry_windows(caller, id, windows.clone())).await {
        Ok(()) => return visit.redirect(&next_path(id, &form, "days?done=days", &["windows".to_owned()]), None, None),
        Err(problem) => FormReader::new(&form)
            .reject_refused(problem, &[("from", "days", "days-outside"), ("until", "days", "days-overlap")])?,
    };
    render(id, caller, visit, Some((&form, errors)), None).await
}

fn parse_windows(form: &Form, band_count: u16, zone: &VenueTimeZone) -> Result<Vec<EntryWindow>, FieldErrors> {
    let mut reader = FormReader::new(form);
    let mut windows = Vec::new();
    for row in (0..ENTRY_WINDOWS_MAX).filter(|row| form.parsed("remove") != Some(*row)) {
        let from = format!("from-{row}");
        let until = format!("until-{row}");
        let mut window = EntryWindow::default();
        let ticked_bands = (0..band_count).filter(|band| form.has(&format!("band-{band}-{row}")));
        window.categories = ticked_bands.map(CategoryId).collect();
        if window.categories.is_empty() {
            if !form.text(&from).is_empty() || !form.text(&until).is_empty() {
                reader.reject(&format!("bands-{row}"), "events");
            }
            continue;
        }
        window.from = reader.required_time(&from, zone).unwrap_or_default();
        window.until = reader.required_time(&until, zone).unwrap_or_default();
        windows.push(window);
    }
    reader.finish(windows)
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

    let options = with_retry(|| showtime.options_now()).await?;
    let clock = VenueTimeZone::of(event.zone(showtime.info.venue));
    let mut saved = Vec::new();
    for (row, it) in options.windows.iter().enumerate() {
        saved
            .extend([(format!("from-{row}"), clock.format(it.from)), (format!("until-{row}"), clock.format(it.until))]);
        saved.extend(it.categories.iter().map(|band| (format!("band-{}-{row}", band.0), "1".to_owned())));
    }
    let days = event.running_time().map_or(1, |it| it.length().0.div_ceil(DAY.0)) as usize;
    let count = options.windows.len();
    let schedule = sale_schedule(&app, &showtime, Some(&event)).await;
    let build = |show, forms| EntryDaysPage {
        show,
        forms,
        schedule,
        bands: price_bands(&showtime),
        saved: count,
        rows: days.max(count + 1).min(ENTRY_WINDOWS_MAX),
    };
    render_run_page(visit, &showtime, &event, form_values(saved, submitted, done), build).await
}
