//! The outermost layer: every request and every response passes it.

use super::cors::{Cors, Sharing};
use super::header_limits::{head_too_large, is_too_long};
use super::rate_limit::{Limits, Subjects, limit, peer_of};
use super::security_headers::{protect, protect_status};
use super::request_id::{REQUEST_ID, RequestIds};
use super::reserved_slots::Reserve;
use super::load_shed::Slots;
use crate::services::Desk;
use crate::common::metrics::{Answers, Full};
use crate::http::problem::Problem;
use crate::pages;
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

/// The route of the status of a line.
pub(super) const STATUS_ROUTE: &str = "/api/v1/showtimes/{showtime}/queue";

/// The route label of requests that match no route.
static NO_ROUTE: LazyLock<Arc<str>> = LazyLock::new(|| Arc::from("none"));

/// What every request passes.
pub(super) struct Edge {
    pub(super) desk: Arc<Desk>,
    /// Limits the requests of each address, if proxies were named.
    pub(super) limits: OnceLock<Limits>,
    /// Limits those of each buyer, house and API key.
    pub(super) subjects: Subjects,
    /// Limits the requests under way.
    slots: Arc<Slots>,
    reserve: Reserve,
    /// The other sites whose scripts may ask, if any were named.
    pub(super) cors: OnceLock<Cors>,
    pub(super) ids: RequestIds,
    /// Counts the statuses that are answered at once.
    pub(super) statuses: OnceLock<Answers>,
}

impl Edge {
    pub(super) fn new(desk: Arc<Desk>) -> Self {
        Self {
            limits: OnceLock::new(),
            subjects: Subjects::default(),
            slots: Slots::new(desk.config.requests_max),
            reserve: Reserve::beside(desk.config.requests_max),
            cors: OnceLock::new(),
            ids: RequestIds::new(desk.ids.draw()),
            statuses: OnceLock::new(),
            desk,
        }
    }
}

/// Gives the request an id, a slot and a time limit; writes problems, logs and metrics.
pub(super) async fn pass(State(edge): State<Arc<Edge>>, request: Request, next: Next) -> Response {
    if let Some(response) = edge.at_once(&request, peer_of(&request)) {
        return response;
    }
    let desk = &*edge.desk;
    let started = Instant::now();
    let request_id = edge.ids.of(request.headers());
    let method = request.method().clone();
    let route = request.extensions().get::<MatchedPath>().map(MatchedPath::as_str);
    let route = route.map_or_else(|| Arc::clone(&NO_ROUTE), Arc::from);
    let span = tracing::info_span!(
        "request",
        id = request_id.to_str().unwrap_or_default(),
        %method,
        route = &*route
    );

    // Browsers get problems as pages.
    let reader = pages::problem::is_wanted(request.uri(), request.headers())
        .then(|| (request.uri().clone(), request.headers().clone()));
    let id: Arc<str> = request_id.to_str().unwrap_or_default().into();
    let (is_call, sharing) =
        (request.uri().path().starts_with("/api/"), edge.cors.get().and_then(|it| it.of(&request)));
    let mut response = match sharing.as_ref().and_then(Sharing::preflight) {
        Some(response) => response,
        None => on_behalf_of(id, handle(&edge, request, next).instrument(span.clone())).await,
    };

    if let Some(problem) = response.extensions_mut().remove::<Problem>() {
        let problem = problem.come_again(|| desk.returns.next_secs());
        let bare = response;
        let id = request_id.to_str().unwrap_or_default();
        let page = match reader {
            Some((uri, headers)) => pages::problem::page(desk, &problem, &uri, &headers, id).await,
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
        protect_status(response.headers_mut());
    } else {
        protect(desk, is_call, response.headers_mut());
    }
    if let Some(sharing) = sharing {
        sharing.tell(response.headers_mut());
    }
    let (status, took) = (response.status(), started.elapsed());
    desk.metrics.answered(method.as_str(), &route, status.as_u16(), took);
    let _entered = span.enter();
    if status.is_server_error() {
        tracing::info!(status = status.as_u16(), micros = took.as_micros() as u64, "answered");
    } else {
        tracing::debug!(status = status.as_u16(), micros = took.as_micros() as u64, "answered");
    }
    response
}

async fn handle(Edge { desk, limits, subjects, slots, reserve, .. }: &Edge, request: Request, next: Next) -> Response {
    if is_too_long(&request) {
        return head_too_large().into_response();
    }
    let _counted = desk.metrics.in_flight();
    let mut slot = slots.take(request.uri().path());
    if let Err(full) = slot {
        // In a box, so that other requests do not carry its size.
        let reserved = reserve.take(desk, request.method(), request.uri().path(), request.headers()).boxed();
        slot = reserved.await.ok_or(full);
    }
    let _slot = match slot {
        Ok(slot) => slot,
        Err(full) => {
            desk.metrics.shed(full);
            let detail = match full {
                Full::Gateway => "too many requests are under way",
                Full::Share => "too many requests for this show are under way; others are still served",
            };
            return Problem::new(Code::Overloaded, detail).into_response();
        }
    };
    let answer = AssertUnwindSafe(limit(desk, limits.get(), subjects, request, next)).catch_unwind();
    match tokio::time::timeout(desk.config.request_timeout, answer).await {
        Ok(Ok(response)) => plain_problem(response),
        Ok(Err(panic)) => {
            let what = panic.downcast_ref::<&str>().copied().map(str::to_owned);
            let what = what.or_else(|| panic.downcast_ref::<String>().cloned());
            Problem::internal(format!("a handler panicked: {}", what.unwrap_or_default())).into_response()
        }
        Err(_) => {
            let detail = "the request took too long, and may still be carried out";
            Problem::new(Code::OutcomeUnknown, detail).into_response()
        }
    }
}

/// Turns error responses that are not problems yet, such as the router's own, into problems.
fn plain_problem(response: Response) -> Response {
    let status = response.status();
    let extensions = response.extensions();
    let is_problem = extensions.get::<Problem>().is_some() || extensions.get::<pages::Page>().is_some();
    if is_problem || !(status.is_client_error() || status.is_server_error()) {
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
