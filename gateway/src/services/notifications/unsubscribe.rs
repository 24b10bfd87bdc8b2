//! The unsubscribe link in reminders and organisers' messages. Its token is the only credential.

use super::service::NotificationService;
use crate::common::error::ServiceError;
use futures::{StreamExt, TryStreamExt, stream};
use std::collections::BTreeSet;
use vestibule_engine::{ExactAddress, IsSuppressed, OrganisationId, RequestId, StaffCommand, Suppression};

const LOOKUPS_AT_ONCE: usize = 64;

impl NotificationService {
    async fn verify_unsubscribe_token(&self, token: &str) -> Result<(OrganisationId, Suppression), ServiceError> {
        let found = self.ctx.link_key().await?.read_unsubscribe_token(token);
        let (organisation, address) = found.ok_or(ServiceError::SignInLinkExpired)?;
        Ok((organisation, Suppression::Unsubscribed(organisation, address)))
    }

    /// The link's organisation, and whether its address has unsubscribed.
    pub(crate) async fn get_unsubscribed(&self, token: &str) -> Result<(OrganisationId, bool), ServiceError> {
        let (organisation, entry) = self.verify_unsubscribe_token(token).await?;
        Ok((organisation, self.ctx.cluster.read(IsSuppressed(entry)).await?))
    }

    /// Those of the addresses that have unsubscribed from an organisation's messages.
    pub(crate) async fn unsubscribed_among(
        &self,
        organisation: OrganisationId,
        addresses: &BTreeSet<String>,
    ) -> Result<BTreeSet<String>, ServiceError> {
        let check = |address: String| async move {
            let entry = Suppression::Unsubscribed(organisation, ExactAddress::of(&address));
            let is_listed = self.ctx.cluster.read(IsSuppressed(entry)).await?;
            Ok::<_, ServiceError>(is_listed.then_some(address))
        };
        let checks = stream::iter(addresses.clone()).map(check).buffer_unordered(LOOKUPS_AT_ONCE);
        Ok(checks.try_collect::<Vec<_>>().await?.into_iter().flatten().collect())
    }

    /// Unsubscribes the link's address, or subscribes it again.
    pub(crate) async fn set_unsubscribed(&self, token: &str, is_unsubscribed: bool) -> Result<(), ServiceError> {
        let (_, entry) = self.verify_unsubscribe_token(token).await?;
        // A repeated request causes no write.
        if self.ctx.cluster.read(IsSuppressed(entry)).await? != is_unsubscribed {
            let command = StaffCommand::SetSuppressed(entry, is_unsubscribed);
            self.ctx.cluster.staff(RequestId(self.ctx.ids.draw()), command).await?;
        }
        Ok(())
    }
}
