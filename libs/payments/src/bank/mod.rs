//! Bank transfers, bank statements and payout reconciliation.
//!
//! - [`reference`](mod@reference): the payment reference that a buyer enters on a transfer.
//! - [`payee`]: the organisation's bank account, and the QR code for banking apps.
//! - [`statement`]: parses bank statements.
//! - [`payout`]: reconciles a provider's payout report with the ledger.
//! - [`line_report`]: what became of each line of such a file.

mod error;
pub mod line_report;
pub mod payee;
pub mod payout;
pub mod reference;
pub mod statement;
mod table;
