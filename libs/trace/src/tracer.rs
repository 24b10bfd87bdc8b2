//! The process's tracer: its backend and its sampling decisions.

use crate::{SpanContext, SpanRecord};
use parking_lot::RwLock;
use std::sync::OnceLock;
use std::time::SystemTime;

static TRACER: OnceLock<Tracer> = OnceLock::new();

/// The clock, the entropy and the destination of spans. They are separate from a node's seams, so tracing cannot change
/// a simulation.
pub trait Backend: Send + Sync + 'static {
    /// The wall-clock time.
    fn now(&self) -> SystemTime;

    /// Random bits for ids.
    fn random(&self) -> u128;

    /// Takes a finished span. It must not block.
    fn export(&self, span: SpanRecord);
}

/// Which traces are recorded.
#[derive(Debug, Clone, Copy)]
pub struct Sampling {
    ratio: f64,
    pub(crate) trusts_callers: bool,
}

impl Sampling {
    /// Records this share of requests and orders, from 0 to 1. With `trusts_callers`, the sampled flag of a request's
    /// `traceparent` decides instead.
    pub fn new(ratio: f64, trusts_callers: bool) -> Self {
        Self { ratio, trusts_callers }
    }

    /// Depends only on the id, so that processes with the same ratio agree.
    fn includes(self, trace_id: [u8; 16]) -> bool {
        let bits = u128::from_be_bytes(trace_id) as u32;
        f64::from(bits) < self.ratio * (f64::from(u32::MAX) + 1.0)
    }
}

pub(crate) struct Tracer {
    pub(crate) backend: Box<dyn Backend>,
    pub(crate) sampling: Sampling,
    cluster_name: RwLock<Option<String>>,
}

/// Turns tracing on for this process. Only the first call has an effect.
pub fn install(backend: Box<dyn Backend>, sampling: Sampling) {
    TRACER.get_or_init(|| Tracer::new(backend, sampling));
}

/// Whether tracing is on, for callers that must do work to describe a span.
#[inline]
pub fn is_enabled() -> bool {
    Tracer::installed().is_some()
}

/// Names the cluster whose orders this process handles. Orders have no traces until it is known.
pub fn set_cluster_name(name: &str) {
    if let Some(tracer) = Tracer::installed() {
        tracer.set_cluster_name(name);
    }
}

impl Tracer {
    pub(crate) fn new(backend: Box<dyn Backend>, sampling: Sampling) -> Self {
        Self { backend, sampling, cluster_name: RwLock::new(None) }
    }

    #[inline]
    pub(crate) fn installed() -> Option<&'static Self> {
        TRACER.get()
    }

    pub(crate) fn set_cluster_name(&self, name: &str) {
        *self.cluster_name.write() = Some(name.to_owned());
    }

    /// The id of a new trace, if it is sampled.
    pub(crate) fn sample_new_trace(&self) -> Option<[u8; 16]> {
        Some(self.backend.random().max(1).to_be_bytes()).filter(|&id| self.sampling.includes(id))
    }

    pub(crate) fn new_span_id(&self) -> [u8; 8] {
        (self.backend.random() as u64).max(1).to_be_bytes()
    }

    /// The root of an order's trace, if it is sampled.
    pub(crate) fn order_root(&self, order: &str) -> Option<SpanContext> {
        let root = SpanContext::of_order(self.cluster_name.read().as_deref()?, order);
        self.sampling.includes(root.trace_id).then_some(root)
    }
}
