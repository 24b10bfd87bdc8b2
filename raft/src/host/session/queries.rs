//! Answers a session's queries.

use super::request::{Caller, RequestResult, failure, not_leader};
use super::{STALENESS_MAX, Sessions, outdated_client_error};
use crate::group::Group;
use crate::state::machine;
use openraft::ReadPolicy;
use std::time::Duration;
use vestibule_proto::v1;
use vestibule_proto::v1::failure::Kind;

/// Answers a query at its consistency level.
pub(super) async fn query(
    node: &Sessions,
    caller: Caller,
    group: &Group,
    query: v1::Query,
    timeout: Duration,
) -> RequestResult {
    // An older gateway would keep showing seat states from before the level upgrade. This error makes the gateway
    // report itself as not ready.
    if let Some(reason) = outdated_client_error(caller.level, group.state.progress().level) {
        return Err(failure(Kind::Overloaded, reason));
    }
    if !caller.may_change_cluster && machine::is_for_operators(group.id, &query.query) {
        return Err(failure(Kind::Forbidden, "only nodes and operators may read the operator key"));
    }
    let unavailable = |detail: String| failure(Kind::Unavailable, detail);
    if let Some(v1::query::Consistency::AppliedMin(_)) = query.consistency
        && let Some(reason) = group.staleness(STALENESS_MAX)
    {
        return Err(unavailable(format!("node {}: {reason}", group.node)));
    }
    match query.consistency {
        // openraft would say the same, but not while it waits for a hung disk.
        Some(v1::query::Consistency::Linearizable(true)) if !group.is_leader() => {
            return Err(not_leader(group.leader()));
        }
        Some(v1::query::Consistency::Linearizable(true)) => {
            let confirmed = tokio::time::timeout(timeout, group.raft.ensure_linearizable(ReadPolicy::ReadIndex)).await;
            match confirmed {
                Ok(Ok(_)) => {}
                Ok(Err(error)) if error.forward_to_leader().is_some() => return Err(not_leader(group.leader())),
                Ok(Err(error)) => return Err(unavailable(error.to_string())),
                Err(_) => return Err(unavailable("timed out confirming leadership".to_owned())),
            }
        }
        Some(v1::query::Consistency::AppliedMin(_)) if group.log.is_out_of_room() && !group.is_leader() => {
            return Err(unavailable(format!(
                "node {} has no disk space for new entries and is falling behind",
                group.node
            )));
        }
        Some(v1::query::Consistency::AppliedMin(index)) if index > 0 => {
            let mut progress = group.state.watch();
            let reached = tokio::time::timeout(timeout, progress.wait_for(|now| now.next_index > index)).await;
            if !matches!(reached, Ok(Ok(_))) {
                return Err(unavailable(format!("timed out waiting for entry {index} to be applied here")));
            }
        }
        Some(_) => {}
        None => return Err(failure(Kind::Malformed, "the query has no consistency level")),
    }
    // A skewed clock would treat deadlines as overdue, and promise buyers time that they do not have.
    let now = node.clock_watch.trusted_time(&*node.clock).unwrap_or_default();
    let answered = group.state.query_at(now, &query.query);
    let answered = tokio::time::timeout(timeout, answered).await;
    let answered = answered.map_err(|_| unavailable("the query timed out".to_owned()))?;
    let (answer, at) = answered.map_err(|error| failure(Kind::Malformed, error))?;
    Ok((answer, v1::Position { term: at.term, index: at.next_index.saturating_sub(1) }))
}
