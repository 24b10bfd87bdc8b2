//! The simulated network: runs the node's real transport over turmoil's sockets.

use crate::clock::SimClock;
use crate::kind::Kind;
use crate::stalls::{Addresses, ByteCounts, Side};
use crate::tally::Tally;
use crate::trace::Trace;
use futures::Stream;
use hyper_util::rt::TokioIo;
use std::io;
use std::net::Ipv4Addr;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::task::{Context, Poll};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tonic::transport::server::Connected;
use tonic::transport::{Channel, Uri};
use turmoil::net::{TcpListener, TcpStream};
use vestibule_cluster::seams::CertificateExpiry;
use vestibule_engine::Timestamp;
use vestibule_raft::seams::{Clock, Connector, endpoint};

/// A connection on the simulated network. All bytes read from it are added to the trace's digest.
pub struct Connection {
    stream: TcpStream,
    trace: Trace,
    counts: Arc<ByteCounts>,
    /// Set for a connection to a node.
    addresses: Option<Addresses>,
}

impl Connection {
    /// A connection over this stream.
    pub(crate) fn new(stream: TcpStream, trace: Trace) -> Self {
        Self { stream, trace, counts: Arc::default(), addresses: None }
    }

    /// One end of a connection to a node. These connections are watched for stalls.
    fn to_node(stream: TcpStream, trace: Trace, side: Side) -> io::Result<Self> {
        let local = stream.local_addr()?;
        let peer = stream.peer_addr()?;
        let addresses = if side == Side::Client { (local, peer) } else { (peer, local) };
        let counts = trace.stalls.register(addresses, side);
        Ok(Self { stream, trace, counts, addresses: Some(addresses) })
    }

    fn is_blocked(&self) -> bool {
        self.addresses.is_some_and(|addresses| self.trace.stalls.is_blocked(addresses))
    }
}

impl AsyncRead for Connection {
    fn poll_read(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        if self.is_blocked() {
            // Nothing wakes the reader, because a block never ends.
            return Poll::Pending;
        }
        let before = buf.filled().len();
        let polled = Pin::new(&mut self.stream).poll_read(cx, buf);
        self.trace.record_network_bytes(&buf.filled()[before..]);
        self.counts.read.fetch_add((buf.filled().len() - before) as u64, Ordering::Relaxed);
        polled
    }
}

impl AsyncWrite for Connection {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        let polled = Pin::new(&mut self.stream).poll_write(cx, bytes);
        if let Poll::Ready(Ok(written)) = polled {
            self.counts.written.fetch_add(written as u64, Ordering::Relaxed);
        }
        polled
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}

impl Connected for Connection {
    type ConnectInfo = ();

    fn connect_info(&self) {}
}

/// A node's certificate, modelled only by its expiry time. After expiry, new connections to or from the node fail and
/// existing ones stay open, as with TLS. Clones share state.
#[derive(Clone)]
pub struct Certificate {
    clock: SimClock,
    until: Arc<AtomicU64>,
    has_refused: Arc<AtomicBool>,
    tally: Tally,
}

impl Certificate {
    /// Creates a certificate with no expiry, checked against this clock.
    pub fn new(clock: SimClock, tally: Tally) -> Self {
        Self { clock, until: Arc::new(AtomicU64::new(u64::MAX)), has_refused: Arc::default(), tally }
    }

    /// Sets the expiry time. `None` renews the certificate.
    pub(crate) fn set_end(&self, until: Option<Timestamp>) {
        self.until.store(until.map_or(u64::MAX, |until| until.0), Ordering::SeqCst);
        self.has_refused.store(false, Ordering::SeqCst);
    }

    fn end(&self) -> Timestamp {
        Timestamp(self.until.load(Ordering::SeqCst))
    }

    /// The result of a handshake.
    fn check(&self) -> io::Result<()> {
        if self.clock.now() < self.end() {
            return Ok(());
        }
        if !self.has_refused.swap(true, Ordering::SeqCst) {
            self.tally.happened(Kind::ExpiredCertificate);
        }
        Err(io::Error::new(io::ErrorKind::PermissionDenied, "the certificate has expired"))
    }
}

/// Accepts connections on a port of this host, using this certificate.
pub async fn listen(
    port: u16,
    trace: Trace,
    certificate: Certificate,
) -> io::Result<impl Stream<Item = io::Result<Connection>> + Send> {
    let listener = TcpListener::bind((Ipv4Addr::UNSPECIFIED, port)).await?;
    Ok(futures::stream::unfold((listener, trace, certificate), |(listener, trace, certificate)| async move {
        let accepted = loop {
            match listener.accept().await {
                // The handshake has failed: drop the connection.
                Ok(_) if certificate.check().is_err() => {}
                accepted => {
                    break accepted.and_then(|(stream, _)| Connection::to_node(stream, trace.clone(), Side::Server));
                }
            }
        };
        Some((accepted, (listener, trace, certificate)))
    }))
}

/// Makes connections on the simulated network.
#[derive(Clone)]
pub struct SimConnector {
    trace: Trace,
    certificate: Option<Certificate>,
}

impl SimConnector {
    /// Creates a connector whose received bytes are added to this trace.
    pub fn new(trace: Trace) -> Self {
        Self { trace, certificate: None }
    }

    /// Sets the certificate that the connector presents.
    pub fn showing(self, certificate: Certificate) -> Self {
        Self { certificate: Some(certificate), ..self }
    }
}

impl Connector for SimConnector {
    fn channel(&self, address: &str) -> io::Result<Channel> {
        let Self { trace, certificate } = self.clone();
        let connect = move |uri: Uri| {
            let trace = trace.clone();
            let certificate = certificate.clone();
            async move {
                let host = uri.host().unwrap_or_default().to_owned();
                let stream = TcpStream::connect((host, uri.port_u16().unwrap_or_default())).await?;
                certificate.as_ref().map_or(Ok(()), Certificate::check)?;
                let connection = Connection::to_node(stream, trace, Side::Client)?;
                if connection.is_blocked() {
                    std::future::pending::<()>().await;
                }
                io::Result::Ok(TokioIo::new(connection))
            }
        };
        Ok(endpoint("http", address)?.connect_with_connector_lazy(tower::service_fn(connect)))
    }

    fn terms(&self) -> Option<CertificateExpiry> {
        Some(CertificateExpiry { own: self.certificate.as_ref()?.end(), authority: Timestamp(u64::MAX) })
    }
}
