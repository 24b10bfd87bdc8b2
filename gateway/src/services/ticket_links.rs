//! The short link that opens the tickets of one order in any browser, and nothing else of its buyer's.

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

/// How long the key is kept. It changes only if a cluster is restored to a time before it had one.
const LINK_KEY_TTL: Duration = Duration::from_secs(60);

impl AppState {
    /// The code of the link to an order of the caller, or of the caller's house.
    pub(crate) async fn get_ticket_link_code(&self, caller: Caller, id: OrderId) -> Result<String, ServiceError> {
        self.get_order(caller, id).await?;
        self.current_ticket_link_code(id).await
    }

    /// The same for an order that the caller was found to have.
    pub(crate) async fn ticket_link_code_for_order(&self, loaded: &OrderWithShowtime) -> Result<String, ServiceError> {
        self.current_ticket_link_code(loaded.order.order).await
    }

    async fn current_ticket_link_code(&self, id: OrderId) -> Result<String, ServiceError> {
        let generation = self.cluster.link_generation(id).await?.ok_or_else(no_such_order)?;
        Ok(self.link_key().await?.code(id, generation))
    }

    /// Replaces the link: the old one opens nothing any more. Who only has the link cannot do it, and lock the buyer out.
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

    /// The order that a link opens, and its code as we write it.
    pub(crate) async fn open_ticket_link(&self, typed: &str) -> Result<(Box<BoughtView>, String), ServiceError> {
        let key = self.link_key().await?;
        let (id, generation) = key.read(typed).ok_or_else(no_such_order)?;
        if self.cluster.link_generation(id).await?.ok_or_else(no_such_order)? != generation {
            return Err(ServiceError::LinkReplaced);
        }
        Ok((self.cluster.bought(id).await?.ok_or_else(no_such_order)?, key.code(id, generation)))
    }

    /// An order that a link has opened, with its passes.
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
