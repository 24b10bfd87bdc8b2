//! Email template settings: the organisation's wording, with previews and test emails.

use super::{form_with_values, parse_template, render_notifications_page};
use crate::common::error::ServiceError;
use crate::common::optimistic::retry_on_conflict;
use crate::http::email_path::EmailPath;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::organiser::form_state::{RejectedForm, form_state};
use crate::pages::shared::edits::Field;
use crate::pages::shared::email_frame::render_email_frame;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FieldErrors;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::AppState;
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
    let forms =
        form_with_values([("colour", &colour_text(organisation.colour))], FieldErrors::new(), query.text("done"));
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
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    if form.has("reset") {
        with_retry(|| app.notifications.update_email_template(caller, which, &form.key, None, None)).await?;
        return visit.redirect(&format!("{}?done=reset", path(which)), None, None);
    }
    let errors = match with_retry(|| retry_on_conflict(|attempt| store(&app, caller, which, &form, attempt))).await {
        Ok(errors) if errors.is_empty() => return visit.redirect(&format!("{}?done=wording", path(which)), None, None),
        Ok(errors) => errors,
        Err(problem) => {
            visit.note_conflict(problem)?;
            FieldErrors::new()
        }
    };
    render_page(which, caller, visit, Some(RejectedForm { form: &form, errors }), None).await
}

/// Saves the edited fields, or returns the errors.
async fn store(
    app: &AppState,
    caller: Caller,
    which @ (kind, language): (EmailKind, Language),
    form: &Form,
    attempt: u32,
) -> Result<FieldErrors, ServiceError> {
    let organisation = app.notifications.get_notification_settings(caller).await?;
    let template = match parse_template(&form.merged_with(&fields(&organisation.wording(kind, language)))?, Some(kind))
    {
        Ok(template) => template,
        Err(errors) => return Ok(errors),
    };
    let version = organisation.wording_version(kind, language);
    let key = form.key.step(&format!("{version}/{attempt}"));
    app.notifications.update_email_template(caller, which, &key, Some(version), Some(&template)).await?;
    Ok(FieldErrors::new())
}

fn fields(EmailTemplate { subject, text }: &EmailTemplate) -> [Field; 2] {
    [Field::text("subject", subject).labelled("mail-subject"), Field::text("text", text).labelled("mail-text")]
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
            let errors = FieldErrors::from([("to".to_owned(), "own-email")]);
            render_page(which, caller, visit, Some(RejectedForm { form: &form, errors }), None).await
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
    mut visit: Visit,
    refused: Option<RejectedForm<'_>>,
    written: Option<&str>,
) -> Result<Response, Problem> {
    let organisation = with_retry(|| visit.app.notifications.get_notification_settings(caller)).await?;
    let (kind, language) = which;
    let is_refused = refused.is_some();
    let mut forms = form_state(&mut visit, &fields(&organisation.wording(kind, language)), refused, written);
    forms.values.entry("to".to_owned()).or_insert_with(|| organisation.text("email").unwrap_or_default().to_owned());
    let is_own = organisation.own_wording(kind, language).is_some();
    let view = EmailTemplatePage { kind: kind.name(), written_in: language.code(), is_own, forms };
    render_notifications_page(visit, &organisation, path(which), is_refused, view).await
}
