//! A typed client of Vestibule's HTTP API.
//!
//! ```text
//!   Client ──▶ one call ──▶ attempt, attempt … under one idempotency key ──▶ a gateway, or the next one
//! ```
//!
//! A [`Client`] talks to one deployment through one or more gateways, over any connector that hyper knows: TCP, or a
//! simulated network. Every call has a deadline, and every response a longest length. A failed call gives an [`Error`],
//! which tells the server's refusals ([`Problem`]) from network errors.
//!
//! Calls that take an [`IdempotencyKey`] can be repeated with it safely, even from another process.
//!
//! In reading order: [`client`] sends a call; [`buyers`], [`organisers`] and [`operators`] are the calls; [`types`] are
//! their bodies. A test compares all of them with the OpenAPI document (`tests/client/contract/`).
//! `examples/buy_a_ticket.rs` shows a whole purchase; [`rush`] is the load generator.

#![cfg_attr(not(test), warn(clippy::disallowed_methods, clippy::disallowed_types))]

mod base_url;
mod compat;
pub mod buyers;
pub mod client;
mod error;
pub mod operators;
pub mod organisers;
mod path;
pub mod rush;
pub mod types;

pub use base_url::{BadUrl, BaseUrl};
pub use client::{Client, Connector, ClientStats, IdempotencyKey, Settings, entropy_seed};
pub use error::{Error, Problem};
pub use types::*;

#[doc(hidden)]
pub use crate::compat::root::*;
