//! API handlers for standing areas during a sale.

use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id};
use crate::http::responses::{ApiResult, json, replayed};
use crate::services::{AppState, StandingAreaStatus};
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::blocked::{AreaChange, AreaFigures, AreaList};
use vestibule_engine::ShowtimeId;

pub(super) async fn list(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<AreaList> {
    let items =
        app.inventory.list_areas(caller, id).await?.into_iter().map(|StandingAreaStatus { name, size, counts }| {
            AreaFigures {
                area: name,
                capacity: size.capacity,
                kept_back: size.kept_back,
                available: counts.available(),
                held: counts.held,
                sold: counts.sold,
            }
        });
    json(StatusCode::OK, &AreaList { items: items.collect() })
}

pub(super) async fn change(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<AreaChange>,
) -> ApiResult<AreaList> {
    let written =
        app.inventory.size_area(caller, id, &input.area, [input.capacity, input.kept_back], None, &key).await?;
    Ok(replayed(list(State(app), Id(id), caller).await?, written.replayed))
}
