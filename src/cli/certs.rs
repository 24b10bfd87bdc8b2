//! Options of `vestibule ctl certs`.

use super::addresses::node_name;
use clap::Args;
use std::path::PathBuf;
use std::str::FromStr;
use vestibule_cluster::tls;

#[derive(Debug, Args)]
pub(crate) struct CertsArgs {
    /// Directory for certificates and keys. Existing files are kept, and an existing CA signs new certificates.
    pub(crate) directory: PathBuf,
    /// Node name or id, optionally with host names or addresses for other tools to verify: `pod-0`, `1`, or
    /// `1=host,host`. Repeatable.
    #[arg(long = "node")]
    pub(crate) nodes: Vec<CertifiedNode>,
    /// Name of a certificate for gateways. Repeatable.
    #[arg(long = "gateway", num_args = 0..=1, default_missing_value = "gateway")]
    pub(crate) gateways: Vec<String>,
    /// Name of a certificate for `vestibule ctl`. Repeatable.
    #[arg(long = "operator", num_args = 0..=1, default_missing_value = "operator")]
    pub(crate) operators: Vec<String>,
    /// Validity of the certificates, in days; the CA is valid for ten years.
    #[arg(long, default_value_t = 365, value_parser = clap::value_parser!(u32).range(1..=3_650))]
    pub(crate) days: u32,
    /// Renew existing certificates for the given names, keeping their keys. Do this before they expire. Nodes and
    /// gateways reload them without a restart.
    #[arg(long)]
    pub(crate) renew: bool,
    /// Keep running, and renew each certificate after two thirds of its validity.
    #[arg(long, conflicts_with = "renew")]
    pub(crate) keep_renewing: bool,
}

/// A node that gets a certificate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct CertifiedNode {
    /// The stem of its files.
    pub(crate) file: String,
    /// The DNS name that identifies it to its peers.
    pub(crate) identity: String,
    pub(crate) hosts: Vec<String>,
}

impl FromStr for CertifiedNode {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let (id, hosts) = text.split_once('=').unwrap_or((text, ""));
        let (file, identity) = match id.trim().parse() {
            Ok(id @ 1..) => (format!("node-{id}"), tls::node_name(id)),
            _ => {
                let name = node_name(id.trim());
                let name =
                    name.map_err(|why| format!("{text:?} does not begin with a node's number or name: {why}"))?;
                (name.clone(), tls::named_node(&name))
            }
        };
        let hosts = hosts.split(',').map(|host| host.trim().to_owned()).filter(|host| !host.is_empty()).collect();
        Ok(Self { file, identity, hosts })
    }
}
