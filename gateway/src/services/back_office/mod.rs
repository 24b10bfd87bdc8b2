//! Order search, reports, the ledger and the cash-up.

pub(super) mod box_office;
pub(super) mod cash_up;
pub(super) mod debts;
pub(super) mod demand_report;
pub(super) mod last_names;
pub(super) mod ledger;
mod order_changes;
mod order_entries;
pub(super) mod order_list;
pub(super) mod revenue_report;
pub(super) mod sales_report;
mod service;
pub(super) mod totals;
mod unmatched_payments;

pub(crate) use service::BackOfficeService;
