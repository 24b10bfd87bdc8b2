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
            // The clients of brokers say something of every try. A relay says once a minute why a receiver fails.
            Some(Command::Relay(_)) => "warn,vestibule=info,async_nats=off,rskafka=off,amqprs=off",
            Some(_) => "warn,vestibule=info,openraft=off",
        };
        self.log.as_deref().unwrap_or(usual)
    }
}

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// A cluster, a gateway and a relay in one process, with a showtime on sale.
    Demo(DemoArgs),
    /// One node of a cluster.
    Node(NodeArgs),
    /// A gateway: the HTTP edge of a cluster.
    Gateway(GatewayArgs),
    /// A relay: sends mail, webhooks, and events for brokers.
    Relay(crate::relay::RelayArgs),
    /// Sends a crowd of buyers to a showtime, and checks afterwards that what was sold and paid adds up.
    Rush {
        #[command(flatten)]
        crowd: RushArgs,
        #[command(flatten)]
        absences: AbsenceArgs,
        #[command(flatten)]
        redirects: RedirectArgs,
    },
    /// Says how many nodes and gateways, and how much memory, disk and network an on-sale needs.
    Capacity(crate::capacity::CapacityArgs),
    /// Prints venue plans, and checks them.
    #[command(subcommand)]
    Plan(PlanCommand),
    /// Checks whether a line was drawn fairly.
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
    /// Directory for the data of the nodes. Started again with the same directory, the demo continues where it stopped.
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
    /// A file (TOML) with the accounts at Stripe or Mollie that take the money. See `docs/operations/payments.md`.
    #[arg(long, env = "VESTIBULE_PAYMENTS", value_name = "FILE")]
    pub(crate) payments: Option<PathBuf>,
}

/// The most MiB that can be counted in bytes.
const MEMORY_MIB_MAX: u64 = u64::MAX >> 20;

/// The showtime that is put on sale.
#[derive(Debug, Clone, Args)]
pub(crate) struct SaleArgs {
    /// A venue plan (seating-plan JSON); by default a theatre of about 1,200 seats.
    #[arg(long)]
    pub(crate) plan: Option<PathBuf>,
    /// How the line is ordered: fifo, draw, passthrough or reject.
    #[arg(long, default_value = "fifo")]
    pub(crate) method: String,
    /// Buyers called from the line per minute.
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
    /// The node's number, from 1, unique in the cluster.
    #[arg(long, env = "VESTIBULE_NODE_ID", value_parser = clap::value_parser!(u64).range(1..))]
    pub(crate) id: u64,
    /// The keys of tokens are replaced when they are so many days old; 0 for never.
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
    /// Number of shard groups of a new cluster. A running one gets more with `ctl groups`.
    #[arg(long, env = "VESTIBULE_GROUPS", default_value_t = 64, value_parser = clap::value_parser!(u32).range(1..=1024))]
    pub(crate) groups: u32,
    /// Name of what fails together with this node: a rack, a room, a region. With nodes in three zones, the loss of one
    /// zone costs no group its majority.
    #[arg(long, env = "VESTIBULE_ZONE")]
    pub(crate) zone: Option<String>,
    /// Minutes before and after the announced opening of a sale in which no leader and no group moves, unless a node is
    /// lost. Use the same on all nodes.
    #[arg(long, env = "VESTIBULE_CALM_MINUTES", default_value_t = 5, value_parser = clap::value_parser!(u64).range(0..=1440))]
    pub(crate) calm_minutes: u64,
    /// Hours after which shows and orders that have not changed are compressed in memory.
    #[arg(long, env = "VESTIBULE_PACK_AFTER_HOURS", default_value_t = 168, value_parser = clap::value_parser!(u64).range(0..=87_600))]
    pub(crate) pack_after_hours: u64,
    /// Name of the cluster: nodes and data of a cluster with another name are refused.
    #[arg(long, env = "VESTIBULE_CLUSTER", default_value = "vestibule")]
    pub(crate) cluster: String,
    /// Memory that the node may use, in MiB; by default what its container or the machine has. With too little left, the
    /// cluster takes no new venues, drafts and shows, and sells on. Set it where several nodes share a machine.
    #[arg(long, env = "VESTIBULE_MEMORY_MIB", value_parser = clap::value_parser!(u64).range(1..=MEMORY_MIB_MAX))]
    pub(crate) memory_mib: Option<u64>,
    /// Address on which to serve `/metrics`, `/health/live` and `/health/ready` over HTTP. Not served by default.
    #[arg(long, env = "VESTIBULE_METRICS")]
    pub(crate) metrics: Option<SocketAddr>,
    /// Allow `--metrics` to listen beyond this machine, in plain text: anybody who reaches the port can read them.
    #[arg(long, env = "VESTIBULE_INSECURE_METRICS", requires = "metrics")]
    pub(crate) insecure_metrics: bool,
    #[command(flatten)]
    pub(crate) sizes: Sizes,
    #[command(flatten)]
    pub(crate) security: SecurityArgs,
}

/// Certificates for connections between nodes, gateways and operators.
#[derive(Debug, Clone, Default, Args)]
pub(crate) struct SecurityArgs {
    /// Certificate of the cluster's authority, in PEM form. `ctl certs` makes one for trials.
    #[arg(long, env = "VESTIBULE_TLS_CA", requires_all = ["tls_cert", "tls_key"])]
    pub(crate) tls_ca: Option<PathBuf>,
    /// Own certificate, in PEM form.
    #[arg(long, env = "VESTIBULE_TLS_CERT", requires_all = ["tls_ca", "tls_key"])]
    pub(crate) tls_cert: Option<PathBuf>,
    /// Key of the own certificate, in PEM form.
    #[arg(long, env = "VESTIBULE_TLS_KEY", requires_all = ["tls_ca", "tls_cert"])]
    pub(crate) tls_key: Option<PathBuf>,
    /// Allow plain text beyond this machine: anybody who reaches a node can then do anything with the cluster.
    #[arg(long, env = "VESTIBULE_INSECURE_PLAINTEXT", conflicts_with = "tls_ca")]
    pub(crate) insecure_plaintext: bool,
}

/// Sizes of a node's files, and its bandwidth for snapshots.
#[derive(Debug, Clone, Copy, Args)]
pub(crate) struct Sizes {
    /// Size of a segment of the log, in MiB. A command can have at most half of it, so a venue's plan has to fit there.
    #[arg(long, env = "VESTIBULE_SEGMENT_MIB", default_value_t = 16, value_parser = clap::value_parser!(u64).range(1..=64))]
    pub(crate) segment_mib: u64,
    /// Space reserved for the case that the disk is full, in MiB. With less free space, a node takes no new commands; 0
    /// reserves nothing.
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
    /// Refuse guests, also those of other gateways: only registered users can buy.
    #[arg(long, env = "VESTIBULE_NO_GUESTS")]
    pub(crate) no_guests: bool,
    #[command(flatten)]
    pub(crate) accounts: PaymentsFile,
    /// Use the payment sandbox, which moves no money, even if other machines can reach the gateway or it has accounts.
    /// It sells for every organisation without an account. Without this option, their orders that cost something are
    /// refused.
    #[arg(long, env = "VESTIBULE_SANDBOX_PAYMENTS")]
    pub(crate) sandbox_payments: bool,
    #[command(flatten)]
    pub(crate) public_url: PublicUrl,
    #[command(flatten)]
    pub(crate) admin: AdminArgs,
    /// Address from which to fetch the rounds of drand for which draws wait, such as `https://api.drand.sh`.
    /// Repeatable: if one does not have a round, the next is tried. Without any, each round has to be given by `ctl
    /// beacon`.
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
    /// An operator's certificate, in PEM form, in addition to the gateway's own. With it, people who sign in by `ctl
    /// sign-in --admin` can change the cluster on this gateway, not only view it. Use it only on gateways that nobody
    /// but operators can reach.
    #[arg(long, env = "VESTIBULE_ADMIN_CERT", requires_all = ["admin_key", "tls_ca"])]
    pub(crate) admin_cert: Option<PathBuf>,
    /// The key of that certificate, in PEM form.
    #[arg(long, env = "VESTIBULE_ADMIN_KEY", requires = "admin_cert")]
    pub(crate) admin_key: Option<PathBuf>,
}

/// The public address of the pages.
#[derive(Debug, Clone, Args)]
pub(crate) struct PublicUrl {
    /// Public address of the pages, such as `https://tickets.example`: links begin with it. By default the address on
    /// which the gateway listens.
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
    /// Reads a plan and prints what is in it, or what is wrong with it and where.
    Check {
        /// The plan's file.
        file: PathBuf,
    },
    /// Prints a venue plan made from a list of seats: CSV or XLSX, with columns for section, row, seat and category.
    FromList {
        /// The list's file.
        file: PathBuf,
        /// Answers to the questions that the list raises, like `1:sell,2:wheelchair`. Others are `keepBack`, `companion`
        /// and `restrictedView`.
        #[arg(long, value_parser = vestibule_engine::plan::Answer::list)]
        answers: Option<vestibule_engine::plan::Answers>,
    },
}

#[derive(Debug, Subcommand)]
pub(crate) enum DrawCommand {
    /// Checks a published draw offline: whether the order follows from what was public before, and which place a ticket
    /// has. Fails if anything that can be checked is wrong.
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
        /// Wait until all is well, at most so many seconds [default with no number: 300].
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
        /// The node's number.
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
        /// The node's number.
        id: u64,
        /// Let the node take groups again. Its former groups come back with the next `ctl rebalance`.
        #[arg(long)]
        undo: bool,
        /// Proceed even if fewer active nodes are left than each group has replicas.
        #[arg(long, conflicts_with = "undo")]
        force: bool,
        #[command(flatten)]
        until: WaitArgs,
    },
    /// Replaces a node, running or dead, in all its groups, and removes it. Its number cannot be used again.
    RemoveNode {
        #[command(flatten)]
        nodes: Nodes,
        /// The node's number.
        id: u64,
        /// Proceed even if fewer active nodes are left than each group has replicas.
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
        /// Number of the new leader.
        to: u64,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Shows how many shard groups there are and which are kept for hot sales, or adds groups.
    Groups {
        #[command(flatten)]
        nodes: Nodes,
        /// How many there are to be in all. Groups cannot be taken away.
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
    /// Prints a link with which an organiser signs in to the pages. It works once, within 15 minutes. Anybody who
    /// reaches the nodes as an operator can do this.
    SignIn {
        #[command(flatten)]
        nodes: Nodes,
        /// Name of the organisation. It is created if needed.
        #[arg(long, default_value = "Demo House")]
        organisation: String,
        /// Print a link for operators instead, to the page of the cluster.
        #[arg(long, conflicts_with = "organisation")]
        admin: bool,
        /// Public address of a gateway, such as `https://tickets.example`. Nodes do not know it: without it the link leads to
        /// `http://127.0.0.1:8080`, and a warning says so.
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
    /// Replaces the keys that sign tokens. It needs the certificate of an operator.
    RotateKeys(crate::identity::RotateArgs),
    /// Lists who was erased in the last 400 days, as words that name nobody. Keep them apart from the backups.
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
    /// Writes a backup from the data of stopped nodes, when the other nodes are lost for good. Changes nothing in it.
    Recover(RecoverArgs),
    /// Makes certificates for a cluster: an authority, unless the directory has one, and the requested ones.
    Certs(CertsArgs),
    /// Checks the data of a stopped node, and lists everything that is damaged or cannot be checked.
    VerifyData {
        /// The node's data directory. Nothing in it is changed.
        directory: PathBuf,
        /// Seconds without progress after which reading the checkpoints is abandoned. They then count as not checked.
        /// The whole reading may take longer.
        #[arg(long, default_value_t = 120)]
        patience_seconds: u64,
        /// Directory for a temporary copy of the checkpoints; by default that for temporary files.
        #[arg(long)]
        scratch: Option<PathBuf>,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Accepts the data of a stopped node as it is. For a node that waits for the logs of nodes that are gone for good,
    /// or after all nodes were put back to an older state together. Data that only other nodes have may be lost.
    AcceptData {
        /// The node's data directory.
        directory: PathBuf,
    },
    /// Gives a line the round of drand for which it waits, if no gateway can fetch it. The round is verified first.
    Beacon {
        /// The gateway's URL.
        #[arg(long, env = "VESTIBULE_URL")]
        url: String,
        /// The organiser's token, as `ctl token` prints it.
        #[arg(long, env = "VESTIBULE_TOKEN")]
        token: String,
        /// The showtime whose line waits.
        showtime: String,
        /// File with the round, as served by `https://api.drand.sh/CHAIN/public/ROUND`. Without it, the command only
        /// prints which round is needed.
        round: Option<PathBuf>,
    },
    /// Puts a showtime on sale through a gateway: venue, event, showtime, line opened.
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
    text.strip_prefix('g').unwrap_or(text).parse().map_err(|_| format!("{text:?} is not a group: 3 or g3"))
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
    /// The data directory of a node that is left. Repeat it for each: the newest copy of every group is taken.
    #[arg(long, required = true)]
    pub(crate) data: Vec<PathBuf>,
    /// The backup to write, for `vestibule ctl restore`.
    #[arg(long)]
    pub(crate) out: PathBuf,
    /// Where there is room for a copy of the data [default: the directory for temporary files].
    #[arg(long)]
    pub(crate) scratch: Option<PathBuf>,
    /// Give up the shows and orders of groups that none of these nodes has.
    #[arg(long)]
    pub(crate) without_lost_groups: bool,
    /// Go on although something answers at the address of a lost node.
    #[arg(long)]
    pub(crate) force: bool,
}

#[derive(Debug, Args)]
pub(crate) struct RestoreArgs {
    /// The backup.
    #[arg(long)]
    pub(crate) from: PathBuf,
    /// The node's number in the new cluster.
    #[arg(long, env = "VESTIBULE_NODE_ID", value_parser = clap::value_parser!(u64).range(1..))]
    pub(crate) id: u64,
    /// Data directory for the node. It must be empty, or not exist.
    #[arg(long, env = "VESTIBULE_DATA")]
    pub(crate) data: PathBuf,
    /// All nodes of the new cluster: `1=host:port,2=host:port,…`. Use the same list for every restored node.
    #[arg(long, env = "VESTIBULE_PEERS")]
    pub(crate) peers: Peers,
    /// A list from `ctl erasures`, or the log of gateways. Once the node runs, it repeats the erasures in there.
    #[arg(long, value_name = "FILE")]
    pub(crate) erasures: Option<PathBuf>,
    /// Name of the new cluster. It must differ from that of the cluster in the backup.
    #[arg(long, env = "VESTIBULE_CLUSTER")]
    pub(crate) cluster: String,
}

#[derive(Debug, Args)]
pub(crate) struct CertsArgs {
    /// Directory for certificates and keys. Existing ones are kept, and an existing authority signs the new ones.
    pub(crate) directory: PathBuf,
    /// A node: its number, and optionally host names or addresses that other tools check: `1`, or `1=host,host`.
    /// Repeatable.
    #[arg(long = "node")]
    pub(crate) nodes: Vec<CertifiedNode>,
    /// Name of a certificate for gateways. Repeatable.
    #[arg(long = "gateway", num_args = 0..=1, default_missing_value = "gateway")]
    pub(crate) gateways: Vec<String>,
    /// Name of a certificate for `vestibule ctl`. Repeatable.
    #[arg(long = "operator", num_args = 0..=1, default_missing_value = "operator")]
    pub(crate) operators: Vec<String>,
    /// Days for which the certificates are valid; the authority is valid for ten years.
    #[arg(long, default_value_t = 365, value_parser = clap::value_parser!(u32).range(1..=3_650))]
    pub(crate) days: u32,
    /// Renew existing certificates, with their keys, for the names that are given now. Do so before they expire. Nodes
    /// and gateways take them without a restart.
    #[arg(long)]
    pub(crate) renew: bool,
    /// Keep running, and renew each certificate when two thirds of its days are over.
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
