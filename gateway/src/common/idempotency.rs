//! Idempotency keys, and the request ids that follow from them.

use super::error::ServiceError;
use sha2::{Digest, Sha256};
use vestibule_api::hex::hex;
use vestibule_cluster::seams::IdSource;
use vestibule_engine::{RequestId, UserId};

/// The idempotency key of a request, if it has one.
#[derive(Debug, Clone)]
pub(crate) struct IdempotencyKey(Option<String>);

impl IdempotencyKey {
    /// The key that a caller has given, or none.
    pub(crate) const fn new(key: Option<String>) -> Self {
        Self(key)
    }

    /// The key of a form: a digest of what was sent.
    pub(crate) fn of_form(digest: &[u8; 32]) -> Self {
        Self(Some(hex(digest)))
    }

    /// The key for one of several steps that this request takes.
    pub(crate) fn step(&self, name: &str) -> Self {
        Self(self.0.as_ref().map(|key| format!("{key}/{name}")))
    }

    /// The request id for this user and key: always the same, on every gateway. The engine compares the commands under
    /// one request id, so a key that is reused for something else is refused. Without a key: a fresh id.
    pub(crate) fn request_id(&self, ids: &dyn IdSource, subject: UserId) -> RequestId {
        match &self.0 {
            Some(key) => derive(&[subject.to_string().as_bytes(), key.as_bytes()]),
            None => RequestId(ids.draw()),
        }
    }

    /// The key itself, where one is required.
    pub(crate) fn required(&self) -> Result<&str, ServiceError> {
        self.0.as_deref().ok_or(ServiceError::IdempotencyKeyRequired)
    }
}

/// The request id for a later step of a request that sends several commands.
pub(crate) fn step(request: RequestId, name: &str) -> RequestId {
    derive(&[&request.0.to_be_bytes(), name.as_bytes()])
}

/// The first 16 bytes of SHA-256 over the parts with a zero byte between them.
fn derive(parts: &[&[u8]]) -> RequestId {
    let mut bytes = [0; 16];
    bytes.copy_from_slice(&digest(parts)[..16]);
    RequestId(u128::from_be_bytes(bytes))
}

/// SHA-256 over the parts with a zero byte between them.
pub(crate) fn digest(parts: &[&[u8]]) -> [u8; 32] {
    let mut hash = Sha256::new();
    for (position, part) in parts.iter().enumerate() {
        if position > 0 {
            hash.update([0]);
        }
        hash.update(part);
    }
    hash.finalize().into()
}
