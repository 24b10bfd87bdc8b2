//! Fast paths for the queue status, which every waiting buyer polls, and for the guard. Both are served from memory
//! ahead of the router. Nothing is awaited, so the request needs no slot, deadline or tracing span.

use super::edge::{Edge, STATUS_ROUTE as ROUTE};
use super::header_limits::is_head_too_large;
use super::request_id::REQUEST_ID;
use super::security_headers::add_nosniff;
use crate::guard::{GUARD_PREFIX, is_denied};
use crate::routes::cached_status_response;
use axum::response::Response;
use http::{Method, Request};
use hyper::body::Body;
use std::net::SocketAddr;
use tokio::time::Instant;
use vestibule_engine::ShowtimeId;

impl Edge {
    /// Returns the response that the router would give, or `None` if the router must handle or reject the request.
    pub(super) fn try_fast_path(&self, request: &Request<impl Body>, peer: Option<SocketAddr>) -> Option<Response> {
        let path = request.uri().path();
        if let Some(room) = path.strip_prefix(GUARD_PREFIX) {
            let may_admit = is_plain_get(request) && !is_denied(request.uri());
            return may_admit.then(|| self.try_guard(room, request.headers(), peer))?;
        }
        let showtime = path.strip_suffix("/queue")?.strip_prefix("/api/v1/showtimes/")?;
        if !is_plain_get(request) {
            return None;
        }
        let started = Instant::now();
        let headers = request.headers();
        let showtime = showtime.parse::<ShowtimeId>().ok().filter(|id| !id.is_rehearsal())?;
        let mut response = cached_status_response(&self.app, showtime, headers)?;
        if self.limits.get().is_some_and(|limits| !limits.allows_read(peer, headers, response.headers_mut())) {
            return None;
        }
        let id = self.ids.for_request(headers);
        let took = started.elapsed();
        let micros = took.as_micros() as u64;
        tracing::debug!(id = id.to_str().unwrap_or_default(), route = ROUTE, status = 200, micros, "answered");
        response.headers_mut().insert(REQUEST_ID, id);
        add_nosniff(response.headers_mut());
        if let Some(sharing) = self.cors.get().and_then(|cors| cors.evaluate(request)) {
            sharing.add_headers(response.headers_mut());
        }
        self.fast_path_metrics.get_or_init(|| self.app.ctx.metrics.for_route("GET", ROUTE, 200)).record(took);
        Some(response)
    }
}

fn is_plain_get(request: &Request<impl Body>) -> bool {
    request.method() == Method::GET && request.body().is_end_stream() && !is_head_too_large(request)
}
