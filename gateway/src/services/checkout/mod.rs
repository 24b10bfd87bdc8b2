//! Holds, orders and tickets.

mod code_reads;
pub(super) mod holds;
pub(super) mod order_documents;
mod order_email;
pub(super) mod orders;
pub(super) mod pass_keys;
pub(super) mod place_order;
mod quotes;
mod return_urls;
mod service;
mod ticket_links;

pub(crate) use service::CheckoutService;
