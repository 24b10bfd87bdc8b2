//! Whether the cluster was restored from a backup, and which activities are still paused.

use crate::common::error::ServiceError;
use crate::services::context::Context;
use parking_lot::Mutex;
use std::sync::Arc;
use vestibule_cluster::Consistency;
use vestibule_engine::{GetRestoreStatus, PausedActivity, RequestId, RestoreStatus, StaffCommand};

/// The latest restore, as the directory last reported it.
pub(crate) struct RestoreState {
    ctx: Arc<Context>,
    /// `None` until the directory has answered.
    known: Mutex<Option<Option<RestoreStatus>>>,
}

fn pauses_refunds(status: Option<RestoreStatus>) -> bool {
    status.is_some_and(|status| status.are_refunds_paused)
}

impl RestoreState {
    pub(super) fn new(ctx: &Arc<Context>) -> Self {
        Self { ctx: Arc::clone(ctx), known: Mutex::default() }
    }

    /// The latest restore, from a linearizable read. `None` if the cluster was not restored.
    pub(crate) async fn read(&self) -> Result<Option<RestoreStatus>, ServiceError> {
        let status = self.ctx.cluster.read(GetRestoreStatus).await?;
        *self.known.lock() = Some(status);
        Ok(status)
    }

    /// Like [`Self::read`], but asks the directory only once. The times of a restore never change.
    pub(super) async fn cached(&self) -> Result<Option<RestoreStatus>, ServiceError> {
        let known = *self.known.lock();
        match known {
            Some(status) => Ok(status),
            None => self.read().await,
        }
    }

    /// Only a restore starts a pause, so refunds that were allowed continue while the directory is unavailable.
    pub(crate) async fn are_refunds_paused(&self) -> Result<bool, ServiceError> {
        let was_allowed = self.known.lock().is_some_and(|status| !pauses_refunds(status));
        if was_allowed {
            let seen = self.ctx.cluster.ask(GetRestoreStatus, Consistency::AppliedMin(0)).await;
            if !seen.is_ok_and(pauses_refunds) {
                return Ok(false);
            }
            *self.known.lock() = None;
        }
        Ok(pauses_refunds(self.read().await?))
    }

    pub(crate) async fn resume(&self, activity: PausedActivity) -> Result<(), ServiceError> {
        Ok(self.ctx.cluster.staff(RequestId(self.ctx.ids.draw()), StaffCommand::Resume(activity)).await.map(drop)?)
    }
}
