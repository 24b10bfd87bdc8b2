//! Token signing keys and key rotation.
//!
//! Retired keys are trusted for a grace period, which a later rotation can only shorten. Only operators and nodes may
//! rotate keys, grant global roles or read the key for operator tokens.

use crate::{Millis, Timestamp, TokenKey};
use serde::{Deserialize, Serialize};

/// How long a retired key still verifies queue tickets and codes: the longest lifetime of any token.
pub const RETIRED_FOR: Millis = Millis::from_secs(400 * 24 * 60 * 60);

/// A retired signing key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FormerKey {
    /// The key. The key for codes is derived from its private part.
    pub key: TokenKey,
    /// Until this time, everything signed with the key is accepted; afterwards only guest tokens and codes.
    pub trusted_until: Timestamp,
}

/// An RSA public key that verifies operator tokens.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OperatorKey {
    /// The key id.
    pub kid: String,
    /// The RSA modulus, big endian.
    pub modulus: Vec<u8>,
    /// The RSA public exponent, big endian.
    pub exponent: Vec<u8>,
    /// When the key stops being accepted; `None` for the current signing key.
    pub trusted_until: Option<Timestamp>,
}

/// The keys that a gateway needs to sign and verify tokens.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeySet {
    /// 1 for the first keys, incremented on every change.
    pub version: u64,
    /// The current signing keys.
    pub keys: Vec<TokenKey>,
    /// Retired keys, oldest first.
    pub former: Vec<FormerKey>,
    /// Operator keys, oldest first. Once one exists, no other key can sign operator tokens.
    pub operators: Vec<OperatorKey>,
    /// The public addresses of gateways, which tokens may name as their issuer.
    pub issuers: Vec<String>,
}

/// Rotates all token signing keys. Returns [`Stored`](crate::Outcome::Stored) with the new key version.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RotateKeys {
    /// The version that the caller read.
    pub expected_version: u64,
    /// The new keys, one per algorithm.
    pub keys: Vec<TokenKey>,
    /// The operator key pair: private and public.
    pub operator: (TokenKey, OperatorKey),
    /// The maximum grace period for all earlier keys. `None` revokes them immediately.
    pub overlap: Option<Millis>,
}
