//! The CAs and the proxy of a process, from the variables that other programs read too.

use crate::connector::Connector;
use crate::proxy::Proxy;
use rustls::RootCertStore;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, TrustAnchor};
use std::sync::{Arc, OnceLock};

static INSTALLED: OnceLock<Network> = OnceLock::new();

/// The trusted CAs and the proxy for outbound HTTPS.
///
/// | Variable | Meaning |
/// |---|---|
/// | `SSL_CERT_FILE` | A PEM file of CAs to trust besides the public ones |
/// | `HTTPS_PROXY` | `http://[user:password@]host:port`, a proxy that accepts `CONNECT` |
/// | `NO_PROXY` | Domains, addresses and networks that are reached directly, like loopback |
#[derive(Clone)]
pub struct Network {
    pub(crate) roots: Arc<RootCertStore>,
    pub(crate) proxy: Option<Arc<Proxy>>,
}

/// Why a variable cannot be used. The text never quotes the proxy's URL, which may contain a password.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum NetworkError {
    /// `SSL_CERT_FILE` names no usable file.
    #[error("invalid SSL_CERT_FILE: {0}")]
    CaFile(String),
    /// `HTTPS_PROXY` cannot be parsed.
    #[error("invalid HTTPS_PROXY: expected http://host:port or http://user:password@host:port")]
    Proxy,
}

impl Default for Network {
    /// No proxy, and the same root CAs as browsers. They are built in, because the host may have no trust store.
    fn default() -> Self {
        Self { roots: Arc::new(RootCertStore { roots: webpki_roots::TLS_SERVER_ROOTS.to_vec() }), proxy: None }
    }
}

impl Network {
    /// Reads the environment variables and the CA file. An unusable variable is left out, and its error is returned.
    pub fn from_env() -> (Self, Vec<NetworkError>) {
        Self::from_variables(|name| std::env::var(name).ok())
    }

    pub(crate) fn from_variables(variable: impl Fn(&str) -> Option<String>) -> (Self, Vec<NetworkError>) {
        let first_of = |names: &[&str]| names.iter().find_map(|name| variable(name).filter(|value| !value.is_empty()));
        let mut network = Self::default();
        let mut errors = Vec::new();
        if let Some(path) = first_of(&["SSL_CERT_FILE"]) {
            match read_roots(&path) {
                Ok(own) => Arc::make_mut(&mut network.roots).roots.extend(own.roots),
                Err(error) => errors.push(error),
            }
        }
        if let Some(url) = first_of(&["https_proxy", "HTTPS_PROXY"]) {
            let exceptions = first_of(&["no_proxy", "NO_PROXY"]).unwrap_or_default();
            match Proxy::parse(url.trim(), &exceptions) {
                Some(proxy) => network.proxy = Some(Arc::new(proxy)),
                None => errors.push(NetworkError::Proxy),
            }
        }
        (network, errors)
    }

    /// Applies these settings to every client that the process creates from now on. Only the first call has an effect.
    pub fn install(self) {
        INSTALLED.get_or_init(|| self);
    }

    /// Returns the installed settings, or the defaults.
    pub fn current() -> Self {
        INSTALLED.get().cloned().unwrap_or_default()
    }

    /// The trusted CAs, for a client with its own TLS.
    pub fn trust_anchors(&self) -> Vec<TrustAnchor<'static>> {
        self.roots.roots.clone()
    }

    /// A connector for an operator's URLs, or `None` if there is no proxy.
    pub fn proxy_connector(&self) -> Option<Connector> {
        self.proxy.is_some().then(|| Connector { proxy: self.proxy.clone(), is_allowed: None })
    }
}

fn read_roots(path: &str) -> Result<RootCertStore, NetworkError> {
    let pem = std::fs::read(path).map_err(|error| NetworkError::CaFile(format!("cannot read {path}: {error}")))?;
    parse_roots(&pem).ok_or_else(|| NetworkError::CaFile(format!("{path} has no PEM certificate")))
}

/// Returns `None` if `pem` has no valid certificate.
pub(crate) fn parse_roots(pem: &[u8]) -> Option<RootCertStore> {
    let mut roots = RootCertStore::empty();
    let (added, _) = roots.add_parsable_certificates(CertificateDer::pem_slice_iter(pem).map_while(Result::ok));
    (added > 0).then_some(roots)
}
