//! Learns of the spans that a collector rejects in a partial success. The library reports them only in its own log, which
//! would otherwise get a line for every failed batch.

use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use tracing::field::{Field, Visit};
use tracing::{Dispatch, Event, Level, Subscriber};
use tracing_subscriber::filter::Targets;
use tracing_subscriber::layer::{Context, Layer, SubscriberExt};

#[derive(Default)]
pub(crate) struct Rejection {
    pub(crate) spans: u64,
    pub(crate) reason: String,
}

/// The subscriber to run exports with, and the rejection of the last one.
pub(crate) fn capture() -> (Dispatch, Receiver<Rejection>) {
    let (sender, receiver) = sync_channel(1);
    (
        tracing_subscriber::registry()
            .with(Capture(sender))
            .with(Targets::new().with_target("opentelemetry", Level::WARN))
            .into(),
        receiver,
    )
}

struct Capture(SyncSender<Rejection>);

impl<S: Subscriber> Layer<S> for Capture {
    fn on_event(&self, event: &Event<'_>, _: Context<'_, S>) {
        let mut rejection = Rejection::default();
        event.record(&mut rejection);
        if rejection.spans > 0 {
            let _ = self.0.try_send(rejection);
        }
    }
}

impl Visit for Rejection {
    fn record_debug(&mut self, field: &Field, value: &dyn std::fmt::Debug) {
        match field.name() {
            "rejected_spans" => self.spans = format!("{value:?}").parse().unwrap_or(0),
            "error_message" => {
                self.reason = format!("the collector rejected them: {value:?}").chars().take(500).collect()
            }
            _ => {}
        }
    }
}
