//! The status of a line, which all who wait ask for again and again. While it is at hand it is answered before the router:
//! there is nothing to wait for, so the request needs no slot, no deadline and no span.

use super::edge::{Edge, STATUS_ROUTE as ROUTE};
use super::header_limits::is_too_long;
use super::security_headers::protect_status;
use super::request_id::REQUEST_ID;
use crate::routes::status_at_hand;
use axum::response::Response;
use http::{Method, Request};
use hyper::body::Body;
use std::net::SocketAddr;
use tokio::time::Instant;

impl Edge {
    /// The answer that the router would give. `None` if the request has to go there, also to be refused.
    pub(super) fn at_once(&self, request: &Request<impl Body>, peer: Option<SocketAddr>) -> Option<Response> {
        let showtime = request.uri().path().strip_suffix("/queue")?.strip_prefix("/api/v1/showtimes/")?;
        if request.method() != Method::GET || !request.body().is_end_stream() || is_too_long(request) {
            return None;
        }
        let (started, headers) = (Instant::now(), request.headers());
        let mut response = status_at_hand(&self.desk, showtime.parse().ok()?, headers)?;
        if self.limits.get().is_some_and(|limits| !limits.allows_read(peer, headers, response.headers_mut())) {
            return None;
        }
        let (id, took) = (self.ids.of(headers), started.elapsed());
        let micros = took.as_micros() as u64;
        tracing::debug!(id = id.to_str().unwrap_or_default(), route = ROUTE, status = 200, micros, "answered");
        response.headers_mut().insert(REQUEST_ID, id);
        protect_status(response.headers_mut());
        if let Some(sharing) = self.cors.get().and_then(|cors| cors.of(request)) {
            sharing.tell(response.headers_mut());
        }
        self.statuses.get_or_init(|| self.desk.metrics.answers("GET", ROUTE, 200)).count(took);
        Some(response)
    }
}
