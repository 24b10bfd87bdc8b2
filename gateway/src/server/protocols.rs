//! Mounts other protocols, such as GraphQL and gRPC, beside the router.
//!
//! A protocol translates its requests into in-process calls of the JSON API, and those calls pass through the
//! [edge](super::edge) middleware: they are authorised, rate limited, shed, traced and counted there. The outer request
//! bypasses that middleware, so that nothing is charged twice, and gets only the limits and headers below.

use super::cors::CorsDecision;
use super::edge::Edge;
use super::gateway::Gateway;
use super::header_limits::{head_too_large, is_head_too_large};
use super::rate_limit::peer_of;
use super::request_id::REQUEST_ID;
use super::security_headers::add_security_headers;
use crate::common::metrics::{ShedReason, StreamEnd};
use crate::common::streams::OpenStream;
use crate::http::body::read_body;
use crate::http::problem::Problem;
use axum::Router;
use axum::body::Body;
use axum::extract::{MatchedPath, Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::Response;
use futures::stream::{self, BoxStream};
use futures::{FutureExt, StreamExt};
use http::HeaderMap;
use http_body_util::{BodyExt, Limited};
use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::time::{Instant, timeout};
use vestibule_api::Code;

/// The maximum size of a request's body. No protocol uploads files.
const BODY_LEN_MAX: usize = 64 << 10;
/// The outer deadline is later than that of an API call, so that the call reports its own timeout.
const TIMEOUT_MARGIN: Duration = Duration::from_secs(1);
/// The only service whose clients send a stream.
const REFLECTION: &str = "/grpc.reflection.";
/// Requests to these paths can cause work without an API call, so each counts as one read of its address.
const METERED_PATHS: [&str; 2] = ["/graphql", REFLECTION];

struct Protocol {
    edge: Arc<Edge>,
    slots: Semaphore,
    render_problem: fn(&str, Option<u32>) -> Response,
}

impl Gateway {
    /// Serves the routes of another protocol, which calls the JSON API through an earlier [`router`](Self::router).
    ///
    /// The gateway limits the size, duration and number of these requests. If it refuses one, `render_problem` makes the
    /// response from the problem's JSON and the seconds to wait before a retry.
    ///
    /// # Panics
    ///
    /// If `routes` is empty.
    pub fn with_protocol(mut self, routes: Router, render_problem: fn(&str, Option<u32>) -> Response) -> Self {
        // There are more slots than the API has with its reserves, so that the API decides which requests are shed.
        let slots = self.app.ctx.config.requests_max.saturating_mul(2).min(Semaphore::MAX_PERMITS);
        let protocol = Protocol { edge: Arc::clone(&self.edge), slots: Semaphore::new(slots), render_problem };
        self.protocols.push(routes.route_layer(from_fn_with_state(Arc::new(protocol), protocol_middleware)));
        self
    }

    /// Counts a protocol's stream against the [limit](Self::with_streams) until the result is dropped. The result yields
    /// once the gateway stops, and the stream must then end. Returns `None` if the limit is reached.
    pub fn open_stream(&self) -> Option<BoxStream<'static, ()>> {
        let stopped = |mut open: OpenStream| async move {
            open.stopped().await;
            open.end = StreamEnd::Stopped;
            Some(((), open))
        };
        Some(stream::unfold(self.app.streams.try_open("protocol").ok()?, stopped).boxed())
    }
}

async fn protocol_middleware(State(protocol): State<Arc<Protocol>>, mut request: Request, next: Next) -> Response {
    let edge = &protocol.edge;
    let app = &protocol.edge.app;
    let started = Instant::now();
    let request_id = edge.ids.for_request(request.headers());
    request.headers_mut().insert(REQUEST_ID, request_id.clone());
    let method = request.method().clone();
    let route = request.extensions().get::<MatchedPath>().cloned();
    let cors = edge.cors.get().map(|cors| cors.decide(&request));
    let answer = match cors.as_ref().and_then(CorsDecision::preflight) {
        Some(response) => Ok(response),
        None => protocol.handle(request, next).await,
    };
    let mut response = answer.unwrap_or_else(|problem| {
        let problem = problem.with_retry_after(|| app.retry_after.next_secs());
        let route: Arc<str> = route.as_ref().map_or("none", MatchedPath::as_str).into();
        app.ctx.metrics.record_response(method.as_str(), &route, problem.status().as_u16(), started.elapsed());
        (protocol.render_problem)(&problem.body(request_id.to_str().unwrap_or_default()), problem.retry_after_secs())
    });
    response.headers_mut().insert(REQUEST_ID, request_id);
    add_security_headers(app, true, response.headers_mut());
    if let Some(cors) = cors {
        cors.add_headers(response.headers_mut());
    }
    response
}

impl Protocol {
    async fn handle(&self, request: Request, next: Next) -> Result<Response, Problem> {
        let app = &self.edge.app;
        if is_head_too_large(&request) {
            return Err(head_too_large());
        }
        let Ok(_slot) = self.slots.try_acquire() else {
            app.ctx.metrics.shed(ShedReason::Gateway);
            return Err(Problem::new(Code::Overloaded, "too many requests are in flight"));
        };
        if let Some(limits) = self.edge.limits.get()
            && METERED_PATHS.iter().any(|path| request.uri().path().starts_with(path))
            && !limits.allows_read(peer_of(request.extensions()), request.headers(), &mut HeaderMap::new())
        {
            app.ctx.metrics.record_rate_limited();
            return Err(Problem::new(Code::TooManyRequests, "rate limit exceeded for this address"));
        }
        let answer = async move { Ok::<_, Problem>(next.run(self.bound_body(request).await?).await) };
        let deadline = app.ctx.config.request_timeout + TIMEOUT_MARGIN;
        match timeout(deadline, AssertUnwindSafe(answer).catch_unwind()).await {
            Ok(Ok(answer)) => answer,
            Ok(Err(_)) => Err(Problem::internal("a protocol's handler panicked")),
            Err(_) => Err(Problem::new(Code::OutcomeUnknown, "the request timed out and may still take effect")),
        }
    }

    /// Reads the whole body. A reflection stream is cut off instead, after the body timeout or when the gateway stops.
    async fn bound_body(&self, request: Request) -> Result<Request, Problem> {
        let app = &self.edge.app;
        let (parts, body) = request.into_parts();
        let body = if parts.uri.path().starts_with(REFLECTION) {
            let mut open = app.streams.try_open("protocol")?;
            let duration = app.ctx.config.body_timeout;
            let end = timeout(duration, async move { open.stopped().await });
            Body::from_stream(Limited::new(body, BODY_LEN_MAX).into_data_stream().take_until(end))
        } else {
            read_body(Request::new(body), app, BODY_LEN_MAX.min(app.ctx.config.body_len_max)).await?.into()
        };
        Ok(Request::from_parts(parts, body))
    }
}
