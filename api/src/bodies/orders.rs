//! Orders, payments and refunds.

use crate::bodies::seating::{PlacesBody, Seating};
use crate::money::{MoneyBody, MoneyInput};
use crate::time::Time;
use crate::words::{OrderStates, PaymentStatus, payment_status};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::OrderView;

/// The body of `POST /orders`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct OrderInput {
    pub hold_id: String,
    /// Where the tickets go.
    #[schema(min_length = 3, max_length = 254)]
    pub email: String,
    /// The buyer's name, for the list of guests.
    #[schema(min_length = 1, max_length = 200)]
    pub name: Option<String>,
}

/// An order.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OrderBody {
    pub order_id: String,
    pub hold_id: String,
    pub showtime_id: String,
    #[schema(value_type = OrderStates)]
    pub state: &'static str,
    /// Where the tickets go.
    pub email: String,
    /// The buyer's name, if it was given.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub name: Option<String>,
    #[serde(flatten)]
    pub places: PlacesBody,
    pub total: MoneyBody,
    pub placed_at: Time,
    /// An order that is not paid by then expires.
    pub pay_by: Time,
    /// Money taken, including what was refunded.
    pub captured: MoneyBody,
    /// Money that still has to go back.
    pub refund_due: MoneyBody,
    /// Money that went back.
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
    /// Whether money went back.
    pub refund: bool,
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
            email: order.email.clone(),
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

/// The answer to `GET /orders`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OrderList {
    pub items: Vec<OrderBody>,
    pub next_cursor: Option<String>,
}

/// The body of `PATCH /orders/{id}`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OrderChange {
    /// Where the tickets go from now on.
    #[schema(min_length = 3, max_length = 254)]
    pub email: Option<String>,
    #[schema(min_length = 1, max_length = 200)]
    pub name: Option<String>,
}

/// The body of `POST /orders/{id}/payments`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PaymentInput {
    pub method: PaymentMethod,
}

/// How it is paid.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(tag = "type", rename_all = "camelCase", deny_unknown_fields)]
pub enum PaymentMethod {
    /// By card.
    Card {
        /// Without it, the buyer pays on the provider's page. With it, that card is charged at once, where the provider
        /// takes tokens. The sandbox knows `tok_ok` and `tok_declined`.
        #[serde(default)]
        #[schema(nullable = false)]
        token: Option<String>,
    },
    /// By bank transfer, where the sale takes that.
    Transfer {},
}

/// The answer to `POST /orders/{id}/payments`.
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

/// The body of `POST /orders/{id}/refunds`: at most one of `seats`, `places` and `amount`; without them the whole order
/// is refunded.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RefundInput {
    /// Only these seats.
    pub seats: Option<Vec<String>>,
    /// Only so many places of an area.
    pub places: Option<PlacesInput>,
    /// Only so much money. The buyer keeps all seats.
    pub amount: Option<MoneyInput>,
    /// The money goes back, and the buyer keeps the seats all the same. Default `false`.
    pub keep_seats: Option<bool>,
    /// For the books. It may be empty.
    #[schema(max_length = 200)]
    pub reason: String,
}

/// Places in an area.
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
    /// Who sends the money: the payment provider, or, where the provider cannot, the organizer by hand.
    pub paid_back_by: Payer,
}

/// Who sends money back.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum Payer {
    Provider,
    Organizer,
}
