//! Changes to a showtime that is on sale: price changes and cancellation.

use super::precondition::Precondition;
use super::service::SalesService;
use crate::cache::{CachedEvent, Showtime};
use crate::common::error::{ServiceError, no_such_showtime, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::check_name;
use crate::services::context::jobs::{Task, require_applied};
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    CategoryId, GetRepayment, JobOption, Money, Patch, RefundProgress, SettingValue, ShowtimeChange, ShowtimeId,
};

const REASON_LEN_MAX: usize = 200;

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

    /// Cancels a showtime. Its group marks all payments as due for refund, and the gateways issue the refunds. The sales
    /// that it replaced are cancelled too.
    pub(crate) async fn cancel_showtime(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        reason: &str,
    ) -> Result<WriteResult<()>, ServiceError> {
        check_name("reason", reason)?;
        // A stored job must not be refused later.
        let len = reason.chars().count();
        if !(1..=REASON_LEN_MAX).contains(&len) {
            return Err(out_of_bounds("reason", format!("{len} characters are not between 1 and {REASON_LEN_MAX}")));
        }
        let (organiser, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        if id.is_rehearsal() {
            return Err(no_such_showtime());
        }
        let organisation = showtime.info.organisation;
        let request = key.request_id(&*self.ctx.ids, organiser.user);
        // The sale that is still selling stops first.
        let mut ids = vec![id];
        ids.extend(self.ctx.list_replaced_showtimes(id).await?.iter().map(|old| old.id()));
        let task = Task::Cancel(reason.to_owned());
        let options = ids.iter().copied().map(JobOption::Showtime).collect();
        let applied = self.ctx.begin_job(request, task.begin(organisation, None, options)?).await?;
        let written = applied.into_write_result(None, |_| Ok(()))?;
        self.finish_jobs_of(organisation, &[id]).await?;
        showtime.read_terms(Consistency::Linearizable).await?;
        for showtime in ids {
            tracing::info!(event = "showtime_cancelled", %showtime, by = %organiser.user, "showtime cancelled");
        }
        Ok(written)
    }

    /// One step of a cancellation's job. Idempotent.
    pub(super) async fn apply_cancellation(&self, job: u64, id: ShowtimeId, reason: &str) -> Result<(), ServiceError> {
        require_applied(self.ctx.apply_changes(job, id, vec![ShowtimeChange::Cancel(reason.to_owned())]).await?)?;
        self.ctx.due_groups.add(id.group());
        self.ctx.cache.showtime(id).await?.read_terms(Consistency::Linearizable).await?;
        self.update_group_reservation(id, None).await;
        Ok(())
    }

    /// Refund progress for a showtime and the sales it replaced.
    pub(crate) async fn get_refund_progress(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<Box<RefundProgress>, ServiceError> {
        self.ctx.get_own_showtime(caller, id).await?;
        let mut all = self.ctx.cluster.read(GetRepayment(id)).await?.ok_or_else(no_such_showtime)?;
        for old in self.ctx.list_replaced_showtimes(id).await? {
            let part = self.ctx.cluster.read(GetRepayment(old.id())).await?.ok_or_else(no_such_showtime)?;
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

    /// Updates the prices of the given categories. Existing holds keep their prices.
    pub(crate) async fn update_prices(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        mut given: BTreeMap<String, Money>,
        precondition: Option<Precondition>,
    ) -> Result<WriteResult<()>, ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let categories = showtime.layout.map.categories.iter().zip(0..);
        let patch = Patch::new(
            categories.filter_map(|(it, index)| Some(SettingValue::Price(CategoryId(index), given.remove(&it.name)?))),
        );
        if let Some(category) = given.into_keys().next() {
            return Err(ServiceError::UnknownCategory { category });
        }
        Ok(self.patch_settings_with(caller, id, key, precondition, &|_| Ok(patch.clone())).await?.map(drop))
    }
}
