//! Tokens and keys.

use serde::Serialize;
use utoipa::ToSchema;

/// The response to `POST /auth/guest`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct GuestToken {
    /// The token to send as `Authorization: Bearer`.
    pub access_token: String,
    /// The token's lifetime, in seconds.
    pub expires_in: u64,
}

/// Public keys as a JSON Web Key Set (RFC 7517).
#[derive(ToSchema)]
// This type only provides the OpenAPI schema. The code that owns the keys serialises them.
pub struct KeySet {
    #[schema(value_type = Vec<Object>)]
    pub keys: Vec<serde_json::Value>,
}
