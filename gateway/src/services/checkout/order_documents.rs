//! Order documents: PDF tickets and calendar files.

use super::service::CheckoutService;
use crate::common::error::ServiceError;
use crate::tokens::Caller;
use vestibule_engine::{BoughtView, OrderId, OrderState, PassRefusal, Refusal, order_part};
use vestibule_notifications::File;
use vestibule_web::Language;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OrderDocumentKind {
    Tickets,
    /// Tickets without the buyer's name or prices.
    Gift,
    Calendar,
}

impl CheckoutService {
    /// Renders a document for an order of the caller or the caller's organisation.
    pub(crate) async fn get_order_document(
        &self,
        caller: Caller,
        id: OrderId,
        kind: OrderDocumentKind,
        language: Language,
    ) -> Result<File, ServiceError> {
        let loaded = self.get_order(caller, id).await?;
        if !matches!(kind, OrderDocumentKind::Calendar) && loaded.order.state == OrderState::Completed {
            self.audit_code_read(caller, &loaded).await?;
        }
        let bought = self.ctx.read_order(id, order_part::Bought).await?;
        self.render_order_document(&bought, kind, language).await
    }

    /// Renders a document for an order whose access has already been checked, for example through a ticket link.
    pub(crate) async fn render_order_document(
        &self,
        bought: &BoughtView,
        kind: OrderDocumentKind,
        language: Language,
    ) -> Result<File, ServiceError> {
        let state = bought.order.state;
        if state != OrderState::Completed {
            return Err(Refusal::WrongOrderState { state }.into());
        }
        // No document contains the ticket link, so the link's generation is irrelevant.
        let facts = self.notifications.email_composer().facts(bought, 0, language).await?;
        match kind {
            OrderDocumentKind::Calendar => Ok(facts.calendar()),
            _ if !facts.has_tickets() && facts.has_sent_tickets() => Err(Refusal::from(PassRefusal::NotHolder).into()),
            _ if !facts.has_tickets() => Err(Refusal::ShowtimeCanceled.into()),
            _ if facts.withholds_codes() => Err(ServiceError::CodesWithheld),
            OrderDocumentKind::Tickets => Ok(self.notifications.render_pool.run(move || facts.pdf()).await??),
            OrderDocumentKind::Gift => {
                Ok(self.notifications.render_pool.run(move || facts.into_gift().pdf()).await??)
            }
        }
    }
}
