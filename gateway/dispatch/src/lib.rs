//! In-process calls of the gateway's JSON API, on which the GraphQL and gRPC APIs are built.
//!
//! ```text
//!   GraphQL field, RPC ─▶ Caller::send(Call) ─▶ the gateway's router: middleware, route, service
//! ```
//!
//! A [`Caller`] forwards the credentials and the address of the outer request. Authorisation, rate limits, load
//! shedding, the audit log, idempotency and error codes are therefore those of the JSON API. This crate does not depend
//! on the gateway, so the protocols compile in parallel with it.

mod call;
mod caller;
mod error;
mod queue_stream;
mod seats;
mod showtime;

pub use call::Call;
pub use caller::{Caller, Dispatcher, StreamPermit};
pub use error::ApiError;
pub use seats::{AreaAvailability, SeatAvailability};
