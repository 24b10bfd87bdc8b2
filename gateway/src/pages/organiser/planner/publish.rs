//! Puts a draft on sale. Two questions may come before: whether to open at once, if the planned opening has passed, and
//! which show takes place, if the venue has another one then. The review asks them.

use super::changes;
use super::overlaps::{OTHERS_MAX, on_other_plans};
use super::context::Scene;
use super::step::Step;
use crate::services::{Answers, Named};
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::organiser::console::PUBLISHED;
use crate::pages::organiser::fields::Wrongs;
use crate::pages::visit::{Visit, patiently};
use crate::tokens::Caller;
use axum::response::Response;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_engine::ShowtimeId;

/// The answers that a form has.
fn answers(form: &Form) -> Answers {
    let mut named = Named::default();
    for (id, answer) in form.beginning("other-").take(OTHERS_MAX) {
        let Ok(id) = id.parse::<ShowtimeId>() else { continue };
        match answer {
            "replace" => named.replaces.push(id),
            "beside" => named.alongside.push(id),
            _ => {}
        }
    }
    Answers { opens_now: form.text("open") == "now", named: Some(named) }
}

/// Publishes a draft, or finishes an interrupted publication. If something is missing, or has to be asked, the review
/// shows it.
pub(super) async fn publish(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    form: &Form,
) -> Result<Response, Problem> {
    let desk = Arc::clone(&visit.desk);
    let (seen, answers) = (changes::version_of(form), answers(form));
    let publish = async || {
        if let Ok(draft) = desk.own_draft(caller, id).await {
            let others = on_other_plans(&Scene::of_draft(&desk, caller, draft).await?).await?;
            if others.iter().any(|other| form.text(&format!("other-{}", other.showtime)) != "beside") {
                return Err(Problem::new(Code::VenueTaken, "the venue has another show at that time"));
            }
        }
        Ok(desk.publish_draft(caller, &form.key, id, seen, &answers).await?)
    };
    let problem = match patiently(publish).await {
        Ok(done) => {
            return visit.go_on(&format!("/organiser/showtimes/{}?did={PUBLISHED}", done.value), None, None);
        }
        Err(problem) => problem,
    };
    // If the draft was published meanwhile, there is nothing to review.
    let Ok(draft) = desk.own_draft(caller, id).await else { return Err(problem) };
    let scene = Scene::of_draft(&desk, caller, draft).await?;
    let now = scene.view(Step::Review, None);
    visit.details.answers = form.beginning("other-").map(|(id, answer)| (id.to_owned(), answer.to_owned())).collect();
    scene.draw(visit, now, Wrongs::new(), Some(problem)).await
}
