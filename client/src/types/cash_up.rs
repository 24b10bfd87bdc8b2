//! The cash-up, and refunds that are paid out at the counter.

use super::{Money, OrderId, PaymentId, ShowtimeId};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// Which cash-up to read.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct CashUpFilter {
    /// The day in the organisation's time zone, such as `2027-03-13`. Default: today.
    pub day: Option<String>,
    /// The page size. Default: all entries. Files are never paged.
    pub limit: Option<u32>,
    /// The cursor from the previous page.
    pub cursor: Option<String>,
    /// The hour at which the day begins and ends. The default is midnight.
    pub start_hour: Option<u8>,
}

/// One day at an organisation's counter.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct CashUp {
    /// The day.
    pub day: String,
    /// The organisation's time zone.
    pub time_zone: String,
    /// The sums for each clerk, payment method and currency, followed by those of all clerks.
    pub sums: Vec<CashUpSum>,
    /// The entries, oldest first.
    pub items: Vec<CashUpEntry>,
    /// The cursor of the next page, if there is one.
    pub next_cursor: Option<String>,
}

/// The sums of one payment method and currency.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct CashUpSum {
    /// The clerk. `None` for the sum of all clerks.
    pub clerk_id: Option<String>,
    /// The name of the member or API key. `None` if the team does not have this clerk.
    pub clerk_name: Option<String>,
    /// `cash`, `terminal`, `invoice`, `complimentary` or `none` (exchanges without a payment).
    pub method: String,
    /// Tickets sold, less voided ones.
    pub tickets: i64,
    /// The amount taken or invoiced.
    pub received: Money,
    /// The amount paid out or voided.
    pub paid_out: Money,
    /// The difference.
    pub net: Money,
    /// The value that was waived or given away. Older gateways omit this and the following fields.
    pub given_away: Option<Money>,
    /// The amount that cash rounding added to the drawer.
    pub rounding: Option<Money>,
    /// The waived difference that the customer would have got back.
    pub retained: Option<Money>,
    /// The part of `given_away` that ticket types and promo codes took off.
    pub reduced: Option<Money>,
}

/// Something that a clerk did at the counter.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct CashUpEntry {
    /// The time.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// The clerk.
    pub clerk_id: String,
    /// `sale`, `void`, `exchange`, `refund` or `reversal`.
    pub kind: String,
    /// The payment method, as in [`CashUpSum::method`].
    pub method: String,
    /// The amount, which is positive if the organisation received or invoiced it.
    pub amount: Money,
    /// The change in the number of sold tickets.
    pub tickets: i64,
    /// The order.
    pub order_id: OrderId,
    /// The order's showtime.
    pub showtime_id: ShowtimeId,
    /// The id of its payment or refund.
    pub payment_id: PaymentId,
    /// The value that was waived or given away. Older gateways omit this and the following fields.
    pub given_away: Option<Money>,
    /// The amount that cash rounding added to the drawer.
    pub rounding: Option<Money>,
    /// The waived difference that the customer would have got back.
    pub retained: Option<Money>,
    /// The part of `given_away` that ticket types and promo codes took off.
    pub reduced: Option<Money>,
}

/// A refund that a clerk has paid out.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct CounterRefund {
    /// The amount.
    pub amount: Money,
    /// How it was paid out.
    pub method: CounterRefundMethod,
    /// The organisation's own reference.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
}

impl CounterRefund {
    /// A refund without a reference.
    pub fn new(amount: Money, method: CounterRefundMethod) -> Self {
        Self { amount, method, reference: None }
    }
}

/// How a refund is paid out at the counter.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum CounterRefundMethod {
    /// In cash.
    Cash,
    /// Through the card terminal.
    Terminal,
}
