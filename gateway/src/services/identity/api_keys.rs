//! API keys, and the handover of buyers authenticated by an organisation's own shop.

use super::authentication::API_KEY_PREFIX;
use super::account_store::{is_refusal, decode_token, encode_token};
use crate::services::state::AppState;
use crate::common::error::{ServiceError, TokenError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation;
use crate::tokens::{Caller, Grant, Verified, AuthSource};
use sha2::{Digest, Sha256};
use std::fmt;
use vestibule_api::rights::{Scope, Scopes};
use vestibule_engine::{
    Actor, ApiKey, Millis, OrganisationId, Refusal, Role, ShowtimeId, StaffCommand, TeamChange, Timestamp, UserId,
    fingerprint,
};
use vestibule_outbound::Address;

/// The minimum interval between updates of a key's last-used time.
const LAST_USED_INTERVAL: Millis = Millis::from_secs(10 * 60);
/// The lifetime of the link that hands a buyer over from a shop.
const HANDOVER_TTL: Millis = Millis::from_secs(10 * 60);

/// An API key's public id and OAuth `client_id`: the organisation, and the key's id within it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct KeyId(pub(crate) OrganisationId, pub(crate) u64);

impl KeyId {
    pub(crate) fn parse(name: &str) -> Option<Self> {
        let digits = name.strip_prefix("key_").filter(|digits| digits.len() == 32)?;
        u128::from_str_radix(digits, 16).ok().map(Self::from_bits)
    }

    fn from_bits(bits: u128) -> Self {
        Self(OrganisationId((bits >> 64) as u64), bits as u64)
    }

    fn bits(self) -> u128 {
        u128::from(self.0.0) << 64 | u128::from(self.1)
    }
}

impl fmt::Display for KeyId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "key_{:032x}", self.bits())
    }
}

/// The parameters for a new API key.
#[derive(Debug, Clone)]
pub(crate) struct ApiKeyParams {
    pub(crate) name: String,
    pub(crate) scopes: Vec<String>,
    pub(crate) showtimes: Vec<ShowtimeId>,
    pub(crate) redirect_uris: Vec<String>,
    pub(crate) ends_at: Timestamp,
}

impl AppState {
    /// Creates an API key for the caller's organisation. Returns its id and its secret, of which only a hash is stored.
    pub(crate) async fn create_api_key(
        &self,
        caller: Caller,
        new: ApiKeyParams,
        key: &IdempotencyKey,
    ) -> Result<(KeyId, String), ServiceError> {
        let (organisation, ApiKeyParams { name, scopes, showtimes, redirect_uris, ends_at }) =
            (caller.require_scope(Scope::Team)?.organisation()?, new);
        validation::check_name("name", &name)?;
        let scopes: Option<Scopes> =
            scopes.iter().map(|name| Scope::named(name).filter(|scope| *scope != Scope::Team)).collect();
        let scopes = scopes
            .filter(|scopes| scopes.0 != 0)
            .ok_or_else(|| out_of_bounds("scopes", "expected one or more scopes that are available to API keys"))?;
        if redirect_uris.iter().any(|uri| uri.contains('#') || Address::of_operator(uri).is_err()) {
            return Err(out_of_bounds("redirectUris", "each must be an https URL without a fragment"));
        }
        for &showtime in showtimes.iter().take(101) {
            let owned = self.get_own_showtime(caller, showtime).await;
            owned.map_err(|error| {
                if error.is_server_error() { error } else { out_of_bounds("showtimeIds", "each showtime must belong to this organisation") }
            })?;
        }
        let parts: &[&[u8]] = &[b"key", &organisation.0.to_be_bytes(), &caller.user.0.to_be_bytes(), name.as_bytes()];
        let ([high, low], [id, _]) = (self.derive_secrets(key, parts).await?, self.derive_secrets(&key.step("id"), parts).await?);
        let id = KeyId(organisation, id as u64);
        let text = format!("{API_KEY_PREFIX}{}", encode_token(&[id.bits(), high, low]));
        let stored = ApiKey {
            name,
            hash: Sha256::digest(&text).into(),
            scopes: scopes.0,
            showtimes,
            redirect_uris,
            ends_at,
            used_at: None,
        };
        self.change_team(caller, TeamChange::AddKey(id.1, stored)).await.map(|()| (id, text))
    }

    /// An API key of the caller's organisation.
    pub(crate) async fn get_api_key(&self, caller: Caller, name: &str) -> Result<(KeyId, ApiKey), ServiceError> {
        let id = KeyId::parse(name)
            .filter(|id| caller.organiser().and_then(|it| it.organisation()) == Ok(id.0))
            .ok_or(ServiceError::NoSuchKey)?;
        Ok((id, self.get_team(caller).await?.keys.remove(&id.1).ok_or(ServiceError::NoSuchKey)?))
    }

    pub(crate) async fn revoke_api_key(&self, caller: Caller, name: &str) -> Result<(), ServiceError> {
        let removed = self.change_team(caller, TeamChange::RemoveKey(self.get_api_key(caller, name).await?.0.1)).await;
        removed.map_err(|error| if is_refusal(&error, Refusal::NoSuchUser) { ServiceError::NoSuchKey } else { error })
    }

    /// An API key that has neither expired nor been revoked.
    pub(super) async fn get_active_api_key(&self, KeyId(organisation, id): KeyId, bypass_cache: bool) -> Result<ApiKey, ServiceError> {
        let team = self.get_team_subset((organisation, None, Some(id)), bypass_cache).await?;
        team.keys.get(&id).filter(|key| self.clock.now() < key.ends_at).cloned().ok_or(TokenError::Revoked.into())
    }

    /// Authenticates a caller by an API key's secret.
    pub(super) async fn verify_api_key(&self, text: &str, bypass_cache: bool) -> Result<Verified, ServiceError> {
        let [id, ..] = text.strip_prefix(API_KEY_PREFIX).and_then(decode_token::<3>).ok_or(TokenError::Malformed)?;
        let id = KeyId::from_bits(id);
        let key = self.get_active_api_key(id, bypass_cache).await?;
        if key.hash != Sha256::digest(text)[..] {
            return Err(TokenError::Revoked.into());
        }
        let (user, grant) = (
            UserId(fingerprint(&[id.to_string().as_bytes()])),
            Grant::Access { role: Role::Staff, organisation: Some(id.0) },
        );
        let caller = Caller { via: AuthSource::Key(id.1), scopes: Scopes(key.scopes), ..Caller::plain(user, grant, false) };
        Ok(Verified {
            caller,
            issued_at: 0,
            begins_at: 0,
            expires_at: key.ends_at.0 / 1_000,
            signed_in_at: None,
            has_rotated_key: false,
        })
    }

    /// Returns an API key's scopes and updates its last-used time.
    pub(super) async fn use_api_key(&self, organisation: OrganisationId, id: u64, bypass_cache: bool) -> Result<Scopes, ServiceError> {
        let key = self.get_active_api_key(KeyId(organisation, id), bypass_cache).await?;
        if key.used_at.is_none_or(|at| at + LAST_USED_INTERVAL < self.clock.now()) {
            let _ = self.send_staff_command(StaffCommand::Team(organisation, Actor::Operator, TeamChange::UseKey(id))).await;
            self.identity_state.teams.evict(&(organisation, None, Some(id)));
        }
        Ok(Scopes(key.scopes))
    }

    /// Returns the buyer that the organisation's shop identifies as `subject`, and a URL that signs a browser in as
    /// that buyer.
    pub(crate) async fn create_shop_handover(
        &self,
        caller: Caller,
        subject: &str,
        showtime: Option<ShowtimeId>,
    ) -> Result<(Caller, String), ServiceError> {
        let organisation = caller.require_scope(Scope::Buyers)?.organisation()?;
        if !(1..=255).contains(&subject.len()) {
            return Err(out_of_bounds("subject", "must be 1 to 255 bytes"));
        }
        if let Some(id) = showtime {
            self.get_own_showtime(caller, id).await?;
        }
        let user = UserId(fingerprint(&[b"shop", &organisation.0.to_be_bytes(), subject.as_bytes()]));
        let token = self.tokens.sign_payload("handover", (organisation, user, showtime), HANDOVER_TTL).await?;
        Ok((shop_buyer(organisation, user), self.site().url(&format!("/vouched/{token}"))))
    }

    /// Verifies a handover token, and returns its buyer and target showtime.
    pub(crate) async fn open_shop_handover(&self, token: &str) -> Result<(Caller, Option<ShowtimeId>), ServiceError> {
        let (organisation, user, showtime) = self.tokens.verify_payload("handover", token).await?;
        Ok((shop_buyer(organisation, user), showtime))
    }
}

fn shop_buyer(organisation: OrganisationId, user: UserId) -> Caller {
    Caller {
        via: AuthSource::Shop(organisation),
        ..Caller::plain(user, Grant::Access { role: Role::Customer, organisation: None }, false)
    }
}
