//! The identity of a span, and its form in W3C Trace Context.

use sha2::{Digest, Sha256};
use std::fmt;

/// The ids of a sampled span. It is displayed as a `traceparent` header.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SpanContext {
    /// The id that all spans of a trace share.
    pub trace_id: [u8; 16],
    /// The id of the span.
    pub span_id: [u8; 8],
}

/// A parsed `traceparent` header.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum TraceParent {
    Sampled(SpanContext),
    NotSampled,
}

impl TraceParent {
    /// Returns `None` for an invalid header, which receivers must ignore.
    pub(crate) fn parse(header: &str) -> Option<Self> {
        let mut fields = header.split('-');
        let [version] = parse_hex(fields.next()?)?;
        let trace_id = parse_hex(fields.next()?)?;
        let span_id = parse_hex(fields.next()?)?;
        let [flags] = parse_hex(fields.next()?)?;
        // Later versions may append fields.
        let is_valid_version = version != 0xff && (version != 0 || fields.next().is_none());
        if !is_valid_version || trace_id == [0; 16] || span_id == [0; 8] {
            return None;
        }
        Some(if flags & 1 == 1 { Self::Sampled(SpanContext { trace_id, span_id }) } else { Self::NotSampled })
    }
}

fn parse_hex<const N: usize>(text: &str) -> Option<[u8; N]> {
    if text.len() != 2 * N || !text.bytes().all(|digit| matches!(digit, b'0'..=b'9' | b'a'..=b'f')) {
        return None;
    }
    u128::from_str_radix(text, 16).ok()?.to_be_bytes()[16 - N..].try_into().ok()
}

impl SpanContext {
    /// The root span of an order's trace.
    pub(crate) fn of_order(cluster: &str, order: &str) -> Self {
        let digest = Sha256::digest(format!("{cluster}\0{order}"));
        Self { trace_id: std::array::from_fn(|at| digest[at]), span_id: std::array::from_fn(|at| digest[16 + at]) }
    }
}

impl fmt::Display for SpanContext {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "00-{:032x}-{:016x}-01", u128::from_be_bytes(self.trace_id), u64::from_be_bytes(self.span_id))
    }
}
