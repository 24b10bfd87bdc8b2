//! All who take money, behind one interface. This crate knows neither the gateway's HTTP nor the cluster.
//!
//! ```text
//!   begin ──▶ Away ── the buyer pays ──▶ notice ──▶ status ──▶ Paid ──▶ refund ──▶ notice ──▶ returns
//!     └─────▶ Over       └── leaves ───▶ cancel
//! ```
//!
//! [`Provider`] is the interface, and [`Accounts`] says which provider takes the money of which house.
//!
//! | Module | What it is |
//! |---|---|
//! | [`stripe`], [`mollie`] | the two services |
//! | [`sandbox`] | a provider that moves no money, and misbehaves on request |
//! | [`direct`] | providers that charge a card at once |
//! | [`settings`] | the file with accounts and their keys |
//! | [`bank`] | transfers: references, payment codes, statements, and the payout lists of providers |
//!
//! Below the services: `wire` sends and repeats calls, `pace` keeps their limits, `amounts` writes money.

#![warn(clippy::disallowed_methods)]

mod accounts;
mod compat;
mod amounts;
pub mod bank;
pub mod direct;
pub mod mollie;
mod rate_limit;
mod provider;
pub mod sandbox;
pub mod settings;
pub mod stripe;
mod api_client;

pub use accounts::{Account, Accounts};
pub use provider::*;
pub use api_client::{Reply, Transport};
