//! Email template settings: the organisation's wording, with previews and test emails.

use super::{form_state, parse_template, render_notifications_page};
use crate::http::email_path::EmailPath;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::email_frame::render_email_frame;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FieldErrors;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_api::Code;
use vestibule_notifications::{EmailKind, EmailTemplate, colour_text};
use vestibule_web::Language;
use vestibule_web::views::{EmailKindRow, EmailListPage, EmailTemplatePage};

const PATH: &str = "/organiser/mail";

fn path((kind, language): (EmailKind, Language)) -> String {
    format!("{PATH}/{}/{}", kind.name(), language.code())
}

/// `GET /organiser/mail`
pub(crate) async fn list(caller: Caller, visit: Visit, query: Query) -> Result<Response, Problem> {
    let organisation = with_retry(|| visit.app.notifications.get_notification_settings(caller)).await?;
    let own = |kind| {
        Language::OFFERED
            .into_iter()
            .filter(|it| organisation.own_wording(kind, *it).is_some())
            .map(Language::code)
            .collect()
    };
    let forms = form_state([("colour", &colour_text(organisation.colour))], FieldErrors::new(), query.text("done"));
    let kinds = EmailKind::ALL.map(|kind| EmailKindRow { kind: kind.name(), custom_languages: own(kind) }).to_vec();
    render_notifications_page(visit, &organisation, PATH.to_owned(), false, EmailListPage { forms, kinds }).await
}

/// `POST /organiser/mail`: the former target of the colour form.
pub(crate) async fn save_colour(caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    with_retry(|| visit.app.notifications.update_brand_colour(caller, &form.key, form.text("colour"))).await?;
    visit.redirect(&format!("{}?done=branding", super::branding::PATH), None, None)
}

/// `GET /organiser/mail/{kind}/{language}`
pub(crate) async fn show_one(
    EmailPath(which): EmailPath,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    render_page(which, caller, visit, None, query.text("done")).await
}

/// `POST /organiser/mail/{kind}/{language}`
pub(crate) async fn save(
    EmailPath(which): EmailPath,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let wording = match (!form.has("reset")).then(|| parse_template(&form, Some(which.0))).transpose() {
        Ok(wording) => wording,
        Err(wrong) => return render_page(which, caller, visit, Some((&form, wrong)), None).await,
    };
    with_retry(|| visit.app.notifications.update_email_template(caller, which, &form.key, wording.as_ref())).await?;
    visit.redirect(&format!("{}?done={}", path(which), if wording.is_some() { "wording" } else { "reset" }), None, None)
}

/// `POST /organiser/mail/{kind}/{language}/test`
pub(crate) async fn send_test_email(
    EmailPath(which): EmailPath,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    match with_retry(|| visit.app.notifications.send_test_email(caller, which, &form.key, form.text("to"))).await {
        Ok(_) => visit.redirect(&format!("{}?done=trial#test", path(which)), None, None),
        Err(problem) if problem.code() == Code::OutOfBounds => {
            render_page(which, caller, visit, Some((&form, FieldErrors::from([("to".to_owned(), "own-email")]))), None)
                .await
        }
        Err(problem) => Err(problem),
    }
}

/// `GET /organiser/mail/{kind}/{language}/preview`: previews the saved template.
pub(crate) async fn preview(
    EmailPath((kind, language)): EmailPath,
    caller: Caller,
    visit: Visit,
) -> Result<Response, Problem> {
    render_email_frame(
        &visit.app,
        with_retry(|| visit.app.notifications.preview_email(caller, kind, language, None)).await?,
    )
    .await
}

/// `POST /organiser/mail/{kind}/{language}/preview`: previews an unsaved template. Nothing is saved or validated, so
/// mistakes show up in the preview.
pub(crate) async fn preview_unsaved(
    EmailPath((kind, language)): EmailPath,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let typed = super::unvalidated_template(&form);
    render_email_frame(
        &visit.app,
        with_retry(|| visit.app.notifications.preview_email(caller, kind, language, Some(&typed))).await?,
    )
    .await
}

async fn render_page(
    which: (EmailKind, Language),
    caller: Caller,
    visit: Visit,
    refused: Option<(&Form, FieldErrors)>,
    written: Option<&str>,
) -> Result<Response, Problem> {
    let organisation = with_retry(|| visit.app.notifications.get_notification_settings(caller)).await?;
    let (kind, language) = which;
    let EmailTemplate { subject, text } = organisation.wording(kind, language);
    let (form, wrong) = refused.unzip();
    let values =
        [("subject", subject.as_str()), ("text", &text), ("to", organisation.text("email").unwrap_or_default())];
    let values =
        values.map(|(name, saved)| (name, form.filter(|form| form.has(name)).map_or(saved, |form| form.text(name))));
    let is_own = organisation.own_wording(kind, language).is_some();
    let forms = form_state(values, wrong.unwrap_or_default(), written);
    let view = EmailTemplatePage { kind: kind.name(), written_in: language.code(), is_own, forms };
    render_notifications_page(visit, &organisation, path(which), form.is_some(), view).await
}
