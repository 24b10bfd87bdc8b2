//! The audit log. Each entry is written before its action is attempted, so a crash cannot leave an action unlogged.

use super::service::OrganisationService;
use crate::common::audit_notes;
use crate::common::effects::Effects;
use crate::common::error::ServiceError;
use crate::services::sessions::account_store::extract_number;
use crate::tokens::{AuthSource, Caller};
use futures::future::BoxFuture;
use vestibule_engine::{
    Actor, AuditEntry, GetAuditEntries, GroupId, OrganisationId, SUBJECTS_MAX, StaffCommand, TeamChange,
};

impl OrganisationService {
    /// Writes the entry for an upcoming action and returns its number. The entry is mandatory for members and API
    /// clients. It is best effort for tokens from `vestibule ctl`, so that a sale stays controllable while the
    /// directory is unavailable.
    pub(crate) async fn begin_audit_entry(
        &self,
        caller: Caller,
        organisation: OrganisationId,
        action: &str,
        subjects: Vec<String>,
    ) -> Result<Option<u64>, ServiceError> {
        let command = StaffCommand::Team(
            organisation,
            self.audit_actor(caller).await?.0,
            TeamChange::Begin(action.to_owned(), subjects),
        );
        let begin = async { extract_number(self.sessions.send_staff_command(command).await?) };
        if matches!(caller.via, AuthSource::Session(..) | AuthSource::Key(_)) {
            return begin.await.map(Some);
        }
        let timeout = if self.ctx.cluster.is_silent(GroupId::DIRECTORY) {
            std::time::Duration::ZERO
        } else {
            self.ctx.config.read_timeout
        };
        match tokio::time::timeout(timeout, begin).await {
            Ok(Ok(number)) => Ok(Some(number)),
            Ok(Err(error)) if !error.is_server_error() => Err(error),
            _ => {
                tracing::warn!(
                    event = "audit_write_failed",
                    %organisation,
                    action,
                    "failed to write the audit log entry for an action with an operator token"
                );
                Ok(None)
            }
        }
    }

    /// Records an action's outcome. If the outcome is unknown or this write fails, the entry stays marked as unknown.
    pub(crate) async fn complete_audit_entry(&self, organisation: OrganisationId, number: u64, effects: Effects) {
        if !effects.has_unknown_outcome {
            let subjects = effects.has_changed.then(|| {
                let orders = effects.orders.iter().map(ToString::to_string);
                audit_notes::subjects(&effects).into_iter().chain(orders).take(SUBJECTS_MAX).collect()
            });
            let _ = self
                .sessions
                .send_staff_command(StaffCommand::Team(
                    organisation,
                    Actor::Operator,
                    TeamChange::Conclude(number, subjects),
                ))
                .await;
        }
    }

    /// Lists an organisation's audit entries numbered below `before`, newest first, optionally filtered by subject. The
    /// calling code must check authorisation.
    pub(crate) async fn list_audit_entries(
        &self,
        organisation: OrganisationId,
        before: Option<u64>,
        subject: Option<String>,
        limit: u32,
    ) -> Result<Vec<(u64, AuditEntry)>, ServiceError> {
        let query = GetAuditEntries { organisation, before: before.unwrap_or(u64::MAX), subject, limit };
        Ok(self.ctx.cluster.read(query).await?)
    }

    /// Runs a change under an audit log entry of its own, for routes that are audited only for some effects.
    pub(in crate::services) async fn audited<T>(
        &self,
        caller: Caller,
        organisation: OrganisationId,
        (action, subjects): (&str, Vec<String>),
        change: BoxFuture<'_, Result<T, ServiceError>>,
    ) -> Result<T, ServiceError> {
        let number = self.begin_audit_entry(caller, organisation, action, subjects).await?;
        let (result, effects) = crate::common::effects::track(change).await;
        if let Some(number) = number {
            self.complete_audit_entry(organisation, number, effects).await;
        }
        result
    }
}
