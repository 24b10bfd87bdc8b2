//! Where the pages that steer a sale lead once it is called off: nothing on them makes sense any more.

use crate::cache::Showtime;
use std::sync::Arc;
use vestibule_engine::ShowtimeId;

/// The page on which a showtime is called off, and which then shows its refunds.
pub(super) fn path_of(id: ShowtimeId) -> String {
    format!("/organiser/showtimes/{id}/change")
}

/// That page, if this showtime is called off.
pub(super) async fn redirect_path(showtime: &Arc<Showtime>) -> Option<String> {
    // Without a status, what is known has to do.
    let _ = showtime.status().await;
    showtime.terms().cancellation.is_some().then(|| path_of(showtime.id()))
}
