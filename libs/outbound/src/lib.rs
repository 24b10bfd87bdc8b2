//! The shared client for outbound HTTPS (drand and all other external services), with SSRF protection.
//!
//! The rules depend on who supplied the [`Address`]:
//!
//! | Supplied by | Scheme | Hosts |
//! |---|---|---|
//! | an operator | `https`, or `http` on loopback | any |
//! | an organiser | `https` | public internet only |
//!
//! An organiser is the operator's customer and must not reach the operator's private network. The host in an
//! organiser's URL is therefore resolved once, every resulting IP address must be public, and the connection uses
//! exactly those addresses.
//!
//! Redirects are never followed. By default, requests time out after 15 seconds, and responses are limited to 64 KiB.
//!
//! A process's private CAs and HTTPS proxy are its [`Network`], which all clients share.
//!
//! Modules: `public_ip` classifies IP addresses, `address` validates URLs, `resolver` does DNS lookups, `proxy` parses
//! the proxy settings, `connector` opens connections, `network` reads the environment, and `client` sends requests.

mod address;
mod client;
mod connector;
mod network;
mod proxy;
mod public_ip;
mod resolver;

pub use address::{Address, BadAddress};
pub use client::{ANSWER_LEN_MAX, Answer, Outbound, OutboundError, REQUEST_TIMEOUT};
pub use connector::Connector;
pub use network::{Network, NetworkError};
