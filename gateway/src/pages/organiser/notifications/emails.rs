//! The mails of a house: its colour, and its words for each. Organisers see them as buyers would, and send themselves one.

use super::{forms, page, wording_in};
use crate::http::extract::Query;
use crate::http::email_path::WhichMail;
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::email_frame::framed;
use crate::pages::organiser::edited_fields::Wrongs;
use crate::pages::visit::{Visit, patiently};
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_api::Code;
use vestibule_notifications::{Kind, Wording, colour_text};
use vestibule_web::Language;
use vestibule_web::views::PostPage;

const PATH: &str = "/organiser/mail";

fn path((kind, language): (Kind, Language)) -> String {
    format!("{PATH}/{}/{}", kind.name(), language.code())
}

/// `GET /organiser/mail`
pub(crate) async fn list(caller: Caller, visit: Visit, query: Query) -> Result<Response, Problem> {
    let house = patiently(|| visit.desk.own_house(caller)).await?;
    let own = |kind| {
        Language::OFFERED.into_iter().filter(|it| house.own_wording(kind, *it).is_some()).map(Language::code).collect()
    };
    let forms = forms([("colour", &colour_text(house.colour))], Wrongs::new(), query.text("done"));
    let kinds = Kind::ALL.map(|kind| (kind.name(), own(kind))).to_vec();
    page(visit, &house, PATH.to_owned(), false, PostPage::Mails { forms, kinds }).await
}

/// `POST /organiser/mail`
pub(crate) async fn save_colour(caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    patiently(|| visit.desk.change_colour(caller, &form.key, form.text("colour"))).await?;
    visit.go_on(&format!("{PATH}?done=colour#look"), None, None)
}

/// `GET /organiser/mail/{kind}/{language}`
pub(crate) async fn show_one(
    WhichMail(which): WhichMail,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    draw(which, caller, visit, None, query.text("done")).await
}

/// `POST /organiser/mail/{kind}/{language}`
pub(crate) async fn save(
    WhichMail(which): WhichMail,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let wording = match (!form.has("reset")).then(|| wording_in(&form, Some(which.0))).transpose() {
        Ok(wording) => wording,
        Err(wrong) => return draw(which, caller, visit, Some((&form, wrong)), None).await,
    };
    patiently(|| visit.desk.change_wording(caller, which, &form.key, wording.as_ref())).await?;
    visit.go_on(&format!("{}?done={}", path(which), if wording.is_some() { "wording" } else { "reset" }), None, None)
}

/// `POST /organiser/mail/{kind}/{language}/test`
pub(crate) async fn send_trial(
    WhichMail(which): WhichMail,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    match patiently(|| visit.desk.send_trial_mail(caller, which, &form.key, form.text("to"))).await {
        Ok(_) => visit.go_on(&format!("{}?done=trial#test", path(which)), None, None),
        Err(problem) if problem.code() == Code::OutOfBounds => {
            draw(which, caller, visit, Some((&form, Wrongs::from([("to".to_owned(), "own-email")]))), None).await
        }
        Err(problem) => Err(problem),
    }
}

/// `GET /organiser/mail/{kind}/{language}/preview`: as it is saved.
pub(crate) async fn preview(
    WhichMail((kind, language)): WhichMail,
    caller: Caller,
    visit: Visit,
) -> Result<Response, Problem> {
    framed(&visit.desk, patiently(|| visit.desk.sample_mail(caller, kind, language, None)).await?).await
}

/// `POST` of the same: as it is typed. It saves nothing, so it refuses nothing: what is wrong can be seen.
pub(crate) async fn preview_typed(
    WhichMail((kind, language)): WhichMail,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let typed = super::typed(&form);
    framed(&visit.desk, patiently(|| visit.desk.sample_mail(caller, kind, language, Some(&typed))).await?).await
}

async fn draw(
    which: (Kind, Language),
    caller: Caller,
    visit: Visit,
    refused: Option<(&Form, Wrongs)>,
    done: Option<&str>,
) -> Result<Response, Problem> {
    let (house, (kind, language)) = (patiently(|| visit.desk.own_house(caller)).await?, which);
    let Wording { subject, text } = house.wording(kind, language);
    let (form, wrong) = refused.unzip();
    let values = [("subject", subject.as_str()), ("text", &text), ("to", house.text("email").unwrap_or_default())];
    let values =
        values.map(|(name, saved)| (name, form.filter(|form| form.has(name)).map_or(saved, |form| form.text(name))));
    let (is_own, forms) = (house.own_wording(kind, language).is_some(), forms(values, wrong.unwrap_or_default(), done));
    let view = PostPage::Wording { kind: kind.name(), written_in: language.code(), is_own, forms };
    page(visit, &house, path(which), form.is_some(), view).await
}
