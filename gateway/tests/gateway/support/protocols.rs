//! Mounts a protocol on a test gateway, and calls gRPC methods without a socket.

use super::eur;
use super::performance::{Performance, seat};
use super::{Call, World};
use axum::Router;
use axum::body::Body;
use axum::response::Response;
use http::{HeaderMap, Version};
use http_body_util::BodyExt;
use prost::Message;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use tonic::Status;
use tonic_types::StatusExt;
use tower::ServiceExt;
use vestibule_dispatch::Dispatcher;

/// The messages of a partner's gRPC client.
#[allow(dead_code, unreachable_pub, clippy::all, reason = "generated")]
pub mod v1 {
    include!("../../../grpc/src/generated/vestibule.api.v1.rs");
}

impl World {
    /// Mounts a protocol as the binary does.
    pub fn with_protocol(self, routes: fn(&Dispatcher) -> Router, render: fn(&str, Option<u32>) -> Response) -> Self {
        let api = self.gateway.clone();
        let dispatcher = Dispatcher::new(self.router, move || api.open_stream());
        let dispatcher = dispatcher.with_label_header(self.gateway.review_label_header());
        let gateway = self.gateway.with_protocol(routes(&dispatcher), render);
        Self { router: gateway.router(), gateway, ..self }
    }

    pub fn with_grpc(self) -> Self {
        self.with_protocol(vestibule_grpc::routes, vestibule_grpc::render_problem)
    }

    /// A call of a method of `Ticketing`.
    pub fn rpc(&self, method: &str) -> Call<'_> {
        self.plain("POST", &format!("/vestibule.api.v1.Ticketing/{method}"))
    }
}

impl Call<'_> {
    pub async fn grpc(self, message: &impl Message) -> GrpcResponse {
        self.grpc_encoded(&message.encode_to_vec()).await
    }

    pub async fn grpc_encoded(self, message: &[u8]) -> GrpcResponse {
        let len = u32::try_from(message.len()).unwrap().to_be_bytes();
        self.grpc_body([&[0_u8][..], &len[..], message].concat().into()).await
    }

    pub async fn grpc_body(self, body: Body) -> GrpcResponse {
        let request = self.request.version(Version::HTTP_2).header("content-type", "application/grpc");
        let (head, body) = self.world.router.clone().oneshot(request.body(body).unwrap()).await.unwrap().into_parts();
        assert_eq!(head.status, 200);
        assert_eq!(head.headers["content-type"], "application/grpc");
        GrpcResponse { headers: head.headers, body, unread: Vec::new() }
    }
}

pub struct GrpcResponse {
    pub headers: HeaderMap,
    body: Body,
    unread: Vec<u8>,
}

impl GrpcResponse {
    /// The next encoded message, or the status that ends the call.
    pub async fn next(&mut self) -> Result<Vec<u8>, Status> {
        if let Some(status) = Status::from_header_map(&self.headers) {
            return Err(status);
        }
        loop {
            if let [0, a, b, c, d, rest @ ..] = &self.unread[..]
                && let Some(message) = rest.get(..u32::from_be_bytes([*a, *b, *c, *d]) as usize)
            {
                let message = message.to_vec();
                self.unread.drain(..5 + message.len());
                return Ok(message);
            }
            match self.body.frame().await.unwrap().unwrap().into_data() {
                Ok(bytes) => self.unread.extend_from_slice(&bytes),
                Err(frame) => return Err(Status::from_header_map(frame.trailers_ref().unwrap()).unwrap()),
            }
        }
    }

    pub async fn message<T: Message + Default>(&mut self) -> T {
        T::decode(&self.next().await.unwrap()[..]).unwrap()
    }

    /// Asserts that the call ends with this status code and error code.
    pub async fn expect_error(&mut self, code: tonic::Code, reason: &str) -> Status {
        let status = self.next().await.unwrap_err();
        assert_eq!((status.code(), error_code(&status).as_str()), (code, reason), "{}", status.message());
        status
    }
}

/// The JSON API's error code in a status.
pub fn error_code(status: &Status) -> String {
    status.get_details_error_info().map(|info| info.reason).unwrap_or_default()
}

/// Asserts that a protocol's type has each field of a schema of the JSON API, except exactly the `omitted` ones.
#[track_caller]
pub fn assert_has_api_fields(schema: &str, fields: &BTreeSet<String>, omitted: &[&str]) {
    static DOCUMENT: std::sync::LazyLock<Value> =
        std::sync::LazyLock::new(|| serde_json::from_str(&vestibule_gateway::openapi().unwrap()).unwrap());
    let properties = DOCUMENT["components"]["schemas"][schema]["properties"].as_object().expect(schema);
    let missing: BTreeSet<&str> =
        properties.keys().filter(|name| !fields.contains(*name)).map(String::as_str).collect();
    let omitted = BTreeSet::from_iter(omitted.iter().copied());
    assert_eq!(missing, omitted, "add each new field of {schema} to this protocol, or list it as omitted");
}

/// A presale with a concession and a promo code. Returns it with the token of a buyer and their hold of Stalls-A-1.
pub async fn presale(world: World) -> (Performance, String, Value) {
    let it = Performance::open(world).await;
    let student = json!({"name": "Student", "condition": "Student ID", "prices": {"Stalls": eur(2_000)}, "quota": 3});
    it.ok("POST ~/ticket-types", json!({"version": 0, "items": [student]})).await;
    it.ok("POST ~/promo-codes", json!({"code": "HALF", "percentOff": 50})).await;
    let general_sale = json!({
        "name": "General sale",
        "startsAt": "2026-12-01T09:00:00Z",
        "entry": {"admits": "confirmed"},
        "prices": {"Stalls": eur(6_000)},
    });
    it.ok("POST ~/phases", json!({"currentName": "Presale", "upcoming": [general_sale]})).await;
    let token = it.world.guest().await;
    let hold = it.world.ok(&token, &format!("POST /showtimes/{}/holds", it.sales[0]), seat(1)).await;
    (it, token, hold)
}
