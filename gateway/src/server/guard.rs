//! Connects the guard to the edge: its fast path, and the client's address for its handlers.

use super::edge::Edge;
use super::rate_limit::peer_of;
use super::request_id::REQUEST_ID;
use crate::guard::admit_from_cache;
use crate::http::client::Client;
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use http::HeaderMap;
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;
use tokio::time::Instant;

const ROUTE: &str = "/guard/{room}";

impl Edge {
    /// Answers for an admitted visitor ahead of the router. Every request to a protected site comes here.
    pub(super) fn try_guard(&self, room: &str, headers: &HeaderMap, peer: Option<SocketAddr>) -> Option<Response> {
        let started = Instant::now();
        let mut response = admit_from_cache(&self.app, room, headers, || self.client_address(peer, headers))?;
        response.headers_mut().insert(REQUEST_ID, self.ids.for_request(headers));
        self.guard_metrics.get_or_init(|| self.app.ctx.metrics.for_route("GET", ROUTE, 200)).record(started.elapsed());
        Some(response)
    }

    fn client_address(&self, peer: Option<SocketAddr>, headers: &HeaderMap) -> Option<IpAddr> {
        self.limits.get()?.client_ip(peer?, headers)
    }
}

/// Adds the [`Client`] extension to a request.
pub(super) async fn identify_client(State(edge): State<Arc<Edge>>, mut request: Request, next: Next) -> Response {
    let address = edge.client_address(peer_of(request.extensions()), request.headers());
    let client = Client::new(address, move |method| {
        edge.limits.get().zip(address).is_none_or(|(limits, address)| limits.charge(address, method))
    });
    request.extensions_mut().insert(client);
    next.run(request).await
}
