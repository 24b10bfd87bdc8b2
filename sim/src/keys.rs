//! Fixed token keys for simulated clusters, so that no run depends on the randomness of key generation.
//!
//! **These keys are for the simulator only.** They are public in the repository, so anybody could forge tokens for a
//! real cluster that used them.

use crate::clock::EPOCH;
use vestibule_engine::{KeyAlgorithm, Timestamp, TokenKey};

/// An RSA key of 2048 bits in PKCS #8, from `openssl genpkey -algorithm RSA` and
/// `openssl pkcs8 -topk8 -nocrypt -outform DER`.
const RSA: &[u8] = include_bytes!("keys/simulator-only-rs256.der");
/// An Ed25519 key in PKCS #8, from `openssl genpkey -algorithm ED25519 -outform DER`.
const ED25519: &[u8] = include_bytes!("keys/simulator-only-ed25519.der");

fn key(kid: String, algorithm: KeyAlgorithm, der: &[u8]) -> TokenKey {
    TokenKey { kid, algorithm, der: der.to_vec(), created_at: Timestamp(EPOCH.as_millis() as u64) }
}

/// The keys that the first gateway installs.
pub(crate) fn token_keys() -> Vec<TokenKey> {
    vec![
        key("simulator-only-rs".to_owned(), KeyAlgorithm::Rs256, RSA),
        key("simulator-only-ed".to_owned(), KeyAlgorithm::Ed25519, ED25519),
    ]
}

/// The fixed Ed25519 key under another key id, which gateways must look up.
pub(crate) fn another_token_key(kid: String) -> TokenKey {
    key(kid, KeyAlgorithm::Ed25519, ED25519)
}
