//! One limit for each e-mail address: guests are cheap to make, mailboxes are not.

use super::state::AppState;
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::tokens::Caller;
use vestibule_engine::{CountAddresses, ShardCommand, ShowtimeId};

impl AppState {
    /// Changes whether a sale counts its limit for a buyer by address too, if that is given. Returns whether it does.
    pub(crate) async fn update_email_limit(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        given: Option<bool>,
    ) -> Result<bool, ServiceError> {
        let (organiser, _) = self.get_own_showtime(caller, id).await?;
        let Some(counts) = given else { return self.has_email_limit(id).await };
        let command = ShardCommand::CountAddresses(CountAddresses { showtime: id, counts });
        let request = key.step("addresses").request_id(&*self.ids, organiser.user);
        self.cluster.shard(id.group(), request, command).await?.outcome()?;
        Ok(counts)
    }

    /// Whether all orders with one address together may have no more than one buyer.
    pub(crate) async fn has_email_limit(&self, id: ShowtimeId) -> Result<bool, ServiceError> {
        Ok(self.cluster.counts_addresses(id).await?)
    }
}
