//! Bank transfers, manual transactions and bank statements.

pub(super) mod bank_statements;
mod booking_lock;
pub(super) mod credit_store;
mod later_debits;
pub(super) mod line_bookings;
pub(super) mod line_reversals;
pub(super) mod payer_memo;
mod service;
pub(super) mod statement_mapping;
pub(super) mod statement_matching;
pub(super) mod transfers;
pub(super) mod unmatched_credits;

pub(crate) use service::BankTransferService;
