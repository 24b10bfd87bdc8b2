//! The HTTP server: connection handling, middleware, the router, and the [`Gateway`] handle that wires all layers
//! together.
//!
//! `connection` accepts connections, bounds their cost and closes them without losing a response. `edge` runs the
//! middleware on every request (header limits, request ids, load shedding, rate limits, CORS, security headers),
//! renders problems and records metrics. `fast_path` serves the queue status and `guard` ahead of `router`.
//! `protocols` mounts GraphQL and gRPC beside it.

mod connection;
mod cors;
mod credential;
mod detach;
mod edge;
mod fast_path;
mod gateway;
mod guard;
mod header_limits;
mod identity;
mod load_shed;
mod organisations;
mod origins;
mod protocols;
mod rate_limit;
mod rehearsal;
mod request_id;
mod request_span;
mod reserved_slots;
mod restore;
mod router;
mod security_headers;
mod traffic_settings;

pub use connection::serve;
pub use gateway::{Gateway, GatewayError, OrganizerToken};
pub use identity::OldKeys;
pub use restore::SuspendedKeys;
pub use router::{rights, route_permissions};
