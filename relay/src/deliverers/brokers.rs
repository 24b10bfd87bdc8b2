//! Publishes the events of all organisations to an operator's broker, as CloudEvents in structured mode.

use crate::deliverer::{Deliverer, Delivery, DeliveryOptions, Failure, Sent, unless_missing};
use crate::flow::{Destination, Feedback, Limits};
use futures::future::BoxFuture;
use std::sync::Arc;
use std::time::Duration;
use vestibule_api::event_types::published_event_types;
use vestibule_api::events::{Audience, EventEnvelope};
use vestibule_brokers::{Broker, Message, Unpublished};
use vestibule_cluster::CallError;
use vestibule_engine::{EventRecord, GroupId, Lane};
use vestibule_notifications::{Composer, matches_event_type};

const BATCH_LEN_MAX: usize = 256;
/// Under a rate limit, a batch holds the messages that may be sent in this time.
const BATCH_TIME: Duration = Duration::from_millis(100);

pub(crate) struct BrokerDeliverer {
    pub(crate) sink: String,
    pub(crate) broker: Broker,
    /// The reverse-DNS prefix of event types.
    pub(crate) type_prefix: String,
    pub(crate) composer: Arc<Composer>,
    /// The event types that the broker receives.
    pub(crate) event_types: Vec<&'static str>,
    pub(crate) destination: Destination,
    /// The maximum number of messages per call.
    pub(crate) batch: usize,
}

impl BrokerDeliverer {
    /// Expands the patterns of the setting `events`.
    pub(crate) fn event_types(patterns: Option<Vec<String>>) -> Result<Vec<&'static str>, String> {
        let patterns = patterns.unwrap_or_else(|| vec!["*".to_owned()]);
        let is_unknown = |pattern: &&String| !published_event_types().any(|kind| matches_event_type(kind, pattern));
        match patterns.iter().find(is_unknown) {
            Some(unknown) => Err(format!("events: unknown event type {unknown:?}")),
            None if patterns.is_empty() => Err("events: expected at least one event type, or *".to_owned()),
            None => Ok(published_event_types()
                .filter(|kind| patterns.iter().any(|it| matches_event_type(kind, it)))
                .collect()),
        }
    }

    pub(crate) fn batch_len(limits: &Limits) -> usize {
        let fitting = BATCH_TIME.as_nanos().checked_div(limits.interval().as_nanos());
        fitting.map_or(BATCH_LEN_MAX, |count| (count as usize).clamp(1, BATCH_LEN_MAX))
    }

    async fn deliver(&self, lane: Lane, deliveries: &[Delivery]) -> Result<Sent, Failure> {
        let Some(showtime) = lane.showtime else { return Ok(Sent::Moot) };
        let Some(seating) = unless_missing(self.composer.reader().showtime_seats(showtime).await)? else {
            return Ok(Sent::Moot);
        };
        let source = self.composer.url(&format!("/showtimes/{showtime}"));
        let message = |Delivery { id, outbox_message }: &Delivery| {
            let envelope =
                EventEnvelope::of(&outbox_message.record, 0, &seating.map, &seating.index, Audience::Organisation)?;
            let body =
                serde_json::to_vec(&envelope.with_id(id).in_cloud(&source, &self.type_prefix, seating.organisation))
                    .ok()?;
            Some(Message {
                id: id.clone(),
                name: outbox_message.record.event.kind().to_owned(),
                key: showtime.to_string(),
                body,
            })
        };
        let messages: Vec<Message> = deliveries.iter().map_while(message).collect();
        let result = self.broker.publish(&messages).await;
        let feedback = match &result {
            Err(Unpublished { published: 0, why, is_final: false }) => Feedback::Failed { why: why.clone() },
            _ => Feedback::Responded,
        };
        self.destination.record(lane, messages.len(), &feedback);
        Ok(match result {
            Ok(()) if messages.len() == deliveries.len() => Sent::All(String::new()),
            Ok(()) => Sent::Until(messages.len(), Failure::Final("this relay does not know the event".to_owned())),
            Err(Unpublished { published, why, is_final: true }) => Sent::Until(published, Failure::Final(why)),
            Err(Unpublished { published, why, .. }) => Sent::Until(published, Failure::Later(why)),
        })
    }
}

impl Deliverer for BrokerDeliverer {
    fn sink(&self) -> &str {
        &self.sink
    }

    fn sinks_sharing_limits(&self) -> Vec<&str> {
        if self.destination.has_shared_limits() { vec![self.sink()] } else { Vec::new() }
    }

    fn manner(&self) -> DeliveryOptions {
        DeliveryOptions { batch: self.batch, ..DeliveryOptions::OWN }
    }

    fn route<'a>(&'a self, record: &'a EventRecord) -> BoxFuture<'a, Result<Vec<(Lane, u64)>, CallError>> {
        let is_published = record.showtime.is_some() && self.event_types.contains(&record.event.kind());
        let lanes = is_published.then_some((Lane { receiver: 0, showtime: record.showtime, key: 0 }, 0));
        Box::pin(async move { Ok(lanes.into_iter().collect()) })
    }

    fn send<'a>(&'a self, _: GroupId, lane: Lane, deliveries: &'a [Delivery]) -> BoxFuture<'a, Sent> {
        Box::pin(async move { self.deliver(lane, deliveries).await.unwrap_or_else(Sent::from) })
    }

    fn destination(&self, _: Lane) -> BoxFuture<'_, Option<Destination>> {
        Box::pin(async { Some(self.destination.clone()) })
    }

    fn skips_abandoned(&self) -> bool {
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn event_types(patterns: &[&str]) -> Result<Vec<&'static str>, String> {
        BrokerDeliverer::event_types(Some(patterns.iter().map(|it| (*it).to_owned()).collect()))
    }

    #[test]
    fn event_filter_expands_wildcards_and_refuses_unknown_types() {
        let types = event_types(&["orders.*", "queue.opened"]).unwrap();
        assert!(types.contains(&"orders.completed") && types.contains(&"queue.opened"));
        assert!(!types.contains(&"queue.closed") && !types.contains(&"inventory.hold.created"));
        assert_eq!(BrokerDeliverer::event_types(None), Ok(published_event_types().collect()));
        assert!(event_types(&["order.*"]).is_err() && event_types(&[]).is_err());
    }
}
