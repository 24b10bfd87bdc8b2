//! Tests of `services/queue`, through the API and the pages.

mod access_codes;
mod arrivals;
mod buyer_stage;
mod chances;
mod code_import;
mod draws;
mod entry;
mod presence;
pub(crate) mod queue_pages;
mod status;
mod waitlist;
mod waitlist_order;
