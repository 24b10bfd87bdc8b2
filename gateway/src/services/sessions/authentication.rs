//! Request authentication. Besides a valid token, the session, membership or API key behind it must still be active.
//!
//! Lookups are cached for two seconds, but writes to an organisation bypass the cache. If a lookup is unavailable,
//! buyers fail open, so that a failed group affects only its own showtimes. Members and API clients fail closed.

use super::service::{CachedSession, SessionService, TeamSubsetKey};
use crate::common::error::{ServiceError, TokenError};
use crate::tokens::{AuthSource, Caller, Grant, Staff, Verified};
use futures::future::BoxFuture;
use std::sync::Arc;
use vestibule_api::rights::{Scope, Scopes};
use vestibule_cluster::Consistency;
use vestibule_engine::{
    Account, AddressKey, AuthLevel, Credentials, Denial, GetActingUser, GetTeamExcerpt, GroupId, InGroup, Millis,
    OrganisationId, ResourceId, Role, ShowtimeId, Team, UserId,
};

/// Lets secret scanners recognise leaked API keys.
pub(in crate::services) const API_KEY_PREFIX: &str = "vst_";
/// For this long after a sign-in, a replica may not yet have applied the merge of the guest into the account.
const REPLICA_LAG_WINDOW: Millis = Millis::from_secs(15);

/// How long after authenticating a session may change the account's credentials.
const RECENT_AUTH_WINDOW: Millis = Millis::from_secs(10 * 60);

/// A signed-in user with their current session id and account.
pub(crate) struct SignedIn {
    pub(crate) user: UserId,
    pub(crate) session: u64,
    pub(crate) account: Box<Account>,
}

impl SessionService {
    /// Whether an authenticated caller has a confirmed account, or a shop vouches for them. Other identities cost nothing.
    pub(in crate::services) fn is_confirmed(&self, caller: Caller) -> bool {
        match caller.via {
            AuthSource::Session(account, session) => {
                self.active.get_stale(&(account, session)).flatten().is_some_and(|live| !live.is_provisional)
            }
            via => matches!(via, AuthSource::Shop(_)),
        }
    }

    /// Checks a token or an API key.
    pub(crate) async fn authenticate(&self, token: &str, is_write: bool) -> Result<Verified, ServiceError> {
        let mut verified = match token.starts_with(API_KEY_PREFIX) {
            true => self.verify_api_key(token, is_write).await?,
            false => self.ctx.tokens.verify(token).await?,
        };
        if !verified.caller.is_guest {
            verified.caller = self.resolve_permissions(verified.caller, is_write).await?;
        }
        Ok(verified)
    }

    /// Returns the caller with their current permissions.
    pub(in crate::services) fn resolve_permissions(
        &self,
        caller: Caller,
        is_write: bool,
    ) -> BoxFuture<'_, Result<Caller, ServiceError>> {
        Box::pin(async move {
            let Grant::Access { organisation, .. } = caller.grant else { return Ok(caller) };
            let (org, scopes) = match (caller.via, organisation) {
                (AuthSource::Session(user, id), None) => {
                    return match self.get_active_session(user, id, false).await {
                        Ok(live) if live.auth_level == AuthLevel::Half => Err(ServiceError::SecondFactor),
                        Err(error) if !error.is_server_error() => Err(error),
                        _ => Ok(caller),
                    };
                }
                (AuthSource::Session(user, id), Some(org)) => {
                    let live = self.get_active_session(user, id, is_write).await?;
                    let team = self.get_team_subset(TeamSubsetKey::member(org, user), is_write).await?;
                    let member = team.members.get(&user).ok_or(TokenError::Revoked)?;
                    if live.auth_level != AuthLevel::Double || live.authenticated_at <= member.signed_out_at {
                        return Err(Denial::SessionOver.into());
                    }
                    (org, Scopes::of(member.rank))
                }
                (AuthSource::Key(id), Some(org)) => {
                    (org, Scopes(self.use_api_key(org, id, is_write).await?.0 & caller.scopes.0))
                }
                (AuthSource::Link(secret), _) => return self.require_operator_session(secret).await.map(|()| caller),
                (AuthSource::Token, Some(org)) if self.is_organisation_closed(org).await => {
                    return Err(Denial::Closed.into());
                }
                _ => return Ok(caller),
            };
            let grant = Grant::Access { role: Role::Organizer, organisation: Some(org) };
            Ok(Caller { grant, staff: scopes.has(Scope::Orders).then_some(Staff::Of(org)), scopes, ..caller })
        })
    }

    /// Returns a session if it is still active. `bypass_cache` forces a linearizable read.
    pub(in crate::services) async fn get_active_session(
        &self,
        user: UserId,
        id: u64,
        bypass_cache: bool,
    ) -> Result<CachedSession, ServiceError> {
        let read = async |consistency| {
            let account = self.ctx.cluster.account(user, consistency).await?;
            Ok::<_, ServiceError>(account.and_then(|account| {
                let session = account.session(id, self.ctx.clock.now())?;
                let address = account.confirmed().map(AddressKey::of_mail);
                Some(CachedSession {
                    auth_level: session.strength,
                    began_at: session.began_at,
                    authenticated_at: session.proved_at,
                    is_provisional: account.ends_at().is_some(),
                    credentials: Credentials { address, logins: account.logins.clone(), ..Credentials::default() },
                    inbox: account.confirmed().map(AddressKey::of_inbox),
                    mail_domain: account.confirmed().and_then(|email| Some(email.rsplit_once('@')?.1.into())),
                })
            }))
        };
        let is_open =
            |live: &Option<CachedSession>| live.as_ref().is_some_and(|live| live.auth_level != AuthLevel::Half);
        let read = async {
            // A replica may lag behind a sign-in.
            let seen = if bypass_cache { None } else { read(Consistency::AppliedMin(0)).await? };
            if is_open(&seen) { Ok(seen) } else { read(Consistency::Linearizable).await }
        };
        self.active
            .get((user, id), |live| !bypass_cache && is_open(live), read)
            .await?
            .ok_or(Denial::SessionOver.into())
    }

    /// Returns a team containing only the given member or API key. Cached unless `bypass_cache` is set.
    pub(in crate::services) async fn get_team_subset(
        &self,
        subset: TeamSubsetKey,
        bypass_cache: bool,
    ) -> Result<Arc<Team>, ServiceError> {
        let TeamSubsetKey { organisation, user, key } = subset;
        let consistency =
            if user.is_some() || key.is_some() { Consistency::Linearizable } else { Consistency::AppliedMin(0) };
        let read =
            async { Ok(Arc::from(self.ctx.cluster.ask(GetTeamExcerpt(organisation, user, key), consistency).await?)) };
        let has_them = |team: &Arc<Team>| team.members.len() + team.keys.len() > 0 || (user, key) == (None, None);
        self.teams.get(subset, |team| !bypass_cache && has_them(team), read).await
    }

    /// Fails open, because tokens from `vestibule ctl` must keep working while the directory is unavailable.
    async fn is_organisation_closed(&self, organisation: OrganisationId) -> bool {
        if self.ctx.cluster.is_silent(GroupId::DIRECTORY) {
            return false;
        }
        let team = tokio::time::timeout(
            self.ctx.config.read_timeout / 8,
            self.get_team_subset(TeamSubsetKey::organisation_only(organisation), false),
        )
        .await;
        matches!(team, Ok(Ok(team)) if team.is_closed)
    }

    /// Returns the caller with the user id that owns `thing`: either the account's or a merged guest's.
    pub(crate) async fn resolve_acting_user(&self, caller: Caller, thing: ResourceId) -> Result<Caller, ServiceError> {
        let (AuthSource::Session(user, id), Err(_)) = (caller.via, caller.organiser()) else { return Ok(caller) };
        let group = match thing {
            ResourceId::Showtime(id) => id.group(),
            ResourceId::Ticket(id) => id.queue.group(),
            ResourceId::Hold(id) => id.group(),
            ResourceId::Order(id) => id.group(),
        };
        if self.ctx.cache.check_group(group, || ServiceError::HoldGone).await.is_err() {
            return Ok(caller);
        }
        let live = self.active.get_stale(&(user, id)).flatten();
        if !self.ctx.config.guests && live.as_ref().is_some_and(|live| live.is_provisional) {
            return Err(TokenError::Guest.into());
        }
        let is_recent = live
            .is_none_or(|live| self.ctx.clock.now() < live.began_at.max(live.authenticated_at) + REPLICA_LAG_WINDOW);
        let consistency = if is_recent { Consistency::Linearizable } else { Consistency::AppliedMin(0) };
        let user = self.ctx.cluster.ask(InGroup(group, GetActingUser(user, thing)), consistency).await?;
        Ok(Caller { user, ..caller })
    }

    /// Rejects an API key that is restricted to other showtimes. A key may name a showtime by a former id.
    pub(crate) async fn check_api_key_showtime(
        &self,
        caller: Caller,
        showtime: impl Future<Output = Result<Option<ShowtimeId>, ServiceError>>,
    ) -> Result<(), ServiceError> {
        let AuthSource::Key(id) = caller.via else { return Ok(()) };
        let team = self.get_team_subset(TeamSubsetKey::api_key(caller.organiser()?.organisation()?, id), false).await?;
        let only = &team.keys.get(&id).ok_or(TokenError::Revoked)?.showtimes;
        if only.is_empty() {
            return Ok(());
        }
        if let Some(showtime) = showtime.await?
            && (only.contains(&showtime)
                || self.ctx.cache.former_ids(showtime).await?.iter().any(|former| only.contains(former)))
        {
            return Ok(());
        }
        Err(ServiceError::WrongRole("this API key is restricted to specific showtimes"))
    }

    /// The caller's user id, session id and account, from a linearizable read.
    pub(crate) async fn get_own_account(&self, caller: Caller) -> Result<SignedIn, ServiceError> {
        let (user, id) = caller.session()?;
        let now = self.ctx.clock.now();
        let mut account = self.read_account(user).await?.ok_or(Denial::SessionOver)?;
        if account.session(id, now).ok_or(Denial::SessionOver)?.strength == AuthLevel::Half {
            return Err(ServiceError::SecondFactor);
        }
        account.sessions.retain(|session| now < session.ends_at());
        Ok(SignedIn { user, session: id, account })
    }

    /// Like `get_own_account`, but requires recent authentication, including the second factor if the account has one.
    pub(crate) async fn require_recent_auth(&self, caller: Caller) -> Result<SignedIn, ServiceError> {
        let SignedIn { user, session: id, account } = self.get_own_account(caller).await?;
        let now = self.ctx.clock.now();
        let session = account.session(id, now).ok_or(Denial::SessionOver)?;
        let is_fresh = now <= session.proved_at + RECENT_AUTH_WINDOW
            && (session.strength == AuthLevel::Double || !account.has_factor());
        if is_fresh { Ok(SignedIn { user, session: id, account }) } else { Err(ServiceError::SignInAgain) }
    }
}
