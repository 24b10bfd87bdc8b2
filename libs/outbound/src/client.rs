//! The calls: each has a deadline, and a bound on what it reads.

use crate::address::Address;
use crate::public_ip::is_public;
use crate::resolver::{NonPublicHost, Resolver};
use bytes::Bytes;
use http::{HeaderMap, Method, Request};
use http_body_util::{BodyExt, Full, LengthLimitError, Limited};
use hyper_rustls::{HttpsConnector, HttpsConnectorBuilder};
use hyper_util::client::legacy::Client;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::{TokioExecutor, TokioTimer};
use rustls::{ClientConfig, RootCertStore};
use std::error::Error;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

/// How long a call may take, from looking up the name to the end of the answer.
pub const REQUEST_TIMEOUT: Duration = Duration::from_secs(15);
/// The longest body of an answer, in bytes.
pub const ANSWER_LEN_MAX: usize = 64 << 10;
/// The most connections that stay open to one host between calls.
const IDLE_MAX: usize = 8;

type Pool = Client<HttpsConnector<HttpConnector<Resolver>>, Full<Bytes>>;

/// Makes calls to the outside. Clones share the connections.
#[derive(Clone)]
pub struct Outbound {
    /// Apart from the others, so that an organiser never gets a connection that was opened for an operator.
    trusted: Pool,
    public: Pool,
}

/// What came back, whatever its status. A redirect is an answer too.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Answer {
    /// The HTTP status.
    pub status: u16,
    /// The headers.
    pub headers: HeaderMap,
    /// The body. Never show it to whoever named the address.
    pub body: Bytes,
}

/// Why a call has no answer. Unless it is [`NotPublic`](Self::NotPublic), the other side may have got the request.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum OutboundError {
    /// The name in an organiser's address stands for a machine that is not public. Nothing was sent.
    #[error("it does not lead to the public internet")]
    NotPublic,
    /// There is no connection, or it broke.
    #[error("it cannot be reached: {0}")]
    Unreachable(String),
    /// [`PATIENCE`] is over.
    #[error("it did not answer in time")]
    TimedOut,
    /// The body is longer than [`ANSWER_LEN_MAX`].
    #[error("it answered {status}, with more than {ANSWER_LEN_MAX} bytes")]
    TooLong {
        /// The HTTP status.
        status: u16,
    },
}

impl Outbound {
    /// A client that trusts the authorities that browsers trust. They are built in: a machine may have none.
    pub fn new() -> Self {
        Self::with_roots(RootCertStore { roots: webpki_roots::TLS_SERVER_ROOTS.to_vec() }, is_public)
    }

    fn with_roots(roots: RootCertStore, is_public: fn(IpAddr) -> bool) -> Self {
        let tls = ClientConfig::builder_with_provider(Arc::new(rustls::crypto::aws_lc_rs::default_provider()))
            .with_safe_default_protocol_versions()
            .expect("aws-lc speaks the usual versions of TLS")
            .with_root_certificates(roots)
            .with_no_client_auth();
        let pool = |is_allowed| {
            let mut plain = HttpConnector::new_with_resolver(Resolver { is_allowed });
            plain.enforce_http(false);
            // An `Address` has the scheme that it may have.
            let connector = HttpsConnectorBuilder::new().with_tls_config(tls.clone()).https_or_http().enable_http1();
            let mut builder = Client::builder(TokioExecutor::new());
            builder
                .pool_timer(TokioTimer::new())
                .pool_max_idle_per_host(IDLE_MAX)
                .build(connector.wrap_connector(plain))
        };
        Self { trusted: pool(|_| true), public: pool(is_public) }
    }

    /// Fetches what is at an address.
    pub async fn get(&self, address: &Address) -> Result<Answer, OutboundError> {
        self.send(Method::GET, address, HeaderMap::new(), Bytes::new()).await
    }

    /// Sends a request, and reads its answer.
    pub async fn send(
        &self,
        method: Method,
        address: &Address,
        headers: HeaderMap,
        body: Bytes,
    ) -> Result<Answer, OutboundError> {
        let mut request = Request::new(Full::new(body));
        (*request.method_mut(), *request.uri_mut(), *request.headers_mut()) = (method, address.uri.clone(), headers);
        let pool = if address.is_trusted { &self.trusted } else { &self.public };
        let call = async {
            let (head, body) = pool.request(request).await.map_err(|error| from_root_cause(&error))?.into_parts();
            let status = head.status.as_u16();
            match Limited::new(body, ANSWER_LEN_MAX).collect().await {
                Ok(body) => Ok(Answer { status, headers: head.headers, body: body.to_bytes() }),
                Err(error) if error.is::<LengthLimitError>() => Err(OutboundError::TooLong { status }),
                Err(error) => Err(from_root_cause(&*error)),
            }
        };
        tokio::time::timeout(REQUEST_TIMEOUT, call).await.unwrap_or(Err(OutboundError::TimedOut))
    }
}

impl Default for Outbound {
    fn default() -> Self {
        Self::new()
    }
}

/// The deepest cause says the most: the others only name the step that failed.
fn from_root_cause(mut error: &(dyn Error + 'static)) -> OutboundError {
    while let Some(cause) = error.source() {
        error = cause;
    }
    if error.is::<NonPublicHost>() { OutboundError::NotPublic } else { OutboundError::Unreachable(error.to_string()) }
}

#[cfg(test)]
mod tests;
