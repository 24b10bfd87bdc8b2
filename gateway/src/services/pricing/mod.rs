//! Ticket types and promo codes, as organisers manage them.

mod promo_codes;
mod provisioning;
mod service;
pub(super) mod ticket_type_spec;
mod ticket_types;

pub(crate) use service::PricingService;
