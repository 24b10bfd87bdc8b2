//! The gateway's in-memory identity state: session, team and gate caches, identity providers and the password-hashing
//! pool.

use crate::common::config::HeavyWork;
use crate::common::ttl_cache::TtlCache;
use std::sync::{Arc, OnceLock};
use vestibule_engine::{Credentials, GateView, OrganisationId, ShowtimeId, AuthLevel, Team, Timestamp, UserId};
use vestibule_auth::password::Pool;
use vestibule_auth::provider::Provider;

/// An active session, with the account credentials that entry gates check.
#[derive(Debug, Clone)]
pub(super) struct CachedSession {
    pub(super) auth_level: AuthLevel,
    pub(super) began_at: Timestamp,
    pub(super) authenticated_at: Timestamp,
    /// Whether the account expires unless it is confirmed.
    pub(super) is_provisional: bool,
    pub(super) credentials: Credentials,
}

/// An organisation, and optionally one of its members or API keys.
pub(super) type TeamSubsetKey = (OrganisationId, Option<UserId>, Option<u64>);

pub(crate) struct IdentityState {
    pub(crate) passwords: OnceLock<Pool>,
    pub(crate) providers: OnceLock<Vec<Provider>>,
    /// By account and session.
    pub(super) sessions: TtlCache<(UserId, u64), Option<CachedSession>>,
    pub(super) teams: TtlCache<TeamSubsetKey, Arc<Team>>,
    pub(super) gates: TtlCache<ShowtimeId, GateView>,
    /// The expiry time of each operator session, keyed by its secret.
    pub(super) operator_sessions: TtlCache<u128, Option<Timestamp>>,
    heavy_work: HeavyWork,
}

impl IdentityState {
    pub(super) fn new(heavy_work: HeavyWork) -> Self {
        let (sessions, teams, gates) = (TtlCache::new(100_000), TtlCache::new(10_000), TtlCache::new(1_024));
        Self {
            passwords: OnceLock::new(),
            providers: OnceLock::new(),
            sessions,
            teams,
            gates,
            operator_sessions: TtlCache::new(1_024),
            heavy_work,
        }
    }

    pub(super) fn password_pool(&self) -> &Pool {
        self.passwords.get_or_init(|| Pool::new(usize::from(self.heavy_work != HeavyWork::Inline)))
    }

    /// The configured external identity providers.
    pub(crate) fn providers(&self) -> &[Provider] {
        self.providers.get().map_or(&[], Vec::as_slice)
    }
}
