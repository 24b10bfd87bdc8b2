//! The client's IP address and rate limit, for the few handlers that need them.

use http::Method;
use std::net::IpAddr;
use std::sync::Arc;

/// A request extension on the routes of the guard and of the Queue-it adapter.
#[derive(Clone)]
pub(crate) struct Client {
    /// `None` unless the gateway knows its trusted proxies.
    pub(crate) address: Option<IpAddr>,
    limit: Arc<dyn Fn(&Method) -> bool + Send + Sync>,
}

impl Client {
    pub(crate) fn new(address: Option<IpAddr>, limit: impl Fn(&Method) -> bool + Send + Sync + 'static) -> Self {
        Self { address, limit: Arc::new(limit) }
    }

    /// Charges the address for one request with this method. Returns `false` if its quota is exhausted.
    pub(crate) fn charge(&self, method: &Method) -> bool {
        (self.limit)(method)
    }
}
