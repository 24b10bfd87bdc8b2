//! The command line.

use crate::limits::LimitArgs;
use clap::{Args, Parser, Subcommand, ValueEnum};
use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::str::FromStr;
use vestibule_client::rush::{AbsenceArgs, RedirectArgs, RushArgs};
use vestibule_raft::seams::check_address;

/// A virtual waiting room and a seat-booking engine in one replicated system.
#[derive(Debug, Parser)]
#[command(name = "vestibule", version = crate::VERSION, about, max_term_width = 100)]
pub(crate) struct Cli {
    /// The command; without one, `demo` with its defaults.
    #[command(subcommand)]
    pub(crate) command: Option<Command>,
    /// Which log lines to print, as in `info,vestibule_raft=debug` [default: `warn,vestibule=info,openraft=off`, and
    /// only warnings in a demo].
    #[arg(long, global = true, env = "VESTIBULE_LOG")]
    pub(crate) log: Option<String>,
    /// The format of log lines.
    #[arg(long, global = true, env = "VESTIBULE_LOG_FORMAT", value_enum, default_value_t = LogFormat::Text)]
    pub(crate) log_format: LogFormat,
}

/// The format of log lines.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum LogFormat {
    /// Plain text, for people.
    Text,
    /// One JSON object per line.
    Json,
}

impl Cli {
    /// The filter for log lines.
    pub(crate) fn log(&self) -> &str {
        let usual = match self.command {
            None | Some(Command::Demo(_)) => "warn,openraft=off",
            // Broker clients log every attempt. The relay already logs a failing receiver once a minute.
            Some(Command::Relay(_)) => "warn,vestibule=info,async_nats=off,rskafka=off,amqprs=off",
            Some(_) => "warn,vestibule=info,openraft=off",
        };
        self.log.as_deref().unwrap_or(usual)
    }
}

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Runs a cluster, a gateway and a relay in one process, with a showtime on sale.
    Demo(DemoArgs),
    /// Runs one node of a cluster.
    Node(NodeArgs),
    /// Runs a gateway, which serves the HTTP API and pages.
    Gateway(GatewayArgs),
    /// Runs a relay, the outbox worker that delivers emails, webhooks and broker events.
    Relay(crate::relay::RelayArgs),
    /// Runs a load test against a showtime, then checks that sales and payments are consistent.
    Rush {
        #[command(flatten)]
        crowd: RushArgs,
        #[command(flatten)]
        absences: AbsenceArgs,
        #[command(flatten)]
        redirects: RedirectArgs,
    },
    /// Estimates the nodes, gateways, memory, disk and bandwidth that an on-sale needs.
    Capacity(crate::capacity::CapacityArgs),
    /// Generates and validates seating plans.
    #[command(subcommand)]
    Plan(PlanCommand),
    /// Verifies that a queue's draw was fair.
    #[command(subcommand)]
    Draw(DrawCommand),
    /// Manages a cluster.
    #[command(subcommand)]
    Ctl(CtlCommand),
}

#[derive(Debug, Clone, Args)]
pub(crate) struct DemoArgs {
    #[command(flatten)]
    pub(crate) sign_in: crate::identity::SignInArgs,
    /// Number of nodes.
    #[arg(long, env = "VESTIBULE_NODES_COUNT", default_value_t = 3, value_parser = clap::value_parser!(u64).range(1..=9))]
    pub(crate) nodes: u64,
    /// Number of shard groups.
    #[arg(long, env = "VESTIBULE_GROUPS", default_value_t = 8, value_parser = clap::value_parser!(u32).range(1..=64))]
    pub(crate) groups: u32,
    /// Address on which the gateway listens.
    #[arg(long, env = "VESTIBULE_HTTP", default_value = "127.0.0.1:8080")]
    pub(crate) http: SocketAddr,
    #[command(flatten)]
    pub(crate) public_url: PublicUrl,
    /// Data directory of the nodes. Restarting with the same directory resumes the demo.
    #[arg(long, env = "VESTIBULE_DATA", default_value = "vestibule-data", conflicts_with = "ephemeral")]
    pub(crate) data: PathBuf,
    /// Keep the data in a temporary directory that is removed when the demo ends.
    #[arg(long)]
    pub(crate) ephemeral: bool,
    /// Open the buyers' page in the browser.
    #[arg(long)]
    pub(crate) open: bool,
    #[command(flatten)]
    pub(crate) accounts: PaymentsFile,
    #[command(flatten)]
    pub(crate) relay: crate::relay::RelayFile,
    #[command(flatten)]
    pub(crate) sale: SaleArgs,
    /// Print one line of JSON when the showtime is on sale, and nothing else on standard output.
    #[arg(long)]
    pub(crate) json: bool,
}

/// The accounts at payment providers.
#[derive(Debug, Clone, Args)]
pub(crate) struct PaymentsFile {
    /// TOML file with the Stripe or Mollie payment accounts. See `docs/operations/payments.md`.
    #[arg(long, env = "VESTIBULE_PAYMENTS", value_name = "FILE")]
    pub(crate) payments: Option<PathBuf>,
}

/// The largest number of MiB whose size in bytes fits a `u64`.
const MEMORY_MIB_MAX: u64 = u64::MAX >> 20;

/// The showtime that is put on sale.
#[derive(Debug, Clone, Args)]
pub(crate) struct SaleArgs {
    /// A venue plan (seating-plan JSON); by default a theatre of about 1,200 seats.
    #[arg(long)]
    pub(crate) plan: Option<PathBuf>,
    /// Queue method: fifo, draw, passthrough or reject.
    #[arg(long, default_value = "fifo")]
    pub(crate) method: String,
    /// Buyers called from the queue per minute.
    #[arg(long, default_value_t = 60_000)]
    pub(crate) rate_per_minute: u32,
    /// Buyers who may shop at the same time.
    #[arg(long, default_value_t = 500)]
    pub(crate) max_active: u32,
    /// Seconds until a hold expires, unless its buyer asks for more time.
    #[arg(long, default_value_t = 120)]
    pub(crate) hold_seconds: u32,
}

#[derive(Debug, Args)]
pub(crate) struct NodeArgs {
    /// Node id, starting at 1 and unique in the cluster.
    #[arg(long, env = "VESTIBULE_NODE_ID", value_parser = clap::value_parser!(u64).range(1..))]
    pub(crate) id: u64,
    /// Rotate the token signing keys after this many days; 0 disables rotation.
    #[arg(long, env = "VESTIBULE_KEY_DAYS", default_value_t = 60, value_name = "DAYS")]
    pub(crate) key_days: u16,
    /// Address on which the node listens for peers and gateways.
    #[arg(long, env = "VESTIBULE_LISTEN")]
    pub(crate) listen: SocketAddr,
    /// Directory for the data of the node.
    #[arg(long, env = "VESTIBULE_DATA")]
    pub(crate) data: PathBuf,
    /// The nodes that form a new cluster, with the addresses at which they reach each other:
    /// `1=host:port,2=host:port,…`. Use the same list on each of them.
    #[arg(long, env = "VESTIBULE_PEERS", conflicts_with = "join")]
    pub(crate) peers: Option<Peers>,
    /// Nodes of the cluster to join: `host:port,…`. With neither this nor `--peers`, the node waits until `ctl
    /// add-node` adds it.
    #[arg(long, env = "VESTIBULE_JOIN", default_value = "", hide_default_value = true)]
    pub(crate) join: Addresses,
    /// Address at which others reach this node, if it is neither in `--peers` nor the one on which it listens.
    #[arg(long, env = "VESTIBULE_ADVERTISE", value_parser = address)]
    pub(crate) advertise: Option<String>,
    /// Number of shard groups in a new cluster. Use `ctl groups` to add groups later.
    #[arg(long, env = "VESTIBULE_GROUPS", default_value_t = 64, value_parser = clap::value_parser!(u32).range(1..=1024))]
    pub(crate) groups: u32,
    /// Failure domain of this node, such as a rack, room or region. With nodes in three zones, every group keeps its
    /// quorum if one zone fails.
    #[arg(long, env = "VESTIBULE_ZONE")]
    pub(crate) zone: Option<String>,
    /// Rebalancing freeze, in minutes before and after a sale's announced opening. Leaders and replicas then move only
    /// if a node is unreachable. Use the same value on all nodes.
    #[arg(long, env = "VESTIBULE_CALM_MINUTES", default_value_t = 5, value_parser = clap::value_parser!(u64).range(0..=1440))]
    pub(crate) calm_minutes: u64,
    /// Hours after which shows and orders that have not changed are compressed in memory.
    #[arg(long, env = "VESTIBULE_PACK_AFTER_HOURS", default_value_t = 168, value_parser = clap::value_parser!(u64).range(0..=87_600))]
    pub(crate) pack_after_hours: u64,
    /// Name of the cluster: nodes and data of a cluster with another name are refused.
    #[arg(long, env = "VESTIBULE_CLUSTER", default_value = "vestibule")]
    pub(crate) cluster: String,
    /// Memory limit of the node, in MiB; by default that of its container or machine. When memory is low, the cluster
    /// rejects new venues, drafts and showtimes but keeps selling. Set this if several nodes share a machine.
    #[arg(long, env = "VESTIBULE_MEMORY_MIB", value_parser = clap::value_parser!(u64).range(1..=MEMORY_MIB_MAX))]
    pub(crate) memory_mib: Option<u64>,
    /// Address on which to serve `/metrics`, `/health/live` and `/health/ready` over HTTP. Not served by default.
    #[arg(long, env = "VESTIBULE_METRICS")]
    pub(crate) metrics: Option<SocketAddr>,
    /// Allow `--metrics` on a non-loopback address, without TLS. Anyone who can reach the port can read the metrics.
    #[arg(long, env = "VESTIBULE_INSECURE_METRICS", requires = "metrics")]
    pub(crate) insecure_metrics: bool,
    #[command(flatten)]
    pub(crate) sizes: Sizes,
    #[command(flatten)]
    pub(crate) security: SecurityArgs,
}

/// Mutual TLS (mTLS) between nodes, gateways and operators.
#[derive(Debug, Clone, Default, Args)]
pub(crate) struct SecurityArgs {
    /// CA certificate of the cluster (PEM). `ctl certs` creates one for trials.
    #[arg(long, env = "VESTIBULE_TLS_CA", requires_all = ["tls_cert", "tls_key"])]
    pub(crate) tls_ca: Option<PathBuf>,
    /// Certificate of this process (PEM).
    #[arg(long, env = "VESTIBULE_TLS_CERT", requires_all = ["tls_ca", "tls_key"])]
    pub(crate) tls_cert: Option<PathBuf>,
    /// Private key for `--tls-cert` (PEM).
    #[arg(long, env = "VESTIBULE_TLS_KEY", requires_all = ["tls_ca", "tls_cert"])]
    pub(crate) tls_key: Option<PathBuf>,
    /// Allow non-loopback connections without TLS. Anyone who can reach a node then has full control of the cluster.
    #[arg(long, env = "VESTIBULE_INSECURE_PLAINTEXT", conflicts_with = "tls_ca")]
    pub(crate) insecure_plaintext: bool,
}

/// Sizes of a node's files, and its bandwidth for snapshots.
#[derive(Debug, Clone, Copy, Args)]
pub(crate) struct Sizes {
    /// Size of a write-ahead log segment, in MiB. A command, including a venue's seating plan, must fit in half a
    /// segment.
    #[arg(long, env = "VESTIBULE_SEGMENT_MIB", default_value_t = 16, value_parser = clap::value_parser!(u64).range(1..=64))]
    pub(crate) segment_mib: u64,
    /// Disk space reserved for a full disk, in MiB. With less free space, the node rejects new commands; 0 reserves
    /// nothing.
    #[arg(long, env = "VESTIBULE_BALLAST_MIB", default_value_t = 32)]
    pub(crate) ballast_mib: u64,
    /// Bandwidth for all snapshots that the node sends, in MiB per second.
    #[arg(long, env = "VESTIBULE_SNAPSHOT_MIB_PER_SECOND", default_value_t = 64, value_parser = clap::value_parser!(u64).range(1..))]
    pub(crate) snapshot_mib_per_second: u64,
}

impl Sizes {
    pub(crate) fn apply(self, config: &mut vestibule_raft::node::NodeConfig) {
        config.wal.segment_len = self.segment_mib << 20;
        config.wal.ballast_len = self.ballast_mib << 20;
        config.snapshot_bytes_per_second = self.snapshot_mib_per_second << 20;
    }
}

#[derive(Debug, Args)]
pub(crate) struct GatewayArgs {
    /// Address on which the gateway listens.
    #[arg(long, env = "VESTIBULE_HTTP", default_value = "127.0.0.1:8080")]
    pub(crate) http: SocketAddr,
    #[command(flatten)]
    pub(crate) nodes: Nodes,
    /// Reject guests, including those from other gateways, so that only registered users can buy.
    #[arg(long, env = "VESTIBULE_NO_GUESTS")]
    pub(crate) no_guests: bool,
    #[command(flatten)]
    pub(crate) accounts: PaymentsFile,
    /// Enable the payment sandbox, which moves no money, even if the gateway is reachable from other machines or has
    /// payment accounts. The sandbox serves every organisation without an account. Without the sandbox, those
    /// organisations can take only free orders.
    #[arg(long, env = "VESTIBULE_SANDBOX_PAYMENTS")]
    pub(crate) sandbox_payments: bool,
    #[command(flatten)]
    pub(crate) public_url: PublicUrl,
    #[command(flatten)]
    pub(crate) admin: AdminArgs,
    /// URL for fetching the drand rounds that draws need, such as `https://api.drand.sh`. Repeatable; URLs are tried in
    /// order. Without a URL, submit each round with `ctl beacon`.
    #[arg(long = "drand-url", env = "VESTIBULE_DRAND_URLS", value_name = "URL", value_delimiter = ',')]
    pub(crate) drand_urls: Vec<String>,
    #[command(flatten)]
    pub(crate) crowd: LimitArgs,
    #[command(flatten)]
    pub(crate) hosts: crate::relay::WebhookHosts,
    #[command(flatten)]
    pub(crate) sign_in: crate::identity::SignInArgs,
}

/// How a gateway proves to nodes that it may change the cluster.
#[derive(Debug, Clone, Default, Args)]
pub(crate) struct AdminArgs {
    /// Operator certificate (PEM), in addition to the gateway's own. It lets users of `ctl sign-in --admin` change the
    /// cluster through this gateway as well as view it. Use it only on gateways restricted to operators.
    #[arg(long, env = "VESTIBULE_ADMIN_CERT", requires_all = ["admin_key", "tls_ca"])]
    pub(crate) admin_cert: Option<PathBuf>,
    /// Private key for `--admin-cert` (PEM).
    #[arg(long, env = "VESTIBULE_ADMIN_KEY", requires = "admin_cert")]
    pub(crate) admin_key: Option<PathBuf>,
}

/// The public address of the pages.
#[derive(Debug, Clone, Args)]
pub(crate) struct PublicUrl {
    /// Public base URL for links, such as `https://tickets.example`. By default the address on which the gateway
    /// listens.
    #[arg(long = "public-url", env = "VESTIBULE_PUBLIC_URL", value_name = "URL")]
    pub(crate) given: Option<String>,
}

/// How to reach a cluster.
#[derive(Debug, Clone, Args)]
pub(crate) struct Nodes {
    /// Addresses of the cluster's nodes: `host:port,host:port,…`.
    #[arg(long, env = "VESTIBULE_NODES", required = true, value_delimiter = ',', value_parser = address)]
    pub(crate) nodes: Vec<String>,
    #[command(flatten)]
    pub(crate) security: SecurityArgs,
}

#[derive(Debug, Subcommand)]
pub(crate) enum PlanCommand {
    /// Prints a theatre of about 1,200 seats: stalls, circle and balcony.
    Theatre,
    /// Prints an arena.
    Arena {
        /// Number of seats.
        #[arg(long, default_value_t = 20_000)]
        seats: usize,
    },
    /// Validates a seating plan, and prints a summary or its errors.
    Check {
        /// The plan's file.
        file: PathBuf,
    },
    /// Prints a venue plan made from a list of seats: CSV or XLSX, with columns for section, row, seat and category.
    FromList {
        /// The list's file.
        file: PathBuf,
        /// Answers to the import's questions, such as `1:sell,2:wheelchair`. Other answers are `keepBack`, `companion`
        /// and `restrictedView`.
        #[arg(long, value_parser = vestibule_engine::plan::Answer::list)]
        answers: Option<vestibule_engine::plan::Answers>,
    },
}

#[derive(Debug, Subcommand)]
pub(crate) enum DrawCommand {
    /// Verifies a published draw offline: checks that the order follows from the published commitments, and computes a
    /// ticket's queue position. Fails if any check fails.
    #[command(after_help = VERIFY_EXAMPLE)]
    Verify {
        /// The draw, as saved from its page or from `GET /api/v1/showtimes/…/queue/draw`.
        draw: PathBuf,
        /// The receipt of a ticket, as saved from its owner's page.
        #[arg(long, value_name = "FILE")]
        receipt: Option<PathBuf>,
    },
}

const VERIFY_EXAMPLE: &str = "\
Example:
  curl https://tickets.example/api/v1/showtimes/showtime_0008000000001/queue/draw > draw.json
  vestibule draw verify draw.json --receipt receipt.json";

#[derive(Debug, Subcommand)]
pub(crate) enum CtlCommand {
    /// Shows nodes, groups, leaders and their progress. Fails if there is a problem, or a change is not finished.
    Status {
        #[command(flatten)]
        nodes: Nodes,
        /// Wait up to this many seconds for the cluster to become healthy [default with no number: 300].
        #[arg(long, value_name = "SECONDS", num_args = 0..=1, default_missing_value = "300")]
        wait: Option<u32>,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Adds a running node to the cluster.
    AddNode {
        #[command(flatten)]
        nodes: Nodes,
        /// Node id.
        #[arg(value_parser = clap::value_parser!(u64).range(1..))]
        id: u64,
        /// Address at which the node is reached: host:port, the same as in its `--advertise` or `--listen`.
        #[arg(value_parser = address)]
        address: String,
        /// Move groups to it at once.
        #[arg(long)]
        rebalance: bool,
        #[command(flatten)]
        until: WaitArgs,
    },
    /// Moves all groups and leaderships away from a node. It stays a member; `--undo` lets it take groups again.
    Drain {
        #[command(flatten)]
        nodes: Nodes,
        /// Node id.
        id: u64,
        /// Let the node take groups again. Its former groups come back with the next `ctl rebalance`.
        #[arg(long)]
        undo: bool,
        /// Proceed even if fewer active nodes remain than the replication factor.
        #[arg(long, conflicts_with = "undo")]
        force: bool,
        #[command(flatten)]
        until: WaitArgs,
    },
    /// Decommissions a running or dead node: replaces its replicas and removes it. Its id cannot be reused.
    RemoveNode {
        #[command(flatten)]
        nodes: Nodes,
        /// Node id.
        id: u64,
        /// Proceed even if fewer active nodes remain than the replication factor.
        #[arg(long)]
        force: bool,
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
        /// Node id of the new leader.
        to: u64,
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
    /// Spreads the groups evenly over the active nodes and their zones.
    Rebalance {
        #[command(flatten)]
        nodes: Nodes,
        #[command(flatten)]
        until: WaitArgs,
    },
    /// Prints an access token for an organiser. The organisation is created if needed. Anybody who reaches the nodes
    /// can do this.
    Token {
        #[command(flatten)]
        nodes: Nodes,
        /// The organisation's name.
        #[arg(long, default_value = "Demo House")]
        organisation: String,
        /// Print a token for operators instead, for the calls under `/api/v1/admin`.
        #[arg(long, conflicts_with = "organisation")]
        admin: bool,
    },
    /// Prints a single-use sign-in link for an organiser, valid for 15 minutes. Anyone with operator access to the
    /// nodes can do this.
    SignIn {
        #[command(flatten)]
        nodes: Nodes,
        /// Name of the organisation. It is created if needed.
        #[arg(long, default_value = "Demo House")]
        organisation: String,
        /// Print a link for operators instead, to the page of the cluster.
        #[arg(long, conflicts_with = "organisation")]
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
    RotateKeys(crate::identity::RotateArgs),
    /// Lists the erasures of the last 400 days, as tombstones that name no person. Store them separately from backups.
    Erasures(crate::identity::ErasuresArgs),
    /// Reads a whole backup, and checks everything in it.
    VerifyBackup {
        /// The backup.
        file: PathBuf,
        /// Print one line of JSON.
        #[arg(long)]
        json: bool,
    },
    /// Prepares the data directory of one node of a new cluster from a backup.
    Restore(RestoreArgs),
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
        #[arg(long, default_value_t = 120)]
        patience_seconds: u64,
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
pub(crate) struct BackupArgs {
    #[command(flatten)]
    pub(crate) nodes: Nodes,
    /// The file to write. It contains secrets of the cluster, so only its owner can read it.
    #[arg(long)]
    pub(crate) out: PathBuf,
    /// Print one line of JSON.
    #[arg(long)]
    pub(crate) json: bool,
}

#[derive(Debug, Args)]
pub(crate) struct RecoverArgs {
    /// Data directory of a surviving node. Repeat for each node; the newest replica of every group is used.
    #[arg(long, required = true)]
    pub(crate) data: Vec<PathBuf>,
    /// The backup to write, for `vestibule ctl restore`.
    #[arg(long)]
    pub(crate) out: PathBuf,
    /// Directory for a temporary copy of the data [default: the directory for temporary files].
    #[arg(long)]
    pub(crate) scratch: Option<PathBuf>,
    /// Discard the showtimes and orders of groups with no replica on these nodes.
    #[arg(long)]
    pub(crate) without_lost_groups: bool,
    /// Proceed even if a lost node's address accepts connections.
    #[arg(long)]
    pub(crate) force: bool,
}

#[derive(Debug, Args)]
pub(crate) struct RestoreArgs {
    /// The backup.
    #[arg(long)]
    pub(crate) from: PathBuf,
    /// Node id in the new cluster.
    #[arg(long, env = "VESTIBULE_NODE_ID", value_parser = clap::value_parser!(u64).range(1..))]
    pub(crate) id: u64,
    /// Data directory for the node. It must be empty, or not exist.
    #[arg(long, env = "VESTIBULE_DATA")]
    pub(crate) data: PathBuf,
    /// All nodes of the new cluster: `1=host:port,2=host:port,…`. Use the same list for every restored node.
    #[arg(long, env = "VESTIBULE_PEERS")]
    pub(crate) peers: Peers,
    /// Output of `ctl erasures`, or a gateway log. The node replays these erasures after it starts.
    #[arg(long, value_name = "FILE")]
    pub(crate) erasures: Option<PathBuf>,
    /// Name of the new cluster. It must differ from that of the cluster in the backup.
    #[arg(long, env = "VESTIBULE_CLUSTER")]
    pub(crate) cluster: String,
}

#[derive(Debug, Args)]
pub(crate) struct CertsArgs {
    /// Directory for certificates and keys. Existing files are kept, and an existing CA signs new certificates.
    pub(crate) directory: PathBuf,
    /// Node id, optionally with host names or addresses for other tools to verify: `1`, or `1=host,host`. Repeatable.
    #[arg(long = "node")]
    pub(crate) nodes: Vec<CertifiedNode>,
    /// Name of a certificate for gateways. Repeatable.
    #[arg(long = "gateway", num_args = 0..=1, default_missing_value = "gateway")]
    pub(crate) gateways: Vec<String>,
    /// Name of a certificate for `vestibule ctl`. Repeatable.
    #[arg(long = "operator", num_args = 0..=1, default_missing_value = "operator")]
    pub(crate) operators: Vec<String>,
    /// Validity of the certificates, in days; the CA is valid for ten years.
    #[arg(long, default_value_t = 365, value_parser = clap::value_parser!(u32).range(1..=3_650))]
    pub(crate) days: u32,
    /// Renew existing certificates for the given names, keeping their keys. Do this before they expire. Nodes and
    /// gateways reload them without a restart.
    #[arg(long)]
    pub(crate) renew: bool,
    /// Keep running, and renew each certificate after two thirds of its validity.
    #[arg(long, conflicts_with = "renew")]
    pub(crate) keep_renewing: bool,
}

/// A node that gets a certificate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct CertifiedNode {
    pub(crate) id: u64,
    pub(crate) hosts: Vec<String>,
}

impl FromStr for CertifiedNode {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let (id, hosts) = text.split_once('=').unwrap_or((text, ""));
        let id = id.trim().parse().ok().filter(|id| *id > 0);
        let id = id.ok_or_else(|| format!("{text:?} does not begin with a node's number"))?;
        let hosts = hosts.split(',').map(|host| host.trim().to_owned()).filter(|host| !host.is_empty()).collect();
        Ok(Self { id, hosts })
    }
}

/// The addresses of nodes, by number.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Peers(pub(crate) BTreeMap<u64, String>);

/// The addresses of nodes; may be empty.
#[derive(Debug, Clone, Default)]
pub(crate) struct Addresses(pub(crate) Vec<String>);

impl FromStr for Addresses {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let parts = text.split(',').filter(|part| !part.trim().is_empty());
        parts.map(address).collect::<Result<_, _>>().map(Self)
    }
}

/// Checks the address of a node.
fn address(text: &str) -> Result<String, String> {
    let text = text.trim();
    check_address(text).map(|()| text.to_owned())
}

impl FromStr for Peers {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let mut peers = BTreeMap::new();
        for part in text.split(',') {
            let (id, address) =
                part.split_once('=').ok_or_else(|| format!("{part:?} is not of the form id=host:port"))?;
            let id: u64 = id.trim().parse().map_err(|_| format!("{id:?} is not a node's number"))?;
            if id == 0 {
                return Err(format!("{part:?} is not of the form id=host:port with an id from 1"));
            }
            let address =
                self::address(address).map_err(|why| format!("{part:?} is not of the form id=host:port: {why}"))?;
            if peers.insert(id, address).is_some() {
                return Err(format!("node {id} is named twice"));
            }
        }
        Ok(Self(peers))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::CommandFactory;

    #[test]
    fn the_command_line_is_consistent() {
        Cli::command().debug_assert();
    }

    #[test]
    fn peers_parse_or_fail_with_a_reason() {
        let peers: Peers = "1=127.0.0.1:7101, 2=node-2:7102".parse().expect("two peers");
        assert_eq!(peers.0, BTreeMap::from([(1, "127.0.0.1:7101".to_owned()), (2, "node-2:7102".to_owned())]));
        for (bad, says) in [
            ("", "not of the form"),
            ("1", "not of the form"),
            ("0=a:1", "from 1"),
            ("x=a:1", "not a node's number"),
            ("1=a", "not of the form"),
            ("1=a:99999", "not of the form"),
            ("1=a:1,1=b:2", "twice"),
        ] {
            let error = bad.parse::<Peers>().expect_err(bad);
            assert!(error.contains(says), "{bad}: {error}");
        }
    }
}
