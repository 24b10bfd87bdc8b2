//! Outbox helpers for email and webhooks. The gateway only enqueues messages in the cluster; relays deliver them.

use super::service::NotificationService;
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    GetSinks, GroupId, InGroup, Millis, Outcome, RelayJob, RequestJob, Sequence, ShardCommand, SinkView,
};
use vestibule_notifications::{Composer, OrganisationSettings, sinks, turn_time_left_min};
use vestibule_web::views::EnabledChannels;

const RELAY_CAPABILITIES_TTL: Duration = Duration::from_secs(5);
/// A running relay takes a sink's lease within seconds, so a longer wait without a lease means that none is running.
const STALLED_AFTER: Millis = Millis::from_secs(2 * 60);

impl NotificationService {
    pub(in crate::services) fn email_composer(&self) -> Composer {
        Composer::new(Arc::clone(&self.reader), &self.ctx.site().origin)
    }

    /// The kinds of notification that relays deliver for a group, for pages that offer them. One request refreshes an
    /// expired entry while the others use the stale value.
    pub(crate) async fn cached_relay_capabilities(&self, group: GroupId) -> EnabledChannels {
        let last = {
            let mut all = self.relay_capabilities.lock();
            match all.get(&group).copied() {
                Some((last, at)) if at.elapsed() < RELAY_CAPABILITIES_TTL || self.ctx.cluster.is_silent(group) => {
                    return last;
                }
                known => {
                    let last = known.map(|(last, _)| last).unwrap_or_default();
                    all.insert(group, (last, Instant::now()));
                    last
                }
            }
        };
        self.fetch_relay_capabilities(group).await.unwrap_or(last)
    }

    /// Reads the kinds of notification that relays deliver from any replica, and updates the cache.
    pub(crate) async fn fetch_relay_capabilities(&self, group: GroupId) -> Result<EnabledChannels, ServiceError> {
        let view = self.ctx.cluster.ask(InGroup(group, GetSinks(None)), Consistency::AppliedMin(0)).await?;
        let has = |name| view.sinks.iter().any(|sink| sink.sink == name);
        let mut relayed = EnabledChannels {
            mail: has(sinks::MAIL),
            sms: has(sinks::SMS),
            push: has(sinks::PUSH),
            webhooks: has(sinks::WEBHOOKS),
            mailbox: self.mailbox.get().is_some(),
            ..EnabledChannels::default()
        };
        let now = self.ctx.clock.now();
        let is_stalled =
            |sink: &SinkView| sink.leased_until < now && sink.waits_since.is_some_and(|at| at + STALLED_AFTER < now);
        relayed.is_mail_stalled = view.sinks.iter().any(|sink| sink.sink == sinks::MAIL && is_stalled(sink));
        self.relay_capabilities.lock().insert(group, (relayed, Instant::now()));
        Ok(relayed)
    }

    /// Whether "your turn" messages wait so long that relays are about to skip some, or already do.
    pub(crate) async fn are_turn_messages_late(&self, group: GroupId, claim_ttl: Millis) -> Result<bool, ServiceError> {
        let view = self.ctx.cluster.ask(InGroup(group, GetSinks(None)), Consistency::AppliedMin(0)).await?;
        let now = self.ctx.clock.now();
        let delay_max = Millis((claim_ttl.0 - turn_time_left_min(claim_ttl).0) / 2);
        // A channel that no relay serves any more also has old events.
        let is_late =
            |sink: &SinkView| sink.leased_until >= now && sink.waits_since.is_some_and(|at| at + delay_max < now);
        Ok(view
            .sinks
            .iter()
            .any(|sink| [sinks::MAIL_TURNS, sinks::SMS, sinks::PUSH].contains(&&*sink.sink) && is_late(sink)))
    }

    /// Fails if no relay delivers email for this group.
    pub(in crate::services) async fn require_email_relay(&self, group: GroupId) -> Result<(), ServiceError> {
        if self.fetch_relay_capabilities(group).await?.mail { Ok(()) } else { Err(ServiceError::NotRelayed("mail")) }
    }

    /// The current email and webhook settings of the caller's organisation.
    pub(crate) async fn get_notification_settings(
        &self,
        caller: Caller,
    ) -> Result<Arc<OrganisationSettings>, ServiceError> {
        Ok(self.reader.organisation_uncached(caller.organiser()?.organisation()?).await?)
    }

    /// Enqueues a relay job for the caller's organisation. Returns the sequence number of its event.
    pub(super) async fn enqueue_relay_job(
        &self,
        caller: Caller,
        group: GroupId,
        key: &IdempotencyKey,
        job: RelayJob,
    ) -> Result<WriteResult<Sequence>, ServiceError> {
        let command =
            ShardCommand::RequestJob(RequestJob { organisation: caller.organiser()?.organisation()?, relay_job: job });
        self.ctx.cluster.shard(group, key.request_id(&*self.ctx.ids, caller.user), command).await?.into_write_result(
            None,
            |outcome| if let Outcome::Stored { version } = outcome { Ok(version) } else { Err(outcome) },
        )
    }
}
