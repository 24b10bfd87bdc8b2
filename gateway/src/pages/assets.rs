//! Static assets (style sheet, scripts and images), embedded in the binary, and the generated style sheets of brand
//! colours.

use crate::common::shared_body::SharedBody;
use crate::http::cache_control;
use crate::http::problem::Problem;
use crate::services::AppState;
use axum::extract::{Path, State};
use axum::response::Response;
use bytes::Bytes;
use http::{HeaderMap, HeaderValue, header};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};
use vestibule_api::Code;

/// All files by path, so that each is compressed only once.
static FILES: LazyLock<BTreeMap<Cow<'static, str>, (SharedBody, &'static str)>> = LazyLock::new(|| {
    let file = |path: Cow<'static, str>| {
        let asset = vestibule_web::asset(&path)?;
        Some((path, (SharedBody::permanent(Bytes::from_owner(asset.bytes)), asset.content_type)))
    };
    vestibule_web::asset_paths().into_iter().filter_map(file).collect()
});

/// `GET /assets/{hash}/{path}`: files under the current hash are immutable, so browsers cache them indefinitely. During
/// a rolling upgrade, pages may request another hash. They then get this gateway's files, with caching disabled.
pub(super) async fn show(
    State(app): State<Arc<AppState>>,
    Path((hash, path)): Path<(String, String)>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let brand_sheet =
        vestibule_web::brand_sheet(&path).map(|sheet| (SharedBody::new(sheet), "text/css; charset=utf-8"));
    let file = brand_sheet.as_ref().or_else(|| FILES.get(path.as_str()));
    let (body, content_type) = file.ok_or_else(|| Problem::new(Code::NotFound, "there is no such file"))?;
    let is_current_hash = vestibule_web::assets_url().rsplit('/').next() == Some(&hash);
    let cache = if is_current_hash { "public, max-age=31536000, immutable" } else { cache_control::PUBLIC_REVALIDATED };
    let mut response = body.respond_as(&headers, &app.ctx.blocking_pool, content_type, cache).await?;
    response.headers_mut().insert(header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
    Ok(response)
}

/// `GET /sw.js`: the service worker. It is served from the root because its scope is limited to paths below its own.
pub(super) async fn worker(app: State<Arc<AppState>>, headers: HeaderMap) -> Result<Response, Problem> {
    show(app, Path((String::new(), "js/service-worker.js".to_owned())), headers).await
}
