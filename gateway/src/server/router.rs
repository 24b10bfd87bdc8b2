//! Builds the router from all API and page routes, wrapped in the edge middleware.

use super::edge::{Edge, edge_middleware};
use super::guard::identify_client;
use crate::http::endpoint;
use crate::http::problem::Problem;
use crate::{guard, pages, routes};
use axum::Router;
use axum::response::IntoResponse;
use http::{HeaderMap, Method, Uri};
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::rights::{Right, RoutePermission, ScopeRequirement};

/// Lists every route (pages, API and fixed paths) with its access rule.
pub fn rights() -> Vec<Right> {
    access_rules().map(|(right, _)| right).collect()
}

/// Lists the organisation routes, each with its required scope and audit log action.
pub fn route_permissions() -> Vec<RoutePermission> {
    let permission = |(Right { method, path, .. }, need): (Right, ScopeRequirement)| {
        need.map(|(scope, action)| RoutePermission { method, path, scope, action })
    };
    access_rules().filter_map(permission).collect()
}

fn access_rules() -> impl Iterator<Item = (Right, ScopeRequirement)> {
    let api = routes::ROUTES.iter().map(|route| (route.spec.right, route.spec.scope));
    [pages::PAGES, pages::QUEUE_IT, guard::GUARD].concat().into_iter().chain(api)
}

pub(super) fn router(edge: Arc<Edge>) -> Router {
    let app = Arc::clone(&edge.app);
    let with_client = axum::middleware::from_fn_with_state(Arc::clone(&edge), identify_client);
    Router::new()
        .merge(guard::routes(&app).merge(pages::queue_it_routes(&app)).route_layer(with_client))
        .merge(endpoint::router(&app, routes::ROUTES))
        .merge(pages::pages(&app))
        .fallback(|uri: Uri, headers: HeaderMap| async move {
            let nothing = || Problem::new(Code::NotFound, "no route matches this path").into_response();
            pages::redirect_trailing_slash(&uri, &headers).unwrap_or_else(nothing)
        })
        .method_not_allowed_fallback(|method: Method, uri: Uri, headers: HeaderMap| async move {
            let detail = "this path does not support this method";
            let problem = || Problem::new(Code::MethodNotAllowed, detail).into_response();
            pages::redirect_to_form_page(&method, &uri, &headers).unwrap_or_else(problem)
        })
        .layer((edge.detached.clone(), axum::middleware::from_fn_with_state(edge, edge_middleware)))
        .with_state(app)
}
