//! API handlers for publishing showtimes and changing their sale settings.

use super::drafts;
use super::events::showtime_of_event;
use super::pagination::Page;
use crate::cache::Showtime;
use crate::common::error::{no_such_event, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::http::etag::{expected_version, with_version};
use crate::http::extract::{Body, DeferredBody, Id, OptionalBody, Query, read_json};
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, Reply, json, public_json, replayed, warn, with_age};
use crate::http::session::OptionalOrganiser;
use crate::services::{
    AppState, DedicatedGroupStatus, Draft, ExpectedDemand, NewShowtime, Precondition, PublishOptions, SaleChange,
    SaleSnapshot, TourChoice,
};
use crate::tokens::Caller;
use axum::extract::State;
use http::{HeaderMap, StatusCode, header};
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::bodies::amend::{CancellationBody, MovedBody};
use vestibule_api::bodies::drafts::PublishInput;
use vestibule_api::bodies::sale::{SaleBody, SaleInput};
use vestibule_api::bodies::settings::{OwnShowtimeBody, OwnShowtimeList, PriceListBody};
use vestibule_api::bodies::showtimes::{
    MadeShowtime, OwnGroupBody, OwnGroupInput, ShowtimeBody, ShowtimeInput, ShowtimeOrDraft, ShowtimeOrDraftInput,
};
use vestibule_api::convert::money::{amounts, price_list};
use vestibule_api::time::Time;
use vestibule_engine::{ShowtimeId, ShowtimeSettings, TourId};

/// With `draft`, the showtime is not put on sale yet, and all fields are optional.
pub(super) async fn create(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    body: DeferredBody<ShowtimeOrDraftInput>,
) -> ApiResult<MadeShowtime> {
    let body = body.read(&app, app.ctx.config.body_len_max).await?;
    if drafts::is_draft(&body) {
        return drafts::create(&app, caller, key, read_json(&body)?).await;
    }
    put_on_sale(&app, caller, &key, read_json(&body)?, None).await
}

pub(super) async fn put_on_sale(
    app: &AppState,
    caller: Caller,
    key: &IdempotencyKey,
    input: ShowtimeInput,
    tour: Option<TourId>,
) -> ApiResult<MadeShowtime> {
    let new = NewShowtime {
        event: input.event_id.parse().map_err(|_| no_such_event())?,
        venue: input.venue_id.parse().map_err(|_| Problem::new(Code::NoSuchVenue, "no such venue"))?,
        starts_at: input.starts_at.into(),
        prices: amounts(input.prices),
        sale: input.sale.into(),
        overlaps: drafts::parse_overlaps(input.alongside.as_deref(), &input.replaces)?,
        crowd: ExpectedDemand { expected_buyers: input.expected_buyers, own_group: input.own_group },
        tour,
    };

    let written = app.sales.put_on_sale(caller, key, new).await?;

    let body = MadeShowtime::new(written.value.showtime, None);
    Ok(replayed(json(StatusCode::CREATED, &body)?, written.replayed))
}

pub(super) async fn list(State(app): State<Arc<AppState>>, caller: Caller, query: Query) -> ApiResult<OwnShowtimeList> {
    let mut page = Page::of(&query);
    let mut all = app.catalogue.list_own_showtimes(caller).await?;
    page.select(&mut all, |(record, _)| record.showtime.to_string());
    let items = all.into_iter().map(|(it, title)| OwnShowtimeBody {
        event_id: it.event.into(),
        title,
        showtime: showtime_of_event(&it),
    });
    page.respond(&OwnShowtimeList { items: items.collect(), next_cursor: None })
}

/// A draft is visible only to its organisation, and only the organisation gets an `ETag`: it does
/// not cover the queue's state, so shared caches must not validate with it.
pub(super) async fn show(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    OptionalOrganiser(asked_by): OptionalOrganiser,
) -> ApiResult<ShowtimeOrDraft> {
    if let Some(caller) = asked_by
        && let Ok((snapshot, version)) = Box::pin(SaleSnapshot::current(&app.sales, caller, id)).await
    {
        let body = ShowtimeOrDraft::Showtime(showtime_body(&snapshot));
        return Ok(with_version(json(StatusCode::OK, &body)?, version));
    }
    match (showtime_response(&app, id).await, asked_by) {
        (Err(problem), Some(caller)) if problem.code().is_absence() => {
            let draft = app.sales.get_own_draft(caller, id).await?;
            let body = ShowtimeOrDraft::Draft(drafts::draft_body(&app, &draft).await?);
            Ok(with_version(json(StatusCode::OK, &body)?, draft.version))
        }
        (answer, _) => answer,
    }
}

/// Responds with a published showtime from the cache.
async fn showtime_response(app: &AppState, id: ShowtimeId) -> ApiResult<ShowtimeOrDraft> {
    let (snapshot, status) = SaleSnapshot::cached(&app.sales, id).await?;
    let response = public_json(&ShowtimeOrDraft::Showtime(showtime_body(&snapshot)))?;
    Ok(with_age(response, &status))
}

/// Responds with a published showtime of the caller's organisation, and its `ETag`.
pub(super) async fn versioned_response(app: &AppState, caller: Caller, id: ShowtimeId) -> ApiResult<ShowtimeBody> {
    let (snapshot, version) = SaleSnapshot::current(&app.sales, caller, id).await?;
    Ok(with_version(json(StatusCode::OK, &showtime_body(&snapshot))?, version))
}

/// Adds a `Vestibule-Warning` header for each conflict in a published showtime's timetable. The change has been made by
/// then, so a failed check does not fail the request.
pub(super) async fn with_timetable_warnings<T>(app: &AppState, id: ShowtimeId, mut response: Reply<T>) -> Reply<T> {
    match Box::pin(app.timetables.timetable_warnings(id)).await {
        Ok(warnings) => warnings.iter().for_each(|warning| warn(&mut response, warning)),
        Err(error) if error.is_not_found() => {}
        Err(_) => warn(&mut response, "the timetable could not be checked"),
    }
    response
}

/// The condition that `If-Match` sets on a change to a published showtime.
pub(super) async fn precondition(
    app: &AppState,
    caller: Caller,
    id: ShowtimeId,
    headers: &HeaderMap,
) -> Result<Option<Precondition>, Problem> {
    if !headers.contains_key(header::IF_MATCH) {
        return Ok(None);
    }
    let (_, current) = SaleSnapshot::current(&app.sales, caller, id).await?;
    Ok(expected_version(headers, current)?.map(|expected| Precondition { expected, current }))
}

fn showtime_body(SaleSnapshot { showtime, schedule: billing, terms, view }: &SaleSnapshot) -> ShowtimeBody {
    let id = showtime.id();
    let info = &showtime.info;
    ShowtimeBody {
        showtime_id: id.into(),
        event_id: info.event.into(),
        venue_id: info.venue.into(),
        organisation_id: info.organisation.into(),
        seat_map_version: info.seat_map_version,
        starts_at: Time::from(billing.starts_at),
        prices: price_list(&showtime.layout.map, &view.settings.prices),
        sale: sale_body(showtime, &view.settings),
        state: view.state.into(),
        seats: showtime.layout.seat_count(),
        group: showtime.group().0,
        moved: billing.moved.clone().map(|it| MovedBody {
            from: Time::from(it.from),
            at: Time::from(it.at),
            reason: it.reason,
        }),
        cancellation: terms
            .cancellation
            .clone()
            .map(|it| CancellationBody { at: Time::from(it.at), reason: it.reason }),
    }
}

pub(super) async fn show_prices(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<PriceListBody> {
    let (SaleSnapshot { showtime, view, .. }, version) = SaleSnapshot::current(&app.sales, caller, id).await?;
    let body = PriceListBody { prices: price_list(&showtime.layout.map, &view.settings.prices) };
    Ok(with_version(json(StatusCode::OK, &body)?, version))
}

pub(super) async fn show_sale(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<SaleBody> {
    if id.is_round() {
        let view = app.sales.get_settings(caller, id).await?;
        return json(StatusCode::OK, &SaleBody::new(&view.settings.sale(), None));
    }
    let (body, version) = match SaleSnapshot::current(&app.sales, caller, id).await {
        Err(error) if error.is_not_found() => {
            let draft = app.sales.get_own_draft(caller, id).await?;
            (drafts::sale_body(&draft.outline), draft.version)
        }
        found => found.map(|(snapshot, version)| (sale_body(&snapshot.showtime, &snapshot.view.settings), version))?,
    };
    Ok(with_version(json(StatusCode::OK, &body)?, version))
}

pub(super) async fn update_sale(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    headers: HeaderMap,
    Body(input): Body<SaleInput>,
) -> ApiResult<SaleBody> {
    let change = SaleChange::from(input.clone());
    change.check()?;
    if id.is_round() {
        if headers.contains_key(header::IF_MATCH) {
            return Err(out_of_bounds("If-Match", "a round's settings have no ETag").into());
        }
        let written = app.tours.update_round(caller, id, &key, change).await?;
        return Ok(replayed(json(StatusCode::OK, &SaleBody::new(&written.value, None))?, written.replayed));
    }
    let showtime = match app.ctx.get_own_showtime(caller, id).await {
        Err(error) if error.is_not_found() => {
            let draft = app.sales.get_own_draft(caller, id).await?;
            return drafts::update_sale(&app, caller, key, &headers, draft, change).await;
        }
        found => found?.1,
    };
    let precondition = precondition(&app, caller, id, &headers).await?;
    let written = app.sales.update_sale_settings(caller, id, &key, &input, precondition).await?;
    let body = sale_body(&showtime, &written.value.settings);
    let mut response = replayed(json(StatusCode::OK, &body)?, written.replayed);
    if input.opens_at.is_some() || input.closes_at.is_some() {
        response = with_timetable_warnings(&app, id, response).await;
    }
    // The response has no `ETag` if somebody else has changed the settings already.
    Ok(match SaleSnapshot::current(&app.sales, caller, id).await {
        Ok((now, version)) if sale_body(&showtime, &now.view.settings) == body => with_version(response, version),
        _ => response,
    })
}

fn sale_body(showtime: &Showtime, settings: &ShowtimeSettings) -> SaleBody {
    SaleBody::of_showtime(settings, !showtime.layout.accessible.is_empty())
}

/// `If-Match` guards against a change since the draft was read.
pub(super) async fn publish(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    headers: HeaderMap,
    OptionalBody(input): OptionalBody<PublishInput>,
) -> ApiResult<ShowtimeBody> {
    let named = drafts::parse_overlaps(input.alongside.as_deref(), &input.replaces)?;
    // A published showtime has no draft version to compare.
    let draft = app.sales.get_own_draft(caller, id).await.ok();
    let seen = draft.as_ref().map(|draft| expected_version(&headers, draft.version)).transpose()?;
    // If the opening time was already past when the draft was saved, the organiser intends to open immediately.
    let is_meant = |draft: &Draft| draft.outline.sale.opens_at.is_some_and(|at| at <= draft.changed_at);
    let answers = PublishOptions {
        opens_now: input.open_now || draft.as_ref().is_some_and(is_meant),
        overlaps: named,
        offers_transfers: false,
        is_presale: false,
        general_sale_at: None,
        shared_code: None,
        tour: TourChoice::AsOriginal,
    };
    let written = app.sales.publish_draft(caller, &key, id, seen.flatten(), &answers).await?;
    let (snapshot, _) = SaleSnapshot::cached(&app.sales, written.value).await?;
    let response = replayed(json(StatusCode::OK, &showtime_body(&snapshot))?, written.replayed);
    Ok(with_timetable_warnings(&app, written.value, response).await)
}

pub(super) async fn get_dedicated_group(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<OwnGroupBody> {
    group_response(app.sales.get_dedicated_group(caller, id).await?)
}

pub(super) async fn set_dedicated_group(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(OwnGroupInput { own }): Body<OwnGroupInput>,
) -> ApiResult<OwnGroupBody> {
    group_response(app.sales.set_dedicated_group(caller, id, &key, own).await?)
}

fn group_response(
    DedicatedGroupStatus { showtime, until, others, .. }: DedicatedGroupStatus,
) -> ApiResult<OwnGroupBody> {
    let showtime_id = showtime.into();
    let group = showtime.group().0;
    json(
        StatusCode::OK,
        &OwnGroupBody { showtime_id, group, own: until.is_some(), until: until.map(Time::from), others },
    )
}
