//! The state and dependencies of [`AccountService`].

use crate::services::context::Context;
use crate::services::notifications::NotificationService;
use crate::services::organisations::OrganisationService;
use crate::services::sessions::SessionService;
use std::sync::Arc;

/// User accounts: profile, second factors, single sign-on and erasure.
pub(crate) struct AccountService {
    pub(super) ctx: Arc<Context>,
    pub(super) notifications: Arc<NotificationService>,
    pub(super) sessions: Arc<SessionService>,
    pub(super) organisations: Arc<OrganisationService>,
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
        })
    }
}
