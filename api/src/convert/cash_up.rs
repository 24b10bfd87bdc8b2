//! Conversions for [`bodies::cash_up`](crate::bodies::cash_up).

use crate::bodies::cash_up::{CashUpEntryBody, CashUpSumBody, CounterRefundMethod};
use crate::money::MoneyBody;
use crate::time::Time;
use vestibule_engine::{CounterEntry, CounterEntryKind, CounterMethod, Money, Tender, UserId};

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
        let method = method_name(method).to_owned();
        let [given_away, reduced, rounding, retained] = [Money::zero(amounts[0].currency); 4].map(MoneyBody::from);
        Self { clerk_id, clerk_name, method, tickets, received, paid_out, net, given_away, reduced, rounding, retained }
    }
}

impl From<&CounterEntry> for CashUpEntryBody {
    fn from(entry: &CounterEntry) -> Self {
        Self {
            at: Time::from(entry.at),
            clerk_id: entry.clerk.to_string(),
            kind: kind_name(entry.kind).to_owned(),
            method: method_name(entry.method).to_owned(),
            amount: entry.amount.into(),
            tickets: entry.tickets.into(),
            order_id: entry.order.into(),
            showtime_id: entry.showtime.into(),
            payment_id: entry.payment.into(),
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

impl From<CounterRefundMethod> for Tender {
    fn from(method: CounterRefundMethod) -> Self {
        match method {
            CounterRefundMethod::Cash => Self::Cash,
            CounterRefundMethod::Terminal => Self::Terminal,
        }
    }
}
