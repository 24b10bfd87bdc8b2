//! JWT claims and audiences.

use super::caller::{AuthSource, Caller, Staff};
use serde::{Deserialize, Serialize};

/// The audience of access tokens.
pub(super) const ACCESS: &str = "vestibule";

/// The audience of ticket tokens.
pub(super) const TICKET: &str = "vestibule:ticket";

/// The audience of admission tokens.
pub(super) const ADMISSION: &str = "vestibule:admission";

/// The audience of place tokens, which share a queue position with another device.
pub(super) const PLACE: &str = "vestibule:place";

/// The audience of channel access codes.
pub(super) const CHANNEL: &str = "vestibule:channel";

/// The `jti` prefix that marks a guest's tokens. The `jti` is used because ticket tokens have no role, and released
/// gateways reject unknown claims.
pub(super) const GUEST: &str = "guest-";

/// The `jti` prefix that marks staff. The organisation id follows, or nothing for all organisations.
pub(super) const STAFF: &str = "staff-";

/// The `jti` prefix that marks the queue tokens of a shop's buyer. The organisation id follows.
pub(super) const SHOP: &str = "shop-";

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
    /// The requested scopes of the API key.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) scope: Option<String>,
    /// The organisation whose shop authenticated the buyer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) shop: Option<String>,
}

/// The `jti` prefix for tokens derived from the caller's. Team members get no staff prefix, because the derived token
/// could outlive the membership.
pub(super) fn jti_prefix(caller: Caller) -> String {
    match caller.staff.filter(|_| caller.via == AuthSource::Token) {
        Some(Staff::Of(organisation)) => format!("{STAFF}{organisation}-"),
        Some(Staff::AllOrganisations) => format!("{STAFF}-"),
        None => match caller.via {
            AuthSource::Shop(organisation) => format!("{SHOP}{organisation}-"),
            _ => if caller.is_guest { GUEST } else { "" }.to_owned(),
        },
    }
}
