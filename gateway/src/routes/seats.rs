//! The seats, for buyers.

use crate::services::Desk;
use crate::http::optional_caller::Asker;
use crate::http::extract::{Id, Query};
use crate::http::negotiation::media_asked;
use crate::http::problem::Problem;
use axum::extract::State;
use axum::response::Response;
use http::HeaderMap;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::media::Media;
use vestibule_api::since::Since;
use vestibule_engine::ShowtimeId;

/// `GET /showtimes/{id}/seats`, from the cache.
///
/// With `?since=` the response has only the seats that changed after that, and `since` repeats the number. If the
/// changes are not known (too long ago, of another history, or later than the group's last event), it has all seats, as
/// without `?since=`, and `since` is `null`.
pub(super) async fn show(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<ShowtimeId>,
    query: Query,
    asker: Asker,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let since: Option<Since> = query.parsed("since")?;
    let showtime = desk.mirror.seats(id).await?;
    asker.is_here(&desk, id);
    showtime.caught_up(since).await;
    let media = media_asked(&headers, Media::CompactSeats);
    let rendered = showtime.rendered(media, since);
    let rendered = rendered.ok_or_else(|| Problem::new(Code::Unavailable, "the seats are not loaded yet"))?;
    rendered.body.answer(&headers, &desk.heavy, media, "no-cache").await
}
