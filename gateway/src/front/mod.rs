//! The front door: connections, what every request passes, and the [`Gateway`] that puts all floors together.
//!
//! `head`, `request_id`, `slots`, `limits`: what is checked of every request. `edge`: does so, and writes problems and
//! metrics. `at_once`: answers the status of a line. `router`: the faces behind the edge. `gateway`: the handle of the process. `connection`: accepts connections,
//! bounds what each may cost, and closes them without losing a response.

mod at_once;
mod connection;
mod edge;
mod gateway;
mod head;
mod limits;
mod people;
mod request_id;
mod router;
mod slots;

pub use connection::serve;
pub use gateway::{Gateway, GatewayError, OrganizerToken};
pub use people::OldKeys;
pub use router::{duties, rights};
