//! The ticket scanner, an installable page. It is public and the same for everybody, so that a device can store it for
//! offline use. Its script authenticates each API call.

use crate::http::extract::Id;
use crate::http::problem::Problem;
use crate::http::{account_cookies, cache_control};
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::load_event;
use crate::pages::shared::view_models::show;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::AppState;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode, header};
use serde_json::json;
use std::sync::Arc;
use vestibule_engine::ShowtimeId;
use vestibule_web::CONTENT_SECURITY_POLICY;
use vestibule_web::assets_url;
use vestibule_web::views::ScannerPage;

/// `GET /door/{id}`
pub(crate) async fn show_page(Id(id): Id<ShowtimeId>, mut visit: Visit) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let showtime = with_retry(|| app.ctx.cache.showtime(id)).await?;
    let page = ScannerPage {
        show: show(&showtime, load_event(&app, &showtime).await.as_deref()),
        former_ids: app.ctx.cache.former_ids(id).await?.iter().map(ToString::to_string).collect(),
    };
    visit.add_cookie(account_cookies::scanner_cookie(&app)?);
    let mut response = visit.render(StatusCode::OK, page, FrameSettings::default()).await?;
    // The vendored QR decoder starts its worker from a blob.
    let policy = format!("{CONTENT_SECURITY_POLICY}; manifest-src 'self'; worker-src 'self' blob:");
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_SECURITY_POLICY, HeaderValue::try_from(policy).map_err(Problem::internal)?);
    headers.insert("permissions-policy", HeaderValue::from_static("camera=(self), screen-wake-lock=(self)"));
    Ok(response)
}

/// `GET /door/{id}/manifest.json`: the web app manifest.
pub(crate) async fn manifest(State(app): State<Arc<AppState>>, Id(id): Id<ShowtimeId>) -> Result<Response, Problem> {
    let showtime = app.ctx.cache.showtime(id).await?;
    let title = show(&showtime, load_event(&app, &showtime).await.as_deref()).title;
    let manifest = json!({
        "name": format!("Scanner: {title}"),
        "short_name": "Scanner",
        "start_url": format!("/door/{id}"),
        "scope": format!("/door/{id}"),
        "display": "standalone",
        "background_color": "#000000",
        "theme_color": "#000000",
        "icons": [{"src": format!("{}/icon.svg", assets_url()), "sizes": "any", "type": "image/svg+xml"}],
    });
    let headers = [
        (header::CONTENT_TYPE, "application/manifest+json"),
        (header::CACHE_CONTROL, cache_control::PRIVATE_REVALIDATED),
    ];
    Ok((headers, manifest.to_string()).into_response())
}
