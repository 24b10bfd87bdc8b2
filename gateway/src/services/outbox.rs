//! Outbox helpers for email and webhooks. The gateway only enqueues messages in the cluster; relays deliver them.

use super::write_result::{IntoWriteResult, WriteResult};
use super::state::AppState;
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::tokens::Caller;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{AskErrand, RelayJob, GroupId, OrganisationId, Outcome, Refusal, Sequence, ShardCommand};
use vestibule_notifications::{OrganisationSettings, Composer, sinks};
use vestibule_web::views::EnabledChannels;

const RELAY_CAPABILITIES_TTL: Duration = Duration::from_secs(5);

impl AppState {
    pub(super) fn email_composer(&self) -> Composer {
        Composer::new(Arc::clone(&self.notification_state.reader), &self.site().origin)
    }

    /// The kinds of notification that relays deliver for a group, for pages that offer them. One request refreshes an
    /// expired entry while the others use the stale value.
    pub(crate) async fn cached_relay_capabilities(&self, group: GroupId) -> EnabledChannels {
        let last = {
            let mut all = self.notification_state.relay_capabilities.lock();
            match all.get(&group).copied() {
                Some((last, at)) if at.elapsed() < RELAY_CAPABILITIES_TTL || self.cluster.is_silent(group) => return last,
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
        let view = match self.cluster.sinks(group, None, Consistency::AppliedMin(0)).await {
            Err(CallError::Upgrading) => Default::default(),
            view => view?,
        };
        let has = |name| view.sinks.iter().any(|sink| sink.sink == name);
        let mut relayed = EnabledChannels::default();
        (relayed.mail, relayed.sms, relayed.push) = (has(sinks::MAIL), has(sinks::SMS), has(sinks::PUSH));
        (relayed.webhooks, relayed.mailbox) = (has(sinks::WEBHOOKS), self.notification_state.mailbox.get().is_some());
        self.notification_state.relay_capabilities.lock().insert(group, (relayed, Instant::now()));
        Ok(relayed)
    }

    /// Fails if no relay delivers email for this group.
    pub(super) async fn require_email_relay(&self, group: GroupId) -> Result<(), ServiceError> {
        if self.fetch_relay_capabilities(group).await?.mail { Ok(()) } else { Err(ServiceError::NotRelayed("mail")) }
    }

    /// The current email and webhook settings of the caller's organisation.
    pub(crate) async fn get_notification_settings(&self, caller: Caller) -> Result<Arc<OrganisationSettings>, ServiceError> {
        Ok(self.notification_state.reader.organisation_uncached(caller.organiser()?.organisation()?).await?)
    }

    /// The group that stores an organisation's data that belongs to no showtime.
    pub(crate) async fn organisation_home_group(&self, organisation: OrganisationId) -> Result<GroupId, ServiceError> {
        let groups = u64::from(self.cache.group_count().await?);
        Ok(GroupId(organisation.0.checked_rem(groups).ok_or(Refusal::NoGroups)? as u32 + 1))
    }

    /// All shard groups.
    pub(super) async fn all_groups(&self) -> Result<impl Iterator<Item = GroupId> + use<>, ServiceError> {
        Ok((1..=self.cache.group_count().await?).map(GroupId))
    }

    /// Enqueues a relay job for the caller's organisation. Returns the sequence number of its event.
    pub(super) async fn enqueue_relay_job(
        &self,
        caller: Caller,
        group: GroupId,
        key: &IdempotencyKey,
        job: RelayJob,
    ) -> Result<WriteResult<Sequence>, ServiceError> {
        let command = ShardCommand::AskErrand(AskErrand { organisation: caller.organiser()?.organisation()?, errand: job });
        self.cluster
            .shard(group, key.request_id(&*self.ids, caller.user), command)
            .await?
            .into_write_result(None, |outcome| if let Outcome::Stored { version } = outcome { Ok(version) } else { Err(outcome) })
    }
}
