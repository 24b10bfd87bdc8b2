//! Where the current request to join a tour's queue comes from.
//!
//! Only the edge knows which proxies to believe, and only the queue service knows whether the tour has review on. The
//! origin is task-local, so that the pages and routes between them need not pass it on.

use std::net::IpAddr;

/// What the edge has verified about a request. It has no `Debug`, because no log may show the address.
#[derive(Clone, Default)]
pub(crate) struct Origin {
    /// The client's IP address, if the gateway knows its proxies.
    pub(crate) address: Option<IpAddr>,
    /// What a trusted proxy said about the request. It is never empty.
    pub(crate) label: Option<Box<[u8]>>,
}

tokio::task_local!(static ORIGIN: Origin);

/// Runs a request that comes from `origin`.
pub(crate) fn scope<F: Future>(origin: Origin, request: F) -> impl Future<Output = F::Output> {
    ORIGIN.scope(origin, request)
}

/// The origin of the current request. Nothing is known about it outside a [`scope`].
pub(crate) fn current() -> Origin {
    ORIGIN.try_with(Origin::clone).unwrap_or_default()
}
