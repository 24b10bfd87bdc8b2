//! TLS connections in both directions. Each uses the certificates that are current when it is made.

use super::expiry_log::expired_at;
use super::identity::Tls;
use crate::ids::NodeId;
use crate::seams::CertificateExpiry;
use crate::seams::{CONNECT_TIMEOUT, Connector, endpoint};
use crate::tls::{NODE, named_node, node_name};
use futures::{Stream, StreamExt};
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::TokioIo;
use rustls_pki_types::ServerName;
use std::io;
use std::sync::Arc;
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_rustls::rustls::Error;
use tokio_rustls::{TlsAcceptor, client, server};
use tonic::transport::{Channel, Uri};
use tower::ServiceExt;

/// How long a handshake may take.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(2);
/// The maximum number of handshakes at the same time. Further callers wait.
const HANDSHAKES_MAX: usize = 1_024;

/// Accepts the connections of `incoming` whose client certificate is signed by the CA, and drops the others.
pub fn accept<I, S>(tls: Tls, incoming: I) -> impl Stream<Item = io::Result<server::TlsStream<S>>> + Send
where
    I: Stream<Item = io::Result<S>> + Send + 'static,
    S: AsyncRead + AsyncWrite + Unpin + Send + 'static,
{
    let handshakes = incoming.map(move |arrived| {
        let tls = tls.clone();
        async move {
            let stream = match arrived {
                Ok(stream) => stream,
                Err(error) => return Some(Err(error)),
            };
            let acceptor = TlsAcceptor::from(tls.current().server.clone());
            match timeout(HANDSHAKE_TIMEOUT, acceptor.accept(stream)).await {
                Ok(Ok(stream)) => Some(Ok(stream)),
                Ok(Err(error)) => {
                    tracing::debug!(%error, "incoming TLS handshake failed");
                    None
                }
                Err(_) => None,
            }
        }
    });
    handshakes.buffer_unordered(HANDSHAKES_MAX).filter_map(std::future::ready)
}

/// Opens TLS connections to nodes and verifies their identity.
#[derive(Debug, Clone)]
pub struct TlsConnector(pub Tls);

impl TlsConnector {
    fn connect(&self, address: &str, name: &str) -> io::Result<Channel> {
        let tls = self.0.clone();
        let address = Arc::<str>::from(address);
        let name = Arc::<str>::from(name);
        // With its own TLS, tonic would keep the certificates that were current when the channel was made.
        let endpoint = endpoint("http", &address)?
            .origin(format!("https://{address}").parse().map_err(io::Error::other)?)
            .connect_timeout(CONNECT_TIMEOUT + HANDSHAKE_TIMEOUT);
        let connect = move |uri: Uri| {
            let tls = tls.clone();
            let address = address.clone();
            let name = name.clone();
            async move { Ok::<_, io::Error>(TokioIo::new(connect_tls(&tls, uri, &address, &name).await?)) }
        };
        Ok(endpoint.connect_with_connector_lazy(tower::service_fn(connect)))
    }
}

/// Connects to `uri`, whose certificate must be valid for `name`.
async fn connect_tls(tls: &Tls, uri: Uri, address: &str, name: &str) -> io::Result<client::TlsStream<TcpStream>> {
    let mut connector = HttpConnector::new();
    connector.set_nodelay(true);
    connector.set_connect_timeout(Some(CONNECT_TIMEOUT));
    let stream = connector.oneshot(uri).await.map_err(io::Error::other)?.into_inner();
    let server = ServerName::try_from(name.to_owned()).map_err(io::Error::other)?;
    let connector = tokio_rustls::TlsConnector::from(tls.current().client.clone());
    let handshake = timeout(HANDSHAKE_TIMEOUT, connector.connect(server, stream)).await;
    let handshake = handshake.map_err(|_| io::Error::new(io::ErrorKind::TimedOut, "the handshake took too long"))?;
    handshake.map_err(|error| {
        let cause = error.get_ref().and_then(|cause| cause.downcast_ref::<Error>());
        if cause.and_then(expired_at).is_none() {
            return error;
        }
        if tls.log_throttle.is_due(address) {
            tracing::error!(
                event = "node_certificate_expired",
                address,
                name,
                "cannot connect to a node: its certificate has expired"
            );
        }
        io::Error::new(error.kind(), format!("the certificate of {name} at {address} has expired"))
    })
}

impl Connector for TlsConnector {
    fn channel(&self, address: &str) -> io::Result<Channel> {
        self.connect(address, NODE)
    }

    fn channel_to_node(&self, node: NodeId, address: &str) -> io::Result<Channel> {
        self.connect(address, &node_name(node))
    }

    fn channel_to_named_node(&self, name: &str, address: &str) -> io::Result<Channel> {
        self.connect(address, &named_node(name))
    }

    fn terms(&self) -> Option<CertificateExpiry> {
        Some(self.0.terms())
    }
}
