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

#![cfg_attr(not(test), warn(clippy::disallowed_methods, clippy::disallowed_types))]

mod base_url;
pub mod buyers;
pub mod client;
mod compat;
mod error;
pub mod operators;
pub mod organisers;
mod path;
pub mod rush;
pub mod types;

pub use base_url::{BadUrl, BaseUrl};
pub use client::{Client, ClientStats, Connector, IdempotencyKey, Settings, entropy_seed};
pub use error::{Error, Problem};
pub use types::*;

#[doc(hidden)]
pub use crate::compat::root::*;
