//! The HTTP client. Every request has a timeout and a response size limit.

use crate::address::Address;
use crate::connector::{Connector, root_cause};
use crate::network::{Network, parse_roots};
use crate::public_ip::is_public;
use crate::resolver::NonPublicHost;
use bytes::Bytes;
use http::{HeaderMap, Method, Request};
use http_body_util::{BodyExt, Full, LengthLimitError, Limited};
use hyper_rustls::{HttpsConnector, HttpsConnectorBuilder};
use hyper_util::client::legacy::Client;
use hyper_util::rt::{TokioExecutor, TokioTimer};
use rustls::{ClientConfig, RootCertStore};
use std::error::Error;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

/// The timeout for a whole request, from DNS lookup to the end of the response.
pub const REQUEST_TIMEOUT: Duration = Duration::from_secs(15);
/// The maximum response body size, in bytes.
pub const ANSWER_LEN_MAX: usize = 64 << 10;
/// The maximum number of idle connections per host.
const IDLE_MAX: usize = 8;

type Pool = Client<HttpsConnector<Connector>, Full<Bytes>>;

/// The outbound HTTP client. Clones share the connection pools.
#[derive(Clone)]
pub struct Outbound {
    /// A separate pool, so that an organiser's request never reuses a connection opened for an operator's URL.
    trusted: Pool,
    public: Pool,
    timeout: Duration,
}

/// An HTTP response of any status. Redirects are returned, not followed.
#[derive(Debug, Clone)]
pub struct Answer {
    /// The HTTP status.
    pub status: u16,
    /// The headers.
    pub headers: HeaderMap,
    /// The body. Never show it to the user who supplied the URL.
    pub body: Bytes,
}

/// Why a request failed. Except for [`NotPublic`](Self::NotPublic), the server may have received the request.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum OutboundError {
    /// The host in an organiser's URL resolves to a non-public IP address. Nothing was sent.
    #[error("the address is not on the public internet")]
    NotPublic,
    /// The connection could not be established or was lost.
    #[error("it cannot be reached: {0}")]
    Unreachable(String),
    /// The request exceeded its timeout, which is [`REQUEST_TIMEOUT`] by default.
    #[error("it did not answer in time")]
    TimedOut,
    /// The body is longer than the limit, which is [`ANSWER_LEN_MAX`] by default.
    #[error("it answered {status}, with a body that is too large")]
    TooLong {
        /// The HTTP status.
        status: u16,
    },
}

impl Outbound {
    /// Creates a client with the CAs and the proxy of the process's [`Network`].
    pub fn new() -> Self {
        Self::with_network(Network::current(), is_public)
    }

    /// Creates a client that trusts only the CA certificates in `pem`. Returns `None` if it has no valid certificate.
    pub fn with_ca(pem: &[u8]) -> Option<Self> {
        parse_roots(pem).map(|roots| Self::with_roots(roots, is_public))
    }

    /// Replaces [`REQUEST_TIMEOUT`], for large transfers.
    #[must_use]
    pub fn with_timeout(self, timeout: Duration) -> Self {
        Self { timeout, ..self }
    }

    fn with_roots(roots: RootCertStore, is_public: fn(IpAddr) -> bool) -> Self {
        Self::with_network(Network { roots: Arc::new(roots), ..Network::current() }, is_public)
    }

    fn with_network(Network { roots, proxy }: Network, is_public: fn(IpAddr) -> bool) -> Self {
        let tls = ClientConfig::builder_with_provider(Arc::new(rustls::crypto::aws_lc_rs::default_provider()))
            .with_safe_default_protocol_versions()
            .expect("aws-lc supports the default TLS versions")
            .with_root_certificates(roots)
            .with_no_client_auth();
        let pool = |is_allowed: Option<fn(IpAddr) -> bool>| {
            let plain = Connector { proxy: proxy.clone(), is_allowed };
            // `Address` has already validated the scheme.
            let connector = HttpsConnectorBuilder::new().with_tls_config(tls.clone()).https_or_http().enable_http1();
            let mut builder = Client::builder(TokioExecutor::new());
            builder
                .pool_timer(TokioTimer::new())
                .pool_max_idle_per_host(IDLE_MAX)
                .build(connector.wrap_connector(plain))
        };
        Self { trusted: pool(None), public: pool(Some(is_public)), timeout: REQUEST_TIMEOUT }
    }

    /// Sends a GET request.
    pub async fn get(&self, address: &Address) -> Result<Answer, OutboundError> {
        self.send(Method::GET, address, HeaderMap::new(), Bytes::new()).await
    }

    /// Sends a request and reads the response.
    pub async fn send(
        &self,
        method: Method,
        address: &Address,
        headers: HeaderMap,
        body: Bytes,
    ) -> Result<Answer, OutboundError> {
        self.send_with_limit(method, address, headers, body, ANSWER_LEN_MAX).await
    }

    /// Like [`send`](Self::send), but accepts a response body of up to `answer_len_max` bytes.
    pub async fn send_with_limit(
        &self,
        method: Method,
        address: &Address,
        headers: HeaderMap,
        body: Bytes,
        answer_len_max: usize,
    ) -> Result<Answer, OutboundError> {
        let mut request = Request::new(Full::new(body));
        *request.method_mut() = method;
        *request.uri_mut() = address.uri.clone();
        *request.headers_mut() = headers;
        let pool = if address.is_trusted { &self.trusted } else { &self.public };
        let call = async {
            let (head, body) = pool.request(request).await.map_err(|error| from_root_cause(&error))?.into_parts();
            let status = head.status.as_u16();
            match Limited::new(body, answer_len_max).collect().await {
                Ok(body) => Ok(Answer { status, headers: head.headers, body: body.to_bytes() }),
                Err(error) if error.is::<LengthLimitError>() => Err(OutboundError::TooLong { status }),
                Err(error) => Err(from_root_cause(&*error)),
            }
        };
        tokio::time::timeout(self.timeout, call).await.unwrap_or(Err(OutboundError::TimedOut))
    }
}

impl Default for Outbound {
    fn default() -> Self {
        Self::new()
    }
}

fn from_root_cause(error: &(dyn Error + 'static)) -> OutboundError {
    let error = root_cause(error);
    if error.is::<NonPublicHost>() { OutboundError::NotPublic } else { OutboundError::Unreachable(error.to_string()) }
}

#[cfg(test)]
mod tests;
