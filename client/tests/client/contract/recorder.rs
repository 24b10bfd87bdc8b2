//! A mock server that returns a preset response and records the last request.

use axum::Router;
use axum::body::to_bytes;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use http::{Request, StatusCode};
use serde_json::Value;
use std::sync::{Arc, Mutex};

#[derive(Clone, Default)]
pub(super) struct Recorder(Arc<Mutex<Exchange>>);

#[derive(Default)]
struct Exchange {
    request: Option<Request<Bytes>>,
    answer: (StatusCode, String),
}

impl Recorder {
    /// Starts the server and also returns its URL.
    pub(super) async fn start() -> (Self, String) {
        let recorder = Self::default();
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let router = Router::new().fallback(handle).with_state(recorder.clone());
        tokio::spawn(async move { axum::serve(listener, router).await.unwrap() });
        (recorder, url)
    }

    /// Sets the response to all further requests and clears the recorded request. `null` is an empty body.
    pub(super) fn set_response(&self, status: StatusCode, body: &Value) {
        let body = if body.is_null() { String::new() } else { body.to_string() };
        *self.0.lock().unwrap() = Exchange { request: None, answer: (status, body) };
    }

    pub(super) fn take_request(&self) -> Request<Bytes> {
        self.0.lock().unwrap().request.take().expect("the client has sent a request")
    }
}

async fn handle(State(recorder): State<Recorder>, request: axum::extract::Request) -> Response {
    let (head, body) = request.into_parts();
    let body = to_bytes(body, usize::MAX).await.unwrap();
    let mut exchange = recorder.0.lock().unwrap();
    exchange.request = Some(Request::from_parts(head, body));
    let (status, body) = exchange.answer.clone();
    (status, [("retry-after", "1"), ("etag", "\"1\"")], body).into_response()
}
