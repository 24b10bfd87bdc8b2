//! Route tables and authorisation. The router is built from the tables, so every route has an access rule. Organisation
//! routes also name their required scope and audit log action.

use super::extract::{ForwardedShowtime, Id, PathParams};
use super::problem::Problem;
use super::{query_check, session};
use crate::common::effects;
use crate::services::AppState;
use crate::tokens::{AuthSource, Caller};
use axum::extract::{FromRequestParts, Request, State};
use axum::handler::Handler;
use axum::middleware::{self, Next};
use axum::response::Response;
use axum::routing::MethodRouter;
use futures::future::BoxFuture;
use http::request::Parts;
use std::sync::Arc;
use vestibule_api::rights::{Scope, ScopeRequirement, Who};
use vestibule_engine::ShowtimeId;

/// Audited actions that send no command. A successful response means that they took effect.
const STATELESS_ACTIONS: [&str; 3] = ["code", "link", "export-entrants"];
/// Audited actions on drafts, which have no sale to relocate.
const DRAFT_ACTIONS: [&str; 2] = ["draft", "publish"];

/// Makes the router of some pages, and the list of their rights, from lines such as `GET "/events" Anybody =>
/// events::list;` and `POST "/events" Organisation(Sales, "event") => events::create;`.
macro_rules! table {
    ($(#[$about:meta])* $rights:ident, $router:ident below $base:literal:
     $($method:ident $path:literal $who:ident $(($($need:tt)+))? => $handler:expr;)+) => {
        $(#[$about])*
        pub(crate) const $rights: &[(vestibule_api::rights::Right, vestibule_api::rights::ScopeRequirement)] = &[$((
            vestibule_api::rights::Right { method: stringify!($method), path: concat!($base, $path), who: vestibule_api::rights::Who::$who },
            $crate::http::table::table!(@need $who $($($need)+)?),
        )),+];

        pub(crate) fn $router(app: &std::sync::Arc<$crate::services::AppState>) -> axum::Router<std::sync::Arc<$crate::services::AppState>> {
            axum::Router::new()$(.route(concat!($base, $path), $crate::http::table::guarded(
                app,
                concat!($base, $path),
                (vestibule_api::rights::Who::$who, $crate::http::table::table!(@need $who $($($need)+)?)),
                axum::routing::on(
                    axum::routing::MethodFilter::$method,
                    $crate::http::table::ErasedHandler(|request, app| axum::handler::Handler::call($handler, request, app)),
                ),
            )))+
        }
    };
    (@need Organisation) => { compile_error!("an organisation route needs a scope") };
    (@need OwnerOrOrganisation) => { compile_error!("an organisation route needs a scope") };
    (@need $who:ident) => { None };
    (@need $who:ident $scope:ident) => { Some((vestibule_api::rights::Scope::$scope, None)) };
    (@need $who:ident $scope:ident, $action:literal) => { Some((vestibule_api::rights::Scope::$scope, Some($action))) };
}
pub(crate) use table;

/// A handler behind a function pointer. axum's routing is generic over the handler, and with one type for all routes it is
/// compiled once. The call costs nothing more, since axum boxes the future of every handler.
#[derive(Clone, Copy)]
pub(crate) struct ErasedHandler(pub(crate) fn(Request, Arc<AppState>) -> BoxFuture<'static, Response>);

impl Handler<(), Arc<AppState>> for ErasedHandler {
    type Future = BoxFuture<'static, Response>;

    fn call(self, request: Request, app: Arc<AppState>) -> Self::Future {
        (self.0)(request, app)
    }
}

/// Adds the role check to a route. Ownership is checked where the resource is read.
pub(crate) fn guarded(
    app: &Arc<AppState>,
    path: &str,
    (who, need): (Who, ScopeRequirement),
    route: MethodRouter<Arc<AppState>>,
) -> MethodRouter<Arc<AppState>> {
    let route = match query_check::warns(path, who) {
        true => route.route_layer(middleware::from_fn(query_check::warn_of_query)),
        false => route,
    };
    match who {
        Who::Anybody | Who::Owner => route,
        _ => route.route_layer(middleware::from_fn_with_state((Arc::clone(app), who, need), guard)),
    }
}

/// Makes a request that names a showtime by a former id name the current one. `route` is the matched path template.
/// Returns the id in the path, if there is one.
pub(crate) async fn forward_former_id(app: &Arc<AppState>, route: &str, parts: &mut Parts) -> Option<ShowtimeId> {
    let mut segments = route.split('/').zip(parts.uri.path().split('/'));
    let (_, named) = segments.find(|(name, _)| *name == "{showtime}")?;
    if let Some(id) = named.parse().ok().filter(|&id| app.ctx.forwards.is_unmoved(id)) {
        return Some(id);
    }
    // Boxed, so that this future does not enlarge the future of every request.
    Box::pin(async {
        let Id(id) = Id::<ShowtimeId>::from_request_parts(parts, app).await.ok()?;
        let current = app.ctx.forwards.resolve(id).await;
        if current != id {
            parts.extensions.insert(ForwardedShowtime(current));
        }
        Some(id)
    })
    .await
}

/// Like [`forward_former_id`], but never stale, so that a change to a sale does not go to its former id.
async fn forward_change(app: &Arc<AppState>, caller: Caller, parts: &mut Parts) -> Result<(), Problem> {
    if let Ok(Id(id)) = Id::<ShowtimeId>::from_request_parts(parts, app).await {
        let current = app.sales.resolve_for_change(caller, id).await?;
        if current != id {
            parts.extensions.insert(ForwardedShowtime(current));
        }
    }
    Ok(())
}

async fn guard(
    State((app, who, need)): State<(Arc<AppState>, Who, ScopeRequirement)>,
    request: Request,
    next: Next,
) -> Result<Response, Problem> {
    let (mut parts, body) = request.into_parts();
    // On the routes of an order, the buyer's cookie counts. Ticket types take the organiser's too.
    let signed_in = if who == Who::OwnerOrOrganisation && !matches!(need, Some((Scope::Sales, _))) {
        None
    } else {
        session::organiser(&app, &parts).await?
    };
    let (caller, cookie) = match signed_in {
        Some(signed_in) => signed_in,
        None => (Caller::from_request_parts(&mut parts, &app).await?, None),
    };
    let caller = match (who, need) {
        (Who::OwnerOrOrganisation, Some((scope, _)))
            if caller.require_scope(scope).is_err() && !matches!(caller.via, AuthSource::Key(_)) =>
        {
            if caller.organiser().is_ok() { caller.as_customer() } else { caller }
        }
        // The seller's fields need either scope, which the service checks for each of them.
        (_, Some((Scope::Sales, Some("seller"))))
            if parts.method == http::Method::PATCH && caller.require_scope(Scope::Money).is_ok() =>
        {
            caller
        }
        (_, Some((scope, _))) => caller.require_scope(scope).map(|_| caller)?,
        _ => caller.admin().map(|()| caller)?,
    };
    if who != Who::OwnerOrOrganisation || caller.organiser().is_ok() {
        query_check::require_valid_query(&parts)?;
    }
    parts.extensions.insert(caller);
    if matches!(need, Some((Scope::Sales, Some(action))) if !DRAFT_ACTIONS.contains(&action)) {
        // Boxed, so that this future does not enlarge the future of every request.
        Box::pin(forward_change(&app, caller, &mut parts)).await?;
    }
    let action = need.and_then(|(_, action)| action);
    let audit_entry =
        if caller.organiser().is_ok() { begin_audit(&app, caller, action, &mut parts).await? } else { None };
    let (mut response, mut effects) = effects::track(next.run(Request::from_parts(parts, body))).await;
    if let Some((organisation, number)) = audit_entry {
        if matches!(need, Some((Scope::Sales | Scope::Money, _))) {
            app.readiness.record_change(organisation);
        }
        effects.has_changed |=
            response.status().as_u16() < 400 && action.is_some_and(|action| STATELESS_ACTIONS.contains(&action));
        app.organisations.complete_audit_entry(organisation, number, effects).await;
    }
    response.headers_mut().extend(cookie.map(|cookie| (http::header::SET_COOKIE, cookie)));
    Ok(response)
}

/// Checks that an API key may access the resource in the path, and opens the action's audit log entry.
async fn begin_audit(
    app: &Arc<AppState>,
    caller: Caller,
    action: Option<&str>,
    parts: &mut Parts,
) -> Result<Option<(vestibule_engine::OrganisationId, u64)>, Problem> {
    let params =
        PathParams::from_request_parts(parts, app).await.map_err(|error| Problem::malformed(error.body_text()))?;
    app.sessions.check_api_key_showtime(caller, session::showtime_of(app, &params)).await?;
    let Some(action) = action else { return Ok(None) };
    if parts.uri.path().ends_with("/copy") {
        // The copy is a new showtime, which no restricted key covers.
        app.sessions.check_api_key_showtime(caller, async { Ok(None) }).await?;
    }
    let organisation = match caller.organiser()?.organisation() {
        Ok(organisation) => organisation,
        // An operator acts for the organisation that owns the showtime.
        _ => match session::showtime_of(app, &params).await? {
            Some(id) => match app.ctx.cache.queue(id.own_queue()).await {
                Ok(queue) => queue.organisation(),
                Err(_) => return Ok(None),
            },
            None => return Ok(None),
        },
    };
    let is_id = |value: &&str| {
        (value.contains('_') || value.parse::<vestibule_engine::RoomId>().is_ok())
            && value.len() <= 60
            && value.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
    };
    let subjects = params.iter().map(|(_, value)| value).filter(is_id).map(str::to_owned).collect();
    Ok(app
        .organisations
        .begin_audit_entry(caller, organisation, action, subjects)
        .await?
        .map(|number| (organisation, number)))
}
