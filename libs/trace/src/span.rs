//! Spans, and the current span of a task.

use crate::context::{SpanContext, TraceParent};
use crate::record::{SpanKind, SpanRecord, Value};
use crate::tracer::Tracer;
use std::fmt::Display;
use tokio::task::futures::TaskLocalFuture;

const ORDER_ID: &str = "vestibule.order.id";

tokio::task_local! {
    static CURRENT: Option<SpanContext>;
}

/// The span in whose [scope](Span::scope) this task runs.
#[inline]
pub fn current() -> Option<SpanContext> {
    CURRENT.try_with(|current| *current).ok().flatten()
}

/// Keeps the current span for work that moves to another task.
pub fn inherit<F: Future>(work: F) -> TaskLocalFuture<Option<SpanContext>, F> {
    CURRENT.scope(current(), work)
}

/// A span that ends when it is dropped. It is inactive if tracing is off or its trace is not sampled.
#[derive(Default)]
#[must_use = "a span ends when it is dropped"]
pub struct Span(Option<Box<ActiveSpan>>);

struct ActiveSpan {
    tracer: &'static Tracer,
    record: SpanRecord,
}

impl Span {
    /// A child of the current span.
    pub fn child(name: impl Display, kind: SpanKind) -> Self {
        Tracer::installed().zip(current()).map_or_else(Self::default, |(tracer, it)| tracer.child_of(it, &name, kind))
    }

    /// The handling of a call from another process of the cluster, whose sampling decision is trusted.
    pub fn remote_child(traceparent: &str, name: &str) -> Self {
        match (Tracer::installed(), TraceParent::parse(traceparent)) {
            (Some(tracer), Some(TraceParent::Sampled(parent))) => tracer.child_of(parent, &name, SpanKind::Server),
            _ => Self::default(),
        }
    }

    /// Keeps the caller's `tracestate`. It is free text, so the caller must be trusted.
    pub fn set_trace_state(&mut self, header: &str) {
        if let Some(active) = self.0.as_mut().filter(|it| it.tracer.sampling.trusts_callers && header.len() <= 512) {
            active.record.trace_state = Some(header.to_owned());
        }
    }

    /// The handling of an HTTP request, given its `traceparent` header and the id of the order that it changes.
    pub fn request(name: impl Display, traceparent: Option<&str>, order: Option<&str>) -> Self {
        Tracer::installed().map_or_else(Self::default, |tracer| tracer.request(&name, traceparent, order))
    }

    /// The root of an order's trace. The gateway that places the order records it.
    pub fn order_root(order: impl Display) -> Self {
        Tracer::installed().map_or_else(Self::default, |tracer| tracer.start_order(&order.to_string()))
    }

    /// Work for an order, in the order's trace. It links to the current span if that belongs to another trace.
    pub fn for_order(order: impl Display, name: impl Display, kind: SpanKind) -> Self {
        Tracer::installed().map_or_else(Self::default, |tracer| tracer.for_order(&order.to_string(), &name, kind))
    }

    /// Whether the span is recorded.
    #[inline]
    pub fn is_active(&self) -> bool {
        self.0.is_some()
    }

    /// Makes this the current span while `work` runs. An inactive span leaves the current span as it is.
    pub fn scope<F: Future>(&self, work: F) -> TaskLocalFuture<Option<SpanContext>, F> {
        CURRENT.scope(self.0.as_ref().map(|span| span.record.context).or_else(current), work)
    }

    /// Sets an attribute. Never pass text from users or outside services, which may contain personal data.
    pub fn set_text(&mut self, key: &'static str, value: impl Display) {
        if let Some(span) = &mut self.0 {
            span.record.attributes.push((key, Value::Text(value.to_string())));
        }
    }

    /// Sets a numeric attribute.
    #[inline]
    pub fn set_number(&mut self, key: &'static str, value: u64) {
        if let Some(span) = &mut self.0 {
            span.record.attributes.push((key, Value::Number(value.cast_signed())));
        }
    }

    /// Marks the operation as failed, with the class of its error.
    pub fn fail(&mut self, class: &'static str) {
        self.set_text("error.type", class);
        if let Some(span) = &mut self.0 {
            span.record.is_error = true;
        }
    }

    fn linked_to(mut self, link: Option<SpanContext>) -> Self {
        if let Some(span) = &mut self.0 {
            span.record.link = link.filter(|link| link.trace_id != span.record.context.trace_id);
        }
        self
    }

    fn about_order(mut self, order: Option<&str>) -> Self {
        order.into_iter().for_each(|order| self.set_text(ORDER_ID, order));
        self
    }
}

impl Drop for Span {
    #[inline]
    fn drop(&mut self) {
        if let Some(span) = self.0.take() {
            span.tracer.backend.export(SpanRecord { end: span.tracer.backend.now(), ..span.record });
        }
    }
}

impl Tracer {
    fn start(&'static self, context: SpanContext, parent: Option<[u8; 8]>, name: &dyn Display, kind: SpanKind) -> Span {
        let start = self.backend.now();
        let record = SpanRecord {
            context,
            parent,
            link: None,
            trace_state: None,
            name: name.to_string(),
            kind,
            start,
            end: start,
            attributes: Vec::new(),
            is_error: false,
        };
        Span(Some(Box::new(ActiveSpan { tracer: self, record })))
    }

    fn child_of(&'static self, parent: SpanContext, name: &dyn Display, kind: SpanKind) -> Span {
        self.start(SpanContext { span_id: self.new_span_id(), ..parent }, Some(parent.span_id), name, kind)
    }

    /// The caller's trace comes first, then the order's, then a new one.
    pub(crate) fn request(&'static self, name: &dyn Display, traceparent: Option<&str>, order: Option<&str>) -> Span {
        let caller = traceparent.and_then(TraceParent::parse);
        let root = order.and_then(|it| self.order_root(it));
        // The decision does not use the caller's trace id, which the caller could choose so that it is always sampled.
        let new_trace = self.sample_new_trace();
        let is_trusted = self.sampling.trusts_callers;
        let span = match (caller, root, new_trace) {
            (Some(TraceParent::Sampled(parent)), ..) if is_trusted || new_trace.is_some() => {
                self.child_of(parent, name, SpanKind::Server).linked_to(root)
            }
            (_, Some(root), _) => self.child_of(root, name, SpanKind::Server),
            (Some(TraceParent::NotSampled), ..) if is_trusted => Span::default(),
            (_, _, Some(trace_id)) => {
                self.start(SpanContext { trace_id, span_id: self.new_span_id() }, None, name, SpanKind::Server)
            }
            (_, _, None) => Span::default(),
        };
        span.about_order(order)
    }

    pub(crate) fn start_order(&'static self, order: &str) -> Span {
        let Some(root) = self.order_root(order) else { return Span::default() };
        self.start(root, None, &"order", SpanKind::Internal).linked_to(current()).about_order(Some(order))
    }

    pub(crate) fn for_order(&'static self, order: &str, name: &dyn Display, kind: SpanKind) -> Span {
        let Some(root) = self.order_root(order) else { return Span::default() };
        let parent = current().filter(|current| current.trace_id == root.trace_id).unwrap_or(root);
        self.child_of(parent, name, kind).linked_to(current()).about_order(Some(order))
    }
}
