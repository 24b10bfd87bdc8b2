//! The cluster overview for operators.

use crate::services::ClusterOverview;
use vestibule_api::bodies::cluster::{
    ClusterBalanceBody, ClusterBody, FollowerBody, FreezeBody, GroupBody, LedBody, NodeBody, ReportBody,
};
use vestibule_api::time::Time;
use vestibule_api::words::{BalanceState, NodeState};
use vestibule_cluster::admin::{HealthIssue, LeaderReport, is_short_of_memory, voters};
use vestibule_engine::Timestamp;
use vestibule_proto::v1;

/// Builds the overview shared by the API and the cluster page.
pub(crate) fn cluster_body(seen: &ClusterOverview, may_change: bool) -> ClusterBody {
    let overview = &seen.overview;
    let shares = overview.share_percents();
    let node = |(id, (address, state)): (u64, (String, String))| {
        let known = |bytes: u64, of: u64| (of > 0).then_some(bytes);
        let report = overview.answers().find(|report| report.node == id).map(|report| ReportBody {
            groups: report.groups.len(),
            leads: overview.leads(id),
            version: report.version.clone(),
            level_max: report.level_max.max(1),
            clock_ahead_ms: report.clock_ahead_ms,
            clock_is_wild: report.clock_is_wild,
            disk_full: report.disk_full,
            disk_free_bytes: known(report.disk_free_bytes, report.disk_size_bytes),
            disk_size_bytes: known(report.disk_size_bytes, report.disk_size_bytes),
            log_sync_micros: report.log_sync_micros,
            memory_used_bytes: known(report.memory_used_bytes, report.memory_limit_bytes),
            memory_limit_bytes: known(report.memory_limit_bytes, report.memory_limit_bytes),
            memory_short: is_short_of_memory(report),
            share_percent: shares.get(&id).copied(),
        });
        NodeBody { id, address, state: NodeState::named(&state), report }
    };
    let led = |led: &LeaderReport<'_>| LedBody {
        term: led.status.term,
        level: led.status.level.max(1),
        last_log_index: led.status.last_log_index,
        voters: led.status.voters.clone(),
        learners: led.status.learners.clone(),
        lag: led.lag(),
        memory_bytes: led.status.memory_bytes,
        followers: led
            .status
            .followers
            .iter()
            .filter(|follower| follower.node != led.leader.node)
            .map(|follower| FollowerBody { node: follower.node, lag: led.lag_of(follower.node).unwrap_or_default() })
            .collect(),
    };
    let groups = overview.led().into_iter().map(|(id, found)| GroupBody {
        id: id.0,
        wanted: overview.placements.get(&id).map(voters).unwrap_or_default(),
        leader: found.map(|found| found.leader.node),
        led: found.as_ref().map(led),
    });
    let troubles = overview.silent().into_iter().chain(overview.faults());
    let troubles = troubles.chain(overview.filling()).chain(overview.ending());
    ClusterBody {
        at: Time::from(seen.at),
        may_change,
        nodes: overview.present().into_iter().map(node).collect(),
        groups: groups.collect(),
        troubles: troubles.map(|trouble: HealthIssue| trouble.to_string()).collect(),
        outdated: overview.outdated(),
        balance: overview.balance().map(balance_body),
    }
}

fn balance_body(balance: &v1::Balance) -> ClusterBalanceBody {
    let freeze = |it: &v1::Freeze| FreezeBody {
        group: it.group,
        nodes: it.nodes.clone(),
        until: Time::from(Timestamp(it.until)),
    };
    ClusterBalanceBody {
        state: match balance.state() {
            v1::BalanceState::Settled => BalanceState::Settled,
            v1::BalanceState::Moving => BalanceState::Moving,
            v1::BalanceState::Waiting | v1::BalanceState::Unspecified => BalanceState::Waiting,
            v1::BalanceState::Frozen => BalanceState::Frozen,
        },
        oversized_groups: balance.oversized.iter().map(|it| it.group).collect(),
        freezes: balance.freezes.iter().map(freeze).collect(),
    }
}
