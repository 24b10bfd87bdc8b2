//! Tax settings, receipts, credit notes and invoices. The engine issues and numbers the documents.

mod invoices;
pub(super) mod journal;
mod party;
mod pdf;
mod service;
pub(super) mod tax_settings;

pub(crate) use service::ReceiptService;
