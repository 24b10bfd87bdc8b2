//! API handlers for cluster administration. Long-running changes return as soon as they are recorded; `GET
//! /admin/cluster` shows their progress.

use crate::http::cluster_overview::cluster_body;
use crate::http::extract::{Body, NoBody, Query};
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, json};
use crate::services::{AppState, MoveOptions};
use axum::extract::{Path, State};
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::bodies::cluster::{
    ClusterBody, MovedGroup, NodeInput, RebalancedBody, TransferInput, TransferredBody, WantedNode,
};
use vestibule_engine::GroupId;

fn parse_node_id(text: &str) -> Result<u64, Problem> {
    text.parse().map_err(|_| Problem::new(Code::NoSuchNode, "invalid node id: expected a number"))
}

fn ignore_freeze(query: &Query) -> Result<bool, Problem> {
    Ok(query.parsed("ignoreFreeze")?.unwrap_or(false))
}

fn move_options(query: &Query) -> Result<MoveOptions, Problem> {
    Ok(MoveOptions { force: query.parsed("force")?.unwrap_or(false), ignore_freeze: ignore_freeze(query)? })
}

pub(super) async fn cluster(State(app): State<Arc<AppState>>) -> ApiResult<ClusterBody> {
    let seen = app.operations.get_cluster_overview().await?;
    json(StatusCode::OK, &cluster_body(&seen, app.operations.may_change_cluster()))
}

pub(super) async fn add(State(app): State<Arc<AppState>>, Body(input): Body<NodeInput>) -> ApiResult<WantedNode> {
    json(StatusCode::CREATED, &WantedNode::from(app.operations.add_node(input.id, &input.address).await?))
}

pub(super) async fn remove(
    State(app): State<Arc<AppState>>,
    Path(id): Path<String>,
    query: Query,
) -> ApiResult<WantedNode> {
    json(
        StatusCode::OK,
        &WantedNode::from(app.operations.remove_node(parse_node_id(&id)?, move_options(&query)?).await?),
    )
}

pub(super) async fn drain(
    State(app): State<Arc<AppState>>,
    Path(id): Path<String>,
    query: Query,
    _: NoBody,
) -> ApiResult<WantedNode> {
    json(
        StatusCode::OK,
        &WantedNode::from(app.operations.drain_node(parse_node_id(&id)?, move_options(&query)?).await?),
    )
}

pub(super) async fn activate(State(app): State<Arc<AppState>>, Path(id): Path<String>) -> ApiResult<WantedNode> {
    json(StatusCode::OK, &WantedNode::from(app.operations.activate_node(parse_node_id(&id)?).await?))
}

pub(super) async fn rebalance(State(app): State<Arc<AppState>>, query: Query, _: NoBody) -> ApiResult<RebalancedBody> {
    let plan = app.operations.rebalance(ignore_freeze(&query)?).await?;
    let groups = plan.changed.into_iter().map(|it| MovedGroup { id: it.group.0, wanted: it.voters }).collect();
    json(StatusCode::OK, &RebalancedBody { groups, left_out: plan.left_out })
}

pub(super) async fn transfer(
    State(app): State<Arc<AppState>>,
    Path(id): Path<String>,
    Body(input): Body<TransferInput>,
) -> ApiResult<TransferredBody> {
    let number = id.strip_prefix('g').unwrap_or(&id).parse();
    let group =
        number.map_err(|_| Problem::new(Code::NoSuchGroup, "invalid group id: expected a number such as 3 or g3"))?;
    app.operations.transfer_leadership(GroupId(group), input.to).await?;
    json(StatusCode::OK, &TransferredBody { id: group, leader: input.to })
}
