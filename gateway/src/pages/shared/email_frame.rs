//! Email previews. Emails use inline styles, which the CSP of pages forbids, so each is served as a separate document
//! in an iframe.

use super::html::html;
use crate::common::error::ServiceError;
use crate::http::problem::Problem;
use crate::services::AppState;
use axum::response::Response;
use http::{HeaderValue, StatusCode, header};
use vestibule_notifications::Email;

/// The preview's CSP: no scripts, no external resources and an opaque origin. Links open in a new tab.
const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'; \
                      frame-ancestors 'self'; sandbox allow-popups allow-popups-to-escape-sandbox";

/// Renders an email as a standalone HTML document.
pub(crate) async fn render_email_frame(app: &AppState, letter: Email) -> Result<Response, Problem> {
    let page = app.notifications.render_pool.run(move || letter.html_alone()).await?.map_err(ServiceError::from)?;
    let mut response = html(StatusCode::OK, page, app.ctx.site().is_https());
    response.headers_mut().insert(header::CONTENT_SECURITY_POLICY, HeaderValue::from_static(POLICY));
    Ok(response)
}
