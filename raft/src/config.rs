//! Node configuration, injected dependencies and startup errors.

use crate::checkpoint::{ForeignCheckpoints, NoAnswer, PAGE_BYTES};
use crate::seams::{
    CheckpointStore, Clock, Connector, Disk, MemoryMeter, Spawner, Unmeasured, check_address, is_damage,
};
use crate::types::NodeId;
use crate::wal::{OpenError, Owner, WalConfig};
use openraft::{Config, SnapshotPolicy};
use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::placement::GROUPS_MAX;
use vestibule_cluster::tls::{self, Tls};
use vestibule_engine::{LEVEL_MAX, Level, check_node_name};
use vestibule_proto::v1::InitPlan;
pub use vestibule_sync::proposal_queue::Bounds;

/// The longest that a snapshot may take: a day.
const SNAPSHOT_MAX_MILLIS: u64 = 86_400_000;
/// A leader counts as lost after this multiple of the maximum election timeout without contact.
const LEADER_TIMEOUT_FACTOR: u32 = 4;
/// Settings of a node.
#[derive(Debug, Clone)]
pub struct NodeConfig {
    /// The node id.
    pub id: NodeId,
    /// The cluster's name.
    pub cluster: String,
    /// The address (host and port) at which other nodes and gateways reach this one.
    pub address: String,
    /// The nodes that form a new cluster together, with their addresses, including this one. Empty on a node that joins
    /// a cluster.
    pub peers: BTreeMap<NodeId, String>,
    /// Addresses of nodes in the cluster to join. If both this and `peers` are empty, the node waits for an operator to
    /// add it.
    pub join: Vec<String>,
    /// The number of shard groups of a new cluster, from 1 to [`GROUPS_MAX`]. Ignored once the directory has stored a
    /// group count.
    pub groups: u32,
    /// Raft's timing.
    pub timing: Timing,
    /// The write-ahead log's size limits.
    pub wal: WalConfig,
    /// The interval between checkpoints. It stretches up to twelvefold while checkpoints are slow.
    pub checkpoint_interval: Duration,
    /// This many bytes of applied log trigger an early checkpoint.
    pub checkpoint_bytes: u64,
    /// The rate limit for sending snapshots, shared by all receivers.
    pub snapshot_bytes_per_second: u64,
    /// After this many entries a snapshot is made and the log purged.
    pub snapshot_entries: u64,
    /// When the log has more segments than this, groups with entries in the oldest segment must purge them.
    pub segments_max: usize,
    /// The node's certificates. Without them the node uses plain text and does not authenticate callers.
    pub tls: Option<Tls>,
    /// How long a showtime may stay partly created before the controller assumes that its gateway has failed and
    /// completes the creation.
    pub showtime_timeout: Duration,
    /// How many commands may wait for a group's proposer, and how many share an entry.
    pub proposals: Bounds,
    /// How many bytes of rows are read from a checkpoint, or sent in a snapshot, at a time.
    pub checkpoint_page_bytes: usize,
}

/// The maximum length of a zone name.
const ZONE_LEN_MAX: usize = 63;

/// Additional node settings. Start from [`NodeOptions::default`].
#[derive(Clone)]
pub struct NodeOptions {
    /// Measures the node's memory. With the default meter, memory never counts as low.
    pub meter: Arc<dyn MemoryMeter>,
    /// The software version that the node emulates.
    pub version: Version,
    /// The node's failure domain, such as a rack, room or region. Each group is spread over as many zones as possible.
    pub zone: Option<String>,
    /// The rebalancing freeze: for this long before and after a large opening, the controller moves nothing to or from
    /// the nodes of its shard, unless a node fails.
    pub freeze_window: Duration,
    /// The controller balances the nodes once none has come or gone for this long.
    pub rebalance_after: Duration,
    /// The minimum weight of a replica in bytes, so that small and empty shards are spread by their number.
    pub weight_min: u64,
    /// Showtimes and orders that are unchanged for this long are compressed.
    pub pack_after: Duration,
    /// The node's stable name. Its certificate then binds to the name instead of the id.
    pub name: Option<String>,
    /// The plan by which this node founded its cluster. Other founders read it from this node.
    pub init_plan: Option<InitPlan>,
    /// After this long, the replicas of an unreachable node are rebuilt on other nodes. `None` disables this.
    pub replace_dead_after: Option<Duration>,
    /// Keeps the cluster version until an operator finalises an upgrade. Ignored while founding a cluster.
    pub hold_cluster_version: bool,
    /// A hash of the backup and options from which this node's data was restored. A node with another one has a different state
    /// at the same log position, so the two refuse each other.
    pub restore_id: Option<u64>,
}

impl Default for NodeOptions {
    fn default() -> Self {
        Self {
            meter: Arc::new(Unmeasured),
            version: Version::default(),
            zone: None,
            freeze_window: Duration::from_secs(5 * 60),
            rebalance_after: Duration::from_secs(15),
            weight_min: 8 << 20,
            pack_after: crate::state::COMPRESS_AFTER,
            name: None,
            init_plan: None,
            replace_dead_after: Some(Duration::from_secs(5 * 60)),
            hold_cluster_version: false,
            restore_id: None,
        }
    }
}

impl NodeOptions {
    /// Validates the settings.
    pub fn check(&self) -> Result<(), StartError> {
        if let Some((name, Err(reason))) = self.name.as_ref().map(|name| (name, check_node_name(name))) {
            return Err(StartError::Config(format!("invalid node name {name:?}: {reason}")));
        }
        match &self.zone {
            Some(zone) if !is_valid_name(zone) || zone.len() > ZONE_LEN_MAX => Err(StartError::Config(format!(
                "invalid zone {zone:?}: expected 1 to {ZONE_LEN_MAX} letters, digits, '-', '_' or '.'"
            ))),
            _ => Ok(()),
        }
    }
}

fn is_valid_name(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
}

/// Raft's timing.
#[derive(Debug, Clone, Copy)]
pub struct Timing {
    /// How often a leader without new entries sends a heartbeat.
    pub heartbeat: Duration,
    /// The shortest time that a node waits, after a silent leader's lease has expired, before it stands for election.
    pub election_min: Duration,
    /// The maximum election timeout, which is also the duration of a leader's lease. A new leader is elected between
    /// `election_max + election_min` and twice `election_max` after the last heartbeat.
    pub election_max: Duration,
}

impl Timing {
    /// The time without contact after which a leader counts as lost.
    pub(crate) fn leader_timeout(&self) -> Duration {
        self.election_max * LEADER_TIMEOUT_FACTOR
    }
}

impl Default for Timing {
    fn default() -> Self {
        Self {
            heartbeat: Duration::from_millis(100),
            election_min: Duration::from_millis(200),
            election_max: Duration::from_millis(350),
        }
    }
}

impl NodeConfig {
    /// The default settings for node `id` in a new cluster of `peers`.
    pub fn new(id: NodeId, cluster: impl Into<String>, peers: BTreeMap<NodeId, String>, groups: u32) -> Self {
        Self {
            id,
            cluster: cluster.into(),
            address: peers.get(&id).cloned().unwrap_or_default(),
            peers,
            join: Vec::new(),
            groups,
            timing: Timing::default(),
            wal: WalConfig::default(),
            checkpoint_interval: Duration::from_millis(250),
            checkpoint_bytes: 16 << 20,
            snapshot_bytes_per_second: 64 << 20,
            snapshot_entries: 5_000,
            segments_max: 4,
            tls: None,
            showtime_timeout: Duration::from_secs(10),
            // Commands that create venues contain whole seat plans, so allow for a few long ones.
            proposals: Bounds { len_max: 8_192, bytes_max: 32 << 20, batch_len_max: 1_024, batch_bytes_max: 1 << 20 },
            checkpoint_page_bytes: PAGE_BYTES,
        }
    }

    /// The default settings for node `id` at `address`, which joins a cluster through the nodes at `join`.
    pub fn joining(id: NodeId, cluster: impl Into<String>, address: String, join: Vec<String>) -> Self {
        Self { address, join, ..Self::new(id, cluster, BTreeMap::new(), 1) }
    }

    /// Validates the settings.
    pub fn check(&self) -> Result<(), StartError> {
        self.check_for(None)
    }

    /// Validates the settings of a node that may have a name.
    pub fn check_for(&self, name: Option<&str>) -> Result<(), StartError> {
        let bad = |reason: String| Err(StartError::Config(reason));
        let node = name.map_or_else(|| self.id.to_string(), str::to_owned);
        if !is_valid_name(&self.cluster) {
            return bad(format!("invalid cluster name {:?}: expected letters, digits, '-', '_' or '.'", self.cluster));
        }
        if self.id == 0 || self.peers.contains_key(&0) {
            return bad("node ids start at 1".to_owned());
        }
        if !self.peers.is_empty() && !self.peers.contains_key(&self.id) {
            return bad(format!("node {} is not among the peers", self.id));
        }
        check_address(&self.address)
            .map_err(|reason| StartError::Config(format!("invalid advertised address of node {node}: {reason}")))?;
        for address in self.peers.values().chain(&self.join) {
            check_address(address).map_err(|reason| StartError::Config(format!("invalid peer address: {reason}")))?;
        }
        let names = [tls::NODE.to_owned(), name.map_or_else(|| tls::node_name(self.id), tls::named_node)];
        if let Some(missing) = names.iter().find(|name| self.tls.as_ref().is_some_and(|tls| !tls.is_named(name))) {
            return bad(format!("the certificate of node {node} does not name {missing}"));
        }
        if self.groups == 0 || self.groups > GROUPS_MAX {
            return bad(format!("invalid number of groups {}: expected 1 to {GROUPS_MAX}", self.groups));
        }
        let Bounds { len_max, bytes_max, batch_len_max, .. } = self.proposals;
        if len_max == 0 || batch_len_max == 0 || bytes_max < self.wal.entry_len_max() {
            let entry_len_max = self.wal.entry_len_max();
            return bad(format!(
                "the log accepts commands of {entry_len_max} bytes, which cannot pass a proposal queue limited to \
                 {len_max} commands, {bytes_max} bytes and batches of {batch_len_max}"
            ));
        }
        Ok(())
    }

    pub(crate) fn raft_config(&self) -> Result<Arc<Config>, StartError> {
        let millis = |span: Duration| u64::try_from(span.as_millis()).unwrap_or(u64::MAX);
        let config = Config {
            cluster_name: self.cluster.clone(),
            heartbeat_interval: millis(self.timing.heartbeat),
            election_timeout_min: millis(self.timing.election_min),
            election_timeout_max: millis(self.timing.election_max),
            // Each replica enables its elections once it may campaign.
            enable_elect: false,
            enable_pre_vote: Some(true),
            enable_leader_restore: Some(false),
            // A follower may have truncated a torn log tail (decision 2). Without this setting its leader would stop,
            // or never find where their logs match. Other checks ensure that only the last frame can be missing: a node
            // with lost or rolled-back data is rejected (`roster`, `rollback`), and a node with a truncated log stays
            // out of elections until it has caught up (`vote_recovery`).
            allow_log_reversion: Some(true),
            snapshot_policy: SnapshotPolicy::LogsSinceLast(self.snapshot_entries),
            // openraft's own purging is off, because it may undo a purge that was requested explicitly. Groups purge by
            // themselves.
            max_in_snapshot_log_to_keep: u64::MAX,
            // Effectively unlimited, because the duration depends on the snapshot's size. The sender detects stalled or
            // slow receivers itself.
            install_snapshot_timeout: SNAPSHOT_MAX_MILLIS,
            ..Config::default()
        };
        Ok(Arc::new(config.validate().map_err(|error| StartError::Config(error.to_string()))?))
    }
}

/// A node's injected dependencies.
#[derive(Clone)]
pub struct NodeSeams {
    /// The clock.
    pub clock: Arc<dyn Clock>,
    /// Connections to the other nodes.
    pub connector: Arc<dyn Connector>,
    /// Threads for the log and the checkpoints.
    pub spawner: Arc<dyn Spawner>,
    /// The files of the log.
    pub disk: Arc<dyn Disk>,
    /// The store for checkpoints.
    pub store: Arc<dyn CheckpointStore>,
    /// The owner recorded in every log file and in the checkpoints.
    pub owner: Owner,
}

/// Why a node cannot start.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    /// The settings are invalid.
    #[error("{0}")]
    Config(String),
    /// The log cannot be opened.
    #[error(transparent)]
    Log(#[from] OpenError),
    /// The checkpoints are corrupt, or sled panicked on them. They may be quarantined, because they can be restored
    /// from the log or from another node.
    #[error("{0}")]
    Checkpoint(#[source] io::Error),
    /// The checkpoints cannot be read now. They may be intact and the only copy, so they must not be quarantined.
    #[error("the checkpoints cannot be read, but may be intact: {0}")]
    CheckpointUnread(#[source] io::Error),
    /// The checkpoints belong to another node, so they must not be deleted.
    #[error(transparent)]
    ForeignCheckpoints(ForeignCheckpoints),
    /// Raft failed to start.
    #[error("{0}")]
    Raft(String),
    /// A thread cannot be started, the disk has failed, or files cannot be closed.
    #[error(transparent)]
    Io(#[from] io::Error),
}

impl StartError {
    pub(crate) fn from_checkpoint_error(error: io::Error) -> Self {
        let inner = error.get_ref();
        if let Some(foreign) = inner.and_then(|inner| inner.downcast_ref::<ForeignCheckpoints>()) {
            return Self::ForeignCheckpoints(*foreign);
        }
        let has_died = inner.and_then(|inner| inner.downcast_ref::<NoAnswer>()) == Some(&NoAnswer::Stopped);
        if has_died || is_damage(&error) { Self::Checkpoint(error) } else { Self::CheckpointUnread(error) }
    }

    /// Whether a later attempt may succeed: the disk is full or slow at the moment.
    pub(crate) fn is_transient(&self) -> bool {
        match self {
            Self::CheckpointUnread(error) => {
                matches!(error.kind(), io::ErrorKind::StorageFull | io::ErrorKind::TimedOut)
            }
            _ => false,
        }
    }
}

/// The software version that a node emulates.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Version {
    /// The highest level (cluster version) that the node supports.
    pub level: Level,
    /// How long a disconnected client still prevents upgrades to levels that it does not support. The client may be
    /// about to reconnect, or its node may have restarted.
    pub client_memory: Duration,
}

impl Default for Version {
    /// This program's own version.
    fn default() -> Self {
        Self { level: LEVEL_MAX, client_memory: Duration::from_secs(15) }
    }
}
