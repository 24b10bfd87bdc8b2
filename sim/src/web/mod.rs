//! HTTP in the simulation: real gateways on simulated listeners, real clients on simulated connections.
//!
//! ```text
//!   visitors ──Client──▶ HttpConnector ~~~▶ HttpListener ──▶ serve, Gateway ──▶ Recorder ──▶ GrpcCluster ~~~▶ nodes
//!       └──▶ visits: what they know                                                └──▶ history: what gateways know
//! ```
//!
//! In reading order:
//!
//! - [`net`]: listener and connector. [`recorder`]: a cluster client that records its calls.
//! - [`options`]: a run's HTTP options. [`serve`]: a gateway's process. [`provider`]: the payment provider.
//!   `adapter`: the real Stripe and Mollie adapters. `webhook_sender`: the provider's webhooks. [`webhooks`]: counts rare payment cases.
//! - [`visits`]: the recorded requests. `browser`: the real client, with recording.
//! - `visitor`, `person`, `organiser`: random buyers, scripted buyers and the organiser.
//! - [`offender`]: slow clients and request floods. `inspector`: checks that gateways catch up at the end.
//! - `raw_http`: requests that bypass the client library.
//! - [`host`]: a machine with clients on it.

mod adapter;
mod browser;
pub mod host;
mod inspector;
pub mod net;
pub mod offender;
mod organiser;
pub(crate) mod person;
pub mod provider;
pub(crate) mod raw_http;
pub mod recorder;
pub mod serve;
mod visitor;
mod webhook_sender;
pub mod webhooks;

pub use crate::options::web as options;
pub use crate::visits;
pub use crate::web_state::{Presence, Web};
