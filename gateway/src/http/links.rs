//! Links that open on another device what somebody has in a showtime.

use crate::services::AppState;
use crate::common::error::ServiceError;
use crate::tokens::PlaceGrant;
use vestibule_engine::{OrderId, Timestamp};

/// How the paths of short links to tickets begin.
pub(crate) const SHORT_LINKS: &str = "/t/";

/// The address of a link, and when it ends. With `order` it leads to the tickets of that order.
pub(crate) async fn place_link(
    app: &AppState,
    grant: PlaceGrant,
    order: Option<OrderId>,
) -> Result<(String, Timestamp), ServiceError> {
    let (token, ends_at) = app.tokens.issue_place(grant).await?;
    let query = order.map(|order| format!("?order={order}")).unwrap_or_default();
    Ok((app.site().url(&format!("/place/{token}{query}")), ends_at))
}

/// The path of the short link with this code.
pub(crate) fn short_link(code: &str) -> String {
    format!("{SHORT_LINKS}{code}")
}
