//! Issues and verifies tokens, with keys shared by all gateways.

use super::caller::{Caller, Grant};
use super::channel_codes::CodeScope;
use super::claims::{ACCESS, ADMISSION, Claims, GUEST, PLACE, TICKET, jti_prefix};
use super::cookies::GUEST_COOKIE;
use super::key_ring::{KeyRing, generate_keys};
use super::verified_cache::Keys;
use super::verify::{LIFE_SECS_MAX, TOKEN_LEN_MAX, Verified, validate_claims, verify};
use crate::common::blocking::BlockingPool;
use crate::common::cluster_level::{ClusterLevel, Feature};
use crate::common::config::GatewayConfig;
use crate::common::error::{ServiceError, TokenError};
use crate::common::single_flight::SingleFlight;
use parking_lot::RwLock;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_api::hex::hex;
use vestibule_cluster::seams::{Clock, IdSource};
use vestibule_cluster::{ClusterCalls, Consistency};
use vestibule_engine::{
    DirectoryCommand, GetChannels, GetKeySet, GetSchedule, GroupId, KeyAlgorithm, KeySet, OrganisationId, Outcome,
    PutTokenKeys, RequestId, Role, ShowtimeId, StaffCommand, TicketId, TicketNumber, Timestamp, UserId,
};

/// How long a ticket token is valid after the beginning of the show, in seconds.
const AFTER_SHOW_SECS: u64 = 24 * 60 * 60;
/// Keys older than this are refreshed in the background.
const KEYS_AGE_MAX: Duration = Duration::from_secs(3);
/// If the keys are older than this, non-guest requests wait briefly for the refresh.
const STALE_AFTER: Duration = Duration::from_secs(4);
const REFRESH_TIMEOUT: Duration = Duration::from_millis(500);
/// A refresh that fails is logged once the keys are this old.
const WARN_AFTER: Duration = Duration::from_secs(60);
/// An unknown `kid` or issuer causes a refresh of the keys at most this often.
const RELOAD_INTERVAL_MIN: Duration = Duration::from_millis(100);
const ISSUERS_MAX: usize = 64;

/// Issues and checks tokens with the keys that all gateways share through the directory.
pub(crate) struct Tokens {
    pub(super) cluster: ClusterCalls,
    pub(super) clock: Arc<dyn Clock>,
    pub(super) ids: Arc<dyn IdSource>,
    config: Arc<GatewayConfig>,
    /// The public URL. It becomes the token issuer once the directory lists it.
    address: RwLock<Option<String>>,
    loaded: RwLock<Option<LoadedKeys>>,
    /// Keyed by the load time of the stale keys, and by whether the read is linearizable.
    loading: SingleFlight<(Option<Instant>, bool), Arc<Keys>>,
    refreshing: AtomicBool,
    /// Determines the token formats that all gateways accept. It is refreshed with the keys.
    pub(super) level: Arc<ClusterLevel>,
    pub(super) pool: BlockingPool,
}

/// The access that a place token grants. Services decide who may get one.
#[derive(Debug, Clone, Copy)]
pub(crate) struct PlaceGrant {
    /// The user whom the token acts for.
    pub(crate) owner: Caller,
    pub(crate) ticket: TicketId,
    /// A log index at which the owner had joined the queue.
    pub(crate) position: u64,
    /// When the show begins.
    pub(crate) starts_at: Timestamp,
}

#[derive(Clone)]
struct LoadedKeys {
    ring: Arc<Keys>,
    loaded_at: Instant,
}

impl Tokens {
    pub(crate) fn new(
        cluster: ClusterCalls,
        level: Arc<ClusterLevel>,
        clock: Arc<dyn Clock>,
        ids: Arc<dyn IdSource>,
        config: Arc<GatewayConfig>,
        pool: BlockingPool,
    ) -> Self {
        Self {
            cluster,
            clock,
            ids,
            config,
            loaded: RwLock::new(None),
            loading: SingleFlight::default(),
            refreshing: AtomicBool::new(false),
            level,
            address: RwLock::default(),
            pool,
        }
    }

    /// Returns the keys, loading them on first use. Stale keys are still returned, and are refreshed in the background.
    pub(crate) async fn ring(self: &Arc<Self>) -> Result<Arc<Keys>, ServiceError> {
        let known = self.loaded.read().clone();
        let Some(known) = known else {
            return self.load(None).await;
        };
        if known.loaded_at.elapsed() > KEYS_AGE_MAX && !self.refreshing.swap(true, Ordering::AcqRel) {
            let tokens = Arc::clone(self);
            tokio::spawn(async move {
                if let Err(error) = tokens.load(Some(known.loaded_at)).await {
                    if known.loaded_at.elapsed() > WARN_AFTER {
                        tracing::warn!(
                            event = "token_keys_refresh_failed",
                            code = %error.code(),
                            "the token keys cannot be refreshed"
                        );
                    }
                    tokio::time::sleep(KEYS_AGE_MAX).await;
                }
                tokens.refreshing.store(false, Ordering::Release);
            });
        }
        Ok(known.ring)
    }

    /// Loads the keys from the directory, unless another task has done so since `seen`.
    async fn load(self: &Arc<Self>, seen: Option<Instant>) -> Result<Arc<Keys>, ServiceError> {
        self.load_as(seen, Consistency::AppliedMin(0)).await
    }

    async fn load_as(
        self: &Arc<Self>,
        seen: Option<Instant>,
        consistency: Consistency,
    ) -> Result<Arc<Keys>, ServiceError> {
        let tokens = Arc::clone(self);
        let flight = (seen, consistency == Consistency::Linearizable);
        self.loading.join(flight, || async move { tokens.read(seen, consistency).await }).await
    }

    /// Reloads the keys with a linearizable read.
    pub(crate) async fn reload(self: &Arc<Self>) -> Result<Arc<Keys>, ServiceError> {
        let seen = self.loaded.read().as_ref().map(|known| known.loaded_at);
        self.load_as(seen, Consistency::Linearizable).await
    }

    pub(super) async fn fetch_key_set(&self, consistency: Consistency) -> Result<KeySet, ServiceError> {
        Ok(*self.cluster.ask(GetKeySet, consistency).await?)
    }

    async fn read(&self, seen: Option<Instant>, consistency: Consistency) -> Result<Arc<Keys>, ServiceError> {
        let known = self.loaded.read().clone();
        if let Some(known) =
            known.as_ref().filter(|known| seen != Some(known.loaded_at) && consistency != Consistency::Linearizable)
        {
            return Ok(Arc::clone(&known.ring));
        }
        let mut set = self.fetch_key_set(consistency).await?;
        // A replica that lags must not bring back a key that was retired.
        let size = |set: &KeySet| (set.version, !set.operators.is_empty(), set.issuers.len());
        if set.keys.is_empty() || known.as_ref().is_some_and(|known| size(&set) < size(&known.ring.set)) {
            set = self.fetch_key_set(Consistency::Linearizable).await?;
        }
        if set.keys.is_empty() {
            self.install(&mut set).await?;
        }
        // This keeps the known level recent. If the query fails, the next reload repeats it.
        let _ = self.level.refresh().await;
        let unlisted_address = self.address.read().clone().filter(|address| !set.issuers.contains(address));
        if let Some(address) = unlisted_address
            && set.issuers.len() < ISSUERS_MAX
            && self.cluster.staff(RequestId(self.ids.draw()), StaffCommand::NoteIssuer(address.clone())).await.is_ok()
        {
            set.issuers.push(address);
        }
        let ring = match known.filter(|known| known.ring.set == set) {
            Some(known) => known.ring,
            None => Arc::new(KeyRing::new(&set).map_err(ServiceError::internal)?.into()),
        };
        *self.loaded.write() = Some(LoadedKeys { ring: Arc::clone(&ring), loaded_at: Instant::now() });
        Ok(ring)
    }

    /// Installs keys in a new or restored cluster, unless another gateway has been faster, and adds them to `set`.
    async fn install(&self, set: &mut KeySet) -> Result<(), ServiceError> {
        let now = self.clock.now();
        // A restore has retired the configured keys, which must not become valid again.
        let keys = match self.config.first_token_keys.as_ref().filter(|_| set.former.is_empty()) {
            Some(keys) => keys.clone(),
            None => self.pool.run(move || generate_keys(now)).await?.map_err(ServiceError::internal)?,
        };
        let command = DirectoryCommand::PutTokenKeys(PutTokenKeys { keys });
        match self.cluster.directory(RequestId(self.ids.draw()), command).await?.outcome()? {
            Outcome::TokenKeys { keys, version } => {
                set.keys = keys;
                set.version = version;
                Ok(())
            }
            other => Err(ServiceError::internal(format!("unexpected outcome of installing token keys: {other:?}"))),
        }
    }

    /// Verifies a token and returns its caller and validity period. The identity service checks for revoked sessions,
    /// memberships and API keys.
    pub(crate) async fn verify(self: &Arc<Self>, token: &str) -> Result<Verified, ServiceError> {
        let ring = self.ring().await?;
        let checked = self.check(&ring, token);
        if checked.is_ok_and(|verified| verified.caller.is_guest) {
            return Ok(checked?);
        }
        let Some(loaded_at) = self.loaded.read().as_ref().map(|known| known.loaded_at) else { return Ok(checked?) };
        match checked {
            Ok(_) if loaded_at.elapsed() > STALE_AFTER && !self.cluster.is_silent(GroupId::DIRECTORY) => {
                let fresh = tokio::time::timeout(REFRESH_TIMEOUT, self.load(Some(loaded_at))).await;
                Ok(self.check(&fresh.ok().and_then(Result::ok).unwrap_or(ring), token)?)
            }
            Err(TokenError::Expired) => self.verify_rescheduled(&ring, token).await?.ok_or(TokenError::Expired.into()),
            // Another gateway may have newer keys. Wrongly rejecting a cookie would cost a guest their queue position.
            Err(TokenError::UnknownKey | TokenError::UnknownIssuer) => {
                tokio::time::sleep_until(loaded_at + RELOAD_INTERVAL_MIN).await;
                Ok(self.check(&*self.load_as(Some(loaded_at), Consistency::Linearizable).await?, token)?)
            }
            checked => Ok(checked?),
        }
    }

    /// Verifies a token with the keys that are already loaded, so that an invalid one causes no query.
    pub(crate) fn verify_locally(&self, token: &str) -> Option<Caller> {
        let ring = Arc::clone(&self.loaded.read().as_ref()?.ring);
        self.check(&ring, token).ok().map(|verified| verified.caller)
    }

    /// Accepts an expired ticket or place token if its showtime was rescheduled and is not over yet.
    async fn verify_rescheduled(&self, ring: &Keys, token: &str) -> Result<Option<Verified>, ServiceError> {
        let verified = verify(token, ring, &self.config.issuer, self.clock.now(), Duration::from_secs(LIFE_SECS_MAX));
        let Some(verified) = verified.ok().filter(|verified| self.config.guests || !verified.caller.is_guest) else {
            return Ok(None);
        };
        let (Grant::Ticket { showtime, .. } | Grant::DeviceLink { showtime, .. }) = verified.caller.grant else {
            return Ok(None);
        };
        let schedule = self.cluster.ask(GetSchedule(showtime), Consistency::AppliedMin(0)).await?;
        let moved = schedule.filter(|schedule| schedule.moved.is_some());
        let ends = moved.map(|schedule| (schedule.starts_at.0 / 1_000).saturating_add(AFTER_SHOW_SECS));
        Ok(ends.filter(|ends| *ends > self.now_secs()).map(|expires_at| Verified { expires_at, ..verified }))
    }

    fn check(&self, ring: &Keys, token: &str) -> Result<Verified, TokenError> {
        let now = self.clock.now();
        let leeway = self.config.token_leeway;
        let verified = if token.len() > TOKEN_LEN_MAX {
            return Err(TokenError::Malformed);
        } else if token.starts_with(GUEST_COOKIE) {
            ring.verify_guest(token, now, leeway)?
        } else if let Some(verified) = ring.cache.get(token, now, leeway) {
            verified
        } else {
            verify(token, ring, &self.config.issuer, now, leeway).inspect(|it| ring.cache.put(token, *it))?
        };
        // Guests may be allowed on other gateways, or may have been allowed earlier.
        if verified.caller.is_guest && !self.config.guests {
            return Err(TokenError::Guest);
        }
        Ok(verified)
    }

    /// Issues an access token. Also returns its lifetime in seconds.
    pub(crate) async fn issue_access(
        self: &Arc<Self>,
        user: UserId,
        role: Role,
        organisation: Option<OrganisationId>,
    ) -> Result<(String, u64), ServiceError> {
        // The issuer claim depends on the key set, so load the keys first.
        self.ring().await?;
        let ttl_secs = self.config.access_ttl.as_secs();
        Ok((self.sign_access(self.access_claims(ttl_secs, user, role, organisation)).await?, ttl_secs))
    }

    /// Issues the access token for a guest's cookie. It need not use RS256, because API clients, which can rely on that,
    /// never see it.
    pub(crate) async fn guest_cookie(self: &Arc<Self>, ttl_secs: u64, user: UserId) -> Result<String, ServiceError> {
        let ring = self.ring().await?;
        let now = self.now_secs();
        if let Some(value) = ring.sign_guest(user, now, now.saturating_add(ttl_secs)) {
            return Ok(value);
        }
        let claims = self.access_claims(ttl_secs, user, Role::Guest, None);
        self.sign_ed25519(&ring, &claims)
    }

    /// Signs with Ed25519, and caches the token because the next request usually presents it.
    pub(super) fn sign_ed25519(&self, ring: &Keys, claims: &Claims) -> Result<String, ServiceError> {
        let token = ring.sign_ticket(claims).map_err(ServiceError::internal)?;
        if let Ok(verified) = validate_claims(claims, KeyAlgorithm::Ed25519, self.clock.now(), self.config.token_leeway)
        {
            ring.cache.put(&token, verified);
        }
        Ok(token)
    }

    pub(super) fn access_claims(
        &self,
        ttl_secs: u64,
        user: UserId,
        role: Role,
        organisation: Option<OrganisationId>,
    ) -> Claims {
        let mark = if role == Role::Guest { GUEST } else { "" };
        let mut claims = self.claims(ACCESS, user, mark, self.now_secs().saturating_add(ttl_secs));
        claims.role = Some(role.as_str().to_owned());
        claims.org = organisation.map(|organisation| organisation.to_string());
        claims
    }

    pub(super) async fn sign_access(
        self: &Arc<Self>,
        claims: impl serde::Serialize + Send + 'static,
    ) -> Result<String, ServiceError> {
        let ring = self.ring().await?;
        self.pool.run(move || ring.sign_access(&claims)).await?.map_err(ServiceError::internal)
    }

    /// Issues a token that proves ownership of a queue ticket. It is valid until the showtime is over.
    pub(crate) async fn issue_ticket(
        self: &Arc<Self>,
        caller: Caller,
        ticket: TicketId,
        position: u64,
        starts_at: Timestamp,
    ) -> Result<String, ServiceError> {
        let mut claims = self.claims(TICKET, caller.user, &jti_prefix(caller), self.showtime_token_expiry(starts_at));
        claims.position = Some(position);
        self.sign_for_ticket(claims, ticket.queue.showtime(), ticket.number).await
    }

    /// Issues a place token, which gives another device access to the owner's holdings in one showtime. Also returns
    /// its expiry.
    pub(crate) async fn issue_place(self: &Arc<Self>, grant: PlaceGrant) -> Result<(String, Timestamp), ServiceError> {
        let PlaceGrant { owner: caller, ticket, position, starts_at } = grant;
        let exp = self.showtime_token_expiry(starts_at);
        let mut claims = self.claims(PLACE, caller.user, &jti_prefix(caller), exp);
        claims.position = Some(position);
        let token = self.sign_for_ticket(claims, ticket.queue.showtime(), ticket.number).await?;
        Ok((token, Timestamp(exp.saturating_mul(1_000))))
    }

    /// A showtime's tokens expire a day after it starts, clamped between the configured minimum lifetime and the
    /// maximum that gateways accept.
    fn showtime_token_expiry(&self, starts_at: Timestamp) -> u64 {
        let now = self.now_secs();
        let wanted = (starts_at.0 / 1_000).saturating_add(AFTER_SHOW_SECS);
        let sooner = now.saturating_add(self.config.ticket_token_ttl.as_secs());
        wanted.max(sooner).min(now.saturating_add(LIFE_SECS_MAX))
    }

    /// Issues a token that proves a ticket's admission.
    pub(crate) async fn issue_admission(
        self: &Arc<Self>,
        caller: Caller,
        showtime: ShowtimeId,
        number: TicketNumber,
        expires_at: Timestamp,
    ) -> Result<String, ServiceError> {
        let claims = self.claims(ADMISSION, caller.user, &jti_prefix(caller), expires_at.0.div_ceil(1_000));
        self.sign_for_ticket(claims, showtime, number).await
    }

    /// Creates a channel access code. `None` if the channel name cannot be encoded.
    pub(crate) async fn issue_channel_code(
        self: &Arc<Self>,
        showtime: CodeScope<'_>,
        channel: &str,
        until: Timestamp,
    ) -> Result<Option<String>, ServiceError> {
        let ring = self.ring().await?;
        Ok(match self.level.supports(Feature::UnnamedChannelCodes).await? {
            true => ring.channel_code(showtime, channel, until),
            false => ring.named_code(showtime, channel, until),
        })
    }

    /// Returns the channel and expiry of a code that is currently valid.
    pub(crate) async fn verify_channel_code(
        self: &Arc<Self>,
        showtime: CodeScope<'_>,
        code: &str,
    ) -> Result<Option<(String, Timestamp)>, ServiceError> {
        let ring = self.ring().await?;
        let verified = match ring.verify_channel_code(showtime.0, code) {
            Some(signed) => signed.resolve(showtime, self.cluster.read(GetChannels(showtime.0)).await?),
            None => ring.verify_named_code(showtime, code),
        };
        let Some((channel, mut until)) = verified else { return Ok(None) };
        if until <= self.clock.now()
            && let Some(schedule) = self.cluster.ask(GetSchedule(showtime.0), Consistency::AppliedMin(0)).await?
            && let Some(moved) = &schedule.moved
            && [moved.from, moved.before].iter().any(|start| start.0.abs_diff(until.0) < 60_000)
        {
            // The code was set to expire at the showtime's old start, so it moves with the showtime.
            until = schedule.starts_at;
        }
        Ok((self.clock.now() < until).then_some((channel, until)))
    }

    /// Returns the channel of an unexpired named code, using the keys that are already loaded.
    pub(crate) fn verify_named_code_locally(&self, showtime: ShowtimeId, code: &str) -> Option<String> {
        let (channel, until) =
            self.loaded.read().as_ref()?.ring.verify_named_code((showtime, &BTreeMap::new()), code)?;
        (self.clock.now() < until).then_some(channel)
    }

    async fn sign_for_ticket(
        self: &Arc<Self>,
        mut claims: Claims,
        showtime: ShowtimeId,
        number: TicketNumber,
    ) -> Result<String, ServiceError> {
        claims.showtime = Some(showtime.to_string());
        claims.ticket = Some(number.0);
        self.sign_ed25519(&*self.ring().await?, &claims)
    }

    fn claims(&self, audience: &str, user: UserId, mark: &str, exp: u64) -> Claims {
        let now = self.now_secs();
        Claims {
            iss: self.issuer(),
            aud: audience.to_owned(),
            sub: user.to_string(),
            exp,
            nbf: now,
            iat: now,
            jti: format!("{mark}{}", hex(&self.ids.draw().to_be_bytes())),
            role: None,
            org: None,
            showtime: None,
            ticket: None,
            position: None,
            sid: None,
            key: None,
            scope: None,
            shop: None,
        }
    }

    /// The name of the issuer in new tokens.
    pub(crate) fn issuer(&self) -> String {
        let is_known = |address: &&String| {
            self.loaded.read().as_ref().is_some_and(|known| known.ring.set.issuers.contains(address))
        };
        self.address.read().as_ref().filter(is_known).unwrap_or(&self.config.issuer).clone()
    }

    /// Sets the public URL. It becomes the issuer, unless a non-default issuer is configured.
    pub(crate) fn set_address(&self, origin: &str) {
        *self.address.write() = (self.config.issuer == GatewayConfig::default().issuer).then(|| origin.to_owned());
    }

    pub(crate) fn now_secs(&self) -> u64 {
        self.clock.now().0 / 1_000
    }
}
