//! Whenever `ok-to-stop` says yes, stopping that node stops none of its groups.

use super::cluster::GROUPS;
use super::faults::DAY_MS;
use super::{Failure, Run};
use std::time::Duration;
use vestibule_cluster::Cluster;
use vestibule_engine::{Directory, DirectoryCommand, Envelope, GroupId, Shard, ShardCommand};

/// The longest recovery that any lasting fault is allowed.
const COMMIT_TIMEOUT: Duration = Duration::from_secs(30);

impl Run<'_> {
    pub(super) fn check_ok_to_stop(&mut self) -> Result<(), Failure> {
        let mut dice = self.cluster.dice();
        let mut nodes = Vec::from_iter(self.cluster.machines.keys().copied());
        let first = dice.index(nodes.len());
        nodes.rotate_left(first);
        if dice.percent(40) {
            // The cluster is idle, so nothing but the command itself can notice this.
            self.wait(Duration::from_secs(1))?;
            self.slow_disk(nodes[1], DAY_MS);
        }
        let permitted = self.operate("live-asker", async move |cluster| {
            let admin = cluster.client().1;
            let mut earlier = admin.quick_overview().await;
            for node in nodes {
                let obstacles = admin.obstacles_to_stopping(&[node], &mut earlier).await;
                cluster.trace.note("live-asker", format!("the obstacles to stopping node {node} are {obstacles:?}"));
                if obstacles.is_empty() {
                    return Ok(Some(node));
                }
            }
            Ok(None)
        })?;
        let Some(node) = permitted else { return Ok(()) };
        let groups: Vec<_> = (0..=GROUPS).map(GroupId).filter(|it| self.cluster.voters(*it).contains(&node)).collect();
        self.kill(node);
        self.operate("live-writer", async move |cluster| {
            let client: &dyn Cluster = &*cluster.client().0;
            for group in groups {
                let committed = if group == GroupId::DIRECTORY {
                    client
                        .propose::<Directory>(
                            group,
                            &Envelope { request: None, command: DirectoryCommand::Tick },
                            COMMIT_TIMEOUT,
                        )
                        .await
                } else {
                    client
                        .propose::<Shard>(
                            group,
                            &Envelope { request: None, command: ShardCommand::Tick },
                            COMMIT_TIMEOUT,
                        )
                        .await
                };
                committed
                    .map_err(|error| format!("it was safe to stop node {node}, but {group} cannot commit: {error}"))?;
            }
            Ok(())
        })
    }
}
