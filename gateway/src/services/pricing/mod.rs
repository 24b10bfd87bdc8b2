//! Ticket types and promo codes, as organisers manage them.

pub(super) mod promo_codes;
mod provisioning;
mod service;
pub(super) mod ticket_type_spec;
pub(super) mod ticket_types;

pub(crate) use service::PricingService;
