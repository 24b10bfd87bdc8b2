//! Cookie values that only gateways read. They carry an HMAC, which is far cheaper to make and to check than a signature.
//!
//! A value is `KIND.KID.PAYLOAD.MAC`. The key is derived from the Ed25519 key `KID`, and is rotated and retired with it.

use super::caller::{Caller, Grant};
use super::key_ring::{KeyRing, PublicKey};
use super::verify::{LIFE_SECS_MAX, Verified, apply_key_trust};
use crate::common::error::TokenError;
use aws_lc_rs::constant_time::verify_slices_are_equal;
use aws_lc_rs::hmac;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::time::Duration;
use vestibule_engine::{Role, TicketView, Timestamp, UserId, codec};

/// The kind of a guest's session cookie. No JWT begins like this.
pub(super) const GUEST_COOKIE: &str = "guest.";
const JOIN_COOKIE: &str = "join.";
/// The length of the truncated HMAC, in bytes.
const MAC_LEN: usize = 16;

/// The committed result of a new guest's join, from which any gateway can show the waiting page. It grants nothing.
#[derive(Serialize, Deserialize)]
pub(crate) struct JoinReceipt {
    pub(crate) ticket: TicketView,
    /// The log index of the join.
    pub(crate) index: u64,
    pub(crate) at: Timestamp,
}

impl KeyRing {
    /// Times are in Unix seconds.
    pub(super) fn sign_guest(&self, user: UserId, issued_at: u64, expires_at: u64) -> Option<String> {
        self.sign_cookie(GUEST_COOKIE, &(user, issued_at, expires_at))
    }

    pub(super) fn verify_guest(&self, value: &str, now: Timestamp, leeway: Duration) -> Result<Verified, TokenError> {
        let ((user, issued_at, expires_at), key) = self.verify_cookie::<(UserId, u64, u64)>(GUEST_COOKIE, value)?;
        // Only a session grants access to an account.
        if user.home().is_some() || expires_at.saturating_sub(issued_at) > LIFE_SECS_MAX {
            return Err(TokenError::Malformed);
        }
        let caller = Caller::without_staff_role(user, Grant::Access { role: Role::Guest, organisation: None }, true);
        let verified = Verified {
            caller,
            issued_at,
            begins_at: issued_at,
            expires_at,
            signed_in_at: None,
            has_rotated_key: false,
        };
        verified.check_time(now, leeway)?;
        apply_key_trust(verified, key, self, now)
    }

    pub(crate) fn sign_join(&self, receipt: &JoinReceipt) -> Option<String> {
        self.sign_cookie(JOIN_COOKIE, receipt)
    }

    /// A restore rotates the keys, so a receipt from before it is ignored.
    pub(crate) fn verify_join(&self, value: &str) -> Option<JoinReceipt> {
        let (receipt, key) = self.verify_cookie(JOIN_COOKIE, value).ok()?;
        key.trusted_until.is_none().then_some(receipt)
    }

    fn sign_cookie(&self, kind: &str, payload: &impl Serialize) -> Option<String> {
        let kid = self.ed25519_kid();
        let mut value = String::with_capacity(160);
        value.extend([kind, kid, "."]);
        BASE64_URL_SAFE_NO_PAD.encode_string(codec::encode(payload), &mut value);
        let mac = hmac::sign(self.public(kid)?.cookie_key.as_ref()?, value.as_bytes());
        value.push('.');
        BASE64_URL_SAFE_NO_PAD.encode_string(&mac.as_ref()[..MAC_LEN], &mut value);
        Some(value)
    }

    fn verify_cookie<T: DeserializeOwned>(&self, kind: &str, value: &str) -> Result<(T, &PublicKey), TokenError> {
        let decode = |text| BASE64_URL_SAFE_NO_PAD.decode(text).map_err(|_| TokenError::Malformed);
        let (message, given) = value.rsplit_once('.').ok_or(TokenError::Malformed)?;
        let (kid, payload) =
            message.strip_prefix(kind).and_then(|it| it.rsplit_once('.')).ok_or(TokenError::Malformed)?;
        let key = self.public(kid).ok_or(TokenError::UnknownKey)?;
        let mac = hmac::sign(key.cookie_key.as_ref().ok_or(TokenError::BadSignature)?, message.as_bytes());
        verify_slices_are_equal(&mac.as_ref()[..MAC_LEN], &decode(given)?).map_err(|_| TokenError::BadSignature)?;
        Ok((codec::decode(&decode(payload)?).map_err(|_| TokenError::Malformed)?, key))
    }
}
