//! Tokens and their verification keys.

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use std::fmt;
use time::OffsetDateTime;

/// A bearer token. Its `Debug` output is redacted.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Token(String);

impl Token {
    /// A token as the server sent it.
    pub fn new(token: impl Into<String>) -> Self {
        Self(token.into())
    }

    /// The token for the `Authorization` header.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Token(…)")
    }
}

/// `POST /auth/guest`
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Guest {
    /// The guest's token. Holding seats in a sale with a queue needs an admission token instead.
    pub access_token: Token,
    /// Its lifetime in seconds.
    pub expires_in: u64,
}

/// Public keys as a JSON Web Key Set (RFC 7517).
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct KeySet {
    /// The keys, each a JSON Web Key.
    pub keys: Vec<Map<String, Value>>,
}

/// A link that opens a ticket or an order on another device.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Link {
    /// The URL. Anyone who has it has access.
    pub url: String,
    /// When it expires.
    #[serde(with = "time::serde::rfc3339")]
    pub expires_at: OffsetDateTime,
}
