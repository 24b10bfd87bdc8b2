//! *Support*: what happened to a buyer's places, and the form that gives a turn back. A place's field ends with its reference.

use super::context::TourContext;
use super::rows::person_rows;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_engine::TourId;
use vestibule_web::views::{Forms, SupportPage};

/// `GET /organiser/tours/{tour}/support`
pub(crate) async fn show_page(
    Id(id): Id<TourId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    let tour = TourContext::load(&visit, caller, id).await?;
    let forms = Forms { done: query.text("done").map(str::to_owned), ..Forms::default() };
    render(&tour, visit, query.text("q").unwrap_or_default().trim(), forms).await
}

/// `POST /organiser/tours/{tour}/support/restore`
pub(crate) async fn restore_turn(
    Id(id): Id<TourId>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let tour = TourContext::load(&visit, caller, id).await?;
    let reference = form.text("reference");
    let field = format!("reason-{reference}");
    let reason = form.text(&field);
    let problem = match with_retry(|| tour.app.review.restore_turn(caller, id, &form.key, reference, reason)).await {
        Ok(_) => return visit.redirect(&tour.support_url(reference, Some("support-restored")), None, None),
        Err(problem) => problem,
    };
    let error = match problem.field() {
        Some("reason") => (field.clone(), if reason.is_empty() { "needed" } else { "text" }),
        _ if problem.code() == Code::TurnNotRestorable => ("page".to_owned(), "support-obstacle"),
        _ => return Err(problem),
    };
    let forms = Forms { values: [(field, reason.to_owned())].into(), wrong: [error].into(), ..Forms::default() };
    visit.path = tour.support_url(reference, None);
    render(&tour, visit, reference, forms).await
}

async fn render(tour: &TourContext, visit: Visit, search: &str, mut forms: Forms) -> Result<Response, Problem> {
    forms.values.insert("q".to_owned(), search.to_owned());
    let mut people = None;
    if !search.is_empty() {
        match with_retry(|| tour.app.review.find_people(tour.caller, tour.id, search)).await {
            Ok(found) => people = Some(person_rows(tour, found)),
            Err(problem) if problem.field() == Some("q") => forms.wrong.extend([("q".to_owned(), "support-q")]),
            Err(problem) => return Err(problem),
        }
    }
    let ballots = tour.status.rounds.iter().filter(|round| round.ballot.is_some());
    let ballots = ballots.filter_map(|round| tour.round_name(round.round)).collect();
    let status = if forms.wrong.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    let view = SupportPage { tour: tour.header.clone(), people, ballots, forms };
    visit.render(status, view, tour.frame_settings()).await
}
