//! API handlers for the review of a tour, and for its exclusions.

use super::support::{participant_list, show_person};
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, ExclusionParam, Id, NoBody, Query};
use crate::http::responses::{ApiResult, json, replayed};
use crate::services::{
    AppState, ExclusionPreview, ExclusionRequest, Selection, SignalGroup, format_signal, parse_signal_filter,
    parse_signal_kind,
};
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::exclusions::{
    ExclusionBody, ExclusionInput, ExclusionList, ExclusionNoticeBody, ExclusionPreviewBody, ExclusionTargetInput,
    ReadmissionInput, SignalFilterInput, SignalGroupBody, SignalGroupList,
};
use vestibule_api::bodies::support::{ParticipantBody, ParticipantList};
use vestibule_engine::{Millis, REFUND_DELAY_DEFAULT, Refusal, SignalFilter, SignalKind, TourId, UserId};

fn parse_group(input: &SignalFilterInput) -> Result<SignalFilter, ServiceError> {
    let fields = [
        ("network", input.network.as_deref()),
        ("mailDomain", input.mail_domain.as_deref()),
        ("card", input.card.as_deref()),
        ("label", input.label.as_deref()),
    ];
    // Ignoring an empty value would widen the group.
    if let Some((name, _)) = fields.iter().find(|(_, value)| *value == Some("")) {
        return Err(out_of_bounds(name, "expected the value of a group, or no field"));
    }
    parse_signal_filter(|name| fields.iter().find(|(field, _)| *field == name)?.1)
}

fn parse_target(target: ExclusionTargetInput) -> Result<Selection, ServiceError> {
    match target.group {
        Some(group) if target.people.is_empty() => parse_group(&group).map(Selection::Group),
        Some(_) => Err(out_of_bounds("people", "expected either group or people, not both")),
        None => Ok(Selection::People(target.people)),
    }
}

fn group_body(by: SignalKind, group: &SignalGroup) -> SignalGroupBody {
    SignalGroupBody {
        value: format_signal(by, group.value),
        name: group.name.clone(),
        places: group.places,
        orders: group.orders,
        tickets: group.tickets,
        cards: group.cards,
    }
}

pub(super) async fn list_groups(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    caller: Caller,
    query: Query,
) -> ApiResult<SignalGroupList> {
    let by = query.text("by").map_or(Ok(SignalKind::Network), parse_signal_kind)?;
    let filter = parse_signal_filter(|name| query.text(name))?;
    let found = app.review.list_groups(caller, tour, by, filter).await?;
    let items = found.groups.iter().map(|group| group_body(by, group)).collect();
    json(StatusCode::OK, &SignalGroupList { by: by.into(), counted_at: found.counted_at.into(), items })
}

pub(super) async fn list_members(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    caller: Caller,
    query: Query,
) -> ApiResult<ParticipantList> {
    let filter = parse_signal_filter(|name| query.text(name))?;
    let limit = query.parsed("limit")?.unwrap_or(0);
    let page = app.review.list_members(caller, tour, filter, query.text("cursor"), limit).await?;
    json(StatusCode::OK, &participant_list(page))
}

pub(super) async fn preview(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    caller: Caller,
    Body(target): Body<ExclusionTargetInput>,
) -> ApiResult<ExclusionPreviewBody> {
    let selection = parse_target(target)?;
    let ExclusionPreview { impact, cutoff, unmatched, .. } =
        app.review.preview_exclusion(caller, tour, &selection).await?;
    json(StatusCode::OK, &ExclusionPreviewBody::new(impact, cutoff, unmatched))
}

pub(super) async fn create(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<ExclusionInput>,
) -> ApiResult<ExclusionBody> {
    let request = ExclusionRequest {
        selection: parse_target(input.target)?,
        cutoff: input.cutoff,
        reason: input.reason,
        contact: input.contact,
        refund_delay: input.refund_delay_seconds.map_or(REFUND_DELAY_DEFAULT, |secs| Millis::from_secs(secs.into())),
    };
    let written = app.review.exclude(caller, tour, &key, request).await?;
    let exclusion = app.review.get_exclusion(caller, tour, written.value.0.into()).await?;
    Ok(replayed(json(StatusCode::CREATED, &ExclusionBody::from(exclusion))?, written.replayed))
}

pub(super) async fn list(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    caller: Caller,
) -> ApiResult<ExclusionList> {
    let items = app.review.list_exclusions(caller, tour).await?.into_iter().map(ExclusionBody::from).collect();
    json(StatusCode::OK, &ExclusionList { items })
}

pub(super) async fn show(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    Id(ExclusionParam(number)): Id<ExclusionParam>,
    caller: Caller,
) -> ApiResult<ExclusionBody> {
    json(StatusCode::OK, &ExclusionBody::from(app.review.get_exclusion(caller, tour, number).await?))
}

pub(super) async fn list_people(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    Id(ExclusionParam(number)): Id<ExclusionParam>,
    caller: Caller,
    query: Query,
) -> ApiResult<ParticipantList> {
    let limit = query.parsed("limit")?.unwrap_or(0);
    let page = app.review.list_excluded(caller, tour, number, query.text("cursor"), limit).await?;
    json(StatusCode::OK, &participant_list(page))
}

pub(super) async fn undo(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    Id(ExclusionParam(number)): Id<ExclusionParam>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<ExclusionBody> {
    let written = app.review.undo_exclusion(caller, tour, &key, number).await?;
    Ok(replayed(show(State(app), Id(tour), Id(ExclusionParam(number)), caller).await?, written.replayed))
}

pub(super) async fn readmit(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    Id(ExclusionParam(number)): Id<ExclusionParam>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<ReadmissionInput>,
) -> ApiResult<ParticipantBody> {
    let user: UserId = input.user_id.parse().map_err(|_| ServiceError::from(Refusal::NoSuchUser))?;
    let written = app.review.readmit(caller, tour, &key, number, user).await?;
    Ok(replayed(show_person(&app, caller, tour, &user.to_string()).await?, written.replayed))
}

pub(super) async fn show_own(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    caller: Caller,
) -> ApiResult<ExclusionNoticeBody> {
    let notice = app.review.own_exclusion(caller, tour).await?;
    let notice = notice.ok_or_else(|| ServiceError::from(Refusal::NoSuchExclusion))?;
    json(StatusCode::OK, &ExclusionNoticeBody::from(*notice))
}
