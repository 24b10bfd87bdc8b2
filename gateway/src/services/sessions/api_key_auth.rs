//! Authentication with API keys.

use super::account_store::decode_token;
use super::authentication::API_KEY_PREFIX;
use super::service::{SessionService, TeamSubsetKey};
use crate::common::error::{ServiceError, TokenError};
use crate::tokens::{AuthSource, Caller, Grant, Verified};
use futures::future::BoxFuture;
use sha2::{Digest, Sha256};
use std::fmt;
use std::time::Duration;
use vestibule_api::rights::Scopes;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    Actor, ApiKey, GetRestoreStatus, GetTeam, Millis, OrganisationId, Role, StaffCommand, TeamChange, Timestamp,
    UserId, fingerprint,
};

/// The minimum interval between updates of a key's last-used time.
const LAST_USED_INTERVAL: Millis = Millis::from_secs(10 * 60);

/// How long rate limiting relies on the last lookup of a key. Authentication looks it up far more often.
const KNOWN_FOR: Duration = Duration::from_secs(60);

/// An API key's public id and OAuth `client_id`: the organisation, and the key's id within it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct KeyId(pub(crate) OrganisationId, pub(crate) u64);

impl KeyId {
    pub(crate) fn parse(name: &str) -> Option<Self> {
        let digits = name.strip_prefix("key_").filter(|digits| digits.len() == 32)?;
        u128::from_str_radix(digits, 16).ok().map(Self::from_bits)
    }

    /// The id within a key's secret, which need not be valid.
    pub(crate) fn of_secret(text: &str) -> Option<Self> {
        let [id, ..] = text.strip_prefix(API_KEY_PREFIX).and_then(decode_token::<3>)?;
        Some(Self::from_bits(id))
    }

    fn from_bits(bits: u128) -> Self {
        Self(OrganisationId((bits >> 64) as u64), bits as u64)
    }

    /// The user id under which the key acts.
    pub(in crate::services) fn user(self) -> UserId {
        UserId(fingerprint(&[self.to_string().as_bytes()]))
    }

    pub(in crate::services) fn bits(self) -> u128 {
        u128::from(self.0.0) << 64 | u128::from(self.1)
    }
}

impl fmt::Display for KeyId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "key_{:032x}", self.bits())
    }
}

/// How long a scanner key outlasts its showtime, so that an offline device can still sync.
pub(in crate::services) const SCANNER_KEY_GRACE: Millis = Millis::from_secs(3 * 24 * 60 * 60);
/// The engine refuses keys that last longer than a year.
const KEY_TTL_MAX: Millis = Millis::from_secs(360 * 24 * 60 * 60);

pub(in crate::services) fn scanner_key_expiry(starts_at: Timestamp, now: Timestamp) -> Timestamp {
    (starts_at.max(now) + SCANNER_KEY_GRACE).min(now + KEY_TTL_MAX)
}

impl SessionService {
    /// Returns an API key's scopes and updates its last-used time.
    pub(super) async fn use_api_key(
        &self,
        organisation: OrganisationId,
        id: u64,
        bypass_cache: bool,
    ) -> Result<Scopes, ServiceError> {
        let key = self.get_active_api_key(KeyId(organisation, id), bypass_cache).await?;
        // Scans must not write to the directory, so only a scanner's reads count as use.
        let is_scan = bypass_cache && key.is_scanner();
        if !is_scan && key.used_at.is_none_or(|at| at + LAST_USED_INTERVAL < self.ctx.clock.now()) {
            let _ = self
                .send_staff_command(StaffCommand::Team(organisation, Actor::Operator, TeamChange::UseKey(id)))
                .await;
            self.teams.evict(&TeamSubsetKey::api_key(organisation, id));
        }
        Ok(Scopes(key.scopes))
    }

    /// Whether a key is valid, for rate limiting. Its `secret` is checked if the request has it. A key that was not
    /// looked up recently is looked up only if `may_query` allows it.
    pub(crate) async fn is_valid_key(&self, id: KeyId, secret: Option<&str>, may_query: impl FnOnce() -> bool) -> bool {
        let known = self.teams.get_younger_than(&TeamSubsetKey::api_key(id.0, id.1), KNOWN_FOR);
        let key = match known.and_then(|team| team.keys.get(&id.1).cloned()) {
            None if may_query() => self.get_active_api_key(id, false).await.ok(),
            known => known,
        };
        key.is_some_and(|key| {
            self.ctx.clock.now() < key.ends_at && secret.is_none_or(|text| key.hash == Sha256::digest(text)[..])
        })
    }

    /// Authenticates a caller by an API key's secret.
    pub(in crate::services) fn verify_api_key<'a>(
        &'a self,
        text: &'a str,
        bypass_cache: bool,
    ) -> BoxFuture<'a, Result<Verified, ServiceError>> {
        Box::pin(async move {
            let id = KeyId::of_secret(text).ok_or(TokenError::Malformed)?;
            let key = self.get_active_api_key(id, bypass_cache).await?;
            if key.hash != Sha256::digest(text)[..] {
                return Err(TokenError::Revoked.into());
            }
            let user = id.user();
            let grant = Grant::Access { role: Role::Staff, organisation: Some(id.0) };
            let caller = Caller {
                via: AuthSource::Key(id.1),
                scopes: Scopes(key.scopes),
                ..Caller::without_staff_role(user, grant, false)
            };
            Ok(Verified {
                caller,
                issued_at: 0,
                begins_at: 0,
                expires_at: key.ends_at.0 / 1_000,
                signed_in_at: None,
                has_rotated_key: false,
            })
        })
    }

    /// An API key that has neither expired nor been revoked or suspended. A scanner's key is always cached, so that most scans do
    /// not wait for the directory.
    pub(in crate::services) async fn get_active_api_key(
        &self,
        KeyId(organisation, id): KeyId,
        bypass_cache: bool,
    ) -> Result<ApiKey, ServiceError> {
        let subset = TeamSubsetKey::api_key(organisation, id);
        let is_scanner =
            || self.teams.get_stale(&subset).is_some_and(|team| team.keys.get(&id).is_some_and(ApiKey::is_scanner));
        let team = self.get_team_subset(subset, bypass_cache && !is_scanner()).await?;
        let is_current = |key: &ApiKey| self.ctx.clock.now() < key.ends_at;
        match team.keys.get(&id) {
            Some(key) if is_current(key) => Ok(key.clone()),
            // The subset leaves suspended keys out, but the whole team has them.
            None if self.ctx.cluster.ask(GetRestoreStatus, Consistency::AppliedMin(0)).await?.is_some()
                && self.ctx.cluster.read(GetTeam(organisation)).await?.keys.get(&id).is_some_and(is_current) =>
            {
                Err(ServiceError::KeySuspended)
            }
            _ => Err(TokenError::Revoked.into()),
        }
    }
}
