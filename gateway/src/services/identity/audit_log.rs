//! The audit log. An entry is written before its action is tried, so that no crash leaves an action without one.

use super::account_store::number;
use crate::services::state::Desk;
use crate::common::effects::Effects;
use crate::common::error::Fault;
use crate::tokens::{Caller, Via};
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    Actor, Deed, GroupId, OrganisationId, SUBJECTS_MAX, StaffAnswer, StaffCommand, StaffQuery, TeamChange,
};

impl Desk {
    /// Writes the entry for an action that is about to be tried, and gives its number. Members and programs do nothing without
    /// one. With a token from `vestibule ctl` a sale can still be steered while the directory does not answer.
    pub(crate) async fn begin_deed(
        &self,
        caller: Caller,
        house: OrganisationId,
        action: &str,
        subjects: Vec<String>,
    ) -> Result<Option<u64>, Fault> {
        let command =
            StaffCommand::Team(house, self.actor(caller).await?.0, TeamChange::Begin(action.to_owned(), subjects));
        let begin = async { number(self.send_staff(command).await?) };
        if matches!(caller.via, Via::Session(..) | Via::Key(_)) {
            return begin.await.map(Some);
        }
        let patience = if self.cluster.is_silent(GroupId::DIRECTORY) {
            std::time::Duration::ZERO
        } else {
            self.config.read_patience
        };
        match tokio::time::timeout(patience, begin).await {
            Ok(Ok(number)) => Ok(Some(number)),
            Ok(Err(Fault::Cluster(CallError::Upgrading))) => Ok(None),
            Ok(Err(fault)) if !fault.is_accident() => Err(fault),
            _ => {
                tracing::warn!(%house, action, "an action with a token of an operator is missing in the audit log");
                Ok(None)
            }
        }
    }

    /// Says how the action has ended. If nobody knows, or this fails, its entry goes on saying so.
    pub(crate) async fn conclude_deed(&self, house: OrganisationId, number: u64, effects: Effects) {
        if !effects.is_unsure {
            let orders = effects
                .has_changed
                .then(|| effects.orders.iter().take(SUBJECTS_MAX).map(ToString::to_string).collect());
            let _ =
                self.send_staff(StaffCommand::Team(house, Actor::Operator, TeamChange::Conclude(number, orders))).await;
        }
    }

    /// Entries of the log of a house below a number, the newest first: all, or those that name a subject. The caller must be
    /// allowed to see them.
    pub(crate) async fn see_deeds(
        &self,
        house: OrganisationId,
        before: Option<u64>,
        subject: Option<String>,
        limit: u32,
    ) -> Result<Vec<(u64, Deed)>, Fault> {
        let query = StaffQuery::Deeds { house, before: before.unwrap_or(u64::MAX), subject, limit };
        match self.cluster.ask_staff(query, Consistency::Linearizable).await {
            Ok(StaffAnswer::Deeds(deeds)) => Ok(deeds),
            Ok(_) | Err(CallError::Upgrading) => Ok(Vec::new()),
            Err(error) => Err(error.into()),
        }
    }
}
