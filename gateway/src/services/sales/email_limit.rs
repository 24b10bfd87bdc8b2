//! The purchase limit per email address. Guest identities are cheap to create, whereas mailboxes are not.

use super::service::SalesService;
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::tokens::Caller;
use vestibule_engine::{CountAddresses, CountsAddresses, GetCreatedAtLevel, Level, ShardCommand, ShowtimeId};

const ON_BY_DEFAULT_FROM: Level = 7;

impl SalesService {
    /// Enables or disables the per-email limit if a value is given, and returns the current setting.
    pub(crate) async fn update_email_limit(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        given: Option<bool>,
    ) -> Result<bool, ServiceError> {
        let (organiser, _) = self.ctx.get_own_showtime(caller, id).await?;
        let Some(counts) = given else { return self.has_email_limit(id).await };
        let command = ShardCommand::CountAddresses(CountAddresses { showtime: id, counts });
        let request = key.step("addresses").request_id(&*self.ctx.ids, organiser.user);
        self.ctx.cluster.shard(id.group(), request, command).await?.outcome()?;
        Ok(counts)
    }

    /// Whether the per-buyer limit also applies to the total of all orders with the same email address.
    pub(crate) async fn has_email_limit(&self, id: ShowtimeId) -> Result<bool, ServiceError> {
        Ok(self.ctx.cluster.read(CountsAddresses(id)).await?)
    }

    /// Whether somebody chose to sell without the limit. In a sale from before level 7, it was off unless chosen.
    pub(super) async fn has_declined_email_limit(&self, id: ShowtimeId) -> Result<bool, ServiceError> {
        Ok(!self.has_email_limit(id).await?
            && self.ctx.cluster.read(GetCreatedAtLevel(id)).await? >= Some(ON_BY_DEFAULT_FROM))
    }
}
