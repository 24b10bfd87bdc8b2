//! All routes of all faces, behind the edge.

use super::edge::{Edge, edge_middleware};
use crate::http::problem::Problem;
use crate::http::table::ScopeRequirement;
use crate::{pages, routes};
use axum::Router;
use axum::response::IntoResponse;
use http::{HeaderMap, Method, Uri};
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::rights::{RoutePermission, Right};

/// Everything that is served, and who may ask for it: pages, JSON calls and fixed paths.
pub fn rights() -> Vec<Right> {
    [pages::PAGES, routes::CALLS, routes::FIXED].concat().into_iter().map(|(right, _)| right).collect()
}

/// The routes of houses, each with the scope that it needs and its name in the audit log.
pub fn route_permissions() -> Vec<RoutePermission> {
    let permission = |&(Right { method, path, .. }, need): &(Right, ScopeRequirement)| {
        need.map(|(scope, action)| RoutePermission { method, path, scope, action })
    };
    pages::PAGES.iter().chain(routes::CALLS).filter_map(permission).collect()
}

/// All routes.
pub(super) fn router(edge: Arc<Edge>) -> Router {
    let app = Arc::clone(&edge.app);
    Router::new()
        .merge(routes::calls(&app))
        .merge(pages::pages(&app))
        .merge(routes::fixed(&app))
        .fallback(|uri: Uri, headers: HeaderMap| async move {
            let nothing = || Problem::new(Code::NotFound, "there is nothing at this path").into_response();
            pages::redirect_trailing_slash(&uri, &headers).unwrap_or_else(nothing)
        })
        .method_not_allowed_fallback(|method: Method, uri: Uri, headers: HeaderMap| async move {
            let detail = "this path does not support this method";
            let problem = || Problem::new(Code::MethodNotAllowed, detail).into_response();
            pages::redirect_to_form_page(&method, &uri, &headers).unwrap_or_else(problem)
        })
        .layer(axum::middleware::from_fn_with_state(edge, edge_middleware))
        .with_state(app)
}
