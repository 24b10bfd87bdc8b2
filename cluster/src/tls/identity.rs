//! A cluster member's TLS certificates, which can be rotated without a restart.

use super::expiry_log::{ExpiryLogThrottle, LoggingClientVerifier};
use crate::seams::CertificateExpiry;
use crate::tls::bears;
use rustls_pki_types::pem::PemObject;
use rustls_pki_types::{CertificateDer, PrivateKeyDer, UnixTime};
use std::fmt;
use std::sync::{Arc, RwLock};
use std::time::Duration;
use tokio_rustls::rustls::client::Resumption;
use tokio_rustls::rustls::crypto::{CryptoProvider, aws_lc_rs};
use tokio_rustls::rustls::server::WebPkiClientVerifier;
use tokio_rustls::rustls::{ClientConfig, RootCertStore, ServerConfig};
use vestibule_engine::Timestamp;

/// The protocol on the connections: HTTP/2.
const PROTOCOL: &[u8] = b"h2";

/// Why certificates cannot be used.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum TlsError {
    /// The CA file contains no certificate.
    #[error("the CA file holds no certificate in PEM format: {0}")]
    Authority(String),
    /// The certificate file contains no certificate.
    #[error("the certificate file holds no certificate in PEM format: {0}")]
    Certificate(String),
    /// The key is invalid or does not match the certificate.
    #[error("the certificate and its key cannot be used: {0}")]
    Identity(String),
    /// The certificate is not signed by the CA, has expired, or is not valid yet.
    #[error("the certificate would be rejected by peers: {0}")]
    Unacceptable(String),
    /// The new certificate lacks a name that the old one has.
    #[error("the certificate does not name {0}, unlike the certificate it replaces")]
    OtherBearer(String),
}

/// A cluster member's certificate, private key and CA certificate. Clones share them, also after they are
/// [renewed](Self::renew).
#[derive(Clone)]
pub struct Tls {
    current: Arc<RwLock<Arc<KeyMaterial>>>,
    pub(crate) log_throttle: Arc<ExpiryLogThrottle>,
}

/// Certificates and key that were read together and match.
pub(crate) struct KeyMaterial {
    pem: [Vec<u8>; 3],
    authorities: Vec<CertificateDer<'static>>,
    chain: Vec<CertificateDer<'static>>,
    expiry: CertificateExpiry,
    pub(crate) server: Arc<ServerConfig>,
    pub(crate) client: Arc<ClientConfig>,
}

impl fmt::Debug for Tls {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("Tls")
    }
}

impl Tls {
    /// Parses the PEM files: the CA certificate, the member's certificate (followed by any intermediates) and its key.
    /// They must match.
    pub fn from_pem(authority: &[u8], certificate: &[u8], key: &[u8]) -> Result<Self, TlsError> {
        let log_throttle = Arc::default();
        let material = KeyMaterial::new([authority, certificate, key], &log_throttle)?;
        Ok(Self { current: Arc::new(RwLock::new(Arc::new(material))), log_throttle })
    }

    pub(crate) fn current(&self) -> Arc<KeyMaterial> {
        self.current.read().expect("no holder of this lock panics").clone()
    }

    /// Checks that peers would accept this member's certificate at `now`. Called at startup, to fail early.
    pub fn check(&self, now: Timestamp) -> Result<(), TlsError> {
        self.current().check(now)
    }

    /// Whether this member's certificate is valid for this DNS name.
    pub fn is_named(&self, name: &str) -> bool {
        self.current().chain.first().is_some_and(|own| bears(own, name))
    }

    /// The DNS names in this member's certificate.
    pub fn names(&self) -> Vec<String> {
        self.current().names()
    }

    /// When the certificates expire.
    pub fn terms(&self) -> CertificateExpiry {
        self.current().expiry
    }

    /// Uses the given PEM files for all new connections, and returns whether they changed. Keeps the current
    /// certificates and fails if the files do not match (one may not be written yet), would be rejected by peers at
    /// `now`, or lack a name of the current certificate.
    pub fn renew(&self, authority: &[u8], certificate: &[u8], key: &[u8], now: Timestamp) -> Result<bool, TlsError> {
        let current = self.current();
        if current.pem == [authority, certificate, key] {
            return Ok(false);
        }
        let next = KeyMaterial::new([authority, certificate, key], &self.log_throttle)?;
        next.check(now)?;
        let own = next.chain.first();
        let names = next.names();
        // A wildcard is no name that `bears` accepts, so it has to be listed again.
        let is_kept = |name: &String| names.contains(name) || own.is_some_and(|own| bears(own, name));
        let is_lost = |name: &String| name.ends_with(".vestibule") && !is_kept(name);
        if let Some(lost) = current.names().into_iter().find(is_lost) {
            return Err(TlsError::OtherBearer(lost));
        }
        *self.current.write().expect("no holder of this lock panics") = Arc::new(next);
        Ok(true)
    }
}

impl KeyMaterial {
    fn new(pem: [&[u8]; 3], log_throttle: &Arc<ExpiryLogThrottle>) -> Result<Self, TlsError> {
        let authorities = parse_certificates(pem[0]).map_err(TlsError::Authority)?;
        let chain = parse_certificates(pem[1]).map_err(TlsError::Certificate)?;
        let unfit = |error: &dyn fmt::Display| TlsError::Identity(error.to_string());
        let key = PrivateKeyDer::from_pem_slice(pem[2]).map_err(|error| unfit(&error))?;
        let ends = |certificates: &[CertificateDer<'_>]| {
            let ends = certificates.iter().map(expiry_of_der).collect::<Result<Vec<_>, _>>();
            ends.map_err(|error| error.to_string())
        };
        let terms = CertificateExpiry {
            own: ends(&chain).map_err(TlsError::Certificate)?.into_iter().min().unwrap_or_default(),
            // During a CA rotation there are two certificates, and the newer one will remain.
            authority: ends(&authorities).map_err(TlsError::Authority)?.into_iter().max().unwrap_or_default(),
        };
        let mut roots = RootCertStore::empty();
        for authority in &authorities {
            roots.add(authority.clone()).map_err(|error| TlsError::Authority(error.to_string()))?;
        }
        let roots = Arc::new(roots);
        let provider: Arc<CryptoProvider> = Arc::new(aws_lc_rs::default_provider());
        let verifier = WebPkiClientVerifier::builder_with_provider(roots.clone(), provider.clone());
        let verifier = verifier.build().map_err(|error| TlsError::Authority(error.to_string()))?;
        let server = ServerConfig::builder_with_provider(provider.clone()).with_safe_default_protocol_versions();
        let mut server = server
            .map_err(|error| unfit(&error))?
            .with_client_cert_verifier(Arc::new(LoggingClientVerifier::new(verifier, log_throttle.clone())))
            .with_single_cert(chain.clone(), key.clone_key())
            .map_err(|error| unfit(&error))?;
        server.alpn_protocols.push(PROTOCOL.to_vec());
        let client = ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions();
        let mut client = client
            .map_err(|error| unfit(&error))?
            .with_root_certificates(roots)
            .with_client_auth_cert(chain.clone(), key)
            .map_err(|error| unfit(&error))?;
        client.alpn_protocols.push(PROTOCOL.to_vec());
        // Disable session resumption: it skips certificate checks, so an expired certificate would still be accepted.
        client.resumption = Resumption::disabled();
        let pem = pem.map(<[u8]>::to_vec);
        Ok(Self { pem, authorities, chain, expiry: terms, server: Arc::new(server), client: Arc::new(client) })
    }

    fn names(&self) -> Vec<String> {
        let own = self.chain.first().and_then(|own| webpki::EndEntityCert::try_from(own).ok());
        own.map(|own| own.valid_dns_names().map(str::to_owned).collect()).unwrap_or_default()
    }

    fn check(&self, now: Timestamp) -> Result<(), TlsError> {
        let bad = |error: webpki::Error| TlsError::Unacceptable(error.to_string());
        let anchors: Vec<_> =
            self.authorities.iter().map(webpki::anchor_from_trusted_cert).collect::<Result<_, _>>().map_err(bad)?;
        let (own, intermediates) = self.chain.split_first().expect("a chain has at least one certificate");
        let own = webpki::EndEntityCert::try_from(own).map_err(bad)?;
        let now = UnixTime::since_unix_epoch(Duration::from_millis(now.0));
        verify(&own, &anchors, intermediates, now).map_err(bad)
    }
}

fn verify(
    certificate: &webpki::EndEntityCert<'_>,
    anchors: &[rustls_pki_types::TrustAnchor<'_>],
    intermediates: &[CertificateDer<'_>],
    now: UnixTime,
) -> Result<(), webpki::Error> {
    let usage = webpki::KeyUsage::client_auth();
    certificate
        .verify_for_usage(webpki::ALL_VERIFICATION_ALGS, anchors, intermediates, now, usage, None, None)
        .map(drop)
}

/// When the first certificate in a PEM text expires.
pub fn certificate_expiry(pem: &[u8]) -> Result<Timestamp, TlsError> {
    let certificates = parse_certificates(pem).map_err(TlsError::Certificate)?;
    expiry_of_der(&certificates[0]).map_err(|error| TlsError::Certificate(error.to_string()))
}

/// webpki checks the dates first, so verifying at a far-future time returns an error with the expiry date.
fn expiry_of_der(certificate: &CertificateDer<'_>) -> Result<Timestamp, webpki::Error> {
    let certificate = match webpki::EndEntityCert::try_from(certificate) {
        // A CA certificate may be X.509 version 1, whose expiry is never checked.
        Err(webpki::Error::UnsupportedCertVersion) => return Ok(Timestamp(u64::MAX)),
        certificate => certificate?,
    };
    let last = UnixTime::since_unix_epoch(Duration::from_secs(u64::MAX));
    match verify(&certificate, &[], &[], last) {
        Err(webpki::Error::CertExpired { not_after, .. }) => Ok(Timestamp(not_after.as_secs().saturating_mul(1_000))),
        Err(error) => Err(error),
        Ok(()) => Ok(Timestamp(u64::MAX)),
    }
}

fn parse_certificates(pem: &[u8]) -> Result<Vec<CertificateDer<'static>>, String> {
    let found: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(pem).collect();
    match found {
        Ok(found) if found.is_empty() => Err("none was found".to_owned()),
        Ok(found) => Ok(found),
        Err(error) => Err(error.to_string()),
    }
}
