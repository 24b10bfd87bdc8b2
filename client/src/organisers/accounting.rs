//! Order balances, the limit for clerks, a showtime's own tax rate and the tasks of a cancellation.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    CancellationTasks, Client, CounterSettings, CounterTender, Error, IdempotencyKey, Money, OrderBalance,
    OrderDetails, OrderId, PaymentId, ShowtimeId, ShowtimeTax, Token,
};
use http::Method;
use serde_json::json;

/// Accounting. These calls require an organiser's token.
impl<C: Connector> Client<C> {
    /// The amounts that an order owes.
    pub async fn order_balance(&self, token: &Token, order: &OrderId) -> Result<OrderBalance, Error> {
        self.fetch_json(Call::get(segments!["orders", order, "balance"]).token(token)).await
    }

    /// Takes an order's whole outstanding amount at the counter.
    pub async fn pay_at_counter(
        &self,
        token: &Token,
        order: &OrderId,
        amount: &Money,
        tender: CounterTender,
        key: &IdempotencyKey,
    ) -> Result<OrderDetails, Error> {
        let call = Call::post(segments!["orders", order, "counter-payments"]).token(token).key(key);
        self.fetch_json(call.json(&json!({"amount": amount, "method": tender}))).await
    }

    /// Reverses a transfer that the bank has recalled. The part that was paid back becomes a shortfall. Idempotent.
    pub async fn recall_transfer(
        &self,
        token: &Token,
        order: &OrderId,
        transfer: &PaymentId,
        reason: &str,
    ) -> Result<OrderDetails, Error> {
        let body = json!({"paymentId": transfer, "reason": reason, "recalled": true});
        self.fetch_json(Call::post(segments!["orders", order, "reversals"]).token(token).json(&body)).await
    }

    /// Writes off an order's whole shortfall.
    pub async fn write_off_shortfall(
        &self,
        token: &Token,
        order: &OrderId,
        amount: &Money,
        reason: &str,
        key: &IdempotencyKey,
    ) -> Result<OrderDetails, Error> {
        let call = Call::post(segments!["orders", order, "write-offs"]).token(token).key(key);
        self.fetch_json(call.json(&json!({"amount": amount, "reason": reason}))).await
    }

    /// The limit for clerks.
    pub async fn counter_settings(&self, token: &Token) -> Result<CounterSettings, Error> {
        self.fetch_json(Call::get("/counter-settings").token(token)).await
    }

    /// The rules for refunds through the API.
    pub async fn refund_settings(&self, token: &Token) -> Result<crate::RefundSettings, Error> {
        self.fetch_json(Call::get("/refund-settings").token(token)).await
    }

    /// Changes nothing: the rules for refunds are fixed.
    pub async fn change_refund_settings(
        &self,
        token: &Token,
        settings: &crate::RefundSettings,
    ) -> Result<crate::RefundSettings, Error> {
        self.fetch_json(Call::new(Method::PATCH, "/refund-settings").token(token).json(settings)).await
    }

    /// Sets the limit for clerks.
    pub async fn change_counter_settings(
        &self,
        token: &Token,
        settings: &CounterSettings,
        key: &IdempotencyKey,
    ) -> Result<CounterSettings, Error> {
        self.fetch_json(Call::new(Method::PATCH, "/counter-settings").token(token).key(key).json(settings)).await
    }

    /// A showtime's own tax rate.
    pub async fn showtime_tax(&self, token: &Token, showtime: &ShowtimeId) -> Result<ShowtimeTax, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "tax"]).token(token)).await
    }

    /// Sets the rate of a showtime's future receipts.
    pub async fn change_showtime_tax(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        tax: &ShowtimeTax,
        key: &IdempotencyKey,
    ) -> Result<ShowtimeTax, Error> {
        let call = Call::new(Method::PATCH, segments!["showtimes", showtime, "tax"]);
        self.fetch_json(call.token(token).key(key).json(tax)).await
    }

    /// The customers whom a cancellation cannot reach, and the refunds that staff must pay out.
    pub async fn cancellation_tasks(&self, token: &Token, showtime: &ShowtimeId) -> Result<CancellationTasks, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "cancellation-tasks"]).token(token)).await
    }
}
