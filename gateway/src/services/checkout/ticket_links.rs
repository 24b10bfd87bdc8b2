//! Ticket links: short URLs that show one order's tickets in any browser and grant no other access.

use super::service::CheckoutService;
use crate::common::error::{ServiceError, no_such_order};
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::orders::OrderWithShowtime;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use vestibule_engine::{
    AmendOrder, BoughtView, GetLinkGeneration, OrderAmendment, OrderId, Outcome, RenewLink, ShardCommand, order_part,
};

impl CheckoutService {
    /// The link code for an order of the caller or the caller's organisation.
    pub(crate) async fn get_ticket_link_code(&self, caller: Caller, id: OrderId) -> Result<String, ServiceError> {
        let loaded = self.get_order(caller, id).await?;
        self.audit_code_read(caller, &loaded).await?;
        self.current_ticket_link_code(id).await
    }

    /// The link code for an order whose access has already been checked.
    pub(crate) async fn ticket_link_code_for_order(&self, loaded: &OrderWithShowtime) -> Result<String, ServiceError> {
        self.current_ticket_link_code(loaded.order.order).await
    }

    /// Access to the order must already have been checked.
    pub(crate) async fn current_ticket_link_code(&self, id: OrderId) -> Result<String, ServiceError> {
        let generation = self.ctx.cluster.read(GetLinkGeneration(id)).await?.ok_or_else(no_such_order)?;
        Ok(self.ctx.link_key().await?.code(id, generation))
    }

    /// Replaces the link and revokes the old one. The link itself does not authorise this, so its holder cannot lock
    /// the buyer out.
    pub(crate) async fn renew_ticket_link(
        &self,
        caller: Caller,
        id: OrderId,
        reissues_codes: bool,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<String>, ServiceError> {
        self.get_order(caller, id).await?;
        let link_key = self.ctx.link_key().await?;
        let request = key.request_id(&*self.ctx.ids, caller.user);
        let command = match reissues_codes {
            true => ShardCommand::AmendOrder(Box::new(AmendOrder {
                order: id,
                amendment: OrderAmendment::RenewLinkAndCodes,
            })),
            false => ShardCommand::RenewLink(RenewLink { order: id }),
        };
        let applied = self.ctx.cluster.shard(id.group(), request, command).await?;
        applied.into_write_result(None, |outcome| match outcome {
            Outcome::Stored { version } => Ok(link_key.code(id, version as u8)),
            other => Err(other),
        })
    }

    /// Resolves a link code to its order, and also returns the code in canonical form.
    pub(crate) async fn open_ticket_link(&self, typed: &str) -> Result<(Box<BoughtView>, String), ServiceError> {
        let key = self.ctx.link_key().await?;
        let (id, generation) = key.read(typed).ok_or_else(no_such_order)?;
        if self.ctx.cluster.read(GetLinkGeneration(id)).await?.ok_or_else(no_such_order)? != generation {
            return Err(ServiceError::LinkReplaced);
        }
        Ok((self.ctx.read_order(id, order_part::Bought).await?, key.code(id, generation)))
    }
}
