//! Subcommands of `vestibule ctl`.

use super::addresses::{address, node_name};
use super::backup::{BackupArgs, RecoverArgs, SourceArgs};
use super::certs::CertsArgs;
use super::connection::Nodes;
use super::organisations::{OrganisationArgs, OrganisationsCommand};
use super::restore::{ReconcileArgs, RestoreArgs, ResumeArgs};
use super::sale::SaleArgs;
use clap::{Args, Subcommand};
use std::path::PathBuf;

#[derive(Debug, Subcommand)]
pub(crate) enum CtlCommand {
    /// Shows nodes with their shares, groups, leaders and their progress. Fails if there is a problem, or a drain,
    /// removal or repair is not finished.
    Status {
        #[command(flatten)]
        nodes: Nodes,
        /// Wait up to this many seconds for the cluster to become healthy [default with no number: 300]. A backup that
        /// lags is then reported, but is no failure.
        #[arg(long, value_name = "SECONDS", num_args = 0..=1, default_missing_value = "300")]
        wait: Option<u32>,
        /// List every group. By default, a terminal shows only the groups that need attention.
        #[arg(long)]
        all: bool,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Founds a cluster on empty nodes that were started with `--name`. Changes nothing if the cluster exists.
    Init {
        #[command(flatten)]
        nodes: Nodes,
        #[command(flatten)]
        until: WaitArgs,
    },
    /// Succeeds if every group keeps its quorum while these nodes are stopped.
    OkToStop {
        #[command(flatten)]
        nodes: Nodes,
        /// Node names or ids.
        #[arg(required = true, value_name = "NODE")]
        stopping: Vec<String>,
        #[command(flatten)]
        hook: HookArgs,
        /// The nodes restart one at a time in this order, each once the previous one is ready. Nodes that are no members are ignored.
        #[arg(long)]
        rollout: bool,
        /// Wait up to this many seconds until it is safe.
        #[arg(long, value_name = "SECONDS", default_value_t = 0)]
        wait: u32,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Raises the cluster version after an upgrade with `--hold-cluster-version`. Binaries can then not be rolled back.
    FinalizeUpgrade {
        #[command(flatten)]
        nodes: Nodes,
        #[command(flatten)]
        until: WaitArgs,
    },
    /// Adds a running node to the cluster. It gets its share of the groups by itself.
    AddNode {
        #[command(flatten)]
        nodes: Nodes,
        /// Node id.
        #[arg(value_parser = clap::value_parser!(u64).range(1..))]
        id: u64,
        /// Address at which the node is reached: host:port, the same as in its `--advertise` or `--listen`.
        #[arg(value_parser = address)]
        address: String,
        /// Start moving groups to it at once, and wait until the nodes are balanced.
        #[arg(long)]
        rebalance: bool,
        #[command(flatten)]
        until: WaitArgs,
    },
    /// Moves all groups and leaderships away from a node. It stays a member; `--undo` lets it take groups again.
    Drain {
        #[command(flatten)]
        nodes: Nodes,
        /// Node name or id.
        id: String,
        /// Let the node take groups again. It gets its share back by itself.
        #[arg(long, conflicts_with = "ignore_freeze")]
        undo: bool,
        /// Proceed even if fewer active nodes remain than the replication factor.
        #[arg(long, conflicts_with = "undo")]
        force: bool,
        #[command(flatten)]
        freeze: FreezeArgs,
        #[command(flatten)]
        until: WaitArgs,
    },
    /// Decommissions a running or dead node: replaces its replicas and removes it. Its id cannot be reused.
    RemoveNode {
        #[command(flatten)]
        nodes: Nodes,
        /// Node name or id.
        id: String,
        /// Proceed even if fewer active nodes remain than the replication factor.
        #[arg(long)]
        force: bool,
        #[command(flatten)]
        freeze: FreezeArgs,
        #[command(flatten)]
        until: WaitArgs,
    },
    /// Scales down: removes every named node except these. Changes nothing if there is no other.
    RetainNodes {
        #[command(flatten)]
        nodes: Nodes,
        /// Names of the nodes that stay. At least three of them must be active.
        #[arg(required = true, value_name = "NAME", value_delimiter = ',', value_parser = node_name)]
        names: Vec<String>,
        #[command(flatten)]
        freeze: FreezeArgs,
        #[command(flatten)]
        hook: HookArgs,
        #[command(flatten)]
        until: WaitArgs,
    },
    /// Transfers the leadership of a group to one of its voters.
    Transfer {
        #[command(flatten)]
        nodes: Nodes,
        /// The group: 3 or g3.
        #[arg(value_parser = parse_group)]
        group: u32,
        /// Name or id of the new leader.
        to: String,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Shows the number of shard groups and those dedicated to high-demand sales, or adds groups.
    Groups {
        #[command(flatten)]
        nodes: Nodes,
        /// The new total number of groups. Groups cannot be removed.
        #[arg(value_parser = clap::value_parser!(u32).range(1..=1024))]
        count: Option<u32>,
        #[command(flatten)]
        until: WaitArgs,
    },
    /// Sets how many events each shard keeps for a relay that has stalled. A join is one event.
    Limits {
        #[command(flatten)]
        nodes: Nodes,
        /// The number of events. Each takes up to 512 bytes of memory. A new group begins with 4,000,000.
        #[arg(long, value_parser = clap::value_parser!(u64).range(1_000..=100_000_000))]
        events: u64,
        /// Change only this group [default: all shards].
        #[arg(long, value_parser = clap::value_parser!(u32).range(1..=1024))]
        group: Option<u32>,
    },
    /// Balances the nodes now, shows the progress and waits. The cluster also does this by itself, once its nodes are
    /// stable.
    Rebalance {
        #[command(flatten)]
        nodes: Nodes,
        /// First wait until the nodes with these names have joined and are reachable: `name,name,…`.
        #[arg(long, value_name = "NAMES", value_delimiter = ',', value_parser = node_name)]
        wait_for: Vec<String>,
        #[command(flatten)]
        freeze: FreezeArgs,
        #[command(flatten)]
        hook: HookArgs,
        #[command(flatten)]
        until: WaitArgs,
    },
    /// Manages organisations.
    #[command(subcommand)]
    Organisations(OrganisationsCommand),
    /// Prints an access token for an organiser. Anybody who reaches the nodes can do this.
    Token {
        #[command(flatten)]
        nodes: Nodes,
        #[command(flatten)]
        organisation: OrganisationArgs,
        /// Print a token for operators instead, for the calls under `/api/v1/admin`.
        #[arg(long, conflicts_with_all = ["organisation", "create"])]
        admin: bool,
    },
    /// Prints a single-use sign-in link for an organiser, valid for 15 minutes. Anyone with operator access to the
    /// nodes can do this.
    SignIn {
        #[command(flatten)]
        nodes: Nodes,
        #[command(flatten)]
        organisation: OrganisationArgs,
        /// Print a link for operators instead, to the page of the cluster.
        #[arg(long, conflicts_with_all = ["organisation", "create"])]
        admin: bool,
        /// Public URL of a gateway, such as `https://tickets.example`. Nodes cannot supply it, so without this option
        /// the link uses `http://127.0.0.1:8080` and a warning is printed.
        #[arg(long, env = "VESTIBULE_PUBLIC_URL")]
        public_url: Option<String>,
    },
    /// Requests a health URL of a node or a gateway; fails unless the response is a success.
    Health {
        /// For example `http://127.0.0.1:9101/health/ready`.
        url: String,
        /// Seconds to wait for the response.
        #[arg(long, default_value_t = 2, value_parser = clap::value_parser!(u64).range(1..=60))]
        timeout: u64,
    },
    /// Takes a backup of the whole cluster while it runs, and verifies it.
    Backup(BackupArgs),
    /// Rotates the token signing keys. Requires an operator certificate.
    RotateKeys(RotateArgs),
    /// Lists the erasures of the last 400 days, as tombstones that name no person.
    Erasures(ErasuresArgs),
    /// Reads a whole backup, and checks everything in it.
    VerifyBackup {
        /// The backup: a file, `s3://BUCKET/KEY`, or `-` for standard input. With a trailing slash, the newest backup in
        /// that directory.
        file: PathBuf,
        #[command(flatten)]
        source: SourceArgs,
        /// Also replay the directory's log from one full backup to the next and to its end, and compare the results.
        #[arg(long)]
        replay: bool,
        /// With `--replay`, the cluster to check, if the directory has the logs of several.
        #[arg(long, value_name = "NAME")]
        archive: Option<String>,
        /// Print one line of JSON.
        #[arg(long)]
        json: bool,
    },
    /// Records for monitoring that a backup from `backup --out -` has been stored.
    RecordBackup {
        #[command(flatten)]
        nodes: Nodes,
    },
    /// Stops `status` from expecting continuous backup, after you have stopped the shipper for good.
    DisableBackupCheck {
        #[command(flatten)]
        nodes: Nodes,
    },
    /// Writes a backup of a point in time, from the log that `backup --follow` has stored.
    Replay(super::ReplayArgs),
    /// Prepares the data directory of one node of a new cluster from a backup.
    Restore(RestoreArgs),
    /// Lists what the payment providers took and refunded since a given time or a restored backup, and what to do about
    /// each. Moves no money.
    Reconcile(ReconcileArgs),
    /// Resumes what a restore has paused or suspended. Requires an operator certificate.
    Resume(ResumeArgs),
    /// Writes a backup from the data of stopped nodes, after the other nodes are permanently lost. The data is not
    /// modified.
    Recover(RecoverArgs),
    /// Issues mTLS certificates for a cluster, creating a CA if the directory has none.
    Certs(CertsArgs),
    /// Checks the data of a stopped node, and lists everything that is damaged or cannot be checked.
    VerifyData {
        /// The node's data directory. Nothing in it is changed.
        directory: PathBuf,
        /// Timeout for reading checkpoints, in seconds without progress. On timeout they are reported as not checked.
        /// The whole read may take longer.
        #[arg(long, value_name = "SECONDS", default_value_t = 120)]
        read_timeout_seconds: u64,
        /// Directory for a temporary copy of the checkpoints; by default the system's temporary directory.
        #[arg(long)]
        scratch: Option<PathBuf>,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Accepts a stopped node's data as it is. Use this if the node is waiting for logs from permanently lost nodes, or
    /// after all nodes were rolled back together. Data that exists only on other nodes may be lost.
    AcceptData {
        /// The node's data directory.
        directory: PathBuf,
    },
    /// Verifies and submits the drand round that a queue is waiting for, if no gateway can fetch it.
    Beacon {
        /// The gateway's URL.
        #[arg(long, env = "VESTIBULE_URL")]
        url: String,
        /// The organiser's token, as `ctl token` prints it.
        #[arg(long, env = "VESTIBULE_TOKEN")]
        token: String,
        /// The showtime whose queue is waiting.
        showtime: String,
        /// File with the round, as served by `https://api.drand.sh/CHAIN/public/ROUND`. Without it, the command only
        /// prints which round is needed.
        round: Option<PathBuf>,
    },
    /// Puts a showtime on sale through a gateway: creates the venue, event and showtime, and opens the queue.
    Sell {
        /// The gateway's URL.
        #[arg(long, env = "VESTIBULE_URL")]
        url: String,
        /// The organiser's token, as `ctl token` prints it.
        #[arg(long, env = "VESTIBULE_TOKEN")]
        token: String,
        #[command(flatten)]
        sale: SaleArgs,
        /// Print one line of JSON.
        #[arg(long)]
        json: bool,
    },
}

/// For commands that the Helm chart runs as hooks. Its image has no shell in which to test a condition.
#[derive(Debug, Clone, Args)]
pub(crate) struct HookArgs {
    /// Succeed without doing anything. The Helm chart sets this when a release does not need the command.
    #[arg(long, env = "VESTIBULE_SKIP_HOOK")]
    skip_hook: bool,
    /// Run only if this environment variable is set, and otherwise succeed. The Helm chart uses it for a first install.
    #[arg(long, value_name = "VARIABLE")]
    skip_hook_without: Vec<String>,
}

impl HookArgs {
    pub(crate) fn is_skipped(&self) -> bool {
        self.skip_hook || self.skip_hook_without.iter().any(|name| std::env::var_os(name).is_none())
    }
}

/// For commands that move replicas.
#[derive(Debug, Clone, Copy, Args)]
pub(crate) struct FreezeArgs {
    /// End the freezes around large openings, so that replicas move now. Their buyers may notice a short pause.
    #[arg(long)]
    pub(crate) ignore_freeze: bool,
}

/// Whether to wait for a change, and how to print the result.
#[derive(Debug, Clone, Copy, Args)]
pub(crate) struct WaitArgs {
    /// Return as soon as the change is recorded, without waiting until it is finished.
    #[arg(long)]
    pub(crate) no_wait: bool,
    /// Seconds that the change may take.
    #[arg(long, default_value_t = 600)]
    pub(crate) timeout_seconds: u64,
    /// Print JSON.
    #[arg(long)]
    pub(crate) json: bool,
}

fn parse_group(text: &str) -> Result<u32, String> {
    text.strip_prefix('g')
        .unwrap_or(text)
        .parse()
        .map_err(|_| format!("invalid group {text:?}: expected a number such as 3 or g3"))
}

#[derive(Debug, Args)]
pub(crate) struct RotateArgs {
    #[command(flatten)]
    pub(crate) nodes: Nodes,
    /// A gateway was compromised: rotate without overlap. All users must sign in again; guests keep their queue
    /// positions, and codes stay valid.
    #[arg(long)]
    pub(crate) compromised: bool,
    /// After a compromise, revoke the old keys completely. Guests lose their queue positions, and codes become invalid.
    /// Requires --compromised.
    #[arg(long, requires = "compromised")]
    pub(crate) revoke_all: bool,
}

#[derive(Debug, Args)]
pub(crate) struct ErasuresArgs {
    #[command(flatten)]
    pub(crate) nodes: Nodes,
    /// Replay the erasures in this file instead: the output of this command, or a gateway log.
    #[arg(long, value_name = "FILE")]
    pub(crate) repeat: Option<PathBuf>,
}
