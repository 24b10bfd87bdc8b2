//! What buyers are told of an event, its venues and its seller.

use crate::services::{Desk, Done, PICTURE, VenueChange};
use crate::common::idempotency::IdempotencyKey;
use crate::http::responses::{json, replayed};
use crate::http::extract::{Body, Id, NoBody, read_body};
use crate::http::problem::Problem;
use crate::cache::PictureName;
use crate::tokens::Caller;
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::about::{
    AboutBody, FactsInput, PictureBody, SellerBody, SellerInput, VenueAboutBody, VenuePatch,
};
use vestibule_engine::{EventId, ProfileOf, VenueId};

/// `GET /events/{id}/about`
pub(super) async fn show(State(desk): State<Arc<Desk>>, Id(id): Id<EventId>) -> Result<Response, Problem> {
    let bill = desk.on_the_bill(id).await?;
    let of_event = |name| bill.text(ProfileOf::Event(id), name);
    let of_seller = |name| bill.text(ProfileOf::Organisation(bill.event.organisation), name);
    let number = |name| of_event(name)?.parse().ok();
    let url = |name: PictureName, size| desk.site().url(&name.path(id, size));
    let picture = of_event(PICTURE).and_then(PictureName::parse);
    let venues = bill.venues().map(|venue| VenueAboutBody {
        venue_id: venue.venue.to_string(),
        name: &venue.name,
        city: &venue.city,
        time_zone: venue.time_zone.as_deref(),
        address: bill.text(ProfileOf::Venue(venue.venue), "address"),
        access: bill.text(ProfileOf::Venue(venue.venue), "access"),
    });
    let body = AboutBody {
        length_minutes: number("lengthMinutes"),
        interval_minutes: number("intervalMinutes"),
        doors_minutes: number("doorsMinutes"),
        age_min: number("ageMin"),
        picture: picture.map(|name| PictureBody {
            small_url: url(name, "small"),
            large_url: url(name, "large"),
            text: of_event("pictureText"),
        }),
        venues: venues.collect(),
        seller: SellerBody {
            name: &bill.seller,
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

/// `POST /events/{id}/facts`
pub(super) async fn set_facts(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<EventId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<FactsInput>,
) -> Result<Response, Problem> {
    Ok(nothing(&desk.change_facts(desk.own_event(caller, id).await?, &key, &input.texts()).await?))
}

/// `POST /events/{id}/picture`: the file is the body.
pub(super) async fn set_picture(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<EventId>,
    caller: Caller,
    key: IdempotencyKey,
    request: Request,
) -> Result<Response, Problem> {
    let event = desk.own_event(caller, id).await?;
    let file = read_body(request, &desk, vestibule_picture::FILE_LEN_MAX).await?;
    Ok(nothing(&desk.put_picture(event, &key, Some(file)).await?))
}

/// `DELETE /events/{id}/picture`
pub(super) async fn remove_picture(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<EventId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> Result<Response, Problem> {
    Ok(nothing(&desk.put_picture(desk.own_event(caller, id).await?, &key, None).await?))
}

/// `PATCH /venues/{id}`
pub(super) async fn change_venue(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<VenueId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<VenuePatch>,
) -> Result<Response, Problem> {
    let change = VenueChange { texts: input.texts(), name: input.name, city: input.city, time_zone: input.time_zone };
    Ok(nothing(&desk.change_venue(caller, id, &key, change).await?))
}

/// `PATCH /seller`
pub(super) async fn change_seller(
    State(desk): State<Arc<Desk>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<SellerInput>,
) -> Result<Response, Problem> {
    let house = caller.organiser()?.organisation()?;
    Ok(nothing(&desk.change_seller(caller, house, &key, &input.texts()).await?))
}

fn nothing(done: &Done<()>) -> Response {
    replayed(StatusCode::NO_CONTENT.into_response(), done.replayed)
}
