//! Idempotency keys and the request ids derived from them.

use super::error::ServiceError;
use sha2::{Digest, Sha256};
use vestibule_api::hex::hex;
use vestibule_cluster::seams::IdSource;
use vestibule_engine::{RequestId, UserId};

/// The idempotency key of a request, if it has one.
#[derive(Debug, Clone)]
pub(crate) struct IdempotencyKey(Option<String>);

impl IdempotencyKey {
    pub(crate) const fn new(key: Option<String>) -> Self {
        Self(key)
    }

    /// Derives a form's key from the digest of the submitted data.
    pub(crate) fn of_form(digest: &[u8; 32]) -> Self {
        Self(Some(hex(digest)))
    }

    /// The key for one of several steps that this request takes.
    pub(crate) fn step(&self, name: &str) -> Self {
        Self(self.0.as_ref().map(|key| format!("{key}/{name}")))
    }

    /// Derives the request id from the user and key, identically on every gateway. The engine compares commands that
    /// share a request id, so reusing a key for a different command is refused. Without a key, the id is random.
    pub(crate) fn request_id(&self, ids: &dyn IdSource, subject: UserId) -> RequestId {
        match &self.0 {
            Some(key) => derive(&[subject.to_string().as_bytes(), key.as_bytes()]),
            None => RequestId(ids.draw()),
        }
    }

    /// Returns the key, or an error if the request has none.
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
