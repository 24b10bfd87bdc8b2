//! Forms for the public profiles of an event, its venue and its seller. Field names and validation match the API.

use super::change::field_of;
use super::edited_fields::{FieldErrors, RejectedForm, edited_value, form_state};
use super::planner::local_time::ZONES;
use crate::common::error::ServiceError;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::view_models::show;
use crate::pages::visit::{FrameSettings, Visit, error_notice, with_retry};
use crate::services::{
    AppState, EVENT_PROFILE_FIELDS, EventChange, ProfileFieldKind, SELLER_PROFILE_FIELDS, VENUE_PROFILE_FIELDS,
    VenueChange,
};
use crate::tokens::Caller;
use axum::extract::Request;
use axum::response::Response;
use bytes::Bytes;
use http::StatusCode;
use std::collections::BTreeMap;
use vestibule_api::Code;
use vestibule_engine::{EventId, Profile, ProfileOf, ShowtimeId};
use vestibule_picture::ImageError;
use vestibule_web::View;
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

/// Parses the edited fields of a profile. Also returns an error for each invalid field and each empty `needed` field.
pub(super) fn parse_profile_form(
    form: &Form,
    kinds: &[(&str, ProfileFieldKind)],
    needed: &[&str],
) -> (Profile, FieldErrors) {
    let empty = needed.iter().filter(|name| form.text(name).is_empty());
    let (mut texts, mut wrong) =
        (Profile::new(), empty.map(|&name| (name.to_owned(), "needed")).collect::<FieldErrors>());
    for &(name, kind) in kinds {
        let why = match kind {
            ProfileFieldKind::Number(_) => "number",
            ProfileFieldKind::Line | ProfileFieldKind::Lines | ProfileFieldKind::Holder => "text",
            ProfileFieldKind::Iban => "iban",
            ProfileFieldKind::Bic => "bic",
            ProfileFieldKind::Email => "email",
            ProfileFieldKind::Phone => "phone",
            ProfileFieldKind::Link => "link",
            ProfileFieldKind::TimeZone | ProfileFieldKind::Currency => "choice",
        };
        match edited_value(form, name).map(|text| kind.validate(name, &text)) {
            Some(Ok(text)) => texts.extend([(name.to_owned(), text)]),
            Some(Err(_)) => wrong.extend([(name.to_owned(), why)]),
            None => {}
        }
    }
    (texts, wrong)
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
    let (texts, mut wrong) = parse_profile_form(&form, EVENT_PROFILE_FIELDS, &["title"]);
    let mut saved = Ok(());
    if wrong.is_empty() {
        let stored = with_retry(|| store_show(&app, caller, showtime.info.event, &form, &texts, &file)).await;
        saved = stored.map(|unfit| wrong.extend(unfit.map(|why| ("picture".to_owned(), why))));
    }
    redirect_or_render(id, caller, visit, "show", RejectedForm { form: &form, errors: wrong }, saved).await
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
    let [title, description, category] = ["title", "description", "category"].map(|name| edited_value(form, name));
    let names = |text: String| text.lines().map(str::trim).filter(|name| !name.is_empty()).map(str::to_owned).collect();
    let change = EventChange {
        title,
        description,
        category,
        city: None,
        performers: edited_value(form, "performers").map(names),
    };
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
        Err(ServiceError::InvalidImage(ImageError::Kind | ImageError::Damaged)) => Ok(Some("no-picture")),
        Err(ServiceError::InvalidImage(ImageError::TooLarge)) => Ok(Some("large")),
        Err(ServiceError::InvalidImage(ImageError::TooSmall)) => Ok(Some("small")),
        Err(error) if matches!(error.code(), Code::AtCapacity | Code::LimitReached) => Ok(Some("quota")),
        Err(error) => Err(error),
    }
}

/// `POST /organiser/showtimes/{id}/about/venue`
pub(crate) async fn save_venue(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (_, showtime) = with_retry(|| app.ctx.get_own_showtime(caller, id)).await?;
    let (texts, wrong) = parse_profile_form(&form, VENUE_PROFILE_FIELDS, &["name"]);
    let [name, city, time_zone] = ["name", "city", "timeZone"].map(|name| edited_value(&form, name));
    let change = VenueChange { name, city, time_zone, texts, expected_digest: None };
    let mut saved = Ok(());
    if wrong.is_empty() {
        saved = with_retry(|| app.catalogue.update_venue(caller, showtime.info.venue, &form.key, change.clone()))
            .await
            .map(drop);
    }
    redirect_or_render(id, caller, visit, "venue", RejectedForm { form: &form, errors: wrong }, saved).await
}

/// `POST /organiser/showtimes/{id}/about/seller`
pub(crate) async fn save_seller(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (_, showtime) = with_retry(|| app.ctx.get_own_showtime(caller, id)).await?;
    let (texts, wrong) = parse_profile_form(&form, SELLER_PROFILE_FIELDS, &[]);
    let mut saved = Ok(());
    if wrong.is_empty() {
        saved =
            with_retry(|| app.catalogue.update_seller_profile(caller, showtime.info.organisation, &form.key, &texts))
                .await
                .map(drop);
    }
    redirect_or_render(id, caller, visit, "seller", RejectedForm { form: &form, errors: wrong }, saved).await
}

async fn redirect_or_render(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    what: &str,
    mut sent: RejectedForm<'_>,
    saved: Result<(), Problem>,
) -> Result<Response, Problem> {
    let problem = match saved {
        Ok(()) if sent.errors.is_empty() => {
            return visit.redirect(&format!("/organiser/showtimes/{id}/about?done={what}#{what}"), None, None);
        }
        Err(problem) if sent.form.has(field_of(&problem)) => {
            sent.errors.insert(field_of(&problem).to_owned(), "text");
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
    visit.add_picture(&cached_event);
    let (info, details, venue) = (&showtime.info, &cached_event.event.details, showtime.schedule().venue.clone());
    let mut saved: BTreeMap<String, String> = [
        ("title", details.title.clone()),
        ("description", details.description.clone()),
        ("category", details.category.clone()),
        ("performers", details.performers.join("\n")),
        ("name", venue.name),
        ("city", venue.city),
        ("timeZone", cached_event.zone(info.venue).unwrap_or_default().to_owned()),
    ]
    .map(|(name, text)| (name.to_owned(), text))
    .into();
    let profiles = [
        (ProfileOf::Event(info.event), EVENT_PROFILE_FIELDS),
        (ProfileOf::Venue(info.venue), VENUE_PROFILE_FIELDS),
        (ProfileOf::Organisation(info.organisation), SELLER_PROFILE_FIELDS),
    ];
    for (of, kinds) in profiles {
        saved.extend(
            kinds
                .iter()
                .map(|&(name, _)| (name.to_owned(), cached_event.text(of, name).unwrap_or_default().to_owned())),
        );
    }
    let status = match (&problem, &refused) {
        (Some(problem), _) => problem.status(),
        (None, Some(_)) => StatusCode::UNPROCESSABLE_ENTITY,
        (None, None) => StatusCode::OK,
    };
    let view = DescribeShow {
        show: show(&showtime, Some(&cached_event)),
        forms: form_state(saved, refused, written),
        zones: ZONES.clone(),
    };
    let (heading, notice) = (Some(cached_event.seller.clone()), problem.as_ref().and_then(error_notice));
    visit.render(status, &View::DescribeShow(view), FrameSettings { heading, refresh_secs: None, notice }).await
}
