//! API handlers for the waitlist.

use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id, NoBody};
use crate::http::language::ReaderLanguage;
use crate::http::responses::{ApiResult, json, no_content, replayed};
use crate::services::{AppState, ContactMethods, EntryWithShowtime, WaitlistOverview, WaitlistRequest};
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::waitlist::{WaitlistBody, WaitlistChange, WaitlistEntryBody, WaitlistInput};
use vestibule_engine::{Millis, OfferId, Patch, SettingValue, ShowtimeId};

pub(super) async fn join(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    ReaderLanguage(language): ReaderLanguage,
    Body(input): Body<WaitlistInput>,
) -> ApiResult<WaitlistEntryBody> {
    let contact =
        ContactMethods { email: input.email.as_deref(), phone: input.phone.as_deref(), push: input.push.as_deref() };
    let quantity = input.quantity;
    let category = input.category.as_deref();
    let together = input.together;
    let request = WaitlistRequest { quantity, category, together, is_wheelchair: input.wheelchair, contact, language };
    let written = app.queue.join_waitlist(caller, id, &key, request).await?;
    let found = app.queue.get_waitlist_entry(caller, id, written.value).await?;
    Ok(replayed(json(StatusCode::CREATED, &entry_body(&found))?, written.replayed))
}

pub(super) async fn show_entry(
    State(app): State<Arc<AppState>>,
    Id(showtime): Id<ShowtimeId>,
    Id(entry): Id<OfferId>,
    caller: Caller,
) -> ApiResult<WaitlistEntryBody> {
    json(StatusCode::OK, &entry_body(&app.queue.get_waitlist_entry(caller, showtime, entry).await?))
}

pub(super) async fn leave(
    State(app): State<Arc<AppState>>,
    Id(showtime): Id<ShowtimeId>,
    Id(entry): Id<OfferId>,
    caller: Caller,
    _: NoBody,
) -> ApiResult<()> {
    app.queue.leave_waitlist(caller, showtime, entry).await?;
    Ok(no_content())
}

pub(super) async fn show(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<WaitlistBody> {
    json(StatusCode::OK, &waitlist_body(&app.queue.get_waitlist(caller, id).await?))
}

pub(super) async fn change(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<WaitlistChange>,
) -> ApiResult<WaitlistBody> {
    app.ctx.get_own_showtime(caller, id).await?;
    let values = [
        input.offer_seconds.map(|secs| SettingValue::OfferTtl(Some(Millis::from_secs(secs)))),
        input.open_early.map(SettingValue::IsWaitlistOpen),
    ];
    let written = app.sales.patch_settings(caller, id, &key, Patch::new(values.into_iter().flatten())).await?;
    let waitlist = app.queue.get_waitlist(caller, id).await?;
    Ok(replayed(json(StatusCode::OK, &waitlist_body(&waitlist))?, written.replayed))
}

fn entry_body(found: &EntryWithShowtime) -> WaitlistEntryBody {
    WaitlistEntryBody::new(&found.entry, found.rank, &found.showtime.layout.map)
}

fn waitlist_body(waitlist: &WaitlistOverview) -> WaitlistBody {
    WaitlistBody::new(
        waitlist.settings.waitlist,
        waitlist.terms(),
        &waitlist.status,
        &waitlist.choices,
        &waitlist.showtime.layout.map,
    )
}
