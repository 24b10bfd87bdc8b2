//! The state and dependencies of [`SessionService`].

use crate::common::config::HeavyWork;
use crate::common::secret::RawSecret;
use crate::common::ttl_cache::TtlCache;
use crate::services::context::Context;
use crate::services::notifications::NotificationService;
use std::sync::{Arc, OnceLock};
use tokio::sync::Semaphore;
use vestibule_auth::password::Pool;
use vestibule_auth::provider::Provider;
use vestibule_engine::{AddressKey, AuthLevel, Credentials, OrganisationId, Team, Timestamp, UserId};

/// The maximum number of concurrent requests for an emailed link.
const LINK_REQUESTS_MAX: usize = 256;

/// An active session, with the account credentials that entry gates check.
#[derive(Debug, Clone)]
pub(in crate::services) struct CachedSession {
    pub(super) auth_level: AuthLevel,
    pub(super) began_at: Timestamp,
    pub(super) authenticated_at: Timestamp,
    /// Whether the account expires unless it is confirmed.
    pub(super) is_provisional: bool,
    pub(in crate::services) credentials: Credentials,
    /// The confirmed address, as sales from level 6 tell people apart.
    pub(in crate::services) inbox: Option<AddressKey>,
    /// The domain of the confirmed address.
    pub(in crate::services) mail_domain: Option<Arc<str>>,
}

/// An organisation, and optionally one of its members or API keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(in crate::services) struct TeamSubsetKey {
    pub(super) organisation: OrganisationId,
    pub(super) user: Option<UserId>,
    pub(super) key: Option<u64>,
}

impl TeamSubsetKey {
    pub(super) fn organisation_only(organisation: OrganisationId) -> Self {
        Self { organisation, user: None, key: None }
    }

    pub(in crate::services) fn member(organisation: OrganisationId, user: UserId) -> Self {
        Self { organisation, user: Some(user), key: None }
    }

    pub(in crate::services) fn api_key(organisation: OrganisationId, key: u64) -> Self {
        Self { organisation, user: None, key: Some(key) }
    }
}

/// Authentication: sign-in, sessions and the verification of callers.
pub(crate) struct SessionService {
    pub(super) ctx: Arc<Context>,
    pub(super) notifications: Arc<NotificationService>,
    pub(crate) passwords: OnceLock<Pool>,
    /// Limits the load that a flood of requests for links puts on the groups. It is separate from the password pool, so
    /// that links still work while that is full.
    pub(super) link_requests: Semaphore,
    pub(crate) providers: OnceLock<Vec<Provider>>,
    /// Cached sessions, keyed by user id and session id.
    pub(in crate::services) active: TtlCache<(UserId, u64), Option<CachedSession>>,
    pub(in crate::services) teams: TtlCache<TeamSubsetKey, Arc<Team>>,
    /// The expiry time of each operator session, keyed by its secret.
    pub(super) operator_sessions: TtlCache<RawSecret, Option<Timestamp>>,
}

impl SessionService {
    pub(in crate::services) fn new(ctx: &Arc<Context>, notifications: &Arc<NotificationService>) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            notifications: Arc::clone(notifications),
            passwords: OnceLock::new(),
            link_requests: Semaphore::new(LINK_REQUESTS_MAX),
            providers: OnceLock::new(),
            active: TtlCache::new(100_000),
            teams: TtlCache::new(10_000),
            operator_sessions: TtlCache::new(1_024),
        })
    }

    pub(in crate::services) fn password_pool(&self) -> &Pool {
        self.passwords.get_or_init(|| Pool::new(usize::from(self.ctx.config.heavy_work != HeavyWork::Inline)))
    }

    /// The configured external identity providers.
    pub(crate) fn providers(&self) -> &[Provider] {
        self.providers.get().map_or(&[], Vec::as_slice)
    }
}
