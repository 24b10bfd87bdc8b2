//! `vestibule ctl limits`: how many events the shards retain.

use crate::admin::cluster_admin::admin;
use crate::cli::Nodes;
use crate::security;
use anyhow::{Context, ensure};
use std::process::ExitCode;
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::Cluster;
use vestibule_engine::{Envelope, GroupId, SetLimits, Shard, ShardCommand};

const TIMEOUT: Duration = Duration::from_secs(10);

/// Changes one shard, or all. Repeating it is safe.
pub(super) async fn set_events_max(nodes: &Nodes, events: u64, only: Option<u32>) -> anyhow::Result<ExitCode> {
    let count = admin(nodes)?.group_plan().await?.count;
    ensure!(only.is_none_or(|group| group <= count), "the cluster has only the shards 1 to {count}");
    let cluster: Arc<dyn Cluster> = security::cluster(nodes)?;
    let limits = SetLimits { events_max: Some(events), ..SetLimits::default() };
    let envelope = Envelope { request: None, command: ShardCommand::SetLimits(limits) };
    for group in only.map_or(1..=count, |group| group..=group).map(GroupId) {
        let proposed = cluster.propose::<Shard>(group, &envelope, TIMEOUT).await;
        proposed.with_context(|| format!("{group} did not confirm the change"))?.0.result?;
        println!("{group} keeps up to {events} events.");
    }
    Ok(ExitCode::SUCCESS)
}
