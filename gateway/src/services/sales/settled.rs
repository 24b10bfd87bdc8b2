//! Reads a date whose times agree with its start, for a copy or a replacement.

use super::date_settings::DateSettings;
use super::service::SalesService;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::optimistic::retry_on_conflict;
use futures::FutureExt;
use futures::future::BoxFuture;
use vestibule_engine::{GetShowtimeRecord, Refusal, ShowtimeId};

/// A move changes the start in the directory, and its job then moves the other times in the shard. In between, they would
/// seem to be as far from the start as the move is long, so this finishes the date's jobs first.
pub(super) fn read_settled(
    sales: &SalesService,
    id: ShowtimeId,
) -> BoxFuture<'_, Result<Box<DateSettings>, ServiceError>> {
    let read_record =
        move || async move { sales.ctx.cluster.read(GetShowtimeRecord(id)).await?.ok_or_else(no_such_showtime) };
    let attempt = move |_| async move {
        let before = read_record().await?;
        sales.finish_jobs_of(before.organisation, &[id]).boxed().await?;
        let date = DateSettings::read(&sales.ctx, id).await?;
        let actual = read_record().await?.version;
        if actual != before.version {
            return Err(Refusal::VersionMismatch { expected: before.version, actual }.into());
        }
        Ok(date)
    };
    retry_on_conflict(attempt).boxed()
}
