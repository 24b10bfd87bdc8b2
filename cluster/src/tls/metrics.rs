//! Metrics about certificates, for nodes and gateways.

use super::expiry::seconds_left;
use crate::seams::CertificateExpiry;
use crate::seams::{Clock, Connector};
use prometheus_client::collector::Collector;
use prometheus_client::encoding::{DescriptorEncoder, EncodeMetric};
use prometheus_client::metrics::MetricType;
use prometheus_client::metrics::gauge::ConstGauge;
use std::fmt;
use std::sync::{Arc, Mutex};

/// Reports how long certificates are still valid. Clones share the list, which may be empty.
#[derive(Clone)]
pub struct CertificateMetrics {
    clock: Arc<dyn Clock>,
    certificates: Arc<Mutex<Vec<TrackedCertificate>>>,
}

/// A certificate's name in the metrics, and the connector that uses it.
struct TrackedCertificate {
    name: &'static str,
    connector: Arc<dyn Connector>,
}

impl fmt::Debug for CertificateMetrics {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("CertificateMetrics")
    }
}

impl CertificateMetrics {
    /// Creates a collector without certificates.
    pub fn new(clock: Arc<dyn Clock>) -> Self {
        Self { clock, certificates: Arc::default() }
    }

    /// Adds the certificate that `connector` uses, under this name.
    pub fn add(&self, name: &'static str, connector: Arc<dyn Connector>) {
        self.certificates.lock().expect("no holder of this lock panics").push(TrackedCertificate { name, connector });
    }

    /// The seconds until each certificate expires, by name. All connectors trust the same CA.
    fn seconds_until_expiry(&self) -> Vec<(&'static str, i64)> {
        let now = self.clock.now();
        let certificates = self.certificates.lock().expect("no holder of this lock panics");
        let terms: Vec<(&str, CertificateExpiry)> =
            certificates.iter().filter_map(|shown| Some((shown.name, shown.connector.terms()?))).collect();
        let authority = terms.iter().map(|(_, terms)| ("authority", terms.authority)).take(1);
        let own = terms.iter().map(|(name, terms)| (*name, terms.own));
        own.chain(authority).map(|(name, until)| (name, seconds_left(until, now))).collect()
    }
}

impl Collector for CertificateMetrics {
    fn encode(&self, mut encoder: DescriptorEncoder<'_>) -> fmt::Result {
        let help = "Seconds until expiry, by `certificate`: `own`, `authority`, or a gateway's `admin`";
        let mut metric = encoder.encode_descriptor("certificate_left_seconds", help, None, MetricType::Gauge)?;
        self.seconds_until_expiry().into_iter().try_for_each(|(name, seconds)| {
            ConstGauge::new(seconds).encode(metric.encode_family(&[("certificate", name)])?)
        })
    }
}
