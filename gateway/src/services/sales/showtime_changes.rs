//! Changes to a showtime that is on sale: rescheduling, price changes and cancellation.

use super::precondition::{Precondition, explain_mismatch};
use super::service::SalesService;
use crate::cache::{CachedEvent, Showtime};
use crate::common::audit_notes;
use crate::common::effects;
use crate::common::error::{ServiceError, no_such_showtime, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::check_name;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_api::time::time_text;
use vestibule_cluster::{ClusterCalls, Consistency};
use vestibule_engine::{
    CancelShowtime, DirectoryCommand, Money, MoveShowtime, MoveShowtimeFrom, QueueState, RefundProgress, Refusal,
    SaleAmendment, SalePatch, SetPrices, SetStart, ShardCommand, ShowtimeId, Timestamp, UserId,
};

/// A new start time for a showtime.
#[derive(Debug, Clone)]
pub(crate) struct RescheduleRequest {
    pub(crate) starts_at: Timestamp,
    /// Shown to buyers. May be empty.
    pub(crate) reason: String,
    /// Whether the new time may overlap another showtime at the venue.
    pub(crate) alongside: bool,
    pub(crate) precondition: Option<Precondition>,
}

/// Copies a showtime's current start time to its shard. Relays copy every start time, but a shard notifies ticket
/// holders only of a change from a time that it knew, and no relay may have run since the showtime was published.
async fn sync_start_time(cluster: &ClusterCalls, showtime: ShowtimeId) -> Result<(), ServiceError> {
    let record = cluster.showtime_record(showtime).await?.ok_or_else(no_such_showtime)?;
    let start = SetStart { showtime, starts_at: record.starts_at, version: record.version };
    // This changes nothing for the organiser, so it must not count in the audit log entry of a refused move.
    let (sent, _) = effects::track(cluster.shard_idempotent(showtime.group(), ShardCommand::SetStart(start))).await;
    sent?.outcome()?;
    Ok(())
}

impl SalesService {
    /// Returns a showtime of the caller's organisation and its event, after refreshing both from the cluster.
    pub(crate) async fn reload_own_showtime(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<(Arc<Showtime>, Arc<CachedEvent>), ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        showtime.read_schedule(Consistency::Linearizable).await?;
        showtime.read_terms(Consistency::Linearizable).await?;
        let cached_event = self.ctx.event_cache.refresh(&self.ctx.cluster, showtime.info.event).await?;
        Ok((showtime, cached_event))
    }

    /// Cancels a showtime. Its group marks all payments as due for refund, and the gateways issue the refunds. Replaced
    /// sales are cancelled first, so no valid ticket remains once the showtime appears as cancelled.
    pub(crate) async fn cancel_showtime(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        reason: &str,
    ) -> Result<WriteResult<()>, ServiceError> {
        check_name("reason", reason)?;
        let (organiser, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let cancel = async |showtime: &Showtime, key: &IdempotencyKey| {
            let request = CancelShowtime { showtime: showtime.id(), reason: reason.to_owned() };
            let written = self
                .update_showtime_terms(showtime, organiser.user, key, ShardCommand::CancelShowtime(request))
                .await?;
            tracing::info!(
                event = "showtime_cancelled",
                showtime = %showtime.id(),
                by = %organiser.user,
                "showtime cancelled"
            );
            self.ctx.due_groups.add(showtime.group());
            Ok::<_, ServiceError>(written)
        };
        for old in self.ctx.list_replaced_showtimes(id).await? {
            cancel(&old, &key.step(&old.id().to_string())).await?;
        }
        let written = cancel(&showtime, key).await?;
        self.update_group_reservation(id, None).await;
        Ok(written)
    }

    /// Refund progress for a showtime and the sales it replaced.
    pub(crate) async fn get_refund_progress(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<Box<RefundProgress>, ServiceError> {
        self.ctx.get_own_showtime(caller, id).await?;
        let mut all = self.ctx.cluster.repayment(id).await?.ok_or_else(no_such_showtime)?;
        for old in self.ctx.list_replaced_showtimes(id).await? {
            let part = self.ctx.cluster.repayment(old.id()).await?.ok_or_else(no_such_showtime)?;
            all.waiting += part.waiting;
            all.under_way += part.under_way;
            all.failed += part.failed;
            all.refunded += part.refunded;
            all.failures.extend(part.failures);
            if part.returned.currency == all.returned.currency {
                all.returned.amount = all.returned.amount.saturating_add(part.returned.amount);
                all.outstanding.amount = all.outstanding.amount.saturating_add(part.outstanding.amount);
            }
        }
        Ok(all)
    }

    async fn are_all_cancelled(&self, ids: Vec<ShowtimeId>) -> Result<bool, ServiceError> {
        for id in ids {
            let terms = self.ctx.cluster.showtime_terms(id, Consistency::Linearizable).await?;
            if terms.is_none_or(|terms| terms.cancellation.is_none()) {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Updates the prices of the given categories. Existing holds keep their prices.
    pub(crate) async fn update_prices(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        mut given: BTreeMap<String, Money>,
        precondition: Option<Precondition>,
    ) -> Result<WriteResult<()>, ServiceError> {
        let (organiser, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let prices: Vec<_> =
            showtime.layout.map.categories.iter().map(|category| given.remove(&category.name)).collect();
        if let Some(category) = given.into_keys().next() {
            return Err(ServiceError::UnknownCategory { category });
        }
        showtime.read_terms(Consistency::Linearizable).await?;
        for ((band, before), after) in
            showtime.layout.map.categories.iter().zip(showtime.terms().prices.iter()).zip(&prices)
        {
            audit_notes::price(&band.name, *before, after.unwrap_or(*before));
        }
        let command = match precondition {
            None => ShardCommand::SetPrices(SetPrices { showtime: id, prices }),
            Some(precondition) => {
                let request = key.request_id(&*self.ctx.ids, organiser.user);
                precondition.command(&self.ctx, id, request, SaleAmendment::Prices(prices)).await?
            }
        };
        self.update_showtime_terms(&showtime, organiser.user, key, command).await.map_err(explain_mismatch)
    }

    pub(super) async fn update_showtime_terms(
        &self,
        showtime: &Showtime,
        by: UserId,
        key: &IdempotencyKey,
        command: ShardCommand,
    ) -> Result<WriteResult<()>, ServiceError> {
        let applied = self.ctx.cluster.shard(showtime.group(), key.request_id(&*self.ctx.ids, by), command).await?;
        let written = applied.into_write_result(None, |_| Ok(()))?;
        showtime.record_change(written.index);
        self.ctx.summaries.evict(showtime.id());
        showtime.read_terms(Consistency::AppliedMin(written.index)).await?;
        Ok(written)
    }

    /// Reschedules a showtime and the sales it replaced. Tickets stay valid, and the sale's closing time and transfer
    /// deadlines follow. This takes several commands; a retry with the same idempotency key completes any that remain.
    pub(crate) async fn move_showtime(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        RescheduleRequest { starts_at, reason, alongside, precondition }: RescheduleRequest,
    ) -> Result<WriteResult<()>, ServiceError> {
        check_name("reason", &reason)?;
        let (organiser, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        self.check_not_replaced(id).await?;
        let status = showtime.status_now().await?;
        showtime.read_schedule(Consistency::Linearizable).await?;
        let is_new = showtime.starts_at() != starts_at;
        audit_notes::time("starts", Some(showtime.starts_at()), Some(starts_at));
        // A retry finds the showtime at its new start, and the directory replays the first result.
        if is_new && precondition.is_some_and(|precondition| !precondition.is_met()) {
            return Err(ServiceError::ShowtimeChanged);
        }
        if showtime.terms().cancellation.is_some() {
            return Err(Refusal::ShowtimeCanceled.into());
        }
        if starts_at <= self.ctx.clock.now() {
            return Err(out_of_bounds("startsAt", format!("{} has passed", time_text(starts_at))));
        }
        if let Some(opens_at) = status.view.sale.opens_at.filter(|opens_at| *opens_at >= starts_at) {
            return Err(out_of_bounds("startsAt", format!("the sale opens later, at {}", time_text(opens_at))));
        }

        // The directory does not track cancellations.
        let others = self.ctx.cluster.overlapping(showtime.info.venue, vec![starts_at]).await?;
        let others: Vec<_> = others.iter().map(|other| other.showtime).filter(|other| *other != id).collect();
        let may_overlap = alongside || !others.is_empty() && self.are_all_cancelled(others).await?;
        let ask = MoveShowtime { by: organiser.user, showtime: id, starts_at, reason, may_overlap };
        let request = key.request_id(&*self.ctx.ids, organiser.user);
        sync_start_time(&self.ctx.cluster, id).await?;
        let command = match precondition.map(|precondition| precondition.start_secs(showtime.starts_at().0 / 1_000)) {
            None => DirectoryCommand::MoveShowtime(ask.clone()),
            expected_start_secs => {
                DirectoryCommand::MoveShowtimeFrom(MoveShowtimeFrom { expected_start_secs, to: ask.clone() })
            }
        };
        let applied = self.ctx.cluster.directory(request, command).await?;
        if applied.result == Err(Refusal::VenueTaken) {
            return Err(match self.venue_conflict_error(showtime.info.venue, &[starts_at]).await {
                ServiceError::VenueTaken(others) => {
                    ServiceError::VenueTaken(others.into_iter().filter(|it| it.0 != id).collect())
                }
                other => other,
            });
        }
        let written = applied.into_write_result(None, |_| Ok(())).map_err(explain_mismatch)?;
        self.ctx.event_cache.evict(showtime.info.event);
        showtime.read_schedule(Consistency::AppliedMin(written.index)).await?;

        for old in self.ctx.list_replaced_showtimes(id).await? {
            let ask = MoveShowtime { showtime: old.id(), may_overlap: true, ..ask.clone() };
            let request = key.step(&old.id().to_string()).request_id(&*self.ctx.ids, organiser.user);
            sync_start_time(&self.ctx.cluster, old.id()).await?;
            let moved = self.ctx.cluster.directory(request, DirectoryCommand::MoveShowtime(ask)).await?;
            let index = moved.into_write_result(None, |_| Ok(()))?.index;
            self.ctx.event_cache.evict(old.info.event);
            old.read_schedule(Consistency::AppliedMin(index)).await?;
            self.move_transfer_deadlines(&old).await?;
        }

        let (billing, sale) = (showtime.schedule(), &status.view.sale);
        let is_this_move = (is_new || written.replayed) && billing.starts_at == starts_at;
        let before = billing.moved.as_ref().map(|moved| moved.before).filter(|_| is_this_move);
        if let Some((before, end)) = before.zip(sale.closes_at).filter(|_| status.view.state != QueueState::Closed) {
            let end = Timestamp(end.0.saturating_add(starts_at.0).saturating_sub(before.0));
            let end = if end > self.ctx.clock.now() && sale.opens_at < Some(end) { end } else { starts_at };
            let patch = SalePatch { closes_at: Some(Some(end)), ..SalePatch::default() };
            match self.update_sale(caller, id, &key.step("end"), patch).await {
                // A reused request id means that the first attempt already shifted the closing time.
                Ok(_) | Err(ServiceError::Refused { refusal: Refusal::RequestIdReused, .. }) => {}
                Err(error) => return Err(error),
            }
        }
        if let Some(before) = before {
            self.shift_transfer_cutoff(&showtime, before, organiser.user, &key.step("transfers")).await?;
        }
        self.move_transfer_deadlines(&showtime).await?;
        Ok(written)
    }
}
