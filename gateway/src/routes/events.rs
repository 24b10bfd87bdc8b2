//! API handlers for the event catalogue.

use crate::cache::{DateOptions, EventsFound};
use crate::common::idempotency::IdempotencyKey;
use crate::common::shared_body::SharedBody;
use crate::http::cache_control;
use crate::http::etag::{expected_version, with_version};
use crate::http::extract::{Body, Id, NoBody, Query};
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, Reply, json, no_content, replayed};
use crate::http::session::OptionalOrganiser;
use crate::services::{AppState, EventChange};
use crate::tokens::Caller;
use axum::extract::State;
use http::{HeaderMap, HeaderValue, StatusCode, header};
use std::sync::Arc;
use vestibule_api::bodies::catalogue::{
    EventBody, EventInput, EventList, EventPatch, EventWithShowtimes, MadeEvent, ShowtimeOfEvent,
};
use vestibule_api::convert::time::{day_begins, day_ends};
use vestibule_api::media::Media;
use vestibule_api::time::Time;
use vestibule_engine::{EventFilter, EventId, OrganisationId, ShowtimeRecord};

pub(super) async fn create(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<EventInput>,
) -> ApiResult<MadeEvent> {
    let written = app.catalogue.create_event(caller, &key, input.into()).await?;
    let (event, version) = written.value;
    let body = MadeEvent { event_id: event.into(), version };
    Ok(replayed(with_version(json(StatusCode::CREATED, &body)?, version), written.replayed))
}

/// `If-Match` guards against a change since the event was read.
pub(super) async fn update(
    State(app): State<Arc<AppState>>,
    Id(id): Id<EventId>,
    caller: Caller,
    key: IdempotencyKey,
    headers: HeaderMap,
    Body(patch): Body<EventPatch>,
) -> ApiResult<EventBody> {
    let event = app.catalogue.get_own_event(caller, id).await?;
    let expected = expected_version(&headers, event.version)?;
    let EventPatch { title, description, category, city, performers } = patch;
    let written = app
        .catalogue
        .update_event(event, &key, expected, EventChange { title, description, category, city, performers })
        .await?;
    let response = json(StatusCode::OK, &EventBody::new(&written.value))?;
    Ok(replayed(with_version(response, written.value.version), written.replayed))
}

pub(super) async fn delete(
    State(app): State<Arc<AppState>>,
    Id(id): Id<EventId>,
    caller: Caller,
    key: IdempotencyKey,
    headers: HeaderMap,
    _: NoBody,
) -> ApiResult<()> {
    let event = app.catalogue.get_own_event(caller, id).await?;
    let expected = expected_version(&headers, event.version)?;
    let written = app.catalogue.delete_event(event, &key, expected).await?;
    Ok(replayed(no_content(), written.replayed))
}

pub(super) async fn list(State(app): State<Arc<AppState>>, query: Query, headers: HeaderMap) -> ApiResult<EventList> {
    search(&app, None, query, headers).await
}

pub(super) async fn list_own(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    query: Query,
    headers: HeaderMap,
) -> ApiResult<EventList> {
    search(&app, Some(caller.organiser()?.organisation()?), query, headers).await
}

async fn search(
    app: &AppState,
    organisation: Option<OrganisationId>,
    query: Query,
    headers: HeaderMap,
) -> ApiResult<EventList> {
    let limit = query.parsed("limit")?.unwrap_or(50);
    let text = |name: &str| query.text(name).filter(|text| !text.trim().is_empty()).map(str::to_owned);
    let filter = EventFilter {
        organisation,
        text: text("q"),
        city: text("city"),
        category: text("category"),
        from: query.time("from", day_begins)?,
        to: query.time("to", day_ends)?,
        after: query.parsed("cursor")?,
        limit,
    };
    let next_after = match query.text("order") {
        None | Some("made") => None,
        Some("next") => Some(app.ctx.clock.now()),
        Some(_) => return Err(Problem::malformed("order: expected made or next").with("field", "order")),
    };
    let calendar = DateOptions::new([query.text("from"), query.text("to")], next_after);
    let EventsFound { events, json, next, age } = app.ctx.list_events_by_calendar(filter, calendar).await?;
    let body = match json.get() {
        Some(body) => body,
        None => {
            let items = events.iter().map(EventBody::new).collect();
            let list = serde_json::to_vec(&EventList { items, next_cursor: next.map(|next| next.to_string()) });
            let body = SharedBody::new(list.map_err(Problem::internal)?);
            json.get_or_init(|| body)
        }
    };
    let mut response = body.respond(&headers, &app.ctx.blocking_pool, Media::Json, cache_control::PRIVATE).await?;
    if age.as_secs() > 0 {
        response.headers_mut().insert(header::AGE, HeaderValue::from(age.as_secs()));
    }
    Ok(Reply::encoded(response))
}

/// An event with its showtimes.
pub(super) async fn show(
    State(app): State<Arc<AppState>>,
    Id(id): Id<EventId>,
    OptionalOrganiser(asked_by): OptionalOrganiser,
) -> ApiResult<EventWithShowtimes> {
    let (event, showtimes) = app.catalogue.get_event(id, asked_by).await?;
    let showtimes = showtimes.iter().map(showtime_of_event);
    let body = EventWithShowtimes { event: EventBody::new(&event), showtimes: showtimes.collect() };
    Ok(with_version(json(StatusCode::OK, &body)?, event.version))
}

pub(super) fn showtime_of_event(showtime: &ShowtimeRecord) -> ShowtimeOfEvent {
    ShowtimeOfEvent {
        showtime_id: showtime.showtime.into(),
        venue_id: showtime.venue.into(),
        starts_at: Time::from(showtime.starts_at),
        opens_at: showtime.sale.opens_at.map(Time::from),
        state: showtime.state.into(),
    }
}
