//! The spans of deliveries, in the traces of their orders.

use crate::deliverer::{Delivery, Sent};
use crate::order_of::order_of;
use vestibule_trace::{Span, SpanKind};

/// Starts a span for each delivery of a batch. The result is empty if tracing is off.
pub(super) fn start(sink: &str, batch: &[Delivery]) -> Vec<Span> {
    if !vestibule_trace::is_enabled() {
        return Vec::new();
    }
    let start = |delivery: &Delivery| {
        let event = &delivery.outbox_message.record.event;
        let mut span = Span::for_order(order_of(event)?, format_args!("deliver {sink}"), SpanKind::Client);
        span.set_text("vestibule.event", event.kind());
        Some(span)
    };
    batch.iter().map(|delivery| start(delivery).unwrap_or_default()).collect()
}

/// Ends the spans of a batch. The receiver's response is left out, because it may quote an address.
pub(super) fn finish(spans: Vec<Span>, sent: &Sent) {
    for (index, mut span) in spans.into_iter().enumerate() {
        match sent {
            Sent::Moot => span.set_text("vestibule.result", "nothing_to_send"),
            Sent::Lost(_) => span.fail("rejected"),
            Sent::Until(count, _) if index >= *count => span.fail("not_delivered"),
            Sent::All(_) | Sent::Until(..) => span.set_text("vestibule.result", "delivered"),
        }
    }
}
