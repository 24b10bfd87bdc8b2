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
//!   `notices`: the provider's webhooks. [`webhooks`]: counts rare payment cases.
//! - [`visits`]: the recorded requests. `browser`: the real client, with recording.
//! - `visitor`, `person`, `promoter`: random buyers, scripted buyers and the organiser.
//! - [`offender`]: slow clients and request floods. `inspector`: checks that gateways catch up at the end.
//! - `by_hand`: requests that bypass the client library.
//! - [`host`]: a machine with clients on it.

mod browser;
mod by_hand;
pub mod host;
mod inspector;
pub mod net;
mod notices;
pub mod offender;
pub(crate) mod person;
mod promoter;
pub mod provider;
pub mod recorder;
pub mod serve;
mod visitor;
pub mod webhooks;

pub use crate::options::web as options;
pub use crate::visits;
pub use crate::web_state::{Presence, Web};
