//! API handler for seat availability.

use crate::http::cache_control;
use crate::http::extract::{Id, Query};
use crate::http::negotiation::negotiate_media;
use crate::http::optional_caller::OptionalCaller;
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, Reply};
use crate::services::AppState;
use axum::extract::State;
use http::HeaderMap;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::bodies::seats::SeatsBody;
use vestibule_api::media::Media;
use vestibule_api::since::Since;
use vestibule_engine::ShowtimeId;

/// Responds with the seats from the cache.
///
/// With `?since=` the response has only the seats that changed after that, and `since` repeats the number. If the
/// changes are not known (too long ago, of another history, or later than the group's last event), it has all seats, as
/// without `?since=`, and `since` is `null`.
pub(super) async fn show(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    query: Query,
    caller: OptionalCaller,
    headers: HeaderMap,
) -> ApiResult<SeatsBody> {
    let since: Option<Since> = query.parsed("since")?;
    let showtime = app.ctx.cache.seats(id).await?;
    caller.record_presence(&app, id);
    showtime.wait_for_feed(since).await;
    let media = negotiate_media(&headers, Media::CompactSeats);
    let rendered = showtime.render_seats(media, since);
    let rendered = rendered.ok_or_else(|| Problem::new(Code::Unavailable, "the seats are not loaded yet"))?;
    rendered
        .body
        .respond(&headers, &app.ctx.blocking_pool, media, cache_control::PUBLIC_REVALIDATED)
        .await
        .map(Reply::encoded)
}
