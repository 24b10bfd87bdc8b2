//! The connection guard attached to each request.

use crate::common::metrics::GaugeGuard;
use std::sync::Arc;
use tokio::sync::OwnedSemaphorePermit;

/// Keeps an open connection counted, and its permit taken. Each request carries a clone, so that an upgraded connection
/// goes on counting.
#[derive(Clone)]
pub(crate) struct Connection {
    pub(crate) _taken: Arc<(GaugeGuard, OwnedSemaphorePermit)>,
}
