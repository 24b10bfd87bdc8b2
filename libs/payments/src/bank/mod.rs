//! Bank transfers, and the files that banks and providers hand out.
//!
//! [`reference`](mod@reference): what a buyer writes on a transfer. [`payee`]: the house's account, and the code that banking
//! apps scan. [`statement`]: what has arrived in that account. [`payout`]: what a provider has paid out, against our ledger.

pub mod payee;
pub mod payout;
pub mod reference;
pub mod statement;
mod table;
