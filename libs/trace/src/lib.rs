//! Distributed tracing. A process records spans only after [`install`]; until then every [`Span`] is inactive, and
//! neither allocates nor reads a clock.
//!
//! Spans are separate from log lines, and have only the attributes that their callers set. No personal data can
//! therefore reach a collector by accident.
//!
//! Trace context never enters the replicated log. Instead, every process derives an order's trace from the cluster's
//! name and the order's id, so the trace survives failovers and retries: see `docs/decisions/0023`.

#![warn(clippy::disallowed_methods)]

mod context;
mod record;
mod span;
#[cfg(test)]
mod tests;
mod tracer;

pub use context::SpanContext;
pub use record::{SpanKind, SpanRecord, Value};
pub use span::{Span, current, inherit};
pub use tracer::{Backend, Sampling, install, is_enabled, set_cluster_name};
