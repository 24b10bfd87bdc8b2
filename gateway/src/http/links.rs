//! Links that open on another device what somebody has in a showtime.

use crate::services::Desk;
use crate::common::error::Fault;
use crate::tokens::PlaceGrant;
use vestibule_engine::{OrderId, Timestamp};

/// How the paths of short links to tickets begin.
pub(crate) const SHORT_LINKS: &str = "/t/";

/// The address of a link, and when it ends. With `order` it leads to the tickets of that order.
pub(crate) async fn place_link(
    desk: &Desk,
    grant: PlaceGrant,
    order: Option<OrderId>,
) -> Result<(String, Timestamp), Fault> {
    let (token, ends_at) = desk.tokens.place(grant).await?;
    let query = order.map(|order| format!("?order={order}")).unwrap_or_default();
    Ok((desk.site().url(&format!("/place/{token}{query}")), ends_at))
}

/// The path of the short link with this code.
pub(crate) fn short_link(code: &str) -> String {
    format!("{SHORT_LINKS}{code}")
}
