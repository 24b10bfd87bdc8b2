//! Tokens and keys.

use crate::token::Token;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The response to `POST /auth/guest`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct GuestToken {
    /// The token to send as `Authorization: Bearer`.
    pub access_token: Token,
    /// The token's lifetime, in seconds.
    pub expires_in: u64,
}

/// Public keys as a JSON Web Key Set (RFC 7517).
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct KeySet {
    #[schema(value_type = Vec<Object>)]
    pub keys: Vec<serde_json::Value>,
}
