//! The form on a ballot's dashboard that emails its entrants.

use super::console;
use crate::http::extract::Id;
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FieldErrors;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::entrant_message;
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_api::Code;
use vestibule_engine::{EntrantGroup, EntrantMessage, ShowtimeId, TourId};
use vestibule_notifications::{ENTRANT_PLACEHOLDERS, invalid_placeholder};
use vestibule_web::views::Forms;

/// `POST /organiser/tours/{tour}/rounds/{showtime}/messages`
pub(crate) async fn send(
    Id(tour): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let wrong = match parse_message(&form) {
        Ok(message) => {
            let notifications = &visit.app.notifications;
            let sent = with_retry(|| notifications.write_to_entrants(caller, tour, round, &form.key, message.clone()));
            match sent.await {
                Ok(_) => return visit.redirect(&format!("/organiser/showtimes/{round}?done=message"), None, None),
                Err(problem) if problem.code() == Code::AtCapacity => [("to".to_owned(), "entrants-limit")].into(),
                Err(problem) if problem.code() == Code::NotRelayed => [("to".to_owned(), "entrants-no-email")].into(),
                Err(problem) => return Err(problem),
            }
        }
        Err(wrong) => wrong,
    };
    let values = ["to", "subject", "text"].map(|name| (name.to_owned(), form.text(name).to_owned())).into();
    console::render_unsent_message(round, caller, visit, Forms { values, wrong, ..Forms::default() }).await
}

fn parse_message(form: &Form) -> Result<EntrantMessage, FieldErrors> {
    let group = match form.text("to") {
        "everybody" => EntrantGroup::Everybody,
        "waiting" => EntrantGroup::Waiting,
        "invited" => EntrantGroup::Invited,
        _ => return Err([("to".to_owned(), "choice")].into()),
    };
    entrant_message(group, form.text("subject"), form.text("text")).map_err(|_| {
        let why = |text: &str| match invalid_placeholder(text, &ENTRANT_PLACEHOLDERS) {
            _ if text.is_empty() => "needed",
            Some(_) => "placeholder",
            None => "text",
        };
        // Each field is checked with a valid value for the other, so that both errors are reported together.
        let alone = [("subject", form.text("subject"), "-"), ("text", "-", form.text("text"))];
        let wrong = alone.into_iter().filter(|(_, subject, text)| entrant_message(group, subject, text).is_err());
        wrong.map(|(name, ..)| (name.to_owned(), why(form.text(name)))).collect()
    })
}
