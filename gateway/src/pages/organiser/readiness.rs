//! The readiness check on the review step and the dashboard, and the form that completes an overdue draw.

use crate::common::error::ServiceError;
use crate::drand::{Chain, bytes_of_hex};
use crate::http::extract::Id;
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::{AppState, QueueControl, Risk, Warning};
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_engine::{BeaconPlan, ShowtimeId};
use vestibule_web::views::{Readiness, WarningView};

/// The public server from which staff can copy a round.
const DRAND_URL: &str = "https://api.drand.sh";

/// `None` if the sale is ready. If the check failed, the page says so, and does not suggest that all is well.
pub(super) async fn readiness_view(app: &AppState, checked: Result<Vec<Warning>, ServiceError>) -> Option<Readiness> {
    let Ok(warnings) = checked else { return Some(Readiness { has_failed: true, warnings: Vec::new() }) };
    let mut views = Vec::new();
    for warning in &warnings {
        let mut view = WarningView { code: warning.risk.code(), path: warning.path(), ..WarningView::default() };
        match warning.risk {
            Risk::LateCodes { hours } => view.hours = hours,
            Risk::AbovePaymentLimit { rate, max } | Risk::AboveEmailLimit { rate, max } => {
                view.rate = rate;
                view.max = max;
            }
            _ => {}
        }
        if let Risk::DrawOverdue { round } = warning.risk
            && let Ok(plan) = beacon_of(app, warning.showtime).await
        {
            view.beacon_url = Chain::of(&plan.source).map(|chain| format!("{DRAND_URL}/{}/public/{round}", chain.hash));
        }
        views.push(view);
    }
    (!views.is_empty()).then_some(Readiness { has_failed: false, warnings: views })
}

async fn beacon_of(app: &AppState, id: ShowtimeId) -> Result<BeaconPlan, ServiceError> {
    let status = app.ctx.cache.showtime_or_round(id).await?.status().await?;
    status.view.sale.beacon.clone().ok_or_else(|| ServiceError::WrongBeacon("the draw needs none".to_owned()))
}

/// `POST /organiser/showtimes/{id}/beacon`. It takes a drand round as published, or any other value in hexadecimal.
pub(crate) async fn submit_beacon(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    with_retry(|| app.ctx.get_own_queue(caller, id)).await?;
    let BeaconPlan { source, round } = with_retry(|| beacon_of(&app, id)).await?;
    let text = form.text("value").to_owned();
    let parse = move || match Chain::of(&source) {
        Some(chain) => chain.read(round, text.as_bytes()).ok(),
        None => bytes_of_hex(&text).filter(|bytes| !bytes.is_empty()),
    };
    let dashboard = format!("/organiser/showtimes/{id}");
    let Some(randomness) = app.ctx.blocking_pool.run(parse).await? else {
        return visit.redirect(&format!("{dashboard}?wrong=beacon"), None, None);
    };
    let submit = || QueueControl::Beacon { round, randomness: randomness.clone() };
    let written = with_retry(|| app.sales.control_queue(caller, id, &form.key, submit())).await?;
    visit.redirect(&dashboard, Some((id.group(), written.index)), None)
}
