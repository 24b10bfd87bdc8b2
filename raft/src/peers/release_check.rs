//! Keeps this program out of a running cluster that is too old for a rolling upgrade.
//!
//! As a leader, this node would refuse the old gateways, and its controller would raise the level under the old nodes.

use super::Peers;
use crate::types::NodeId;
use futures::future::join_all;
use std::sync::Arc;
use vestibule_engine::{GroupId, LEVEL_SERVED_MIN, Level};
use vestibule_proto::v1;

/// What the operator must do about a running node whose program is too old.
pub(crate) fn outdated_node_error(node: NodeId) -> String {
    format!(
        "node {node} runs a release before 0.6.0, which allows no rolling upgrade. Start the old version here again, \
         or stop every node, gateway and relay before you start this version: see docs/operations/upgrade.md"
    )
}

/// Fails if the node that sent this report shows that its cluster is too old for a program of level `own`.
fn check_report(report: &v1::StatusResponse, own: Level) -> Result<(), String> {
    if report.level_max < LEVEL_SERVED_MIN {
        return Err(outdated_node_error(report.node));
    }
    // A node reports an old level of its clients while it holds the cluster version.
    let is_held = (1..LEVEL_SERVED_MIN).contains(&report.clients_level);
    let mut groups = report.groups.iter();
    let is_old = groups.any(|it| it.group == GroupId::DIRECTORY.0 && it.level < LEVEL_SERVED_MIN);
    if report.level_max < own && is_held && is_old {
        return Err(format!(
            "node {} has not finished the previous upgrade. Start the old version here again, and run its \
             `vestibule ctl finalize-upgrade` first",
            report.node
        ));
    }
    Ok(())
}

/// Checks the nodes at these addresses. One that does not answer counts as stopped.
pub(crate) async fn check_releases(peers: &Arc<Peers>, addresses: &[String]) -> Result<(), String> {
    let reports = join_all(addresses.iter().map(|address| peers.status_at(address))).await;
    reports.iter().flatten().try_for_each(|report| check_report(report, peers.program_level))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_old_program_or_an_unfinished_upgrade_stops_the_node() {
        let check = |level_max, level, clients_level| {
            let groups = vec![v1::GroupStatus { group: GroupId::DIRECTORY.0, level, ..Default::default() }];
            check_report(&v1::StatusResponse { node: 2, level_max, clients_level, groups, ..Default::default() }, 7)
        };
        assert_eq!(check(5, 5, 0), Err(outdated_node_error(2)));
        assert_eq!(check(0, 0, 0), Err(outdated_node_error(2)), "the first release reports no level");
        assert!(check(6, 5, 5).is_err_and(|error| error.contains("finalize-upgrade")));
        assert_eq!(check(6, 6, 1), Ok(()), "the node has just restarted");
        assert_eq!(check(6, 1, 0), Ok(()), "the cluster is being founded");
        assert_eq!(check(7, 5, 5), Ok(()), "the node was upgraded first");
    }
}
