//! Delivers drand beacon rounds to the queues whose draws need them.
//!
//! Several gateways may deliver concurrently: a round has only one signature, and recording it is idempotent. A gateway
//! with no drand URL logs a warning for overdue queues.

use super::service::QueueService;
use crate::common::error::ServiceError;
use crate::drand::{Chain, DrandSources};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Weak;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::{Applied, Consistency};
use vestibule_engine::{
    GetBeacons, GroupId, InGroup, Millis, PlannedBeacon, RecordBeacon, RequestId, ShardCommand, ShowtimeId, Timestamp,
};

/// How often the groups are queried for the rounds their queues need.
const REFRESH_INTERVAL: Duration = Duration::from_secs(10);
/// How often to check whether a round is due.
const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// The initial backoff after a failed delivery. It doubles with each failure.
const BACKOFF_MIN: Duration = Duration::from_secs(1);
const BACKOFF_MAX: Duration = Duration::from_secs(60);
/// How long a gateway with no drand URL waits for other gateways to deliver a round before it warns.
const WARNING_DELAY: Millis = Millis(10_000);

/// A chain name and a round number.
type Round = (&'static str, u64);

#[derive(Default)]
struct BeaconWatcher {
    planned: BTreeMap<GroupId, Vec<PlannedBeacon>>,
    refreshed_at: Option<Instant>,
    /// The next retry time and current backoff of each round whose delivery failed.
    backoffs: BTreeMap<Round, (Instant, Duration)>,
    /// Queues whose missing round has already been logged.
    warned: BTreeSet<ShowtimeId>,
}

/// Runs as long as the gateway exists.
pub(crate) async fn run_beacon_delivery(service: Weak<QueueService>, sources: DrandSources) {
    let mut watch = BeaconWatcher::default();
    while let Some(service) = service.upgrade() {
        watch.poll(&service, &sources).await;
        drop(service);
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

impl BeaconWatcher {
    async fn poll(&mut self, service: &QueueService, sources: &DrandSources) {
        if self.refreshed_at.is_none_or(|at| at.elapsed() >= REFRESH_INTERVAL) {
            self.refresh(service).await;
            self.refreshed_at = Some(Instant::now());
            if sources.is_empty() {
                self.warn(service.ctx.clock.now());
            }
        }
        if sources.is_empty() {
            return;
        }
        for (round, (chain, showtimes)) in self.due(service) {
            if deliver_round(service, sources, chain, round.1, &showtimes).await {
                self.backoffs.remove(&round);
                let is_over = |beacon: &PlannedBeacon| showtimes.contains(&beacon.showtime);
                self.planned.values_mut().for_each(|planned| planned.retain(|beacon| !is_over(beacon)));
            } else {
                let pause = self.backoffs.get(&round).map_or(BACKOFF_MIN, |(_, pause)| (*pause * 2).min(BACKOFF_MAX));
                self.backoffs.insert(round, (Instant::now() + pause, pause));
            }
        }
    }

    /// Reloads the planned rounds from all groups, keeping the previous result for a group that fails.
    async fn refresh(&mut self, service: &QueueService) {
        let count = service.ctx.cache.group_count().await.unwrap_or_default();
        for group in (1..=count).map(GroupId) {
            let answer = service.ctx.cluster.ask(InGroup(group, GetBeacons), Consistency::AppliedMin(0)).await;
            match answer.map_err(ServiceError::from) {
                Ok(planned) => drop(self.planned.insert(group, planned)),
                Err(error) => {
                    tracing::debug!(%group, code = %error.code(), "failed to query planned beacon rounds")
                }
            }
        }
        let planned = |round: &Round| self.planned.values().flatten().any(|beacon| beacon.plan.round == round.1);
        self.backoffs.retain(|round, _| planned(round));
    }

    fn warn(&mut self, now: Timestamp) {
        for (showtime, (chain, round)) in self.newly_overdue(now) {
            tracing::warn!(
                event = "drand_url_missing",
                %showtime,
                chain,
                round,
                "queue is waiting for its drand round and no --drand-url is set: submit the round with `vestibule \
                 ctl beacon`"
            );
        }
    }

    /// Queues still waiting for a round published at least `WARNING_DELAY` ago. Each is returned only once.
    fn newly_overdue(&mut self, now: Timestamp) -> Vec<(ShowtimeId, Round)> {
        let mut waiting = BTreeMap::new();
        for beacon in self.planned.values().flatten().filter(|beacon| beacon.opens_at <= Some(now)) {
            let Some(chain) = Chain::of(&beacon.plan.source) else { continue };
            if chain.published_at(beacon.plan.round) + WARNING_DELAY <= now {
                waiting.insert(beacon.showtime, (chain.name, beacon.plan.round));
            }
        }
        self.warned.retain(|showtime| waiting.contains_key(showtime));
        waiting.into_iter().filter(|(showtime, _)| self.warned.insert(*showtime)).collect()
    }

    /// Published rounds and the queues waiting for them.
    fn due(&self, service: &QueueService) -> BTreeMap<Round, (&'static Chain, Vec<ShowtimeId>)> {
        let now = service.ctx.clock.now();
        let mut due = BTreeMap::new();
        for beacon in self.planned.values().flatten().filter(|beacon| beacon.opens_at <= Some(now)) {
            let Some(chain) = Chain::of(&beacon.plan.source) else { continue };
            let round = (chain.name, beacon.plan.round);
            let is_paused = self.backoffs.get(&round).is_some_and(|(until, _)| *until > Instant::now());
            if chain.published_at(round.1) <= now && !is_paused {
                due.entry(round).or_insert_with(|| (chain, Vec::new())).1.push(beacon.showtime);
            }
        }
        due
    }
}

/// Fetches a round and records it for each showtime. Returns `false` on any failure.
async fn deliver_round(
    service: &QueueService,
    sources: &DrandSources,
    chain: &'static Chain,
    round: u64,
    showtimes: &[ShowtimeId],
) -> bool {
    let Some(randomness) = sources.fetch(chain, round, &service.ctx.blocking_pool).await else { return false };
    let mut have_all = true;
    for &showtime in showtimes {
        let command = RecordBeacon { showtime, round, randomness: randomness.clone() };
        let request = RequestId(service.ctx.ids.draw());
        let applied = service.ctx.cluster.shard(showtime.group(), request, ShardCommand::RecordBeacon(command)).await;
        match applied.and_then(Applied::outcome).map_err(ServiceError::from) {
            Ok(_) => {
                tracing::info!(event = "draw_completed", %showtime, chain = chain.name, round, "queue draw completed")
            }
            Err(error) => {
                have_all = false;
                tracing::warn!(
                    event = "beacon_record_failed",
                    %showtime,
                    round,
                    code = %error.code(),
                    detail = %error,
                    "failed to record beacon round"
                );
            }
        }
    }
    have_all
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::BeaconPlan;

    #[test]
    fn overdue_round_is_reported_once() {
        let chain = &Chain::KNOWN[0];
        let round = 34_120_622;
        let published_at = chain.published_at(round);
        let planned = |counter, source: String| PlannedBeacon {
            showtime: ShowtimeId::new(GroupId(1), counter),
            opens_at: Some(published_at),
            plan: BeaconPlan { source, round },
        };
        let drand = planned(1, chain.source());
        let other = planned(2, "a lottery".to_owned());
        let named = vec![(drand.showtime, (chain.name, round))];
        let mut watch = BeaconWatcher::default();
        watch.planned.insert(GroupId(1), vec![drand, other]);
        assert!(watch.newly_overdue(published_at).is_empty(), "another gateway may still deliver the round");
        assert_eq!(watch.newly_overdue(published_at + WARNING_DELAY), named);
        assert!(watch.newly_overdue(published_at + WARNING_DELAY).is_empty(), "an overdue round is reported only once");
    }
}
