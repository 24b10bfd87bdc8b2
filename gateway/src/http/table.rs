//! Who may use which route. Tables list each route with its right, and the router is built from them, so no route is without one.
//! A route of a house also names the scope that it needs, and what the audit log calls it.

use super::problem::Problem;
use super::session;
use crate::services::Desk;
use crate::common::effects;
use crate::tokens::{Caller, Via};
use axum::extract::{FromRequestParts, RawPathParams, Request, State};
use axum::handler::Handler;
use axum::middleware::{self, Next};
use axum::response::Response;
use axum::routing::MethodRouter;
use futures::future::BoxFuture;
use http::request::Parts;
use std::sync::Arc;
use vestibule_api::rights::{Scope, Who};

/// The scope of a route, and its action.
pub(crate) type Need = Option<(Scope, Option<&'static str>)>;

/// Actions that send no command, and are done if they are answered.
const STATELESS: [&str; 2] = ["code", "link"];

/// Makes a function that returns a router, and the list of its rights, from lines such as `GET "/events" Anybody =>
/// events::list;` and `POST "/events" House(Sales, "event") => events::create;`.
macro_rules! table {
    ($(#[$about:meta])* $rights:ident, $router:ident below $base:literal:
     $($method:ident $path:literal $who:ident $(($($need:tt)+))? => $handler:expr;)+) => {
        $(#[$about])*
        pub(crate) const $rights: &[(vestibule_api::rights::Right, $crate::http::table::Need)] = &[$((
            vestibule_api::rights::Right { method: stringify!($method), path: concat!($base, $path), who: vestibule_api::rights::Who::$who },
            $crate::http::table::table!(@need $who $($($need)+)?),
        )),+];

        pub(crate) fn $router(desk: &std::sync::Arc<$crate::services::Desk>) -> axum::Router<std::sync::Arc<$crate::services::Desk>> {
            axum::Router::new()$(.route(concat!($base, $path), $crate::http::table::guarded(
                desk,
                (vestibule_api::rights::Who::$who, $crate::http::table::table!(@need $who $($($need)+)?)),
                axum::routing::on(
                    axum::routing::MethodFilter::$method,
                    $crate::http::table::ErasedHandler(|request, desk| axum::handler::Handler::call($handler, request, desk)),
                ),
            )))+
        }
    };
    (@need House) => { compile_error!("a route of a house needs a scope") };
    (@need OwnerOrHouse) => { compile_error!("a route of a house needs a scope") };
    (@need $who:ident) => { None };
    (@need $who:ident $scope:ident) => { Some((vestibule_api::rights::Scope::$scope, None)) };
    (@need $who:ident $scope:ident, $action:literal) => { Some((vestibule_api::rights::Scope::$scope, Some($action))) };
}
pub(crate) use table;

/// A handler behind a function pointer. axum's routing is generic over the handler, and with one type for all routes it is
/// compiled once. The call costs nothing more, since axum boxes the future of every handler.
#[derive(Clone, Copy)]
pub(crate) struct ErasedHandler(pub(crate) fn(Request, Arc<Desk>) -> BoxFuture<'static, Response>);

impl Handler<(), Arc<Desk>> for ErasedHandler {
    type Future = BoxFuture<'static, Response>;

    fn call(self, request: Request, desk: Arc<Desk>) -> Self::Future {
        (self.0)(request, desk)
    }
}

/// Adds the check of the caller's role to a route. Whether something belongs to the caller is checked where it is read.
pub(crate) fn guarded(
    desk: &Arc<Desk>,
    (who, need): (Who, Need),
    route: MethodRouter<Arc<Desk>>,
) -> MethodRouter<Arc<Desk>> {
    match who {
        Who::Anybody | Who::Owner => route,
        _ => route.route_layer(middleware::from_fn_with_state((Arc::clone(desk), who, need), guard)),
    }
}

async fn guard(
    State((desk, who, need)): State<(Arc<Desk>, Who, Need)>,
    request: Request,
    next: Next,
) -> Result<Response, Problem> {
    let (mut parts, body) = request.into_parts();
    let signed_in = if who == Who::OwnerOrHouse { None } else { session::organiser(&desk, &parts).await? };
    let (caller, cookie) = match signed_in {
        Some(signed_in) => signed_in,
        None => (Caller::from_request_parts(&mut parts, &desk).await?, None),
    };
    let caller = match (who, need) {
        (Who::OwnerOrHouse, Some((scope, _))) if caller.may(scope).is_err() && !matches!(caller.via, Via::Key(_)) => {
            if caller.organiser().is_ok() {
                caller.off_duty()
            } else {
                caller
            }
        }
        (_, Some((scope, _))) => caller.may(scope).map(|_| caller)?,
        _ => caller.admin().map(|()| caller)?,
    };
    parts.extensions.insert(caller);
    let action = need.and_then(|(_, action)| action);
    let deed = if caller.organiser().is_ok() { begin(&desk, caller, action, &mut parts).await? } else { None };
    let (mut response, mut effects) = effects::of(next.run(Request::from_parts(parts, body))).await;
    if let Some((house, number)) = deed {
        effects.has_changed |=
            response.status().as_u16() < 400 && action.is_some_and(|action| STATELESS.contains(&action));
        desk.conclude_deed(house, number, effects).await;
    }
    response.headers_mut().extend(cookie.map(|cookie| (http::header::SET_COOKIE, cookie)));
    Ok(response)
}

/// Checks that a key reaches what the path names, and begins the entry of an action in the audit log.
async fn begin(
    desk: &Arc<Desk>,
    caller: Caller,
    action: Option<&str>,
    parts: &mut Parts,
) -> Result<Option<(vestibule_engine::OrganisationId, u64)>, Problem> {
    let params =
        RawPathParams::from_request_parts(parts, desk).await.map_err(|error| Problem::malformed(error.body_text()))?;
    desk.check_reach(caller, session::showtime_of(desk, &params)).await?;
    let Some(action) = action else { return Ok(None) };
    let house = match caller.organiser()?.organisation() {
        Ok(house) => house,
        // An operator acts for the house whose show it is.
        _ => match session::showtime_of(desk, &params).await? {
            Some(id) => match desk.mirror.showtime(id).await {
                Ok(showtime) => showtime.info.organisation,
                Err(_) => return Ok(None),
            },
            None => return Ok(None),
        },
    };
    let is_id = |value: &&str| {
        value.contains('_')
            && value.len() <= 60
            && value.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
    };
    let subjects = params.iter().map(|(_, value)| value).filter(is_id).map(str::to_owned).collect();
    Ok(desk.begin_deed(caller, house, action, subjects).await?.map(|number| (house, number)))
}
