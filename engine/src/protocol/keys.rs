//! The keys that sign tokens and passes.

use crate::Timestamp;
use serde::{Deserialize, Serialize};

/// The algorithm of a token key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum KeyAlgorithm {
    /// RSASSA-PKCS1-v1_5 with SHA-256.
    Rs256,
    /// Ed25519.
    Ed25519,
}

/// A private key that signs tokens.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TokenKey {
    /// The public key id, 1 to 64 bytes.
    pub kid: String,
    /// The signature algorithm.
    pub algorithm: KeyAlgorithm,
    /// The private key as PKCS #8 DER, at most 8 KiB.
    pub der: Vec<u8>,
    /// The creation time.
    pub created_at: Timestamp,
}

impl std::fmt::Debug for TokenKey {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("TokenKey").field("kid", &self.kid).field("algorithm", &self.algorithm).finish_non_exhaustive()
    }
}

/// Installs the first token keys. The first writer wins: existing keys are kept and returned.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutTokenKeys {
    /// 1 to 16 keys.
    pub keys: Vec<TokenKey>,
}

/// Adds a new token signing key and retires an old one. Tokens signed with the retired key are no longer accepted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RotateTokenKey {
    /// The version of the keys that the caller read; `None` skips the check.
    pub expected_version: Option<u64>,
    /// The new key, which must have an unused key id.
    pub add: Option<TokenKey>,
    /// The name of the key to retire. A missing key counts as retired. The last key of an algorithm cannot be retired.
    pub retire: Option<String>,
}

/// A private key that signs passes, which let buyers into the venue.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PassKey {
    /// The key number, from 1. Every code that the key signs contains this number.
    pub number: u8,
    /// The Ed25519 private key, as defined in RFC 8032.
    pub seed: [u8; 32],
    /// The creation time.
    pub created_at: Timestamp,
}

impl std::fmt::Debug for PassKey {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("PassKey").field("number", &self.number).finish_non_exhaustive()
    }
}

/// Adds pass signing keys. The first writer wins: an existing key is never replaced. Keys are never removed either,
/// because passes signed with them may have been printed. New passes are signed with the highest-numbered key. Returns
/// [`Outcome::PassKeys`](crate::Outcome::PassKeys).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutPassKeys {
    /// 1 to 16 keys with distinct numbers.
    pub keys: Vec<PassKey>,
}
