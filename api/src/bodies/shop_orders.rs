//! Orders and payments with the fields that tie them to a shop's own records.
//!
//! The released [`OrderBody`] cannot gain fields. [`ShopOrderBody`] adds them in JSON, and the OpenAPI document adds
//! [`ShopFields`] to the schema `Order`, which describes both.

use super::accounts::OwnOrderBody;
use super::orders::{OrderBody, PaymentMethod};
use super::quotes::TicketChoice;
use crate::money::MoneyBody;
use crate::money::MoneyInput;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::{ShopData, UserId};

/// The body of `POST /orders`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[schema(as = OrderInput)]
pub struct NewOrderInput {
    pub hold_id: String,
    /// The address to send the tickets to.
    #[schema(min_length = 3, max_length = 254)]
    pub email: String,
    /// The buyer's name, for the guest list.
    #[schema(min_length = 1, max_length = 200)]
    pub name: Option<String>,
    /// Your own reference for the order, such as a cart id. It need not be unique, and any buyer can choose it.
    #[schema(min_length = 1, max_length = 200)]
    pub external_reference: Option<String>,
    /// The ticket types. Other places get the current tier, or else the full price.
    #[schema(max_items = 100)]
    pub tickets: Option<Vec<TicketChoice>>,
    /// A promo code. Case and spaces are ignored.
    #[schema(min_length = 1, max_length = 100)]
    pub promo_code: Option<String>,
    /// The total that the buyer saw, from `POST /holds/{id}/quote`. Required with `tickets` or `promoCode`.
    pub expected_total: Option<MoneyInput>,
    /// The text of the marketing consent, if the buyer gave it. It is stored with the time, and erased with the order.
    #[schema(min_length = 1, max_length = 1_000)]
    pub marketing_consent: Option<String>,
}

/// The body of `POST /orders/{id}/payments`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[schema(as = PaymentInput)]
pub struct NewPaymentInput {
    pub method: PaymentMethod,
    /// Where the buyer goes after the provider's page, with `orderId` and `status` (`paid`, `pending` or `unpaid`) added
    /// to the query. Apart from its query, it must equal one of the `redirectUris` of the organisation's API keys.
    #[schema(max_length = 2000)]
    pub return_url: Option<String>,
}

/// The fields that an order has when it is placed, read, listed or exported.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ShopFields {
    /// The buyer, as `POST /buyers` returns it. This field, `externalReference` and `returnUrl` are absent from the
    /// responses to payments, refunds and other changes.
    #[schema(required = false)]
    user_id: String,
    /// What the order's present seats and places cost, after exchanges and returns. Refunds that leave the seats do not change it.
    /// `total` stays as it was ordered. This
    /// field is present where `userId` is.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = MoneyBody, required = false)]
    current_total: Option<MoneyBody>,
    /// The reference that the order was placed with. Erasure removes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    external_reference: Option<String>,
    /// The latest `returnUrl` of a payment. Erasure removes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    return_url: Option<String>,
}

/// An order with its buyer's id and what a shop has attached to it.
#[derive(Debug, Serialize)]
pub struct ShopOrderBody {
    #[serde(flatten)]
    order: OrderBody,
    #[serde(flatten)]
    shop: ShopFields,
}

impl ShopOrderBody {
    pub fn new(order: OrderBody, user: UserId, data: ShopData) -> Self {
        let external_reference = data.reference;
        let return_url = data.return_url.map(|(_, url)| url);
        let seats = order.places.seats.iter().map(|it| Some(it.price.as_ref()?.amount));
        let places = order.places.areas.iter().map(|it| Some(it.price.as_ref()?.amount * i64::from(it.quantity)));
        let current_total =
            seats.chain(places).sum::<Option<i64>>().map(|amount| MoneyBody { amount, ..order.total.clone() });
        Self { order, shop: ShopFields { current_total, user_id: user.to_string(), external_reference, return_url } }
    }
}

/// The response to `GET /orders`, which the schema `OrderList` describes.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ShopOrderList {
    pub items: Vec<ShopOrderBody>,
    pub next_cursor: Option<String>,
}

/// Orders that have changed, each in its current state.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OrderChangeList {
    #[schema(value_type = Vec<OrderBody>)]
    pub items: Vec<ShopOrderBody>,
    /// Send this as `cursor` to get the changes after this page, now or at any later time.
    pub cursor: String,
    /// Whether more changes are already waiting.
    pub has_more: bool,
}

/// One of a buyer's own orders. It replaces [`OwnOrderBody`], whose schema describes it.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct OwnShopOrderBody {
    pub order: ShopOrderBody,
    pub tickets_url: Option<String>,
}

/// The orders of an account or of a shop's buyer, the newest first.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OwnOrderList)]
pub struct OwnShopOrderList {
    #[schema(value_type = Vec<OwnOrderBody>)]
    pub items: Vec<OwnShopOrderBody>,
    /// Whether the list is complete. `false` while part of the cluster is unreachable.
    pub complete: bool,
}
