//! Authenticates the holders of passes, and loads what each may see.

use super::service::PassService;
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::services::checkout::pass_keys::OrderPasses;
use crate::services::context::orders::OrderWithShowtime;
use crate::tokens::Caller;
use vestibule_api::pass_id::PassId;
use vestibule_cluster::Applied;
use vestibule_engine::{
    BoughtView, OrderId, OrderLines, PassHolder, PassRefusal, PassTransfer, Refusal, ShardCommand, order_part,
};
use vestibule_notifications::File;
use vestibule_web::Language;

/// Proof that a request comes from an order's buyer, or from the recipient of one of its passes.
pub(crate) struct PassAccess {
    pub(super) bought: Box<BoughtView>,
    pub(super) received: Option<PassTransfer>,
}

impl PassAccess {
    /// The name of the person who sent a received pass. Only the buyer has given one.
    pub(crate) fn sender_name(&self) -> Option<String> {
        self.received.as_ref().filter(|it| it.from == PassHolder::Buyer).and(self.bought.name.clone())
    }

    pub(crate) fn order(&self) -> OrderId {
        self.bought.order.order
    }

    /// The recipient's transfer, as it was when access was checked. `None` for the buyer.
    pub(crate) fn received(&self) -> Option<&PassTransfer> {
        self.received.as_ref()
    }

    pub(super) fn holder(&self) -> PassHolder {
        self.received.as_ref().map_or(PassHolder::Buyer, |transfer| PassHolder::Recipient(transfer.number))
    }
}

pub(super) fn refused(refusal: PassRefusal) -> ServiceError {
    Refusal::from(refusal).into()
}

impl PassService {
    /// Authenticates the buyer by their token or session.
    pub(crate) async fn access_as_buyer(&self, caller: Caller, id: OrderId) -> Result<PassAccess, ServiceError> {
        Ok(PassAccess { bought: self.ctx.get_own_order(caller, id).await?, received: None })
    }

    /// Like [`access_as_buyer`](Self::access_as_buyer), for a request that names only a pass.
    pub(crate) async fn access_to_pass(&self, caller: Caller, pass: PassId) -> Result<PassAccess, ServiceError> {
        let access = self.access_as_buyer(caller, pass.order).await;
        access.map_err(|error| if error.is_not_found() { refused(PassRefusal::NotFound) } else { error })
    }

    /// Authenticates the buyer by the order's ticket link.
    pub(crate) async fn access_by_link(&self, code: &str) -> Result<PassAccess, ServiceError> {
        Ok(PassAccess { bought: self.checkout.open_ticket_link(code).await?.0, received: None })
    }

    /// Authenticates a recipient by the token in their link.
    pub(crate) async fn access_as_recipient(&self, pass: PassId, token: &str) -> Result<PassAccess, ServiceError> {
        let not_found = || refused(PassRefusal::NotFound);
        let token = self.ctx.link_key().await?.read_transfer_token(pass.order, token).ok_or_else(not_found)?;
        let transfers = self.order_lines(pass.order).await?.transfers;
        let transfer =
            transfers.into_iter().find(|it| token.is_for(it) && it.line_id == pass.line_id).ok_or_else(not_found)?;
        Ok(PassAccess { bought: self.ctx.find_order(pass.order).await?, received: Some(transfer) })
    }

    /// The current passes that the holder may see.
    pub(crate) async fn get_passes(
        &self,
        access: &PassAccess,
    ) -> Result<(OrderWithShowtime, OrderPasses), ServiceError> {
        if access.received.is_none() {
            return self.checkout.with_passes((*access.bought).clone()).await;
        }
        let lines = self.order_lines(access.order()).await?;
        let passes = self.checkout.pass_keys().await?.of_lines(&lines, access.holder())?;
        let loaded = self.ctx.with_showtime(Box::new(access.bought.order.clone()), None).await?;
        Ok((loaded, OrderPasses { passes, lines: Some(lines) }))
    }

    /// The lines of an order of the caller's organisation.
    pub(crate) async fn get_lines_for_staff(&self, caller: Caller, id: OrderId) -> Result<OrderLines, ServiceError> {
        let (_, _, lines) = self.ctx.get_organisation_order_with(caller, id, order_part::Lines).await?;
        Ok(*lines)
    }

    /// Renders the recipient's ticket as a PDF.
    pub(crate) async fn render_received_pass(
        &self,
        access: &PassAccess,
        language: Language,
    ) -> Result<File, ServiceError> {
        let transfer = access.received().ok_or_else(|| refused(PassRefusal::NotFound))?;
        let composer = self.notifications.email_composer();
        let lines = self.order_lines(access.order()).await?;
        let facts = composer.recipient_facts(&lines, transfer, language).await?;
        if !facts.has_tickets() {
            return Err(refused(PassRefusal::NotValid));
        }
        if facts.withholds_codes() {
            return Err(ServiceError::CodesWithheld);
        }
        Ok(self.notifications.render_pool.run(move || facts.pdf()).await??)
    }

    pub(super) async fn order_lines(&self, id: OrderId) -> Result<OrderLines, ServiceError> {
        Ok(*self.ctx.cluster.order(id, order_part::Lines).await?.ok_or_else(|| refused(PassRefusal::NotFound))?)
    }

    /// Sends a holder's command. Recipients have no user id, so their idempotency keys are scoped by their transfer.
    pub(super) async fn send_as_holder(
        &self,
        access: &PassAccess,
        key: &IdempotencyKey,
        command: ShardCommand,
    ) -> Result<Applied, ServiceError> {
        let scoped = access.received().map(|it| key.step(&format!("{}/{}", access.order(), it.number)));
        let request = scoped.as_ref().unwrap_or(key).request_id(&*self.ctx.ids, access.bought.order.user);
        Ok(self.ctx.cluster.shard(access.order().group(), request, command).await?)
    }
}
