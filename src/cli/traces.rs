//! The tracing options of nodes, gateways and relays.

use axum::http::Uri;
use clap::Args;

#[derive(Debug, Clone, Args)]
pub(crate) struct TraceArgs {
    /// Collector to which traces are sent by OTLP, such as `http://127.0.0.1:4317` [default: the standard `OTEL_` variables].
    /// See `docs/operations/tracing.md`.
    #[arg(long, env = "VESTIBULE_OTLP_ENDPOINT", value_name = "URL", value_parser = parse_endpoint)]
    pub(crate) otlp_endpoint: Option<String>,
    /// Share of requests and orders that are traced, from 0 to 1. Use the same value on gateways and relays. Nodes
    /// follow their decision. `OTEL_TRACES_SAMPLER` changes the default.
    #[arg(long, env = "VESTIBULE_TRACE_SAMPLE_RATIO", value_name = "RATIO", value_parser = parse_ratio)]
    #[arg(default_value_t = TraceArgs::sampler_ratio().unwrap_or(0.01))]
    pub(crate) trace_sample_ratio: f64,
}

impl TraceArgs {
    /// The ratio of `OTEL_TRACES_SAMPLER`. Callers are buyers, so a parent-based sampler follows them only with `--trust-traceparent`.
    pub(crate) fn sampler_ratio() -> Option<f64> {
        let variable = |name| std::env::var(name).ok().filter(|value| !value.is_empty());
        match variable("OTEL_TRACES_SAMPLER")?.to_lowercase().trim_start_matches("parentbased_") {
            "always_on" => Some(1.0),
            "always_off" => Some(0.0),
            "traceidratio" => variable("OTEL_TRACES_SAMPLER_ARG").map_or(Some(1.0), |it| parse_ratio(&it).ok()),
            _ => None,
        }
    }
}

/// An empty value counts as none, because templates often cannot leave a variable out.
fn parse_endpoint(text: &str) -> Result<String, &'static str> {
    let is_endpoint = |url: Uri| {
        let has_host = url.host().is_some_and(|host| !host.is_empty());
        matches!(url.scheme_str(), Some("http" | "https")) && has_host && url.path() == "/"
    };
    if text.is_empty() || text.parse().is_ok_and(is_endpoint) {
        return Ok(text.to_owned());
    }
    Err("expected the URL of a collector, without a path, such as http://127.0.0.1:4317")
}

fn parse_ratio(text: &str) -> Result<f64, &'static str> {
    text.parse().ok().filter(|ratio| (0.0..=1.0).contains(ratio)).ok_or("expected a number from 0 to 1")
}
