//! The commands and timers of a showtime's queue. The data structure is in [`queue`](super::queue).

mod await_opening;
mod claim_admission;
pub(crate) mod closing;
mod extend_session;
mod join_queue;
pub(crate) mod leave_queue;
pub(crate) mod lottery;
mod queue_state;
mod record_beacon;
pub(crate) mod report_presence;
mod set_queue_message;
