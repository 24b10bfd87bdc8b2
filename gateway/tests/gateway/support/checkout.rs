//! The steps of a purchase through the JSON API.

use super::shop::text;
use super::{TestResponse, World};
use http::StatusCode;
use serde_json::{Value, json};

/// Asks for a hold as a new guest. Returns the guest's token and the response.
pub async fn hold(world: &World, showtime: &str, places: Value) -> (String, TestResponse) {
    let guest = world.guest().await;
    let path = format!("/showtimes/{showtime}/holds");
    let response = world.post(&path).token(&guest).key("hold").json(places).send().await;
    (guest, response)
}

/// Orders a hold with the fields in `buyer`, and pays by card. Returns the order's id.
pub async fn order_and_pay(world: &World, token: &str, hold: &Value, mut buyer: Value) -> String {
    buyer["holdId"] = hold["holdId"].clone();
    let placed = world.post("/orders").token(token).key("order").json(buyer).send().await;
    let order = text(&placed.expect(StatusCode::CREATED)["orderId"]);

    let card = json!({"method": {"type": "card", "token": "tok_ok"}});
    let paid = world.post(&format!("/orders/{order}/payments")).token(token).key("pay").json(card).send().await;
    paid.expect(StatusCode::OK);
    order
}

/// Holds, orders and pays as a new guest, with the order fields in `buyer`. Returns the order's id.
pub async fn buy_as(world: &World, showtime: &str, places: Value, buyer: Value) -> String {
    let (guest, held) = hold(world, showtime, places).await;
    order_and_pay(world, &guest, &held.expect(StatusCode::CREATED), buyer).await
}
