//! Events, venues and their public profiles.

mod branding;
mod browse;
pub(super) mod events;
pub(super) mod listed_prices;
pub(super) mod payee;
pub(super) mod profiles;
mod service;
pub(super) mod venues;

pub(crate) use service::CatalogueService;
