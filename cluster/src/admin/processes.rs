//! The processes around the nodes: their versions, the upgrade that they hold up, and email that no relay sends.

use super::{Admin, AdminError, Overview, QUICK_OVERVIEW_TIMEOUT};
use crate::cluster::{Cluster, Consistency};
use crate::ids::NodeId;
use futures::StreamExt;
use std::collections::BTreeMap;
use vestibule_engine::{
    DirectoryCommand, GetRestoreStatus, GetSinks, GroupId, InGroup, LEVEL_SERVED_MIN, Level, RaiseLevel, RestoreStatus,
};
use vestibule_proto::v1::{ClientProcess, NodeDescription};

/// How many groups are queried concurrently.
pub(super) const GROUP_CONCURRENCY: usize = 32;

/// The descriptions of a cluster's nodes, by id.
#[derive(Debug, Clone, Default)]
pub struct Processes(pub BTreeMap<NodeId, NodeDescription>);

/// The backlog of the outboxes for email.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct WaitingEmail {
    /// Whether a relay has ever sent email for this cluster.
    pub is_configured: bool,
    /// The age of the oldest event that no relay has processed, in seconds.
    pub delay_seconds: u64,
    /// The number of emails in the dead-letter queue.
    pub dead_letters: u64,
}

impl Processes {
    /// Each client once, ordered by role and host.
    pub fn clients(&self) -> Vec<&ClientProcess> {
        let all = self.0.values().flat_map(|node| &node.clients);
        // A process may reach its nodes from several addresses.
        let by_instance = all.map(|it| ((&it.role, &it.instance, it.instance.is_empty().then_some(&it.host)), it));
        let mut clients: Vec<_> = by_instance.collect::<BTreeMap<_, _>>().into_values().collect();
        clients.sort_by_key(|it| (&it.role, &it.host));
        clients
    }

    /// What must happen before the cluster can rise to the newest level that a node supports, other than finalising it.
    pub fn upgrade_obstacles(&self, overview: &Overview) -> Vec<String> {
        let newest = overview.newest_level();
        if overview.level() >= newest {
            return Vec::new();
        }
        let mut unheld = overview.clone();
        for report in unheld.reports.iter_mut().flat_map(|(_, report)| report) {
            report.clients_level = self.0.get(&report.node).map_or(report.clients_level, |it| it.clients_level);
        }
        let mut obstacles = unheld.outdated();
        if overview.answers().all(|report| report.level_max >= newest) {
            let old = self.clients().into_iter().filter(|client| client.level_max < newest);
            obstacles.extend(old.map(|it| format!("the process at {} supports only level {}", it.host, it.level_max)));
        }
        obstacles
    }

    /// Whether only `finalize-upgrade` can raise the cluster to the newest level that a node supports.
    pub fn is_upgrade_held(&self, overview: &Overview) -> bool {
        overview.level() < overview.newest_level() && self.0.values().any(|node| node.holds_cluster_version)
    }
}

impl Overview {
    /// The level (cluster version) of the metadata group.
    pub fn level(&self) -> Level {
        let groups = self.answers().flat_map(|report| &report.groups);
        groups.filter(|it| it.group == GroupId::DIRECTORY.0).map(|it| it.level).max().unwrap_or_default().max(1)
    }

    /// Why this release cannot sell in the cluster, if a node or a group is too old for it.
    pub fn too_old(&self) -> Option<String> {
        if let Some(report) = self.answers().find(|report| report.level_max < LEVEL_SERVED_MIN) {
            return Some(format!(
                "node {} runs a release before 0.6.0: use that release's `ctl`, or upgrade with a stop. \
                 See docs/operations/upgrade.md",
                report.node
            ));
        }
        let groups = self.led();
        let count = groups.values().flatten().filter(|led| led.status.level < LEVEL_SERVED_MIN).count();
        let total = groups.len();
        (count > 0).then(|| {
            format!("{count} of {total} groups take no requests until they are raised to level {LEVEL_SERVED_MIN}")
        })
    }

    /// The newest level that any node supports.
    pub fn newest_level(&self) -> Level {
        self.answers().map(|report| report.level_max).max().unwrap_or_default().max(1)
    }
}

impl Admin {
    /// Describes the nodes that answered in `overview`.
    pub async fn processes(&self, overview: &Overview) -> Processes {
        let addresses = overview.reports.iter().filter(|(_, it)| it.is_ok()).map(|(it, _)| it.clone()).collect();
        Processes(self.describe(&addresses).await.into_values().flatten().map(|node| (node.node, node)).collect())
    }

    /// Raises the cluster to the newest level that its nodes support, and returns that level. This cannot be undone, so
    /// it is refused while a node is unreachable or any process is outdated.
    pub async fn finalize_upgrade(&self) -> Result<Level, AdminError> {
        let overview = self.overview().await;
        let mut obstacles = self.processes(&overview).await.upgrade_obstacles(&overview);
        obstacles.extend(overview.silence.clone());
        if !obstacles.is_empty() {
            return Err(AdminError::Failed(obstacles.join("; ")));
        }
        let to = overview.newest_level();
        if overview.level() < to {
            let history = (self.ids.draw() as u64).max(1);
            self.propose_to_directory(DirectoryCommand::RaiseLevel(RaiseLevel { to, history })).await?;
        }
        Ok(to)
    }

    /// What is still paused, if the cluster was restored from a backup.
    pub async fn restore_status(&self) -> Option<RestoreStatus> {
        self.read(GetRestoreStatus, QUICK_OVERVIEW_TIMEOUT).await.ok().flatten()
    }

    /// Sums up the email outboxes of the shards that have a leader.
    pub async fn waiting_email(&self, overview: &Overview) -> WaitingEmail {
        let cluster: &dyn Cluster = &*self.cluster;
        let shards = overview.led().into_iter().filter(|(group, _)| *group != GroupId::DIRECTORY);
        let shards: Vec<_> = shards.filter_map(|(group, led)| Some((group, led?.leader.now))).collect();
        let ask = |(group, now)| async move {
            (now, cluster.ask(InGroup(group, GetSinks(None)), Consistency::AppliedMin(0), QUICK_OVERVIEW_TIMEOUT).await)
        };
        let answers: Vec<_> = futures::stream::iter(shards).map(ask).buffered(GROUP_CONCURRENCY).collect().await;
        let mut email = WaitingEmail::default();
        for (now, answer) in answers {
            let Ok(view) = answer else { continue };
            for sink in view.sinks.iter().filter(|it| it.sink == "mail" || it.sink.starts_with("mail:")) {
                let delay_ms = sink.waits_since.map_or(0, |since| now.saturating_sub(since.0));
                email.is_configured = true;
                email.delay_seconds = email.delay_seconds.max(delay_ms / 1_000);
                email.dead_letters += sink.parked;
            }
        }
        email
    }
}
