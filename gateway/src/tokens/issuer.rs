//! Makes and checks tokens, with the keys that all gateways share.

use super::believed::Keys;
use super::caller::{Caller, Grant};
use super::claims::{ACCESS, ADMISSION, Claims, GUEST, PLACE, SIGNED_IN, TICKET, mark};
use super::ring::{KeyRing, make_keys};
use super::verify::{LIFE_SECS_MAX, TOKEN_LEN_MAX, Verified, believe, verify};
use crate::ground::blocking::Heavy;
use crate::ground::config::GatewayConfig;
use crate::ground::fault::{Fault, TokenFault};
use crate::ground::flights::Flights;
use parking_lot::RwLock;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_api::hex::hex;
use vestibule_cluster::seams::{Clock, IdSource};
use vestibule_cluster::{ClusterCalls, Consistency};
use vestibule_engine::{
    DirectoryAnswer, DirectoryCommand, DirectoryQuery, KeyAlgorithm, OrganisationId, Outcome, PutTokenKeys, RequestId,
    Role, Rules, ShowtimeId, TicketId, TicketNumber, Timestamp, UserId,
};

/// How long a ticket token is valid after the beginning of the show, in seconds.
const AFTER_SHOW_SECS: u64 = 24 * 60 * 60;
/// Keys older than this are refreshed in the background.
const KEYS_AGE_MAX: Duration = Duration::from_secs(60);
/// The same while cookies have to be signed with RSA: a new cluster reaches its level within seconds.
const SLOW_KEYS_AGE_MAX: Duration = Duration::from_secs(5);
/// An unknown `kid` causes a refresh of the keys at most this often.
const RELOAD_PAUSE: Duration = Duration::from_secs(2);

/// Issues and checks tokens with the keys that all gateways share through the directory.
pub(crate) struct Tokens {
    cluster: ClusterCalls,
    clock: Arc<dyn Clock>,
    ids: Arc<dyn IdSource>,
    config: Arc<GatewayConfig>,
    known: RwLock<Option<LoadedKeys>>,
    /// By when the keys were loaded that are out of date.
    loading: Flights<Option<Instant>, Arc<Keys>>,
    refreshing: AtomicBool,
    /// Whether every gateway accepts a cookie that is signed with Ed25519.
    has_quick_cookies: AtomicBool,
    heavy: Heavy,
}

/// What a place token opens. The desk decides who may have one.
#[derive(Debug, Clone, Copy)]
pub(crate) struct PlaceGrant {
    /// In whose name it acts.
    pub(crate) owner: Caller,
    pub(crate) ticket: TicketId,
    /// The log index at which they had joined.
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
        clock: Arc<dyn Clock>,
        ids: Arc<dyn IdSource>,
        config: Arc<GatewayConfig>,
        heavy: Heavy,
    ) -> Self {
        Self {
            cluster,
            clock,
            ids,
            config,
            known: RwLock::new(None),
            loading: Flights::default(),
            refreshing: AtomicBool::new(false),
            has_quick_cookies: AtomicBool::new(false),
            heavy,
        }
    }

    /// The keys, loaded at the first call. Old keys are returned too, and refreshed in the background.
    pub(crate) async fn ring(self: &Arc<Self>) -> Result<Arc<Keys>, Fault> {
        let known = self.known.read().clone();
        let Some(known) = known else {
            return self.load(None).await;
        };
        let age_max = if self.has_quick_cookies.load(Ordering::Relaxed) { KEYS_AGE_MAX } else { SLOW_KEYS_AGE_MAX };
        if known.loaded_at.elapsed() > age_max && !self.refreshing.swap(true, Ordering::AcqRel) {
            let tokens = Arc::clone(self);
            tokio::spawn(async move {
                if let Err(fault) = tokens.load(Some(known.loaded_at)).await {
                    tracing::warn!(code = %fault.code(), "the token keys cannot be refreshed");
                    tokio::time::sleep(RELOAD_PAUSE).await;
                }
                tokens.refreshing.store(false, Ordering::Release);
            });
        }
        Ok(known.ring)
    }

    /// Loads the keys from the directory, unless another task has done so since `seen`.
    async fn load(self: &Arc<Self>, seen: Option<Instant>) -> Result<Arc<Keys>, Fault> {
        let tokens = Arc::clone(self);
        self.loading.join(seen, || async move { tokens.read(seen).await }).await
    }

    async fn read(&self, seen: Option<Instant>) -> Result<Arc<Keys>, Fault> {
        if let Some(known) = self.known.read().clone()
            && seen != Some(known.loaded_at)
        {
            return Ok(known.ring);
        }
        let mut keys = Vec::new();
        for consistency in [Consistency::AppliedMin(0), Consistency::Linearizable] {
            if let DirectoryAnswer::TokenKeys { keys: found, .. } =
                self.cluster.ask_directory(&DirectoryQuery::TokenKeys, consistency).await?
            {
                keys = found;
            }
            if !keys.is_empty() {
                break;
            }
        }
        if keys.is_empty() {
            keys = match &self.config.first_token_keys {
                Some(keys) => keys.clone(),
                None => {
                    let now = self.clock.now();
                    self.heavy.run(move || make_keys(now)).await?.map_err(Fault::internal)?
                }
            };
            let command = DirectoryCommand::PutTokenKeys(PutTokenKeys { keys });
            let applied = self.cluster.directory(RequestId(self.ids.draw()), command).await?;
            keys = match applied.outcome()? {
                Outcome::TokenKeys { keys, .. } => keys,
                other => return Err(Fault::internal(format!("installing token keys gave {other:?}"))),
            };
        }
        // A level is never lowered. Without an answer, cookies are signed as before.
        if !self.has_quick_cookies.load(Ordering::Relaxed)
            && let Ok(Some(level)) = self.cluster.level().await
        {
            self.has_quick_cookies.store(Rules::at(level).signs_cookies_with_ed25519, Ordering::Relaxed);
        }
        let known = self.known.read().as_ref().map(|known| Arc::clone(&known.ring));
        let ring = match known.filter(|ring| ring.is_of(&keys)) {
            Some(ring) => ring,
            None => Arc::new(KeyRing::new(&keys).map_err(Fault::internal)?.into()),
        };
        *self.known.write() = Some(LoadedKeys { ring: Arc::clone(&ring), loaded_at: Instant::now() });
        Ok(ring)
    }

    /// Checks a token: says who sends it, and until when it is valid.
    pub(crate) async fn verify(self: &Arc<Self>, token: &str) -> Result<Verified, Fault> {
        let ring = self.ring().await?;
        let fault = match self.check(&ring, token) {
            Ok(verified) => return Ok(verified),
            Err(fault) => fault,
        };
        if fault == TokenFault::Expired {
            return self.outlived(&ring, token).await?.ok_or(fault.into());
        }
        // Another gateway may have installed a key since.
        let known = self.known.read().clone();
        if fault == TokenFault::UnknownKey
            && let Some(known) = known
            && known.loaded_at.elapsed() > RELOAD_PAUSE
        {
            let ring = self.load(Some(known.loaded_at)).await?;
            return self.check(&ring, token).map_err(Fault::from);
        }
        Err(fault.into())
    }

    /// A token that has expired with its show, if that show was moved and is not over yet.
    async fn outlived(&self, ring: &Keys, token: &str) -> Result<Option<Verified>, Fault> {
        let verified = verify(token, ring, &self.config.issuer, self.clock.now(), Duration::from_secs(LIFE_SECS_MAX));
        let Some(verified) = verified.ok().filter(|verified| self.config.guests || !verified.caller.is_guest) else {
            return Ok(None);
        };
        let (Grant::Ticket { showtime, .. } | Grant::Place { showtime, .. }) = verified.caller.grant else {
            return Ok(None);
        };
        let billing = self.cluster.billing(showtime, Consistency::AppliedMin(0)).await?;
        let moved = billing.filter(|billing| billing.moved.is_some());
        let ends = moved.map(|billing| (billing.starts_at.0 / 1_000).saturating_add(AFTER_SHOW_SECS));
        Ok(ends.filter(|ends| *ends > self.now_secs()).map(|expires_at| Verified { expires_at, ..verified }))
    }

    fn check(&self, ring: &Keys, token: &str) -> Result<Verified, TokenFault> {
        let (now, leeway) = (self.clock.now(), self.config.token_leeway);
        let known = if token.len() > TOKEN_LEN_MAX { None } else { ring.believed.get(token, now, leeway) };
        let verified = match known {
            Some(verified) => verified,
            None => {
                verify(token, ring, &self.config.issuer, now, leeway).inspect(|it| ring.believed.put(token, *it))?
            }
        };
        // Guests may be allowed on other gateways, or may have been allowed earlier.
        if verified.caller.is_guest && !self.config.guests {
            return Err(TokenFault::Guest);
        }
        Ok(verified)
    }

    /// An access token, and its lifetime in seconds.
    pub(crate) async fn access(
        self: &Arc<Self>,
        user: UserId,
        role: Role,
        organisation: Option<OrganisationId>,
    ) -> Result<(String, u64), Fault> {
        let lives_secs = self.config.access_ttl.as_secs();
        Ok((self.sign_access(self.access_claims(lives_secs, user, role, organisation)).await?, lives_secs))
    }

    /// The access token for the cookie of a guest, with this lifetime in seconds. Programs never see it, and may count on
    /// RS256 in all others.
    pub(crate) async fn guest_cookie(self: &Arc<Self>, lives_secs: u64, user: UserId) -> Result<String, Fault> {
        let (ring, claims) = (self.ring().await?, self.access_claims(lives_secs, user, Role::Guest, None));
        if self.has_quick_cookies.load(Ordering::Relaxed) {
            self.sign_quickly(&ring, &claims)
        } else {
            self.sign_access(claims).await
        }
    }

    /// Signs with Ed25519. The token is remembered, since it usually comes back with the next request.
    fn sign_quickly(&self, ring: &Keys, claims: &Claims) -> Result<String, Fault> {
        let token = ring.sign_ticket(claims).map_err(Fault::internal)?;
        let GatewayConfig { issuer, token_leeway, .. } = &*self.config;
        if let Ok(verified) = believe(claims, KeyAlgorithm::Ed25519, issuer, self.clock.now(), *token_leeway) {
            ring.believed.put(&token, verified);
        }
        Ok(token)
    }

    fn access_claims(&self, lives_secs: u64, user: UserId, role: Role, organisation: Option<OrganisationId>) -> Claims {
        let mark = if role == Role::Guest { GUEST } else { "" };
        let mut claims = self.claims(ACCESS, user, mark, self.now_secs().saturating_add(lives_secs));
        claims.role = Some(role.as_str().to_owned());
        claims.org = organisation.map(|organisation| organisation.to_string());
        claims
    }

    async fn sign_access(self: &Arc<Self>, claims: Claims) -> Result<String, Fault> {
        let ring = self.ring().await?;
        self.heavy.run(move || ring.sign_access(&claims)).await?.map_err(Fault::internal)
    }

    /// An access token for somebody who signed in by a link at that time, in seconds since 1970.
    pub(crate) async fn signed_in(
        self: &Arc<Self>,
        lives_secs: u64,
        user: UserId,
        role: Role,
        organisation: Option<OrganisationId>,
        signed_in_at: u64,
    ) -> Result<String, Fault> {
        let mut claims = self.access_claims(lives_secs, user, role, organisation);
        claims.jti = format!("{SIGNED_IN}{signed_in_at}-{}", claims.jti);
        self.sign_access(claims).await
    }

    /// A token that proves whose ticket it is. It is valid until the show is over.
    pub(crate) async fn ticket(
        self: &Arc<Self>,
        caller: Caller,
        ticket: TicketId,
        position: u64,
        starts_at: Timestamp,
    ) -> Result<String, Fault> {
        let mut claims = self.claims(TICKET, caller.user, &mark(caller), self.show_is_over(starts_at));
        claims.position = Some(position);
        self.sign_for_ticket(claims, ticket.showtime, ticket.number).await
    }

    /// A token that opens on another device what its owner has in one showtime, and when it expires.
    pub(crate) async fn place(self: &Arc<Self>, grant: PlaceGrant) -> Result<(String, Timestamp), Fault> {
        let PlaceGrant { owner: caller, ticket, position, starts_at } = grant;
        let exp = self.show_is_over(starts_at);
        let mut claims = self.claims(PLACE, caller.user, &mark(caller), exp);
        claims.position = Some(position);
        let token = self.sign_for_ticket(claims, ticket.showtime, ticket.number).await?;
        Ok((token, Timestamp(exp.saturating_mul(1_000))))
    }

    /// When tokens for a show expire: a day after its beginning, but not before the configured lifetime is over, and
    /// not after the longest lifetime that gateways accept.
    fn show_is_over(&self, starts_at: Timestamp) -> u64 {
        let now = self.now_secs();
        let wanted = (starts_at.0 / 1_000).saturating_add(AFTER_SHOW_SECS);
        let sooner = now.saturating_add(self.config.ticket_token_ttl.as_secs());
        wanted.max(sooner).min(now.saturating_add(LIFE_SECS_MAX))
    }

    /// A token that proves that a ticket was admitted.
    pub(crate) async fn admission(
        self: &Arc<Self>,
        caller: Caller,
        showtime: ShowtimeId,
        number: TicketNumber,
        expires_at: Timestamp,
    ) -> Result<String, Fault> {
        let claims = self.claims(ADMISSION, caller.user, &mark(caller), expires_at.0.div_ceil(1_000));
        self.sign_for_ticket(claims, showtime, number).await
    }

    /// A code that opens a channel until then; `None` if no code can be made for this name.
    pub(crate) async fn code(
        self: &Arc<Self>,
        showtime: ShowtimeId,
        channel: &str,
        until: Timestamp,
    ) -> Result<Option<String>, Fault> {
        Ok(self.ring().await?.code(showtime, channel, until))
    }

    /// The channel that a code opens now, and until when.
    pub(crate) async fn channel_of(
        self: &Arc<Self>,
        showtime: ShowtimeId,
        code: &str,
    ) -> Result<Option<(String, Timestamp)>, Fault> {
        let Some((channel, mut until)) = self.ring().await?.channel_of(showtime, code) else { return Ok(None) };
        if until <= self.clock.now()
            && let Some(billing) = self.cluster.billing(showtime, Consistency::AppliedMin(0)).await?
            && let Some(moved) = &billing.moved
            && [moved.from, moved.before].iter().any(|start| start.0.abs_diff(until.0) < 60_000)
        {
            // It was to last until the show, to the minute.
            until = billing.starts_at;
        }
        Ok((self.clock.now() < until).then_some((channel, until)))
    }

    async fn sign_for_ticket(
        self: &Arc<Self>,
        mut claims: Claims,
        showtime: ShowtimeId,
        number: TicketNumber,
    ) -> Result<String, Fault> {
        claims.showtime = Some(showtime.to_string());
        claims.ticket = Some(number.0);
        self.sign_quickly(&*self.ring().await?, &claims)
    }

    fn claims(&self, audience: &str, user: UserId, mark: &str, exp: u64) -> Claims {
        let now = self.now_secs();
        Claims {
            iss: self.config.issuer.clone(),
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
        }
    }

    pub(crate) fn now_secs(&self) -> u64 {
        self.clock.now().0 / 1_000
    }
}
