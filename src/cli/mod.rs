//! The command line, with one module per command. The options of `rush` are in [`vestibule_client::rush`].

mod addresses;
mod backup;
mod capacity;
mod certs;
mod check_config;
mod connection;
mod ctl;
mod demo;
mod draw;
mod gateway;
mod node;
mod organisations;
mod plan;
mod rehearse;
mod relay;
mod restore;
mod sale;
mod setup;
mod traces;

pub(crate) use backup::{BackupArgs, RecoverArgs, ReplayArgs, S3Args, SourceArgs, StorageArgs};
pub(crate) use capacity::CapacityArgs;
pub(crate) use certs::{CertifiedNode, CertsArgs};
pub(crate) use check_config::CheckConfigArgs;
pub(crate) use connection::{Nodes, SecurityArgs};
pub(crate) use ctl::{CtlCommand, ErasuresArgs, RotateArgs, WaitArgs};
pub(crate) use demo::DemoArgs;
pub(crate) use draw::DrawCommand;
pub(crate) use gateway::{AdminArgs, GatewayArgs, LimitArgs, PaymentsFile, PublicUrl, SignInArgs, is_private};
pub(crate) use node::NodeArgs;
pub(crate) use organisations::{OrganisationArgs, OrganisationsCommand};
pub(crate) use plan::PlanCommand;
pub(crate) use rehearse::RehearseArgs;
pub(crate) use relay::{RelayArgs, RelayFile, WebhookHosts};
pub(crate) use restore::{ReconcileArgs, RestoreArgs, Resumable, ResumeArgs};
pub(crate) use sale::SaleArgs;
pub(crate) use setup::{Proxy, SetupArgs};
pub(crate) use traces::TraceArgs;

use clap::{Parser, Subcommand, ValueEnum};
use std::path::PathBuf;
use vestibule_client::rush::{AbsenceArgs, RedirectArgs, RushArgs};

/// The package version, with the commit where the build knows it: see `build.rs`.
pub(crate) const VERSION: &str = env!("VESTIBULE_VERSION");

/// A virtual waiting room and a seat-booking engine in one replicated system.
#[derive(Debug, Parser)]
#[command(name = "vestibule", version = VERSION, about, max_term_width = 100)]
pub(crate) struct Cli {
    /// The command; without one, `demo` with its defaults.
    #[command(subcommand)]
    pub(crate) command: Option<Command>,
    /// TOML file with options for any command. Options and variables override it. See `docs/operations/configure.md`.
    #[arg(long, global = true, env = "VESTIBULE_CONFIG", value_name = "FILE")]
    pub(crate) config: Option<PathBuf>,
    /// Which log lines to print, as in `info,vestibule_raft=debug` [default: `warn,vestibule=info,openraft=off`, and
    /// only warnings in a demo].
    #[arg(long, global = true, env = "VESTIBULE_LOG")]
    pub(crate) log: Option<String>,
    /// The format of log lines.
    #[arg(long, global = true, env = "VESTIBULE_LOG_FORMAT", value_enum, default_value_t = LogFormat::Text)]
    pub(crate) log_format: LogFormat,
}

/// The format of log lines.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum LogFormat {
    /// Plain text, for people.
    Text,
    /// One JSON object per line.
    Json,
}

impl Cli {
    /// The filter for log lines.
    pub(crate) fn log(&self) -> &str {
        let usual = match self.command {
            None | Some(Command::Demo(_)) => "warn,openraft=off",
            // Broker clients log every attempt. The relay already logs a failing receiver once a minute.
            Some(Command::Relay(_)) => "warn,vestibule=info,async_nats=off,rskafka=off,amqprs=off",
            Some(_) => "warn,vestibule=info,openraft=off",
        };
        self.log.as_deref().unwrap_or(usual)
    }
}

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Runs a cluster, a gateway and a relay in one process, with a showtime on sale.
    Demo(DemoArgs),
    /// Sets up and starts a host that has the Debian package, alone or in a cluster. Asks for missing options, and may be run again.
    Setup(SetupArgs),
    /// Runs one node of a cluster.
    Node(NodeArgs),
    /// Runs a gateway, which serves the HTTP API and pages.
    Gateway(GatewayArgs),
    /// Runs a relay, the outbox worker that delivers emails, webhooks and broker events.
    Relay(RelayArgs),
    /// Checks the configuration, with its certificates and secrets, and starts nothing. Exits with 2 if it is invalid.
    CheckConfig(CheckConfigArgs),
    /// Runs a load test against a showtime, then checks that sales and payments are consistent.
    Rush {
        #[command(flatten)]
        crowd: RushArgs,
        #[command(flatten)]
        absences: AbsenceArgs,
        #[command(flatten)]
        redirects: RedirectArgs,
    },
    /// Rehearses an on-sale with simulated buyers on a temporary copy of a showtime, and writes an HTML report.
    Rehearse(RehearseArgs),
    /// Estimates the nodes, gateways, memory, disk and bandwidth that an on-sale needs.
    Capacity(CapacityArgs),
    /// Generates and validates seating plans.
    #[command(subcommand)]
    Plan(PlanCommand),
    /// Verifies that a queue's draw was fair.
    #[command(subcommand)]
    Draw(DrawCommand),
    /// Manages a cluster.
    #[command(subcommand)]
    Ctl(CtlCommand),
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::CommandFactory;

    #[test]
    fn the_command_line_is_consistent() {
        Cli::command().debug_assert();
    }
}
