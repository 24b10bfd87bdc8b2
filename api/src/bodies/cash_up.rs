//! The cash-up, and refunds that are paid out at the counter.

use crate::money::{MoneyBody, MoneyInput};
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::{CounterEntry, CounterEntryKind, CounterMethod, Money, Tender, UserId};

/// The response to `GET /cash-up`.
#[derive(Debug, Default, Serialize, ToSchema)]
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
}

/// The sums of one payment method and currency.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct CashUpSumBody {
    /// `null` for the sum of all clerks.
    pub clerk_id: Option<String>,
    /// The name of the member or API key. `null` if the team does not have this clerk.
    pub clerk_name: Option<String>,
    /// `cash`, `terminal`, `invoice`, `complimentary` or `none` (exchanges without a payment).
    pub method: &'static str,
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

impl CashUpSumBody {
    /// Describes the amounts received, paid out and left.
    pub fn new(
        clerk: Option<UserId>,
        clerk_name: Option<String>,
        method: CounterMethod,
        tickets: i64,
        amounts: [Money; 3],
    ) -> Self {
        let [received, paid_out, net] = amounts.map(MoneyBody::from);
        let clerk_id = clerk.map(|id| id.to_string());
        let method = method_name(method);
        let [given_away, reduced, rounding, retained] = [Money::zero(amounts[0].currency); 4].map(MoneyBody::from);
        Self { clerk_id, clerk_name, method, tickets, received, paid_out, net, given_away, reduced, rounding, retained }
    }
}

/// Something that a clerk did at the counter.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct CashUpEntryBody {
    pub at: Time,
    pub clerk_id: String,
    /// `sale`, `void`, `exchange`, `refund` or `reversal` (of a payout that was recorded by mistake). A `sale` or `void`
    /// without tickets is for the payment of a reservation.
    pub kind: &'static str,
    /// The payment method, as in the sums.
    pub method: &'static str,
    /// The amount, which is positive if the organisation received or invoiced it.
    pub amount: MoneyBody,
    /// The change in the number of sold tickets.
    pub tickets: i64,
    pub order_id: String,
    pub showtime_id: String,
    pub payment_id: String,
    /// The value that was waived or given away, including `reduced`.
    pub given_away: MoneyBody,
    /// What ticket types and promo codes took off the prices that everybody pays.
    pub reduced: MoneyBody,
    /// What cash rounding added to the drawer. The other amounts are exact.
    pub rounding: MoneyBody,
    /// The waived difference that the customer would have got back.
    pub retained: MoneyBody,
}

impl From<&CounterEntry> for CashUpEntryBody {
    fn from(entry: &CounterEntry) -> Self {
        Self {
            at: Time(entry.at),
            clerk_id: entry.clerk.to_string(),
            kind: kind_name(entry.kind),
            method: method_name(entry.method),
            amount: entry.amount.into(),
            tickets: entry.tickets.into(),
            order_id: entry.order.to_string(),
            showtime_id: entry.showtime.to_string(),
            payment_id: entry.payment.to_string(),
            given_away: Money::zero(entry.amount.currency).into(),
            reduced: Money::zero(entry.amount.currency).into(),
            retained: Money::zero(entry.amount.currency).into(),
            rounding: Money::zero(entry.amount.currency).into(),
        }
    }
}

/// An entry's kind, as named in the API and in translation keys.
pub const fn kind_name(kind: CounterEntryKind) -> &'static str {
    match kind {
        CounterEntryKind::Sale => "sale",
        CounterEntryKind::Void => "void",
        CounterEntryKind::Exchange => "exchange",
        CounterEntryKind::Refund => "refund",
        CounterEntryKind::Reversal => "reversal",
    }
}

/// An entry's payment method, as named in the API and in translation keys.
pub const fn method_name(method: CounterMethod) -> &'static str {
    match method {
        CounterMethod::Tender(Tender::Cash) => "cash",
        CounterMethod::Tender(Tender::Terminal) => "terminal",
        CounterMethod::Invoice => "invoice",
        CounterMethod::Complimentary => "complimentary",
        CounterMethod::NoPayment => "none",
    }
}

/// The body of `POST /orders/{id}/counter-refunds`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CounterRefundInput {
    pub amount: MoneyInput,
    pub method: CounterRefundMethod,
    /// The organisation's own reference.
    #[schema(max_length = 200)]
    pub reference: Option<String>,
}

/// How a refund is paid out at the counter.
#[derive(Debug, Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum CounterRefundMethod {
    Cash,
    Terminal,
}

impl From<CounterRefundMethod> for Tender {
    fn from(method: CounterRefundMethod) -> Self {
        match method {
            CounterRefundMethod::Cash => Self::Cash,
            CounterRefundMethod::Terminal => Self::Terminal,
        }
    }
}
