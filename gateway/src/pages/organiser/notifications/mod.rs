//! What a house sends: the words of its `mails`, `messages` to ticket holders, and `webhooks`.

pub(crate) mod emails;
pub(crate) mod announcements;
pub(crate) mod webhooks;

use super::edited_fields::Wrongs;
use crate::services::checked_wording;
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::visit::{FrameSettings, Visit};
use axum::response::Response;
use http::StatusCode;
use vestibule_notifications::{House, Kind, Wording, unknown_placeholder};
use vestibule_web::View;
use vestibule_web::views::{Forms, PostPage};

/// The words in a form, or what is wrong with them.
fn wording_in(form: &Form, kind: Option<Kind>) -> Result<Wording, Wrongs> {
    checked_wording(kind, form.text("subject"), form.text("text")).map_err(|_| {
        let why = |text: &str| match unknown_placeholder(text, &Kind::placeholders(kind)) {
            _ if text.is_empty() => "needed",
            Some(_) => "placeholder",
            None => "text",
        };
        // Each field is checked beside one that is right, so that both are marked at once.
        let alone = [("subject", form.text("subject"), "-"), ("text", "-", form.text("text"))];
        let wrong = alone.into_iter().filter(|(_, subject, text)| checked_wording(kind, subject, text).is_err());
        wrong.map(|(name, ..)| (name.to_owned(), why(form.text(name)))).collect()
    })
}

/// The same unchecked, for a preview. They are cut to what could be sent.
fn typed(form: &Form) -> Wording {
    let cut = |name, max| form.text(name).chars().take(max).collect();
    Wording {
        subject: cut("subject", vestibule_engine::SUBJECT_LEN_MAX),
        text: cut("text", vestibule_engine::MESSAGE_LEN_MAX),
    }
}

/// Fields with these values.
fn forms<const N: usize>(values: [(&str, &str); N], wrong: Wrongs, done: Option<&str>) -> Forms {
    let mut forms = Forms::default();
    forms.values = values.map(|(name, value)| (name.to_owned(), value.to_owned())).into();
    (forms.wrong, forms.done) = (wrong, done.map(str::to_owned));
    forms
}

/// A page of a house at this path.
async fn page(
    mut visit: Visit,
    house: &House,
    path: String,
    is_refused: bool,
    page: PostPage,
) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    (visit.path, visit.details.relayed) = (path, desk.relayed_now(desk.group_of_house(house.id).await?).await?);
    let status = if is_refused { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
    visit
        .page(
            status,
            &View::Post(page),
            FrameSettings { heading: Some(house.name.clone()), ..FrameSettings::default() },
        )
        .await
}
