//! Idempotency keys.

use crate::Error;
use rand_chacha::rand_core::Rng;

/// An idempotency key. Requests with the same key are executed once and get the same response.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct IdempotencyKey(String);

impl IdempotencyKey {
    /// A key chosen by the caller: 1 to 255 visible ASCII characters.
    pub fn new(key: impl Into<String>) -> Result<Self, Error> {
        let key = key.into();
        let fits = (1..=255).contains(&key.len()) && key.bytes().all(|byte| byte.is_ascii_graphic());
        if fits {
            Ok(Self(key))
        } else {
            Err(Error::BadCall("an idempotency key is 1 to 255 visible ASCII characters".to_owned()))
        }
    }

    pub(crate) fn random(rng: &mut impl Rng) -> Self {
        Self(format!("{:016x}{:016x}", rng.next_u64(), rng.next_u64()))
    }

    /// The key as it is sent.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}
