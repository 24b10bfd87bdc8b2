//! Limits and gRPC metadata shared by all calls to nodes.

use prost::Message;
use serde::Serialize;
use std::collections::VecDeque;
use tonic::{Request, Status};
use vestibule_engine::{LEVEL_MAX, Level, codec};
use vestibule_proto::v1;

/// The largest message on a connection between nodes, in bytes.
pub const MESSAGE_LEN_MAX: usize = 64 << 20;

/// The largest batch of a session, in bytes. A single request or response may exceed it.
const BATCH_LEN_MAX: usize = 1 << 20;
/// The maximum number of requests or responses in a batch.
const BATCH_COUNT_MAX: usize = 1_024;

/// The gRPC metadata key for the highest [`Level`] that the caller supports. Nodes and clients send it with every
/// call, except in version 0.1.0.
pub const LEVEL_KEY: &str = "vestibule-level-max";
/// Metadata of a status call: when the caller's certificate expires, in milliseconds since the Unix epoch. The
/// certificate from the TLS handshake may be outdated, because a connection can outlive a renewal.
pub const CERTIFICATE_END_KEY: &str = "vestibule-certificate-end";

/// Metadata of a status call: the node answers only after it has written to its log and synced it.
pub const SYNC_KEY: &str = "vestibule-sync";

/// Metadata of a status call by a gateway or relay: its role, instance id and version, separated by spaces.
pub const PROCESS_KEY: &str = "vestibule-process";

/// Metadata beside [`PROCESS_KEY`]: the time on the caller's machine, in milliseconds since the Unix epoch.
pub const PROCESS_TIME_KEY: &str = "vestibule-process-time";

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

/// Encodes a command or a reply. Most fit into the first allocation.
pub fn encode_message(message: &impl Serialize) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(128);
    codec::encode_into(message, &mut bytes);
    bytes
}

/// Takes as many of the oldest messages as fit into one batch, and at least one.
pub fn take_batch<M: Message>(queue: &mut VecDeque<M>) -> Vec<M> {
    let mut len = 0;
    let fitting = queue.iter().take(BATCH_COUNT_MAX).take_while(|message| {
        len += message.encoded_len();
        len <= BATCH_LEN_MAX
    });
    let count = fitting.count().max(1);
    if count < queue.len() { queue.drain(..count).collect() } else { std::mem::take(queue).into() }
}

/// Encodes the requests from [`take_batch`].
pub fn pack_requests(requests: &[v1::Request]) -> v1::RequestBatch {
    let mut bytes = Vec::with_capacity(128 * requests.len());
    for request in requests {
        request.encode_length_delimited(&mut bytes).expect("a vector grows as needed");
    }
    v1::RequestBatch { requests: bytes.into() }
}

/// Decodes a batch. Fails if it is malformed or has too many requests.
pub fn unpack_requests(v1::RequestBatch { requests: mut bytes }: v1::RequestBatch) -> Result<Vec<v1::Request>, Status> {
    let mut requests = Vec::new();
    while !bytes.is_empty() {
        if requests.len() == BATCH_COUNT_MAX {
            return Err(Status::invalid_argument(format!("a batch has more than {BATCH_COUNT_MAX} requests")));
        }
        let request = v1::Request::decode_length_delimited(&mut bytes);
        requests.push(request.map_err(|error| Status::invalid_argument(format!("invalid batch: {error}")))?);
    }
    Ok(requests)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn batches_are_bounded_and_a_large_message_goes_alone() {
        let mut queue: VecDeque<Vec<u8>> = [400, 400, 400, 2_000, 1, 1].map(|kib| vec![1; kib << 10]).into();
        let counts = [(); 4].map(|()| take_batch(&mut queue).len());
        assert_eq!((counts, queue.len()), ([2, 1, 1, 2], 0));
    }

    #[test]
    fn full_batch_is_accepted_and_a_longer_or_truncated_one_is_not() {
        let requests: Vec<_> =
            (0..=BATCH_COUNT_MAX as u64).map(|id| v1::Request { id, ..Default::default() }).collect();
        let full = take_batch(&mut requests.iter().cloned().collect());
        assert_eq!(unpack_requests(pack_requests(&full)).unwrap(), requests[..BATCH_COUNT_MAX]);
        assert!(unpack_requests(pack_requests(&requests)).unwrap_err().message().contains("more than 1024"));
        let truncated = pack_requests(&requests[1..2]).requests.slice(..2);
        assert!(unpack_requests(v1::RequestBatch { requests: truncated }).unwrap_err().message().contains("invalid"));
    }
}
