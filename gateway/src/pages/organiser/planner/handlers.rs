//! Page handlers that show and save the steps of the planner.

use super::context::PlannerContext;
use super::step::{Step, path_of};
use super::{changes, limits, prices, publish, schedule, show, venue};
use crate::drand::with_round;
use crate::http::extract::Id;
use crate::http::problem::Problem;
use crate::pages::organiser::fields::PlannerErrors;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::{AppState, Draft, PublishBlocker};
use crate::tokens::Caller;
use axum::extract::{Path, Request};
use axum::response::Response;
use bytes::Bytes;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_engine::{Sale, SalePatch, ShowtimeId};
use vestibule_web::views::{PlanStep, VenueStep};

/// An attempt to save a step fails only because somebody else's has succeeded.
const SAVE_ATTEMPTS_MAX: u32 = 8;

/// `GET /organiser/new`
pub(crate) async fn show_new(caller: Caller, visit: Visit) -> Result<Response, Problem> {
    let context = PlannerContext::new(&visit.app, caller).await?;
    let now = context.view(Step::Show, None);
    context.render_page(visit, now, PlannerErrors::new(), None).await
}

/// `POST /organiser/new`
pub(crate) async fn create_draft(caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = Arc::clone(&visit.app);
    let mut context = PlannerContext::new(&app, caller).await?;
    context.submitted.extend(show::submitted_values(&form));
    let wrong = show::apply_form(&mut context, &form);
    if form.has("add") {
        let now = context.view(Step::Show, Some(&form));
        return context.render_page(visit, now, PlannerErrors::new(), None).await;
    }
    if form.has("later") && show::is_blank(&form) {
        return visit.redirect("/organiser", None, None);
    }
    let problem = if wrong.is_empty() {
        match with_retry(|| app.sales.create_draft(caller, &form.key, None, &context.outline)).await {
            Ok(_) if form.has("later") => return visit.redirect("/organiser?drafts=1", None, None),
            Ok(written) => return visit.redirect(&path_of(written.value, Step::Venue), None, None),
            Err(problem) => Some(problem),
        }
    } else {
        None
    };
    let now = context.view(Step::Show, Some(&form));
    context.render_page(visit, now, wrong, problem).await
}

/// Loads a draft or, if it was published, returns the path of its showtime.
async fn draft_or_redirect(app: &AppState, caller: Caller, id: ShowtimeId) -> Result<Result<Draft, String>, Problem> {
    match with_retry(|| app.sales.get_own_draft(caller, id)).await {
        Err(problem) if problem.code().is_absence() => {
            with_retry(|| app.ctx.get_own_showtime(caller, id)).await?;
            Ok(Err(format!("/organiser/showtimes/{id}")))
        }
        draft => Ok(Ok(draft?)),
    }
}

/// `GET /organiser/drafts/{id}`: redirects to the first step that is incomplete.
pub(crate) async fn resume_draft(Id(id): Id<ShowtimeId>, caller: Caller, visit: Visit) -> Result<Response, Problem> {
    let app = Arc::clone(&visit.app);
    let draft = match draft_or_redirect(&app, caller, id).await? {
        Ok(draft) => draft,
        Err(path) => return visit.redirect(&path, None, None),
    };
    let layout = with_retry(|| app.sales.draft_layout(&draft.outline)).await?;
    let gaps = draft.outline.publish_blockers(draft.event.is_none(), layout.as_deref(), app.ctx.clock.now());
    visit.redirect(&path_of(id, gaps.first().map_or(Step::Review, Step::of_gap)), None, None)
}

/// `GET /organiser/drafts/{id}/{step}`
pub(crate) async fn show_step(
    Id(id): Id<ShowtimeId>,
    Path((_, step)): Path<(String, String)>,
    caller: Caller,
    mut visit: Visit,
) -> Result<Response, Problem> {
    let app = Arc::clone(&visit.app);
    let draft = match draft_or_redirect(&app, caller, id).await? {
        Ok(draft) => draft,
        Err(path) => return visit.redirect(&path, None, None),
    };
    let Some(step) = Step::of(&step) else { return visit.redirect(&path_of(id, Step::Review), None, None) };
    let context = PlannerContext::from_draft(&app, caller, draft).await?;
    changes::mark_seen(&mut visit, &context, step);
    let now = context.view(step, None);
    context.render_page(visit, now, PlannerErrors::new(), None).await
}

/// `POST /organiser/drafts/{id}/{step}`: saves a step. The pseudo-steps `publish` and `discard` act on the whole draft.
pub(crate) async fn save(
    Id(id): Id<ShowtimeId>,
    Path((_, step)): Path<(String, String)>,
    caller: Caller,
    mut visit: Visit,
    request: Request,
) -> Result<Response, Problem> {
    let app = Arc::clone(&visit.app);
    // Read the body before the draft, because another user may save a step during a long upload.
    let (mut form, file) = Form::with_file(request, &app).await?;
    if step == "publish" {
        return publish::publish(id, caller, visit, &form, Some(file).filter(|file| !file.is_empty())).await;
    }
    let draft = match draft_or_redirect(&app, caller, id).await {
        // Duplicate submission: the draft is already deleted.
        Err(problem) if step == "discard" && problem.code().is_absence() => {
            return visit.redirect("/organiser?drafts=1", None, None);
        }
        Ok(Err(path)) => return visit.redirect(&path, None, None),
        draft => draft?.map_err(|_| Problem::internal("a published draft has no steps"))?,
    };
    if step == "discard" {
        if changes::version_of(&form).is_some_and(|seen| seen != draft.version) {
            // Another user has edited the draft in the meantime and may want to keep it.
            visit.frame.conflicts = Some(Vec::new());
            let context = PlannerContext::from_draft(&app, caller, draft).await?;
            let review = context.view(Step::Review, None);
            return context.render_page(visit, review, PlannerErrors::new(), None).await;
        }
        with_retry(|| app.sales.delete_draft(caller, &form.key, id)).await?;
        return visit.redirect("/organiser?drafts=1", None, None);
    }
    let Some(step) = Step::of(&step) else { return visit.redirect(&path_of(id, Step::Review), None, None) };
    if step == Step::Venue {
        let source = venue::chosen_source(&form, &file).to_owned();
        form.set("house", vec![source]);
    }
    Box::pin(save_step(caller, visit, draft, step, &form, file)).await
}

/// Merges a form into the draft. If somebody saves the draft at the same moment, it merges again.
async fn save_step(
    caller: Caller,
    mut visit: Visit,
    mut draft: Draft,
    step: Step,
    form: &Form,
    file: Bytes,
) -> Result<Response, Problem> {
    let app = Arc::clone(&visit.app);
    let id = draft.id;
    let mut attempt = 1;
    loop {
        let mut saved = PlannerContext::from_draft(&app, caller, draft.clone()).await?;
        changes::mark_seen(&mut visit, &saved, step);
        let mut merged = changes::merge(&mut visit, &saved, step, form);
        let mut upload = VenueStep::default();
        if step == Step::Show && form.has("add") {
            return render_unsaved(visit, saved, step, &merged, upload, PlannerErrors::new(), None).await;
        }
        let mut context = saved.clone();
        let wrong = match step {
            Step::Show => show::apply_form(&mut context, &merged),
            Step::Venue => venue::apply_form(&mut context, &merged, file.clone(), &mut upload).await?,
            Step::Prices => prices::apply_form(&mut context, &merged),
            Step::Schedule => schedule::apply_form(&mut context, &merged),
            Step::Limits => limits::apply_form(&mut context, &merged),
            Step::Review => PlannerErrors::new(),
        };
        context.outline.sale = with_drand_round(&context.outline.sale, &saved.outline.sale)?;
        let is_valid = wrong.is_empty() && upload.questions.is_empty();
        // A form that is sent twice differs from what it has saved only in notation, such as 72 for 72.00.
        if is_valid && context.outline == saved.outline && !prices::is_for_other_bands(&saved, form) {
            return redirect_after_save(visit, &context, id, step, form);
        }
        if !is_valid || visit.has_conflicts() {
            if step == Step::Venue && is_valid {
                // A page cannot keep a file, so it offers the venue that was made from it.
                merged.set("house", Vec::from_iter(context.outline.venue.map(|venue| venue.to_string())));
                saved.venues = context.venues;
            }
            return render_unsaved(visit, saved, step, &merged, upload, wrong, None).await;
        }
        draft.outline = context.outline.clone();
        // The directory remembers a refusal under its request id.
        let key = form.key.step(&draft.version.to_string());
        match with_retry(|| app.sales.save_draft(caller, &key, &draft)).await {
            Ok(_) => return redirect_after_save(visit, &context, id, step, form),
            Err(problem) if problem.code() == Code::VersionMismatch && attempt < SAVE_ATTEMPTS_MAX => {}
            Err(problem) => return render_unsaved(visit, saved, step, &merged, upload, wrong, Some(problem)).await,
        }
        attempt += 1;
        draft = match draft_or_redirect(&app, caller, id).await? {
            Ok(draft) => draft,
            Err(path) => return visit.redirect(&path, None, None),
        };
    }
}

fn redirect_after_save(
    visit: Visit,
    context: &PlannerContext,
    id: ShowtimeId,
    step: Step,
    form: &Form,
) -> Result<Response, Problem> {
    if form.has("later") {
        return visit.redirect("/organiser?drafts=1", None, None);
    }
    let gaps = context.outline.publish_blockers(false, context.layout.as_deref(), context.now);
    let is_unpriced = step == Step::Prices && gaps.iter().any(|gap| matches!(gap, PublishBlocker::MissingPrice(_)));
    // The step is shown again so that the organiser can check a new venue, or enter missing prices.
    let next = if step == Step::Venue || is_unpriced { step } else { step.next() };
    visit.redirect(&path_of(id, next), None, None)
}

/// Shows a step again with what was typed.
async fn render_unsaved(
    visit: Visit,
    mut saved: PlannerContext,
    step: Step,
    merged: &Form,
    upload: VenueStep,
    wrong: PlannerErrors,
    problem: Option<Problem>,
) -> Result<Response, Problem> {
    if step == Step::Show {
        saved.submitted.extend(show::submitted_values(merged));
    }
    let view = match step {
        Step::Venue => PlanStep::Venue(Box::new(venue::view(&saved, Some(merged), upload))),
        step => saved.view(step, Some(merged)),
    };
    saved.render_page(visit, view, wrong, problem).await
}

/// Gives the sale a drand round that is published after its opening. With an earlier round, the draw's result would be
/// known while buyers can still join.
fn with_drand_round(sale: &Sale, before: &Sale) -> Result<Sale, Problem> {
    let opening = SalePatch { opens_at: Some(sale.opens_at), ..SalePatch::default() };
    Ok(with_round(opening, None, before)?.apply(sale))
}

/// `POST /organiser/showtimes/{id}/copy`: makes a draft of the same showtime for another time.
pub(crate) async fn copy(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = Arc::clone(&visit.app);
    let written = with_retry(|| app.sales.copy_sale(caller, &form.key, id, Vec::new())).await?;
    visit.redirect(&path_of(written.value, Step::Show), None, None)
}
