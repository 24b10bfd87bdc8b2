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
use http::StatusCode;
use std::sync::Arc;
use vestibule_engine::{Sale, SalePatch, ShowtimeId};
use vestibule_web::views::{PlanStep, VenueStep};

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
    visit: Visit,
) -> Result<Response, Problem> {
    let app = Arc::clone(&visit.app);
    let draft = match draft_or_redirect(&app, caller, id).await? {
        Ok(draft) => draft,
        Err(path) => return visit.redirect(&path, None, None),
    };
    let Some(step) = Step::of(&step) else { return visit.redirect(&path_of(id, Step::Review), None, None) };
    let context = PlannerContext::from_draft(&app, caller, draft).await?;
    let now = context.view(step, None);
    context.render_page(visit, now, PlannerErrors::new(), None).await
}

/// `POST /organiser/drafts/{id}/{step}`: saves a step. The pseudo-steps `publish` and `discard` act on the whole draft.
pub(crate) async fn save(
    Id(id): Id<ShowtimeId>,
    Path((_, step)): Path<(String, String)>,
    caller: Caller,
    visit: Visit,
    request: Request,
) -> Result<Response, Problem> {
    let app = Arc::clone(&visit.app);
    // Read the body before the draft, because another user may save a step during a long upload.
    let (form, file) = Form::with_file(request, &app).await?;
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
            return render_conflict(caller, visit, draft, Step::Review, &form, VenueStep::default()).await;
        }
        with_retry(|| app.sales.delete_draft(caller, &form.key, id)).await?;
        return visit.redirect("/organiser?drafts=1", None, None);
    }
    let Some(step) = Step::of(&step) else { return visit.redirect(&path_of(id, Step::Review), None, None) };
    let mut context = PlannerContext::from_draft(&app, caller, draft).await?;
    let is_stale = !changes::merge_step_changes(&context, step, &mut form.clone()).is_empty();
    if step == Step::Show {
        context.submitted.extend(show::submitted_values(&form));
    }
    if step == Step::Show && form.has("add") && !is_stale {
        let now = context.view(step, Some(&form));
        return context.render_page(visit, now, PlannerErrors::new(), None).await;
    }
    let mut seen = VenueStep::default();
    let wrong = match step {
        Step::Show => show::apply_form(&mut context, &form),
        Step::Venue => venue::apply_form(&mut context, &form, file, &mut seen).await?,
        Step::Prices => prices::apply_form(&mut context, &form),
        Step::Schedule => schedule::apply_form(&mut context, &form),
        Step::Limits => limits::apply_form(&mut context, &form),
        Step::Review => PlannerErrors::new(),
    };
    let mut problem = None;
    let Some(mut draft) = context.draft.clone() else { return Err(Problem::internal("a step without a draft")) };
    let before = std::mem::replace(&mut draft.outline, context.outline.clone());
    draft.outline.sale = with_drand_round(&draft.outline.sale, &before.sale)?;
    // If the outline is unchanged, the form was sent twice.
    if is_stale && draft.outline != before {
        return render_conflict(caller, visit, Draft { outline: before, ..draft }, step, &form, seen).await;
    }
    if wrong.is_empty() && seen.questions.is_empty() {
        match with_retry(|| app.sales.save_draft(caller, &form.key, &draft)).await {
            Ok(_) if form.has("later") => return visit.redirect("/organiser?drafts=1", None, None),
            Ok(_) => {
                let gaps = context.outline.publish_blockers(false, context.layout.as_deref(), context.now);
                let is_unpriced =
                    step == Step::Prices && gaps.iter().any(|gap| matches!(gap, PublishBlocker::MissingPrice(_)));
                // The step is shown again so that the organiser can check a new venue, or enter missing prices.
                let next = if step == Step::Venue || is_unpriced { step } else { step.next() };
                return visit.redirect(&path_of(id, next), None, None);
            }
            Err(refused) if refused.status() == StatusCode::PRECONDITION_FAILED => {
                // Somebody else has saved the draft at the same moment.
                let draft = with_retry(|| app.sales.get_own_draft(caller, id)).await?;
                return render_conflict(caller, visit, draft, step, &form, seen).await;
            }
            Err(refused) => problem = Some(refused),
        }
    }
    let now = match step {
        Step::Venue => PlanStep::Venue(Box::new(venue::view(&context, Some(&form), seen))),
        step => context.view(step, Some(&form)),
    };
    context.render_page(visit, now, wrong, problem).await
}

/// Renders a step after an edit conflict, with both users' values. Nothing is saved until the form is resubmitted.
async fn render_conflict(
    caller: Caller,
    visit: Visit,
    draft: Draft,
    step: Step,
    form: &Form,
    upload: VenueStep,
) -> Result<Response, Problem> {
    let mut context = PlannerContext::from_draft(&visit.app, caller, draft).await?;
    let mut both = form.clone();
    context.conflicts = Some(changes::merge_step_changes(&context, step, &mut both));
    if step == Step::Show {
        context.submitted.extend(show::submitted_values(form));
    }
    let now = match step {
        Step::Venue => {
            let upload = VenueStep { notes: Vec::new(), drawing: None, ..upload };
            PlanStep::Venue(Box::new(venue::view(&context, Some(&both), upload)))
        }
        step => context.view(step, Some(&both)),
    };
    context.render_page(visit, now, PlannerErrors::new(), None).await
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
