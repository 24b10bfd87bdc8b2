//! The settings page for an organisation's logo and colour.

use super::render_notifications_page;
use crate::cache::logo_name;
use crate::common::error::ServiceError;
use crate::common::optimistic::retry_on_conflict;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::organiser::fields::image_error_reason;
use crate::pages::organiser::form_state::{RejectedForm, form_state};
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FieldErrors;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::AppState;
use crate::tokens::Caller;
use axum::extract::Request;
use axum::response::Response;
use bytes::Bytes;
use vestibule_notifications::{OrganisationSettings, colour_text, parse_colour};
use vestibule_web::views::BrandingPage;

pub(super) const PATH: &str = "/organiser/settings/branding";

/// `GET /organiser/settings/branding`
pub(crate) async fn show_page(caller: Caller, visit: Visit, query: Query) -> Result<Response, Problem> {
    render_page(caller, visit, None, query.text("done")).await
}

/// `POST /organiser/settings/branding`
pub(crate) async fn save(caller: Caller, mut visit: Visit, request: Request) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (form, file) = Form::with_file(request, &app).await?;
    let file = Some(file).filter(|file| !file.is_empty());
    let typed = form.clone().normalised("colour", |text| parse_colour(text).map(colour_text));
    let errors =
        match with_retry(|| retry_on_conflict(|attempt| store(&app, caller, &typed, file.clone(), attempt))).await {
            Ok(None) => return visit.redirect(&format!("{PATH}?done=branding"), None, None),
            Ok(Some((field, why))) => FieldErrors::from([(field.to_owned(), why)]),
            Err(problem) => {
                visit.note_conflict(problem)?;
                FieldErrors::new()
            }
        };
    render_page(caller, visit, Some(RejectedForm { form: &typed, errors }), None).await
}

/// Saves the form. If a field is invalid, nothing changes, and the field and the reason are returned.
async fn store(
    app: &AppState,
    caller: Caller,
    form: &Form,
    file: Option<Bytes>,
    attempt: u32,
) -> Result<Option<(&'static str, &'static str)>, ServiceError> {
    let organisation = app.notifications.get_notification_settings(caller).await?;
    let form = form.merged_with(&fields(&organisation))?;
    if parse_colour(form.text("colour")).is_none() {
        return Ok(Some(("colour", "colour")));
    }
    if (file.is_some() || form.has("remove"))
        && let Err(error) = app.catalogue.put_logo(caller, &form.key.step("logo"), file).await
    {
        return image_error_reason(error).map(|why| Some(("logo", why)));
    }
    if form.is_edited("colour") {
        let version = organisation.colour_version();
        let key = form.key.step(&format!("{version}/{attempt}"));
        app.notifications.replace_brand_colour(caller, &key, Some(version), form.text("colour")).await?;
    }
    Ok(None)
}

fn fields(organisation: &OrganisationSettings) -> [Field; 1] {
    [Field::text("colour", &colour_text(organisation.colour))]
}

async fn render_page(
    caller: Caller,
    mut visit: Visit,
    refused: Option<RejectedForm<'_>>,
    written: Option<&str>,
) -> Result<Response, Problem> {
    let organisation = with_retry(|| visit.app.notifications.get_notification_settings(caller)).await?;
    let is_refused = refused.is_some();
    let mut forms = form_state(&mut visit, &fields(&organisation), refused, written);
    // A colour input cannot show an invalid value.
    if forms.values.get("colour").and_then(|text| parse_colour(text)).is_none() {
        forms.values.insert("colour".to_owned(), colour_text(organisation.colour));
    }
    let logo = logo_name(&organisation.profile).map(|name| name.path(organisation.id, "small"));
    forms.values.insert("logo".to_owned(), logo.unwrap_or_default());
    render_notifications_page(visit, &organisation, PATH.to_owned(), is_refused, BrandingPage { forms }).await
}
