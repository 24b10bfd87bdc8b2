//! The organisation's venues: listing, creating and editing them outside the event wizard.

use super::fields::PlannerErrors;
use super::form_state::{RejectedForm, form_state};
use super::planner::drawing::draw_venue;
use super::planner::venue::{choices, creation_dates, find_or_create, new_venue_fields, parse_new_venue, summarise};
use super::profile_form::{profile_fields, read_profile};
use super::settings::render_settings_page;
use crate::common::error::ServiceError;
use crate::common::optimistic::retry_on_conflict;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use crate::pages::shared::local_time::ZONES;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::list_lines_view;
use crate::pages::shared::visit::Visit;
use crate::services::{AppState, VENUE_PROFILE_FIELDS, VenueChange};
use crate::tokens::Caller;
use axum::extract::Request;
use axum::response::Response;
use std::time::Duration;
use vestibule_engine::{Profile, VenueDetails, VenueId, venue_digest};
use vestibule_web::views::{
    Forms, ListErrorView, ListLinesView, NewVenuePage, PlanCorrection, PlanNote, VenueListPage, VenuePage, VenueStep,
};

const PATH: &str = "/organiser/settings/venues";

/// `GET /organiser/settings/venues`
pub(crate) async fn list(caller: Caller, visit: Visit) -> Result<Response, Problem> {
    let venues = with_retry(|| visit.app.catalogue.list_own_venues(caller)).await?;
    let listed = choices(&visit.app, &venues).await;
    let venue_dates = creation_dates(&visit.app, &venues, &listed).await;
    let page = VenueListPage { venues: listed, venue_dates };
    render_settings_page(caller, visit, PATH.to_owned(), false, page).await
}

/// `GET /organiser/settings/venues/new`
pub(crate) async fn show_new(caller: Caller, visit: Visit) -> Result<Response, Problem> {
    let organisation = caller.organiser()?.organisation()?;
    let zone = with_retry(|| visit.app.ctx.organisation_time_zone(organisation)).await?;
    let now = new_venue_fields(None, String::new(), zone.unwrap_or_default());
    let page = NewVenuePage { now, wrong: PlannerErrors::new() };
    render_settings_page(caller, visit, format!("{PATH}/new"), false, page).await
}

/// `POST /organiser/settings/venues/new`
pub(crate) async fn create(caller: Caller, visit: Visit, request: Request) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (form, file) = Form::with_file(request, &app).await?;
    let mut now = new_venue_fields(Some(&form), String::new(), String::new());
    let mut wrong = PlannerErrors::new();
    let Some(mut parsed) = parse_new_venue(&app, &form, file, &mut now, &mut wrong).await? else {
        let is_refused = !wrong.is_empty();
        let page = NewVenuePage { now, wrong };
        return render_settings_page(caller, visit, format!("{PATH}/new"), is_refused, page).await;
    };
    let known = with_retry(|| app.catalogue.list_own_venues(caller)).await?;
    let venue = find_or_create(&app, caller, &form, &known, &mut parsed).await?;
    if parsed.notes.is_empty() && parsed.lines.is_none() {
        return visit.redirect(&format!("{PATH}/{venue}?done=venue"), None, None);
    }
    // The warnings and line counts of the file are not stored, so a redirect would lose them.
    let lines = parsed.lines.as_ref().map(list_lines_view);
    render_venue(
        venue,
        caller,
        visit,
        VenueFeedback { done: Some("venue"), notes: parsed.notes, lines, ..VenueFeedback::default() },
    )
    .await
}

/// `GET /organiser/settings/venues/{id}`
pub(crate) async fn show_one(
    Id(id): Id<VenueId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    render_venue(id, caller, visit, VenueFeedback { done: query.text("done"), ..VenueFeedback::default() }).await
}

/// `POST /organiser/settings/venues/{id}`
pub(crate) async fn save(
    Id(id): Id<VenueId>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let errors = match with_retry(|| retry_on_conflict(|attempt| store(&app, caller, id, &form, attempt))).await {
        Ok(errors) if errors.is_empty() => return visit.redirect(&format!("{PATH}/{id}?done=venue"), None, None),
        Ok(errors) => errors,
        Err(problem) => match problem.field() {
            Some("venueId") => FieldErrors::from([("timeZone".to_owned(), "zone-dates")]),
            Some(field) if form.has(field) => FieldErrors::from([(field.to_owned(), "text")]),
            _ => {
                visit.note_conflict(problem)?;
                FieldErrors::new()
            }
        },
    };
    let rejected = RejectedForm { form: &form, errors };
    render_venue(id, caller, visit, VenueFeedback { refused: Some(rejected), ..VenueFeedback::default() }).await
}

/// Saves the edited fields, or returns the errors.
async fn store(
    app: &AppState,
    caller: Caller,
    id: VenueId,
    form: &Form,
    attempt: u32,
) -> Result<FieldErrors, ServiceError> {
    let (venue, profile) = app.catalogue.get_own_venue(caller, id).await?;
    let form = form.merged_with(&fields(&venue, &profile))?;
    let digest = venue_digest(&venue, &profile);
    let mut reader = FormReader::new(&form);
    let change = VenueChange {
        texts: read_profile(&mut reader, VENUE_PROFILE_FIELDS, &["name"]),
        name: reader.edited_text("name"),
        city: reader.edited_text("city"),
        time_zone: reader.edited_text("timeZone"),
        expected_digest: Some(digest),
    };
    if reader.has_errors() {
        return Ok(reader.into_errors());
    }
    if let Some((former, amend)) = app.catalogue.check_zone_correction(caller, id, change.clone()).await? {
        app.timetables.correct_time_zone(caller.organiser()?.organisation()?, former, amend).await?;
    } else {
        app.catalogue.update_venue(caller, id, &form.key.step(&format!("{digest}/{attempt}")), change).await?;
    }
    Ok(FieldErrors::new())
}

fn fields(venue: &VenueDetails, profile: &Profile) -> Vec<Field> {
    let mut fields = vec![
        Field::text("name", &venue.name),
        Field::text("city", &venue.city),
        Field::text("timeZone", venue.time_zone.as_deref().unwrap_or_default()),
    ];
    fields.extend(profile_fields(VENUE_PROFILE_FIELDS, profile));
    fields
}

/// What the last form left for a venue's page to show.
#[derive(Default)]
pub(super) struct VenueFeedback<'a> {
    pub(super) done: Option<&'a str>,
    pub(super) refused: Option<RejectedForm<'a>>,
    /// Warnings about the uploaded file.
    pub(super) notes: Vec<PlanNote>,
    pub(super) lines: Option<ListLinesView>,
    pub(super) correction: PlanCorrection,
    pub(super) list_error: Option<ListErrorView>,
}

pub(super) async fn render_venue(
    id: VenueId,
    caller: Caller,
    mut visit: Visit,
    VenueFeedback { done, refused, notes, lines, correction, list_error }: VenueFeedback<'_>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (venue, profile) = with_retry(|| app.catalogue.get_own_venue(caller, id)).await?;
    let layout = with_retry(|| app.ctx.cache.latest_layout(id, Duration::ZERO)).await?;
    let bands = layout.map.categories.iter().map(|it| it.name.clone()).collect();
    let taken = Some(summarise(&layout));
    let (drawing, labels) = draw_venue(&layout.corrected_map, &profile);
    let is_refused = refused.is_some();
    super::jobs::add_unfinished_jobs(&mut visit, caller).await;
    // Until the correction has reached all dates, its progress replaces the confirmation.
    let is_correcting = visit.frame.jobs.iter().any(|job| job.kind == "plan");
    let done = done.filter(|&name| name != "fix" || !is_correcting);
    let page = VenuePage {
        id: id.to_string(),
        forms: Forms { list_error, ..form_state(&mut visit, &fields(&venue, &profile), refused, done) },
        now: VenueStep { taken, drawing, zones: ZONES.clone(), notes, lines, labels, ..VenueStep::default() },
        correction: PlanCorrection { bands, ..correction },
    };
    render_settings_page(caller, visit, format!("{PATH}/{id}"), is_refused, page).await
}
