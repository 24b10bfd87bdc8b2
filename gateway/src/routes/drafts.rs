//! Drafts: `POST /showtimes` with `draft`, and the calls that change one.

use super::pagination::paginate;
use crate::common::error::{no_such_event, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::http::etag::{expected_version, with_version};
use crate::http::extract::{Body, Id, NoBody, Query};
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, json, no_content, replayed};
use crate::services::{
    AppState, Draft, DraftChange, ExpectedDemand, Outline, OverlapResolution, PublishBlocker, SaleChange, WeeklyRule,
    WriteResult, default_sale,
};
use crate::tokens::Caller;
use axum::extract::State;
use http::{HeaderMap, StatusCode};
use jiff::civil::Weekday;
use serde::Deserialize;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::bodies::drafts::{CopyInput, DraftBody, DraftInput, DraftList, MissingBody, Times};
use vestibule_api::bodies::runs::RepeatInput;
use vestibule_api::bodies::sale::SaleBody;
use vestibule_api::bodies::showtimes::MadeShowtime;
use vestibule_api::convert::money::amounts;
use vestibule_api::ids;
use vestibule_api::time::Time;
use vestibule_engine::{EventId, ShowtimeId, Timestamp};

/// Whether the body of `POST /showtimes` asks for a draft.
pub(super) fn is_draft(body: &[u8]) -> bool {
    #[derive(Deserialize)]
    struct DraftFlag {
        #[serde(default)]
        draft: bool,
    }
    serde_json::from_slice::<DraftFlag>(body).is_ok_and(|asked| asked.draft)
}

/// Parses the input into a draft change and, if given, the existing event to add the showtime to.
fn parse_input(input: DraftInput) -> Result<(DraftChange, Option<EventId>), Problem> {
    let no_such_venue = |_| Problem::new(Code::NoSuchVenue, "no such venue");
    let event = input.event_id.map(|id| id.parse().map_err(|_| no_such_event())).transpose()?;
    let change = DraftChange {
        event: input.event.map(Into::into),
        venue: input.venue_id.map(|id| id.parse().map_err(no_such_venue)).transpose()?,
        dates: input.starts_at.map(Times::into_list),
        prices: input.prices.map(amounts),
        sale: input.sale.into(),
        crowd: ExpectedDemand { expected_buyers: input.expected_buyers, own_group: input.own_group },
    };
    Ok((change, event))
}

/// `POST /showtimes` of a draft.
pub(super) async fn create(
    app: &AppState,
    caller: Caller,
    key: IdempotencyKey,
    input: DraftInput,
) -> ApiResult<MadeShowtime> {
    let (change, event) = parse_input(input)?;
    let mut outline = Outline { sale: default_sale(), has_pace: true, ..Outline::default() };
    app.sales.apply_draft_change(caller, &mut outline, change).await?;
    let written = app.sales.create_draft(caller, &key, event, &outline).await?;
    Ok(replayed(json(StatusCode::CREATED, &MadeShowtime::new(written.value, Some(true)))?, written.replayed))
}

/// `If-Match` guards against a change since the draft was read.
pub(super) async fn change(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    headers: HeaderMap,
    Body(input): Body<DraftInput>,
) -> ApiResult<DraftBody> {
    let (change, event) = parse_input(input)?;
    let draft = app.sales.get_unpublished_draft(caller, id).await?;
    let written = save(&app, caller, &key, &headers, &draft, event, change).await?;
    Ok(replayed(draft_response(&app, &app.sales.get_own_draft(caller, id).await?).await?, written.replayed))
}

pub(super) async fn repeat(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<RepeatInput>,
) -> ApiResult<DraftBody> {
    let last_day =
        input.last_day.parse().map_err(|_| out_of_bounds("lastDay", "expected a date such as 2027-04-03"))?;
    let mut rule = WeeklyRule { by_time: BTreeMap::new(), otherwise: None, last_day };
    if !input.weekdays.is_empty() || input.times.is_empty() {
        rule.otherwise = Some(parse_weekdays("weekdays", &input.weekdays)?);
    }
    for it in &input.times {
        let time = it.time.parse().map_err(|_| out_of_bounds("times", "expected a time such as 19:30"))?;
        rule.by_time.entry(time).or_default().extend(parse_weekdays("times", &it.weekdays)?);
    }
    app.timetables.repeat_dates(caller, id, &key, &rule).await?;
    draft_response(&app, &app.sales.get_own_draft(caller, id).await?).await
}

fn parse_weekdays(field: &'static str, numbers: &[u8]) -> Result<Vec<Weekday>, Problem> {
    let parse = |&number: &u8| Weekday::from_monday_one_offset(i8::try_from(number).ok()?).ok();
    let days = numbers.iter().map(parse).collect::<Option<Vec<_>>>().filter(|days| !days.is_empty());
    days.ok_or_else(|| out_of_bounds(field, "expected days from 1 for Monday to 7 for Sunday").into())
}

/// Saves a change. If `If-Match` refuses it, the response shows the draft as it is now.
async fn save(
    app: &AppState,
    caller: Caller,
    key: &IdempotencyKey,
    headers: &HeaderMap,
    draft: &Draft,
    event: Option<EventId>,
    change: DraftChange,
) -> Result<WriteResult<ShowtimeId>, Problem> {
    let expected = expected_version(headers, draft.version)?;
    match app.sales.change_draft(caller, key, draft.id, expected, event, change).await {
        Err(error) if error.code() == Code::VersionMismatch => {
            let now = app.sales.get_own_draft(caller, draft.id).await?;
            Err(Problem::from(error)
                .with("current", serde_json::to_value(draft_body(app, &now).await?).map_err(Problem::internal)?))
        }
        written => Ok(written?),
    }
}

/// `PATCH /showtimes/{id}/sale` of a draft.
pub(super) async fn update_sale(
    app: &AppState,
    caller: Caller,
    key: IdempotencyKey,
    headers: &HeaderMap,
    draft: Draft,
    change: SaleChange,
) -> ApiResult<SaleBody> {
    let change = DraftChange { sale: change, ..DraftChange::default() };
    let written = save(app, caller, &key, headers, &draft, None, change).await?;
    let outline = app.sales.get_own_draft(caller, draft.id).await?.outline;
    Ok(replayed(json(StatusCode::OK, &sale_body(&outline))?, written.replayed))
}

/// Parses the ids of the overlapping showtimes listed in `alongside` and `replaces`.
pub(super) fn parse_overlaps(
    alongside: Option<&[ids::ShowtimeId]>,
    replaces: &[ids::ShowtimeId],
) -> Result<Option<OverlapResolution>, Problem> {
    if alongside.is_none() && replaces.is_empty() {
        return Ok(None);
    }
    let read = |field: &str, texts: &[ids::ShowtimeId]| {
        let absent = || Problem::new(Code::NoSuchShowtime, "there is no such showtime").with("field", field);
        texts.iter().map(|id| id.parse().map_err(|_| absent())).collect::<Result<Vec<_>, _>>()
    };
    let alongside = read("alongside", alongside.unwrap_or_default())?;
    Ok(Some(OverlapResolution { alongside, replaces: read("replaces", replaces)? }))
}

pub(super) async fn discard(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<()> {
    let written = app.sales.delete_draft(caller, &key, id).await?;
    Ok(replayed(no_content(), written.replayed))
}

/// Makes a draft from a draft or a showtime, for other times.
pub(super) async fn copy(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<CopyInput>,
) -> ApiResult<MadeShowtime> {
    let written = app.sales.copy_sale(caller, &key, id, input.starts_at.into_list()).await?;
    Ok(replayed(json(StatusCode::CREATED, &MadeShowtime::new(written.value, Some(true)))?, written.replayed))
}

/// The drafts of the caller's organisation, most recently changed first.
pub(super) async fn list(State(app): State<Arc<AppState>>, caller: Caller, query: Query) -> ApiResult<DraftList> {
    let drafts = app.sales.list_drafts(caller.organiser()?.organisation()?).await?;
    let read = |text: &str| {
        let (changed_at, id) = text.split_once('.')?;
        Some((Reverse(Timestamp(changed_at.parse().ok()?)), id.parse::<ShowtimeId>().ok()?))
    };
    let (drafts, next) = paginate(drafts, &query, read, |draft| (Reverse(draft.changed_at), draft.id))?;
    let mut items = Vec::with_capacity(drafts.len());
    for draft in &drafts {
        items.push(draft_body(&app, draft).await?);
    }
    let next_cursor = next.map(|(Reverse(changed_at), id)| format!("{}.{id}", changed_at.0));
    json(StatusCode::OK, &DraftList { items, next_cursor })
}

/// Responds with a draft and its `ETag`.
async fn draft_response(app: &AppState, draft: &Draft) -> ApiResult<DraftBody> {
    Ok(with_version(json(StatusCode::OK, &draft_body(app, draft).await?)?, draft.version))
}

pub(super) fn sale_body(outline: &Outline) -> SaleBody {
    SaleBody::new(&outline.sale, outline.accessible.and_then(|accessible| accessible.hours))
        .limited_by_address(!outline.ignores_addresses)
}

pub(super) async fn draft_body(app: &AppState, draft: &Draft) -> Result<DraftBody, Problem> {
    let outline = &draft.outline;
    let layout = app.sales.draft_layout(outline).await?;
    let gaps = outline.publish_blockers(draft.event.is_none(), layout.as_deref(), app.ctx.clock.now());
    let missing = gaps.iter().map(|gap: &PublishBlocker| MissingBody { field: gap.field(), detail: gap.detail() });
    let dates: Vec<Time> = outline.dates.iter().map(|&date| Time::from(date)).collect();
    Ok(DraftBody {
        showtime_id: draft.id.into(),
        draft: true,
        event_id: draft.event.map(Into::into),
        event: draft.event.is_none().then(|| outline.event.clone().into()),
        venue_id: outline.venue.map(Into::into),
        organisation_id: draft.organisation.into(),
        starts_at: dates.first().copied(),
        dates,
        prices: outline.prices.iter().map(|(name, &price)| (name.clone(), price.into())).collect(),
        sale: sale_body(outline),
        seats: layout.map(|layout| layout.seat_count()),
        missing: missing.collect(),
        changed_at: Time::from(draft.changed_at),
        version: draft.version,
        expected_buyers: outline.crowd.expected_buyers,
        own_group: outline.crowd.is_hot(),
        group: draft.id.group().0,
    })
}
