//! Outgoing webhooks: an organisation's endpoints and their delivery logs.

use super::service::NotificationService;
use crate::common::audit_notes;
use crate::common::audit_values::{AuditValues, MASK, note_changes};
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::optimistic::retry_on_conflict;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use futures::future::try_join_all;
use std::cmp::Reverse;
use std::time::Duration;
use tokio::time::{Instant, sleep};
use vestibule_api::event_types::{TRIAL_TYPE, published_event_types};
use vestibule_api::since::Since;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    DeadLetterAction, DeliveryAttempt, GetDeliveryAttempts, GetHistory, GetLanes, GetSinks, GroupId, InGroup,
    LaneFilter, LaneView, Lanes, PARKED_PER_ANSWER_MAX, Redeliver, Refusal, RelayJob, RequestId, ShardCommand,
};
use vestibule_notifications::sinks::WEBHOOKS;
use vestibule_notifications::{
    DisabledReason, ENDPOINTS_MAX, Endpoint, SECRET_OVERLAP, WebhookFlow, endpoint_name, matches_event_type,
    parse_endpoint_name,
};

/// The maximum number of attempts in an endpoint's delivery log.
const LOG_LEN: usize = 100;
/// How often a request polls for the result of a test webhook.
const TEST_POLL_INTERVAL: Duration = Duration::from_millis(200);

/// A partial update of an endpoint. `None` fields are unchanged.
#[derive(Debug, Clone, Default)]
pub(crate) struct EndpointChange {
    pub(crate) url: Option<String>,
    pub(crate) events: Option<Vec<String>>,
    pub(crate) is_on: Option<bool>,
    /// The version that the endpoint must still have. Without one, the change is merged with concurrent ones.
    pub(crate) expected_version: Option<u64>,
}

/// One attempt in an endpoint's delivery log.
#[derive(Debug, Clone)]
pub(crate) struct WebhookLogEntry {
    /// The id used to request redelivery.
    pub(crate) name: String,
    /// The value of the `webhook-id` header.
    pub(crate) event: String,
    pub(crate) kind: &'static str,
    pub(crate) attempt: DeliveryAttempt,
}

fn validate_event_types(mut events: Vec<String>) -> Result<Vec<String>, ServiceError> {
    if let Some(unknown) =
        events.iter().find(|pattern| !published_event_types().any(|kind| matches_event_type(kind, pattern)))
    {
        return Err(out_of_bounds("events", format!("unknown event type {unknown:.100?}")));
    }
    events.sort();
    events.dedup();
    if events.is_empty() { Err(out_of_bounds("events", "expected at least one event type, or *")) } else { Ok(events) }
}

fn check_flow(flow: WebhookFlow) -> Result<(), ServiceError> {
    for (field, value, max) in [
        ("perSecond", flow.per_second, WebhookFlow::PER_SECOND_MAX),
        ("maxConnections", flow.max_connections, WebhookFlow::CONNECTIONS_MAX),
    ] {
        if value.is_some_and(|value| !(1..=max).contains(&value)) {
            return Err(out_of_bounds(field, format!("expected a number from 1 to {max}")));
        }
    }
    Ok(())
}

fn describe_endpoint(values: &mut AuditValues, endpoint: &Endpoint) {
    values.add_masked("url", &endpoint.url, &masked_url(&endpoint.url));
    values.add("events", &endpoint.events);
    values.add("enabled", endpoint.off.is_none());
    values.add_masked("secret", &endpoint.secret.0, MASK);
}

fn describe_flow(values: &mut AuditValues, flow: &WebhookFlow) {
    let WebhookFlow { is_ordered_per_order, per_second, max_connections } = flow;
    values.add("ordered", is_ordered_per_order);
    values.add("per-second", per_second);
    values.add("connections", max_connections);
}

/// A URL without the parts in which receivers put tokens: the credentials, the path and the query.
fn masked_url(url: &str) -> String {
    let Ok(url) = url::Url::parse(url) else { return MASK.to_owned() };
    let rest = if url.path() == "/" && url.query().is_none() { "" } else { MASK };
    format!("{}/{rest}", url.origin().ascii_serialization())
}

/// A non-zero short form of a request id, stored in an endpoint to detect retries.
fn request_marker(request: RequestId) -> u64 {
    (request.0 as u64).max(1)
}

/// Relays cache endpoints briefly. Events that occur after this wait use the updated endpoints.
async fn wait_for_relay_cache_expiry() {
    sleep(vestibule_notifications::AGE_MAX).await;
}

impl NotificationService {
    fn validate_webhook_url(&self, url: &str) -> Result<String, ServiceError> {
        let address = self.private_host_allowlist.get().cloned().unwrap_or_default().address(url.trim());
        address.map(|_| url.trim().to_owned()).map_err(|error| out_of_bounds("url", error.to_string()))
    }

    /// An endpoint of the caller's organisation, by its public id.
    pub(crate) async fn get_webhook_endpoint(&self, caller: Caller, name: &str) -> Result<Endpoint, ServiceError> {
        let organisation = self.get_notification_settings(caller).await?;
        parse_endpoint_name(name).and_then(|id| organisation.endpoint(id)).cloned().ok_or(ServiceError::NoSuchEndpoint)
    }

    /// Creates an endpoint. Its id is derived from the idempotency key, so a retry returns the same endpoint and
    /// secret.
    pub(crate) async fn create_webhook_endpoint(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        url: &str,
        events: Vec<String>,
    ) -> Result<WriteResult<Endpoint>, ServiceError> {
        audit_notes::action("webhook-add");
        let url = self.validate_webhook_url(url)?;
        let events = validate_event_types(events)?;
        let organisation = self.get_notification_settings(caller).await?;
        let id = request_marker(key.request_id(&*self.ctx.ids, caller.user));
        match organisation.endpoint(id) {
            Some(made) if (&made.url, &made.events, made.made_by) == (&url, &events, id) => {
                return Ok(WriteResult { value: made.clone(), replayed: true, index: 0 });
            }
            Some(_) => return Err(Refusal::RequestIdReused.into()),
            None if organisation.endpoints.len() >= ENDPOINTS_MAX => {
                return Err(Refusal::AtCapacity { what: crate::common::limits::ENDPOINTS.into() }.into());
            }
            None => {}
        }
        let created_at = self.ctx.clock.now();
        let secret = Endpoint::draw_secret(&*self.ctx.ids);
        let made = Endpoint {
            id,
            version: 0,
            url,
            events,
            created_at,
            secret,
            former: None,
            off: None,
            switched: Vec::new(),
            made_by: id,
        };
        let applied = self.ctx.cluster.directory(RequestId(self.ctx.ids.draw()), made.stored(organisation.id)).await?;
        let written = applied.into_write_result(None, |_| Ok(made))?;
        audit_notes::created(endpoint_name(id));
        note_changes(None, Some(&written.value), describe_endpoint);
        wait_for_relay_cache_expiry().await;
        Ok(written)
    }

    /// Applies `change` to the current endpoint. A no-op is reported as a replay.
    async fn compare_and_swap_endpoint(
        &self,
        caller: Caller,
        name: &str,
        expected_version: Option<u64>,
        change: impl Fn(&mut Endpoint),
    ) -> Result<WriteResult<Endpoint>, ServiceError> {
        let attempt = |_| async {
            let before = self.get_webhook_endpoint(caller, name).await?;
            let mut after = before.clone();
            change(&mut after);
            if after == before {
                return Ok(WriteResult { value: after, replayed: true, index: 0 });
            }
            after.version = expected_version.unwrap_or(before.version);
            let command = after.stored(caller.organiser()?.organisation()?);
            let applied = self.ctx.cluster.directory(RequestId(self.ctx.ids.draw()), command).await?;
            let written = applied.into_write_result(None, |_| Ok(after))?;
            note_changes(Some(&before), Some(&written.value), describe_endpoint);
            Ok::<_, ServiceError>(written)
        };
        if expected_version.is_some() { attempt(0).await } else { retry_on_conflict(attempt).await }
    }

    /// Updates an endpoint. If it is enabled, its pending deliveries are retried immediately.
    pub(crate) async fn update_webhook_endpoint(
        &self,
        caller: Caller,
        name: &str,
        change: EndpointChange,
    ) -> Result<Endpoint, ServiceError> {
        let url = change.url.as_deref().map(|url| self.validate_webhook_url(url)).transpose()?;
        let events = change.events.map(validate_event_types).transpose()?;
        let written = self.compare_and_swap_endpoint(caller, name, change.expected_version, |endpoint| {
            url.iter().for_each(|url| endpoint.url.clone_from(url));
            events.iter().for_each(|events| endpoint.events.clone_from(events));
            endpoint.switch(
                change.is_on.map_or(endpoint.off, |is_on| (!is_on).then_some(DisabledReason::ByHand)),
                self.ctx.clock.now(),
            );
        });
        let endpoint = written.await?.value;
        if endpoint.off.is_none() {
            wait_for_relay_cache_expiry().await;
            self.retry_or_drop_in_all_groups(WEBHOOKS, Lanes::Of(endpoint.id), DeadLetterAction::Retry).await?;
        }
        Ok(endpoint)
    }

    pub(crate) async fn get_webhook_flow(&self, caller: Caller, name: &str) -> Result<WebhookFlow, ServiceError> {
        let organisation = self.get_notification_settings(caller).await?;
        let endpoint = parse_endpoint_name(name).and_then(|id| organisation.endpoint(id));
        endpoint.map(|endpoint| organisation.webhook_flow(endpoint.id)).ok_or(ServiceError::NoSuchEndpoint)
    }

    /// Changes an endpoint's ordering and limits.
    pub(crate) async fn update_webhook_flow(
        &self,
        caller: Caller,
        name: &str,
        change: impl Fn(&mut WebhookFlow),
    ) -> Result<(), ServiceError> {
        let endpoint = self.get_webhook_endpoint(caller, name).await?.id;
        retry_on_conflict(|_| async {
            let organisation = self.get_notification_settings(caller).await?;
            let before = organisation.webhook_flow(endpoint);
            let mut flow = before;
            change(&mut flow);
            check_flow(flow)?;
            let command = flow.stored(organisation.id, endpoint, Some(organisation.webhook_flow_version(endpoint)));
            self.update_organisation_setting(caller, &IdempotencyKey::new(None), command).await?;
            note_changes(Some(&before), Some(&flow), describe_flow);
            Ok::<_, ServiceError>(())
        })
        .await?;
        wait_for_relay_cache_expiry().await;
        Ok(())
    }

    /// Rotates an endpoint's signing secret. Webhooks are also signed with the old secret for a day, unless `ends_now`
    /// is set.
    pub(crate) async fn rotate_webhook_secret(
        &self,
        caller: Caller,
        name: &str,
        key: &IdempotencyKey,
        ends_now: bool,
    ) -> Result<WriteResult<Endpoint>, ServiceError> {
        audit_notes::action("webhook-secret");
        let made_by = request_marker(key.request_id(&*self.ctx.ids, caller.user));
        let secret = Endpoint::draw_secret(&*self.ctx.ids);
        let renew = |endpoint: &mut Endpoint| {
            if std::mem::replace(&mut endpoint.made_by, made_by) != made_by {
                let former = std::mem::replace(&mut endpoint.secret, secret.clone());
                endpoint.former = (!ends_now).then(|| (former, self.ctx.clock.now() + SECRET_OVERLAP));
            }
        };
        self.compare_and_swap_endpoint(caller, name, None, renew).await
    }

    /// Deletes an endpoint and drops its pending deliveries.
    pub(crate) async fn delete_webhook_endpoint(&self, caller: Caller, name: &str) -> Result<(), ServiceError> {
        audit_notes::action("webhook-delete");
        let endpoint = self.get_webhook_endpoint(caller, name).await?;
        note_changes(Some(&endpoint), None, describe_endpoint);
        // Drop the deliveries first, so that a partly failed call can be retried. Messages dead-lettered in between are
        // discarded when they become due.
        self.retry_or_drop_in_all_groups(WEBHOOKS, Lanes::Of(endpoint.id), DeadLetterAction::Drop).await?;
        let organisation = caller.organiser()?.organisation()?;
        for command in [WebhookFlow::default().stored(organisation, endpoint.id, None), endpoint.removed(organisation)]
        {
            self.update_organisation_setting(caller, &IdempotencyKey::new(None), command).await?;
        }
        Ok(())
    }

    /// Retries or drops all pending deliveries of an endpoint.
    pub(crate) async fn retry_or_drop_webhooks(
        &self,
        caller: Caller,
        name: &str,
        action: DeadLetterAction,
    ) -> Result<u64, ServiceError> {
        self.retry_or_drop_in_all_groups(WEBHOOKS, Lanes::Of(self.get_webhook_endpoint(caller, name).await?.id), action)
            .await
    }

    /// An endpoint's recent delivery attempts, newest first, and its dead-lettered lanes.
    pub(crate) async fn list_webhook_deliveries(
        &self,
        endpoint: &Endpoint,
    ) -> Result<(Vec<WebhookLogEntry>, Vec<LaneView>), ServiceError> {
        let of_group = async |group| {
            let sink = WEBHOOKS.to_owned();
            let lanes = Lanes::Of(endpoint.id);
            let log = self.webhook_log_in_group(group, endpoint.id).await?;
            // Listing the lanes wakes the group, so first ask a replica whether there can be any.
            let may_have_lanes = !log.is_empty() || {
                let query = GetSinks(Some(WEBHOOKS.to_owned()));
                let view = self.ctx.cluster.ask(InGroup(group, query), Consistency::AppliedMin(0)).await?;
                view.sinks.iter().any(|sink| sink.parked > 0)
            };
            let filter = LaneFilter { sink, lanes, after: None, limit: PARKED_PER_ANSWER_MAX };
            let lanes = if may_have_lanes {
                self.ctx.cluster.read(InGroup(group, GetLanes(filter))).await?
            } else {
                Vec::new()
            };
            Ok::<_, ServiceError>((log, lanes))
        };
        let (logs, lanes): (Vec<_>, Vec<_>) =
            try_join_all(self.ctx.all_groups().await?.map(of_group)).await?.into_iter().unzip();
        let mut log: Vec<WebhookLogEntry> = logs.into_iter().flatten().rev().collect();
        log.sort_by_key(|logged| Reverse(logged.attempt.at));
        log.truncate(LOG_LEN);
        Ok((log, lanes.concat()))
    }

    async fn webhook_log_in_group(&self, group: GroupId, endpoint: u64) -> Result<Vec<WebhookLogEntry>, ServiceError> {
        let query = GetDeliveryAttempts { sink: WEBHOOKS.to_owned(), receiver: endpoint };
        let attempts = self.ctx.cluster.ask(InGroup(group, query), Consistency::AppliedMin(0)).await?;
        if attempts.is_empty() {
            return Ok(Vec::new());
        }
        let (history, _) = self.ctx.cluster.ask(InGroup(group, GetHistory), Consistency::AppliedMin(0)).await?;
        let logged = |attempt: DeliveryAttempt| {
            let (sequence, part) = attempt.outbox_message.id();
            let record = &attempt.outbox_message.record;
            let event = Since::new(history, sequence);
            let event = if part == 0 { event.to_string() } else { format!("{event}-{part}") };
            let kind = if record.showtime.is_none() { TRIAL_TYPE } else { record.event.kind() };
            WebhookLogEntry { name: format!("{}-{sequence}-{part}", group.0), event, kind, attempt }
        };
        Ok(attempts.into_iter().map(logged).collect())
    }

    /// Enqueues a test webhook, and waits up to half the request timeout for the result.
    pub(crate) async fn send_test_webhook(
        &self,
        caller: Caller,
        name: &str,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<Option<WebhookLogEntry>>, ServiceError> {
        audit_notes::action("webhook-test");
        let endpoint = self.get_webhook_endpoint(caller, name).await?;
        let group = self.ctx.organisation_home_group(caller.organiser()?.organisation()?).await?;
        if !self.fetch_relay_capabilities(group).await?.webhooks {
            return Err(ServiceError::NotRelayed("sending webhooks"));
        }
        let written = self.enqueue_relay_job(caller, group, key, RelayJob::TrialWebhook(endpoint.id)).await?;
        let until = Instant::now() + self.ctx.config.request_timeout / 2;
        loop {
            let found = self
                .webhook_log_in_group(group, endpoint.id)
                .await?
                .into_iter()
                .find(|it| it.attempt.outbox_message.id() == (written.value, 0));
            if found.is_some() || Instant::now() >= until {
                return Ok(written.map(|_| found));
            }
            sleep(TEST_POLL_INTERVAL).await;
        }
    }

    /// Redelivers an entry from an endpoint's delivery log with its original id.
    pub(crate) async fn redeliver_webhook(
        &self,
        caller: Caller,
        name: &str,
        delivery: &str,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<()>, ServiceError> {
        audit_notes::action("webhook-resend");
        let endpoint = self.get_webhook_endpoint(caller, name).await?;
        let missing = || ServiceError::from(Refusal::NoSuchDelivery);
        let numbers: Option<Vec<u64>> = delivery.split('-').map(|number| number.parse().ok()).collect();
        let Some(&[group, sequence, part]) = numbers.as_deref() else { return Err(missing()) };
        let group = GroupId(group.try_into().map_err(|_| missing())?);
        self.ctx.cache.check_group(group, || Refusal::NoSuchDelivery.into()).await?;
        let request = Redeliver { sink: WEBHOOKS.to_owned(), receiver: endpoint.id, outbox_message: (sequence, part) };
        let applied = self
            .ctx
            .cluster
            .shard(group, key.request_id(&*self.ctx.ids, caller.user), ShardCommand::Redeliver(request))
            .await?;
        if applied.result == Err(Refusal::NoSuchSink) {
            Err(missing())
        } else {
            applied.into_write_result(None, |_| Ok(()))
        }
    }
}
