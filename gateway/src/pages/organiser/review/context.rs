//! The tour that a page is about.

use crate::http::problem::Problem;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::load_queue_event;
use crate::pages::shared::tour::tour_zone;
use crate::pages::shared::view_models::{moment, show_of_queue};
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::AppState;
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_engine::{ShowtimeId, Timestamp, TourId, TourStatus};
use vestibule_web::views::{CursorLinks, Moment, RoundName, TourHeader};

/// A tour of the caller's organisation, loaded for one request.
pub(super) struct TourContext {
    pub(super) app: Arc<AppState>,
    pub(super) caller: Caller,
    pub(super) id: TourId,
    pub(super) status: TourStatus,
    pub(super) header: TourHeader,
    seller: Option<String>,
    zone: Option<String>,
}

impl TourContext {
    /// Refuses another organisation's tour, so handlers call it before they look at their input.
    pub(super) async fn load(visit: &Visit, caller: Caller, id: TourId) -> Result<Self, Problem> {
        let app = Arc::clone(&visit.app);
        let status = with_retry(|| app.tours.get_own_tour(caller, id)).await?;
        let first_round = with_retry(|| app.queue.get_own_gated(caller, id.first_round())).await?;
        let event = load_queue_event(&app, &first_round).await;
        let show = show_of_queue(&first_round, event.as_deref());
        Ok(Self {
            app,
            caller,
            id,
            status: status.tour().cloned().ok_or_else(|| Problem::internal("a round has no tour"))?,
            header: TourHeader { show, path: format!("/organiser/tours/{id}") },
            seller: event.map(|event| event.seller.clone()),
            zone: tour_zone(&status).map(str::to_owned),
        })
    }

    /// The path of one of the tour's pages, such as `review`.
    pub(super) fn path(&self, page: &str) -> String {
        format!("{}/{page}", self.header.path)
    }

    /// The URL of *Support* with this search. `done` names the form that was just saved.
    pub(super) fn support_url(&self, search: &str, done: Option<&str>) -> String {
        let mut query = form_urlencoded::Serializer::new(String::new());
        query.append_pair("q", search);
        query.extend_pairs(done.map(|done| ("done", done)));
        self.path(&format!("support?{}", query.finish()))
    }

    pub(super) fn moment(&self, at: Timestamp) -> Moment {
        moment(at, self.zone.as_deref())
    }

    pub(super) fn round_name(&self, id: ShowtimeId) -> Option<RoundName> {
        let (number, round) = (1..).zip(&self.status.rounds).find(|(_, round)| round.round == id)?;
        Some(RoundName { round: id.to_string(), name: round.name.clone(), number })
    }

    pub(super) fn frame_settings(&self) -> FrameSettings {
        FrameSettings { heading: self.seller.clone(), ..FrameSettings::default() }
    }
}

/// The links of the page at `cursor`, in the list that begins at the URL `first`.
pub(super) fn cursor_links(first: &str, cursor: Option<&str>, next: Option<&str>) -> CursorLinks {
    let separator = if first.contains('?') { '&' } else { '?' };
    let url_at = |cursor: &str| {
        let encoded: String = form_urlencoded::byte_serialize(cursor.as_bytes()).collect();
        format!("{first}{separator}cursor={encoded}")
    };
    CursorLinks { first: cursor.is_some().then(|| first.to_owned()), next: next.map(url_at) }
}
