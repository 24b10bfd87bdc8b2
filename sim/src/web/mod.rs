//! HTTP in the simulation: real gateways on simulated listeners, real clients on simulated connections.
//!
//! ```text
//!   visitors ──Client──▶ HttpConnector ~~~▶ HttpListener ──▶ serve, Gateway ──▶ Recorder ──▶ GrpcCluster ~~~▶ nodes
//!       └──▶ visits: what they know                                                └──▶ history: what gateways know
//! ```
//!
//! In reading order:
//!
//! - [`net`]: listener and connector. [`recorder`]: a cluster client that notes its calls.
//! - [`options`]: what a seed decides about HTTP. [`serve`]: a gateway's process. [`provider`]: the payment provider.
//!   `notices`: what it sends by itself. [`webhooks`]: counts rare cases of payments.
//! - [`visits`]: what clients know. `browser`: the real client, which notes its calls. `visitor`, `person`,
//!   `promoter`: buyers without and with a name, and the organiser. [`offender`]: slow clients, and too many. `inspector`: checks that gateways catch up at
//!   the end.
//! - `by_hand`: requests that do not go through the client.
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
