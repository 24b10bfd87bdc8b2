//! The file that the first host writes for a further host: a line with the format and a checksum, and a line of JSON.

use super::certificates::gateway_of;
use super::settings::{Shared, is_file_name_char};
use super::state::{Cluster, Host};
use crate::cli::Proxy;
use anyhow::{Context, bail, ensure};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::path::Path;

const MAGIC: &str = "vestibule-host-file";
const FORMAT: &str = "1";

/// Everything that one host needs. It has no `Debug`, because it holds secrets.
#[derive(Serialize, Deserialize)]
pub(super) struct HostFile {
    pub(super) cluster_id: String,
    pub(super) written_at_ms: u64,
    pub(super) host: Host,
    pub(super) hosts: Vec<Host>,
    pub(super) proxy: Proxy,
    pub(super) config: String,
    pub(super) ca: String,
    pub(super) node: Identity,
    pub(super) gateway: Identity,
    /// The files that the configuration names, by their names in the shared directory.
    pub(super) shared: BTreeMap<String, String>,
}

/// A certificate and its key, as PEM.
#[derive(Serialize, Deserialize)]
pub(super) struct Identity {
    pub(super) certificate: String,
    pub(super) key: String,
}

impl HostFile {
    /// `certs` is the first host's directory of certificates.
    pub(super) fn new(
        cluster: &Cluster,
        host: &Host,
        shared: &Shared,
        certs: &Path,
        written_at_ms: u64,
    ) -> anyhow::Result<Self> {
        let read = |name: &str| {
            let path = certs.join(name);
            std::fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))
        };
        let identity = |name: String| {
            anyhow::Ok(Identity { certificate: read(&format!("{name}.pem"))?, key: read(&format!("{name}.key"))? })
        };
        Ok(Self {
            cluster_id: cluster.id.clone(),
            written_at_ms,
            host: host.clone(),
            hosts: cluster.hosts.clone(),
            proxy: cluster.proxy,
            config: shared.config_for(host)?,
            ca: read("ca.pem")?,
            node: identity(host.node())?,
            gateway: identity(gateway_of(host))?,
            shared: shared.files.clone(),
        })
    }

    pub(super) fn encode(&self) -> anyhow::Result<String> {
        let json = serde_json::to_string(self)?;
        Ok(format!("{MAGIC} {FORMAT} {}\n{json}\n", checksum(&json)))
    }

    /// The errors quote nothing from the file.
    pub(super) fn decode(bytes: &[u8]) -> anyhow::Result<Self> {
        const DAMAGED: &str = "it is damaged or incomplete. Copy it from the first host again";
        let text = String::from_utf8_lossy(bytes);
        let (header, json) = text.split_once('\n').unwrap_or((&text, ""));
        let json = json.trim_end();
        match header.split_whitespace().collect::<Vec<_>>()[..] {
            [MAGIC, FORMAT, expected] => ensure!(expected == checksum(json), DAMAGED),
            [MAGIC, _, _] => bail!("another version of Vestibule wrote it. Install the same version on all hosts"),
            [MAGIC, ..] => bail!(DAMAGED),
            _ => bail!("it is not one of the files that setup writes to /etc/vestibule/hosts/ on the first host"),
        }
        let file: Self = serde_json::from_str(json).ok().context(DAMAGED)?;
        let is_plain = |name: &String| name.starts_with(|it| it != '.') && name.chars().all(is_file_name_char);
        ensure!(file.shared.keys().all(is_plain) && file.hosts.contains(&file.host), DAMAGED);
        Ok(file)
    }
}

fn checksum(json: &str) -> String {
    format!("{:08x}", crc32c::crc32c(json.as_bytes()))
}

/// Identifies a configuration together with its secrets.
pub(super) fn settings_checksum(config: &str, files: &BTreeMap<String, String>) -> u32 {
    files.values().fold(crc32c::crc32c(config.as_bytes()), |sum, text| crc32c::crc32c_append(sum, text.as_bytes()))
}
