//! Broker addresses and TLS configuration.

use crate::error::BrokerError;
use std::fmt;
use std::net::Ipv6Addr;
use std::path::Path;
use std::sync::Arc;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, ServerName};
use tokio_rustls::rustls::{ClientConfig, RootCertStore, crypto};

/// A host's name or address, and a port.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Endpoint {
    pub(crate) host: String,
    pub(crate) port: u16,
}

/// The TLS configuration, or `None` for a plaintext connection.
pub(crate) type Tls = Option<Arc<ClientConfig>>;

impl Endpoint {
    /// Reads `host`, `host:port` or `[::1]:port`.
    pub(crate) fn parse(text: &str, default_port: u16) -> Option<Self> {
        let (host, port) = match text.rsplit_once(':') {
            Some((host, port)) if !text.ends_with(']') => (host, port.parse().ok().filter(|&port| port != 0)?),
            _ => (text, default_port),
        };
        let host = match host.strip_prefix('[') {
            Some(rest) => rest.strip_suffix(']').filter(|address| address.parse::<Ipv6Addr>().is_ok())?,
            None => Some(host).filter(|host| !host.contains(':') && ServerName::try_from(*host).is_ok())?,
        };
        Some(Self { host: host.to_owned(), port })
    }

    /// Parses the `url` setting. `plain` and `secure` are the scheme and default port without and with TLS. Also
    /// returns whether the URL selects TLS.
    pub(crate) fn from_url(url: &str, plain: (&str, u16), secure: (&str, u16)) -> Result<(Self, bool), BrokerError> {
        if url.contains('@') {
            return Err(BrokerError::bad("url", "must not contain credentials: use the keys `user` and `password`"));
        }
        let read = |(scheme, port): (&str, u16)| {
            Self::parse(url.strip_prefix(scheme)?.strip_prefix("://")?.trim_end_matches('/'), port)
        };
        match (read(plain), read(secure)) {
            (Some(endpoint), _) => Ok((endpoint, false)),
            (_, Some(endpoint)) => Ok((endpoint, true)),
            _ => Err(BrokerError::bad("url", format!("must be {}://host:port or {}://host:port", plain.0, secure.0))),
        }
    }
}

impl fmt::Display for Endpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { host, port } = self;
        if host.contains(':') { write!(f, "[{host}]:{port}") } else { write!(f, "{host}:{port}") }
    }
}

/// Builds a TLS configuration that trusts the CAs in `ca_file`, or else the public root CAs.
pub(crate) fn tls(is_on: bool, ca_file: Option<&Path>) -> Result<Tls, BrokerError> {
    let roots = match (is_on, ca_file) {
        (false, None) => return Ok(None),
        (false, Some(_)) => return Err(BrokerError::bad("ca_file", "is given, but the connection is without TLS")),
        (true, None) => RootCertStore { roots: webpki_roots::TLS_SERVER_ROOTS.to_vec() },
        (true, Some(path)) => read_roots(path)?,
    };
    let config = ClientConfig::builder_with_provider(Arc::new(crypto::aws_lc_rs::default_provider()))
        .with_safe_default_protocol_versions()
        .map_err(|error| BrokerError::bad("tls", format!("is not possible: {error}")))?;
    Ok(Some(Arc::new(config.with_root_certificates(roots).with_no_client_auth())))
}

fn read_roots(path: &Path) -> Result<RootCertStore, BrokerError> {
    let pem = std::fs::read(path).map_err(|error| BrokerError::bad("ca_file", format!("cannot be read: {error}")))?;
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(CertificateDer::pem_slice_iter(&pem).map_while(Result::ok));
    if roots.is_empty() { Err(BrokerError::bad("ca_file", "holds no certificate in PEM")) } else { Ok(roots) }
}
