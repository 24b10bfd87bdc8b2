//! The tickets of an order as a PDF, and its show for a calendar.

use super::state::AppState;
use crate::common::error::{ServiceError, no_such_order};
use crate::tokens::Caller;
use vestibule_engine::{BoughtView, OrderId, OrderState, Refusal};
use vestibule_notifications::File;
use vestibule_web::Language;

/// Which file of an order.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OrderDocumentKind {
    Tickets,
    /// The same without name and prices.
    Gift,
    Calendar,
}

impl AppState {
    /// A file of an order of the caller, or of the caller's house.
    pub(crate) async fn get_order_document(
        &self,
        caller: Caller,
        id: OrderId,
        kind: OrderDocumentKind,
        language: Language,
    ) -> Result<File, ServiceError> {
        self.get_order(caller, id).await?;
        self.render_order_document(&*self.cluster.bought(id).await?.ok_or_else(no_such_order)?, kind, language).await
    }

    /// The same for an order that a link has opened.
    pub(crate) async fn render_order_document(&self, bought: &BoughtView, kind: OrderDocumentKind, language: Language) -> Result<File, ServiceError> {
        let state = bought.order.state;
        if state != OrderState::Completed {
            return Err(Refusal::WrongOrderState { state }.into());
        }
        // No file has the link, so its generation does not matter.
        let facts = self.email_composer().facts(bought, 0, language).await?;
        match kind {
            OrderDocumentKind::Calendar => Ok(facts.calendar()),
            _ if !facts.has_tickets() => Err(Refusal::ShowtimeCanceled.into()),
            OrderDocumentKind::Tickets => Ok(self.notification_state.render_pool.run(move || facts.pdf()).await??),
            OrderDocumentKind::Gift => Ok(self.notification_state.render_pool.run(move || facts.into_gift().pdf()).await??),
        }
    }
}
