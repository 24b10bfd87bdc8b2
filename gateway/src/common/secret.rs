//! [`RawSecret`] keeps secrets apart from their stored hashes.

use std::fmt;
use vestibule_engine::{Fingerprint, fingerprint};

/// A secret in plain form. It has no `Serialize`, and `Debug` hides it; store its [`fingerprint`](Self::fingerprint).
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct RawSecret(u128);

impl RawSecret {
    pub(crate) fn new(bits: u128) -> Self {
        Self(bits)
    }

    pub(crate) fn from_hex(text: &str) -> Option<Self> {
        u128::from_str_radix(text, 16).ok().map(Self)
    }

    /// Hashes the secret for storage.
    pub(crate) fn fingerprint(self) -> Fingerprint {
        fingerprint(&[&self.0.to_be_bytes()])
    }

    /// Returns the plain value, to put it into a token or derive another value from it.
    pub(crate) fn expose(self) -> u128 {
        self.0
    }
}

impl fmt::Debug for RawSecret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("RawSecret(..)")
    }
}

#[cfg(test)]
mod tests {
    use super::RawSecret;

    #[test]
    fn debug_output_hides_the_secret() {
        assert_eq!(format!("{:?}", RawSecret::new(42)), "RawSecret(..)");
    }
}
