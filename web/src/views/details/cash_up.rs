//! The cash-up, and what the counter and ticket types add to an order and to the sales report.

use crate::views::{Moment, Money};
use serde::Serialize;
use std::collections::BTreeMap;

/// One day at the counter.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct CashUpPage {
    /// The day, as in `2027-03-13`.
    pub day: String,
    /// The organisation's time zone.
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
    pub given_away: Vec<(CashUpRow, Money)>,
    /// The entries whose ticket types or promo code took something off, with that amount.
    pub reduced: Vec<(CashUpRow, Money)>,
    /// The waived differences that customers would have got back.
    pub retained: Vec<(CashUpRow, Money)>,
    /// What cash rounding added to the drawer, by currency.
    pub rounding: Vec<Money>,
    /// The hour at which the day begins. Without it, the day begins at midnight.
    pub start_hour: Option<u8>,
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
    /// The time.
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
    /// The order's id and number.
    pub order: (String, String),
}

/// How an order was sold.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OrderSaleDetails {
    /// The sale, exchanges and void at the counter, oldest first.
    pub entries: Vec<CashUpRow>,
    /// The reason for complimentary tickets.
    pub reason: String,
    /// The promo code that the order was placed with.
    pub promo_code: Option<String>,
    /// The number of valid tickets of each type other than the full price.
    pub ticket_types: Vec<(String, u64)>,
    /// The number of tickets of each type, by seat id or standing area. The full price has an empty name.
    pub place_types: BTreeMap<String, BTreeMap<String, u64>>,
    /// The line id, price and state of each ticket. Empty if the tickets of each standing area are alike.
    pub single_tickets: Vec<(u32, Money, crate::views::PassRow)>,
    /// Whether to show only the pro forma invoice, if the order awaits a bank transfer.
    pub shows_pro_forma: bool,
    /// The places that were given up in exchanges.
    pub exchanged: Vec<String>,
    /// Whether a clerk may pay out the refund that is due.
    pub is_payable_at_counter: bool,
}

/// The tables of the sales report that only some showtimes have.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct BreakdownTables {
    /// By ticket type and price band. The full price has an empty name.
    pub types: Vec<BreakdownRow>,
    /// By promo code.
    pub codes: Vec<BreakdownRow>,
    /// The rows `online` and `counter`.
    pub outlets: Vec<BreakdownRow>,
    /// Each tax rate in percent, as in `8.875`, with the net amount, the tax and the gross amount.
    pub taxes: Vec<(String, [Money; 3])>,
}

/// Sold tickets with something in common.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BreakdownRow {
    /// What they have in common.
    pub name: String,
    /// Their price band, if they share one.
    pub band: Option<String>,
    /// Their number.
    pub quantity: u64,
    /// The sum of their discounts.
    pub discount: Money,
    /// The sum of their prices.
    pub revenue: Money,
}
