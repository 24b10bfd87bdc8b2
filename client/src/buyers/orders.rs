//! Ordering, paying, and getting the passes.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Client, Error, HoldId, IdempotencyKey, List, NewOrder, Order, OrderDetails, OrderId, Pass, PassDetails, Payment,
    PaymentDetails, Quote, TicketChoice, Token,
};
use bytes::Bytes;
use serde::Deserialize;
use serde_json::json;

/// Order operations for buyers.
impl<C: Connector> Client<C> {
    /// Prices a hold with ticket types and a promo code. Other places get the current tier.
    pub async fn quote_hold(
        &self,
        access: &Token,
        hold: &HoldId,
        tickets: &[TicketChoice],
        promo_code: Option<&str>,
    ) -> Result<Quote, Error> {
        let body = json!({"tickets": tickets, "promoCode": promo_code});
        self.fetch_json(Call::post(segments!["holds", hold, "quote"]).token(access).json(&body)).await
    }

    /// Creates an order from a hold.
    pub async fn order(
        &self,
        access: &Token,
        hold: &HoldId,
        email: &str,
        key: &IdempotencyKey,
    ) -> Result<Order, Error> {
        let body = json!({"holdId": hold, "email": email});
        self.fetch_json(Call::post("/orders").token(access).key(key).json(&body)).await
    }

    /// Like [`order`](Self::order), with the buyer's name, ticket types or a promo code.
    pub async fn place_order(
        &self,
        access: &Token,
        order: &NewOrder,
        key: &IdempotencyKey,
    ) -> Result<OrderDetails, Error> {
        self.fetch_json(Call::post("/orders").token(access).key(key).json(order)).await
    }

    /// Fetches an order.
    pub async fn get_order(&self, access: &Token, order: &OrderId) -> Result<Order, Error> {
        self.fetch_json(Call::get(segments!["orders", order]).token(access)).await
    }

    /// Like [`get_order`](Self::get_order), with a fully typed response.
    pub async fn order_details(&self, access: &Token, order: &OrderId) -> Result<OrderDetails, Error> {
        self.fetch_json(Call::get(segments!["orders", order]).token(access)).await
    }

    /// The admission passes of a paid order, one per seat or standing place.
    pub async fn passes(&self, access: &Token, order: &OrderId) -> Result<Vec<Pass>, Error> {
        #[derive(Deserialize)]
        struct Passes {
            items: Vec<Pass>,
        }
        let passes: Passes = self.fetch_json(Call::get(segments!["orders", order, "passes"]).token(access)).await?;
        Ok(passes.items)
    }

    /// Like [`passes`](Self::passes), with a fully typed response.
    pub async fn passes_details(&self, access: &Token, order: &OrderId) -> Result<Vec<PassDetails>, Error> {
        let list: List<_> = self.fetch_json(Call::get(segments!["orders", order, "passes"]).token(access)).await?;
        Ok(list.items)
    }

    /// The valid passes of a paid order as a PDF, one per page. `gift` omits the name and prices.
    pub async fn passes_pdf(&self, access: &Token, order: &OrderId, gift: bool) -> Result<Bytes, Error> {
        let call = Call::get(segments!["orders", order, "passes.pdf"]).query("gift", gift.then_some("true"));
        Ok(self.send(call.token(access)).await?.body)
    }

    /// An iCalendar entry for a paid order.
    pub async fn calendar(&self, access: &Token, order: &OrderId) -> Result<Bytes, Error> {
        Ok(self.send(Call::get(segments!["orders", order, "calendar.ics"]).token(access)).await?.body)
    }

    /// Cancels an order that is not paid.
    pub async fn cancel_order(&self, access: &Token, order: &OrderId, key: &IdempotencyKey) -> Result<Order, Error> {
        self.fetch_json(Call::post(segments!["orders", order, "cancel"]).token(access).key(key)).await
    }

    /// Pays an order. `card` is the payment provider's card token.
    pub async fn pay(
        &self,
        access: &Token,
        order: &OrderId,
        card: &str,
        key: &IdempotencyKey,
    ) -> Result<Payment, Error> {
        self.fetch_json(pay_call(access, order, card, key)).await
    }

    /// Like [`pay`](Self::pay), with a fully typed response.
    pub async fn pay_order(
        &self,
        access: &Token,
        order: &OrderId,
        card: &str,
        key: &IdempotencyKey,
    ) -> Result<PaymentDetails, Error> {
        self.fetch_json(pay_call(access, order, card, key)).await
    }
}

fn pay_call<'a>(access: &'a Token, order: &OrderId, card: &str, key: &IdempotencyKey) -> Call<'a> {
    let body = json!({"method": {"type": "card", "token": card}});
    Call::post(segments!["orders", order, "payments"]).token(access).key(key).json(&body)
}
