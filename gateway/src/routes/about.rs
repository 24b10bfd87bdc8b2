//! API handlers for public information about an event, its venues and its seller.

use crate::cache::PictureName;
use crate::common::idempotency::IdempotencyKey;
use crate::http::body::read_body;
use crate::http::etag::{expected_version, with_version};
use crate::http::extract::{Body, Id, NoBody};
use crate::http::responses::{ApiResult, Reply, json, no_content, replayed};
use crate::services::{AppState, PICTURE_FIELD, ProfilePatch, VenueChange, WriteResult};
use crate::tokens::Caller;
use axum::extract::{Request, State};
use axum::response::IntoResponse;
use http::{HeaderMap, StatusCode};
use std::sync::Arc;
use vestibule_api::bodies::about::{
    AboutBody, FactsInput, PictureBody, SellerBody, SellerInput, VenueAboutBody, VenuePatch,
};
use vestibule_api::bodies::settings::{FactsBody, FactsPatch, SellerSettingsBody, VenueSettingsBody};
use vestibule_engine::{EventId, ProfileOf, VenueId, venue_digest};

pub(super) async fn show(State(app): State<Arc<AppState>>, Id(id): Id<EventId>) -> ApiResult<AboutBody> {
    let cached = app.ctx.cached_event(id).await?;
    let of_event = |name| cached.text(ProfileOf::Event(id), name);
    let of_seller = |name| cached.text(ProfileOf::Organisation(cached.event.organisation), name).map(str::to_owned);
    let number = |name| of_event(name)?.parse().ok();
    let venues = cached.venues().map(|venue| VenueAboutBody {
        venue_id: venue.venue.into(),
        name: venue.name.clone(),
        city: venue.city.clone(),
        time_zone: venue.time_zone.clone(),
        address: cached.text(ProfileOf::Venue(venue.venue), "address").map(str::to_owned),
        access: cached.text(ProfileOf::Venue(venue.venue), "access").map(str::to_owned),
    });
    let body = AboutBody {
        length_minutes: number("lengthMinutes"),
        interval_minutes: number("intervalMinutes"),
        doors_minutes: number("doorsMinutes"),
        age_min: number("ageMin"),
        picture: picture_body(&app, id, of_event),
        venues: venues.collect(),
        seller: SellerBody {
            name: cached.seller.clone(),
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
) -> Option<PictureBody> {
    let name = PictureName::parse(text(PICTURE_FIELD)?)?;
    let [small_url, large_url] = ["small", "large"].map(|size| app.ctx.site().url(&name.path(id, size)));
    Some(PictureBody { small_url, large_url, text: text("pictureText").map(str::to_owned) })
}

pub(super) async fn show_picture(
    State(app): State<Arc<AppState>>,
    Id(id): Id<EventId>,
    caller: Caller,
) -> ApiResult<Option<PictureBody>> {
    let profile = app.catalogue.get_event_profile(app.catalogue.get_own_event(caller, id).await?).await?;
    match picture_body(&app, id, |name| profile.get(name).map(String::as_str)) {
        None => Ok(Reply::encoded(StatusCode::NO_CONTENT.into_response())),
        picture => json(StatusCode::OK, &picture),
    }
}

pub(super) async fn show_facts(
    State(app): State<Arc<AppState>>,
    Id(id): Id<EventId>,
    caller: Caller,
) -> ApiResult<FactsBody> {
    let profile = app.catalogue.get_event_profile(app.catalogue.get_own_event(caller, id).await?).await?;
    json(StatusCode::OK, &FactsBody::new(&profile))
}

pub(super) async fn change_facts(
    State(app): State<Arc<AppState>>,
    Id(id): Id<EventId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(patch): Body<FactsPatch>,
) -> ApiResult<FactsBody> {
    let event = app.catalogue.get_own_event(caller, id).await?;
    let written = app.catalogue.update_event_profile(event, &key, &ProfilePatch::new(patch.texts())).await?;
    let body = FactsBody::new(&app.catalogue.get_event_profile(event).await?);
    Ok(replayed(json(StatusCode::OK, &body)?, written.replayed))
}

pub(super) async fn set_facts(
    State(app): State<Arc<AppState>>,
    Id(id): Id<EventId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<FactsInput>,
) -> ApiResult<()> {
    Ok(empty_response(
        &app.catalogue
            .update_event_profile(
                app.catalogue.get_own_event(caller, id).await?,
                &key,
                &ProfilePatch::new(input.texts()),
            )
            .await?,
    ))
}

/// The file is the body.
pub(super) async fn set_picture(
    State(app): State<Arc<AppState>>,
    Id(id): Id<EventId>,
    caller: Caller,
    key: IdempotencyKey,
    request: Request,
) -> ApiResult<()> {
    let event = app.catalogue.get_own_event(caller, id).await?;
    let file = read_body(request, &app, vestibule_picture::FILE_LEN_MAX).await?;
    Ok(empty_response(&app.catalogue.put_picture(event, &key, Some(file)).await?))
}

pub(super) async fn remove_picture(
    State(app): State<Arc<AppState>>,
    Id(id): Id<EventId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<()> {
    Ok(empty_response(&app.catalogue.put_picture(app.catalogue.get_own_event(caller, id).await?, &key, None).await?))
}

pub(super) async fn show_venue(
    State(app): State<Arc<AppState>>,
    Id(id): Id<VenueId>,
    caller: Caller,
) -> ApiResult<VenueSettingsBody> {
    let (venue, profile) = app.catalogue.get_own_venue(caller, id).await?;
    let version = venue_digest(&venue, &profile);
    Ok(with_version(json(StatusCode::OK, &VenueSettingsBody::new(venue, profile))?, version))
}

pub(super) async fn change_venue(
    State(app): State<Arc<AppState>>,
    Id(id): Id<VenueId>,
    caller: Caller,
    key: IdempotencyKey,
    headers: HeaderMap,
    Body(input): Body<VenuePatch>,
) -> ApiResult<()> {
    let (venue, profile) = app.catalogue.get_own_venue(caller, id).await?;
    let expected_digest = expected_version(&headers, venue_digest(&venue, &profile))?;
    let change = VenueChange {
        texts: input.texts(),
        name: input.name,
        city: input.city,
        time_zone: input.time_zone,
        expected_digest,
    };
    Ok(empty_response(&app.catalogue.update_venue(caller, id, &key, change).await?))
}

pub(super) async fn show_seller(State(app): State<Arc<AppState>>, caller: Caller) -> ApiResult<SellerSettingsBody> {
    json(StatusCode::OK, &SellerSettingsBody::new(app.catalogue.get_seller_profile(caller).await?))
}

pub(super) async fn change_seller(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<SellerInput>,
) -> ApiResult<()> {
    let organisation = caller.organiser()?.organisation()?;
    Ok(empty_response(
        &app.catalogue.update_seller_profile(caller, organisation, &key, &ProfilePatch::new(input.texts())).await?,
    ))
}

fn empty_response(written: &WriteResult<()>) -> Reply<()> {
    replayed(no_content(), written.replayed)
}
