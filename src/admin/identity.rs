//! Sign-in options, `ctl rotate-keys` and `ctl erasures`, and each node's background task for key rotation and erasure
//! replay.

use crate::cli::{ErasuresArgs, RotateArgs, SignInArgs};
use crate::security::Security;
use anyhow::Context;
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::GrpcCluster;
use vestibule_gateway::{Gateway, GatewayConfig, GatewayError, NoPayments, OldKeys};
use vestibule_raft::seams::{SystemClock, SystemIds};

/// The file in a restored node's data directory that lists the erasures to replay.
const ERASURES_FILE: &str = "erasures-to-repeat";
/// How often a node checks the age of the keys. Until the first success, it retries after `RETRY_DELAY`.
const KEY_CHECK_INTERVAL: Duration = Duration::from_secs(60 * 60);
const RETRY_DELAY: Duration = Duration::from_secs(5);

impl SignInArgs {
    pub(crate) fn configure(&self, gateway: Gateway) -> anyhow::Result<Gateway> {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        let threads = self.password_threads.map_or(cores / 4, usize::from);
        let gateway =
            gateway.with_password_cpu_limit(threads, cores as f64 * f64::from(self.password_cpu_share) / 100.0);
        Ok(gateway.with_sign_in_providers(self.providers()?))
    }

    /// The identity providers of the settings. Without settings there are none.
    pub(crate) fn providers(&self) -> anyhow::Result<Vec<vestibule_auth::provider::Provider>> {
        let Some(path) = &self.sign_in else { return Ok(Vec::new()) };
        let read = || anyhow::Ok(vestibule_auth::provider::read(&crate::config::read_settings(path)?)?);
        read().with_context(|| format!("the sign-in settings in {} cannot be used", path.display()))
    }
}

impl RotateArgs {
    /// Rotates the keys and returns a message for the operator.
    pub(crate) async fn run(&self, gateway: &Gateway) -> Result<&'static str, GatewayError> {
        let (old, message) = match (self.compromised, self.revoke_all) {
            (false, _) => {
                (OldKeys::Overlap, "Keys rotated. Tokens signed with the old keys stay valid for 30 more days.")
            }
            (true, false) => (
                OldKeys::Retire,
                "Keys rotated. Within 5 seconds the old keys will be valid only for guest tokens and codes.\n\
                 The compromised gateway's certificate can read the new keys too: make sure that no node accepts it any more.",
            ),
            (true, true) => (OldKeys::Drop, "Keys rotated. Within 5 seconds the old keys will be invalid."),
        };
        gateway.rotate_keys(old).await.map(|()| message)
    }
}

impl ErasuresArgs {
    /// The erasures to replay, if a file was given.
    pub(crate) fn text(&self) -> anyhow::Result<Option<String>> {
        self.repeat.as_deref().map(read_erasures).transpose()
    }
}

/// Reads the lines of a file that may contain erasure tombstones.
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

/// Stores erasures in a restored node's data directory, for replay after startup: those in the file `from`, and those
/// `stored` beside the backup.
pub(crate) fn store_pending_erasures(from: Option<&Path>, stored: Option<String>, data: &Path) -> anyhow::Result<()> {
    let given = from.map(read_erasures).transpose()?;
    if given.is_none() && stored.is_some() {
        eprintln!(
            "note: the erasures stored beside the backup are repeated. For later ones, run `ctl erasures --repeat`."
        );
    } else if given.is_none() {
        eprintln!(
            "warning: this restore brings back any personal data that was erased after this backup. \
             Pass --erasures, or run `ctl erasures --repeat` later."
        );
    }
    let all: String = stored.into_iter().chain(given).collect();
    if all.is_empty() {
        return Ok(());
    }
    std::fs::write(data.join(ERASURES_FILE), all).context("cannot write the erasures")
}

/// Runs forever: replays erasures after a restore, creates the operator key, and rotates keys older than `key_days`.
/// Every node runs this with its own certificate; if two rotate concurrently, the second is refused.
pub(crate) async fn run_maintenance(mut listens: SocketAddr, security: Security, data: PathBuf, key_days: u16) {
    if listens.ip().is_unspecified() {
        listens.set_ip(if listens.is_ipv4() { Ipv4Addr::LOCALHOST.into() } else { Ipv6Addr::LOCALHOST.into() });
    }
    let path = data.join(ERASURES_FILE);
    let mut is_first = true;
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
                tracing::info!(event = "erasures_replayed", count, "replayed the erasures made since the backup");
                // If removal fails, the erasures are just replayed again.
                let _ = std::fs::remove_file(&path);
            }
            gateway.mind_keys((key_days > 0).then(|| Duration::from_secs(u64::from(key_days) * 24 * 60 * 60))).await
        };
        match work.await {
            Ok(has_rotated) => {
                has_rotated.then(|| tracing::info!(event = "token_keys_rotated", "token keys rotated"));
                is_first = false;
            }
            Err(error) if is_first || error.code == "version_mismatch" => {
                tracing::debug!(%error, "token key check failed; will retry")
            }
            Err(error) => {
                tracing::warn!(event = "token_keys_check_failed", %error, "the age of the token keys cannot be checked")
            }
        }
    }
}
