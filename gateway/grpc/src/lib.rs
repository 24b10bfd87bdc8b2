//! Vestibule's gRPC API for partners: the package `vestibule.api.v1`, health checks and reflection.
//!
//! The gateway serves these [`routes`] on its HTTP port. `ticketing` turns each method into a call of the JSON API
//! through `vestibule-dispatch`, `messages` reads the response, and `status` maps the errors.

mod health;
mod messages;
mod status;
mod ticketing;

pub use status::render_problem;

use axum::Router;
use proto::ticketing_server::TicketingServer;
use tonic::service::Routes;
use tonic_health::pb::health_server::HealthServer;
use tonic_reflection::server::Builder;
use vestibule_dispatch::{Caller, Dispatcher};

/// The messages and the service of `proto/proto/vestibule/api/v1/`. They are private, so that the `.proto` file can grow.
#[allow(dead_code, unreachable_pub, clippy::all, reason = "generated; the .proto file is documented")]
mod proto {
    // `just proto` writes this file, and CI checks that it matches the `.proto` file.
    include!("generated/vestibule.api.v1.rs");
}

/// The encoded `FileDescriptorSet` of `vestibule.api.v1` and its imports.
pub const DESCRIPTORS: &[u8] = include_bytes!("generated/descriptors.binpb");

/// The gateway's limit for a body. tonic allocates the length that a message announces.
const MESSAGE_LEN_MAX: usize = 64 << 10;

/// The routes of all gRPC services, for `Gateway::with_protocol`.
pub fn routes(dispatcher: &Dispatcher) -> Router {
    let reflection = || {
        Builder::configure()
            .register_encoded_file_descriptor_set(DESCRIPTORS)
            .register_encoded_file_descriptor_set(tonic_health::pb::FILE_DESCRIPTOR_SET)
            // Without these, tools such as grpcurl cannot show an error's details.
            .register_encoded_file_descriptor_set(tonic_types::pb::FILE_DESCRIPTOR_SET)
    };
    let v1 = reflection().build_v1();
    let v1alpha = reflection().build_v1alpha();
    let api = || Api(dispatcher.clone());
    // Unlike `Routes::default`, an empty router has no fallback that would conflict with the gateway's.
    Routes::from(Router::new())
        .add_service(TicketingServer::new(api()).max_decoding_message_size(MESSAGE_LEN_MAX))
        .add_service(HealthServer::new(api()).max_decoding_message_size(MESSAGE_LEN_MAX))
        .add_service(v1.expect("the descriptors are generated").max_decoding_message_size(MESSAGE_LEN_MAX))
        .add_service(v1alpha.expect("the descriptors are generated").max_decoding_message_size(MESSAGE_LEN_MAX))
        .into_axum_router()
}

/// Implements the services.
struct Api(Dispatcher);

impl Api {
    /// Separates a request into its sender and its message.
    fn split<T>(&self, request: tonic::Request<T>) -> (Caller, T) {
        let (metadata, extensions, message) = request.into_parts();
        (self.0.caller(&metadata.into_headers(), &extensions), message)
    }
}
