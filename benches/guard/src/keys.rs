//! Fixed token keys: the cost of a signature depends on its key.
//!
//! Everybody can read them. **They are for the guard only**: if they were installed in a real cluster, anybody could
//! make tokens for it.

use vestibule_engine::{KeyAlgorithm, Timestamp, TokenKey};

/// An RSA key of 2048 bits in PKCS #8.
const RSA: &[u8] = include_bytes!("keys/guard-only-rs256.der");
/// An Ed25519 key in PKCS #8.
const ED25519: &[u8] = include_bytes!("keys/guard-only-ed25519.der");

pub(crate) fn token_keys(created_at: Timestamp) -> Vec<TokenKey> {
    let key = |kid: &str, algorithm, der: &[u8]| TokenKey { kid: kid.into(), algorithm, der: der.into(), created_at };
    vec![key("guard-only-rs", KeyAlgorithm::Rs256, RSA), key("guard-only-ed", KeyAlgorithm::Ed25519, ED25519)]
}
