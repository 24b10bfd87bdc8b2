//! The cash-up: one day at the counter.

use super::{Moment, Money, OrderLink, PageView};
use serde::Serialize;

/// One day at the counter.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct CashUpPage {
    /// The day, as in `2027-03-13`.
    pub day: String,
    pub zone: String,
    /// The sums of each clerk.
    pub by_clerk: Vec<CashUpSumRow>,
    /// The sums of all clerks.
    pub totals: Vec<CashUpSumRow>,
    /// The latest entries, newest first.
    pub rows: Vec<CashUpRow>,
    /// The number of all entries.
    pub count: u64,
    /// The entries that waived or gave away something, with its value.
    pub given_away: Vec<CashUpAdjustment>,
    /// The entries whose ticket types or promo code took something off, with that amount.
    pub reduced: Vec<CashUpAdjustment>,
    /// The waived differences that customers would have got back.
    pub retained: Vec<CashUpAdjustment>,
    /// What cash rounding added to the drawer, by currency.
    pub rounding: Vec<Money>,
    /// The hour at which the day begins. Without it, the day begins at midnight.
    pub start_hour: Option<u8>,
}

impl PageView for CashUpPage {
    fn template(&self) -> &'static str {
        "organiser/finance/cash-up.html"
    }
}

/// The sums of one payment method and currency.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CashUpSumRow {
    /// The clerk's name, if the team has the clerk.
    pub clerk: Option<String>,
    /// `cash`, `terminal`, `invoice`, `complimentary` or `none`.
    pub method: &'static str,
    /// Tickets sold, less voided ones.
    pub tickets: i64,
    /// The amounts received, paid out and left.
    pub amounts: [Money; 3],
}

/// Something that a clerk did at the counter.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CashUpRow {
    pub at: Moment,
    /// The clerk's name, if the team has the clerk.
    pub clerk: Option<String>,
    /// `sale`, `void`, `exchange`, `refund` or `reversal`.
    pub kind: &'static str,
    /// The payment method, as in [`CashUpSumRow::method`].
    pub method: &'static str,
    /// The change in the number of sold tickets.
    pub tickets: i64,
    /// The amount, positive if the organisation received or invoiced it.
    pub amount: Money,
    pub order: OrderLink,
}

/// An entry with the amount that it gave away, took off or retained.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CashUpAdjustment {
    pub entry: CashUpRow,
    pub amount: Money,
}
