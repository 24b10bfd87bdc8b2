//! Gives one date the settings of another.

use super::date_settings::DateSettings;
use super::differences::{Comparison, Wanted};
use crate::common::error::ServiceError;
use crate::services::context::Context;
use crate::services::context::jobs::{Fence, RefusedChanges};
use vestibule_engine::ShowtimeId;

/// One step of a job. It compares the dates again, so a repeated step finds nothing to do.
pub(super) async fn copy_settings(
    ctx: &Context,
    fence: Fence,
    (from, to): (ShowtimeId, ShowtimeId),
    wanted: &Wanted<'_>,
) -> Result<RefusedChanges, ServiceError> {
    let (source, target) = futures::try_join!(DateSettings::read(ctx, from), DateSettings::read(ctx, to))?;
    let changes = Comparison::new(&source, &target, ctx.clock.now(), wanted).changes;
    if changes.is_empty() { Ok(Vec::new()) } else { ctx.apply_changes(fence, to, changes).await }
}
