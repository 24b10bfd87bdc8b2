//! Changes some fields of a draft. The directory stores a draft as one versioned value, so a change is applied again if
//! another one was saved first.

use super::drafts::DraftChange;
use super::service::SalesService;
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::common::optimistic::retry_on_conflict;
use crate::services::context::write_result::WriteResult;
use crate::tokens::Caller;
use vestibule_api::Code;
use vestibule_engine::{EventId, ShowtimeId};

impl SalesService {
    /// Applies a change to the current draft, or only to the `expected_version`. With `event`, the draft adds its dates to
    /// that event.
    pub(crate) async fn change_draft(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        id: ShowtimeId,
        expected_version: Option<u64>,
        event: Option<EventId>,
        change: DraftChange,
    ) -> Result<WriteResult<ShowtimeId>, ServiceError> {
        let change = &change;
        let attempt = |number: u32| async move {
            let saved = self.get_unpublished_draft(caller, id).await?;
            let mut draft = saved.clone();
            self.apply_draft_change(caller, &mut draft.outline, change.clone()).await?;
            draft.event = event.or(draft.event);
            draft.version = expected_version.unwrap_or(draft.version);
            let is_in_effect = draft.outline == saved.outline && draft.event == saved.event;
            let key = if number == 0 { key.clone() } else { key.step(&number.to_string()) };
            match self.save_draft(caller, &key, &draft).await {
                // A retry sends another outline than the original request if somebody has changed other fields since.
                Err(error) if error.code() == Code::IdempotencyKeyReused && is_in_effect => {
                    Ok(WriteResult { value: id, replayed: true, index: 0 })
                }
                written => written,
            }
        };
        if expected_version.is_some() { attempt(0).await } else { retry_on_conflict(attempt).await }
    }
}
