//! What becomes of API keys when the member who answers for them goes.

use super::service::OrganisationService;
use crate::common::cluster_level::Feature;
use crate::common::error::ServiceError;
use crate::tokens::Caller;
use std::collections::BTreeMap;
use std::time::Duration;
use vestibule_api::rights::Scope;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    AccountNotice, Denial, GetKeyOwners, GetKeyReviews, KeyOwner, MemberRole, RequestId, StaffCommand, TeamChange,
    UserId, fingerprint,
};

/// How often each gateway looks for admins who must be asked to review their keys.
const REVIEW_INTERVAL: Duration = Duration::from_secs(30);

impl OrganisationService {
    /// The owners of the keys and scanners of the caller's organisation, by key id.
    pub(crate) async fn key_owners(&self, caller: Caller) -> Result<BTreeMap<u64, KeyOwner>, ServiceError> {
        Ok(self.ctx.cluster.read(GetKeyOwners(caller.require_scope(Scope::Team)?.organisation()?)).await?)
    }

    /// Removes a member, and their keys unless the caller takes those over.
    pub(crate) async fn remove_member(
        &self,
        caller: Caller,
        user: UserId,
        keeps_keys: bool,
    ) -> Result<(), ServiceError> {
        if self.ctx.level.supports(Feature::KeyOwners).await? {
            let change = if keeps_keys { TeamChange::RemoveKeepingKeys(user) } else { TeamChange::Remove(user) };
            return self.change_team(caller, change).await;
        }
        if !keeps_keys {
            self.revoke_keys_below_level_7(caller, user).await?;
        }
        self.change_team(caller, TeamChange::Remove(user)).await
    }

    /// Removing a member cannot wait for an upgrade. Their keys go first, so that an interrupted request can be repeated.
    async fn revoke_keys_below_level_7(&self, caller: Caller, user: UserId) -> Result<(), ServiceError> {
        let members = self.get_team(caller).await?.members;
        if members.iter().filter(|(_, it)| it.rank == MemberRole::Admin).map(|(id, _)| *id).eq([user]) {
            return Err(Denial::LastAdmin.into());
        }
        for (id, owner) in self.key_owners(caller).await? {
            if owner == KeyOwner::Member(user) {
                self.change_team(caller, TeamChange::RemoveKey(id)).await?;
            }
        }
        Ok(())
    }

    /// Emails the admins of each organisation in which a key has lost its owner. Gateways that do this at the same
    /// time send one request id, so the admins get one email.
    pub(crate) async fn announce_key_reviews(&self) -> Result<(), ServiceError> {
        if !self.ctx.level.supports(Feature::KeyOwners).await? {
            return Ok(());
        }
        let mut result = Ok(());
        for (organisation, requested_at) in self.ctx.cluster.ask(GetKeyReviews, Consistency::AppliedMin(0)).await? {
            let announce = async {
                let parts: [&[u8]; 3] = [b"key review", &organisation.0.to_be_bytes(), &requested_at.0.to_be_bytes()];
                let notice = AccountNotice::KeysNeedReview(organisation);
                self.ctx.notify_admins(organisation, RequestId(fingerprint(&parts)), notice).await?;
                self.sessions.send_staff_command(StaffCommand::AnnounceKeyReview(organisation, requested_at)).await
            };
            // An unavailable shard delays only the organisations whose emails it sends.
            result = announce.await.map(drop).and(result);
        }
        result
    }

    /// Runs [`Self::announce_key_reviews`] periodically. Never returns.
    pub(crate) async fn run_key_reviews(&self) {
        loop {
            tokio::time::sleep(REVIEW_INTERVAL).await;
            if let Err(error) = self.announce_key_reviews().await {
                tracing::debug!(code = %error.code(), "failed to ask admins to review their API keys; retrying");
            }
        }
    }
}
