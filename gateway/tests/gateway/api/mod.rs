//! Tests of the API as a whole, and of its other protocols.

mod api_conventions;
mod api_settings;
mod concurrent_patches;
mod grpc;
mod grpc_fields;
mod live;
mod openapi;
