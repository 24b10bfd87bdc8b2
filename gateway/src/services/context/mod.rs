//! Settings, caches and lookups that every service needs.

pub(super) mod buyer_state_cache;
pub(super) mod calendar;
pub(super) mod credits;
pub(super) mod documents;
mod due_groups;
mod groups_cache;
pub(super) mod jobs;
pub(super) mod order_prices;
pub(super) mod orders;
mod organisations;
mod service;
pub(super) mod settings;
pub(super) mod settings_notes;
mod showtime_settings;
mod showtimes;
pub(super) mod signal_keys;
pub(super) mod tax_terms;
mod ticket_keys;
pub(super) mod user_orders;
pub(super) mod waitlist_entries;
pub(super) mod write_result;

pub(crate) use service::Context;
