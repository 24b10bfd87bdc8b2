//! Links that open a buyer's queue position, hold or tickets on another device.

use crate::common::error::ServiceError;
use crate::services::AppState;
use crate::tokens::PlaceGrant;
use vestibule_engine::Timestamp;

/// The path prefix of short links to tickets.
pub(crate) const SHORT_LINKS: &str = "/t/";

/// Returns the URL and expiry of a link to a queue position.
pub(crate) async fn place_link(app: &AppState, grant: PlaceGrant) -> Result<(String, Timestamp), ServiceError> {
    let (token, ends_at) = app.ctx.tokens.issue_place(grant).await?;
    Ok((app.ctx.site().url(&format!("/place/{token}")), ends_at))
}

/// The path of the short link with this code.
pub(crate) fn short_link(code: &str) -> String {
    format!("{SHORT_LINKS}{code}")
}
