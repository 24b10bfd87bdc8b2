//! API handlers for public information about an event, its venues and its seller.

use crate::cache::PictureName;
use crate::common::idempotency::IdempotencyKey;
use crate::http::body::read_body;
use crate::http::etag::{expected_version, with_version};
use crate::http::extract::{Body, Id, NoBody};
use crate::http::problem::Problem;
use crate::http::responses::{json, replayed};
use crate::services::{AppState, PICTURE_FIELD, VenueChange, WriteResult};
use crate::tokens::Caller;
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, StatusCode};
use std::sync::Arc;
use vestibule_api::bodies::about::{
    AboutBody, FactsInput, PictureBody, SellerBody, SellerInput, VenueAboutBody, VenuePatch,
};
use vestibule_api::bodies::settings::{FactsBody, FactsPatch, SellerSettingsBody, VenueSettingsBody};
use vestibule_engine::{EventId, ProfileOf, VenueId, venue_digest};

/// `GET /events/{id}/about`
pub(super) async fn show(State(app): State<Arc<AppState>>, Id(id): Id<EventId>) -> Result<Response, Problem> {
    let cached = app.ctx.cached_event(id).await?;
    let of_event = |name| cached.text(ProfileOf::Event(id), name);
    let of_seller = |name| cached.text(ProfileOf::Organisation(cached.event.organisation), name);
    let number = |name| of_event(name)?.parse().ok();
    let venues = cached.venues().map(|venue| VenueAboutBody {
        venue_id: venue.venue.to_string(),
        name: &venue.name,
        city: &venue.city,
        time_zone: venue.time_zone.as_deref(),
        address: cached.text(ProfileOf::Venue(venue.venue), "address"),
        access: cached.text(ProfileOf::Venue(venue.venue), "access"),
    });
    let body = AboutBody {
        length_minutes: number("lengthMinutes"),
        interval_minutes: number("intervalMinutes"),
        doors_minutes: number("doorsMinutes"),
        age_min: number("ageMin"),
        picture: picture_body(&app, id, of_event),
        venues: venues.collect(),
        seller: SellerBody {
            name: &cached.seller,
            email: of_seller("email"),
            phone: of_seller("phone"),
            returns: of_seller("returns"),
            terms_url: of_seller("termsUrl"),
            imprint_url: of_seller("imprintUrl"),
            privacy_url: of_seller("privacyUrl"),
            accessibility_url: of_seller("accessibilityUrl"),
        },
    };
    json(StatusCode::OK, &body)
}

/// Describes the picture in an event's profile, whose fields `text` looks up.
fn picture_body<'a>(
    app: &AppState,
    id: EventId,
    text: impl Fn(&'static str) -> Option<&'a str>,
) -> Option<PictureBody<'a>> {
    let name = PictureName::parse(text(PICTURE_FIELD)?)?;
    let [small_url, large_url] = ["small", "large"].map(|size| app.ctx.site().url(&name.path(id, size)));
    Some(PictureBody { small_url, large_url, text: text("pictureText") })
}

/// `GET /events/{id}/picture`
pub(super) async fn show_picture(
    State(app): State<Arc<AppState>>,
    Id(id): Id<EventId>,
    caller: Caller,
) -> Result<Response, Problem> {
    let profile = app.catalogue.get_event_profile(app.catalogue.get_own_event(caller, id).await?).await?;
    match picture_body(&app, id, |name| profile.get(name).map(String::as_str)) {
        Some(body) => json(StatusCode::OK, &body),
        None => Ok(StatusCode::NO_CONTENT.into_response()),
    }
}

/// `GET /events/{id}/facts`
pub(super) async fn show_facts(
    State(app): State<Arc<AppState>>,
    Id(id): Id<EventId>,
    caller: Caller,
) -> Result<Response, Problem> {
    let profile = app.catalogue.get_event_profile(app.catalogue.get_own_event(caller, id).await?).await?;
    json(StatusCode::OK, &FactsBody::new(&profile))
}

/// `PATCH /events/{id}/facts`
pub(super) async fn change_facts(
    State(app): State<Arc<AppState>>,
    Id(id): Id<EventId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(patch): Body<FactsPatch>,
) -> Result<Response, Problem> {
    let event = app.catalogue.get_own_event(caller, id).await?;
    let written = app.catalogue.update_event_profile(event, &key, &patch.texts()).await?;
    let body = FactsBody::new(&app.catalogue.get_event_profile(event).await?);
    Ok(replayed(json(StatusCode::OK, &body)?, written.replayed))
}

/// `POST /events/{id}/facts`
pub(super) async fn set_facts(
    State(app): State<Arc<AppState>>,
    Id(id): Id<EventId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<FactsInput>,
) -> Result<Response, Problem> {
    Ok(no_content(
        &app.catalogue
            .update_event_profile(app.catalogue.get_own_event(caller, id).await?, &key, &input.texts())
            .await?,
    ))
}

/// `POST /events/{id}/picture`: the file is the body.
pub(super) async fn set_picture(
    State(app): State<Arc<AppState>>,
    Id(id): Id<EventId>,
    caller: Caller,
    key: IdempotencyKey,
    request: Request,
) -> Result<Response, Problem> {
    let event = app.catalogue.get_own_event(caller, id).await?;
    let file = read_body(request, &app, vestibule_picture::FILE_LEN_MAX).await?;
    Ok(no_content(&app.catalogue.put_picture(event, &key, Some(file)).await?))
}

/// `DELETE /events/{id}/picture`
pub(super) async fn remove_picture(
    State(app): State<Arc<AppState>>,
    Id(id): Id<EventId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> Result<Response, Problem> {
    Ok(no_content(&app.catalogue.put_picture(app.catalogue.get_own_event(caller, id).await?, &key, None).await?))
}

/// `GET /venues/{id}`
pub(super) async fn show_venue(
    State(app): State<Arc<AppState>>,
    Id(id): Id<VenueId>,
    caller: Caller,
) -> Result<Response, Problem> {
    let (venue, profile) = app.catalogue.get_own_venue(caller, id).await?;
    let version = venue_digest(&venue, &profile);
    Ok(with_version(json(StatusCode::OK, &VenueSettingsBody::new(venue, profile))?, version))
}

/// `PATCH /venues/{id}`
pub(super) async fn change_venue(
    State(app): State<Arc<AppState>>,
    Id(id): Id<VenueId>,
    caller: Caller,
    key: IdempotencyKey,
    headers: HeaderMap,
    Body(input): Body<VenuePatch>,
) -> Result<Response, Problem> {
    let (venue, profile) = app.catalogue.get_own_venue(caller, id).await?;
    let expected_digest = expected_version(&headers, venue_digest(&venue, &profile))?;
    let change = VenueChange {
        texts: input.texts(),
        name: input.name,
        city: input.city,
        time_zone: input.time_zone,
        expected_digest,
    };
    Ok(no_content(&app.catalogue.update_venue(caller, id, &key, change).await?))
}

/// `GET /seller`
pub(super) async fn show_seller(State(app): State<Arc<AppState>>, caller: Caller) -> Result<Response, Problem> {
    json(StatusCode::OK, &SellerSettingsBody::new(app.catalogue.get_seller_profile(caller).await?))
}

/// `PATCH /seller`
pub(super) async fn change_seller(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<SellerInput>,
) -> Result<Response, Problem> {
    let organisation = caller.organiser()?.organisation()?;
    Ok(no_content(&app.catalogue.update_seller_profile(caller, organisation, &key, &input.texts()).await?))
}

fn no_content(written: &WriteResult<()>) -> Response {
    replayed(StatusCode::NO_CONTENT.into_response(), written.replayed)
}
