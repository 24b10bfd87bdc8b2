//! The HTTP edge of Vestibule: the public contract on one side, a [`Cluster`](vestibule_cluster::Cluster) on the
//! other.
//!
//! A gateway has no state that matters: any number of them run side by side, and any of them may die. What it caches
//! (layouts, seats, public status, keys) is read from the cluster again when it is needed.
//!
//! ```text
//!                   ┌▶ routes ─┐
//!   request ─▶ front ─▶ pages ──┼─▶ desk ─▶ ClusterCalls ─▶ leaders     commands, and queries that decide
//!                   └▶ live ───┴─────┴───▶ mirror ◀─────── any replica  cached reads, and changes as they happen
//! ```
//!
//! [`Gateway`], [`GatewayConfig`] and [`serve`] are all that the outside uses. The JSON itself stands in `vestibule-api`,
//! `vestibule-web` renders the pages, `vestibule-payments` has those who take money, and `vestibule-notifications` makes passes and mails.
//!
//! The modules, from the ground up. Each uses only those before it, and none before `http` knows HTTP; a test checks both.
//!
//! ```text
#![doc = include_str!("layers.txt")]
//! ```

#![warn(clippy::disallowed_methods, clippy::disallowed_types)]

mod services;
mod compat;
pub mod drand;
mod server;
mod common;
mod http;
mod live;
mod cache;
mod pages;
mod presence;
mod routes;
mod tokens;

pub use server::{Gateway, GatewayError, OldKeys, OrganizerToken, route_permissions, rights, serve};
pub use common::config::{GatewayConfig, HeavyWork};
pub use routes::openapi;
// Release ccc2cee exported `Right` and `Who` in a module named `rights`, too.
pub use vestibule_api::rights::{self, RoutePermission, Right, Scope, Scopes, Who};
pub use vestibule_notifications::{Mailbox, PrivateHostAllowlist};
pub use vestibule_payments::direct::{Charge, ChargeError, NoPayments, PaymentProvider, Refund, RefundError, Sandbox};

#[doc(hidden)]
pub use crate::compat::root::*;
