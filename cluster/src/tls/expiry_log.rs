//! Throttled logging of handshakes that fail because a certificate has expired.

use rustls_pki_types::{CertificateDer, UnixTime};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::time::Instant;
use tokio_rustls::rustls::client::danger::HandshakeSignatureValid;
use tokio_rustls::rustls::server::danger::{ClientCertVerified, ClientCertVerifier};
use tokio_rustls::rustls::{CertificateError, DigitallySignedStruct, DistinguishedName, Error, SignatureScheme};

/// The minimum interval between log messages about one expired certificate.
const EXPIRY_LOG_INTERVAL: Duration = Duration::from_secs(3_600);
/// The maximum number of certificates that the throttle tracks.
const LOGGED_CERTIFICATES_MAX: usize = 256;

/// Throttles log messages about expired certificates, because a rejected caller retries many times a second.
#[derive(Debug, Default)]
pub(crate) struct ExpiryLogThrottle(Mutex<BTreeMap<String, Instant>>);

impl ExpiryLogThrottle {
    /// Whether a message about this holder's certificate may be logged now.
    pub(super) fn is_due(&self, whose: &str) -> bool {
        let mut logged = self.0.lock().expect("no holder of this lock panics");
        let now = Instant::now();
        logged.retain(|_, at| now.duration_since(*at) < EXPIRY_LOG_INTERVAL);
        if logged.len() >= LOGGED_CERTIFICATES_MAX || logged.contains_key(whose) {
            return false;
        }
        logged.insert(whose.to_owned(), now);
        true
    }
}

/// The expiry time, if the error reports an expired certificate.
pub(super) fn expired_at(error: &Error) -> Option<UnixTime> {
    match error {
        Error::InvalidCertificate(CertificateError::ExpiredContext { not_after, .. }) => Some(*not_after),
        _ => None,
    }
}

/// Verifies the certificates of callers as rustls does, and logs those that have expired. The callers themselves only
/// see a closed connection.
#[derive(Debug)]
pub(crate) struct LoggingClientVerifier {
    verifier: Arc<dyn ClientCertVerifier>,
    log_throttle: Arc<ExpiryLogThrottle>,
}

impl LoggingClientVerifier {
    pub(crate) fn new(verifier: Arc<dyn ClientCertVerifier>, log_throttle: Arc<ExpiryLogThrottle>) -> Self {
        Self { verifier, log_throttle }
    }
}

impl ClientCertVerifier for LoggingClientVerifier {
    fn root_hint_subjects(&self) -> &[DistinguishedName] {
        self.verifier.root_hint_subjects()
    }

    fn verify_client_cert(
        &self,
        own: &CertificateDer<'_>,
        between: &[CertificateDer<'_>],
        now: UnixTime,
    ) -> Result<ClientCertVerified, Error> {
        let verified = self.verifier.verify_client_cert(own, between, now);
        // Anybody can create an expired certificate, so log only those signed by our CA.
        if let Some(end) = verified.as_ref().err().and_then(expired_at)
            && self.verifier.verify_client_cert(own, between, end).is_ok()
            && let Ok(certificate) = webpki::EndEntityCert::try_from(own)
        {
            let whose = certificate.valid_dns_names().next().unwrap_or("nobody");
            if self.log_throttle.is_due(whose) {
                let seconds_ago = now.as_secs().saturating_sub(end.as_secs());
                tracing::error!(
                    event = "client_certificate_expired",
                    whose,
                    seconds_ago,
                    "client rejected: its certificate has expired"
                );
            }
        }
        verified
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.verifier.verify_tls12_signature(message, certificate, signature)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.verifier.verify_tls13_signature(message, certificate, signature)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.verifier.supported_verify_schemes()
    }
}
