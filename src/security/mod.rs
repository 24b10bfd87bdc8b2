//! Transport security between processes: mutual TLS (mTLS), or plain text on loopback.

mod cert_reload;

use crate::cli::{AdminArgs, Nodes, SecurityArgs};
use anyhow::{bail, ensure};
use cert_reload::CertificateFiles;
use std::net::SocketAddr;
use std::sync::Arc;
use vestibule_cluster::GrpcCluster;
use vestibule_cluster::tls::{GATEWAY, OPERATOR, Tls, TlsConnector};
use vestibule_raft::seams::{Connector, InsecureConnector, TcpConnector, is_loopback};

/// How a process authenticates, and what it requires of others.
#[derive(Debug, Clone)]
pub(crate) enum Security {
    /// Plain text, only within this machine.
    Loopback,
    /// Plain text everywhere, because it was explicitly allowed.
    Insecure,
    /// Mutual TLS, with this process's certificates loaded from these files.
    Certificates(Tls, CertificateFiles),
}

impl Security {
    pub(crate) fn new(args: &SecurityArgs) -> anyhow::Result<Self> {
        if let Some(files) = CertificateFiles::from_args(args) {
            return Ok(Self::Certificates(files.load()?, files));
        }
        match (&args.tls_ca, &args.tls_cert, &args.tls_key) {
            (None, None, None) if args.insecure_plaintext => Ok(Self::Insecure),
            (None, None, None) => Ok(Self::Loopback),
            // The command line requires all or none of them.
            _ => bail!("--tls-ca, --tls-cert and --tls-key must be given together"),
        }
    }

    pub(crate) fn tls(&self) -> Option<&Tls> {
        match self {
            Self::Certificates(tls, _) => Some(tls),
            Self::Loopback | Self::Insecure => None,
        }
    }

    pub(crate) fn connector(&self) -> Arc<dyn Connector> {
        match self {
            Self::Loopback => Arc::new(TcpConnector),
            Self::Insecure => Arc::new(InsecureConnector),
            Self::Certificates(tls, _) => Arc::new(TlsConnector(tls.clone())),
        }
    }

    /// Starts reloading renewed certificates and logging expiry warnings, for the life of the process.
    pub(crate) fn watch_certificates(&self) {
        if let Self::Certificates(tls, files) = self {
            cert_reload::spawn_reloader(files.clone(), tls.clone());
        }
    }

    /// Refuses to listen for other machines in plain text.
    pub(crate) fn check_listen(&self, address: SocketAddr) -> anyhow::Result<()> {
        self.check(address.ip().is_loopback(), || format!("listening on {address}"))
    }

    /// Refuses to connect to other machines in plain text.
    pub(crate) fn check_connect<'a>(&self, addresses: impl IntoIterator<Item = &'a String>) -> anyhow::Result<()> {
        for address in addresses {
            self.check(is_loopback(address), || format!("connecting to {address}"))?;
        }
        Ok(())
    }

    fn check(&self, is_local: bool, what: impl FnOnce() -> String) -> anyhow::Result<()> {
        let is_safe = is_local || !matches!(self, Self::Loopback);
        ensure!(
            is_safe,
            "{} would send plain text beyond this machine: give --tls-ca, --tls-cert and --tls-key, or \
             --insecure-plaintext where nobody else is on the network",
            what()
        );
        Ok(())
    }
}

/// Creates a client for the cluster given on the command line.
pub(crate) fn cluster(nodes: &Nodes) -> anyhow::Result<Arc<GrpcCluster>> {
    let security = Security::new(&nodes.security)?;
    if let Some(tls) = security.tls() {
        let is_known = [GATEWAY, OPERATOR].into_iter().any(|name| tls.is_named(name));
        ensure!(is_known, "the certificate names neither {GATEWAY} nor {OPERATOR}: nodes would reject it");
    }
    security.check_connect(&nodes.nodes)?;
    security.watch_certificates();
    Ok(GrpcCluster::new(nodes.nodes.clone(), security.connector()))
}

/// Returns a client for operator-only calls. `None` if the nodes use mTLS and this process has no operator certificate.
pub(crate) fn operator_cluster(
    nodes: &Nodes,
    cluster: &Arc<GrpcCluster>,
    admin: &AdminArgs,
) -> anyhow::Result<Option<Arc<GrpcCluster>>> {
    let own = Security::new(&nodes.security)?;
    let Some(certificate) = &admin.admin_cert else {
        return Ok(own.tls().is_none_or(|tls| tls.is_named(OPERATOR)).then(|| Arc::clone(cluster)));
    };
    let tls_cert = admin.admin_cert.clone();
    let tls_key = admin.admin_key.clone();
    let operator = Security::new(&SecurityArgs { tls_cert, tls_key, ..nodes.security.clone() })?;
    let is_operator = operator.tls().is_some_and(|tls| tls.is_named(OPERATOR));
    ensure!(is_operator, "{} does not name {OPERATOR}: nodes would reject changes made with it", certificate.display());
    operator.watch_certificates();
    Ok(Some(GrpcCluster::new(nodes.nodes.clone(), operator.connector())))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn remote_plaintext_requires_the_insecure_flag() {
        let here = "127.0.0.1:1".to_owned();
        let there = "192.0.2.1:1".to_owned();
        let everywhere: SocketAddr = "0.0.0.0:1".parse().expect("an address");
        let insecure = SecurityArgs { insecure_plaintext: true, ..SecurityArgs::default() };
        for (args, may_leave) in [(SecurityArgs::default(), false), (insecure, true)] {
            let security = Security::new(&args).expect("the arguments make sense");
            assert!(security.check_connect([&here]).is_ok());
            assert_eq!(security.check_connect([&here, &there]).is_ok(), may_leave);
            assert_eq!(security.check_listen(everywhere).is_ok(), may_leave);
            assert_eq!(security.connector().channel(&there).is_ok(), may_leave);
        }
    }
}
