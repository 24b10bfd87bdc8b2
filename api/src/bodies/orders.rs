//! Orders, payments and refunds.

use crate::bodies::quotes::TicketChoice;
use crate::bodies::seating::PlacesBody;
use crate::ids::{HoldId, OrderId, PaymentId, ShowtimeId, UserId};
use crate::money::{MoneyBody, MoneyInput};
use crate::time::Time;
use crate::words::{OrderState, PaymentStatus};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// An order.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OrderBody {
    pub order_id: OrderId,
    pub hold_id: HoldId,
    pub showtime_id: ShowtimeId,
    pub state: OrderState,
    /// The address that the tickets are sent to. Empty for a counter sale without one.
    pub email: String,
    /// The buyer's name, if it was given.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub name: Option<String>,
    #[serde(flatten)]
    pub places: PlacesBody,
    pub total: MoneyBody,
    pub placed_at: Time,
    /// The payment deadline, after which an unpaid order expires.
    pub pay_by: Time,
    /// The amount captured, before refunds.
    pub captured: MoneyBody,
    /// The amount still to be refunded.
    pub refund_due: MoneyBody,
    /// The amount refunded.
    pub refunded: MoneyBody,
    pub payments: Vec<PaymentBody>,
    /// The buyer, as `POST /buyers` returns it. This field, `externalReference` and `returnUrl` are absent from the
    /// responses to payments, refunds and other changes.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = String, required = false)]
    pub user_id: Option<UserId>,
    /// What the order's present seats and places cost, after exchanges and returns. Refunds that leave the seats do not change it.
    /// `total` stays as it was ordered. This
    /// field is present where `userId` is.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = MoneyBody, required = false)]
    pub current_total: Option<MoneyBody>,
    /// The reference that the order was placed with. Erasure removes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub external_reference: Option<String>,
    /// The latest `returnUrl` of a payment. Erasure removes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub return_url: Option<String>,
}

/// The body of `POST /orders`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct OrderInput {
    pub hold_id: HoldId,
    /// The address to send the tickets to.
    #[schema(min_length = 3, max_length = 254)]
    pub email: String,
    /// The buyer's name, for the guest list.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 200)]
    pub name: Option<String>,
    /// Your own reference for the order, such as a cart id. It need not be unique, and any buyer can choose it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 200)]
    pub external_reference: Option<String>,
    /// The ticket types. Other places get the current tier, or else the full price.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 100)]
    pub tickets: Option<Vec<TicketChoice>>,
    /// A promo code. Case and spaces are ignored.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 100)]
    pub promo_code: Option<String>,
    /// The total that the buyer saw, from `POST /holds/{id}/quote`. Required with `tickets` or `promoCode`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expected_total: Option<MoneyInput>,
    /// The text of the marketing consent, if the buyer gave it. It is stored with the time, and erased with the order.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 1_000)]
    pub marketing_consent: Option<String>,
}

/// A payment or a refund of an order.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PaymentBody {
    pub payment_id: PaymentId,
    pub status: PaymentStatus,
    pub amount: MoneyBody,
    pub at: Time,
    /// Whether this is a refund.
    pub refund: bool,
}

/// The response to `GET /orders`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OrderList {
    pub items: Vec<OrderBody>,
    pub next_cursor: Option<String>,
}

/// Orders that have changed, each in its current state.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OrderChangeList {
    pub items: Vec<OrderBody>,
    /// Send this as `cursor` to get the changes after this page, now or at any later time.
    pub cursor: String,
    /// Whether more changes are already waiting.
    pub has_more: bool,
}

/// The body of `PATCH /orders/{id}`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct OrderChange {
    /// The new address. It gets the tickets, with a new link and new entry codes.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 3, max_length = 254)]
    pub email: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 200)]
    pub name: Option<String>,
    /// Keeps the entry codes valid although the address changes. Default `false`.
    #[serde(default)]
    pub keep_codes: bool,
}

/// The body of `POST /orders/{id}/payments`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PaymentInput {
    pub method: PaymentMethod,
    /// Where the buyer goes after the provider's page, with `orderId` and `status` (`paid`, `pending` or `unpaid`) added
    /// to the query. Apart from its query, it must equal one of the `redirectUris` of the organisation's API keys.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 2000)]
    pub return_url: Option<String>,
}

/// The payment method.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(tag = "type", rename_all = "camelCase", deny_unknown_fields)]
pub enum PaymentMethod {
    /// By card.
    Card {
        /// A card token to charge immediately, if the provider supports tokens. If omitted, the buyer pays on the
        /// provider's page. The sandbox accepts `tok_ok` and `tok_declined`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        token: Option<String>,
    },
    /// By bank transfer, if the sale accepts transfers.
    Transfer {},
}

/// The response to `POST /orders/{id}/payments`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PaidBody {
    pub payment_id: PaymentId,
    pub order_id: OrderId,
    pub status: PaymentStatus,
    pub amount: MoneyBody,
    pub order: OrderBody,
}

/// The body of `POST /orders/{id}/refunds`. Send at most one of `seats`, `places` and `amount`. If all are omitted, the
/// whole order is refunded.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RefundInput {
    /// Refunds only these seats.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(min_items = 1, max_items = 1_000)]
    pub seats: Option<Vec<String>>,
    /// Refunds only this many places in an area.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub places: Option<PlacesInput>,
    /// Refunds only this amount. The buyer keeps all seats.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount: Option<MoneyInput>,
    /// Refunds the money but lets the buyer keep the seats. Default `false`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub keep_seats: Option<bool>,
    /// The reason for the refund, for accounting. May be empty.
    #[schema(max_length = 200)]
    pub reason: String,
}

/// Standing places in an area.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PlacesInput {
    pub area: String,
    pub quantity: u32,
}

/// An order after a refund.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct RefundedBody {
    #[serde(flatten)]
    pub order: OrderBody,
    /// The payment provider, or the organiser if the refund must be paid manually.
    pub paid_back_by: Payer,
}

/// The party that pays a refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum Payer {
    Provider,
    Organizer,
    /// A value that this version does not know.
    #[serde(other, skip_serializing)]
    Unknown,
}
