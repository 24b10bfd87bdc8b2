//! Live streams that push queue and seat changes to clients.
//!
//! ```text
//!   leaders ─▶ queue status ─┐
//!                            ├─▶ one publisher per showtime ─▶ Broadcaster ─▶ the same bytes for all subscribers
//!   feed ─▶ cached seats ────┘
//! ```
//!
//! Streams carry the public data of `GET …/queue` and `GET …/seats` in the same format, with no users, holds or orders.
//! An authenticated subscriber counts as [present](crate::presence) while the stream is open.
//!
//! A stream does not count as an in-flight request and has no timeout. The number of streams and their buffers are
//! bounded: a queue subscriber gets only the newest status, and a seat subscriber that lags too far is disconnected.

pub(crate) mod queue;
pub(crate) mod seats;
