//! Follows one sink of one group.
//!
//! ```text
//!   log ─▶ reader ─▶ backlog ─▶ sending ─▶ courier       all within one `shift`, while it has the lease
//!                       │  ▲
//!                  park ▼  │ due
//!                     the group
//! ```
//!
//! `standby` takes the lease when there is something to do. So an idle group has no lease to renew, and stays quiescent.
//! `catch_up` makes up for events that were dropped before the sink had them.

mod backlog;
mod catch_up;
mod reader;
mod sending;
mod worker;
mod standby;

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
