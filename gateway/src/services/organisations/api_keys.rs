//! API keys, and the handover of buyers authenticated by an organisation's own shop.

use super::service::OrganisationService;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation;
use crate::services::sessions::TeamSubsetKey;
use crate::services::sessions::account_store::{encode_token, is_refusal};
use crate::services::sessions::api_key_auth::KeyId;
use crate::services::sessions::authentication::API_KEY_PREFIX;
use crate::tokens::{AuthSource, Caller, Grant};
use sha2::{Digest, Sha256};
use vestibule_api::rights::{Scope, Scopes};
use vestibule_engine::{
    Actor, ApiKey, GetSuspendedKeys, GetTeam, Millis, OrganisationId, Refusal, Role, ShowtimeId, TeamChange, Timestamp,
    UserId, fingerprint,
};
use vestibule_outbound::Address;
/// The lifetime of the link that hands a buyer over from a shop.
const HANDOVER_TTL: Millis = Millis::from_secs(10 * 60);

/// The parameters for a new API key.
#[derive(Debug, Clone)]
pub(crate) struct ApiKeyParams {
    pub(crate) name: String,
    pub(crate) scopes: Vec<String>,
    pub(crate) showtimes: Vec<ShowtimeId>,
    pub(crate) redirect_uris: Vec<String>,
    pub(crate) ends_at: Timestamp,
}

impl OrganisationService {
    /// The door that a paired scanner belongs to.
    pub(in crate::services) async fn paired_door(&self, caller: Caller) -> Result<Option<String>, ServiceError> {
        let AuthSource::Key(id) = caller.via else { return Ok(None) };
        let team = self
            .sessions
            .get_team_subset(TeamSubsetKey::api_key(caller.organiser()?.organisation()?, id), false)
            .await?;
        Ok(team.keys.get(&id).filter(|key| key.is_scanner()).map(|key| key.name.clone()))
    }

    /// Creates an API key for the caller's organisation. Returns its id and its secret, of which only a hash is stored.
    pub(crate) async fn create_api_key(
        &self,
        caller: Caller,
        new: ApiKeyParams,
        key: &IdempotencyKey,
    ) -> Result<(KeyId, String), ServiceError> {
        self.add_api_key(caller, caller.require_scope(Scope::Team)?.organisation()?, new, key).await
    }

    /// Like [`Self::create_api_key`], but the calling code must check authorisation.
    pub(in crate::services) async fn add_api_key(
        &self,
        caller: Caller,
        organisation: OrganisationId,
        ApiKeyParams { name, scopes, showtimes, redirect_uris, ends_at }: ApiKeyParams,
        key: &IdempotencyKey,
    ) -> Result<(KeyId, String), ServiceError> {
        validation::check_name("name", &name)?;
        let scopes: Option<Scopes> =
            scopes.iter().map(|name| Scope::named(name).filter(|scope| *scope != Scope::Team)).collect();
        let scopes = scopes.filter(|scopes| scopes.0 != 0).ok_or_else(|| {
            let known: Scopes = Scope::all().filter(|scope| *scope != Scope::Team).collect();
            out_of_bounds("scopes", format!("expected one or more of {}", known.names().join(", ")))
        })?;
        // Such a key can change the bank account.
        if scopes.has(Scope::Money) && caller.session().is_ok() {
            self.sessions.require_recent_auth(caller).await?;
        }
        if redirect_uris.iter().any(|uri| uri.contains('#') || Address::of_operator(uri).is_err()) {
            return Err(out_of_bounds("redirectUris", "each must be an https URL without a fragment"));
        }
        for &showtime in showtimes.iter().take(101) {
            let owned = self.ctx.get_own_showtime(caller, showtime).await;
            owned.map_err(|error| {
                if error.is_server_error() {
                    error
                } else {
                    out_of_bounds("showtimeIds", "each showtime must belong to this organisation")
                }
            })?;
        }
        let parts: &[&[u8]] = &[b"key", &organisation.0.to_be_bytes(), &caller.user.0.to_be_bytes(), name.as_bytes()];
        let [high, low] = self.sessions.derive_secrets(key, parts).await?;
        let [id, _] = self.sessions.derive_secrets(&key.step("id"), parts).await?;
        let id = KeyId(organisation, id.expose() as u64);
        let text = format!("{API_KEY_PREFIX}{}", encode_token(&[id.bits(), high.expose(), low.expose()]));
        let stored = ApiKey {
            name,
            hash: Sha256::digest(&text).into(),
            scopes: scopes.0,
            showtimes,
            redirect_uris,
            ends_at,
            used_at: None,
        };
        let (actor, _) = self.audit_actor(caller).await?;
        self.send_team_change(organisation, actor, TeamChange::AddKey(id.1, stored)).await.map(|()| (id, text))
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

    /// The keys of the caller's organisation that a restore has suspended.
    pub(crate) async fn list_restored_keys(&self, caller: Caller) -> Result<Vec<KeyId>, ServiceError> {
        let organisation = caller.require_scope(Scope::Team)?.organisation()?;
        let ids = self.ctx.cluster.read(GetSuspendedKeys(organisation)).await?;
        Ok(ids.into_iter().map(|id| KeyId(organisation, id)).collect())
    }

    /// Makes a suspended key valid again, and makes the caller the owner of a key that has lost its own.
    pub(crate) async fn confirm_api_key(&self, caller: Caller, name: &str) -> Result<(), ServiceError> {
        let done = self.change_team(caller, TeamChange::ConfirmKey(self.get_api_key(caller, name).await?.0.1)).await;
        done.map_err(|error| if is_refusal(&error, Refusal::NoSuchUser) { ServiceError::NoSuchKey } else { error })
    }

    /// The suspended keys of all organisations that have not expired, each with whether it belongs to a scanner.
    pub(crate) async fn list_all_suspended_keys(&self) -> Result<Vec<(KeyId, bool)>, ServiceError> {
        let mut all = Vec::new();
        let now = self.ctx.clock.now();
        for organisation in self.list_team_summaries().await?.into_keys() {
            let suspended = self.ctx.cluster.read(GetSuspendedKeys(organisation)).await?;
            if !suspended.is_empty() {
                let keys = self.ctx.cluster.read(GetTeam(organisation)).await?.keys.into_iter();
                let keys = keys.filter(|(id, key)| suspended.contains(id) && now < key.ends_at);
                all.extend(keys.map(|(id, key)| (KeyId(organisation, id), key.is_scanner())));
            }
        }
        Ok(all)
    }

    /// Confirms a key for an operator. A key that was removed meanwhile stays removed.
    pub(crate) async fn confirm_key_as_operator(&self, KeyId(organisation, id): KeyId) -> Result<(), ServiceError> {
        match self.send_team_change(organisation, Actor::Operator, TeamChange::ConfirmKey(id)).await {
            Err(error) if is_refusal(&error, Refusal::NoSuchUser) => Ok(()),
            confirmed => confirmed,
        }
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
            self.ctx.get_own_showtime(caller, id).await?;
        }
        let user = UserId(fingerprint(&[b"shop", &organisation.0.to_be_bytes(), subject.as_bytes()]));
        let token = self.ctx.tokens.sign_payload("handover", (organisation, user, showtime), HANDOVER_TTL).await?;
        Ok((shop_buyer(organisation, user), self.ctx.site().url(&format!("/vouched/{token}"))))
    }

    /// Verifies a handover token, and returns its buyer and target showtime.
    pub(crate) async fn open_shop_handover(&self, token: &str) -> Result<(Caller, Option<ShowtimeId>), ServiceError> {
        let (organisation, user, showtime) = self.ctx.tokens.verify_payload("handover", token).await?;
        Ok((shop_buyer(organisation, user), showtime))
    }
}

fn shop_buyer(organisation: OrganisationId, user: UserId) -> Caller {
    Caller {
        via: AuthSource::Shop(organisation),
        ..Caller::without_staff_role(user, Grant::Access { role: Role::Customer, organisation: None }, false)
    }
}
