//! API handlers for a showtime's entry windows.

use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id};
use crate::http::responses::{ApiResult, json};
use crate::services::AppState;
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::runs::{EntryWindowList, EntryWindowsInput};
use vestibule_engine::{EntryWindow, Patch, SettingValue, ShowtimeId};

pub(super) async fn list_windows(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
) -> ApiResult<EntryWindowList> {
    let showtime = app.ctx.cache.showtime(id).await?;
    let end = app.ctx.cached_event(showtime.info.event).await?.end_of(showtime.starts_at(), showtime.info.venue);
    let options = showtime.options().await?;
    json(StatusCode::OK, &EntryWindowList::new(end, &options.windows, &showtime.layout.map))
}

pub(super) async fn set_windows(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    Body(input): Body<EntryWindowsInput>,
) -> ApiResult<EntryWindowList> {
    let (_, showtime) = app.ctx.get_own_showtime(caller, id).await?;
    let mut windows = Vec::new();
    for it in input.items {
        let window = EntryWindow {
            from: it.from.into(),
            until: it.until.into(),
            categories: it
                .categories
                .into_iter()
                .map(|name| showtime.layout.require_category(name))
                .collect::<Result<_, _>>()?,
        };
        windows.push(window);
    }
    windows.sort_by_key(|it| it.from);
    let patch = Patch::new([SettingValue::Windows(windows)]);
    app.sales.patch_settings(caller, id, &IdempotencyKey::new(None), patch).await?;
    list_windows(State(app), Id(id)).await
}
