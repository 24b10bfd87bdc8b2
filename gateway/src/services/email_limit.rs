//! One limit for each e-mail address: guests are cheap to make, mailboxes are not.

use super::state::Desk;
use crate::common::error::Fault;
use crate::common::idempotency::IdempotencyKey;
use crate::tokens::Caller;
use vestibule_engine::{CountAddresses, ShardCommand, ShowtimeId};

impl Desk {
    /// Changes whether a sale counts its limit for a buyer by address too, if that is given. Returns whether it does.
    pub(crate) async fn change_limit_by_address(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        given: Option<bool>,
    ) -> Result<bool, Fault> {
        let (organiser, _) = self.own_showtime(caller, id).await?;
        let Some(counts) = given else { return self.limits_by_address(id).await };
        let command = ShardCommand::CountAddresses(CountAddresses { showtime: id, counts });
        let request = key.step("addresses").request(&*self.ids, organiser.user);
        self.cluster.shard(id.group(), request, command).await?.outcome()?;
        Ok(counts)
    }

    /// Whether all orders with one address together may have no more than one buyer.
    pub(crate) async fn limits_by_address(&self, id: ShowtimeId) -> Result<bool, Fault> {
        Ok(self.cluster.counts_addresses(id).await?)
    }
}
