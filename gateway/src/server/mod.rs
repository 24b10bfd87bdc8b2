//! The HTTP server: connection handling, middleware, the router, and the [`Gateway`] handle that wires all layers
//! together.
//!
//! `connection` accepts connections, bounds their cost and closes them without losing a response. `edge` runs the
//! middleware on every request (header limits, request ids, load shedding, rate limits, CORS, security headers),
//! renders problems and records metrics. `fast_path` serves the queue status ahead of `router`.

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
