//! Lets one request of an organisation book statement lines or change unmatched credits at a time.
//!
//! A line may pay orders in any group, so no shard can tell that it is booked. The lock is an exclusive job. If its
//! request is interrupted, every group is told to refuse the job's late bookings before the job is deleted.

use super::service::BankTransferService;
use crate::common::effects;
use crate::common::error::ServiceError;
use crate::services::context::jobs::{Task, job_number};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::Applied;
use vestibule_engine::{
    BookStatementLine, FenceBookings, JobOption, OrganisationId, RecordTransfer, Refusal, RequestId, ShardCommand,
};

const RETRY_PAUSE_MIN: Duration = Duration::from_millis(10);
const RETRY_PAUSE_MAX: Duration = Duration::from_millis(200);

#[derive(Clone, Copy)]
pub(super) struct BookingLock {
    pub(super) organisation: OrganisationId,
    pub(super) job: u64,
}

impl BankTransferService {
    /// Waits for the lock, for at most half of the request's time.
    pub(super) async fn lock_bookings(&self, organisation: OrganisationId) -> Result<BookingLock, ServiceError> {
        let deadline = Instant::now() + self.ctx.config.request_timeout / 2;
        let mut pause = RETRY_PAUSE_MIN;
        let begin = Task::BookStatement.begin(organisation, None, vec![JobOption::Exclusive])?;
        while Instant::now() < deadline {
            // The lock is no change for the audit log.
            let begun = effects::track(self.ctx.begin_job(RequestId(self.ctx.ids.draw()), begin.clone())).await.0?;
            if begun.result != Err(Refusal::InUse) {
                return Ok(BookingLock { organisation, job: job_number(begun)? });
            }
            tokio::time::sleep(pause + pause * u32::from(self.ctx.ids.draw() as u8) / 256).await;
            pause = (pause * 2).min(RETRY_PAUSE_MAX);
        }
        Err(ServiceError::StatementInProgress)
    }

    /// Releases the lock after work with this result. After an error, a booking may still be on its way.
    pub(super) async fn unlock_bookings(&self, lock: BookingLock, error: Option<&ServiceError>) {
        if error.is_some_and(ServiceError::is_server_error) {
            // If this fails, the job stays for any gateway to finish.
            let _ = effects::track(self.fence_bookings(lock.organisation, lock.job)).await;
        } else {
            effects::track(self.ctx.finish_job(lock.organisation, lock.job)).await;
        }
    }

    /// Ends an interrupted job, and closes the credits that it has booked in full.
    pub(in crate::services) async fn fence_bookings(
        &self,
        organisation: OrganisationId,
        job: u64,
    ) -> Result<(), ServiceError> {
        for group in self.ctx.organisation_groups(organisation).await? {
            let fence = ShardCommand::FenceBookings(FenceBookings { organisation, job });
            self.ctx.cluster.shard_idempotent(group, fence).await?.outcome()?;
        }
        match self.reconcile_open_credits(BookingLock { organisation, job }).await {
            // Another gateway has finished the job.
            Ok(()) | Err(ServiceError::StatementInProgress) => {}
            Err(error) => return Err(error),
        }
        self.ctx.finish_job(organisation, job).await;
        Ok(())
    }

    /// Unless it `is_separate`, a line is taken for a manual transfer of the same amount.
    pub(super) async fn book_transfer(
        &self,
        lock: BookingLock,
        request: RequestId,
        transfer: RecordTransfer,
        is_separate: bool,
    ) -> Result<Applied, ServiceError> {
        let group = transfer.order.group();
        let args = Box::new(BookStatementLine { organisation: lock.organisation, job: lock.job, transfer });
        let command =
            if is_separate { ShardCommand::BookSeparateTransfer(args) } else { ShardCommand::BookStatementLine(args) };
        let is_fenced = |applied: &Applied| matches!(applied.result, Err(Refusal::VersionMismatch { .. }));
        let mut applied = self.ctx.cluster.shard(group, request, command.clone()).await?;
        if is_fenced(&applied) && applied.replayed {
            // An earlier attempt lost its lock. The line's reference makes this one idempotent.
            applied = self.ctx.cluster.shard_idempotent(group, command).await?;
        }
        if is_fenced(&applied) { Err(ServiceError::StatementInProgress) } else { Ok(applied) }
    }
}
