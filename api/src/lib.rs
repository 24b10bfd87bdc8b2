//! Vestibule's public API contract: JSON requests, responses and events.
//!
//! All external output uses these types, so a field has the same name in responses, events and the OpenAPI document.
//! This crate does no I/O and does not depend on a cluster.
//!
//! The stability guarantee covers the JSON: fields, codes and events may be added but are never renamed. The Rust types
//! follow the JSON and gain fields with it. API clients should use `vestibule-client`, whose types are stable.
//!
//! In reading order:
//!
//! - Values: [`time`], [`money`], [`hex`], [`since`], [`words`] (state names), [`ids`] in paths, [`media`] types.
//! - [`code`]: error codes. [`problem`]: the error body.
//! - [`bodies`]: requests and responses. [`pace`]: polling intervals.
//! - [`events`]: events for feeds, webhooks and brokers.
//! - [`rights`]: route permissions. [`openapi`]: the OpenAPI document.

pub mod bodies;
pub mod code;
pub mod events;
pub mod hex;
pub mod ids;
pub mod media;
pub mod money;
pub mod openapi;
pub mod pace;
pub mod pass_id;
pub mod problem;
pub mod rights;
mod serde_helpers;
pub mod since;
pub mod time;
pub mod words;

pub use code::Code;
