//! A typed client for Vestibule's HTTP API.
//!
//! ```text
//!   Client ──▶ one call ──▶ attempt, attempt … under one idempotency key ──▶ a gateway, or the next one
//! ```
//!
//! A [`Client`] connects to one deployment through one or more gateways, over any hyper connector: TCP, or a simulated
//! network. Every call has a deadline and a response size limit. A failed call returns an [`Error`], which
//! distinguishes error responses ([`Problem`]) from network errors.
//!
//! Calls that take an [`IdempotencyKey`] can be retried safely with that key, even from another process.
//!
//! In reading order: [`client`] sends requests; [`buyers`], [`organisers`] and [`operators`] define the calls;
//! [`types`] has their bodies. A contract test compares them with the OpenAPI document (`tests/client/contract/`).
//! `examples/buy_a_ticket.rs` shows a whole purchase; [`rush`] is the load generator.
//!
//! # Example
//!
//! Buy a seat in a sale without a queue, with the sandbox's test card:
//!
//! ```no_run
//! use vestibule_client::{Client, HoldRequest, Settings, ShowtimeId, entropy_seed};
//!
//! # async fn buy(showtime: ShowtimeId) -> Result<(), Box<dyn std::error::Error>> {
//! let client = Client::new(["http://localhost:8080"], Settings::default(), entropy_seed())?;
//! let token = client.guest().await?.access_token;
//!
//! let seats = HoldRequest::Seats { seats: vec!["Stalls-C-12".to_owned()] };
//! let hold = client.hold(&token, &showtime, &seats, &client.new_key()).await?;
//! let order = client.order(&token, &hold.hold_id, "ann@example.org", &client.new_key()).await?;
//! let payment = client.pay(&token, &order.order_id, "tok_ok", &client.new_key()).await?;
//! println!("{}: {:?}", order.order_id, payment.status);
//! # Ok(())
//! # }
//! ```

#![cfg_attr(not(test), warn(clippy::disallowed_methods, clippy::disallowed_types))]

mod base_url;
pub mod buyers;
pub mod client;
mod error;
mod live;
mod oauth;
pub mod operators;
mod organisations;
pub mod organisers;
mod path;
pub mod rush;
pub mod types;

pub use base_url::{BadUrl, BaseUrl};
pub use client::{Client, ClientStats, Connector, IdempotencyKey, Settings, entropy_seed};
pub use error::{Error, Problem};
pub use live::Updates;
pub use types::*;
