//! Finance pages: the `ledger` and accounts, bank `statement` imports, unmatched `credits`, `payout` reconciliation,
//! the `cash_up`, and manual `booking` on orders.

pub(crate) mod booking;
pub(crate) mod cash_up;
pub(crate) mod corrections;
mod credit_rows;
pub(crate) mod credits;
pub(crate) mod ledger;
pub(crate) mod payout;
pub(crate) mod statement;
pub(crate) mod statement_lines;
