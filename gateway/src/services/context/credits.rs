//! The unmatched credits of bank statements, as both their bookings and erasure read them.

use super::Context;
use crate::common::cluster_level::Feature;
use crate::common::error::ServiceError;
use vestibule_engine::{CREDITS_BATCH_MAX, GetCreditPage, OrganisationId, UnmatchedCredit};

pub(in crate::services) const LINE_PREFIX: &str = "line_";

/// The id of the line whose credit is stored under this key. The references of the line's transfers begin with it.
pub(in crate::services) fn line_id_of(key: u128) -> String {
    format!("{LINE_PREFIX}{key:032x}")
}

/// All of an organisation's open credits, whose number the engine limits.
pub(in crate::services) async fn load_open_credits(
    ctx: &Context,
    organisation: OrganisationId,
) -> Result<Vec<UnmatchedCredit>, ServiceError> {
    let mut credits = Vec::<UnmatchedCredit>::new();
    let mut has_more = ctx.level.supports(Feature::UnmatchedCredits).await?;
    while has_more {
        let after = credits.last().map(|credit| (credit.day, credit.line));
        let query = GetCreditPage { organisation, is_open: true, after, limit: CREDITS_BATCH_MAX as u32 };
        let page = ctx.cluster.read(query).await?;
        has_more = page.has_more;
        credits.extend(page.credits);
    }
    Ok(credits)
}
