//! Redirects from the sale management pages of a cancelled showtime, where none of their controls apply.

use crate::cache::Showtime;
use std::sync::Arc;
use vestibule_engine::ShowtimeId;

/// The path of the page that cancels a showtime and then shows its refunds.
pub(super) fn path_of(id: ShowtimeId) -> String {
    format!("/organiser/showtimes/{id}/change")
}

/// Returns the path to redirect to if the showtime is cancelled.
pub(super) async fn redirect_path(showtime: &Arc<Showtime>) -> Option<String> {
    // If the status cannot be refreshed, use the cached state.
    let _ = showtime.status().await;
    showtime.terms().cancellation.is_some().then(|| path_of(showtime.id()))
}
