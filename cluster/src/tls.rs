//! Mutual TLS (mTLS) between cluster members, and the permissions of each certificate.
//!
//! Each cluster has its own CA, so every certificate that the CA signed belongs to a member. The certificate's DNS
//! names identify the member. They are never resolved:
//!
//! | Name | Holder | May |
//! |---|---|---|
//! | `node-3.vestibule` | node 3 | call and serve its peers as node 3 |
//! | `pod-0.node.vestibule` | the node named `pod-0` | call and serve its peers under the id of that name |
//! | `node.vestibule` | any node | serve gateways and tools, which connect by address and not by node id |
//! | `gateway.vestibule` | a gateway | send commands and queries, watch; no command that changes the cluster itself |
//! | `operator.vestibule` | `vestibule ctl`; also gateways for operators | act as a gateway, and manage the cluster |
//!
//! Certificates are rotated while the process runs: `expiry` decides when to warn, `identity` loads the new files, and
//! `connection` uses the current ones for every new connection. Open connections are unaffected.
//!
//! *Invariant:* every service authenticates the caller's certificate in an interceptor, before any method runs. Methods
//! only check additional permissions.

mod connection;
mod expiry;
mod expiry_log;
mod identity;
mod metrics;

pub use connection::TlsConnector;
pub use connection::accept;
pub use expiry::runs_out;
pub use expiry::{CertificateStatus, Reminder, seconds_left};
pub use identity::{Tls, TlsError, certificate_expiry};
pub use metrics::CertificateMetrics;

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

/// The DNS name in the certificate of the node with this name.
pub fn named_node(name: &str) -> String {
    format!("{name}.{NODE}")
}

/// Whether a certificate is valid for this DNS name.
pub fn bears(certificate: &CertificateDer<'_>, name: &str) -> bool {
    let Ok(name) = ServerName::try_from(name) else { return false };
    webpki::EndEntityCert::try_from(certificate)
        .is_ok_and(|certificate| certificate.verify_is_valid_for_subject_name(&name).is_ok())
}
