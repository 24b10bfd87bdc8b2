//! The settings page for an organisation's logo and colour.

use super::{form_state, render_notifications_page};
use crate::cache::logo_name;
use crate::common::error::ServiceError;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::organiser::fields::image_error_reason;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FieldErrors;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::AppState;
use crate::tokens::Caller;
use axum::extract::Request;
use axum::response::Response;
use bytes::Bytes;
use vestibule_notifications::{colour_text, parse_colour};
use vestibule_web::views::BrandingPage;

pub(super) const PATH: &str = "/organiser/settings/branding";

/// `GET /organiser/settings/branding`
pub(crate) async fn show_page(caller: Caller, visit: Visit, query: Query) -> Result<Response, Problem> {
    render_page(caller, visit, None, query.text("done")).await
}

/// `POST /organiser/settings/branding`
pub(crate) async fn save(caller: Caller, visit: Visit, request: Request) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (form, file) = Form::with_file(request, &app).await?;
    let file = Some(file).filter(|file| !file.is_empty());
    match with_retry(|| store(&app, caller, &form, file.clone())).await? {
        None => visit.redirect(&format!("{PATH}?done=branding"), None, None),
        Some((field, why)) => {
            render_page(caller, visit, Some((&form, FieldErrors::from([(field.to_owned(), why)]))), None).await
        }
    }
}

/// Saves the form. If a field is invalid, nothing changes, and the field and the reason are returned.
async fn store(
    app: &AppState,
    caller: Caller,
    form: &Form,
    file: Option<Bytes>,
) -> Result<Option<(&'static str, &'static str)>, ServiceError> {
    if parse_colour(form.text("colour")).is_none() {
        return Ok(Some(("colour", "colour")));
    }
    if (file.is_some() || form.has("remove"))
        && let Err(error) = app.catalogue.put_logo(caller, &form.key.step("logo"), file).await
    {
        return image_error_reason(error).map(|why| Some(("logo", why)));
    }
    app.notifications.update_brand_colour(caller, &form.key, form.text("colour")).await?;
    Ok(None)
}

async fn render_page(
    caller: Caller,
    visit: Visit,
    refused: Option<(&Form, FieldErrors)>,
    written: Option<&str>,
) -> Result<Response, Problem> {
    let organisation = with_retry(|| visit.app.notifications.get_notification_settings(caller)).await?;
    let (form, wrong) = refused.unzip();
    let colour = colour_text(form.and_then(|form| parse_colour(form.text("colour"))).unwrap_or(organisation.colour));
    let logo = logo_name(&organisation.profile).map(|name| name.path(organisation.id, "small")).unwrap_or_default();
    let page = BrandingPage {
        forms: form_state([("colour", colour.as_str()), ("logo", logo.as_str())], wrong.unwrap_or_default(), written),
    };
    render_notifications_page(visit, &organisation, PATH.to_owned(), form.is_some(), page).await
}
