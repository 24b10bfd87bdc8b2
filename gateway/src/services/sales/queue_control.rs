//! Queue control, sale updates and lookups for an organiser's own showtimes.

use super::service::SalesService;
use crate::cache::Status;
use crate::common::audit_notes;
use crate::common::error::{ServiceError, no_such_showtime, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::optimistic::is_edit_conflict;
use crate::services::context::write_result::WriteResult;
use crate::tokens::Caller;
use vestibule_engine::{
    AwaitOpening, CloseQueue, GetReport, Method, OpenQueue, Patch, PauseQueue, QueueState, RecordBeacon, Report,
    ResumeQueue, SettingValue, ShardCommand, ShowtimeId, ShowtimeSettings, Timestamp,
};

/// An organiser's action on a queue.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum QueueControl {
    Open,
    Pause,
    Resume,
    Close,
    /// Returns a queue that was opened early to waiting for its scheduled opening.
    Wait,
    /// Submits the public randomness for the draw.
    Beacon {
        round: u64,
        randomness: Vec<u8>,
    },
}

impl QueueControl {
    const fn audit_name(&self) -> &'static str {
        match self {
            Self::Open => "queue-open",
            Self::Pause => "queue-pause",
            Self::Resume => "queue-resume",
            Self::Close => "queue-close",
            Self::Wait => "queue-wait",
            Self::Beacon { .. } => "queue-beacon",
        }
    }
}

impl SalesService {
    /// Applies an action to a queue and returns the new status. A sale that is reopened after its closing time closes
    /// when the show starts.
    pub(crate) async fn control_queue(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        action: QueueControl,
    ) -> Result<WriteResult<Status>, ServiceError> {
        audit_notes::action(action.audit_name());
        let command = queue_control_command(self, id, action).await?;
        let (organiser, queue) = self.ctx.get_own_queue(caller, id).await?;
        if matches!(command, ShardCommand::OpenQueue(_) | ShardCommand::AwaitOpening(_)) {
            self.check_not_replaced(id).await?;
            if queue.room().is_some() && queue.ends_at() <= self.ctx.clock.now() {
                return Err(out_of_bounds("closesAt", "the room's run has ended: start a new one"));
            }
        }
        let had_end = matches!(command, ShardCommand::OpenQueue(_))
            && queue.status().await.is_ok_and(|status| status.view.sale.closes_at.is_some());
        let applied =
            self.ctx.cluster.shard(id.group(), key.request_id(&*self.ctx.ids, organiser.user), command).await?;
        let replayed = applied.replayed;
        let index = applied.position.index;
        queue.record_change(index);
        applied.outcome()?;
        let mut status = queue.status_now().await?;
        let ends_at = queue.ends_at();
        // A shard that knows the start has already done this.
        if had_end && status.view.sale.closes_at.is_none() && ends_at > self.ctx.clock.now() {
            let patch = Patch {
                values: vec![SettingValue::ClosesAt(Some(ends_at))],
                expected: vec![SettingValue::ClosesAt(None)],
            };
            unless_overtaken(self.patch_settings(caller, id, &key.step("end"), patch).await)?;
            status = queue.status_now().await?;
        }
        Ok(WriteResult { value: status, replayed, index })
    }

    /// Moves a draw's announced opening to now. The status and the proof then disclose the original time.
    pub(crate) async fn bring_draw_forward(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
    ) -> Result<(), ServiceError> {
        let view = self.get_settings(caller, id).await?;
        let before = &view.settings;
        // The clock of the leader may be a little behind.
        let now = Timestamp(self.ctx.clock.now().0.saturating_sub(1_000));
        let is_ahead =
            matches!(view.state, QueueState::Scheduled | QueueState::Prequeue) && before.opens_at > Some(now);
        if before.method == Method::Draw && is_ahead {
            let mut after = before.clone();
            after.opens_at = Some(now);
            after.prequeue_at = before.prequeue_at.map(|at| at.min(now));
            let patch = Patch::between(before, &after);
            unless_overtaken(self.patch_settings(caller, id, &key.step("forward"), patch).await)?;
        }
        Ok(())
    }

    /// Sets or clears the message shown to all queued buyers. With `read`, only if that is still the message.
    pub(crate) async fn set_queue_message(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        text: Option<String>,
        read: Option<&ShowtimeSettings>,
    ) -> Result<WriteResult<()>, ServiceError> {
        audit_notes::action(if text.is_some() { "queue-message" } else { "queue-message-off" });
        let mut patch = Patch::new([SettingValue::Message(text)]);
        if let Some(read) = read {
            patch = patch.unless_changed_since(read);
        }
        Ok(self.patch_settings(caller, id, key, patch).await?.map(drop))
    }

    pub(crate) async fn get_showtime_report(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<Box<Report>, ServiceError> {
        self.ctx.get_own_queue(caller, id).await?;
        self.ctx.cluster.read(GetReport(id)).await?.ok_or_else(no_such_showtime)
    }
}

/// A time that only follows an action gives way to one that somebody has set meanwhile.
fn unless_overtaken<T>(written: Result<T, ServiceError>) -> Result<(), ServiceError> {
    match written {
        Err(error) if !is_edit_conflict(&error) => Err(error),
        _ => Ok(()),
    }
}

async fn queue_control_command(
    sales: &SalesService,
    showtime: ShowtimeId,
    action: QueueControl,
) -> Result<ShardCommand, ServiceError> {
    Ok(match action {
        QueueControl::Open => ShardCommand::OpenQueue(OpenQueue { showtime }),
        QueueControl::Pause => ShardCommand::PauseQueue(PauseQueue { showtime }),
        QueueControl::Resume => ShardCommand::ResumeQueue(ResumeQueue { showtime }),
        QueueControl::Close => ShardCommand::CloseQueue(CloseQueue { showtime }),
        QueueControl::Wait => ShardCommand::AwaitOpening(AwaitOpening { showtime }),
        QueueControl::Beacon { round, randomness } => {
            let randomness = sales.queue.verify_beacon(showtime, round, randomness).await?;
            ShardCommand::RecordBeacon(RecordBeacon { showtime, round, randomness })
        }
    })
}
