//! The public contract of Vestibule: what programs send and get, as JSON.
//!
//! Whoever speaks to the outside writes it with these types, so that a fact has one name everywhere: in the answer to a
//! call, in an event, in the OpenAPI document. Nothing here waits, or knows a socket or a cluster.
//!
//! The JSON is what is promised: members, codes and events are added, and never renamed. The Rust types follow it, and gain
//! fields when it does. Programs that call a gateway use `vestibule-client`, whose types stay as they are.
//!
//! In reading order:
//!
//! - Values: [`time`], [`money`], [`hex`], [`since`], [`words`] for the names of states, [`ids`] in paths, [`media`] types.
//! - [`code`]: why a request failed. [`problem`]: the body that says so.
//! - [`bodies`]: requests and responses. [`pace`]: how soon they tell clients to ask again.
//! - [`events`]: what happened, for feeds, webhooks and brokers.
//! - [`rights`]: who may ask. [`openapi`]: the document that describes it all.

pub mod bodies;
mod compat;
pub mod code;
pub mod events;
pub mod hex;
pub mod ids;
pub mod media;
mod serde_helpers;
pub mod money;
pub mod openapi;
pub mod pace;
pub mod problem;
pub mod rights;
pub mod since;
pub mod time;
pub mod words;

pub use code::Code;
