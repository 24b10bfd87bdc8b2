//! Tokens and keys.

use serde::Serialize;
use utoipa::ToSchema;

/// The response to `POST /auth/guest`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct GuestToken {
    /// For `Authorization: Bearer`.
    pub access_token: String,
    /// In seconds.
    pub expires_in: u64,
}

/// Public keys as a JSON Web Key Set (RFC 7517).
#[derive(ToSchema)]
// Schema only: the code that owns the keys serialises them.
pub struct KeySet {
    #[schema(value_type = Vec<Object>)]
    pub keys: Vec<serde_json::Value>,
}
