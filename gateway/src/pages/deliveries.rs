//! The page for operators about relays: how far each sink has come, and its dead letters.

use super::form::Form;
use super::view_models::moment;
use super::visit::{FrameSettings, Visit};
use crate::services::LaneName;
use crate::http::dead_letters::dead_letters_body;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::bodies::webhooks::{LaneBody, SinkBody};
use vestibule_engine::Remedy;
use vestibule_web::View;
use vestibule_web::views::{LaneRow, PostPage, SinkRow};

const PATH: &str = "/cluster/deliveries";

/// `GET /cluster/deliveries`
pub(super) async fn show_page(visit: Visit, query: Query) -> Result<Response, Problem> {
    let (body, now) = (dead_letters_body(visit.desk.see_dead_letters().await?), visit.desk.clock.now());
    let sink = |SinkBody { sink, waiting_since, parked, given_up }| SinkRow {
        name: sink,
        delay: waiting_since.map_or(0, |since| now.0.saturating_sub(since.0.0) / 1_000),
        parked,
        given_up,
    };
    let lane = |lane: LaneBody| LaneRow {
        id: lane.lane_id,
        sink: lane.sink,
        about: [lane.endpoint_id, lane.showtime_id, lane.order_id].into_iter().flatten().collect(),
        kind: lane.r#type,
        since: moment(lane.since.0, None),
        len: lane.parked,
        why: lane.reason,
        next_at: lane.next_try_at.map(|at| moment(at.0, None)),
    };
    let done = ["retried", "dropped", "removed"].into_iter().find_map(|what| Some((what, query.parsed(what).ok()??)));
    let (sinks, lanes) = (body.sinks.into_iter().map(sink).collect(), body.lanes.into_iter().map(lane).collect());
    let page = PostPage::Deliveries { sinks, lanes, silent: body.silent_groups.len() as u64, done };
    visit.page(StatusCode::OK, &View::Post(page), FrameSettings::default()).await
}

/// `POST /cluster/deliveries`
pub(super) async fn mend(visit: Visit, form: Form) -> Result<Response, Problem> {
    let (desk, sink) = (visit.desk.clone(), form.text("sink"));
    let lane: Option<LaneName> = form.has("lane").then(|| form.text("lane").parse()).transpose()?;
    let (what, count) = match (form.text("do"), lane) {
        ("retry", _) => ("retried", desk.mend(sink, lane, Remedy::Retry).await?),
        ("drop", _) => ("dropped", desk.mend(sink, lane, Remedy::Drop).await?),
        ("skip", Some(name)) => ("dropped", desk.mend(sink, lane, Remedy::Skip(name.first)).await?),
        ("remove", None) => ("removed", desk.remove_sink(sink).await.map(|()| 1)?),
        _ => return Err(Problem::malformed("the form does not say what to do")),
    };
    visit.go_on(&format!("{PATH}?{what}={count}"), None, None)
}
