//! Shortcuts for the calls of a purchase. All other calls use [`Client::call`].

use crate::bodies::auth::GuestToken;
use crate::bodies::holds::HoldBody;
use crate::bodies::orders::{OrderBody, OrderInput, PaidBody, PaymentInput, PaymentMethod};
use crate::bodies::queue::{AdmissionGrant, TicketBody};
use crate::bodies::seats::SeatsBody;
use crate::{
    Client, Connector, Error, HoldId, HoldRequest, IdempotencyKey, OrderId, ShowtimeId, TicketId, Token, endpoints,
};

/// The steps of a purchase.
impl<C: Connector> Client<C> {
    /// Creates a new guest.
    pub async fn guest(&self) -> Result<GuestToken, Error> {
        self.call(&endpoints::BECOME_GUEST, ()).await
    }

    /// Joins the queue. Joining again returns the same ticket.
    pub async fn join(&self, access: &Token, showtime: &ShowtimeId) -> Result<TicketBody, Error> {
        self.call(&endpoints::JOIN_LINE, showtime).token(access).key(&self.new_key()).await
    }

    /// The current status of a queue ticket.
    pub async fn ticket(&self, access: &Token, showtime: &ShowtimeId, ticket: &TicketId) -> Result<TicketBody, Error> {
        self.call(&endpoints::GET_TICKET, (showtime, ticket)).token(access).await
    }

    /// Claims admission once the ticket is called.
    pub async fn claim(
        &self,
        access: &Token,
        showtime: &ShowtimeId,
        ticket: &TicketId,
    ) -> Result<AdmissionGrant, Error> {
        self.call(&endpoints::CLAIM_TICKET, (showtime, ticket)).token(access).key(&self.new_key()).await
    }

    /// Fetches the state of all seats, or only the changes after the sequence number `since`.
    pub async fn seats(&self, showtime: &ShowtimeId, since: Option<u64>) -> Result<SeatsBody, Error> {
        self.call(&endpoints::GET_SEATS, showtime).optional_query("since", since).await
    }

    /// Holds seats atomically. `token` is the admission token, or the access token if the sale has no queue.
    pub async fn hold(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        request: &HoldRequest,
        key: &IdempotencyKey,
    ) -> Result<HoldBody, Error> {
        self.call(&endpoints::HOLD_SEATS, showtime).json(&request.into()).token(token).key(key).await
    }

    /// Creates an order from a hold.
    pub async fn order(
        &self,
        access: &Token,
        hold: &HoldId,
        email: &str,
        key: &IdempotencyKey,
    ) -> Result<OrderBody, Error> {
        let input = OrderInput { hold_id: hold.clone(), email: email.to_owned(), ..Default::default() };
        self.call(&endpoints::PLACE_ORDER, ()).json(&input).token(access).key(key).await
    }

    /// Fetches an order.
    pub async fn get_order(&self, access: &Token, order: &OrderId) -> Result<OrderBody, Error> {
        self.call(&endpoints::GET_ORDER, order).token(access).await
    }

    /// Pays an order. `card` is the payment provider's card token.
    pub async fn pay(
        &self,
        access: &Token,
        order: &OrderId,
        card: &str,
        key: &IdempotencyKey,
    ) -> Result<PaidBody, Error> {
        let input = PaymentInput { method: PaymentMethod::Card { token: Some(card.to_owned()) }, return_url: None };
        let call = self.call(&endpoints::PAY_ORDER, order).json(&input).token(access).key(key);
        // A card token is charged at once, so the response is never a payment that is under way.
        self.send(call.into_request()).await?.json()
    }
}
