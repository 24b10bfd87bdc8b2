//! JWT verification. All tokens are verified here.

use super::caller::{AuthSource, Caller, Grant, Staff};
use super::claims::{ACCESS, ADMISSION, Claims, GUEST, PLACE, SHOP, SIGNED_IN, STAFF, TICKET};
use super::key_ring::{KeyRing, PublicKey};
use crate::common::error::TokenError;
use crate::common::secret::RawSecret;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use serde::Deserialize;
use std::ops::Range;
use std::time::Duration;
use vestibule_api::rights::{Scope, Scopes};
use vestibule_engine::{KeyAlgorithm, MemberRole, RETIRED_FOR, Role, TicketNumber, Timestamp};

/// The maximum token length, in bytes.
pub(super) const TOKEN_LEN_MAX: usize = 4_096;
/// The longest lifetime of a token, in seconds: 400 days.
pub(super) const LIFE_SECS_MAX: u64 = 400 * 24 * 60 * 60;

/// How far in the future a token may have been issued: the clock of the gateway that issued it may be ahead of ours.
const EARLY_SECS_MAX: u64 = 60;

/// The header has exactly these members. A token with any other, such as `jwk` or `crit`, is not one of ours.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Header {
    alg: String,
    kid: String,
    #[serde(default)]
    typ: Option<String>,
}

/// A valid token.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Verified {
    pub(crate) caller: Caller,
    /// In Unix seconds, like `begins_at` and `expires_at`.
    pub(crate) issued_at: u64,
    pub(crate) begins_at: u64,
    pub(crate) expires_at: u64,
    /// When the owner signed in as staff or as an operator, if they did.
    pub(crate) signed_in_at: Option<u64>,
    /// Whether the signing key has been rotated out, so that a cookie should be renewed.
    pub(crate) has_rotated_key: bool,
}

impl Verified {
    pub(super) fn check_time(&self, now: Timestamp, leeway: Duration) -> Result<(), TokenError> {
        check_time(self.begins_at..self.expires_at, now, leeway)
    }
}

/// Checks a token at `now`, in the time of our clock.
///
/// The key is found by `kid` among our own keys, and has one algorithm. The claims `exp nbf iat aud iss sub jti` are
/// required. A token may be used for `leeway` after its end, and [`EARLY_SECS_MAX`] before its beginning.
pub(crate) fn verify(
    token: &str,
    ring: &KeyRing,
    issuer: &str,
    now: Timestamp,
    leeway: Duration,
) -> Result<Verified, TokenError> {
    if token.len() > TOKEN_LEN_MAX {
        return Err(TokenError::Malformed);
    }
    let (message, signature) = token.rsplit_once('.').ok_or(TokenError::Malformed)?;
    let (header, claims) = message.split_once('.').ok_or(TokenError::Malformed)?;
    if claims.contains('.') || signature.is_empty() {
        return Err(TokenError::Malformed);
    }

    let header: Header = decode_segment(header)?;
    if header.typ.is_some_and(|typ| typ != "JWT") {
        return Err(TokenError::Malformed);
    }
    let key = ring.public(&header.kid).ok_or(TokenError::UnknownKey)?;
    let (name, algorithm) = key.named_algorithm();
    if header.alg != name {
        return Err(TokenError::BadSignature);
    }
    match jsonwebtoken::crypto::verify(signature, message.as_bytes(), &key.key, algorithm) {
        Ok(true) => {}
        Ok(false) | Err(_) => return Err(TokenError::BadSignature),
    }

    let claims: Claims = decode_segment(claims)?;
    if claims.iss != issuer && !ring.set.issuers.contains(&claims.iss) {
        return Err(TokenError::UnknownIssuer);
    }
    apply_key_trust(validate_claims(&claims, key.algorithm, now, leeway)?, key, ring, now)
}

/// Restricts a token to what its key is trusted for. A compromised gateway exposes every key except the operator key.
pub(super) fn apply_key_trust(
    mut verified: Verified,
    key: &PublicKey,
    ring: &KeyRing,
    now: Timestamp,
) -> Result<Verified, TokenError> {
    let caller = &mut verified.caller;
    let needs_own_key = caller.admin().is_ok() && caller.via == AuthSource::Token;
    if needs_own_key != key.is_for_operators && !ring.set.operators.is_empty() {
        return Err(TokenError::BadSignature);
    }
    let Some(until) = key.trusted_until else { return Ok(verified) };
    verified.has_rotated_key = true;
    // Tokens are a guest's only proof of owning a queue position or order. Other users can sign in again.
    let is_access = matches!(caller.grant, Grant::Access { role, .. } if role != Role::Guest);
    let is_spared = !is_access && caller.user.home().is_none();
    if is_spared {
        caller.staff = None;
    }
    let ends_at = if is_spared { until + RETIRED_FOR } else { until };
    if ends_at <= now {
        return Err(TokenError::RetiredKey);
    }
    Ok(Verified { expires_at: verified.expires_at.min(ends_at.0 / 1_000), ..verified })
}

/// Validates claims whose signature is already trusted.
pub(super) fn validate_claims(
    claims: &Claims,
    algorithm: KeyAlgorithm,
    now: Timestamp,
    leeway: Duration,
) -> Result<Verified, TokenError> {
    if claims.exp.saturating_sub(claims.iat) > LIFE_SECS_MAX || claims.jti.is_empty() {
        return Err(TokenError::Malformed);
    }
    let begins_at = claims.nbf.max(claims.iat);
    check_time(begins_at..claims.exp, now, leeway)?;
    let caller = caller_from_claims(claims, algorithm)?;
    let signed_in_at = claims.jti.strip_prefix(SIGNED_IN).and_then(|rest| rest.split('-').next()?.parse().ok());
    Ok(Verified {
        caller,
        issued_at: claims.iat,
        begins_at,
        expires_at: claims.exp,
        signed_in_at,
        has_rotated_key: false,
    })
}

fn check_time(life: Range<u64>, now: Timestamp, leeway: Duration) -> Result<(), TokenError> {
    let now = now.0 / 1_000;
    let leeway = leeway.as_secs();
    if life.start > now.saturating_add(leeway.max(EARLY_SECS_MAX)) {
        return Err(TokenError::NotYetValid);
    }
    if life.end.saturating_add(leeway) <= now {
        return Err(TokenError::Expired);
    }
    Ok(())
}

/// Builds the caller from the claims, which must match the fields and algorithm of their audience.
fn caller_from_claims(claims: &Claims, algorithm: KeyAlgorithm) -> Result<Caller, TokenError> {
    let user = claims.sub.parse().map_err(|_| TokenError::Malformed)?;
    let ticket = || {
        let showtime = claims.showtime.as_ref()?.parse().ok()?;
        let plain = claims.role.is_none() && claims.org.is_none();
        plain.then_some((showtime, TicketNumber(claims.ticket?)))
    };
    let is_of_buyer = matches!(claims.role.as_deref(), Some("guest" | "customer")) && claims.org.is_none();
    let grant = match (claims.aud.as_str(), algorithm) {
        (ACCESS, algorithm) if algorithm == KeyAlgorithm::Rs256 || is_of_buyer => {
            let role = claims.role.as_deref().and_then(parse_role).ok_or(TokenError::Malformed)?;
            let organisation = claims.org.as_ref().map(|org| org.parse()).transpose();
            let organisation = organisation.map_err(|_| TokenError::Malformed)?;
            if claims.showtime.is_some() || claims.ticket.is_some() || claims.position.is_some() {
                return Err(TokenError::Malformed);
            }
            // An organisation's admin is not a cluster admin.
            let role = if role == Role::Admin && organisation.is_some() { Role::Organizer } else { role };
            Grant::Access { role, organisation }
        }
        (TICKET, KeyAlgorithm::Ed25519) => {
            let (showtime, number) = ticket().ok_or(TokenError::Malformed)?;
            let position = claims.position.ok_or(TokenError::Malformed)?;
            Grant::Ticket { showtime, number, log_index: position }
        }
        (PLACE, KeyAlgorithm::Ed25519) => {
            let (showtime, _) = ticket().ok_or(TokenError::Malformed)?;
            Grant::DeviceLink { showtime, log_index: claims.position.ok_or(TokenError::Malformed)? }
        }
        (ADMISSION, KeyAlgorithm::Ed25519) => {
            let (showtime, number) = ticket().ok_or(TokenError::Malformed)?;
            Grant::Admission { showtime, number }
        }
        _ => return Err(TokenError::WrongAudience),
    };
    let is_guest = claims.jti.starts_with(GUEST) || matches!(grant, Grant::Access { role: Role::Guest, .. });
    let via = auth_source(claims, user, grant).ok_or(TokenError::Malformed)?;
    let scopes = match (grant, via) {
        (Grant::Access { role: Role::Organizer | Role::Admin, .. }, _) => Scopes::of(MemberRole::Admin),
        (_, AuthSource::Key(_)) => {
            claims.scope.iter().flat_map(|names| names.split(' ')).filter_map(Scope::named).collect()
        }
        _ => Scopes::default(),
    };
    let staff = match grant {
        // The membership is looked up in the directory later.
        Grant::Access { role: Role::Staff, .. } if via != AuthSource::Token => None,
        Grant::Access { role: Role::Admin, .. } => Some(Staff::AllOrganisations),
        Grant::Access { role: Role::Organizer | Role::Staff, organisation } => organisation.map(Staff::Of),
        Grant::Access { .. } => None,
        Grant::Ticket { .. } | Grant::Admission { .. } | Grant::DeviceLink { .. } => parse_staff(&claims.jti),
    };
    Ok(Caller { user, grant, is_guest, staff, by_cookie: false, by_ticket_link: false, via, scopes })
}

/// The credential behind a token, or `None` if its claims are inconsistent.
fn auth_source(claims: &Claims, user: vestibule_engine::UserId, grant: Grant) -> Option<AuthSource> {
    let Grant::Access { role, organisation } = grant else {
        // A link for another device is meant to be passed on, so the shop does not vouch for its holder.
        let marked = claims.jti.strip_prefix(SHOP).filter(|_| !matches!(grant, Grant::DeviceLink { .. }));
        let shop = marked.and_then(|rest| rest.split_once('-')?.0.parse().ok());
        return Some(shop.map_or(AuthSource::Token, AuthSource::Shop));
    };
    Some(match (role, organisation, &claims.sid, &claims.key, &claims.shop) {
        (Role::Customer, None, Some(id), None, None) | (Role::Staff, Some(_), Some(id), None, None) => {
            AuthSource::Session(user.home().map(|_| user)?, u64::from_str_radix(id, 16).ok()?)
        }
        // Only a session grants access to an account.
        _ if user.home().is_some() => return None,
        (Role::Admin, None, Some(secret), None, None) => AuthSource::Link(RawSecret::from_hex(secret)?),
        (Role::Staff, Some(_), None, Some(id), None) => AuthSource::Key(u64::from_str_radix(id, 16).ok()?),
        (Role::Customer, None, None, None, Some(org)) => AuthSource::Shop(org.parse().ok()?),
        (_, _, None, None, None) => AuthSource::Token,
        _ => return None,
    })
}

fn parse_role(name: &str) -> Option<Role> {
    [Role::Guest, Role::Customer, Role::Staff, Role::Organizer, Role::Admin]
        .into_iter()
        .find(|role| role.as_str() == name)
}

/// Parses the staff organisation from a `jti`.
fn parse_staff(jti: &str) -> Option<Staff> {
    let (organisation, _) = jti.strip_prefix(STAFF)?.split_once('-')?;
    if organisation.is_empty() { Some(Staff::AllOrganisations) } else { organisation.parse().ok().map(Staff::Of) }
}

fn decode_segment<T: serde::de::DeserializeOwned>(encoded: &str) -> Result<T, TokenError> {
    let bytes = BASE64_URL_SAFE_NO_PAD.decode(encoded).map_err(|_| TokenError::Malformed)?;
    serde_json::from_slice(&bytes).map_err(|_| TokenError::Malformed)
}
