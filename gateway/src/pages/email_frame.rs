//! A mail within a page. It has styles of its own, which no page may have, so it is a document of its own in a frame.

use super::html::html;
use crate::services::AppState;
use crate::common::error::ServiceError;
use crate::http::problem::Problem;
use axum::response::Response;
use http::{HeaderValue, StatusCode, header};
use vestibule_notifications::Email;

/// It runs no script, loads nothing, and has no origin. Its links open in a new tab.
const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'; \
                      frame-ancestors 'self'; sandbox allow-popups allow-popups-to-escape-sandbox";

/// The document of a mail.
pub(super) async fn render_email_frame(app: &AppState, letter: Email) -> Result<Response, Problem> {
    let page = app.notification_state.render_pool.run(move || letter.html_alone()).await?.map_err(ServiceError::from)?;
    let mut response = html(StatusCode::OK, page, app.site().is_https());
    response.headers_mut().insert(header::CONTENT_SECURITY_POLICY, HeaderValue::from_static(POLICY));
    Ok(response)
}
