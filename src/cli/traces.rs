//! The tracing options of nodes, gateways and relays.

use axum::http::Uri;
use clap::Args;

#[derive(Debug, Clone, Args)]
pub(crate) struct TraceArgs {
    /// Collector to which traces are sent by OTLP over gRPC, such as `http://127.0.0.1:4317`. Tracing is off by default.
    /// See `docs/operations/tracing.md`.
    #[arg(long, env = "VESTIBULE_OTLP_ENDPOINT", value_name = "URL", value_parser = parse_endpoint)]
    pub(crate) otlp_endpoint: Option<String>,
    /// Share of requests and orders that are traced, from 0 to 1. Use the same value on gateways and relays. Nodes
    /// follow their decision.
    #[arg(long, env = "VESTIBULE_TRACE_SAMPLE_RATIO", value_name = "RATIO", value_parser = parse_ratio)]
    #[arg(default_value_t = 0.01)]
    pub(crate) trace_sample_ratio: f64,
}

/// An empty value turns tracing off, because templates often cannot leave a variable out.
fn parse_endpoint(text: &str) -> Result<String, &'static str> {
    let is_endpoint = |url: Uri| {
        let has_host = url.host().is_some_and(|host| !host.is_empty());
        matches!(url.scheme_str(), Some("http" | "https")) && has_host && url.path() == "/"
    };
    if text.is_empty() || text.parse().is_ok_and(is_endpoint) {
        return Ok(text.to_owned());
    }
    Err("expected the URL of a collector's gRPC port, without a path, such as http://127.0.0.1:4317")
}

fn parse_ratio(text: &str) -> Result<f64, &'static str> {
    text.parse().ok().filter(|ratio| (0.0..=1.0).contains(ratio)).ok_or("expected a number from 0 to 1")
}
