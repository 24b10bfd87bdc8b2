//! The state and dependencies of [`QueueService`].

use super::join_batching::JoinBatching;
use super::join_signals::JoinSignals;
use crate::common::code_attempts::CodeAttempts;
use crate::common::ttl_cache::TtlCache;
use crate::presence::Presence;
use crate::services::context::Context;
use crate::services::notifications::NotificationService;
use crate::services::sessions::SessionService;
use std::sync::Arc;
use vestibule_engine::{GateView, ShowtimeId, UserId, WaitlistChoices, WaitlistTerms};

/// The waiting room: entry gates, joining, draws, admission and the waitlist.
pub(crate) struct QueueService {
    pub(super) ctx: Arc<Context>,
    pub(super) notifications: Arc<NotificationService>,
    pub(super) sessions: Arc<SessionService>,
    pub(crate) presence: Arc<Presence>,
    pub(super) joins: JoinBatching,
    pub(super) signals: JoinSignals,
    pub(super) gates: TtlCache<ShowtimeId, GateView>,
    pub(super) code_attempts: CodeAttempts<(UserId, ShowtimeId)>,
    pub(super) waitlists: TtlCache<ShowtimeId, WaitlistAvailability>,
}

/// Whether buyers can join a waitlist, and on which terms.
#[derive(Debug, Clone)]
pub(crate) struct WaitlistAvailability {
    pub(crate) is_accepting: bool,
    pub(crate) terms: WaitlistTerms,
    pub(crate) choices: WaitlistChoices,
}

impl QueueService {
    pub(in crate::services) fn new(
        ctx: &Arc<Context>,
        notifications: &Arc<NotificationService>,
        sessions: &Arc<SessionService>,
    ) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            notifications: Arc::clone(notifications),
            sessions: Arc::clone(sessions),
            presence: Arc::default(),
            joins: JoinBatching::default(),
            signals: JoinSignals::new(ctx, sessions),
            gates: TtlCache::new(1_024),
            code_attempts: CodeAttempts::default(),
            waitlists: TtlCache::new(1_024),
        })
    }
}
