//! Options of `vestibule relay`.

use super::connection::Nodes;
use axum::http::Uri;
use clap::Args;
use std::net::SocketAddr;
use std::path::PathBuf;

#[derive(Debug, Args)]
pub(crate) struct RelayArgs {
    #[command(flatten)]
    pub(crate) nodes: Nodes,
    /// Public base URL for links in emails, such as `https://tickets.example`.
    #[arg(long, env = "VESTIBULE_PUBLIC_URL", value_name = "URL", value_parser = parse_origin)]
    pub(crate) public_url: String,
    #[command(flatten)]
    pub(crate) file: RelayFile,
    #[command(flatten)]
    pub(crate) hosts: WebhookHosts,
    /// Address on which to serve `/metrics`, `/health/live` and `/health/ready` over HTTP. Not served by default.
    #[arg(long, env = "VESTIBULE_METRICS")]
    pub(crate) metrics: Option<SocketAddr>,
    /// Allow `--metrics` on a non-loopback address, without TLS. Anyone who can reach the port can read the metrics.
    #[arg(long, env = "VESTIBULE_INSECURE_METRICS", requires = "metrics")]
    pub(crate) insecure_metrics: bool,
    #[command(flatten)]
    pub(crate) traces: super::TraceArgs,
}

/// The relay's delivery settings.
#[derive(Debug, Clone, Args)]
pub(crate) struct RelayFile {
    /// TOML file that configures the mail server, brokers, and SMS and push services. See `docs/operations/relay.md`.
    /// Webhooks need no configuration.
    #[arg(long, env = "VESTIBULE_RELAY", value_name = "FILE")]
    pub(crate) relay: Option<PathBuf>,
}

/// The exceptions to the rule that webhooks go only to the public internet.
#[derive(Debug, Clone, Default, Args)]
pub(crate) struct WebhookHosts {
    /// Internal hosts allowed as webhook targets: `shop.internal,10.0.0.7`. Every organiser can then call them. Use the
    /// same list on gateways and relays.
    #[arg(long, env = "VESTIBULE_WEBHOOK_HOSTS", value_name = "HOSTS", value_delimiter = ',')]
    pub(crate) webhook_hosts: Vec<String>,
}

fn parse_origin(text: &str) -> Result<String, &'static str> {
    let is_origin = |url: &Uri| {
        let has_host = url.authority().is_some_and(|it| !it.host().is_empty() && !it.as_str().contains('@'));
        matches!(url.scheme_str(), Some("http" | "https")) && has_host && url.path() == "/" && url.query().is_none()
    };
    text.parse()
        .ok()
        .filter(is_origin)
        .map(|_| text.to_owned())
        .ok_or("expected a URL without a path, such as https://tickets.example")
}
