//! API handlers for a sale's phases.

use super::entry::parse_gate;
use super::showtimes::with_timetable_warnings;
use crate::common::error::out_of_bounds;
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id};
use crate::http::responses::{ApiResult, json};
use crate::services::AppState;
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::runs::{PhasesBody, PhasesInput};
use vestibule_api::convert::money::amounts;
use vestibule_engine::{Gate, Patch, SalePhase, SettingValue, ShowtimeId};

pub(super) async fn show_phases(State(app): State<Arc<AppState>>, Id(id): Id<ShowtimeId>) -> ApiResult<PhasesBody> {
    let showtime = app.ctx.cache.showtime(id).await?;
    json(StatusCode::OK, &PhasesBody::new(&*showtime.options().await?, &showtime.layout.map, showtime.info.currency))
}

pub(super) async fn set_phases(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    Body(input): Body<PhasesInput>,
) -> ApiResult<PhasesBody> {
    let (_, showtime) = app.ctx.get_own_showtime(caller, id).await?;
    let mut phases = Vec::new();
    for it in input.upcoming {
        let mut phase = SalePhase {
            name: it.name,
            starts_at: it.starts_at.into(),
            seats_per_buyer_max: it.max_seats_per_buyer,
            rate_per_minute: it.rate_per_minute,
            ..SalePhase::default()
        };
        if it.entry.as_ref().is_some_and(|entry| entry.admits.is_none()) {
            return Err(out_of_bounds("admits", "required in the entry rules of a phase").into());
        }
        phase.gate = it.entry.map(|entry| parse_gate(entry, Gate::default())).transpose()?;
        for (name, price) in amounts(it.prices) {
            if price.currency != showtime.info.currency {
                return Err(out_of_bounds("prices", format!("the showtime sells in {}", showtime.info.currency)).into());
            }
            phase.prices.insert(showtime.layout.require_category(name)?, price.amount);
        }
        phases.push(phase);
    }
    phases.sort_by_key(|it| it.starts_at);
    let patch = Patch::new([SettingValue::PhaseName(input.current_name), SettingValue::Phases(phases)]);
    app.sales.patch_settings(caller, id, &IdempotencyKey::new(None), patch).await?;
    let response = show_phases(State(Arc::clone(&app)), Id(id)).await?;
    Ok(with_timetable_warnings(&app, id, response).await)
}
