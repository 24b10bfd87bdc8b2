//! Broker addresses and TLS configuration.

use crate::error::BrokerError;
use crate::settings::BrokerCredentials;
use std::fmt;
use std::net::Ipv6Addr;
use std::path::Path;
use std::sync::Arc;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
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

/// Builds a TLS configuration that trusts the CAs in `ca_file`, or else the public root CAs, and presents the client
/// certificate if there is one.
pub(crate) fn tls(is_on: bool, ca_file: Option<&Path>, credentials: &BrokerCredentials) -> Result<Tls, BrokerError> {
    let identity = match (&credentials.cert_file, &credentials.key_file) {
        (None, None) => None,
        (Some(_), Some(_)) if !is_on => {
            return Err(BrokerError::bad("cert_file", "is given, but the connection is without TLS"));
        }
        (Some(cert_file), Some(key_file)) => Some((read_certificates("cert_file", cert_file)?, read_key(key_file)?)),
        _ => return Err(BrokerError::bad("cert_file", "and `key_file` must be set together")),
    };
    let roots = match (is_on, ca_file) {
        (false, None) => return Ok(None),
        (false, Some(_)) => return Err(BrokerError::bad("ca_file", "is given, but the connection is without TLS")),
        (true, None) => RootCertStore { roots: webpki_roots::TLS_SERVER_ROOTS.to_vec() },
        (true, Some(path)) => read_roots(path)?,
    };
    let config = ClientConfig::builder_with_provider(Arc::new(crypto::aws_lc_rs::default_provider()))
        .with_safe_default_protocol_versions()
        .map_err(|error| BrokerError::bad("tls", format!("is not possible: {error}")))?;
    let config = config.with_root_certificates(roots);
    let config = match identity {
        Some((chain, key)) => config
            .with_client_auth_cert(chain, key)
            .map_err(|error| BrokerError::bad("key_file", format!("does not fit `cert_file`: {error}")))?,
        None => config.with_no_client_auth(),
    };
    Ok(Some(Arc::new(config)))
}

/// Reads the file that the setting `key` names.
pub(crate) fn read_file(key: &'static str, path: &Path) -> Result<String, BrokerError> {
    let bytes = std::fs::read(path).map_err(|error| BrokerError::bad(key, format!("cannot be read: {error}")))?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

fn read_certificates(key: &'static str, path: &Path) -> Result<Vec<CertificateDer<'static>>, BrokerError> {
    let pem = read_file(key, path)?;
    let all: Vec<_> = CertificateDer::pem_slice_iter(pem.as_bytes()).map_while(Result::ok).collect();
    if all.is_empty() { Err(BrokerError::bad(key, "holds no certificate in PEM")) } else { Ok(all) }
}

fn read_key(path: &Path) -> Result<PrivateKeyDer<'static>, BrokerError> {
    PrivateKeyDer::from_pem_slice(read_file("key_file", path)?.as_bytes())
        .map_err(|_| BrokerError::bad("key_file", "holds no unencrypted private key in PEM"))
}

fn read_roots(path: &Path) -> Result<RootCertStore, BrokerError> {
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(read_certificates("ca_file", path)?);
    if roots.is_empty() { Err(BrokerError::bad("ca_file", "holds no certificate in PEM")) } else { Ok(roots) }
}
