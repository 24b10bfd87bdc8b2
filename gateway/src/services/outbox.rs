//! What the use cases about mail and webhooks share. A gateway sends neither: it asks the cluster, and relays do it.

use super::write_result::{Conclude, Done};
use super::state::Desk;
use crate::common::error::Fault;
use crate::common::idempotency::IdempotencyKey;
use crate::tokens::Caller;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{AskErrand, Errand, GroupId, OrganisationId, Outcome, Refusal, Sequence, ShardCommand};
use vestibule_notifications::{House, Writer, sinks};
use vestibule_web::views::Relayed;

/// For how long it is believed what relays send.
const RELAYED_AGE_MAX: Duration = Duration::from_secs(5);

impl Desk {
    pub(super) fn writer(&self) -> Writer {
        Writer::new(Arc::clone(&self.post.reader), &self.site().origin)
    }

    /// What relays send for a group, for pages that promise it. One request at a time asks; the others get the last answer.
    pub(crate) async fn relayed(&self, group: GroupId) -> Relayed {
        let last = {
            let mut all = self.post.relayed.lock();
            match all.get(&group).copied() {
                Some((last, at)) if at.elapsed() < RELAYED_AGE_MAX || self.cluster.is_silent(group) => return last,
                known => {
                    let last = known.map(|(last, _)| last).unwrap_or_default();
                    all.insert(group, (last, Instant::now()));
                    last
                }
            }
        };
        self.relayed_now(group).await.unwrap_or(last)
    }

    /// The same as any replica has it now.
    pub(crate) async fn relayed_now(&self, group: GroupId) -> Result<Relayed, Fault> {
        let view = match self.cluster.sinks(group, None, Consistency::AppliedMin(0)).await {
            Err(CallError::Upgrading) => Default::default(),
            view => view?,
        };
        let has = |name| view.sinks.iter().any(|sink| sink.sink == name);
        let mut relayed = Relayed::default();
        (relayed.mail, relayed.sms, relayed.push) = (has(sinks::MAIL), has(sinks::SMS), has(sinks::PUSH));
        (relayed.webhooks, relayed.mailbox) = (has(sinks::WEBHOOKS), self.post.mailbox.get().is_some());
        self.post.relayed.lock().insert(group, (relayed, Instant::now()));
        Ok(relayed)
    }

    /// Refuses to ask for a mail that nobody would send.
    pub(super) async fn must_mail(&self, group: GroupId) -> Result<(), Fault> {
        if self.relayed_now(group).await?.mail { Ok(()) } else { Err(Fault::NotRelayed("mail")) }
    }

    /// The caller's house, as of now.
    pub(crate) async fn own_house(&self, caller: Caller) -> Result<Arc<House>, Fault> {
        Ok(self.post.reader.house_now(caller.organiser()?.organisation()?).await?)
    }

    /// The group that takes what belongs to a house and to none of its showtimes.
    pub(crate) async fn group_of_house(&self, house: OrganisationId) -> Result<GroupId, Fault> {
        let groups = u64::from(self.mirror.group_count().await?);
        Ok(GroupId(house.0.checked_rem(groups).ok_or(Refusal::NoGroups)? as u32 + 1))
    }

    /// All shard groups.
    pub(super) async fn all_groups(&self) -> Result<impl Iterator<Item = GroupId> + use<>, Fault> {
        Ok((1..=self.mirror.group_count().await?).map(GroupId))
    }

    /// Has a relay do something for the caller's house. Gives the sequence of the event that asks for it.
    pub(super) async fn ask_errand(
        &self,
        caller: Caller,
        group: GroupId,
        key: &IdempotencyKey,
        errand: Errand,
    ) -> Result<Done<Sequence>, Fault> {
        let command = ShardCommand::AskErrand(AskErrand { organisation: caller.organiser()?.organisation()?, errand });
        self.cluster
            .shard(group, key.request(&*self.ids, caller.user), command)
            .await?
            .done(None, |outcome| if let Outcome::Stored { version } = outcome { Ok(version) } else { Err(outcome) })
    }
}
