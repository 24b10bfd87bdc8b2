//! People and keys on the command line: providers for a gateway, `ctl rotate-keys` and `ctl erasures`, and what each node does for
//! both by itself.

use crate::cli::Nodes;
use crate::security::Security;
use anyhow::Context;
use clap::Args;
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::GrpcCluster;
use vestibule_gateway::{Gateway, GatewayConfig, GatewayError, NoPayments, OldKeys};
use vestibule_raft::seams::{SystemClock, SystemIds};

/// In the data of a restored node: the erasures that it has yet to repeat.
const ERASURES_FILE: &str = "erasures-to-repeat";
/// How often a node looks at the age of the keys, and how soon it tries again until it has done so once.
const KEY_CHECK_INTERVAL: Duration = Duration::from_secs(60 * 60);
const RETRY_DELAY: Duration = Duration::from_secs(5);

#[derive(Debug, Clone, Args)]
pub(crate) struct SignInArgs {
    /// File that names the services at which people can sign in: OpenID Connect and GitHub. See docs/operations/people.md.
    #[arg(long, env = "VESTIBULE_SIGN_IN", value_name = "FILE")]
    sign_in: Option<PathBuf>,
    /// Threads that hash passwords, with a low priority. By default one for four cores.
    #[arg(long, env = "VESTIBULE_PASSWORD_THREADS", value_parser = clap::value_parser!(u8).range(1..))]
    password_threads: Option<u8>,
}

#[derive(Debug, Args)]
pub(crate) struct RotateArgs {
    #[command(flatten)]
    pub(crate) nodes: Nodes,
    /// A gateway was in other hands: no overlap. Everybody signs in again; guests keep their places, and codes go on working.
    #[arg(long)]
    lost: bool,
    /// With --lost: the old keys open nothing at all. Guests lose their places, and codes end.
    #[arg(long, requires = "lost")]
    spare_nothing: bool,
}

#[derive(Debug, Args)]
pub(crate) struct ErasuresArgs {
    #[command(flatten)]
    pub(crate) nodes: Nodes,
    /// Repeats those in this file instead: a list from this command, or the log of a gateway.
    #[arg(long, value_name = "FILE")]
    repeat: Option<PathBuf>,
}

impl SignInArgs {
    pub(crate) fn configure(&self, gateway: Gateway) -> anyhow::Result<Gateway> {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        let gateway = gateway.with_password_threads(self.password_threads.map_or(cores / 4, usize::from));
        let Some(path) = &self.sign_in else { return Ok(gateway) };
        let read = || anyhow::Ok(vestibule_auth::provider::read(&std::fs::read_to_string(path)?)?);
        Ok(gateway.with_sign_in_providers(
            read().with_context(|| format!("the sign-in settings in {} cannot be used", path.display()))?,
        ))
    }
}

impl RotateArgs {
    /// Gives what to tell the operator.
    pub(crate) async fn run(&self, gateway: &Gateway) -> Result<&'static str, GatewayError> {
        let (old, message) = match (self.lost, self.spare_nothing) {
            (false, _) => {
                (OldKeys::Overlap, "The keys have turned. What the old ones have signed counts for 30 more days.")
            }
            (true, false) => (
                OldKeys::Retire,
                "The keys have turned. Within 5 seconds the old ones open only what guests have, and codes.\n\
                 The lost gateway's certificate can read the new keys too: make sure that no node accepts it any more.",
            ),
            (true, true) => (OldKeys::Drop, "The keys have turned. Within 5 seconds the old ones open nothing."),
        };
        gateway.rotate_keys(old).await.map(|()| message)
    }
}

impl ErasuresArgs {
    /// The text to repeat, if a file is named.
    pub(crate) fn text(&self) -> anyhow::Result<Option<String>> {
        self.repeat.as_deref().map(read_erasures).transpose()
    }
}

/// The lines of a file that may name erasures.
fn read_erasures(path: &Path) -> anyhow::Result<String> {
    use std::io::BufRead;
    let read = || {
        let lines = std::io::BufReader::new(std::fs::File::open(path)?).split(b'\n');
        let lines = lines.map(|line| line.map(|line| String::from_utf8_lossy(&line).into_owned() + "\n"));
        lines
            .filter(|line| line.as_ref().map_or(true, |line| line.contains("erasure:")))
            .collect::<std::io::Result<String>>()
    };
    read().with_context(|| format!("cannot read {}", path.display()))
}

/// Leaves erasures in the data of a node that is being restored.
pub(crate) fn store_pending_erasures(from: Option<&Path>, data: &Path) -> anyhow::Result<()> {
    let Some(from) = from else {
        eprintln!(
            "warning: whoever was erased since this backup is back. Give --erasures, or run `ctl erasures --repeat` later."
        );
        return Ok(());
    };
    std::fs::write(data.join(ERASURES_FILE), read_erasures(from)?).context("cannot write the erasures")
}

/// Repeats the erasures of a restore, gives operators their key, and turns the keys when they are so many days old. It never ends.
/// Each node does it with its own certificate; of two that turn the keys at once, the second is refused.
pub(crate) async fn run_maintenance(mut listens: SocketAddr, security: Security, data: PathBuf, key_days: u16) {
    if listens.ip().is_unspecified() {
        listens.set_ip(if listens.is_ipv4() { Ipv4Addr::LOCALHOST.into() } else { Ipv6Addr::LOCALHOST.into() });
    }
    let (path, mut is_first) = (data.join(ERASURES_FILE), true);
    loop {
        tokio::time::sleep(if is_first { RETRY_DELAY } else { KEY_CHECK_INTERVAL }).await;
        let cluster = GrpcCluster::new(vec![listens.to_string()], security.connector());
        let gateway = Gateway::with_payments(
            GatewayConfig::default(),
            cluster,
            Arc::new(SystemClock),
            Arc::new(SystemIds),
            Arc::new(NoPayments),
        );
        let work = async {
            if let Ok(text) = std::fs::read_to_string(&path) {
                let count = gateway.repeat_erasures(&text).await?;
                tracing::info!(count, "the erasures since the backup are repeated");
                // If it stays, they are repeated once more.
                let _ = std::fs::remove_file(&path);
            }
            gateway.mind_keys((key_days > 0).then(|| Duration::from_secs(u64::from(key_days) * 24 * 60 * 60))).await
        };
        match work.await {
            Ok(has_rotated) => {
                has_rotated.then(|| tracing::info!("the keys of tokens have turned"));
                is_first = false;
            }
            Err(error) if is_first || error.code == "version_mismatch" => {
                tracing::debug!(%error, "the keys are looked at later")
            }
            Err(error) => tracing::warn!(%error, "the age of the token keys cannot be checked"),
        }
    }
}
