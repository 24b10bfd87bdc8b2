//! Publishes a draft. The review step may first ask two questions: whether to open immediately, if the planned opening
//! has passed, and which showtime takes place, if another overlaps at the venue.

use super::context::PlannerContext;
use super::overlaps::{OVERLAPS_MAX, overlaps_on_other_plans};
use super::review;
use super::{changes, tour};
use crate::common::error::ServiceError;
use crate::http::problem::Problem;
use crate::pages::organiser::console::PUBLISHED;
use crate::pages::organiser::fields::PlannerErrors;
use crate::pages::organiser::fields::image_error_reason;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::{AppState, OverlapResolution, PublishOptions, TourChoice, check_shared_code};
use crate::tokens::Caller;
use axum::body::Bytes;
use axum::response::Response;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_engine::ShowtimeId;
use vestibule_web::Words;
use vestibule_web::views::{PlanStep, PlannerFieldError, ReviewStep};

fn parse_overlaps(form: &Form) -> OverlapResolution {
    let mut named = OverlapResolution::default();
    for (id, answer) in form.fields_with_prefix("other-").take(OVERLAPS_MAX) {
        let Ok(id) = id.parse::<ShowtimeId>() else { continue };
        match answer {
            "replace" => named.replaces.push(id),
            "beside" => named.alongside.push(id),
            _ => {}
        }
    }
    named
}

fn parse_answers(form: &Form, tour: TourChoice) -> PublishOptions {
    PublishOptions {
        opens_now: form.text("open") == "now",
        overlaps: Some(parse_overlaps(form)),
        offers_transfers: form.has("transfers"),
        // In a tour, the presale is a round.
        is_presale: form.has("presale") && matches!(tour, TourChoice::Separate),
        tour,
        ..PublishOptions::default()
    }
}

/// Reads all answers of the review step.
async fn parse_options(
    context: &PlannerContext,
    form: &Form,
    words: Words,
    errors: &mut PlannerErrors,
) -> Result<PublishOptions, Problem> {
    let replaced = parse_overlaps(form).replaces;
    let mut options = parse_answers(form, tour::parse_choice(context, form, &replaced, words, errors).await?);
    if options.is_presale {
        options.general_sale_at = tour::parse_general_opening(context, form, errors);
    }
    if options.offers_transfers && review::dates_without_transfers(context) == context.outline.dates.len() {
        errors.insert("transfers".to_owned(), PlannerFieldError::Late);
    }
    let code = form.text("code");
    if form.has("presale") && !code.is_empty() && !matches!(options.tour, TourChoice::Existing(_)) {
        match check_shared_code(code) {
            Ok(()) => options.shared_code = Some(code.to_owned()),
            Err(_) => errors.extend([("code".to_owned(), PlannerFieldError::Text)]),
        }
    }
    Ok(options)
}

async fn store_picture(
    app: &AppState,
    caller: Caller,
    date: ShowtimeId,
    form: &Form,
    file: Bytes,
) -> Result<(), ServiceError> {
    let (_, showtime) = app.ctx.get_own_showtime(caller, date).await?;
    let event = app.catalogue.get_own_event(caller, showtime.info.event).await?;
    app.catalogue.put_picture(event, &form.key.step("picture"), Some(file)).await.map(drop)
}

/// Publishes a draft, or resumes an interrupted publication. Shows the review step again if a value or an answer is
/// missing.
pub(super) async fn publish(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    form: &Form,
    picture: Option<Bytes>,
) -> Result<Response, Problem> {
    let app = Arc::clone(&visit.app);
    let picture_error =
        app.catalogue.prepare_picture(picture.clone()).await.err().map(image_error_reason).transpose()?;
    let seen = changes::version_of(form);
    let words = Words::of(visit.language);
    let publish = async || {
        let mut options = parse_answers(form, TourChoice::Separate);
        if let Ok(draft) = app.sales.get_own_draft(caller, id).await {
            let context = PlannerContext::from_draft(&app, caller, draft).await?;
            let mut errors = PlannerErrors::new();
            options = parse_options(&context, form, words, &mut errors).await?;
            if picture_error.is_some() {
                errors.insert("picture".to_owned(), PlannerFieldError::File);
            }
            if !errors.is_empty() {
                return Ok(Err(errors));
            }
            let others = overlaps_on_other_plans(&context).await?;
            if others.iter().any(|other| form.text(&format!("other-{}", other.showtime)) != "beside") {
                return Err(Problem::new(Code::VenueTaken, "the venue has another show at that time"));
            }
        }
        let first = app.sales.publish_draft(caller, &form.key, id, seen, &options).await?.value;
        Ok(Ok((first, app.queue.queue_of(first).await?)))
    };
    let (errors, problem) = match with_retry(publish).await {
        Ok(Ok((first, queue))) => {
            let mut path = format!("/organiser/showtimes/{queue}?did={PUBLISHED}");
            if let Some(file) = picture
                && with_retry(|| store_picture(&app, caller, first, form, file.clone())).await.is_err()
            {
                path.push_str("&wrong=picture");
            }
            return visit.redirect(&path, None, None);
        }
        Ok(Err(errors)) => (errors, None),
        Err(problem) => (PlannerErrors::new(), Some(problem)),
    };
    // If the draft was published meanwhile, there is nothing to review.
    let draft = match app.sales.get_own_draft(caller, id).await {
        Ok(draft) => draft,
        Err(error) => return Err(problem.unwrap_or_else(|| error.into())),
    };
    let mut context = PlannerContext::from_draft(&app, caller, draft).await?;
    context.submitted.extend(form.to_resend());
    let overlap_answers =
        form.fields_with_prefix("other-").map(|(id, answer)| (id.to_owned(), answer.to_owned())).collect();
    let now = PlanStep::Review(Box::new(ReviewStep { picture_error, overlap_answers, ..review::view(&context) }));
    context.render_page(visit, now, errors, problem).await
}
