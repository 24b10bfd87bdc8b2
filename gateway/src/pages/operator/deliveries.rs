//! The operator page for outbox delivery: each sink's lag and its dead-letter queue.

use crate::http::dead_letters::dead_letters_body;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::DeadLetterLaneId;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::bodies::webhooks::{LaneBody, SinkBody};
use vestibule_engine::DeadLetterAction;
use vestibule_web::views::{DeliveriesDone, DeliveriesPage, LaneRow, SinkRow};

const PATH: &str = "/cluster/deliveries";

/// `GET /cluster/deliveries`
pub(crate) async fn show_page(visit: Visit, query: Query) -> Result<Response, Problem> {
    let body = dead_letters_body(visit.app.notifications.list_dead_letters().await?);
    let now = visit.app.ctx.clock.now();
    let sink = |SinkBody { sink, waiting_since, parked, given_up }| SinkRow {
        name: sink,
        delay: waiting_since.map_or(0, |since| now.0.saturating_sub(since.unix_millis()) / 1_000),
        parked,
        given_up,
    };
    let lane = |lane: LaneBody| LaneRow {
        id: lane.lane_id.0,
        sink: lane.sink,
        about: [lane.endpoint_id.as_deref(), lane.showtime_id.as_deref(), lane.order_id.as_deref()]
            .into_iter()
            .flatten()
            .map(str::to_owned)
            .collect(),
        kind: lane.r#type,
        since: moment(lane.since.into(), None),
        len: lane.parked,
        why: lane.reason,
        next_at: lane.next_try_at.map(|at| moment(at.into(), None)),
    };
    let written = ["retried", "dropped", "removed"]
        .into_iter()
        .find_map(|what| Some(DeliveriesDone { action: what, count: query.parsed(what).ok()?? }));
    let sinks = body.sinks.into_iter().map(sink).collect();
    let lanes = body.lanes.into_iter().map(lane).collect();
    let page = DeliveriesPage { sinks, lanes, silent: body.silent_groups.len() as u64, done: written };
    visit.render(StatusCode::OK, page, FrameSettings::default()).await
}

/// `POST /cluster/deliveries`
pub(crate) async fn apply_dead_letter_action(visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let sink = form.text("sink");
    let lane: Option<DeadLetterLaneId> = form.has("lane").then(|| form.text("lane").parse()).transpose()?;
    let (what, count) = match (form.text("do"), lane) {
        ("retry", _) => {
            ("retried", app.notifications.retry_or_drop_dead_letters(sink, lane, DeadLetterAction::Retry).await?)
        }
        ("drop", _) => {
            ("dropped", app.notifications.retry_or_drop_dead_letters(sink, lane, DeadLetterAction::Drop).await?)
        }
        ("skip", Some(name)) => (
            "dropped",
            app.notifications.retry_or_drop_dead_letters(sink, lane, DeadLetterAction::Skip(name.first)).await?,
        ),
        ("remove", None) => ("removed", app.notifications.remove_sink(sink).await.map(|()| 1)?),
        _ => {
            return Err(Problem::malformed(
                "invalid `do`: expected retry, drop, skip (with `lane`) or remove (without `lane`)",
            ));
        }
    };
    visit.redirect(&format!("{PATH}?{what}={count}"), None, None)
}
