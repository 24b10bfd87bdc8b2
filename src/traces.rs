//! Exports traces by OTLP while a node, gateway or relay runs.

use crate::cli::{Command, TraceArgs};
use futures::future::BoxFuture;
use vestibule_trace::Sampling;

/// The tracing settings of a process.
#[cfg_attr(not(feature = "otlp"), expect(dead_code, reason = "only the exporter reads them"))]
pub(crate) struct Tracing<'a> {
    endpoint: &'a str,
    service: &'static str,
    sampling: Sampling,
}

impl<'a> Tracing<'a> {
    /// Returns `None` if tracing is off.
    pub(crate) fn of(command: &'a Command) -> Option<Self> {
        let (service, TraceArgs { otlp_endpoint, trace_sample_ratio }, trusts_callers) = match command {
            Command::Node(args) => ("vestibule-node", &args.traces, false),
            Command::Gateway(args) => ("vestibule-gateway", &args.traces, args.trust_traceparent),
            Command::Relay(args) => ("vestibule-relay", &args.traces, false),
            _ => return None,
        };
        let endpoint = otlp_endpoint.as_deref().filter(|endpoint| !endpoint.is_empty())?;
        Some(Self { endpoint, service, sampling: Sampling::new(*trace_sample_ratio, trusts_callers) })
    }

    /// Checks the settings without connecting.
    pub(crate) fn check(&self) -> anyhow::Result<()> {
        self.exporter().map(drop)
    }

    /// Turns tracing on, and returns the future that sends the last spans at shutdown.
    pub(crate) fn start(&self) -> anyhow::Result<BoxFuture<'static, ()>> {
        let exporter = self.exporter()?;
        #[cfg(feature = "otlp")]
        return Ok(Box::pin(exporter.start(self.sampling).shutdown()));
        #[cfg(not(feature = "otlp"))]
        match exporter {}
    }

    #[cfg(feature = "otlp")]
    fn exporter(&self) -> anyhow::Result<vestibule_otlp::Exporter> {
        let exporter = vestibule_otlp::Exporter::new(self.endpoint, self.service, crate::cli::VERSION);
        exporter.map_err(|error| anyhow::anyhow!("cannot export traces to --otlp-endpoint: {error}"))
    }

    #[cfg(not(feature = "otlp"))]
    fn exporter(&self) -> anyhow::Result<std::convert::Infallible> {
        anyhow::bail!("this build cannot export traces: build with `--features otlp`, or leave out --otlp-endpoint")
    }
}
