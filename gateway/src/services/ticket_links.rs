//! Ticket links: short URLs that show one order's tickets in any browser and grant no other access.

use super::write_result::{IntoWriteResult, WriteResult};
use super::orders::OrderWithShowtime;
use super::state::AppState;
use crate::common::error::{ServiceError, no_such_order};
use crate::common::idempotency::IdempotencyKey;
use crate::tokens::Caller;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{BoughtView, OrderId, Outcome, RenewLink, ShardCommand};
use vestibule_notifications::links::LinkKey;
use vestibule_notifications::passes::Pass;

/// How long the key is cached. It changes only if the cluster is restored to a point before the key existed.
const LINK_KEY_TTL: Duration = Duration::from_secs(60);

impl AppState {
    /// The link code for an order of the caller or the caller's organisation.
    pub(crate) async fn get_ticket_link_code(&self, caller: Caller, id: OrderId) -> Result<String, ServiceError> {
        self.get_order(caller, id).await?;
        self.current_ticket_link_code(id).await
    }

    /// The link code for an order whose access has already been checked.
    pub(crate) async fn ticket_link_code_for_order(&self, loaded: &OrderWithShowtime) -> Result<String, ServiceError> {
        self.current_ticket_link_code(loaded.order.order).await
    }

    async fn current_ticket_link_code(&self, id: OrderId) -> Result<String, ServiceError> {
        let generation = self.cluster.link_generation(id).await?.ok_or_else(no_such_order)?;
        Ok(self.link_key().await?.code(id, generation))
    }

    /// Replaces the link and revokes the old one. The link itself does not authorise this, so its holder cannot lock
    /// the buyer out.
    pub(crate) async fn renew_ticket_link(
        &self,
        caller: Caller,
        id: OrderId,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<String>, ServiceError> {
        self.get_order(caller, id).await?;
        let (link_key, request) = (self.link_key().await?, key.request_id(&*self.ids, caller.user));
        let applied = self.cluster.shard(id.group(), request, ShardCommand::RenewLink(RenewLink { order: id })).await?;
        applied.into_write_result(None, |outcome| match outcome {
            Outcome::Stored { version } => Ok(link_key.code(id, version as u8)),
            other => Err(other),
        })
    }

    /// Resolves a link code to its order, and also returns the code in canonical form.
    pub(crate) async fn open_ticket_link(&self, typed: &str) -> Result<(Box<BoughtView>, String), ServiceError> {
        let key = self.link_key().await?;
        let (id, generation) = key.read(typed).ok_or_else(no_such_order)?;
        if self.cluster.link_generation(id).await?.ok_or_else(no_such_order)? != generation {
            return Err(ServiceError::LinkReplaced);
        }
        Ok((self.cluster.bought(id).await?.ok_or_else(no_such_order)?, key.code(id, generation)))
    }

    /// Loads the showtime and passes of an order opened through a link.
    pub(crate) async fn with_passes(&self, bought: BoughtView) -> Result<(OrderWithShowtime, Vec<Pass>), ServiceError> {
        let passes = self.pass_keys().await?.of_order(&bought)?;
        Ok((self.with_showtime(Box::new(bought.order), bought.name).await?, passes))
    }

    pub(super) async fn link_key(&self) -> Result<LinkKey, ServiceError> {
        let known = self.link_key.read().clone();
        if let Some((key, _)) = known.filter(|(_, read_at)| read_at.elapsed() < LINK_KEY_TTL) {
            return Ok(key);
        }
        let keys = self.stored_pass_keys().await?;
        let key = LinkKey::new(keys.first().ok_or_else(|| ServiceError::internal("there is no pass key"))?);
        *self.link_key.write() = Some((key.clone(), Instant::now()));
        Ok(key)
    }
}
