//! The state and dependencies of [`AccountService`].

use crate::services::context::Context;
use crate::services::notifications::NotificationService;
use crate::services::organisations::OrganisationService;
use crate::services::sessions::SessionService;
use std::sync::Arc;
use tokio::sync::Semaphore;

/// The maximum number of concurrent searches for the tickets of an address, each of which asks every group.
const TICKET_SEARCHES_MAX: usize = 32;

/// User accounts: profile, second factors and erasure.
pub(crate) struct AccountService {
    pub(super) ctx: Arc<Context>,
    pub(super) notifications: Arc<NotificationService>,
    pub(super) sessions: Arc<SessionService>,
    pub(super) organisations: Arc<OrganisationService>,
    pub(super) ticket_searches: Semaphore,
}

impl AccountService {
    pub(in crate::services) fn new(
        ctx: &Arc<Context>,
        notifications: &Arc<NotificationService>,
        sessions: &Arc<SessionService>,
        organisations: &Arc<OrganisationService>,
    ) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            notifications: Arc::clone(notifications),
            sessions: Arc::clone(sessions),
            organisations: Arc::clone(organisations),
            ticket_searches: Semaphore::new(TICKET_SEARCHES_MAX),
        })
    }
}
