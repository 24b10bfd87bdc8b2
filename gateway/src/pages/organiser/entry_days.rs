//! The page of a performance's entry windows. Each field's name ends with the number of its window.

use super::form_state::RejectedForm;
use super::row_list::{Row, RowList, parse_time};
use super::settings_page::{price_bands, render_settings_page};
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use crate::pages::shared::local_time::VenueTimeZone;
use crate::pages::shared::next_path::next_path;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::sale_schedule::sale_schedule;
use crate::pages::shared::visit::Visit;
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_engine::{ENTRY_WINDOWS_MAX, EntryWindow, Millis, Patch, SettingValue, SettingsView, ShowtimeId};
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
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let zone = VenueTimeZone::of(event.zone(showtime.info.venue));
    let view = with_retry(|| app.sales.get_settings(caller, id)).await?;
    let merged = visit.merge(&form, &[day_list(&view, &zone).field()]);
    let rejected = |errors| Some(RejectedForm { form: &form, errors });
    if visit.has_conflicts() {
        return render(id, caller, visit, rejected(FieldErrors::new()), None).await;
    }
    let windows = match merged.is_edited("days").then(|| parse_windows(&merged, &view, &zone)).transpose() {
        Ok(windows) => windows,
        Err(errors) => return render(id, caller, visit, rejected(errors), None).await,
    };
    let patch = Patch::new(windows.map(SettingValue::Windows)).unless_changed_since(&view.settings);
    let key = IdempotencyKey::new(None);
    let Err(problem) = with_retry(|| app.sales.patch_settings(caller, id, &key, patch.clone())).await else {
        return visit.redirect(&next_path(id, &form, "days?done=days", &["windows".to_owned()]), None, None);
    };
    let errors = match visit.note_conflict(problem) {
        Ok(()) => FieldErrors::new(),
        Err(problem) => FormReader::new(&form)
            .reject_refused(problem, &[("from", "days", "days-outside"), ("until", "days", "days-overlap")])?,
    };
    render(id, caller, visit, rejected(errors), None).await
}

fn day_list(view: &SettingsView, zone: &VenueTimeZone) -> RowList {
    let row = |it: &EntryWindow| -> Row {
        let times = [("from".to_owned(), zone.format(it.from)), ("until".to_owned(), zone.format(it.until))];
        let bands = it.categories.iter().map(|band| (format!("band-{}", band.0), "1".to_owned()));
        times.into_iter().chain(bands).collect()
    };
    let summary = |it: &EntryWindow| {
        let [from, until] = [it.from, it.until].map(|at| zone.format(at).replace('T', " "));
        let bands = view.availability.iter().filter(|band| it.categories.contains(&band.category));
        format!("{from} – {until} ({})", Vec::from_iter(bands.map(|band| band.name.as_str())).join(", "))
    };
    let windows = &view.settings.windows;
    RowList {
        name: "days",
        label: "org-part-days",
        prefixes: &["from-", "until-", "band-"],
        identity: ["from", "until"],
        rows_max: ENTRY_WINDOWS_MAX,
        rows: windows.iter().map(row).collect(),
        summaries: windows.iter().map(summary).collect(),
    }
}

/// The windows, earliest first.
fn parse_windows(form: &Form, view: &SettingsView, zone: &VenueTimeZone) -> Result<Vec<EntryWindow>, FieldErrors> {
    let saved = &view.settings.windows;
    let parse_from = |text: &str| parse_time(text, zone, saved.iter().map(|it| it.from));
    let parse_until = |text: &str| parse_time(text, zone, saved.iter().map(|it| it.until));
    let mut reader = FormReader::new(form);
    let mut windows = Vec::new();
    for row in (0..ENTRY_WINDOWS_MAX).filter(|row| form.parsed("remove") != Some(*row)) {
        let from = format!("from-{row}");
        let until = format!("until-{row}");
        let mut window = EntryWindow::default();
        let bands = view.availability.iter().map(|it| it.category);
        window.categories = bands.filter(|band| form.has(&format!("band-{}-{row}", band.0))).collect();
        if window.categories.is_empty() {
            if !form.text(&from).is_empty() || !form.text(&until).is_empty() {
                reader.reject(&format!("bands-{row}"), "events");
            }
            continue;
        }
        window.from = reader.required(&from, "time", parse_from).unwrap_or_default();
        window.until = reader.required(&until, "time", parse_until).unwrap_or_default();
        windows.push(window);
    }
    windows.sort_by_key(|it| it.from);
    reader.finish(windows)
}

async fn render(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    rejected: Option<RejectedForm<'_>>,
    done: Option<&str>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let view = with_retry(|| app.sales.get_settings(caller, id)).await?;
    let list = day_list(&view, &VenueTimeZone::of(event.zone(showtime.info.venue)));
    let forms = list.form_state(&mut visit, &[list.field()], rejected, done);
    let filled = list.filled_rows(&forms);
    let days = event.running_time().map_or(1, |it| it.length().0.div_ceil(DAY.0)) as usize;
    let saved = if visit.has_conflicts() { filled } else { list.rows.len() };
    let schedule = sale_schedule(&app, &showtime, Some(&event)).await;
    let build = |show, forms| EntryDaysPage {
        show,
        forms,
        schedule,
        bands: price_bands(&showtime),
        saved,
        rows: days.max(filled).max(saved + 1).min(ENTRY_WINDOWS_MAX),
    };
    render_settings_page(visit, &showtime, &event, forms, build).await
}
