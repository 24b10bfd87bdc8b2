//! Selling at the counter, voiding sales and exchanging seats.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Client, ComplimentarySale, CounterBasket, CounterSale, Error, Exchange, ExchangeQuote, ExchangeSettlement,
    HoldChoice, HoldDetails, HoldId, HoldRequest, IdempotencyKey, Money, OrderDetails, OrderId, Quote, ShowtimeId,
    Token,
};
use http::Method;
use serde_json::json;

/// The counter. These calls require the scope `counter`.
impl<C: Connector> Client<C> {
    /// Holds seats for a new customer, whatever the state of the queue. Named seats may be blocked.
    pub async fn hold_at_counter(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        choice: &HoldChoice,
        key: &IdempotencyKey,
    ) -> Result<HoldDetails, Error> {
        let call = Call::post(segments!["showtimes", showtime, "counter-holds"]);
        self.fetch_json(call.token(token).key(key).json(choice)).await
    }

    /// A counter hold that has not been sold.
    pub async fn counter_hold(&self, token: &Token, hold: &HoldId) -> Result<HoldDetails, Error> {
        self.fetch_json(Call::get(segments!["counter-holds", hold]).token(token)).await
    }

    /// Adds and removes seats of a counter hold atomically.
    pub async fn change_counter_hold(
        &self,
        token: &Token,
        hold: &HoldId,
        add: Option<&HoldChoice>,
        remove: Option<&HoldRequest>,
        key: &IdempotencyKey,
    ) -> Result<HoldDetails, Error> {
        let call = Call::new(Method::PATCH, segments!["counter-holds", hold]);
        self.fetch_json(call.token(token).key(key).json(&json!({"add": add, "remove": remove}))).await
    }

    /// Releases a counter hold.
    pub async fn release_counter_hold(&self, token: &Token, hold: &HoldId, key: &IdempotencyKey) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["counter-holds", hold]).token(token).key(key)).await
    }

    /// Prices a counter hold.
    pub async fn quote_at_counter(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        basket: &CounterBasket,
    ) -> Result<Quote, Error> {
        self.fetch_json(Call::post(segments!["showtimes", showtime, "counter-quotes"]).token(token).json(basket)).await
    }

    /// Sells a counter hold. A retry with the same key never sells twice.
    pub async fn sell_at_counter(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        sale: &CounterSale,
        key: &IdempotencyKey,
    ) -> Result<OrderDetails, Error> {
        let call = Call::post(segments!["showtimes", showtime, "counter-sales"]);
        self.fetch_json(call.token(token).key(key).json(sale)).await
    }

    /// Issues the places of a counter hold as complimentary tickets.
    pub async fn give_complimentary(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        sale: &ComplimentarySale,
        key: &IdempotencyKey,
    ) -> Result<OrderDetails, Error> {
        let call = Call::post(segments!["showtimes", showtime, "complimentary-sales"]);
        self.fetch_json(call.token(token).key(key).json(sale)).await
    }

    /// Undoes a counter sale within 30 minutes.
    pub async fn void_sale(&self, token: &Token, order: &OrderId, key: &IdempotencyKey) -> Result<OrderDetails, Error> {
        self.fetch_json(Call::post(segments!["orders", order, "void"]).token(token).key(key)).await
    }

    /// Prices an exchange of seats.
    pub async fn quote_exchange(
        &self,
        token: &Token,
        order: &OrderId,
        exchange: &Exchange,
    ) -> Result<ExchangeQuote, Error> {
        self.fetch_json(Call::post(segments!["orders", order, "exchange-quotes"]).token(token).json(exchange)).await
    }

    /// Exchanges seats, and settles the quoted difference.
    pub async fn exchange_seats(
        &self,
        token: &Token,
        order: &OrderId,
        exchange: &Exchange,
        expected_difference: &Money,
        settlement: ExchangeSettlement,
        key: &IdempotencyKey,
    ) -> Result<OrderDetails, Error> {
        let mut body = json!(exchange);
        body["expectedDifference"] = json!(expected_difference);
        body["settlement"] = json!(settlement);
        if let Some(reason) = &exchange.reason {
            body["reason"] = json!(reason);
        }
        self.fetch_json(Call::post(segments!["orders", order, "exchanges"]).token(token).key(key).json(&body)).await
    }
}
