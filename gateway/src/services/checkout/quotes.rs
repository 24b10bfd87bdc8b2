//! Prices a buyer's choice of ticket types and promo code.

use super::place_order::NewOrder;
use super::service::CheckoutService;
use crate::cache::Showtime;
use crate::common::error::{ServiceError, no_such_hold};
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::current_tiers::{
    TieredAttempt, TieredSale, find_order_of_hold, quote_at_current_tiers, sell_at_current_tiers,
};
use crate::services::context::orders::OrderWithShowtime;
use crate::services::context::write_result::WriteResult;
use crate::services::inventory::ticket_choices::ticket_types_by_line;
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_api::bodies::quotes::TicketChoice;
use vestibule_engine::{HoldId, Money, Quote, QuoteRequest, ResourceId, TicketSelection};

/// What an API client has chosen for an order. The other places get the current tier.
pub(crate) struct OrderChoices<'a> {
    pub(crate) tickets: &'a [TicketChoice],
    pub(crate) promo_code: Option<String>,
    /// The total that the buyer saw. It may be missing only if nothing is chosen.
    pub(crate) total: Option<Money>,
}

impl CheckoutService {
    /// Prices a hold of the caller. Places without a chosen type get the current tier.
    pub(crate) async fn quote_choices(
        &self,
        caller: Caller,
        hold: HoldId,
        tickets: &[TicketChoice],
        promo_code: Option<String>,
    ) -> Result<(Quote, Arc<Showtime>), ServiceError> {
        let showtime = self.showtime_of_own_hold(caller, hold).await?.ok_or_else(no_such_hold)?;
        let chosen = ticket_types_by_line(tickets, &showtime.layout)?;
        let quote = |types| self.quote_hold(caller, hold, TicketSelection { types, promo_code: promo_code.clone() });
        Ok((quote_at_current_tiers(&self.ctx, &showtime, hold, &chosen, quote).await?, showtime))
    }

    /// Like [`place_order`](Self::place_order), with the prices of [`quote_choices`](Self::quote_choices).
    pub(crate) async fn place_order_with_choices(
        &self,
        caller: Caller,
        hold: HoldId,
        new: NewOrder<'_>,
        choices: OrderChoices<'_>,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        let showtime = match self.showtime_of_own_hold(caller, hold).await? {
            Some(showtime) => showtime,
            // The engine may still have the first response to this request.
            None if choices.total.is_none() => return self.place_order(caller, hold, new, key).await,
            None => return Err(no_such_hold()),
        };
        let chosen = ticket_types_by_line(choices.tickets, &showtime.layout)?;
        let send = |TieredAttempt { types, open_total, key }| {
            let selection = TicketSelection { types, promo_code: choices.promo_code.clone() };
            let priced = choices.total.or(open_total).map(|total| (selection, total));
            async move { self.place_order(caller, hold, NewOrder { priced: priced.as_ref(), ..new }, &key).await }
        };
        match sell_at_current_tiers(&self.ctx, &showtime, hold, &chosen, key, send).await? {
            TieredSale::Sent(written) => Ok(written),
            TieredSale::Repeated => {
                let value = self.get_order(caller, find_order_of_hold(&self.ctx, hold).await?).await?;
                Ok(WriteResult { value, replayed: true, index: 0 })
            }
        }
    }

    /// The hold may have ended, so that the retry of an order gets its first response. `None` if it is unknown.
    async fn showtime_of_own_hold(&self, caller: Caller, hold: HoldId) -> Result<Option<Arc<Showtime>>, ServiceError> {
        let caller = self.sessions.resolve_acting_user(caller, ResourceId::Hold(hold)).await?;
        let user = caller.buyer()?;
        self.ctx.cache.check_group(hold.group(), no_such_hold).await?;
        let holder = match self.ctx.cache.holder(hold) {
            Some(holder) => Some(holder),
            None => self.ctx.cluster.holder(hold).await?,
        };
        let Some(holder) = holder else { return Ok(None) };
        if holder.user != user || !caller.covers_showtime(holder.showtime) {
            return Err(no_such_hold());
        }
        Ok(Some(self.ctx.cache.showtime(holder.showtime).await?))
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
        self.count_promo_attempt(user, selection.promo_code.as_deref())?;
        Ok(self.ctx.cluster.quote(QuoteRequest { hold, user, selection }).await?)
    }
}
