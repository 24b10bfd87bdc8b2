//! Payments, refunds, disputes and bank transfers. `docs/engine/payments.md` has the rules.

pub(crate) mod begin_payment;
pub(crate) mod due_refunds;
pub(crate) mod history;
mod note_transaction;
mod open_transaction;
pub(crate) mod poll_queues;
mod queries;
mod record_payment;
mod record_refund;
pub(crate) mod refund_once;
mod refund_order;
mod reverse_entry;
pub(crate) mod transactions;
mod transfer_deadlines;
pub(crate) mod transfers;
