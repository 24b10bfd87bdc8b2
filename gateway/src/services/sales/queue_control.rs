//! Queue control, sale updates and lookups for an organiser's own showtimes.

use super::date_settings::DateSettings;
use super::expected_demand::extend_tour_reservation;
use super::service::SalesService;
use crate::cache::{Showtime, Status};
use crate::common::audit_notes;
use crate::common::error::{ServiceError, no_such_showtime, out_of_bounds, unexpected};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::check_lines;
use crate::services::context::write_result::WriteResult;
use crate::tokens::Caller;
use vestibule_api::convert::time::time_text;
use vestibule_engine::{
    AmendSale, AwaitOpening, CloseQueue, GetReport, KeepGroup, Method, OpenQueue, Outcome, PauseQueue, QueueState,
    RecordBeacon, Report, ResumeQueue, Sale, SaleAmendment, SalePatch, SetQueueMessage, ShardCommand, ShowtimeId,
    Timestamp, UpdateSale,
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
    /// Sets or clears the message shown to all queued buyers.
    Message(Option<String>),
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
            Self::Message(Some(_)) => "queue-message",
            Self::Message(None) => "queue-message-off",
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
        let command = self.queue_control_command(id, action).await?;
        let (organiser, showtime) = self.ctx.get_own_queue(caller, id).await?;
        if matches!(command, ShardCommand::OpenQueue(_) | ShardCommand::AwaitOpening(_)) {
            self.check_not_replaced(id).await?;
            if showtime.info.room.is_some() && showtime.starts_at() <= self.ctx.clock.now() {
                return Err(out_of_bounds("closesAt", "the room's run has ended: start a new one"));
            }
        }
        let had_end = matches!(command, ShardCommand::OpenQueue(_))
            && showtime.status().await.is_ok_and(|status| status.view.sale.closes_at.is_some());
        let applied =
            self.ctx.cluster.shard(id.group(), key.request_id(&*self.ctx.ids, organiser.user), command).await?;
        let replayed = applied.replayed;
        let index = applied.position.index;
        showtime.record_change(index);
        applied.outcome()?;
        let mut status = showtime.status_now().await?;
        let starts_at = showtime.starts_at();
        // A shard that knows the start has already done this.
        if had_end && status.view.sale.closes_at.is_none() && starts_at > self.ctx.clock.now() {
            let patch = SalePatch { closes_at: Some(Some(starts_at)), ..SalePatch::default() };
            self.update_sale(caller, id, &key.step("end"), patch).await?;
            status = showtime.status_now().await?;
        }
        Ok(WriteResult { value: status, replayed, index })
    }

    async fn queue_control_command(
        &self,
        showtime: ShowtimeId,
        action: QueueControl,
    ) -> Result<ShardCommand, ServiceError> {
        Ok(match action {
            QueueControl::Open => ShardCommand::OpenQueue(OpenQueue { showtime }),
            QueueControl::Pause => ShardCommand::PauseQueue(PauseQueue { showtime }),
            QueueControl::Resume => ShardCommand::ResumeQueue(ResumeQueue { showtime }),
            QueueControl::Close => ShardCommand::CloseQueue(CloseQueue { showtime }),
            QueueControl::Wait => ShardCommand::AwaitOpening(AwaitOpening { showtime }),
            QueueControl::Message(text) => {
                check_lines("text", text.as_deref().unwrap_or_default())?;
                ShardCommand::SetQueueMessage(SetQueueMessage { showtime, text })
            }
            QueueControl::Beacon { round, randomness } => {
                let randomness = self.queue.verify_beacon(showtime, round, randomness).await?;
                ShardCommand::RecordBeacon(RecordBeacon { showtime, round, randomness })
            }
        })
    }

    /// Moves a draw's announced opening to now. The status and the proof then disclose the original time.
    pub(crate) async fn bring_draw_forward(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
    ) -> Result<(), ServiceError> {
        let (_, showtime) = self.ctx.get_own_queue(caller, id).await?;
        let view = showtime.status_now().await?.view;
        // The clock of the leader may be a little behind.
        let now = Timestamp(self.ctx.clock.now().0.saturating_sub(1_000));
        let is_ahead =
            matches!(view.state, QueueState::Scheduled | QueueState::Prequeue) && view.sale.opens_at > Some(now);
        if view.sale.method == Method::Draw && is_ahead {
            let prequeue_at = view.sale.prequeue_at.filter(|at| *at > now).map(|_| Some(now));
            let patch = SalePatch { opens_at: Some(Some(now)), prequeue_at, ..SalePatch::default() };
            self.update_sale(caller, id, &key.step("forward"), patch).await?;
        }
        Ok(())
    }

    /// Changes the settings of a sale.
    pub(crate) async fn update_sale(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        patch: SalePatch,
    ) -> Result<WriteResult<Box<Sale>>, ServiceError> {
        let command = ShardCommand::UpdateSale(UpdateSale { showtime: id, patch: patch.clone() });
        send_sale_patch(self, caller, id, key, &patch, command).await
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

fn note_sale_changes(before: &Sale, after: &Sale) {
    audit_notes::time("opens", before.opens_at, after.opens_at);
    audit_notes::time("closes", before.closes_at, after.closes_at);
    audit_notes::change("rate", before.admission.rate_per_minute, after.admission.rate_per_minute);
    audit_notes::change("active", before.admission.active_max, after.admission.active_max);
    audit_notes::change("hold", before.hold_ttl.0 / 1_000, after.hold_ttl.0 / 1_000);
    audit_notes::change("per-order", before.seats_per_hold_max, after.seats_per_hold_max);
    audit_notes::change("per-buyer", before.seats_per_buyer_max, after.seats_per_buyer_max);
}

/// Extends a command that postpones the opening past a phase, so that it also moves the phases.
async fn with_moved_phases(
    sales: &SalesService,
    showtime: &Showtime,
    patch: &SalePatch,
    command: ShardCommand,
) -> Result<ShardCommand, ServiceError> {
    let ctx = &sales.ctx;
    if patch.opens_at.flatten().is_none() || showtime.options_now().await?.phases.is_empty() {
        return Ok(command);
    }
    let date = DateSettings::read(ctx, showtime.id()).await?;
    let before = date.timetable();
    let after = date.with_patch(&before, patch);
    if after.phases == before.phases {
        return Ok(command);
    }
    let mut amend = AmendSale {
        showtime: showtime.id(),
        expected_digest: None,
        change: SaleAmendment::Settings {
            patch: Box::new(patch.clone()),
            accessible_hours: None,
            counts_addresses: None,
        },
    };
    if let ShardCommand::AmendSale(given) = command {
        amend = given;
    }
    if let SaleAmendment::Settings { patch, accessible_hours, counts_addresses } = amend.change {
        let phase_starts = after.phases.iter().map(|it| it.starts_at).collect();
        amend.change = SaleAmendment::SettingsAndPhases { patch, accessible_hours, counts_addresses, phase_starts };
    }
    Ok(ShardCommand::AmendSale(amend))
}

/// Sends `command`, which applies `patch` to a sale.
pub(super) async fn send_sale_patch(
    sales: &SalesService,
    caller: Caller,
    id: ShowtimeId,
    key: &IdempotencyKey,
    patch: &SalePatch,
    command: ShardCommand,
) -> Result<WriteResult<Box<Sale>>, ServiceError> {
    let (organiser, showtime) = sales.ctx.get_own_queue(caller, id).await?;
    if let Some(Some(closes_at)) = patch.closes_at
        && closes_at <= sales.ctx.clock.now()
        && showtime.status().await?.view.sale.closes_at != Some(closes_at)
    {
        let reason = format!("{} has passed; to end the sale now, close the queue", time_text(closes_at));
        return Err(out_of_bounds("closesAt", reason));
    }
    let opens_at = patch.opens_at;
    let command = with_moved_phases(sales, &showtime, patch, command).await?;
    let before = showtime.status().await.ok();
    let applied = sales.ctx.cluster.shard(id.group(), key.request_id(&*sales.ctx.ids, organiser.user), command).await?;
    let replayed = applied.replayed;
    let index = applied.position.index;
    showtime.record_change(index);
    if opens_at.is_some() {
        showtime.invalidate_pricing();
    }
    match applied.outcome()? {
        Outcome::SaleUpdated { sale } => {
            if let Some(before) = &before {
                note_sale_changes(&before.view.sale, &sale);
            }
            if let Some((opens_at, tour)) = opens_at.zip(id.tour()) {
                extend_tour_reservation(sales, tour, opens_at).await;
            } else if let Some(opens_at) = opens_at {
                sales
                    .update_group_reservation(
                        id,
                        Some(KeepGroup::usual_end(sales.ctx.clock.now(), opens_at, showtime.starts_at())),
                    )
                    .await;
            }
            Ok(WriteResult { value: sale, replayed, index })
        }
        other => Err(unexpected(&other)),
    }
}
