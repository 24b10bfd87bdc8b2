//! The form for an event's public details. Field names and validation match the API.

use super::fields::image_error_reason;
use super::form_state::{RejectedForm, form_state};
use super::profile_form::{normalise_profile, profile_fields, read_profile};
use super::{settings, venues};
use crate::cache::{CachedEvent, Showtime};
use crate::common::error::ServiceError;
use crate::common::optimistic::retry_on_conflict;
use crate::common::running_time::{LENGTH_FIELD, RunningTime};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::about::picture;
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use crate::pages::shared::local_time::VenueTimeZone;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::show;
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use crate::services::{AppState, EVENT_PROFILE_FIELDS, EventChange, ProfilePatch};
use crate::tokens::Caller;
use axum::extract::Request;
use axum::response::Response;
use bytes::Bytes;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_engine::{Profile, ProfileOf, ShowtimeId};
use vestibule_web::views::DescribeShow;

/// `GET /organiser/showtimes/{id}/about`
pub(crate) async fn show_page(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    render_page(id, caller, visit, query.text("done"), None, None).await
}

/// `POST /organiser/showtimes/{id}/about/show`
pub(crate) async fn save_show(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    mut visit: Visit,
    request: Request,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    with_retry(|| app.ctx.get_own_showtime(caller, id)).await?;
    let (form, file) = Form::with_file(request, &app).await?;
    let typed = normalise_profile(&form, EVENT_PROFILE_FIELDS)
        .normalised("performers", |text| Some(parse_performers(text).join("\n")));
    let (errors, problem) =
        match with_retry(|| retry_on_conflict(|attempt| store_show(&app, caller, id, &typed, &file, attempt))).await {
            Ok(errors) if errors.is_empty() => {
                return visit.redirect(&format!("/organiser/showtimes/{id}/about?done=show#show"), None, None);
            }
            Ok(errors) => (errors, None),
            Err(problem) if problem.code() == Code::VersionMismatch => {
                visit.note_conflict(problem)?;
                (FieldErrors::new(), None)
            }
            Err(problem) => match problem.field() {
                Some(LENGTH_FIELD) => (FieldErrors::from([("ends".to_owned(), "ends-early")]), None),
                Some(field) if form.has(field) => (FieldErrors::from([(field.to_owned(), "text")]), None),
                _ => (FieldErrors::new(), Some(problem)),
            },
        };
    render_page(id, caller, visit, None, Some(RejectedForm { form: &form, errors }), problem).await
}

/// Saves the edited fields, or returns the errors. If only the image is rejected, the other fields are still saved.
async fn store_show(
    app: &AppState,
    caller: Caller,
    id: ShowtimeId,
    form: &Form,
    file: &Bytes,
    attempt: u32,
) -> Result<FieldErrors, ServiceError> {
    let (showtime, saved) = app.sales.reload_own_showtime(caller, id).await?;
    let form = form.merged_with(&fields(&showtime, &saved))?;
    let mut reader = FormReader::new(&form);
    let mut texts = read_profile(&mut reader, EVENT_PROFILE_FIELDS, &["title"]);
    if let Some(end) = reader.edited_text("ends") {
        match VenueTimeZone::of(saved.zone(showtime.info.venue)).running_time(showtime.starts_at(), &end) {
            None if !end.is_empty() => reader.reject("ends", "ends"),
            running_time => texts.extend(RunningTime::fields(running_time)),
        }
    }
    if reader.has_errors() {
        return Ok(reader.into_errors());
    }
    let change = EventChange {
        title: reader.edited_text("title"),
        description: reader.edited_text("description"),
        category: reader.edited_text("category"),
        city: None,
        performers: reader.edited_text("performers").as_deref().map(parse_performers),
    };
    let event = app.catalogue.get_own_event(caller, showtime.info.event).await?;
    if texts.contains_key(LENGTH_FIELD) {
        app.catalogue.require_entry_days_within(event, RunningTime::stated(&texts)).await?;
    }
    let version = saved.event.version;
    let key = form.key.step(&format!("{version}/{attempt}"));
    if change != EventChange::default() {
        app.catalogue.update_event(event, &key, Some(version), change).await?;
    }
    if !texts.is_empty() {
        let patch = ProfilePatch::unless_changed_since(texts, &event_profile(&saved));
        app.catalogue.update_event_profile(event, &key.step("facts"), &patch).await?;
    }
    let file = Some(file.clone()).filter(|file| !file.is_empty());
    if (file.is_some() || form.has("remove"))
        && let Err(error) = app.catalogue.put_picture(event, &form.key.step("picture"), file).await
    {
        reader.reject("picture", image_error_reason(error)?);
    }
    Ok(reader.into_errors())
}

fn parse_performers(text: &str) -> Vec<String> {
    text.lines().map(str::trim).filter(|name| !name.is_empty()).map(str::to_owned).collect()
}

fn event_profile(saved: &CachedEvent) -> Profile {
    let text = |name| saved.text(ProfileOf::Event(saved.event.event), name).unwrap_or_default();
    EVENT_PROFILE_FIELDS.iter().map(|&(name, _)| (name.to_owned(), text(name).to_owned())).collect()
}

fn fields(showtime: &Showtime, saved: &CachedEvent) -> Vec<Field> {
    let details = &saved.event.details;
    let zone = VenueTimeZone::of(saved.zone(showtime.info.venue));
    let ends_at = saved.stated_end(showtime.starts_at(), showtime.info.venue);
    let mut fields = vec![
        Field::text("title", &details.title),
        Field::text("description", &details.description),
        Field::text("category", &details.category),
        Field::text("performers", &details.performers.join("\n")).shown_as(details.performers.join(", ")),
        Field::time("ends", &ends_at.map(|at| zone.format(at)).unwrap_or_default()).labelled("plan-ends"),
    ];
    fields.extend(profile_fields(EVENT_PROFILE_FIELDS, &event_profile(saved)));
    fields
}

/// `POST /organiser/showtimes/{id}/about/venue`: the released URL of the form for the showtime's venue.
pub(crate) async fn save_venue(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let (_, showtime) = with_retry(|| visit.app.ctx.get_own_showtime(caller, id)).await?;
    venues::save(Id(showtime.info.venue), caller, visit, form).await
}

/// `POST /organiser/showtimes/{id}/about/seller`: the released URL of the form for the organisation's profile.
pub(crate) async fn save_seller(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    with_retry(|| visit.app.ctx.get_own_showtime(caller, id)).await?;
    settings::save_seller(caller, visit, form).await
}

async fn render_page(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    written: Option<&str>,
    refused: Option<RejectedForm<'_>>,
    problem: Option<Problem>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, cached_event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    visit.path = format!("/organiser/showtimes/{id}/about");
    let status = match (&problem, &refused) {
        (Some(problem), _) => problem.status(),
        (None, Some(_)) => StatusCode::UNPROCESSABLE_ENTITY,
        (None, None) => StatusCode::OK,
    };
    let mut forms = form_state(&mut visit, &fields(&showtime, &cached_event), refused, written);
    forms.values.insert("venueId".to_owned(), showtime.info.venue.to_string());
    let view = DescribeShow {
        show: show(&showtime, Some(&cached_event)),
        forms,
        zones: Vec::new(),
        picture: picture(&app, &cached_event),
    };
    let heading = Some(cached_event.seller.clone());
    let notice = problem.as_ref().and_then(error_notice);
    visit.render(status, view, FrameSettings { heading, refresh_secs: None, notice }).await
}
