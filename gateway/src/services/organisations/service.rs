//! The state and dependencies of [`OrganisationService`].

use crate::services::context::Context;
use crate::services::notifications::NotificationService;
use crate::services::sessions::SessionService;
use std::sync::Arc;

/// Organisations with their teams, API keys, OAuth clients and audit log.
pub(crate) struct OrganisationService {
    pub(super) ctx: Arc<Context>,
    pub(super) notifications: Arc<NotificationService>,
    pub(super) sessions: Arc<SessionService>,
}

impl OrganisationService {
    pub(in crate::services) fn new(
        ctx: &Arc<Context>,
        notifications: &Arc<NotificationService>,
        sessions: &Arc<SessionService>,
    ) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            notifications: Arc::clone(notifications),
            sessions: Arc::clone(sessions),
        })
    }
}
