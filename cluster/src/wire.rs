//! Limits and gRPC metadata shared by all calls to nodes.

use tonic::Request;
use vestibule_engine::{LEVEL_MAX, Level};

/// The largest message on a connection between nodes, in bytes.
pub const MESSAGE_LEN_MAX: usize = 64 << 20;

/// Metadata of every call to a node, from other nodes and from clients: the newest level that the caller's program
/// supports. Version 0.1.0 does not send it.
pub const LEVEL_KEY: &str = "vestibule-level-max";
/// Metadata of a status call: when the caller's certificate expires, in milliseconds since the Unix epoch. The
/// connection may predate a renewal, so its own certificate cannot be used for this.
pub const CERTIFICATE_END_KEY: &str = "vestibule-certificate-end";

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
