//! The short link that opens the tickets of one order in any browser, and nothing else of its buyer's.

use super::write_result::{Conclude, Done};
use super::orders::OrderHere;
use super::state::Desk;
use crate::common::error::{Fault, no_such_order};
use crate::common::idempotency::IdempotencyKey;
use crate::tokens::Caller;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{BoughtView, OrderId, Outcome, RenewLink, ShardCommand};
use vestibule_notifications::links::LinkKey;
use vestibule_notifications::passes::Pass;

/// How long the key is kept. It changes only if a cluster is restored to a time before it had one.
const KEY_AGE_MAX: Duration = Duration::from_secs(60);

impl Desk {
    /// The code of the link to an order of the caller, or of the caller's house.
    pub(crate) async fn link_code(&self, caller: Caller, id: OrderId) -> Result<String, Fault> {
        self.see_order(caller, id).await?;
        self.code_of(id).await
    }

    /// The same for an order that the caller was found to have.
    pub(crate) async fn link_code_of(&self, here: &OrderHere) -> Result<String, Fault> {
        self.code_of(here.order.order).await
    }

    async fn code_of(&self, id: OrderId) -> Result<String, Fault> {
        let generation = self.cluster.link_generation(id).await?.ok_or_else(no_such_order)?;
        Ok(self.link_key().await?.code(id, generation))
    }

    /// Replaces the link: the old one opens nothing any more. Who only has the link cannot do it, and lock the buyer out.
    pub(crate) async fn renew_link(
        &self,
        caller: Caller,
        id: OrderId,
        key: &IdempotencyKey,
    ) -> Result<Done<String>, Fault> {
        self.see_order(caller, id).await?;
        let (link_key, request) = (self.link_key().await?, key.request(&*self.ids, caller.user));
        let applied = self.cluster.shard(id.group(), request, ShardCommand::RenewLink(RenewLink { order: id })).await?;
        applied.done(None, |outcome| match outcome {
            Outcome::Stored { version } => Ok(link_key.code(id, version as u8)),
            other => Err(other),
        })
    }

    /// The order that a link opens, and its code as we write it.
    pub(crate) async fn open_link(&self, typed: &str) -> Result<(Box<BoughtView>, String), Fault> {
        let key = self.link_key().await?;
        let (id, generation) = key.read(typed).ok_or_else(no_such_order)?;
        if self.cluster.link_generation(id).await?.ok_or_else(no_such_order)? != generation {
            return Err(Fault::LinkReplaced);
        }
        Ok((self.cluster.bought(id).await?.ok_or_else(no_such_order)?, key.code(id, generation)))
    }

    /// An order that a link has opened, with its passes.
    pub(crate) async fn with_passes(&self, bought: BoughtView) -> Result<(OrderHere, Vec<Pass>), Fault> {
        let passes = self.pass_keys().await?.of_order(&bought)?;
        Ok((self.here(Box::new(bought.order), bought.name).await?, passes))
    }

    pub(super) async fn link_key(&self) -> Result<LinkKey, Fault> {
        let known = self.link_key.read().clone();
        if let Some((key, _)) = known.filter(|(_, read_at)| read_at.elapsed() < KEY_AGE_MAX) {
            return Ok(key);
        }
        let keys = self.stored_pass_keys().await?;
        let key = LinkKey::new(keys.first().ok_or_else(|| Fault::internal("there is no pass key"))?);
        *self.link_key.write() = Some((key.clone(), Instant::now()));
        Ok(key)
    }
}
