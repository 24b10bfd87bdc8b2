//! The addresses of the planner: shows a step, and saves it.

use super::context::Scene;
use super::step::{Step, path_of};
use super::{changes, limits, prices, publish, schedule, show, venue};
use crate::services::{Desk, Draft, Gap};
use crate::drand::with_round;
use crate::http::extract::Id;
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::organiser::fields::Wrongs;
use crate::pages::visit::{Visit, patiently};
use crate::tokens::Caller;
use axum::extract::{Path, Request};
use axum::response::Response;
use http::StatusCode;
use std::sync::Arc;
use vestibule_engine::{Sale, SalePatch, ShowtimeId};
use vestibule_web::views::{HouseStep, PlanStep};

/// `GET /organiser/new`
pub(crate) async fn begin(caller: Caller, visit: Visit) -> Result<Response, Problem> {
    let scene = Scene::new(&visit.desk, caller).await?;
    let now = scene.view(Step::Show, None);
    scene.draw(visit, now, Wrongs::new(), None).await
}

/// `POST /organiser/new`
pub(crate) async fn make(caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    let desk = Arc::clone(&visit.desk);
    let mut scene = Scene::new(&desk, caller).await?;
    let wrong = show::read(&mut scene, &form);
    if form.has("add") {
        let now = scene.view(Step::Show, Some(&form));
        return scene.draw(visit, now, Wrongs::new(), None).await;
    }
    if form.has("later") && show::is_blank(&form) {
        return visit.go_on("/organiser", None, None);
    }
    let problem = if wrong.is_empty() {
        match patiently(|| desk.begin_draft(caller, &form.key, None, &scene.outline)).await {
            Ok(_) if form.has("later") => return visit.go_on("/organiser?drafts=1", None, None),
            Ok(done) => return visit.go_on(&path_of(done.value, Step::Venue), None, None),
            Err(problem) => Some(problem),
        }
    } else {
        None
    };
    let now = scene.view(Step::Show, Some(&form));
    scene.draw(visit, now, wrong, problem).await
}

/// A draft, or if it was published, the address of its showtime.
async fn draft_or_way(desk: &Desk, caller: Caller, id: ShowtimeId) -> Result<Result<Draft, String>, Problem> {
    match patiently(|| desk.own_draft(caller, id)).await {
        Err(problem) if problem.code().is_absence() => {
            patiently(|| desk.own_showtime(caller, id)).await?;
            Ok(Err(format!("/organiser/showtimes/{id}")))
        }
        draft => Ok(Ok(draft?)),
    }
}

/// `GET /organiser/drafts/{id}`: redirects to the first step that is incomplete.
pub(crate) async fn go_on(Id(id): Id<ShowtimeId>, caller: Caller, visit: Visit) -> Result<Response, Problem> {
    let desk = Arc::clone(&visit.desk);
    let draft = match draft_or_way(&desk, caller, id).await? {
        Ok(draft) => draft,
        Err(way) => return visit.go_on(&way, None, None),
    };
    let layout = patiently(|| desk.layout_of(&draft.outline)).await?;
    let gaps = draft.outline.gaps(draft.event.is_none(), layout.as_deref(), desk.clock.now());
    visit.go_on(&path_of(id, gaps.first().map_or(Step::Review, Step::of_gap)), None, None)
}

/// `GET /organiser/drafts/{id}/{step}`
pub(crate) async fn show_step(
    Id(id): Id<ShowtimeId>,
    Path((_, step)): Path<(String, String)>,
    caller: Caller,
    visit: Visit,
) -> Result<Response, Problem> {
    let desk = Arc::clone(&visit.desk);
    let draft = match draft_or_way(&desk, caller, id).await? {
        Ok(draft) => draft,
        Err(way) => return visit.go_on(&way, None, None),
    };
    let Some(step) = Step::of(&step) else { return visit.go_on(&path_of(id, Step::Review), None, None) };
    let scene = Scene::of_draft(&desk, caller, draft).await?;
    let now = scene.view(step, None);
    scene.draw(visit, now, Wrongs::new(), None).await
}

/// `POST /organiser/drafts/{id}/{step}`, also for the whole draft: `publish` and `discard`.
pub(crate) async fn save(
    Id(id): Id<ShowtimeId>,
    Path((_, step)): Path<(String, String)>,
    caller: Caller,
    mut visit: Visit,
    request: Request,
) -> Result<Response, Problem> {
    let desk = Arc::clone(&visit.desk);
    // Read before the draft: while a file is uploaded, somebody may save another step.
    let (form, file) = Form::with_file(request, &desk).await?;
    if step == "publish" {
        return publish::publish(id, caller, visit, &form).await;
    }
    let draft = match draft_or_way(&desk, caller, id).await {
        // Pressed twice: the draft is deleted already.
        Err(problem) if step == "discard" && problem.code().is_absence() => {
            return visit.go_on("/organiser?drafts=1", None, None);
        }
        Ok(Err(way)) => return visit.go_on(&way, None, None),
        draft => draft?.map_err(|_| Problem::internal("a published draft has no steps"))?,
    };
    if step == "discard" {
        if changes::version_of(&form).is_some_and(|seen| seen != draft.version) {
            // Somebody else has worked on it since: they may want to keep it.
            return tell_theirs(caller, visit, draft, Step::Review, &form).await;
        }
        patiently(|| desk.drop_draft(caller, &form.key, id)).await?;
        return visit.go_on("/organiser?drafts=1", None, None);
    }
    let Some(step) = Step::of(&step) else { return visit.go_on(&path_of(id, Step::Review), None, None) };
    let mut scene = Scene::of_draft(&desk, caller, draft).await?;
    let is_older = !changes::take_in(&scene, step, &mut form.clone()).is_empty();
    if step == Step::Show && form.has("add") && !is_older {
        let now = scene.view(step, Some(&form));
        return scene.draw(visit, now, Wrongs::new(), None).await;
    }
    let mut seen = HouseStep::default();
    let wrong = match step {
        Step::Show => show::read(&mut scene, &form),
        Step::Venue => venue::read(&mut scene, &form, file, (&mut seen, &mut visit.details)).await?,
        Step::Prices => prices::read(&mut scene, &form),
        Step::Schedule => schedule::read(&mut scene, &form),
        Step::Limits => limits::read(&mut scene, &form),
        Step::Review => Wrongs::new(),
    };
    let mut problem = None;
    let Some(mut draft) = scene.draft.clone() else { return Err(Problem::internal("a step without a draft")) };
    let before = std::mem::replace(&mut draft.outline, scene.outline.clone());
    draft.outline.sale = with_its_round(&draft.outline.sale, &before.sale)?;
    // If the outline is unchanged, the form was sent twice.
    if is_older && draft.outline != before {
        return tell_theirs(caller, visit, Draft { outline: before, ..draft }, step, &form).await;
    }
    if wrong.is_empty() && visit.details.questions.is_empty() {
        match patiently(|| desk.keep_draft(caller, &form.key, &draft)).await {
            Ok(_) if form.has("later") => return visit.go_on("/organiser?drafts=1", None, None),
            Ok(_) => {
                let gaps = scene.outline.gaps(false, scene.layout.as_deref(), scene.now);
                let is_unpriced = step == Step::Prices && gaps.iter().any(|gap| matches!(gap, Gap::Price(_)));
                // The step is shown again so that the organiser can check a new venue, or enter missing prices.
                let next = if step == Step::Venue || is_unpriced { step } else { step.next() };
                return visit.go_on(&path_of(id, next), None, None);
            }
            Err(refused) if refused.status() == StatusCode::PRECONDITION_FAILED => {
                // Somebody else has saved the draft at the same moment.
                let draft = patiently(|| desk.own_draft(caller, id)).await?;
                return tell_theirs(caller, visit, draft, step, &form).await;
            }
            Err(refused) => problem = Some(refused),
        }
    }
    let now = match step {
        Step::Venue => PlanStep::House(Box::new(venue::view(&scene, Some(&form), seen))),
        step => scene.view(step, Some(&form)),
    };
    scene.draw(visit, now, wrong, problem).await
}

/// The page of a step that somebody else has saved since it was opened, with the values of both. Nothing is saved until
/// the form is sent again.
async fn tell_theirs(caller: Caller, visit: Visit, draft: Draft, step: Step, form: &Form) -> Result<Response, Problem> {
    let mut scene = Scene::of_draft(&visit.desk, caller, draft).await?;
    let mut both = form.clone();
    scene.theirs = Some(changes::take_in(&scene, step, &mut both));
    let now = scene.view(step, Some(&both));
    scene.draw(visit, now, Wrongs::new(), None).await
}

/// The sale with a round of drand that is published after its opening. With an earlier one, everybody would know the
/// order while they can still join.
fn with_its_round(sale: &Sale, before: &Sale) -> Result<Sale, Problem> {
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
    let desk = Arc::clone(&visit.desk);
    let done = patiently(|| desk.copy_sale(caller, &form.key, id, Vec::new())).await?;
    visit.go_on(&path_of(done.value, Step::Show), None, None)
}
