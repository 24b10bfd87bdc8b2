//! Converts spans to the types of the OpenTelemetry SDK.

use opentelemetry::trace::{self as otel, Link, SpanId, Status, TraceFlags, TraceId, TraceState};
use opentelemetry::{InstrumentationScope, KeyValue};
use opentelemetry_sdk::trace::{SpanData, SpanEvents, SpanLinks};
use vestibule_trace::{SpanContext, SpanKind, SpanRecord, Value};

pub(crate) fn span(record: SpanRecord) -> SpanData {
    let mut links = SpanLinks::default();
    links.links.extend(record.link.map(|link| Link::with_context(context(link, None))));
    SpanData {
        span_context: context(record.context, record.trace_state.as_deref()),
        parent_span_id: record.parent.map_or(SpanId::INVALID, SpanId::from_bytes),
        parent_span_is_remote: record.kind == SpanKind::Server && record.parent.is_some(),
        span_kind: match record.kind {
            SpanKind::Server => otel::SpanKind::Server,
            SpanKind::Client => otel::SpanKind::Client,
            _ => otel::SpanKind::Internal,
        },
        name: record.name.into(),
        start_time: record.start,
        end_time: record.end,
        attributes: record.attributes.into_iter().filter_map(attribute).collect(),
        dropped_attributes_count: 0,
        events: SpanEvents::default(),
        links,
        status: if record.is_error { Status::error("") } else { Status::Unset },
        instrumentation_scope: InstrumentationScope::builder("vestibule").build(),
    }
}

fn context(context: SpanContext, state: Option<&str>) -> otel::SpanContext {
    let trace = TraceId::from_bytes(context.trace_id);
    let span = SpanId::from_bytes(context.span_id);
    otel::SpanContext::new(
        trace,
        span,
        TraceFlags::SAMPLED,
        false,
        state.and_then(|it| it.parse().ok()).unwrap_or(TraceState::NONE),
    )
}

fn attribute((key, value): (&'static str, Value)) -> Option<KeyValue> {
    match value {
        Value::Text(text) => Some(KeyValue::new(key, text)),
        Value::Number(number) => Some(KeyValue::new(key, number)),
    }
}
