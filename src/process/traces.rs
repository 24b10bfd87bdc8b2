//! Exports traces by OTLP while a node, gateway or relay runs. The flags take precedence over the standard `OTEL_` variables.

use crate::cli::{Command, TraceArgs};
use axum::http::Uri;
use futures::future::BoxFuture;
use vestibule_trace::Sampling;

const GRPC_PORT: u16 = 4_317;
const HTTP_PORT: u16 = 4_318;

/// The tracing settings of a process.
#[cfg_attr(not(feature = "otlp"), expect(dead_code, reason = "only the exporter reads them"))]
pub(crate) struct Tracing {
    collector: Collector,
    service: &'static str,
    /// A node's name or id.
    node: Option<String>,
    sampling: Sampling,
}

#[derive(Debug, PartialEq, Eq)]
enum Collector {
    Grpc(String),
    Http(String),
}

fn variable(name: &str) -> Option<String> {
    std::env::var(format!("OTEL_{name}")).ok().filter(|value| !value.is_empty())
}

/// Platforms set these variables for every process, so the specification asks for a warning instead of a failure.
fn ignore(name: &str, reason: &str) {
    tracing::warn!(
        event = "trace_variable_ignored",
        variable = format!("OTEL_{name}"),
        reason,
        "a tracing variable is ignored"
    );
}

fn find_collector(flag: Option<&str>, variable: impl Fn(&str) -> Option<String>) -> Option<Collector> {
    let is = |name, wanted| variable(name).is_some_and(|value| value.eq_ignore_ascii_case(wanted));
    if is("SDK_DISABLED", "true") || variable("TRACES_EXPORTER").is_some_and(|it| !it.to_lowercase().contains("otlp")) {
        return None;
    }
    let whole_url = variable("EXPORTER_OTLP_TRACES_ENDPOINT").filter(|_| flag.is_none());
    let url = flag.map(str::to_owned).or(whole_url.clone()).or_else(|| variable("EXPORTER_OTLP_ENDPOINT"))?;
    let scheme = if is("EXPORTER_OTLP_INSECURE", "true") { "http" } else { "https" };
    let url = if url.contains("://") { url } else { format!("{scheme}://{url}") };
    let port = url.parse::<Uri>().ok().and_then(|it| it.port_u16());
    let protocol = variable("EXPORTER_OTLP_TRACES_PROTOCOL").or_else(|| variable("EXPORTER_OTLP_PROTOCOL"));
    let is_grpc = match protocol.map(|it| it.to_lowercase()).as_deref() {
        _ if flag.is_some() && port == Some(GRPC_PORT) => true,
        Some("grpc") => true,
        Some("http/protobuf") => false,
        other => {
            other.inspect(|_| ignore("EXPORTER_OTLP_PROTOCOL", "expected grpc or http/protobuf"));
            port == Some(GRPC_PORT) || flag.is_some() && port != Some(HTTP_PORT)
        }
    };
    Some(match (is_grpc, whole_url) {
        (true, _) => Collector::Grpc(url),
        (false, Some(_)) => Collector::Http(url),
        (false, None) => Collector::Http(format!("{}/v1/traces", url.trim_end_matches('/'))),
    })
}

impl Tracing {
    /// Returns `None` if tracing is off.
    pub(crate) fn of(command: &Command) -> Option<Self> {
        let (service, TraceArgs { otlp_endpoint, trace_sample_ratio }, trusts_callers, node) = match command {
            Command::Node(args) => {
                ("vestibule-node", &args.traces, false, args.name.clone().or(args.id.map(|id| format!("node-{id}"))))
            }
            Command::Gateway(args) => ("vestibule-gateway", &args.traces, args.trust_traceparent, None),
            Command::Relay(args) => ("vestibule-relay", &args.traces, false, None),
            _ => return None,
        };
        let flag = otlp_endpoint.as_deref().filter(|endpoint| !endpoint.is_empty());
        let collector = find_collector(flag, variable)?;
        if variable("TRACES_SAMPLER").is_some() && TraceArgs::sampler_ratio().is_none() {
            ignore("TRACES_SAMPLER", "expected always_on, always_off, or traceidratio with an argument from 0 to 1");
        }
        let tracing = Self { collector, service, node, sampling: Sampling::new(*trace_sample_ratio, trusts_callers) };
        if flag.is_none() {
            tracing.check().inspect_err(|error| ignore("EXPORTER_OTLP_ENDPOINT", &error.to_string())).ok()?;
        }
        Some(tracing)
    }

    /// Checks the settings without connecting.
    pub(crate) fn check(&self) -> anyhow::Result<()> {
        self.exporter().map(drop)
    }

    /// Turns tracing on, and returns the future that sends the last spans at shutdown.
    pub(crate) fn start(&self) -> anyhow::Result<BoxFuture<'static, ()>> {
        #[cfg(feature = "otlp")]
        return Ok(Box::pin(self.exporter()?.start(self.sampling).shutdown()));
        #[cfg(not(feature = "otlp"))]
        self.exporter().map(|never| match never {})
    }

    #[cfg(feature = "otlp")]
    fn exporter(&self) -> anyhow::Result<vestibule_otlp::Exporter> {
        let exporter = match &self.collector {
            Collector::Grpc(endpoint) => vestibule_otlp::Exporter::grpc(endpoint),
            Collector::Http(url) => vestibule_otlp::Exporter::http(url),
        };
        let exporter = exporter.map_err(|error| anyhow::anyhow!("cannot export traces: {error}"))?;
        let host = std::fs::read_to_string("/proc/sys/kernel/hostname").or_else(|_| std::env::var("HOSTNAME"));
        let host = host.as_deref().map_or("unknown", str::trim);
        let instance = self.node.clone().unwrap_or_else(|| format!("{host}-{}", std::process::id()));
        Ok(exporter.with_resource([
            ("service.name", self.service),
            ("service.version", crate::cli::VERSION),
            ("service.instance.id", &instance),
            ("host.name", host),
        ]))
    }

    #[cfg(not(feature = "otlp"))]
    fn exporter(&self) -> anyhow::Result<std::convert::Infallible> {
        anyhow::bail!("this build cannot export traces: build with `--features otlp`, or leave out --otlp-endpoint")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn standard_variables_choose_the_collector() {
        let find = |flag, set: &[(&str, &str)]| {
            find_collector(flag, |name| {
                set.iter().find(|it| it.0 == name.trim_start_matches("EXPORTER_OTLP_")).map(|it| it.1.to_owned())
            })
        };
        let grpc = |url: &str| Some(Collector::Grpc(url.into()));
        let http = |url: &str| Some(Collector::Http(url.into()));
        assert_eq!(find(None, &[("ENDPOINT", "http://a/otlp/")]), http("http://a/otlp/v1/traces"));
        assert_eq!(find(None, &[("ENDPOINT", "http://a"), ("TRACES_ENDPOINT", "http://b/x")]), http("http://b/x"));
        assert_eq!(find(None, &[("ENDPOINT", "a:1"), ("PROTOCOL", "grpc")]), grpc("https://a:1"));
        assert_eq!(find(Some("http://a:1"), &[("TRACES_ENDPOINT", "http://b")]), grpc("http://a:1"));
        assert_eq!(find(Some("http://a:1"), &[("SDK_DISABLED", "TRUE")]), None);
    }
}
