//! Options for connecting to a cluster, which most commands share.

use super::addresses::address;
use clap::Args;
use std::path::PathBuf;

/// How to reach a cluster.
#[derive(Debug, Clone, Args)]
pub(crate) struct Nodes {
    /// Addresses of the cluster's nodes: `host:port,host:port,…`.
    #[arg(long, env = "VESTIBULE_NODES", required = true, value_delimiter = ',', value_parser = address)]
    pub(crate) nodes: Vec<String>,
    #[command(flatten)]
    pub(crate) security: SecurityArgs,
}

/// Mutual TLS (mTLS) between nodes, gateways and operators.
#[derive(Debug, Clone, Default, Args)]
pub(crate) struct SecurityArgs {
    /// CA certificate of the cluster (PEM). `ctl certs` creates one.
    #[arg(long, env = "VESTIBULE_TLS_CA", requires_all = ["tls_cert", "tls_key"])]
    pub(crate) tls_ca: Option<PathBuf>,
    /// Certificate of this process (PEM).
    #[arg(long, env = "VESTIBULE_TLS_CERT", requires_all = ["tls_ca", "tls_key"])]
    pub(crate) tls_cert: Option<PathBuf>,
    /// Private key for `--tls-cert` (PEM).
    #[arg(long, env = "VESTIBULE_TLS_KEY", requires_all = ["tls_ca", "tls_cert"])]
    pub(crate) tls_key: Option<PathBuf>,
    /// Allow non-loopback connections without TLS. Anyone who can reach a node then has full control of the cluster.
    #[arg(long, env = "VESTIBULE_INSECURE_PLAINTEXT", conflicts_with = "tls_ca")]
    pub(crate) insecure_plaintext: bool,
}
