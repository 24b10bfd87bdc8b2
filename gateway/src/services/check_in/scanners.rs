//! Paired scanners. A scanner is an API key that has only the scope `scan` for one showtime, named after its door.

use super::service::{CheckInService, parse_door};
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::services::organisations::api_keys::ApiKeyParams;
use crate::services::sessions::account_store::is_refusal;
use crate::services::sessions::api_key_auth::{KeyId, scanner_key_expiry};
use crate::tokens::{AuthSource, Caller};
use vestibule_api::rights::Scope;
use vestibule_engine::{GetTeam, Refusal, ShowtimeId, TeamChange, Timestamp};

/// A paired device.
pub(crate) struct Scanner {
    pub(crate) id: KeyId,
    pub(crate) door: String,
    pub(crate) expires_at: Timestamp,
}

/// A newly paired device with its secret, which is not stored.
pub(crate) struct Pairing {
    pub(crate) scanner: Scanner,
    pub(crate) key: String,
    /// The scanner page, with the key in the fragment so that it reaches no server log.
    pub(crate) url: String,
}

impl CheckInService {
    /// Creates a device's API key.
    pub(crate) async fn pair_scanner(
        &self,
        caller: Caller,
        id: ShowtimeId,
        door: &str,
        key: &IdempotencyKey,
    ) -> Result<Pairing, ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        if matches!(caller.via, AuthSource::Key(_)) {
            return Err(ServiceError::WrongRole("an API key cannot create other keys: pair scanners as a member"));
        }
        let door = parse_door(door)?.to_owned();
        let now = self.ctx.clock.now();
        let event = self.ctx.cached_event(showtime.info.event).await?;
        let ends_at = event.stated_end(showtime.starts_at(), showtime.info.venue).unwrap_or(showtime.starts_at());
        let expires_at = scanner_key_expiry(ends_at, now);
        let params = ApiKeyParams {
            name: door.clone(),
            scopes: vec![Scope::Scan.as_str().to_owned()],
            showtimes: vec![id],
            redirect_uris: Vec::new(),
            ends_at: expires_at,
        };
        let organisation = showtime.info.organisation;
        let request = key.step(&format!("scanner {id}"));
        let (key_id, key) = self.organisations.add_api_key(caller, organisation, params, &request).await?;
        let mut fragment = form_urlencoded::Serializer::new(String::new());
        let fragment = fragment.append_pair("key", &key).append_pair("door", &door).finish();
        let url = self.ctx.site().url(&format!("/door/{id}#{fragment}"));
        Ok(Pairing { scanner: Scanner { id: key_id, door, expires_at }, key, url })
    }

    /// The devices whose keys have not expired, sorted by door.
    pub(crate) async fn list_scanners(&self, caller: Caller, id: ShowtimeId) -> Result<Vec<Scanner>, ServiceError> {
        let organisation = self.ctx.get_own_showtime(caller, id).await?.1.info.organisation;
        let keys = self.ctx.cluster.read(GetTeam(organisation)).await?.keys;
        let now = self.ctx.clock.now();
        let mut ids = self.ctx.cache.former_ids(id).await?;
        ids.push(id);
        let mut scanners: Vec<_> = keys
            .into_iter()
            .filter(|(_, key)| key.is_scanner() && now < key.ends_at)
            .filter(|(_, key)| ids.iter().any(|id| key.showtimes == [*id]))
            .map(|(number, key)| Scanner { id: KeyId(organisation, number), door: key.name, expires_at: key.ends_at })
            .collect();
        scanners.sort_by(|a, b| a.door.cmp(&b.door));
        Ok(scanners)
    }

    /// Revokes the key of one of a showtime's devices. Other API keys appear not to exist.
    pub(crate) async fn revoke_scanner(&self, caller: Caller, id: ShowtimeId, name: &str) -> Result<(), ServiceError> {
        let scanners = self.list_scanners(caller, id).await?;
        let key = KeyId::parse(name).filter(|key| scanners.iter().any(|scanner| scanner.id == *key));
        let KeyId(organisation, number) = key.ok_or(ServiceError::NoSuchKey)?;
        let (actor, _) = self.organisations.audit_actor(caller).await?;
        let removed = self.organisations.send_team_change(organisation, actor, TeamChange::RemoveKey(number)).await;
        removed.map_err(|error| if is_refusal(&error, Refusal::NoSuchUser) { ServiceError::NoSuchKey } else { error })
    }
}
