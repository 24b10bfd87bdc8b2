//! The front door: connections, what every request passes, and the [`Gateway`] that puts all floors together.
//!
//! `head`, `request_id`, `slots` with `reserve`, `limits`, `shown`: what is checked of every request. `cors`, `protect`: the
//! headers of every answer. `edge`: does all that, and writes problems and metrics.
//! `at_once`: answers the status of a line. `router`: the faces behind the edge. `gateway`: the handle of the process,
//! with `crowds`. `connection`: accepts connections,
//! bounds what each may cost, and closes them without losing a response.

mod fast_path;
mod connection;
mod cors;
mod traffic_settings;
mod edge;
mod gateway;
mod header_limits;
mod rate_limit;
mod identity;
mod security_headers;
mod request_id;
mod reserved_slots;
mod router;
mod credential;
mod load_shed;

pub use connection::serve;
pub use gateway::{Gateway, GatewayError, OrganizerToken};
pub use identity::OldKeys;
pub use router::{route_permissions, rights};
