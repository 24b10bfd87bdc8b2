//! The keys of tokens as they turn.

use crate::{Millis, Timestamp, TokenKey};
use serde::{Deserialize, Serialize};

/// How long a retired key still opens places and codes: as long as any token lives.
pub const RETIRED_FOR: Millis = Millis::from_secs(400 * 24 * 60 * 60);

/// A key that signs no more.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct FormerKey {
    /// The key. That of codes is derived from its private half.
    pub key: TokenKey,
    /// Until then all that it has signed counts. Afterwards only what guests have, and codes.
    pub trusted_until: Timestamp,
}

/// The public half of a key for operators' tokens, which is of RSA.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OperatorKey {
    /// Its name.
    pub kid: String,
    /// Big endian.
    pub modulus: Vec<u8>,
    /// Big endian.
    pub exponent: Vec<u8>,
    /// Until when its tokens count; `None` for the one that signs.
    pub trusted_until: Option<Timestamp>,
}

/// All that a gateway needs to make and check tokens.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct KeySet {
    /// 1 for the first keys, one more at every change of them.
    pub version: u64,
    /// Those that sign.
    pub keys: Vec<TokenKey>,
    /// The oldest first.
    pub former: Vec<FormerKey>,
    /// The oldest first. Once there is one, no other key makes an operator.
    pub operators: Vec<OperatorKey>,
    /// The public addresses of gateways, which tokens may name as their issuer.
    pub issuers: Vec<String>,
}

/// Replaces all keys that sign tokens. Answers [`Stored`](crate::Outcome::Stored) with the version of the keys.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TurnKeys {
    /// The version that the caller read.
    pub expected_version: u64,
    /// One of each algorithm.
    pub keys: Vec<TokenKey>,
    /// That for operators, in both halves.
    pub operator: (TokenKey, OperatorKey),
    /// For how long all earlier keys are trusted at most. With `None` they are dropped, and open nothing any more.
    pub overlap: Option<Millis>,
}
