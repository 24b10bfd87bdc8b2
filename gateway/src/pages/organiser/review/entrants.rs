//! The list of a ballot's entrants, and its export.

use super::context::{TourContext, cursor_links};
use crate::common::error::no_such_showtime;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::http::responses::streamed_csv;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::Entrant;
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::words;
use vestibule_engine::{ShowtimeId, TourId};
use vestibule_web::views::{EntrantRow, EntrantsPage};

const PAGE_LEN: usize = 100;

/// `GET /organiser/tours/{tour}/rounds/{showtime}/entrants`
pub(crate) async fn show_page(
    Id(id): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    let tour = TourContext::load(&visit, caller, id).await?;
    let ballot = tour.round_name(round).ok_or_else(no_such_showtime)?;
    let cursor = query.text("cursor");
    let page = with_retry(|| tour.app.review.list_entrants(caller, id, round, cursor, PAGE_LEN)).await?;
    let view = EntrantsPage {
        tour: tour.header.clone(),
        ballot,
        entrants: page.entrants.into_iter().map(entrant_row).collect(),
        links: cursor_links(&tour.path(&format!("rounds/{round}/entrants")), cursor, page.next.as_deref()),
    };
    visit.render(StatusCode::OK, view, tour.frame_settings()).await
}

/// `POST /organiser/tours/{tour}/rounds/{showtime}/entrants/export`
pub(crate) async fn export(
    Id(id): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    _: Form,
) -> Result<Response, Problem> {
    let rows = with_retry(|| visit.app.review.export_entrants(caller, id, round, visit.language)).await?;
    Ok(streamed_csv("entrants.csv", rows))
}

fn entrant_row(Entrant { entry, reference, email }: Entrant) -> EntrantRow {
    EntrantRow {
        reference,
        email,
        state: words::TicketState::from(entry.state).as_str(),
        position: entry.place,
        is_excluded: entry.is_excluded,
    }
}
