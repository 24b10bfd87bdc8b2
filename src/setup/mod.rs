//! `vestibule setup`: configures and starts hosts that have the Debian package. Every step may be repeated.
//!
//! ```text
//! setup                  single_host   a cluster of one node
//! setup --hosts a,b,c    first_host    keeps the CA and the settings, and writes a `host_file` for b and for c
//! setup FILE             other_host    installs that file
//! vestibule-init.service init          on the first host, founds the cluster once all hosts answer
//! ```

mod certificates;
mod first_host;
mod host_file;
mod init;
mod other_host;
mod proxy;
mod questions;
mod settings;
mod single_host;
mod state;
mod system;
mod templates;
#[cfg(test)]
mod tests;

use crate::cli::SetupArgs;
use anyhow::{bail, ensure};
use state::State;
use std::path::Path;
use std::process::ExitCode;

pub(crate) async fn run(args: SetupArgs) -> anyhow::Result<ExitCode> {
    if let Some(key) = args.init_with_key {
        return init::run(key).await.map(|()| ExitCode::SUCCESS);
    }
    ensure!(rustix::process::geteuid().is_root(), "setup must run as root");
    ensure!(
        Path::new("/usr/libexec/vestibule").exists(),
        "setup needs the Debian package: see docs/operations/install.md"
    );
    ensure!(Path::new("/run/systemd/system").exists(), "setup needs systemd, which is not running");
    let _lock = system::lock()?;
    match (&args.file, State::load()?) {
        (Some(file), state) => other_host::run(file, state).await?,
        (None, Some(State::First(cluster))) => first_host::update(args, cluster).await?,
        (None, Some(State::Other(member))) => {
            bail!("this host is set up from a file. Run setup on {}, and pass the new file here", member.first_host)
        }
        (None, None) if args.add_host.is_some() || args.remove_host.is_some() => {
            bail!("this is not the first host of a cluster that was set up with --hosts: see {}", system::MANUAL)
        }
        (None, None) if args.hosts.is_empty() => single_host::run(args).await?,
        (None, None) => first_host::create(args)?,
    }
    Ok(ExitCode::SUCCESS)
}
