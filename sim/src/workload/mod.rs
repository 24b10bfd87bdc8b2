//! The workload: simulated users that call the real cluster client.
//!
//! To add a task, use a [`Client`], which records every call and retries it with the same id while the outcome is
//! unknown. Start the task in `gateway.rs`. For an HTTP task, use a `Browser` and start it in `web/host.rs`. Stop when
//! the stage is [`Stage::Closing`]. Take all randomness from a `Dice` with a unique name, so that the rest of the run
//! stays the same. A sweep must cover every engine command. List an HTTP client's allowed refusals in
//! `checkers/contract.rs`.

mod accounts;
mod buyers;
mod cancellation;
mod catalogue_changes;
mod client;
mod closing;
mod counter;
mod crowd;
mod emails;
mod large_sales;
mod organiser;
mod passes;
mod presale;
mod pricing;
mod retention;
mod setup;
mod shop;
mod tour;
mod transfers;

pub use crate::options::market::{Market, Opening};
pub use accounts::keep_accounts;
pub use buyers::buy;
pub use catalogue_changes::keep_catalogue;
pub use client::Client;
pub use closing::close;
pub(crate) use counter::run_counter;
pub use emails::correspond;
pub(crate) use large_sales::announce_large_sales;
pub use organiser::organise;
pub(crate) use pricing::manage_prices;
pub use retention::{bound, relay};
pub use setup::ORGANISATION;
#[cfg(test)]
pub(crate) use setup::prices;
pub use shop::{SaleCatalogue, Shop, Stage};
pub(crate) use tour::{sell_tour, sell_tours_with_tout};
