//! What stands in a token.

use super::caller::{Caller, Staff, AuthSource};
use serde::{Deserialize, Serialize};

/// The audience of access tokens.
pub(super) const ACCESS: &str = "vestibule";

/// The audience of ticket tokens.
pub(super) const TICKET: &str = "vestibule:ticket";

/// The audience of admission tokens.
pub(super) const ADMISSION: &str = "vestibule:admission";

/// The audience of tokens that carry a place to another device.
pub(super) const PLACE: &str = "vestibule:place";

/// The audience of codes that open a channel.
pub(super) const CHANNEL: &str = "vestibule:channel";

/// Prefix of the `jti` in the tokens of guests. Tokens for a ticket have no role, and released gateways refuse claims
/// that they do not know, so the `jti` carries it.
pub(super) const GUEST: &str = "guest-";

/// The same for the staff of a house: the id of the house follows, or nothing for all houses.
pub(super) const STAFF: &str = "staff-";

/// Prefix of the `jti` in the tokens of people who signed in by a link; the time follows, in seconds since 1970.
pub(super) const SIGNED_IN: &str = "signed-in-";

/// The claims of a token. A duplicate claim is refused; an unknown one is ignored, so that newer gateways can add some.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Claims {
    pub(crate) iss: String,
    pub(crate) aud: String,
    pub(crate) sub: String,
    pub(crate) exp: u64,
    pub(crate) nbf: u64,
    pub(crate) iat: u64,
    pub(crate) jti: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) role: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) org: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) showtime: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) ticket: Option<u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) position: Option<u64>,
    /// The session, in hex.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) sid: Option<String>,
    /// The API key, in hex.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) key: Option<String>,
    /// The scopes of the key that were asked for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) scope: Option<String>,
    /// The house whose shop vouches.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) shop: Option<String>,
}

/// Prefix of the `jti` in tokens that are derived from theirs. Those of members say nothing of their house: they would
/// outlive the membership.
pub(super) fn jti_prefix(caller: Caller) -> String {
    match caller.staff.filter(|_| caller.via == AuthSource::Token) {
        Some(Staff::Of(organisation)) => format!("{STAFF}{organisation}-"),
        Some(Staff::OfAll) => format!("{STAFF}-"),
        None => if caller.is_guest { GUEST } else { "" }.to_owned(),
    }
}
