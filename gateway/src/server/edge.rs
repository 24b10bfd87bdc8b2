//! The outermost middleware, which handles every request and response.

use super::cors::{Cors, CorsDecision};
use super::detach::DetachedWrites;
use super::header_limits::{head_too_large, is_head_too_large};
use super::load_shed::Slots;
use super::origins::Origins;
use super::rate_limit::{AddressLimits, Charges, GuessLimits, SubjectLimits, peer_of};
use super::rehearsal;
use super::request_id::{REQUEST_ID, RequestIds};
use super::request_span;
use super::reserved_slots::ReservedSlots;
use super::security_headers::{add_nosniff, add_security_headers};
use crate::common::error::no_such_showtime;
use crate::common::metrics::{RouteMetrics, ShedReason};
use crate::common::secret::RawSecret;
use crate::common::{origin, promo_guesses};
use crate::http::body::LeaseKeeper;
use crate::http::problem::{OwnBody, Problem};
use crate::http::table::forward_former_id;
use crate::pages;
use crate::services::AppState;
use axum::extract::{MatchedPath, Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use futures::FutureExt;
use http::StatusCode;
use std::panic::AssertUnwindSafe;
use std::sync::{Arc, LazyLock, OnceLock};
use tokio::time::Instant;
use tracing::Instrument;
use vestibule_api::Code;
use vestibule_cluster::on_behalf_of;

/// The queue status route.
pub(super) const STATUS_ROUTE: &str = "/api/v1/showtimes/{showtime}/queue";

/// The route label of requests that match no route.
static NO_ROUTE: LazyLock<Arc<str>> = LazyLock::new(|| Arc::from("none"));

/// The state of the outermost middleware.
pub(super) struct Edge {
    pub(super) app: Arc<AppState>,
    /// Rate limits per IP address, if trusted proxies are configured.
    pub(super) limits: OnceLock<AddressLimits>,
    /// Limits on wrong codes, passwords and ticket links per IP address.
    pub(super) guesses: OnceLock<GuessLimits>,
    /// Rate limits per buyer, organisation and API key.
    pub(super) subjects: SubjectLimits,
    pub(super) origins: Origins,
    /// Limits the number of in-flight requests.
    slots: Arc<Slots>,
    reserve: ReservedSlots,
    pub(super) detached: DetachedWrites,
    /// The CORS allowlist, if configured.
    pub(super) cors: OnceLock<Cors>,
    pub(super) ids: RequestIds,
    /// Metrics for the queue status fast path.
    pub(super) fast_path_metrics: OnceLock<RouteMetrics>,
    /// Metrics for the guard's fast path.
    pub(super) guard_metrics: OnceLock<RouteMetrics>,
}

impl Edge {
    pub(super) fn new(app: Arc<AppState>) -> Self {
        Self {
            limits: OnceLock::new(),
            guesses: OnceLock::new(),
            subjects: SubjectLimits::default(),
            origins: Origins::default(),
            slots: Slots::new(app.ctx.config.requests_max),
            reserve: ReservedSlots::new(app.ctx.config.requests_max),
            detached: DetachedWrites::default(),
            cors: OnceLock::new(),
            ids: RequestIds::new(RawSecret::new(app.ctx.ids.draw())),
            fast_path_metrics: OnceLock::new(),
            guard_metrics: OnceLock::new(),
            app,
        }
    }
}

/// Assigns a request id, a slot and a timeout. Renders problems, and records logs and metrics.
pub(super) async fn edge_middleware(State(edge): State<Arc<Edge>>, request: Request, next: Next) -> Response {
    if let Some(response) = edge.try_fast_path(&request, peer_of(request.extensions())) {
        return response;
    }
    let app = &*edge.app;
    let started = Instant::now();
    let request_id = edge.ids.for_request(request.headers());
    let method = request.method().clone();
    let route = request.extensions().get::<MatchedPath>().map(MatchedPath::as_str);
    let route = route.map_or_else(|| Arc::clone(&NO_ROUTE), Arc::from);
    let span = tracing::info_span!(
        "request",
        id = request_id.to_str().unwrap_or_default(),
        %method,
        route = &*route
    );

    let trace_span = request_span::start(&request, &route);

    // Browsers get problems as pages.
    let reader = pages::problem::wants_html(request.uri(), request.headers())
        .then(|| (request.uri().clone(), request.headers().clone()));
    let id: Arc<str> = request_id.to_str().unwrap_or_default().into();
    let is_api = request.uri().path().starts_with("/api/");
    let cors = edge.cors.get().and_then(|it| it.evaluate(&request));
    let mut response = match cors.as_ref().and_then(CorsDecision::preflight) {
        Some(response) => response,
        None => on_behalf_of(id, trace_span.scope(handle(&edge, &route, request, next).instrument(span.clone()))).await,
    };

    if let Some(problem) = response.extensions_mut().remove::<Problem>() {
        let problem = problem.with_retry_after(|| app.retry_after.next_secs());
        let bare = response;
        let id = request_id.to_str().unwrap_or_default();
        let page = match reader {
            // This future is large. Without the box, every request would copy that many bytes.
            Some((uri, headers)) => {
                Box::pin(pages::problem::render_error_page(app, &problem, &uri, &headers, id)).await
            }
            None => None,
        };
        response = page.unwrap_or_else(|| problem.render(id));
        // Headers of the bare response, such as `Allow`, are kept.
        for (name, value) in bare.headers() {
            if !response.headers().contains_key(name) && *name != http::header::CONTENT_LENGTH {
                response.headers_mut().insert(name, value.clone());
            }
        }
    }
    response.headers_mut().insert(REQUEST_ID, request_id);
    if *route == *STATUS_ROUTE && response.status() == StatusCode::OK {
        add_nosniff(response.headers_mut());
    } else {
        add_security_headers(app, is_api, response.headers_mut());
    }
    if let Some(cors) = cors {
        cors.add_headers(response.headers_mut());
    }
    let status = response.status();
    let took = started.elapsed();
    app.ctx.metrics.record_response(method.as_str(), &route, status.as_u16(), took);
    request_span::finish(trace_span, status);
    let _entered = span.enter();
    if status.is_server_error() {
        tracing::info!(
            event = "request_failed",
            status = status.as_u16(),
            micros = took.as_micros() as u64,
            "answered with a server error"
        );
    } else {
        tracing::debug!(status = status.as_u16(), micros = took.as_micros() as u64, "answered");
    }
    response
}

async fn handle(edge: &Edge, route: &str, request: Request, next: Next) -> Response {
    let Edge { app, limits, guesses, subjects, origins, slots, reserve, .. } = edge;
    if is_head_too_large(&request) {
        return head_too_large().into_response();
    }
    let _counted = app.ctx.metrics.in_flight();
    let mut slot = slots.take(request.uri().path());
    if let Err(full) = slot {
        // Boxed, so that this future does not enlarge the future of every request.
        let reserved = reserve.take(app, request.method(), request.uri().path(), request.headers()).boxed();
        slot = reserved.await.ok_or(full);
    }
    let _slot = match slot {
        Ok(slot) => slot,
        Err(full) => {
            app.ctx.metrics.shed(full);
            let detail = match full {
                ShedReason::Gateway => "too many requests are in flight",
                ShedReason::Share => "too many similar requests are in flight; others are unaffected",
            };
            return Problem::new(Code::Overloaded, detail).into_response();
        }
    };
    let answer = async {
        let (mut parts, body) = request.into_parts();
        let _body_lease = LeaseKeeper::attach(&mut parts, &body);
        let mut charges = Charges::default();
        let rehearsal = rehearsal::of_request(app, route, &parts.headers);
        let limits = limits.get().filter(|_| rehearsal.is_none());
        let mut response = match charges.take(app, limits, guesses.get(), subjects, &mut parts).await {
            Some(rejection) => rejection,
            None => match forward_former_id(app, route, &mut parts).await {
                Some(id) if !rehearsal::may_access(rehearsal, id) => Problem::from(no_such_showtime()).into_response(),
                named => {
                    let origin = named.and_then(|id| origins.of_join(route, id, &parts));
                    let handler =
                        promo_guesses::scope(charges.promo_guesses.take(), next.run(Request::from_parts(parts, body)));
                    match origin {
                        // Boxed, so that this future does not enlarge the future of every request.
                        Some(origin) => origin::scope(origin, handler).boxed().await,
                        None => handler.await,
                    }
                }
            },
        };
        charges.finish(app, &mut response);
        response
    };
    match tokio::time::timeout(app.ctx.config.request_timeout, AssertUnwindSafe(answer).catch_unwind()).await {
        Ok(Ok(response)) => ensure_problem(response),
        Ok(Err(panic)) => {
            let what = panic.downcast_ref::<&str>().copied().map(str::to_owned);
            let what = what.or_else(|| panic.downcast_ref::<String>().cloned());
            Problem::internal(format!("a handler panicked: {}", what.unwrap_or_default())).into_response()
        }
        Err(_) => {
            let detail = "the request timed out and may still take effect";
            Problem::new(Code::OutcomeUnknown, detail).into_response()
        }
    }
}

/// Turns error responses that are not problems yet, such as the router's own, into problems.
fn ensure_problem(response: Response) -> Response {
    let status = response.status();
    let extensions = response.extensions();
    let is_problem = extensions.get::<Problem>().is_some() || extensions.get::<pages::RenderedPage>().is_some();
    if is_problem || !(status.is_client_error() || status.is_server_error()) || extensions.get::<OwnBody>().is_some() {
        return response;
    }
    let code = match status {
        StatusCode::NOT_FOUND => Code::NotFound,
        StatusCode::METHOD_NOT_ALLOWED => Code::MethodNotAllowed,
        _ => Code::Refused,
    };
    let detail = status.canonical_reason().unwrap_or("refused").to_lowercase();
    let mut problem = Problem::new(code, detail).with_status(status).into_response();
    problem.headers_mut().extend(response.headers().clone());
    problem
}
