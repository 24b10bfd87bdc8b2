//! Who may use which route. Tables list each route with its right, and the router is built from them, so no route is
//! without one.

use super::problem::Problem;
use super::session;
use crate::desk::Desk;
use crate::ground::fault::Fault;
use crate::tokens::Caller;
use axum::extract::{FromRequestParts, Request, State};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::routing::MethodRouter;
use std::sync::Arc;
use vestibule_api::rights::Who;

/// Makes a function that returns a router, and the list of its rights, from lines such as `GET "/events" Anybody =>
/// events::list;`.
macro_rules! table {
    ($(#[$about:meta])* $rights:ident, $router:ident below $base:literal: $($method:ident $path:literal $who:ident => $handler:expr;)+) => {
        $(#[$about])*
        pub(crate) const $rights: &[vestibule_api::rights::Right] = &[$(vestibule_api::rights::Right {
            method: stringify!($method),
            path: concat!($base, $path),
            who: vestibule_api::rights::Who::$who,
        }),+];

        pub(crate) fn $router(desk: &std::sync::Arc<$crate::desk::Desk>) -> axum::Router<std::sync::Arc<$crate::desk::Desk>> {
            axum::Router::new()$(.route(concat!($base, $path), $crate::http::table::guarded(
                desk,
                vestibule_api::rights::Who::$who,
                axum::routing::on(axum::routing::MethodFilter::$method, $handler),
            )))+
        }
    };
}
pub(crate) use table;

/// Adds the check of the caller's role to a route. Whether something belongs to the caller is checked where it is read.
pub(crate) fn guarded(desk: &Arc<Desk>, who: Who, route: MethodRouter<Arc<Desk>>) -> MethodRouter<Arc<Desk>> {
    match who {
        Who::House => route.route_layer(middleware::from_fn_with_state(Arc::clone(desk), only_organisers)),
        Who::Admin => route.route_layer(middleware::from_fn_with_state(Arc::clone(desk), only_admins)),
        Who::Anybody | Who::Owner | Who::OwnerOrHouse => route,
    }
}

async fn only_organisers(State(desk): State<Arc<Desk>>, request: Request, next: Next) -> Response {
    only(&desk, |caller| caller.organiser().map(drop), request, next).await
}

async fn only_admins(State(desk): State<Arc<Desk>>, request: Request, next: Next) -> Response {
    only(&desk, Caller::admin, request, next).await
}

/// Lets a caller through who is signed in or has a token, and who passes the check.
async fn only(desk: &Arc<Desk>, check: fn(&Caller) -> Result<(), Fault>, request: Request, next: Next) -> Response {
    let (mut parts, body) = request.into_parts();
    let admitted = async {
        let (caller, cookie) = match session::organiser(desk, &parts).await? {
            Some((caller, cookie)) => (caller, cookie),
            None => (Caller::from_request_parts(&mut parts, desk).await?, None),
        };
        check(&caller)?;
        Ok::<_, Problem>((caller, cookie))
    };
    let (caller, cookie) = match admitted.await {
        Ok(admitted) => admitted,
        Err(problem) => return problem.into_response(),
    };
    parts.extensions.insert(caller);
    let mut response = next.run(Request::from_parts(parts, body)).await;
    response.headers_mut().extend(cookie.map(|cookie| (http::header::SET_COOKIE, cookie)));
    response
}
