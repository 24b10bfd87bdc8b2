//! Vestibule's HTTP gateway: serves the public API and pages on top of a [`Cluster`](vestibule_cluster::Cluster).
//!
//! Gateways are stateless: any number can run side by side, and any of them may crash. Cached data (layouts, seats,
//! public status, keys) is reloaded from the cluster on demand.
//!
//! ```text
//!                     ┌▶ routes ─┐
//!   request ─▶ server ┼▶ pages ──┼─▶ services ─▶ ClusterCalls ─▶ leaders   commands and consistent queries
//!                     └▶ live ───┴──────┴──────▶ cache ◀─── any replica    cached reads and live changes
//! ```
//!
//! The entry points are [`Gateway`], [`GatewayConfig`] and [`serve`]. `vestibule-api` defines the JSON, `vestibule-web`
//! renders pages, `vestibule-payments` has the payment providers, and `vestibule-notifications` builds passes and
//! emails.
//!
//! The modules are listed lowest layer first. Each uses only earlier ones, and none before `http` depends on HTTP; a
//! test checks both rules.
//!
//! ```text
#![doc = include_str!("layers.txt")]
//! ```

#![warn(clippy::disallowed_methods, clippy::disallowed_types)]

mod cache;
mod common;
pub mod drand;
mod guard;
mod http;
mod live;
mod pages;
mod presence;
mod routes;
mod server;
mod services;
mod tokens;

pub use common::config::{GatewayConfig, HeavyWork};
pub use common::node_control::NodeControl;
pub use routes::openapi;
pub use server::{Gateway, GatewayError, OldKeys, OrganizerToken, SuspendedKeys, rights, route_permissions, serve};
pub use services::{InvitationKey, ReconcileAction, ReconciledItem, Reconciliation};
pub use vestibule_api::rights::{self, Right, RoutePermission, Scope, Scopes, Who};
pub use vestibule_notifications::{Mailbox, PrivateHostAllowlist};
pub use vestibule_payments::direct::{Charge, ChargeError, NoPayments, PaymentProvider, Refund, RefundError, Sandbox};
