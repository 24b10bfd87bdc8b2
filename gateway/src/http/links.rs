//! Links that open a buyer's queue position, hold or tickets on another device.

use crate::common::error::ServiceError;
use crate::services::AppState;
use crate::tokens::PlaceGrant;
use vestibule_engine::{OrderId, Timestamp};

/// The path prefix of short links to tickets.
pub(crate) const SHORT_LINKS: &str = "/t/";

/// Returns a link's URL and expiry. With `order`, the link leads to that order's tickets.
pub(crate) async fn place_link(
    app: &AppState,
    grant: PlaceGrant,
    order: Option<OrderId>,
) -> Result<(String, Timestamp), ServiceError> {
    let (token, ends_at) = app.ctx.tokens.issue_place(grant).await?;
    let query = order.map(|order| format!("?order={order}")).unwrap_or_default();
    Ok((app.ctx.site().url(&format!("/place/{token}{query}")), ends_at))
}

/// The path of the short link with this code.
pub(crate) fn short_link(code: &str) -> String {
    format!("{SHORT_LINKS}{code}")
}
