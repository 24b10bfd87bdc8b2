//! Vestibule's public API contract: endpoints, JSON bodies, problem codes and events.
//!
//! The gateway, the OpenAPI document and `vestibule-client` all use these declarations. This crate does no I/O. Fields,
//! codes and events may be added to the JSON, but are never renamed. The Rust types gain fields with it.
//!
//! In reading order:
//!
//! - Values: [`ids`], [`token`], [`time`], [`money`], [`hex`], [`words`] (state names) and [`media`] types.
//! - [`code`]: error codes. [`problem`]: the error body. [`rights`]: who may call what.
//! - [`bodies`]: requests and responses. A request rejects unknown fields and values, and a response tolerates them.
//! - [`endpoints`]: every operation, as an [`endpoint::Endpoint`]. [`openapi`]: the document that describes them.
//!
//! The client turns off the feature `engine`. It adds `convert`, which builds bodies from the engine's views, the `events` of
//! feeds, webhooks and brokers, their cursor `since`, `pass_id`, and the polling intervals of `pace`.

pub mod bodies;
pub mod code;
pub mod endpoint;
pub mod endpoints;
pub mod event_types;
pub mod hex;
pub mod ids;
pub mod media;
pub mod money;
pub mod openapi;
pub mod problem;
pub mod rights;
mod schemas;
mod serde_helpers;
pub mod time;
pub mod token;
pub mod words;

#[cfg(feature = "engine")]
pub mod convert;
#[cfg(feature = "engine")]
pub mod events;
#[cfg(feature = "engine")]
pub mod pace;
#[cfg(feature = "engine")]
pub mod pass_id;
#[cfg(feature = "engine")]
pub mod since;

pub use code::Code;
