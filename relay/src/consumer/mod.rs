//! The outbox consumer for one sink of one group.
//!
//! ```text
//!   log ─▶ reader ─▶ backlog ─▶ sending ─▶ deliverer     run by one `worker` while it holds the lease
//!                       │  ▲
//!                  park ▼  │ due
//!           the group's dead-letter queue
//! ```
//!
//! `standby` acquires the lease only when there is work, so an idle group has no lease to renew and stays quiescent.
//! `catch_up` compensates for events that left the log before the sink read them. `overflow` leaves a slow
//! receiver's events in the log when the dead-letter queue has no room for them.

mod active_relay;
mod backlog;
mod catch_up;
mod overflow;
mod reader;
mod redaction;
mod routing;
mod sending;
mod spans;
mod standby;
mod worker;

pub(crate) use standby::serve_sink;

use crate::context::Context;
use crate::deliverer::Deliverer;
use std::sync::Arc;
use vestibule_engine::GroupId;

/// One sink of one group.
#[derive(Clone)]
pub(crate) struct GroupSink {
    pub(crate) context: Arc<Context>,
    pub(crate) deliverer: Arc<dyn Deliverer>,
    pub(crate) group: GroupId,
}

impl GroupSink {
    fn sink(&self) -> String {
        self.deliverer.sink().to_owned()
    }
}
