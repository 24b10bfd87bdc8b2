//! Publishes a draft. The review step may first ask two questions: whether to open immediately, if the planned opening
//! has passed, and which showtime takes place, if another overlaps at the venue.

use super::context::PlannerContext;
use super::overlaps::{OVERLAPS_MAX, overlaps_on_other_plans};
use super::step::Step;
use super::{changes, tour};
use crate::http::problem::Problem;
use crate::pages::organiser::console::PUBLISHED;
use crate::pages::organiser::fields::PlannerErrors;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::{OverlapResolution, PublishOptions, TourChoice};
use crate::tokens::Caller;
use axum::response::Response;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_engine::ShowtimeId;
use vestibule_web::Words;

fn parse_answers(form: &Form, tour: TourChoice) -> PublishOptions {
    let mut named = OverlapResolution::default();
    for (id, answer) in form.fields_with_prefix("other-").take(OVERLAPS_MAX) {
        let Ok(id) = id.parse::<ShowtimeId>() else { continue };
        match answer {
            "replace" => named.replaces.push(id),
            "beside" => named.alongside.push(id),
            _ => {}
        }
    }
    PublishOptions {
        opens_now: form.text("open") == "now",
        overlaps: Some(named),
        offers_transfers: form.has("transfers"),
        // In a tour, the presale is a round.
        is_presale: form.has("presale") && matches!(tour, TourChoice::Separate),
        tour,
    }
}

/// Publishes a draft, or resumes an interrupted publication. Shows the review step again if a value or an answer is
/// missing.
pub(super) async fn publish(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    form: &Form,
) -> Result<Response, Problem> {
    let app = Arc::clone(&visit.app);
    let seen = changes::version_of(form);
    let words = Words::of(visit.language);
    let publish = async || {
        let mut choice = TourChoice::Separate;
        if let Ok(draft) = app.sales.get_own_draft(caller, id).await {
            let context = PlannerContext::from_draft(&app, caller, draft).await?;
            let mut errors = PlannerErrors::new();
            choice = tour::parse_choice(&context, form, words, &mut errors).await?;
            if !errors.is_empty() {
                return Ok(Err(errors));
            }
            let others = overlaps_on_other_plans(&context).await?;
            if others.iter().any(|other| form.text(&format!("other-{}", other.showtime)) != "beside") {
                return Err(Problem::new(Code::VenueTaken, "the venue has another show at that time"));
            }
        }
        let first = app.sales.publish_draft(caller, &form.key, id, seen, &parse_answers(form, choice)).await?.value;
        Ok(Ok(app.queue.queue_of(first).await?))
    };
    let (errors, problem) = match with_retry(publish).await {
        Ok(Ok(queue)) => return visit.redirect(&format!("/organiser/showtimes/{queue}?did={PUBLISHED}"), None, None),
        Ok(Err(errors)) => (errors, None),
        Err(problem) => (PlannerErrors::new(), Some(problem)),
    };
    // If the draft was published meanwhile, there is nothing to review.
    let draft = match app.sales.get_own_draft(caller, id).await {
        Ok(draft) => draft,
        Err(error) => return Err(problem.unwrap_or_else(|| error.into())),
    };
    let context = PlannerContext::from_draft(&app, caller, draft).await?;
    visit.details.organiser.planner.submitted.extend(form.to_resend());
    let now = context.view(Step::Review, None);
    visit.details.organiser.planner.overlap_answers =
        form.fields_with_prefix("other-").map(|(id, answer)| (id.to_owned(), answer.to_owned())).collect();
    context.render_page(visit, now, errors, problem).await
}
