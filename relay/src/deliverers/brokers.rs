//! Publishes the events of all organisations to an operator's broker, as CloudEvents in structured mode.

use crate::deliverer::{Deliverer, Delivery, DeliveryOptions, Failure, Sent, unless_missing};
use futures::future::BoxFuture;
use std::sync::Arc;
use vestibule_api::events::{Audience, EventEnvelope, published_event_types};
use vestibule_brokers::{Broker, Message, Unpublished};
use vestibule_cluster::CallError;
use vestibule_engine::{EventRecord, GroupId, Lane};
use vestibule_notifications::Composer;

pub(crate) struct BrokerDeliverer {
    pub(crate) sink: String,
    pub(crate) broker: Broker,
    /// The reverse-DNS prefix of event types.
    pub(crate) type_prefix: String,
    pub(crate) composer: Arc<Composer>,
}

impl BrokerDeliverer {
    async fn deliver(&self, lane: Lane, deliveries: &[Delivery]) -> Result<Sent, Failure> {
        let Some(showtime) = lane.showtime else { return Ok(Sent::Moot) };
        let Some(seating) = unless_missing(self.composer.reader().showtime_seats(showtime).await)? else {
            return Ok(Sent::Moot);
        };
        let source = self.composer.url(&format!("/showtimes/{showtime}"));
        let message = |Delivery { id, parcel: outbox_message }: &Delivery| {
            let envelope = EventEnvelope::of(&outbox_message.record, 0, &seating.map, &seating.index, Audience::House)?;
            let body =
                serde_json::to_vec(&envelope.with_id(id).in_cloud(&source, &self.type_prefix, seating.house)).ok()?;
            Some(Message {
                id: id.clone(),
                name: outbox_message.record.event.kind().to_owned(),
                key: showtime.to_string(),
                body,
            })
        };
        let messages: Vec<Message> = deliveries.iter().map_while(message).collect();
        Ok(match self.broker.publish(&messages).await {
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

    fn manner(&self) -> DeliveryOptions {
        DeliveryOptions { batch: 256, ..DeliveryOptions::OWN }
    }

    fn route<'a>(&'a self, record: &'a EventRecord) -> BoxFuture<'a, Result<Vec<(Lane, u64)>, CallError>> {
        let is_published = record.showtime.is_some() && published_event_types().any(|it| it == record.event.kind());
        let lanes = is_published.then_some((Lane { receiver: 0, showtime: record.showtime, key: 0 }, 0));
        Box::pin(async move { Ok(lanes.into_iter().collect()) })
    }

    fn send<'a>(&'a self, _: GroupId, lane: Lane, deliveries: &'a [Delivery]) -> BoxFuture<'a, Sent> {
        Box::pin(async move { self.deliver(lane, deliveries).await.unwrap_or_else(Sent::from) })
    }
}
