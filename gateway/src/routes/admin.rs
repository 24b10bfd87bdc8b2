//! Operators manage the cluster. Changes that take time are recorded and answered at once: `GET /admin/cluster` shows
//! their progress.

use crate::services::Desk;
use crate::http::responses::json;
use crate::http::extract::{Body, NoBody, Query};
use crate::http::cluster_overview::cluster_body;
use crate::http::problem::Problem;
use axum::extract::{Path, State};
use axum::response::Response;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::bodies::cluster::{
    MovedGroup, NodeInput, RebalancedBody, TransferInput, TransferredBody, WantedNode,
};
use vestibule_cluster::admin::voters;
use vestibule_engine::GroupId;

fn node(text: &str) -> Result<u64, Problem> {
    text.parse().map_err(|_| Problem::new(Code::NoSuchNode, "nodes have numbers"))
}

/// `?force=true` allows it even if fewer active nodes are left than each group has replicas.
fn force(query: &Query) -> Result<bool, Problem> {
    Ok(query.parsed("force")?.unwrap_or(false))
}

/// `GET /admin/cluster`
pub(super) async fn cluster(State(desk): State<Arc<Desk>>) -> Result<Response, Problem> {
    let seen = desk.see_cluster().await?;
    json(StatusCode::OK, &cluster_body(&seen, desk.may_change_cluster()))
}

/// `POST /admin/nodes`
pub(super) async fn add(State(desk): State<Arc<Desk>>, Body(input): Body<NodeInput>) -> Result<Response, Problem> {
    json(StatusCode::CREATED, &WantedNode::from(desk.add_node(input.id, &input.address).await?))
}

/// `DELETE /admin/nodes/{id}`
pub(super) async fn remove(
    State(desk): State<Arc<Desk>>,
    Path(id): Path<String>,
    query: Query,
) -> Result<Response, Problem> {
    json(StatusCode::OK, &WantedNode::from(desk.remove_node(node(&id)?, force(&query)?).await?))
}

/// `POST /admin/nodes/{id}/drain`
pub(super) async fn drain(
    State(desk): State<Arc<Desk>>,
    Path(id): Path<String>,
    query: Query,
    _: NoBody,
) -> Result<Response, Problem> {
    json(StatusCode::OK, &WantedNode::from(desk.drain_node(node(&id)?, force(&query)?).await?))
}

/// `DELETE /admin/nodes/{id}/drain`
pub(super) async fn activate(State(desk): State<Arc<Desk>>, Path(id): Path<String>) -> Result<Response, Problem> {
    json(StatusCode::OK, &WantedNode::from(desk.activate_node(node(&id)?).await?))
}

/// `POST /admin/rebalance`
pub(super) async fn rebalance(State(desk): State<Arc<Desk>>, _: NoBody) -> Result<Response, Problem> {
    let done = desk.rebalance().await?;
    let groups = done.changed.iter().map(|record| MovedGroup { id: record.group.0, wanted: voters(record) }).collect();
    json(StatusCode::OK, &RebalancedBody { groups, left_out: done.left_out })
}

/// `POST /admin/groups/{id}/transfer`
pub(super) async fn transfer(
    State(desk): State<Arc<Desk>>,
    Path(id): Path<String>,
    Body(input): Body<TransferInput>,
) -> Result<Response, Problem> {
    let number = id.strip_prefix('g').unwrap_or(&id).parse();
    let group = number.map_err(|_| Problem::new(Code::NoSuchGroup, "groups have numbers: 3 or g3"))?;
    desk.transfer(GroupId(group), input.to).await?;
    json(StatusCode::OK, &TransferredBody { id: group, leader: input.to })
}
