//! The keys of programs, and the buyers for whom the shop of a house vouches.

use super::authentication::KEY_PREFIX;
use super::account_store::{is_refusal, read_token, write_token};
use crate::services::state::Desk;
use crate::common::error::{Fault, TokenFault, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation;
use crate::tokens::{Caller, Grant, Verified, Via};
use sha2::{Digest, Sha256};
use std::fmt;
use vestibule_api::rights::{Scope, Scopes};
use vestibule_engine::{
    Actor, ApiKey, Millis, OrganisationId, Refusal, Role, ShowtimeId, StaffCommand, TeamChange, Timestamp, UserId,
    fingerprint,
};
use vestibule_outbound::Address;

/// The last use of a key is noted this often at most.
const USE_PAUSE: Millis = Millis::from_secs(10 * 60);
/// How long the link works by which a shop hands a browser over.
const HANDOVER_LIFE: Millis = Millis::from_secs(10 * 60);

/// The public name of a key, which is also its `client_id`: its house, and its id there.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct KeyId(pub(crate) OrganisationId, pub(crate) u64);

impl KeyId {
    pub(crate) fn named(name: &str) -> Option<Self> {
        let digits = name.strip_prefix("key_").filter(|digits| digits.len() == 32)?;
        u128::from_str_radix(digits, 16).ok().map(Self::of)
    }

    fn of(bits: u128) -> Self {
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

/// A key that is to be made.
#[derive(Debug, Clone)]
pub(crate) struct NewKey {
    pub(crate) name: String,
    pub(crate) scopes: Vec<String>,
    pub(crate) showtimes: Vec<ShowtimeId>,
    pub(crate) redirect_uris: Vec<String>,
    pub(crate) ends_at: Timestamp,
}

impl Desk {
    /// Makes a key for the caller's house. Gives its text, of which only a hash is stored.
    pub(crate) async fn add_key(
        &self,
        caller: Caller,
        new: NewKey,
        key: &IdempotencyKey,
    ) -> Result<(KeyId, String), Fault> {
        let (house, NewKey { name, scopes, showtimes, redirect_uris, ends_at }) =
            (caller.may(Scope::Team)?.organisation()?, new);
        validation::check_name("name", &name)?;
        let scopes: Option<Scopes> =
            scopes.iter().map(|name| Scope::named(name).filter(|scope| *scope != Scope::Team)).collect();
        let scopes = scopes
            .filter(|scopes| scopes.0 != 0)
            .ok_or_else(|| out_of_bounds("scopes", "a key needs one or more that keys can have"))?;
        if redirect_uris.iter().any(|uri| uri.contains('#') || Address::of_operator(uri).is_err()) {
            return Err(out_of_bounds("redirectUris", "each is an https address without a fragment"));
        }
        for &showtime in showtimes.iter().take(101) {
            let owned = self.own_showtime(caller, showtime).await;
            owned.map_err(|fault| {
                if fault.is_accident() { fault } else { out_of_bounds("showtimeIds", "one is not of this house") }
            })?;
        }
        let parts: &[&[u8]] = &[b"key", &house.0.to_be_bytes(), &caller.user.0.to_be_bytes(), name.as_bytes()];
        let ([high, low], [id, _]) = (self.secrets(key, parts).await?, self.secrets(&key.step("id"), parts).await?);
        let id = KeyId(house, id as u64);
        let text = format!("{KEY_PREFIX}{}", write_token(&[id.bits(), high, low]));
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

    /// A key of the caller's house.
    pub(crate) async fn see_key(&self, caller: Caller, name: &str) -> Result<(KeyId, ApiKey), Fault> {
        let id = KeyId::named(name)
            .filter(|id| caller.organiser().and_then(|it| it.organisation()) == Ok(id.0))
            .ok_or(Fault::NoSuchKey)?;
        Ok((id, self.see_team(caller).await?.keys.remove(&id.1).ok_or(Fault::NoSuchKey)?))
    }

    /// Removes one.
    pub(crate) async fn remove_key(&self, caller: Caller, name: &str) -> Result<(), Fault> {
        let removed = self.change_team(caller, TeamChange::RemoveKey(self.see_key(caller, name).await?.0.1)).await;
        removed.map_err(|fault| if is_refusal(&fault, Refusal::NoSuchUser) { Fault::NoSuchKey } else { fault })
    }

    /// A key that has not ended.
    pub(super) async fn live_key(&self, KeyId(house, id): KeyId, is_exact: bool) -> Result<ApiKey, Fault> {
        let team = self.excerpt((house, None, Some(id)), is_exact).await?;
        team.keys.get(&id).filter(|key| self.clock.now() < key.ends_at).cloned().ok_or(TokenFault::Withdrawn.into())
    }

    /// What the text of a key proves.
    pub(super) async fn verify_key(&self, text: &str, is_exact: bool) -> Result<Verified, Fault> {
        let [id, ..] = text.strip_prefix(KEY_PREFIX).and_then(read_token::<3>).ok_or(TokenFault::Malformed)?;
        let id = KeyId::of(id);
        let key = self.live_key(id, is_exact).await?;
        if key.hash != Sha256::digest(text)[..] {
            return Err(TokenFault::Withdrawn.into());
        }
        let (user, grant) = (
            UserId(fingerprint(&[id.to_string().as_bytes()])),
            Grant::Access { role: Role::Staff, organisation: Some(id.0) },
        );
        let caller = Caller { via: Via::Key(id.1), scopes: Scopes(key.scopes), ..Caller::plain(user, grant, false) };
        Ok(Verified {
            caller,
            issued_at: 0,
            begins_at: 0,
            expires_at: key.ends_at.0 / 1_000,
            signed_in_at: None,
            has_former_key: false,
        })
    }

    /// The scopes of a key that is being used.
    pub(super) async fn key_scopes(&self, house: OrganisationId, id: u64, is_exact: bool) -> Result<Scopes, Fault> {
        let key = self.live_key(KeyId(house, id), is_exact).await?;
        if key.used_at.is_none_or(|at| at + USE_PAUSE < self.clock.now()) {
            let _ = self.send_staff(StaffCommand::Team(house, Actor::Operator, TeamChange::UseKey(id))).await;
            self.people.teams.forget(&(house, None, Some(id)));
        }
        Ok(Scopes(key.scopes))
    }

    /// The buyer whom the shop of the caller's house knows by this name, and the address of a page that makes a browser theirs.
    pub(crate) async fn vouch(
        &self,
        caller: Caller,
        subject: &str,
        showtime: Option<ShowtimeId>,
    ) -> Result<(Caller, String), Fault> {
        let house = caller.may(Scope::Buyers)?.organisation()?;
        if !(1..=255).contains(&subject.len()) {
            return Err(out_of_bounds("subject", "it has 1 to 255 bytes"));
        }
        if let Some(id) = showtime {
            self.own_showtime(caller, id).await?;
        }
        let user = UserId(fingerprint(&[b"shop", &house.0.to_be_bytes(), subject.as_bytes()]));
        let token = self.tokens.seal("handover", (house, user, showtime), HANDOVER_LIFE).await?;
        Ok((shop_buyer(house, user), self.site().url(&format!("/vouched/{token}"))))
    }

    /// The buyer of such a page, and the showtime to which they want to go.
    pub(crate) async fn handed_over(&self, token: &str) -> Result<(Caller, Option<ShowtimeId>), Fault> {
        let (house, user, showtime) = self.tokens.open("handover", token).await?;
        Ok((shop_buyer(house, user), showtime))
    }
}

fn shop_buyer(house: OrganisationId, user: UserId) -> Caller {
    Caller {
        via: Via::Shop(house),
        ..Caller::plain(user, Grant::Access { role: Role::Customer, organisation: None }, false)
    }
}
