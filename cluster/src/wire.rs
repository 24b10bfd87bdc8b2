//! Limits and gRPC metadata shared by all calls to nodes.

use tonic::Request;
use vestibule_engine::{LEVEL_MAX, Level};

/// The largest message on a connection between nodes, in bytes.
pub const MESSAGE_LEN_MAX: usize = 64 << 20;

/// The gRPC metadata key for the highest [`Level`] that the caller supports. Nodes and clients send it with every
/// call, except in version 0.1.0.
pub const LEVEL_KEY: &str = "vestibule-level-max";
/// Metadata of a status call: when the caller's certificate expires, in milliseconds since the Unix epoch. The
/// certificate from the TLS handshake may be outdated, because a connection can outlive a renewal.
pub const CERTIFICATE_END_KEY: &str = "vestibule-certificate-end";

/// Metadata of a status call by a gateway or relay: its role, instance id and version, separated by spaces.
pub const PROCESS_KEY: &str = "vestibule-process";

/// The newest level that the caller's program supports.
pub fn level_of<T>(request: &Request<T>) -> Level {
    let said = request.metadata().get(LEVEL_KEY).and_then(|value| value.to_str().ok()?.parse().ok());
    said.unwrap_or(1)
}

/// Builds a request whose metadata carries the highest level that this program supports.
pub fn with_level<T>(message: T) -> Request<T> {
    let mut request = Request::new(message);
    request.metadata_mut().insert(LEVEL_KEY, LEVEL_MAX.into());
    request
}
