//! Node discovery: maintains the client's list of node addresses.

use super::session::SESSION_TIMEOUT;
use crate::cluster::Cluster;
use crate::grpc::{GrpcCluster, SESSIONS_MAX, lock};
use crate::unreached::Unreached;
use futures::future::join_all;
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Weak;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{GroupId, NodeState};
use vestibule_proto::v1;

/// How often each node is asked for the list of nodes.
pub(crate) const MEMBERS_INTERVAL: Duration = Duration::from_secs(5);
/// The retry interval for an unreachable node. Until it responds, its groups are reached through other nodes.
const UNREACHABLE_RETRY: Duration = Duration::from_secs(1);
/// The retry interval while no node responds. It must be short: when all nodes are being replaced, the client must
/// discover a new node before the last known one is gone.
const MEMBERS_RETRY: Duration = Duration::from_millis(200);

impl GrpcCluster {
    /// The addresses of the known nodes.
    pub fn seeds(&self) -> Vec<String> {
        lock(&self.seeds).clone()
    }

    /// The cluster's name, as reported by the known nodes other than those in `except`. Fails if they report different
    /// names.
    pub async fn cluster_name(&self, except: &[&str]) -> Result<String, tonic::Status> {
        let seeds = self.seeds().into_iter().filter(|seed| !except.contains(&seed.as_str()));
        let asked = seeds.map(async |seed| (self.status(&seed, SESSION_TIMEOUT).await, seed));
        let mut found: Option<(String, String)> = None;
        let mut last = tonic::Status::unavailable("no node is known");
        for (answer, seed) in join_all(asked).await {
            match (answer, &found) {
                (Err(status), _) => {
                    last = tonic::Status::new(status.code(), format!("{seed}: {}", Unreached::of(&status)))
                }
                (Ok(status), None) => found = Some((status.cluster, seed)),
                (Ok(status), Some((name, other))) if status.cluster != *name => {
                    let reason = format!("{other} belongs to the cluster {name:?}, but {seed} to {:?}", status.cluster);
                    return Err(tonic::Status::failed_precondition(reason));
                }
                (Ok(_), Some(_)) => {}
            }
        }
        found.map(|(name, _)| name).ok_or(last)
    }

    /// Shuffles the node order, using the random number `draw`. Gateways start with the same list, so they would
    /// otherwise all read from its first node and all fail over to the second.
    pub fn shuffle(&self, draw: u64) {
        self.shuffle_seed.store(draw, Ordering::Relaxed);
        self.sort_seeds(&mut lock(&self.seeds));
    }

    fn sort_seeds(&self, seeds: &mut [String]) {
        let order = self.shuffle_seed.load(Ordering::Relaxed);
        if order != 0 {
            seeds.sort_by_cached_key(|address| {
                let mut hasher = DefaultHasher::new();
                (order, address).hash(&mut hasher);
                hasher.finish()
            });
        }
    }

    /// Adds addresses of nodes.
    pub fn add_seeds(&self, addresses: impl IntoIterator<Item = String>) {
        let mut seeds = lock(&self.seeds);
        for address in addresses {
            if !address.is_empty() && !seeds.contains(&address) && seeds.len() < SESSIONS_MAX {
                seeds.push(address);
            }
        }
        self.sort_seeds(&mut seeds);
    }

    /// Updates the known addresses from a node's member list: adds new ones and drops stale ones. Configured addresses
    /// stay until their node is removed.
    pub(crate) fn update_members(&self, status: &v1::StatusResponse) {
        let is_removed = |member: &&v1::Member| member.state == NodeState::Removed.as_str();
        let addresses = |members: Vec<&v1::Member>| members.into_iter().map(|member| member.address.clone()).collect();
        let (gone, present) = status.members.iter().partition::<Vec<_>, _>(is_removed);
        gone.iter().for_each(|member| lock(&self.known_nodes).forget_removed(&status.cluster, member.node));
        // A node that has not read the directory reports the addresses it was started with, which may be old.
        let is_read = present.iter().any(|member| !member.state.is_empty());
        let gone: BTreeSet<String> = addresses(gone);
        let present: BTreeSet<String> = addresses(present);
        if is_read && self.has_latest_members(status) {
            let is_kept = |address: &String| {
                present.contains(address) || self.configured_seeds.contains(address) && !gone.contains(address)
            };
            lock(&self.seeds).retain(is_kept);
            lock(&self.routes).retain(|address, _| is_kept(address));
            lock(&self.leaders).retain(|_, route| is_kept(&route.address));
            lock(&self.forwarders).retain(|_, address| is_kept(address));
        }
        self.add_seeds(present);
    }

    /// Whether this node's directory replica is at least as recent as in all earlier reports. A lagging replica may
    /// lack the newest nodes.
    fn has_latest_members(&self, status: &v1::StatusResponse) -> bool {
        let directory = status.groups.iter().find(|group| group.group == GroupId::DIRECTORY.0);
        directory.is_some_and(|directory| {
            let applied = directory.applied_index;
            self.members_as_of.fetch_max(applied, Ordering::Relaxed) <= applied
        })
    }

    /// The first address to try, chosen round-robin.
    pub(crate) fn next_seed(&self) -> String {
        let turn = self.round_robin_counter.fetch_add(1, Ordering::Relaxed);
        self.seed_from(|_| turn)
    }

    /// The address to try after this one. A caller that continues from its own last failure tries every node. With a
    /// shared counter, concurrent callers could each keep hitting the same nodes.
    pub(crate) fn seed_after(&self, address: &str) -> String {
        self.seed_from(|seeds| seeds.iter().position(|seed| seed == address).map_or(0, |at| at + 1))
    }

    /// The first address from this index on that is neither unreachable nor slow. If all are, each is tried
    /// in turn.
    fn seed_from(&self, place: impl Fn(&[String]) -> usize) -> String {
        let mut seeds = self.seeds();
        if !seeds.is_empty() {
            let place = place(&seeds) % seeds.len();
            seeds.rotate_left(place);
        }
        let reached = seeds.iter().position(|seed| !self.is_avoided(seed)).unwrap_or(0);
        seeds.into_iter().nth(reached).unwrap_or_default()
    }
}

/// Polls the nodes for their member lists until the client is dropped.
pub(crate) async fn poll_members(cluster: Weak<GrpcCluster>) {
    let mut asked: BTreeMap<String, Instant> = BTreeMap::new();
    loop {
        let Some(known) = cluster.upgrade() else { return };
        let now = Instant::now();
        let seeds = known.seeds();
        asked.retain(|seed, _| seeds.contains(seed));
        let identified = known.reachable_identities();
        let is_due = |seed: &String| {
            let last = asked.get(seed).map(|at| now.duration_since(*at));
            last.is_none_or(|last| last >= MEMBERS_INTERVAL) || !identified.contains_key(seed) || known.is_suspect(seed)
        };
        let due: Vec<String> = seeds.into_iter().filter(is_due).collect();
        asked.extend(due.iter().map(|seed| (seed.clone(), now)));
        let asking = due.into_iter().map(async |seed| {
            match known.status(&seed, known.scale_timeout(SESSION_TIMEOUT)).await {
                Ok(status) => {
                    known.record_status(&seed, &status, now);
                    known.update_members(&status);
                }
                Err(status) => known.record_failure(&seed, Unreached::of(&status), now),
            }
            known.record_status_time(&seed, now.elapsed());
        });
        join_all(asking).await;
        known.detect_replacement();
        known.log_isolation();
        known.log_reachability();
        let pause = if known.known_isolation().is_some() { MEMBERS_RETRY } else { UNREACHABLE_RETRY };
        drop(known);
        tokio::time::sleep(pause).await;
    }
}
