//! The form for an event's public details. Field names and validation match the API.

use super::fields::image_error_reason;
use super::form_state::{RejectedForm, form_state};
use super::profile_form::read_profile;
use super::{settings, venues};
use crate::common::error::ServiceError;
use crate::common::running_time::{LENGTH_FIELD, RunningTime};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::about::picture;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FormReader;
use crate::pages::shared::local_time::VenueTimeZone;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::show;
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use crate::services::{AppState, EVENT_PROFILE_FIELDS, EventChange};
use crate::tokens::Caller;
use axum::extract::Request;
use axum::response::Response;
use bytes::Bytes;
use http::StatusCode;
use std::collections::BTreeMap;
use vestibule_engine::{EventId, Profile, ProfileOf, ShowtimeId};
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
    visit: Visit,
    request: Request,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (_, showtime) = with_retry(|| app.ctx.get_own_showtime(caller, id)).await?;
    let (form, file) = Form::with_file(request, &app).await?;
    let mut reader = FormReader::new(&form);
    let mut texts = read_profile(&mut reader, EVENT_PROFILE_FIELDS, &["title"]);
    if let Some(end) = reader.edited_text("ends") {
        let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
        match VenueTimeZone::of(event.zone(showtime.info.venue)).running_time(showtime.starts_at(), &end) {
            None if !end.is_empty() => reader.reject("ends", "ends"),
            running_time => texts.extend(RunningTime::fields(running_time)),
        }
    }
    let mut saved = Ok(());
    if !reader.has_errors() {
        match with_retry(|| store_show(&app, caller, showtime.info.event, &form, &texts, &file)).await {
            Ok(None) => {}
            Ok(Some(why_unfit)) => reader.reject("picture", why_unfit),
            Err(problem) => saved = Err(problem),
        }
    }
    redirect_or_render(id, caller, visit, RejectedForm { form: &form, errors: reader.into_errors() }, saved).await
}

/// Saves the edited fields. If the image is rejected, the other fields are still saved and the reason is returned.
async fn store_show(
    app: &AppState,
    caller: Caller,
    event: EventId,
    form: &Form,
    texts: &Profile,
    file: &Bytes,
) -> Result<Option<&'static str>, ServiceError> {
    let event = app.catalogue.get_own_event(caller, event).await?;
    let reader = FormReader::new(form);
    let names = |text: String| text.lines().map(str::trim).filter(|name| !name.is_empty()).map(str::to_owned).collect();
    let change = EventChange {
        title: reader.edited_text("title"),
        description: reader.edited_text("description"),
        category: reader.edited_text("category"),
        city: None,
        performers: reader.edited_text("performers").map(names),
    };
    if texts.contains_key(LENGTH_FIELD) {
        app.catalogue.require_entry_days_within(event, RunningTime::stated(texts)).await?;
    }
    app.catalogue.update_event(event, &form.key, None, change).await?;
    if !texts.is_empty() {
        app.catalogue.update_event_profile(event, &form.key.step("facts"), texts).await?;
    }
    let file = Some(file.clone()).filter(|file| !file.is_empty());
    if file.is_none() && !form.has("remove") {
        return Ok(None);
    }
    match app.catalogue.put_picture(event, &form.key.step("picture"), file).await {
        Ok(_) => Ok(None),
        Err(error) => image_error_reason(error).map(Some),
    }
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

async fn redirect_or_render(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    mut sent: RejectedForm<'_>,
    saved: Result<(), Problem>,
) -> Result<Response, Problem> {
    let problem = match saved {
        Ok(()) if sent.errors.is_empty() => {
            return visit.redirect(&format!("/organiser/showtimes/{id}/about?done=show#show"), None, None);
        }
        Err(problem) if problem.field() == Some(LENGTH_FIELD) => {
            sent.errors.insert("ends".to_owned(), "ends-early");
            None
        }
        Err(problem) if sent.form.has(problem.field().unwrap_or_default()) => {
            sent.errors.insert(problem.field().unwrap_or_default().to_owned(), "text");
            None
        }
        saved => saved.err(),
    };
    render_page(id, caller, visit, None, Some(sent), problem).await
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
    let event = ProfileOf::Event(showtime.info.event);
    let details = &cached_event.event.details;
    let zone = VenueTimeZone::of(cached_event.zone(showtime.info.venue));
    let ends_at = cached_event.stated_end(showtime.starts_at(), showtime.info.venue);
    let mut saved: BTreeMap<String, String> = [
        ("title", details.title.clone()),
        ("description", details.description.clone()),
        ("category", details.category.clone()),
        ("performers", details.performers.join("\n")),
        ("ends", ends_at.map(|at| zone.format(at)).unwrap_or_default()),
        ("venueId", showtime.info.venue.to_string()),
    ]
    .map(|(name, text)| (name.to_owned(), text))
    .into();
    for &(name, _) in EVENT_PROFILE_FIELDS {
        saved.insert(name.to_owned(), cached_event.text(event, name).unwrap_or_default().to_owned());
    }
    let status = match (&problem, &refused) {
        (Some(problem), _) => problem.status(),
        (None, Some(_)) => StatusCode::UNPROCESSABLE_ENTITY,
        (None, None) => StatusCode::OK,
    };
    let view = DescribeShow {
        show: show(&showtime, Some(&cached_event)),
        forms: form_state(saved, refused, written),
        zones: Vec::new(),
        picture: picture(&app, &cached_event),
    };
    let heading = Some(cached_event.seller.clone());
    let notice = problem.as_ref().and_then(error_notice);
    visit.render(status, view, FrameSettings { heading, refresh_secs: None, notice }).await
}
