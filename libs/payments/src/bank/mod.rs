//! Bank transfers, bank statements and payout reconciliation.
//!
//! - [`reference`](mod@reference): the payment reference that a buyer enters on a transfer.
//! - [`payee`]: the organisation's bank account, and the QR code for banking apps.
//! - [`statement`]: parses bank statements.
//! - [`payout`]: reconciles a provider's payout report with the ledger.

mod error;
pub mod payee;
pub mod payout;
pub mod reference;
pub mod statement;
mod table;
