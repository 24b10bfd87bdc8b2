//! Orders, payments and refunds.

use crate::bodies::seating::{PlacesBody, Seating};
use crate::money::{MoneyBody, MoneyInput};
use crate::time::Time;
use crate::words::{OrderStates, PaymentStatus, payment_status};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::OrderView;

/// An order.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OrderBody {
    pub order_id: String,
    pub hold_id: String,
    pub showtime_id: String,
    #[schema(value_type = OrderStates)]
    pub state: &'static str,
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
}

/// A payment or a refund of an order.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PaymentBody {
    pub payment_id: String,
    #[schema(value_type = PaymentStatus)]
    pub status: &'static str,
    pub amount: MoneyBody,
    pub at: Time,
    /// Whether this is a refund.
    pub refund: bool,
}

/// An order's email address. It is empty for a counter sale without one, which the engine stores like an erased one.
pub fn contact_email(order: &OrderView) -> &str {
    if order.user.is_counter_customer() && order.email == vestibule_engine::ERASED_ADDRESS { "" } else { &order.email }
}

impl OrderBody {
    pub fn new(order: &OrderView, name: Option<&str>, seating: Seating<'_>) -> Self {
        let payments = order.payments.iter().map(|payment| PaymentBody {
            payment_id: payment.payment.to_string(),
            status: payment_status(payment.outcome),
            amount: payment.amount.into(),
            at: Time(payment.at),
            refund: payment.refund,
        });
        Self {
            order_id: order.order.to_string(),
            hold_id: order.hold.to_string(),
            showtime_id: order.showtime.to_string(),
            state: order.state.as_str(),
            email: contact_email(order).to_owned(),
            name: name.map(str::to_owned),
            places: PlacesBody::new(&order.places, seating),
            total: order.total.into(),
            placed_at: Time(order.placed_at),
            pay_by: Time(order.pay_by),
            captured: order.captured.into(),
            refund_due: order.refund_due.into(),
            refunded: order.refunded.into(),
            payments: payments.collect(),
        }
    }
}

/// The response to `GET /orders`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OrderList {
    pub items: Vec<OrderBody>,
    pub next_cursor: Option<String>,
}

/// The body of `PATCH /orders/{id}`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct OrderChange {
    /// The new address. It gets the tickets, with a new link and new entry codes.
    #[schema(min_length = 3, max_length = 254)]
    pub email: Option<String>,
    #[schema(min_length = 1, max_length = 200)]
    pub name: Option<String>,
    /// Keeps the entry codes valid although the address changes. Default `false`.
    #[serde(default)]
    pub keep_codes: bool,
}

/// The payment method.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(tag = "type", rename_all = "camelCase", deny_unknown_fields)]
pub enum PaymentMethod {
    /// By card.
    Card {
        /// A card token to charge immediately, if the provider supports tokens. If omitted, the buyer pays on the
        /// provider's page. The sandbox accepts `tok_ok` and `tok_declined`.
        #[serde(default)]
        #[schema(nullable = false)]
        token: Option<String>,
    },
    /// By bank transfer, if the sale accepts transfers.
    Transfer {},
}

/// The response to `POST /orders/{id}/payments`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PaidBody {
    pub payment_id: String,
    pub order_id: String,
    #[schema(value_type = PaymentStatus)]
    pub status: &'static str,
    pub amount: MoneyBody,
    pub order: OrderBody,
}

/// The body of `POST /orders/{id}/refunds`. Send at most one of `seats`, `places` and `amount`. If all are omitted, the
/// whole order is refunded.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RefundInput {
    /// Refunds only these seats.
    #[schema(min_items = 1, max_items = 1_000)]
    pub seats: Option<Vec<String>>,
    /// Refunds only this many places in an area.
    pub places: Option<PlacesInput>,
    /// Refunds only this amount. The buyer keeps all seats.
    pub amount: Option<MoneyInput>,
    /// Refunds the money but lets the buyer keep the seats. Default `false`.
    pub keep_seats: Option<bool>,
    /// The reason for the refund, for accounting. May be empty.
    #[schema(max_length = 200)]
    pub reason: String,
}

/// Standing places in an area.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PlacesInput {
    pub area: String,
    pub quantity: u32,
}

/// An order after a refund.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct RefundedBody {
    #[serde(flatten)]
    pub order: OrderBody,
    /// The payment provider, or the organiser if the refund must be paid manually.
    pub paid_back_by: Payer,
}

/// The party that pays a refund.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum Payer {
    Provider,
    Organizer,
}
