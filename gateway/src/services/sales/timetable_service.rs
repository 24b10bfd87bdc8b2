//! [`TimetableService`], and the dates that a weekly rule adds to a draft.

use super::draft_outline::WeeklyRule;
use super::service::SalesService;
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::Context;
use crate::services::context::write_result::WriteResult;
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_engine::ShowtimeId;

/// The times of drafts and performances: repeated dates, previews of a changed time, and corrections of a time zone.
pub(crate) struct TimetableService {
    pub(super) ctx: Arc<Context>,
    pub(super) sales: Arc<SalesService>,
}

impl TimetableService {
    pub(in crate::services) fn new(ctx: &Arc<Context>, sales: &Arc<SalesService>) -> Self {
        Self { ctx: Arc::clone(ctx), sales: Arc::clone(sales) }
    }

    /// Adds dates to a draft by a rule: see [`Outline::repeat`].
    pub(crate) async fn repeat_dates(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        rule: &WeeklyRule,
    ) -> Result<WriteResult<ShowtimeId>, ServiceError> {
        let mut draft = self.sales.get_unpublished_draft(caller, id).await?;
        let before = draft.outline.dates.clone();
        let zone = self.sales.with_venue_time_zone(draft.outline.clone()).await?.zone;
        draft.outline.repeat(rule, zone.as_deref())?;
        if draft.outline.dates == before {
            return Ok(WriteResult { value: id, replayed: true, index: 0 });
        }
        self.sales.save_draft(caller, key, &draft).await
    }
}
