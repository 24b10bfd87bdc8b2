//! The one client for HTTPS that leaves the house: to drand, and to whoever else is called.
//!
//! What may be called depends on who has named the [`Address`]:
//!
//! | Named by | Scheme | Machines |
//! |---|---|---|
//! | an operator | `https`, or `http` on this machine | any |
//! | an organiser | `https` | only those of the public internet |
//!
//! An organiser is a customer of the operator, and must not reach the operator's own network through us. So the name in their
//! address is looked up once, all that it stands for must be public, and the connection goes to what was checked.
//!
//! For both: no redirect is followed, a call has 15 seconds, and an answer 64 KiB.
//!
//! `public`: which machines are public. `address`: who may name what. `resolver`: looks up names. `client`: the calls.

mod address;
mod compat;
mod client;
mod public_ip;
mod resolver;

pub use address::{Address, BadAddress};
pub use client::{ANSWER_LEN_MAX, Answer, Outbound, OutboundError, REQUEST_TIMEOUT};

#[doc(hidden)]
pub use crate::compat::root::*;
