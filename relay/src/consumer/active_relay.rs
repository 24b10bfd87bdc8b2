//! Elects the one relay that sends to a destination whose limits apply to all relays together.
//!
//! The election uses the sinks' own leases, so it depends on no single group: the holder of the first live lease, in
//! order of group and sink, is active. Relays that start at the same moment may both send until they next check.

use super::GroupSink;
use crate::context::RETRY_DELAY;
use futures::future::join_all;
use std::sync::atomic::Ordering;
use tokio::time::{Instant, timeout};
use vestibule_cluster::Consistency;
use vestibule_engine::{GetSinks, GroupId, InGroup};

/// Whether this relay may hold the sink's lease.
pub(super) async fn may_serve(target: &GroupSink) -> bool {
    let sinks = target.deliverer.sinks_sharing_limits();
    let Some(&name) = sinks.first() else { return true };
    let context = &target.context;
    // All sinks and groups of a destination share one check a second.
    let mut elections = context.elections.lock().await;
    if let Some(election) = elections.get(name).filter(|it| it.checked_at.elapsed() < RETRY_DELAY) {
        return election.is_won;
    }
    let is_won = match first_live_lease(target, &sinks).await {
        Some((group, sink)) => context.leases.lock().contains(&(group, sink.to_owned())),
        None => true,
    };
    elections.insert(name.to_owned(), crate::context::Election { is_won, checked_at: Instant::now() });
    is_won
}

/// A group that does not answer is left out, because nobody can renew its leases.
async fn first_live_lease<'a>(target: &GroupSink, sinks: &[&'a str]) -> Option<(GroupId, &'a str)> {
    let context = &target.context;
    let leased_in = async |group| {
        let view =
            timeout(RETRY_DELAY, context.cluster.ask(InGroup(group, GetSinks(None)), Consistency::AppliedMin(0)))
                .await
                .ok()?
                .ok()?;
        let now = context.clock.now();
        let is_leased = |name: &&str| view.sinks.iter().any(|it| it.sink == *name && it.leased_until > now);
        Some((group, sinks.iter().copied().find(is_leased)?))
    };
    let groups = (1..=context.groups.load(Ordering::Relaxed)).map(GroupId);
    join_all(groups.map(leased_in)).await.into_iter().flatten().next()
}
