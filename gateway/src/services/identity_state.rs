//! What a gateway keeps for accounts, teams and gates.

use crate::common::config::HeavyWork;
use crate::common::ttl_cache::TtlCache;
use std::sync::{Arc, OnceLock};
use vestibule_engine::{Credentials, GateView, OrganisationId, ShowtimeId, AuthLevel, Team, Timestamp, UserId};
use vestibule_auth::password::Pool;
use vestibule_auth::provider::Provider;

/// A session that has not ended, and what sales may ask about its account.
#[derive(Debug, Clone)]
pub(super) struct CachedSession {
    pub(super) auth_level: AuthLevel,
    pub(super) began_at: Timestamp,
    pub(super) authenticated_at: Timestamp,
    /// Whether its account ends by itself.
    pub(super) is_provisional: bool,
    pub(super) credentials: Credentials,
}

/// A house, and one of its members or keys.
pub(super) type TeamSubsetKey = (OrganisationId, Option<UserId>, Option<u64>);

pub(crate) struct IdentityState {
    pub(crate) passwords: OnceLock<Pool>,
    pub(crate) providers: OnceLock<Vec<Provider>>,
    /// By account and session.
    pub(super) sessions: TtlCache<(UserId, u64), Option<CachedSession>>,
    pub(super) teams: TtlCache<TeamSubsetKey, Arc<Team>>,
    pub(super) gates: TtlCache<ShowtimeId, GateView>,
    /// When the sessions of operators end, by their secrets.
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

    /// The services at which people can sign in.
    pub(crate) fn providers(&self) -> &[Provider] {
        self.providers.get().map_or(&[], Vec::as_slice)
    }
}
