//! Prices a buyer's choice of ticket types and promo code.

use super::service::CheckoutService;
use crate::cache::Showtime;
use crate::common::error::{ServiceError, no_such_hold};
use crate::services::inventory::ticket_choices::ticket_types_by_line;
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_api::bodies::quotes::TicketChoice;
use vestibule_engine::{GetHolder, GetQuote, HoldId, Quote, QuoteRequest, ResourceId, TicketSelection};

impl CheckoutService {
    /// Resolves the seats and areas that `tickets` names in the showtime of the caller's hold. The hold may have ended,
    /// so that the retry of an order gets its first response.
    pub(crate) async fn resolve_selection(
        &self,
        caller: Caller,
        hold: HoldId,
        tickets: &[TicketChoice],
        promo_code: Option<String>,
    ) -> Result<(TicketSelection, Arc<Showtime>), ServiceError> {
        let caller = self.sessions.resolve_acting_user(caller, ResourceId::Hold(hold)).await?;
        self.require_hold_owner(caller, hold).await?;
        let holder = match self.ctx.cache.holder(hold) {
            Some(holder) => holder,
            None => self.ctx.cluster.read(GetHolder(hold)).await?.ok_or_else(no_such_hold)?,
        };
        let showtime = self.ctx.cache.showtime(holder.showtime).await?;
        Ok((TicketSelection { types: ticket_types_by_line(tickets, &showtime.layout)?, promo_code }, showtime))
    }

    /// Prices a selection for a hold of the caller.
    pub(crate) async fn quote_hold(
        &self,
        caller: Caller,
        hold: HoldId,
        selection: TicketSelection,
    ) -> Result<Quote, ServiceError> {
        let caller = self.sessions.resolve_acting_user(caller, ResourceId::Hold(hold)).await?;
        let user = self.require_hold_owner(caller, hold).await?;
        let attempt = self.begin_promo_attempt(caller, user, selection.promo_code.as_deref())?;
        let quote =
            self.ctx.cluster.quote(GetQuote(Box::new(QuoteRequest { hold, user, selection }))).await.map(|it| *it);
        quote.map_err(ServiceError::from).inspect_err(|error| attempt.fail(error))
    }
}
