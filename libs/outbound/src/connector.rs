//! Opens TCP connections, directly or through the proxy.

use crate::proxy::{Proxy, without_brackets};
use crate::resolver::Resolver;
use http::Uri;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::client::legacy::connect::proxy::Tunnel;
use hyper_util::rt::TokioIo;
use std::error::Error;
use std::net::{IpAddr, SocketAddr};
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use tokio::net::TcpStream;
use tower::{Service, ServiceExt};

type BoxError = Box<dyn Error + Send + Sync>;
type Stream = TokioIo<TcpStream>;

/// Connects to a URL's host, through the proxy if it applies. The caller adds TLS and a timeout.
#[derive(Clone)]
pub struct Connector {
    pub(crate) proxy: Option<Arc<Proxy>>,
    /// The check of the host's addresses, or `None` for an operator's URLs.
    pub(crate) is_allowed: Option<fn(IpAddr) -> bool>,
}

impl Connector {
    async fn connect(self, target: Uri) -> Result<Stream, BoxError> {
        let Some(proxy) = self.proxy.filter(|proxy| proxy.applies_to(&target)) else {
            let is_allowed = self.is_allowed.unwrap_or(|_| true);
            let mut direct = HttpConnector::new_with_resolver(Resolver { is_allowed });
            direct.enforce_http(false);
            return Ok(direct.oneshot(target).await?);
        };
        let Some(is_allowed) = self.is_allowed else { return tunnel(&proxy, target).await };
        // The proxy gets the checked address. Given the name, it might resolve it to a private one.
        let host = without_brackets(target.host().unwrap_or_default());
        let mut failure = BoxError::from("the host has no address");
        for found in (Resolver { is_allowed }).resolve(host).await? {
            let address = SocketAddr::new(found.ip(), target.port_u16().unwrap_or(443));
            let pinned: Uri = format!("https://{address}").parse()?;
            match tunnel(&proxy, pinned).await {
                Ok(stream) => return Ok(stream),
                Err(error) => failure = error,
            }
        }
        Err(failure)
    }
}

async fn tunnel(proxy: &Proxy, target: Uri) -> Result<Stream, BoxError> {
    let mut tunnel = Tunnel::new(proxy.uri.clone(), HttpConnector::new());
    if let Some(authorization) = &proxy.authorization {
        tunnel = tunnel.with_auth(authorization.clone());
    }
    // Organisers see this error, so it does not say where the proxy is.
    tunnel.oneshot(target).await.map_err(|error| format!("the HTTPS proxy failed: {}", root_cause(&error)).into())
}

/// Returns the innermost error, because the outer ones only name the step that failed.
pub(crate) fn root_cause<'a>(mut error: &'a (dyn Error + 'static)) -> &'a (dyn Error + 'static) {
    while let Some(cause) = error.source() {
        error = cause;
    }
    error
}

impl Service<Uri> for Connector {
    type Response = Stream;
    type Error = BoxError;
    type Future = Pin<Box<dyn Future<Output = Result<Stream, BoxError>> + Send>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), BoxError>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, target: Uri) -> Self::Future {
        Box::pin(self.clone().connect(target))
    }
}
