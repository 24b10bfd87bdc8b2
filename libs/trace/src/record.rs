//! The data of a finished span.

use crate::context::SpanContext;
use std::time::SystemTime;

/// A finished span.
#[derive(Debug, Clone)]
pub struct SpanRecord {
    /// The span's own ids.
    pub context: SpanContext,
    /// The id of its parent, unless it is a root.
    pub parent: Option<[u8; 8]>,
    /// A related span of another trace.
    pub link: Option<SpanContext>,
    /// The `tracestate` header of a trusted caller.
    pub trace_state: Option<String>,
    /// The operation, from a small set of names.
    pub name: String,
    /// Its role in a call.
    pub kind: SpanKind,
    /// When it began.
    pub start: SystemTime,
    /// When it ended.
    pub end: SystemTime,
    /// Its attributes, which never hold text from users or outside services.
    pub attributes: Vec<(&'static str, Value)>,
    /// Whether the operation failed.
    pub is_error: bool,
}

/// The role of a span, as OpenTelemetry defines it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SpanKind {
    /// Work within a process.
    Internal,
    /// The handling of a request.
    Server,
    /// A call to another service.
    Client,
}

/// The value of an attribute.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Value {
    /// A string.
    Text(String),
    /// An integer.
    Number(i64),
}
