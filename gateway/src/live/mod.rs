//! Live streams: changes of a line and of seats, pushed as they happen.
//!
//! ```text
//!   leaders ─▶ status of the line ─┐
//!                                  ├─▶ one writer for each showtime ─▶ Room ─▶ the same bytes for all readers
//!   feed ─▶ seats in memory ───────┘
//! ```
//!
//! They send what `GET …/queue` and `GET …/seats` show to everybody, in the same format: no person, no hold, no order.
//! If the request shows who opens a stream, they count as [present](crate::presence) until it ends.
//! A stream does not count as a request under way, and may last for ever. The number of streams is bounded, and so are
//! the messages that wait for each: a client of the line gets only the newest status, and a client of the seats that
//! falls too far behind is disconnected.

pub(crate) mod queue;
pub(crate) mod seats;
