//! Mutual TLS between the members of a cluster, and what each certificate permits.
//!
//! Each cluster has its own certificate authority: every certificate that it signed belongs to a member. The DNS names
//! in the certificate say which member it is. They are made up and never looked up:
//!
//! | Name | Holder | May |
//! |---|---|---|
//! | `node-3.vestibule` | node 3 | speak as node 3 to its peers, and answer as node 3 |
//! | `node.vestibule` | any node | answer gateways and tools, which know addresses and not numbers |
//! | `gateway.vestibule` | a gateway | send commands and queries, watch; no command that changes the cluster itself |
//! | `operator.vestibule` | `vestibule ctl`; also gateways for operators | what a gateway may, and manage the cluster |
//!
//! Certificates expire and are replaced while the process runs: `terms` says when to warn about one, `identity` loads
//! the new files, and `connection` uses the current ones for every new connection. Open connections stay.
//!
//! *Invariant:* every service checks the caller's certificate before any of its methods runs, in an interceptor.
//! Methods only check what an admitted caller may not do.

mod connection;
mod metrics;
mod identity;
mod expiry;

pub use connection::TlsConnector;
pub use connection::accept;
pub use metrics::CertificateMetrics;
pub use identity::{Tls, TlsError, certificate_expiry};
pub use expiry::runs_out;
pub use expiry::{Reminder, CertificateStatus, CertificateExpiry, seconds_left};

#[doc(hidden)]
pub use crate::compat::tls::*;

use crate::ids::NodeId;
use rustls_pki_types::{CertificateDer, ServerName};

/// The name in every node's certificate.
pub const NODE: &str = "node.vestibule";
/// The name in a gateway's certificate.
pub const GATEWAY: &str = "gateway.vestibule";
/// The name in an operator's certificate.
pub const OPERATOR: &str = "operator.vestibule";

/// The name that only this node's certificate has.
pub fn node_name(node: NodeId) -> String {
    format!("node-{node}.vestibule")
}

/// Whether a certificate has a name.
pub fn bears(certificate: &CertificateDer<'_>, name: &str) -> bool {
    let Ok(name) = ServerName::try_from(name) else { return false };
    webpki::EndEntityCert::try_from(certificate)
        .is_ok_and(|certificate| certificate.verify_is_valid_for_subject_name(&name).is_ok())
}
