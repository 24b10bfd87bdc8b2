//! Request ids (`X-Request-Id`) for responses and logs.

use crate::common::secret::RawSecret;
use http::{HeaderMap, HeaderName, HeaderValue};
use sha2::{Digest, Sha256};
use std::sync::atomic::{AtomicU64, Ordering};
use vestibule_api::hex::hex;

pub(super) const REQUEST_ID: HeaderName = HeaderName::from_static("x-request-id");

/// The longest request id that is accepted from a client.
const REQUEST_ID_LEN_MAX: usize = 64;

/// Generates ids without a system call, by hashing a secret and a counter. The hash hides the counter.
pub(super) struct RequestIds {
    secret: RawSecret,
    count: AtomicU64,
}

impl RequestIds {
    pub(super) fn new(secret: RawSecret) -> Self {
        Self { secret, count: AtomicU64::new(0) }
    }

    /// The id that came with the request if it is valid, or else a fresh one.
    pub(super) fn for_request(&self, headers: &HeaderMap) -> HeaderValue {
        let fit = |value: &&HeaderValue| {
            let bytes = value.as_bytes();
            let plain = |byte: &u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'.' | b':');
            (1..=REQUEST_ID_LEN_MAX).contains(&bytes.len()) && bytes.iter().all(plain)
        };
        headers.get(&REQUEST_ID).filter(fit).cloned().unwrap_or_else(|| self.generate())
    }

    /// An id for a request that came without one.
    pub(super) fn generate(&self) -> HeaderValue {
        let count = self.count.fetch_add(1, Ordering::Relaxed);
        let digest =
            Sha256::new().chain_update(self.secret.expose().to_le_bytes()).chain_update(count.to_le_bytes()).finalize();
        HeaderValue::try_from(hex(&digest[..16])).unwrap_or_else(|_| HeaderValue::from_static("none"))
    }
}
