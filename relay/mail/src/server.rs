//! TCP and TLS connections to a mail server.

use crate::settings::{MailError, Security};
use lettre::transport::smtp::client::{AsyncTokioStream, Certificate, CertificateStore, TlsParameters};
use std::io;
use std::net::{IpAddr, SocketAddr};
use std::path::Path;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, ServerName};
use tokio_rustls::rustls::{ClientConfig, RootCertStore, crypto};

/// A server's address and trusted CAs. The caller applies timeouts.
pub(crate) struct Server {
    host: String,
    port: u16,
    pub(crate) security: Security,
    name: ServerName<'static>,
    /// The operator's CAs. If empty, the public root CAs are trusted.
    ca_certs: Vec<CertificateDer<'static>>,
    connector: TlsConnector,
}

/// A TLS stream adapted for lettre.
#[derive(Debug)]
pub(crate) struct TlsConnection(TlsStream<TcpStream>);

impl Server {
    pub(crate) fn new(
        host: &str,
        port: u16,
        security: Security,
        ca_file: Option<&Path>,
        has_password: bool,
    ) -> Result<Self, MailError> {
        let name = ServerName::try_from(host.to_owned())
            .map_err(|_| MailError::setting("host", "must be a name or an IP address, without a scheme or a port"))?;
        if port == 0 {
            return Err(MailError::setting("port", "must not be 0"));
        }
        if security == Security::None && has_password && !is_loopback(host) {
            let problem = "must be \"tls\" or \"starttls\" when a password goes to another machine";
            return Err(MailError::setting("security", problem));
        }

        let ca_certs = ca_file.map(read_ca_certs).transpose()?.unwrap_or_default();
        let mut roots = RootCertStore::empty();
        if ca_certs.is_empty() {
            roots.extend(webpki_roots::TLS_SERVER_ROOTS.iter().cloned());
        }
        for ca_cert in &ca_certs {
            roots.add(ca_cert.clone()).map_err(invalid_ca_file)?;
        }
        let config = ClientConfig::builder_with_provider(Arc::new(crypto::aws_lc_rs::default_provider()))
            .with_safe_default_protocol_versions()
            .map_err(|error| MailError::setting("security", format!("is not supported: {error}")))?
            .with_root_certificates(roots)
            .with_no_client_auth();
        Ok(Self { host: host.to_owned(), port, security, name, ca_certs, connector: Arc::new(config).into() })
    }

    pub(crate) async fn connect(&self) -> io::Result<TcpStream> {
        let stream = TcpStream::connect((self.host.as_str(), self.port)).await?;
        // The dot that ends a message is a separate write, which Nagle's algorithm would delay by 40 ms.
        stream.set_nodelay(true)?;
        Ok(stream)
    }

    pub(crate) async fn tls_handshake(&self, stream: TcpStream) -> io::Result<TlsConnection> {
        self.connector.connect(self.name.clone(), stream).await.map(TlsConnection)
    }

    /// Returns the TLS configuration for lettre, which performs the STARTTLS handshake itself.
    pub(crate) fn tls_parameters(&self) -> Result<TlsParameters, MailError> {
        let store = if self.ca_certs.is_empty() { CertificateStore::WebpkiRoots } else { CertificateStore::None };
        let mut builder = TlsParameters::builder(self.host.clone()).certificate_store(store);
        for ca_cert in &self.ca_certs {
            builder = builder.add_root_certificate(Certificate::from_der(ca_cert.to_vec()).map_err(invalid_ca_file)?);
        }
        builder.build_rustls().map_err(invalid_ca_file)
    }
}

impl AsyncTokioStream for TlsConnection {
    fn peer_addr(&self) -> io::Result<SocketAddr> {
        self.0.get_ref().0.peer_addr()
    }
}

impl AsyncRead for TlsConnection {
    fn poll_read(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buffer: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_read(cx, buffer)
    }
}

impl AsyncWrite for TlsConnection {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.0).poll_write(cx, bytes)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_shutdown(cx)
    }
}

fn is_loopback(host: &str) -> bool {
    host.eq_ignore_ascii_case("localhost") || host.parse::<IpAddr>().is_ok_and(|address| address.is_loopback())
}

fn read_ca_certs(path: &Path) -> Result<Vec<CertificateDer<'static>>, MailError> {
    let found: Vec<_> = CertificateDer::pem_file_iter(path).and_then(Iterator::collect).map_err(invalid_ca_file)?;
    if found.is_empty() { Err(invalid_ca_file("it holds no certificate")) } else { Ok(found) }
}

fn invalid_ca_file(error: impl std::fmt::Display) -> MailError {
    MailError::setting("ca_file", format!("cannot be used: {error}"))
}
