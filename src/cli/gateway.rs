//! Options of `vestibule gateway`.

use super::connection::Nodes;
use super::relay::WebhookHosts;
use clap::Args;
use std::net::SocketAddr;
use std::path::PathBuf;
use vestibule_engine::OrganisationId;
use vestibule_raft::seams::is_loopback;

#[derive(Debug, Args)]
pub(crate) struct GatewayArgs {
    /// Address on which the gateway listens.
    #[arg(long, env = "VESTIBULE_HTTP", default_value = "127.0.0.1:8080")]
    pub(crate) http: SocketAddr,
    /// Address on which to serve `/metrics`. Without it, `--http` serves them, but only to direct requests from loopback
    /// and private addresses. Health checks stay on `--http`.
    #[arg(long, env = "VESTIBULE_GATEWAY_METRICS", value_name = "ADDRESS")]
    pub(crate) metrics: Option<SocketAddr>,
    /// Allow `--metrics` on a non-loopback address, without TLS. Anyone who can reach the port can read the metrics.
    // This does not require `--metrics`, because the variable may be set for a node on the same host.
    #[arg(long, env = "VESTIBULE_INSECURE_METRICS")]
    pub(crate) insecure_metrics: bool,
    #[command(flatten)]
    pub(crate) nodes: Nodes,
    /// Seconds for which the gateway keeps serving after SIGTERM while its health checks fail, so that a load balancer
    /// stops sending requests. A second signal ends the delay.
    #[arg(long, env = "VESTIBULE_SHUTDOWN_DELAY", value_name = "SECONDS", default_value_t = 0)]
    pub(crate) shutdown_delay: u16,
    /// Seconds that open requests then have to finish.
    #[arg(long, env = "VESTIBULE_DRAIN_TIMEOUT", value_name = "SECONDS", default_value_t = 20)]
    pub(crate) drain_timeout: u16,
    /// Seconds that a connection may be idle, or take to send a request's headers. Behind a load balancer, set it above
    /// the time for which that keeps idle connections.
    #[arg(long, env = "VESTIBULE_IDLE_TIMEOUT", value_name = "SECONDS", default_value_t = 10)]
    #[arg(value_parser = clap::value_parser!(u16).range(1..))]
    pub(crate) idle_timeout: u16,
    /// Reject guests, including those from other gateways, so that only registered users can buy.
    #[arg(long, env = "VESTIBULE_NO_GUESTS")]
    pub(crate) no_guests: bool,
    #[command(flatten)]
    pub(crate) accounts: PaymentsFile,
    /// Enable the payment sandbox, which moves no money: anybody who reaches the gateway gets tickets for a test card.
    /// The sandbox serves every organisation without an account. Without it, those organisations take no card payments.
    #[arg(long, env = "VESTIBULE_SANDBOX_PAYMENTS")]
    pub(crate) sandbox_payments: bool,
    /// With `--sandbox-payments`: the sandbox serves exactly these organisations (`org_…`, separated by commas), even
    /// if they have a payment account.
    #[arg(long, env = "VESTIBULE_SANDBOX_ORGANISATIONS", value_name = "IDS", value_delimiter = ',')]
    #[arg(requires = "sandbox_payments")]
    pub(crate) sandbox_organisations: Vec<OrganisationId>,
    /// Refuse sandbox payments, which is the default.
    #[arg(long, env = "VESTIBULE_NO_SANDBOX_PAYMENTS", conflicts_with = "sandbox_payments")]
    no_sandbox_payments: bool,
    #[command(flatten)]
    pub(crate) public_url: PublicUrl,
    #[command(flatten)]
    pub(crate) admin: AdminArgs,
    /// URL for fetching the drand rounds that draws need, such as `https://api.drand.sh`. Repeatable; URLs are tried in
    /// order. Without a URL, submit each round with `ctl beacon`.
    #[arg(long = "drand-url", env = "VESTIBULE_DRAND_URLS", value_name = "URL", value_delimiter = ',')]
    pub(crate) drand_urls: Vec<String>,
    #[command(flatten)]
    pub(crate) limits: LimitArgs,
    #[command(flatten)]
    pub(crate) hosts: WebhookHosts,
    #[command(flatten)]
    pub(crate) sign_in: SignInArgs,
    #[command(flatten)]
    pub(crate) traces: super::TraceArgs,
    /// Trace every request whose `traceparent` header is sampled. Use it only if your proxy sets or removes that header,
    /// because any client could otherwise have all its requests traced.
    #[arg(long, env = "VESTIBULE_TRUST_TRACEPARENT")]
    pub(crate) trust_traceparent: bool,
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

/// Whether both the listening address and the public URL are loopback-only.
pub(crate) fn is_private(listens: SocketAddr, url: &PublicUrl) -> bool {
    let host = |url: &String| url.parse::<axum::http::Uri>().ok().and_then(|url| url.host().map(str::to_owned));
    let is_local = |url| host(url).is_some_and(|host| is_loopback(&format!("{host}:0")));
    listens.ip().is_loopback() && url.given.as_ref().is_none_or(is_local)
}

/// The accounts at payment providers.
#[derive(Debug, Clone, Args)]
pub(crate) struct PaymentsFile {
    /// TOML file with the Stripe or Mollie payment accounts. See `docs/operations/payments.md`.
    #[arg(long, env = "VESTIBULE_PAYMENTS", value_name = "FILE")]
    pub(crate) payments: Option<PathBuf>,
}

#[derive(Debug, Clone, Args)]
pub(crate) struct SignInArgs {
    /// File that configures identity providers (OpenID Connect and GitHub). See docs/operations/people.md.
    #[arg(long, env = "VESTIBULE_SIGN_IN", value_name = "FILE")]
    pub(crate) sign_in: Option<PathBuf>,
    /// Number of low-priority password hashing threads. By default one per four cores.
    #[arg(long, env = "VESTIBULE_PASSWORD_THREADS", value_parser = clap::value_parser!(u8).range(1..))]
    pub(crate) password_threads: Option<u8>,
    /// Maximum share of the gateway's cores that password hashing may use, in percent.
    #[arg(long, env = "VESTIBULE_PASSWORD_CPU_SHARE", value_name = "PERCENT", default_value_t = 25)]
    #[arg(value_parser = clap::value_parser!(u8).range(1..=100))]
    pub(crate) password_cpu_share: u8,
}

/// Connection limits, proxies, rate limits and CORS.
#[derive(Debug, Clone, Default, Args)]
pub(crate) struct LimitArgs {
    /// Maximum open connections; further clients wait. Each uses a file descriptor. By default 20,000, or fewer if the
    /// open file limit is lower.
    #[arg(long, env = "VESTIBULE_CONNECTIONS", value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) connections: Option<u32>,
    /// Maximum open live streams for queue and seat pages; further clients poll. By default 80% of the connection
    /// limit.
    #[arg(long, env = "VESTIBULE_STREAMS", value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) streams: Option<u32>,
    /// Trusted proxies in front of the gateway, as addresses and networks (`10.0.0.7,10.1.0.0/16`), or `none`.
    /// `X-Forwarded-For`, or else `Forwarded`, is accepted only from them. Name your CDN too. Until this is set, only
    /// guesses of codes, passwords and ticket links are limited per address, because all buyers may share a CDN's.
    #[arg(long, env = "VESTIBULE_TRUSTED_PROXIES", value_name = "ADDRESSES", value_delimiter = ',')]
    pub(crate) trusted_proxies: Vec<String>,
    /// Header in which a trusted proxy rates each request, such as `cf-bot-score`. Tours with review store a keyed hash
    /// of it as the buyer's label. The proxy must overwrite the header, and `--trusted-proxies` must name the proxy.
    #[arg(long, env = "VESTIBULE_REVIEW_LABEL_HEADER", value_name = "NAME")]
    pub(crate) review_label_header: Option<String>,
    /// Rate limit per IP address with `--trusted-proxies`, in requests per minute. An IPv6 /64 counts as one address, and
    /// a mutating request counts as ten. 0 turns off all limits per address, including those on guesses.
    #[arg(long, env = "VESTIBULE_ADDRESS_LIMIT", value_name = "REQUESTS", default_value_t = ADDRESS_LIMIT)]
    pub(crate) address_limit: u32,
    /// Failed password sign-ins per IP address and hour; 0 is no limit. Magic links and passkeys keep
    /// working beyond it.
    #[arg(long, env = "VESTIBULE_FAILED_SIGN_IN_LIMIT", value_name = "ATTEMPTS", default_value_t = FAILED_SIGN_IN_LIMIT)]
    pub(crate) failed_sign_in_limit: u32,
    /// Rate limit per buyer, in requests per minute across all their tokens and cookies; 0 is no limit. A mutating
    /// request counts as ten.
    #[arg(long, env = "VESTIBULE_SUBJECT_LIMIT", value_name = "REQUESTS", default_value_t = SUBJECT_LIMIT)]
    pub(crate) subject_limit: u32,
    /// Rate limit for all staff of an organisation together, and for each API key, in requests per minute; 0 is no
    /// limit. A mutating request counts as ten.
    #[arg(long)]
    #[arg(env = "VESTIBULE_HOUSE_LIMIT", value_name = "REQUESTS", default_value_t = ORGANISATION_LIMIT)]
    pub(crate) organisation_limit: u32,
    /// Origins allowed to call the API from scripts (CORS): `https://shop.example,https://app.example`. They must use
    /// tokens, not cookies.
    #[arg(long, env = "VESTIBULE_CORS_ORIGINS", value_name = "ORIGINS", value_delimiter = ',')]
    pub(crate) cors_origins: Vec<String>,
}

/// Twice the traffic of a school of 1,500 who all join a queue and open its page within one minute.
const ADDRESS_LIMIT: u32 = 30_000;
/// Lets a school of 1,500 mistype twice each. Every account has a much lower limit of its own.
const FAILED_SIGN_IN_LIMIT: u32 = 3_000;
/// Five mutating requests per second, sustained: faster than anyone clicks.
const SUBJECT_LIMIT: u32 = 3_000;
/// Lets a shop's server authenticate 500 buyers per second.
const ORGANISATION_LIMIT: u32 = 300_000;
