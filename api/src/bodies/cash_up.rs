//! The cash-up, and refunds that are paid out at the counter.

use crate::ids::{OrderId, PaymentId, ShowtimeId};
use crate::money::{MoneyBody, MoneyInput};
use crate::serde_helpers::clearable;
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The response to `GET /cash-up`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct CashUpBody {
    #[schema(format = Date)]
    pub day: String,
    /// The organisation's time zone.
    pub time_zone: String,
    /// The sums for each clerk, payment method and currency, followed by those of all clerks.
    pub sums: Vec<CashUpSumBody>,
    /// The entries, oldest first.
    pub items: Vec<CashUpEntryBody>,
    /// Present if the request has `limit`, and `null` on the last page.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(ignore)]
    pub next_cursor: Option<Option<String>>,
}

/// The sums of one payment method and currency.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct CashUpSumBody {
    /// `null` for the sum of all clerks.
    pub clerk_id: Option<String>,
    /// The name of the member or API key. `null` if the team does not have this clerk.
    pub clerk_name: Option<String>,
    /// `cash`, `terminal`, `invoice`, `complimentary` or `none` (exchanges without a payment).
    pub method: String,
    /// Tickets sold, less voided ones.
    pub tickets: i64,
    /// The amount taken or invoiced.
    pub received: MoneyBody,
    /// The amount paid out or voided.
    pub paid_out: MoneyBody,
    pub net: MoneyBody,
    /// The value that was waived or given away, including `reduced`.
    pub given_away: MoneyBody,
    /// What ticket types and promo codes took off the prices that everybody pays.
    pub reduced: MoneyBody,
    /// What cash rounding added to the drawer. The other amounts are exact.
    pub rounding: MoneyBody,
    /// The waived difference that the customer would have got back.
    pub retained: MoneyBody,
}

/// Something that a clerk did at the counter.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct CashUpEntryBody {
    pub at: Time,
    pub clerk_id: String,
    /// `sale`, `void`, `exchange`, `refund` or `reversal` (of a payout that was recorded by mistake). A `sale` or `void`
    /// without tickets is for the payment of a reservation.
    pub kind: String,
    /// The payment method, as in the sums.
    pub method: String,
    /// The amount, which is positive if the organisation received or invoiced it.
    pub amount: MoneyBody,
    /// The change in the number of sold tickets.
    pub tickets: i64,
    pub order_id: OrderId,
    pub showtime_id: ShowtimeId,
    pub payment_id: PaymentId,
    /// The value that was waived or given away, including `reduced`.
    pub given_away: MoneyBody,
    /// What ticket types and promo codes took off the prices that everybody pays.
    pub reduced: MoneyBody,
    /// What cash rounding added to the drawer. The other amounts are exact.
    pub rounding: MoneyBody,
    /// The waived difference that the customer would have got back.
    pub retained: MoneyBody,
}

/// The body of `POST /orders/{id}/counter-refunds`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CounterRefundInput {
    pub amount: MoneyInput,
    pub method: CounterRefundMethod,
    /// The organisation's own reference.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200)]
    pub reference: Option<String>,
}

/// How a refund is paid out at the counter.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum CounterRefundMethod {
    Cash,
    Terminal,
}
