//! Ticket types and promo codes.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Client, Error, IdempotencyKey, PromoCode, PromoCodeSettings, PromoCodes, ShowtimeId, TicketTypeSettings,
    TicketTypes, Token,
};
use serde_json::json;

/// Ticket types and promo codes. These calls require an organiser's token.
impl<C: Connector> Client<C> {
    /// Lists the ticket types of a showtime or a draft.
    pub async fn ticket_types(&self, token: &Token, showtime: &ShowtimeId) -> Result<TicketTypes, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "ticket-types"]).token(token)).await
    }

    /// Replaces the ticket types, unless they have changed since `version`. A type's position is its number, so retire
    /// a type instead of removing it.
    pub async fn set_ticket_types(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        version: u64,
        types: &[TicketTypeSettings],
        key: &IdempotencyKey,
    ) -> Result<TicketTypes, Error> {
        let body = json!({"version": version, "items": types});
        let call = Call::post(segments!["showtimes", showtime, "ticket-types"]);
        self.fetch_json(call.token(token).key(key).json(&body)).await
    }

    /// Lists a showtime's promo codes with their uses.
    pub async fn promo_codes(&self, token: &Token, showtime: &ShowtimeId) -> Result<PromoCodes, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "promo-codes"]).token(token)).await
    }

    /// Creates or replaces a promo code. To end a code, set its `ends_at`.
    pub async fn save_promo_code(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        code: &PromoCodeSettings,
        key: &IdempotencyKey,
    ) -> Result<PromoCode, Error> {
        let call = Call::post(segments!["showtimes", showtime, "promo-codes"]);
        self.fetch_json(call.token(token).key(key).json(code)).await
    }
}
