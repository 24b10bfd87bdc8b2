//! What a host of a cluster remembers between runs of `setup`. A single host remembers nothing.

use super::system::{Readers, read_file, write_file};
use super::templates::is_host_name;
use crate::cli::Proxy;
use anyhow::{Context, ensure};
use serde::{Deserialize, Serialize};
use std::net::{IpAddr, ToSocketAddrs, UdpSocket};
use vestibule_cluster::placement::REPLICAS;
use vestibule_raft::seams::{check_address, is_loopback};

const PATH: &str = "/etc/vestibule/setup.json";
pub(super) const NODE_PORT: u16 = 7100;

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum State {
    First(Cluster),
    Other(Member),
}

/// The first host's record of the cluster.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Cluster {
    /// Random, so that a host recognises the file of another cluster with the same names.
    pub(super) id: String,
    /// The first host comes first, and the newest last.
    pub(super) hosts: Vec<Host>,
    pub(super) organisation: String,
    pub(super) admin: String,
    pub(super) proxy: Proxy,
}

/// A further host's record of the file that it installed last.
#[derive(Serialize, Deserialize)]
pub(super) struct Member {
    pub(super) cluster_id: String,
    pub(super) first_host: String,
    pub(super) host: Host,
    pub(super) written_at_ms: u64,
    /// The checksum of the configuration as it was installed, by which an edit is recognised.
    pub(super) config_checksum: u32,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Host {
    /// A DNS name or an IPv4 address.
    pub(super) name: String,
    /// The number in the name of its node. The first host has 1.
    pub(super) number: u32,
}

impl State {
    pub(super) fn load() -> anyhow::Result<Option<Self>> {
        let state = read_file(PATH)?.map(|text| serde_json::from_str(&text));
        state.transpose().with_context(|| format!("{PATH} is damaged"))
    }

    pub(super) fn store(&self) -> anyhow::Result<()> {
        write_file(PATH, &serde_json::to_string_pretty(self)?, Readers::Root)
    }
}

impl Host {
    pub(super) fn new(name: &str, number: u32) -> anyhow::Result<Self> {
        let host = Self { name: name.trim().to_ascii_lowercase(), number };
        ensure!(
            is_host_name(&host.name) && check_address(&host.address()).is_ok() && !is_loopback(&host.address()),
            "invalid host {name:?}: expected the name or IPv4 address at which the others reach it, without a port"
        );
        Ok(host)
    }

    /// Numbers the hosts of a new cluster.
    pub(super) fn list(names: &[String]) -> anyhow::Result<Vec<Self>> {
        let mut hosts: Vec<Self> = Vec::new();
        for (name, number) in names.iter().zip(1..) {
            let host = Self::new(name, number)?;
            ensure!(hosts.iter().all(|it| it.name != host.name), "--hosts names {} twice", host.name);
            hosts.push(host);
        }
        ensure!(
            hosts.len() >= REPLICAS,
            "--hosts needs at least {REPLICAS} hosts, beginning with this one, because fewer stop selling when one fails"
        );
        Ok(hosts)
    }

    pub(super) fn is_first(&self) -> bool {
        self.number == 1
    }

    pub(super) fn node(&self) -> String {
        format!("node-{}", self.number)
    }

    pub(super) fn address(&self) -> String {
        format!("{}:{NODE_PORT}", self.name)
    }

    /// Returns those addresses of the name that belong to this machine.
    pub(super) fn local_addresses(&self) -> anyhow::Result<Vec<IpAddr>> {
        let addresses = (self.name.as_str(), 0).to_socket_addrs();
        let addresses = addresses.with_context(|| format!("cannot look up {} on this host", self.name))?;
        Ok(addresses.filter(|it| UdpSocket::bind(it).is_ok()).map(|it| it.ip()).collect())
    }
}
