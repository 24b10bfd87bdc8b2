//! Order search, reports and the ledger.

pub(super) mod box_office;
pub(super) mod demand_report;
pub(super) mod last_names;
pub(super) mod ledger;
pub(super) mod revenue_report;
pub(super) mod sales_report;
mod service;

pub(crate) use service::BackOfficeService;
