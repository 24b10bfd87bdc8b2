//! A DNS resolver that checks the resolved addresses before any connection is made.

use hyper_util::client::legacy::connect::dns::Name;
use std::error::Error;
use std::net::{IpAddr, SocketAddr};
use std::pin::Pin;
use std::task::{Context, Poll};
use std::vec;

/// The host resolves to an address that is not allowed.
#[derive(Debug, thiserror::Error)]
#[error("host resolves to a non-public IP address")]
pub(crate) struct NonPublicHost;

/// Returns a host's addresses only if all of them are allowed. The connector does no lookup of its own, which prevents
/// DNS rebinding between the check and the connection.
#[derive(Clone)]
pub(crate) struct Resolver {
    pub(crate) is_allowed: fn(IpAddr) -> bool,
}

impl Resolver {
    /// Looks up a host. The addresses have no port.
    pub(crate) async fn resolve(self, host: &str) -> Result<vec::IntoIter<SocketAddr>, Box<dyn Error + Send + Sync>> {
        let found: Vec<SocketAddr> = tokio::net::lookup_host((host, 0)).await?.collect();
        if found.iter().all(|address| (self.is_allowed)(address.ip())) {
            Ok(found.into_iter())
        } else {
            Err(NonPublicHost.into())
        }
    }
}

impl tower::Service<Name> for Resolver {
    type Response = vec::IntoIter<SocketAddr>;
    type Error = Box<dyn Error + Send + Sync>;
    type Future = Pin<Box<dyn Future<Output = Result<Self::Response, Self::Error>> + Send>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Self::Error>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, name: Name) -> Self::Future {
        let resolver = self.clone();
        Box::pin(async move { resolver.resolve(name.as_str()).await })
    }
}
