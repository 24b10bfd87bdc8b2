//! The page of an unsubscribe link. A GET changes nothing, because link scanners also open links.

use super::shared::{PageResult, form_with_values};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::AppState;
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use http::StatusCode;
use std::sync::Arc;

/// `GET /unsubscribe/{token}`
pub(crate) async fn show(Path(token): Path<String>, visit: Visit) -> PageResult {
    let app = visit.app.clone();
    let (organisation, is_unsubscribed) = match with_retry(|| app.notifications.get_unsubscribed(&token)).await {
        Ok(found) => found,
        Err(problem) => return visit.render_expired_link(problem).await,
    };
    let name = app.ctx.organisation_name(organisation).await.unwrap_or_default();
    let step = if is_unsubscribed { "unsubscribed" } else { "unsubscribe" };
    visit.render_step(step, form_with_values(&[("house", &name)])).await
}

/// `POST /unsubscribe/{token}`: the page's form, or a mail provider's one-click request (RFC 8058), which has neither
/// an origin nor a form key and must not be redirected. No cookie is involved, so the CSRF check does not apply.
pub(crate) async fn submit(
    State(app): State<Arc<AppState>>,
    Path(token): Path<String>,
    visit: Result<Visit, Problem>,
    form: Result<Form, Problem>,
) -> PageResult {
    let page = visit.ok().zip(form.ok());
    let is_undo = page.as_ref().is_some_and(|(_, form)| form.text("do") == "resubscribe");
    with_retry(|| app.notifications.set_unsubscribed(&token, !is_undo)).await?;
    match page {
        Some((visit, _)) => visit.redirect_to(&format!("/unsubscribe/{token}")),
        None => Ok(StatusCode::OK.into_response()),
    }
}
