//! Bank transfers, manual transactions and bank statements.

pub(super) mod bank_statements;
mod service;
pub(super) mod transfers;

pub(crate) use service::BankTransferService;
