//! Helpers for tests that transfer and return passes.

use super::TestResponse;
use super::notifications::RelayFixture;
use super::shop::{Order, SITE, text};
use http::StatusCode;
use serde_json::{Value, json};

impl RelayFixture {
    /// A paid order by `ann@example.org`, whose ticket email has been read.
    pub async fn paid_order(&self, wish: Value) -> Order {
        let order = self.order_of(wish).await;
        self.pay_by(&order, "pay", json!({"type": "card", "token": "tok_ok"})).await.expect(StatusCode::OK);
        let [_] = self.expect_emails().await;
        order
    }

    /// The passes of an order, as its buyer sees them.
    pub async fn passes_of(&self, order: &Order) -> Value {
        let call = self.world.get(&format!("/orders/{}/passes", order.id)).token(&order.token);
        call.send().await.expect(StatusCode::OK)["items"].clone()
    }

    /// Sends a pass as its buyer.
    pub async fn send_pass(&self, order: &Order, pass: &Value, email: &str) -> TestResponse {
        let call = self.world.post(&format!("/passes/{}/transfer", text(&pass["passId"]))).token(&order.token);
        call.json(json!({"email": email})).send().await
    }

    /// The path of an order's ticket link.
    pub async fn ticket_link(&self, order: &Order) -> String {
        text(&self.read(&format!("/orders/{}/short-link", order.id)).await["url"]).replace(SITE, "")
    }
}
