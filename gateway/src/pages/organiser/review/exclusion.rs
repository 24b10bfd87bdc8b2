//! The page of one exclusion: its progress, its people, and the forms that undo it.

use super::context::{TourContext, cursor_links};
use super::rows::{exclusion_row, person_rows};
use crate::http::extract::{ExclusionParam, Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::PersonPage;
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::rights::Scope;
use vestibule_engine::{ExclusionStage, PARTICIPANTS_PER_ANSWER_MAX, TourId, UserId};
use vestibule_web::views::ExclusionPage;

/// How often the page reloads while the exclusion takes its steps.
const REFRESH_SECS: u32 = 5;

/// `GET /organiser/tours/{tour}/exclusions/{exclusion}`
pub(crate) async fn show_page(
    Id(id): Id<TourId>,
    Id(ExclusionParam(number)): Id<ExclusionParam>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    let tour = TourContext::load(&visit, caller, id).await?;
    let review = &tour.app.review;
    let exclusion = with_retry(|| review.get_exclusion(caller, id, number)).await?;
    let cursor = query.text("cursor");
    let page = if caller.require_scope(Scope::Orders).is_ok() {
        with_retry(|| review.list_excluded(caller, id, number, cursor, PARTICIPANTS_PER_ANSWER_MAX)).await?
    } else {
        PersonPage { people: Vec::new(), next: None }
    };
    let is_running = match exclusion.stage {
        ExclusionStage::Barring | ExclusionStage::Refunding | ExclusionStage::Undoing => true,
        ExclusionStage::Waiting => exclusion.refund_at <= tour.app.ctx.clock.now(),
        ExclusionStage::Finished | ExclusionStage::Undone => false,
    };
    let view = ExclusionPage {
        tour: tour.header.clone(),
        exclusion: exclusion_row(&tour, exclusion),
        people: person_rows(&tour, page.people),
        links: cursor_links(&path_of(&tour, number), cursor, page.next.as_deref()),
    };
    let settings = FrameSettings { refresh_secs: is_running.then_some(REFRESH_SECS), ..tour.frame_settings() };
    visit.render(StatusCode::OK, view, settings).await
}

/// `POST /organiser/tours/{tour}/exclusions/{exclusion}/undo`
pub(crate) async fn undo(
    Id(id): Id<TourId>,
    Id(ExclusionParam(number)): Id<ExclusionParam>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let tour = TourContext::load(&visit, caller, id).await?;
    with_retry(|| tour.app.review.undo_exclusion(caller, id, &form.key, number)).await?;
    visit.redirect(&path_of(&tour, number), None, None)
}

/// `POST /organiser/tours/{tour}/exclusions/{exclusion}/readmit`. *Support* shows what the person has got back.
pub(crate) async fn readmit(
    Id(id): Id<TourId>,
    Id(ExclusionParam(number)): Id<ExclusionParam>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let tour = TourContext::load(&visit, caller, id).await?;
    let missing = || Problem::malformed("the form field `user` must be a user id").with("field", "user");
    let user: UserId = form.parsed("user").ok_or_else(missing)?;
    with_retry(|| tour.app.review.readmit(caller, id, &form.key, number, user)).await?;
    visit.redirect(&tour.support_url(&user.to_string(), Some("support-readmitted")), None, None)
}

fn path_of(tour: &TourContext, number: u64) -> String {
    tour.path(&format!("exclusions/{number}"))
}
