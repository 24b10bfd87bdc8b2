//! Payment providers behind one interface. This crate depends on neither the gateway's HTTP layer nor the cluster.
//!
//! ```text
//! begin ──▶ Away ── buyer pays ────▶ webhook ──▶ status ──▶ Paid ──▶ refund ──▶ webhook ──▶ returns
//! begin ──▶ Away ── buyer leaves ──▶ cancel
//! begin ──▶ Over    (card charged or declined synchronously)
//! ```
//!
//! [`Provider`] is the interface, and [`Accounts`] maps each organisation to its provider.
//!
//! | Module | Contents |
//! |---|---|
//! | [`stripe`], [`mollie`] | the two hosted providers |
//! | [`sandbox`] | a test provider that moves no money and can simulate failures |
//! | [`direct`] | providers that charge a card synchronously |
//! | [`settings`] | the configuration file with accounts and API keys |
//! | [`bank`] | bank transfers: references, QR codes, statements and payout reports |
//!
//! The providers share `api_client` (requests and retries), `rate_limit` and `amounts` (formatting).

#![warn(clippy::disallowed_methods)]

mod accounts;
mod amounts;
mod api_client;
pub mod bank;
pub mod direct;
mod fingerprint;
pub mod mollie;
mod movement;
mod provider;
mod rate_limit;
pub mod sandbox;
pub mod settings;
pub mod stripe;

pub use accounts::{Account, Accounts};
pub use amounts::decimal;
pub use api_client::{Reply, Transport};
pub use fingerprint::CardFingerprint;
pub use movement::{Cause, ListedReturn, Movements, Return, ReturnState, TakenPayment};
pub use provider::*;
