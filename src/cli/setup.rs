//! Options of `vestibule setup`.

use clap::{Args, ValueEnum};

#[derive(Debug, Args)]
pub(crate) struct SetupArgs {
    /// The URL at which buyers reach this host, such as `https://tickets.example`.
    #[arg(long, value_name = "URL")]
    pub(crate) public_url: Option<String>,
    /// Name of the organisation that sells the tickets.
    #[arg(long, value_name = "NAME")]
    pub(crate) organisation: Option<String>,
    /// Email address of its first admin.
    #[arg(long, value_name = "EMAIL")]
    pub(crate) admin: Option<String>,
    /// The proxy for which to write a configuration.
    #[arg(long, value_enum, default_value_t = Proxy::Caddy)]
    pub(crate) proxy: Proxy,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum Proxy {
    Caddy,
    Nginx,
}
