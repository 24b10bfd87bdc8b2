//! A ballot's figures on the dashboard of its round.

use crate::cache::Status;
use crate::http::extract::Id;
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_engine::BallotStatus;
use vestibule_engine::{ShowtimeId, TourId};
use vestibule_web::views::{BallotStats, Forms};

/// `None` unless the queue of this status is a ballot.
pub(super) fn figures(status: &Status, forms: Forms) -> Option<BallotStats> {
    let BallotStatus { invited, unsent, undeliverable, purchases, .. } = status.ballot()?;
    Some(BallotStats { entries: status.entries(), invited, unsent, undeliverable, purchases, forms })
}

/// `POST /organiser/tours/{tour}/rounds/{showtime}/stop-waiting`
pub(crate) async fn stop_waiting(
    Id(tour): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    with_retry(|| visit.app.tours.stop_waiting(caller, tour, &form.key, round)).await?;
    visit.redirect(&format!("/organiser/showtimes/{round}"), None, None)
}
