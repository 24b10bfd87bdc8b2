//! The members of a group, whom staff check before they exclude it.

use super::context::{TourContext, cursor_links};
use super::group::Group;
use super::rows::person_rows;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_engine::{PARTICIPANTS_PER_ANSWER_MAX, TourId};
use vestibule_web::views::GroupMembersPage;

/// `GET /organiser/tours/{tour}/review/members`
pub(crate) async fn show_page(
    Id(id): Id<TourId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    let tour = TourContext::load(&visit, caller, id).await?;
    let group = Group::of_query(&tour, &query).await?;
    let cursor = query.text("cursor");
    let list = || tour.app.review.list_members(caller, id, group.filter, cursor, PARTICIPANTS_PER_ANSWER_MAX);
    let page = with_retry(list).await?;
    let first = tour.path(&format!("review/members?{}", group.query()));
    let view = GroupMembersPage {
        tour: tour.header.clone(),
        group: group.view(),
        people: person_rows(&tour, page.people),
        links: cursor_links(&first, cursor, page.next.as_deref()),
    };
    visit.render(StatusCode::OK, view, tour.frame_settings()).await
}
