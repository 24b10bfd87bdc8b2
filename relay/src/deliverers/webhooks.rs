//! Delivers webhooks to organisations' endpoints, signed according to Standard Webhooks.

use crate::deliverer::{Deliverer, Delivery, DeliveryOptions, Failure, Sent, unless_missing};
use crate::flow::{Destination, Feedback, Limits};
use crate::order_of::order_of;
use aws_lc_rs::hmac;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use futures::future::BoxFuture;
use http::{HeaderMap, HeaderName, HeaderValue, Method};
use lru::LruCache;
use parking_lot::Mutex;
use std::num::NonZeroUsize;
use std::sync::Arc;
use std::time::Duration;
use vestibule_api::convert::time::time_text;
use vestibule_api::event_types::{TRIAL_TYPE, published_event_types};
use vestibule_api::events::{Audience, EventEnvelope};
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    Event, EventRecord, GetDeliveryAttempts, GroupId, InGroup, Lane, Millis, OrganisationId, RelayJob, RequestJob,
    ShardCommand,
};
use vestibule_notifications::{
    Composer, DisabledReason, Endpoint, PrivateHostAllowlist, WebhookFlow, endpoint_name, sinks,
};
use vestibule_outbound::{Outbound, OutboundError};

/// The backoff schedule of a dead-lettered lane, in minutes: three days in total.
const BACKOFF_MINUTES: [u64; 8] = [5, 30, 2 * 60, 5 * 60, 10 * 60, 14 * 60, 20 * 60, 24 * 60];

/// The number of endpoints whose flow control a relay remembers.
const DESTINATIONS_MAX: NonZeroUsize = NonZeroUsize::new(4_096).expect("the constant is not zero");
/// Added to the counter of a hold or a waitlist entry, so that its lane differs from that of every order.
const HOLD_LANES: u64 = 1 << 52;
const WAITLIST_LANES: u64 = 2 << 52;

pub(crate) struct WebhookDeliverer {
    composer: Arc<Composer>,
    outbound: Outbound,
    own_hosts: PrivateHostAllowlist,
    /// The flow control by endpoint and URL. A new URL does not inherit the pause of the previous one.
    destinations: Mutex<LruCache<(u64, String), Destination>>,
}

/// An event's lane key for an endpoint that is ordered per order. Events about the whole showtime share the key 0.
fn per_order_key(event: &Event) -> u64 {
    match event {
        Event::SeatsHeld { hold, .. }
        | Event::HoldChanged { hold, .. }
        | Event::HoldReleased { hold, .. }
        | Event::HoldExpired { hold, .. } => HOLD_LANES + hold.counter(),
        Event::WaitlistJoined { entry, .. }
        | Event::WaitlistOffered { entry, .. }
        | Event::WaitlistAccepted { entry, .. }
        | Event::WaitlistLeft { entry, .. }
        | Event::WaitlistExpired { entry, .. } => WAITLIST_LANES + entry.counter(),
        event => order_of(event).map_or(0, |order| order.counter()),
    }
}

/// The header `webhook-signature`, with one signature for each secret.
fn signature<'a>(secrets: impl Iterator<Item = &'a str>, id: &str, seconds: u64, body: &[u8]) -> String {
    let signed = [format!("{id}.{seconds}.").as_bytes(), body].concat();
    let keys = secrets.filter_map(|secret| BASE64_STANDARD.decode(secret.strip_prefix("whsec_")?).ok());
    let tags = keys.map(|key| hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &key), &signed));
    tags.map(|tag| format!("v1,{}", BASE64_STANDARD.encode(tag))).collect::<Vec<_>>().join(" ")
}

/// Returns the organisation and endpoint if the event requests a test webhook.
fn test_webhook_target(event: &Event) -> Option<(OrganisationId, u64)> {
    let Event::JobRequested { organisation, relay_job: job } = event else { return None };
    if let RelayJob::TrialWebhook(endpoint) = **job { Some((*organisation, endpoint)) } else { None }
}

impl WebhookDeliverer {
    pub(crate) fn new(composer: Arc<Composer>, outbound: Outbound, own_hosts: PrivateHostAllowlist) -> Self {
        Self { composer, outbound, own_hosts, destinations: Mutex::new(LruCache::sparse(DESTINATIONS_MAX)) }
    }

    fn destination_of(&self, endpoint: &Endpoint, flow: WebhookFlow) -> Destination {
        let connections = flow.max_connections.unwrap_or(WebhookFlow::DEFAULT_CONNECTIONS).max(1);
        let per_second = flow.per_second.filter(|limit| *limit > 0);
        let limits = Limits { per_second, ..Limits::of_connections(connections as usize) };
        let key = (endpoint.id, endpoint.url.clone());
        let destination = self.destinations.lock().get_or_insert(key, || Destination::new(limits)).clone();
        destination.set_limits(limits);
        destination
    }

    async fn deliver(
        &self,
        group: GroupId,
        lane: Lane,
        Delivery { id, outbox_message: message }: &Delivery,
    ) -> Result<Sent, Failure> {
        let reader = self.composer.reader();
        let record = &message.record;
        let trial = test_webhook_target(&message.record.event);
        let (organisation, body) = match (trial, record.showtime) {
            (Some((organisation, endpoint)), _) => {
                let data = serde_json::json!({ "endpointId": endpoint_name(endpoint) });
                let body =
                    serde_json::json!({ "id": id, "type": TRIAL_TYPE, "at": time_text(record.at), "data": data });
                (reader.organisation_uncached(organisation).await?, serde_json::to_vec(&body))
            }
            (None, Some(showtime)) => {
                let Some(seating) = unless_missing(reader.showtime_seats(showtime).await)? else {
                    return Ok(Sent::Moot);
                };
                let Some(envelope) = EventEnvelope::of(record, 0, &seating.map, &seating.index, Audience::Organisation)
                else {
                    return Ok(Sent::Moot);
                };
                let mut organisation = reader.organisation(seating.organisation).await?;
                // Bypass the cache: the endpoint may have just been enabled.
                if organisation.endpoint(lane.receiver).is_none_or(|endpoint| endpoint.off.is_some()) {
                    organisation = reader.organisation_uncached(seating.organisation).await?;
                }
                (organisation, serde_json::to_vec(&envelope.with_id(id)))
            }
            (None, None) => return Ok(Sent::Moot),
        };
        let body = body.map_err(|error| Failure::Final(error.to_string()))?;
        let Some(endpoint) = organisation.endpoint(lane.receiver) else { return Ok(Sent::Moot) };
        if endpoint.off.is_some() && trial.is_none() {
            return Err(Failure::Final("the endpoint is switched off".to_owned()));
        }
        let destination =
            trial.is_none().then(|| self.destination_of(endpoint, organisation.webhook_flow(endpoint.id)));
        let record = |feedback: Feedback| destination.iter().for_each(|it| it.record(lane, 1, &feedback));
        match self.call(endpoint, id, body, record).await {
            Ok(status @ 200..300) => Ok(Sent::All(format!("it answered {status}"))),
            // Test webhooks are not retried, because a user is waiting for the result now.
            Ok(status) if trial.is_some() => Ok(Sent::Lost(format!("it answered {status}"))),
            Err(why) if trial.is_some() => Ok(Sent::Lost(why)),
            Ok(410) => {
                self.disable_endpoint(group, organisation.id, lane.receiver, DisabledReason::Gone).await?;
                Err(Failure::Final("it answered 410".to_owned()))
            }
            Ok(status) => Err(Failure::Later(format!("it answered {status}"))),
            Err(why) => Err(Failure::Later(why)),
        }
    }

    /// Sends the request and returns the response status. The response body must not be exposed.
    async fn call(
        &self,
        endpoint: &Endpoint,
        id: &str,
        body: Vec<u8>,
        record: impl FnOnce(Feedback),
    ) -> Result<u16, String> {
        let address = self.own_hosts.address(&endpoint.url).map_err(|error| error.to_string())?;
        let now = self.composer.now();
        let headers = [
            ("content-type", "application/json".to_owned()),
            ("user-agent", "Vestibule".to_owned()),
            ("webhook-id", id.to_owned()),
            ("webhook-timestamp", (now.0 / 1_000).to_string()),
            ("webhook-signature", signature(endpoint.secrets(now), id, now.0 / 1_000, &body)),
        ];
        let header = |(name, value)| Some((HeaderName::from_static(name), HeaderValue::try_from(value).ok()?));
        let headers: HeaderMap = headers.into_iter().filter_map(header).collect();
        let result = self.outbound.send(Method::POST, &address, headers, body.into()).await;
        record(Feedback::of_http(&result, self.composer.now()));
        match result {
            Ok(answer) => Ok(answer.status),
            Err(OutboundError::TooLong { status }) => Ok(status),
            Err(error) => Err(error.to_string()),
        }
    }

    /// Whether the endpoint's delivery log has a success from within the retry period.
    async fn has_delivered_recently(&self, group: GroupId, endpoint: u64) -> bool {
        let period = Millis::from_secs(60 * BACKOFF_MINUTES.iter().sum::<u64>());
        let now = self.composer.now();
        let query = GetDeliveryAttempts { sink: sinks::WEBHOOKS.to_owned(), receiver: endpoint };
        let log = self.composer.cluster().ask(InGroup(group, query), Consistency::AppliedMin(0)).await;
        log.is_ok_and(|log| log.iter().any(|attempt| attempt.is_delivered && attempt.at + period > now))
    }

    /// Disables an endpoint and notifies its organisation.
    async fn disable_endpoint(
        &self,
        group: GroupId,
        organisation: OrganisationId,
        id: u64,
        why: DisabledReason,
    ) -> Result<(), CallError> {
        let cluster = self.composer.cluster();
        let found = self.composer.reader().organisation_uncached(organisation).await?;
        let Some(endpoint) = found.endpoint(id).filter(|endpoint| endpoint.off.is_none()) else { return Ok(()) };
        let mut endpoint = endpoint.clone();
        endpoint.switch(Some(why), self.composer.now());
        if cluster.directory(self.composer.request(), endpoint.stored(organisation)).await?.result.is_ok() {
            let job = RequestJob { organisation, relay_job: RelayJob::EndpointOff(id) };
            cluster.shard(group, self.composer.request(), ShardCommand::RequestJob(job)).await?;
        }
        Ok(())
    }
}

impl Deliverer for WebhookDeliverer {
    fn sink(&self) -> &str {
        sinks::WEBHOOKS
    }

    fn manner(&self) -> DeliveryOptions {
        let pause = |failures| BACKOFF_MINUTES.get(failures as usize).map(|minutes| Duration::from_secs(60 * minutes));
        DeliveryOptions { batch: 1, at_once: WebhookFlow::CONNECTIONS_MAX as usize, is_shared: true, pause }
    }

    fn route<'a>(&'a self, record: &'a EventRecord) -> BoxFuture<'a, Result<Vec<(Lane, u64)>, CallError>> {
        Box::pin(async move {
            let reader = self.composer.reader();
            let kind = record.event.kind();
            let lane = |receiver| (Lane { receiver, showtime: record.showtime, key: 0 }, 0);
            let Some(showtime) = record.showtime.filter(|_| published_event_types().any(|it| it == kind)) else {
                return Ok(test_webhook_target(&record.event)
                    .map(|(_, endpoint)| lane(endpoint))
                    .into_iter()
                    .collect());
            };
            let organisation = async { reader.organisation(reader.organisation_of(showtime).await?).await };
            let Some(organisation) = unless_missing(organisation.await)? else { return Ok(Vec::new()) };
            let ordered_lane = |endpoint: &Endpoint| {
                let is_per_order = organisation.webhook_flow(endpoint.id).is_ordered_per_order;
                let key = if is_per_order { per_order_key(&record.event) } else { 0 };
                (Lane { receiver: endpoint.id, showtime: record.showtime, key }, 0)
            };
            Ok(organisation.endpoints.iter().filter(|it| it.wants(kind, record.at)).map(ordered_lane).collect())
        })
    }

    fn send<'a>(&'a self, group: GroupId, lane: Lane, deliveries: &'a [Delivery]) -> BoxFuture<'a, Sent> {
        Box::pin(async move {
            let Some(delivery) = deliveries.first() else { return Sent::Moot };
            self.deliver(group, lane, delivery).await.unwrap_or_else(Sent::from)
        })
    }

    /// A test webhook has no showtime, and bypasses flow control because a user is waiting for it.
    fn destination(&self, lane: Lane) -> BoxFuture<'_, Option<Destination>> {
        Box::pin(async move {
            let reader = self.composer.reader();
            let organisation = reader.organisation(reader.organisation_of(lane.showtime?).await.ok()?).await.ok()?;
            let endpoint = organisation.endpoint(lane.receiver).filter(|endpoint| endpoint.off.is_none())?;
            Some(self.destination_of(endpoint, organisation.webhook_flow(endpoint.id)))
        })
    }

    fn give_up<'a>(&'a self, group: GroupId, lane: Lane) -> BoxFuture<'a, ()> {
        Box::pin(async move {
            let Some(showtime) = lane.showtime else { return };
            // One order's events do not disable an endpoint that accepts those of other orders.
            if lane.key != 0 && self.has_delivered_recently(group, lane.receiver).await {
                return;
            }
            let organisation = self.composer.reader().organisation_of(showtime).await;
            let switched =
                async { self.disable_endpoint(group, organisation?, lane.receiver, DisabledReason::Failing).await };
            if let Err(error) = switched.await {
                tracing::warn!(event = "webhook_disable_failed", %error, "cannot disable a failing webhook endpoint");
            }
        })
    }
}

#[cfg(test)]
mod tests {
    /// The example of the specification.
    #[test]
    fn signature_matches_standard_webhooks_example() {
        let secrets = ["whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"].into_iter();
        let made = super::signature(secrets, "msg_p5jXN8AQM9LWM0D4loKWxJek", 1_614_265_330, br#"{"test": 2432232314}"#);
        assert_eq!(made, "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
    }
}
