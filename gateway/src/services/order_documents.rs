//! The tickets of an order as a PDF, and its show for a calendar.

use super::state::Desk;
use crate::common::error::{Fault, no_such_order};
use crate::tokens::Caller;
use vestibule_engine::{BoughtView, OrderId, OrderState, Refusal};
use vestibule_notifications::File;
use vestibule_web::Language;

/// Which file of an order.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Paper {
    Tickets,
    /// The same without name and prices.
    Gift,
    Calendar,
}

impl Desk {
    /// A file of an order of the caller, or of the caller's house.
    pub(crate) async fn own_paper(
        &self,
        caller: Caller,
        id: OrderId,
        paper: Paper,
        language: Language,
    ) -> Result<File, Fault> {
        self.see_order(caller, id).await?;
        self.paper_of(&*self.cluster.bought(id).await?.ok_or_else(no_such_order)?, paper, language).await
    }

    /// The same for an order that a link has opened.
    pub(crate) async fn paper_of(&self, bought: &BoughtView, paper: Paper, language: Language) -> Result<File, Fault> {
        let state = bought.order.state;
        if state != OrderState::Completed {
            return Err(Refusal::WrongOrderState { state }.into());
        }
        // No file has the link, so its generation does not matter.
        let facts = self.writer().facts(bought, 0, language).await?;
        match paper {
            Paper::Calendar => Ok(facts.calendar()),
            _ if !facts.has_tickets() => Err(Refusal::ShowtimeCanceled.into()),
            Paper::Tickets => Ok(self.post.work.run(move || facts.pdf()).await??),
            Paper::Gift => Ok(self.post.work.run(move || facts.into_gift().pdf()).await??),
        }
    }
}
