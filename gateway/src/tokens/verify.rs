//! The one place where tokens are checked.

use super::caller::{Caller, Grant, Staff};
use super::claims::{ACCESS, ADMISSION, Claims, GUEST, PLACE, SIGNED_IN, STAFF, TICKET};
use super::ring::KeyRing;
use crate::ground::fault::TokenFault;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use serde::Deserialize;
use std::ops::Range;
use std::time::Duration;
use vestibule_engine::{KeyAlgorithm, Role, TicketNumber, Timestamp};

/// Longer tokens are refused, in bytes.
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
    /// In seconds since 1970, as the next two.
    pub(crate) issued_at: u64,
    pub(crate) begins_at: u64,
    pub(crate) expires_at: u64,
    /// When its owner signed in by a link, if they did.
    pub(crate) signed_in_at: Option<u64>,
}

impl Verified {
    pub(super) fn check_time(&self, now: Timestamp, leeway: Duration) -> Result<(), TokenFault> {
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
) -> Result<Verified, TokenFault> {
    if token.len() > TOKEN_LEN_MAX {
        return Err(TokenFault::Malformed);
    }
    let (message, signature) = token.rsplit_once('.').ok_or(TokenFault::Malformed)?;
    let (header, claims) = message.split_once('.').ok_or(TokenFault::Malformed)?;
    if claims.contains('.') || signature.is_empty() {
        return Err(TokenFault::Malformed);
    }

    let header: Header = part(header)?;
    if header.typ.is_some_and(|typ| typ != "JWT") {
        return Err(TokenFault::Malformed);
    }
    let key = ring.public(&header.kid).ok_or(TokenFault::UnknownKey)?;
    let (name, algorithm) = key.named_algorithm();
    if header.alg != name {
        return Err(TokenFault::BadSignature);
    }
    match jsonwebtoken::crypto::verify(signature, message.as_bytes(), &key.key, algorithm) {
        Ok(true) => {}
        Ok(false) | Err(_) => return Err(TokenFault::BadSignature),
    }

    believe(&part(claims)?, key.algorithm, issuer, now, leeway)
}

/// Checks claims that were signed with a key of ours.
pub(super) fn believe(
    claims: &Claims,
    algorithm: KeyAlgorithm,
    issuer: &str,
    now: Timestamp,
    leeway: Duration,
) -> Result<Verified, TokenFault> {
    if claims.iss != issuer {
        return Err(TokenFault::WrongAudience);
    }
    if claims.exp.saturating_sub(claims.iat) > LIFE_SECS_MAX || claims.jti.is_empty() {
        return Err(TokenFault::Malformed);
    }
    let begins_at = claims.nbf.max(claims.iat);
    check_time(begins_at..claims.exp, now, leeway)?;
    let caller = grant(claims, algorithm)?;
    let signed_in_at = claims.jti.strip_prefix(SIGNED_IN).and_then(|rest| rest.split('-').next()?.parse().ok());
    Ok(Verified { caller, issued_at: claims.iat, begins_at, expires_at: claims.exp, signed_in_at })
}

fn check_time(life: Range<u64>, now: Timestamp, leeway: Duration) -> Result<(), TokenFault> {
    let (now, leeway) = (now.0 / 1_000, leeway.as_secs());
    if life.start > now.saturating_add(leeway.max(EARLY_SECS_MAX)) {
        return Err(TokenFault::NotYet);
    }
    if life.end.saturating_add(leeway) <= now {
        return Err(TokenFault::Expired);
    }
    Ok(())
}

/// What the claims prove. They must be exactly those of their audience, and signed by its algorithm.
fn grant(claims: &Claims, algorithm: KeyAlgorithm) -> Result<Caller, TokenFault> {
    let user = claims.sub.parse().map_err(|_| TokenFault::Malformed)?;
    let ticket = || {
        let showtime = claims.showtime.as_ref()?.parse().ok()?;
        let plain = claims.role.is_none() && claims.org.is_none();
        plain.then_some((showtime, TicketNumber(claims.ticket?)))
    };
    let is_of_guest = claims.role.as_deref() == Some(Role::Guest.as_str()) && claims.org.is_none();
    let grant = match (claims.aud.as_str(), algorithm) {
        (ACCESS, algorithm) if algorithm == KeyAlgorithm::Rs256 || is_of_guest => {
            let role = claims.role.as_deref().and_then(role_named).ok_or(TokenFault::Malformed)?;
            let organisation = claims.org.as_ref().map(|org| org.parse()).transpose();
            let organisation = organisation.map_err(|_| TokenFault::Malformed)?;
            if claims.showtime.is_some() || claims.ticket.is_some() || claims.position.is_some() {
                return Err(TokenFault::Malformed);
            }
            Grant::Access { role, organisation }
        }
        (TICKET, KeyAlgorithm::Ed25519) => {
            let (showtime, number) = ticket().ok_or(TokenFault::Malformed)?;
            let position = claims.position.ok_or(TokenFault::Malformed)?;
            Grant::Ticket { showtime, number, position }
        }
        (PLACE, KeyAlgorithm::Ed25519) => {
            let (showtime, _) = ticket().ok_or(TokenFault::Malformed)?;
            Grant::Place { showtime, position: claims.position.ok_or(TokenFault::Malformed)? }
        }
        (ADMISSION, KeyAlgorithm::Ed25519) => {
            let (showtime, number) = ticket().ok_or(TokenFault::Malformed)?;
            Grant::Admission { showtime, number }
        }
        _ => return Err(TokenFault::WrongAudience),
    };
    let is_guest = claims.jti.starts_with(GUEST) || matches!(grant, Grant::Access { role: Role::Guest, .. });
    let staff = match grant {
        Grant::Access { role: Role::Admin, .. } => Some(Staff::OfAll),
        Grant::Access { role: Role::Organizer | Role::Staff, organisation } => organisation.map(Staff::Of),
        Grant::Access { .. } => None,
        Grant::Ticket { .. } | Grant::Admission { .. } | Grant::Place { .. } => staff(&claims.jti),
    };
    Ok(Caller { user, grant, is_guest, staff, by_cookie: false })
}

fn role_named(name: &str) -> Option<Role> {
    [Role::Guest, Role::Customer, Role::Staff, Role::Organizer, Role::Admin]
        .into_iter()
        .find(|role| role.as_str() == name)
}

/// The house for which the owner of a token works, from its `jti`.
fn staff(jti: &str) -> Option<Staff> {
    let (organisation, _) = jti.strip_prefix(STAFF)?.split_once('-')?;
    if organisation.is_empty() { Some(Staff::OfAll) } else { organisation.parse().ok().map(Staff::Of) }
}

fn part<T: serde::de::DeserializeOwned>(encoded: &str) -> Result<T, TokenFault> {
    let bytes = BASE64_URL_SAFE_NO_PAD.decode(encoded).map_err(|_| TokenFault::Malformed)?;
    serde_json::from_slice(&bytes).map_err(|_| TokenFault::Malformed)
}
