//! Options of `vestibule setup`.

use clap::{Args, ValueEnum};
use serde::{Deserialize, Serialize};
use std::path::PathBuf;

#[derive(Debug, Args)]
pub(crate) struct SetupArgs {
    /// On a further host of a cluster: the file that `setup` on the first host wrote for it.
    #[arg(conflicts_with_all = ["public_url", "organisation", "admin", "proxy", "membership"])]
    pub(crate) file: Option<PathBuf>,
    /// The URL at which buyers reach the shop, such as `https://tickets.example`.
    #[arg(long, value_name = "URL")]
    pub(crate) public_url: Option<String>,
    /// Name of the organisation that sells the tickets.
    #[arg(long, value_name = "NAME")]
    pub(crate) organisation: Option<String>,
    /// Email address of its first admin.
    #[arg(long, value_name = "EMAIL")]
    pub(crate) admin: Option<String>,
    /// The proxy for which to write a configuration. By default Caddy, or the one that the cluster already uses.
    #[arg(long, value_enum)]
    pub(crate) proxy: Option<Proxy>,
    /// For a new cluster, the names or IPv4 addresses at which three or more hosts reach each other, beginning with this
    /// one: `a.internal,b.internal,c.internal`. Writes a file for each of the others.
    #[arg(long, value_name = "HOSTS", value_delimiter = ',', group = "membership")]
    pub(crate) hosts: Vec<String>,
    /// On the first host of a running cluster: write the file for a further host.
    #[arg(long, value_name = "HOST", group = "membership")]
    pub(crate) add_host: Option<String>,
    /// On the first host, after `ctl remove-node`: take a host out of the configuration.
    #[arg(long, value_name = "HOST", group = "membership")]
    pub(crate) remove_host: Option<String>,
    /// For the package's unit: wait for all hosts, and initialise the cluster with this operator key.
    #[arg(long, hide = true, value_name = "FILE")]
    pub(crate) init_with_key: Option<PathBuf>,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, ValueEnum, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Proxy {
    #[default]
    Caddy,
    Nginx,
}
