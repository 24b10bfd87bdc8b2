//! `vestibule ctl backup --follow`: connects the shipper to a backup directory.

use super::log_directory::LogDirectory;
use super::store::Store;
use super::{Job, catalogue};
use crate::process::shutdown::shutdown_signal;
use anyhow::{anyhow, bail};
use futures::FutureExt;
use std::convert::Infallible;
use std::process::ExitCode;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::runtime::Handle;
use tokio::sync::Semaphore;
use vestibule_engine::Timestamp;
use vestibule_raft::data::backup::{ArchiveStore, Shipper};
use vestibule_raft::seams::{IdSource, SystemIds};

/// The maximum number of uploads in progress, including those that the shipper has given up but a hung mount still blocks.
const UPLOADS_MAX: usize = 8;
/// How long the shipper looks for its last full backup before it starts.
const LIST_TIMEOUT: Duration = Duration::from_secs(3);

/// How often it checks that the store still has one.
const CHECK_INTERVAL: Duration = Duration::from_secs(60);

struct Destination {
    job: Arc<Job>,
    log: LogDirectory,
    uploads: Arc<Semaphore>,
}

pub(super) async fn run(job: Job, store: Store) -> anyhow::Result<ExitCode> {
    let job = Arc::new(job);
    let stop = shutdown_signal()?.shared();
    store.create()?;
    crate::process::systemd::notify_ready();
    job.cluster.identify_as("backup", SystemIds.draw() as u32, crate::cli::VERSION);
    let destination = match &store {
        Store::Local(directory) => directory.canonicalize()?.display().to_string(),
        Store::S3 { url, .. } => format!("{url} {}", job.args.storage.s3.endpoint().unwrap_or_default()),
    };
    // A new key begins with a new full backup.
    let destination = format!("{destination} {}", job.args.encrypt_to.join(","));
    let mut shipper = tokio::select! {
        connected = Shipper::connect(job.cluster.clone(), &destination) => connected.map_err(|why| anyhow!("cannot read the log: {why}"))?,
        () = stop.clone() => return Ok(ExitCode::SUCCESS),
    };
    let replaced = job.cluster.replaced();
    let log = LogDirectory::new(&store, shipper.cluster(), shipper.history());
    // A write-only key cannot list, and must rely on what the nodes remember.
    if let Ok(Ok(backups)) = tokio::time::timeout(LIST_TIMEOUT, catalogue::backups_of(&store, log.history)).await
        && backups.is_empty()
    {
        shipper.forget_backup();
    }
    tracing::info!(event = "archive_started", archive = log.name(), "continuous backup has started");
    let interval = Duration::from_secs(60) * job.args.full_every_minutes;
    let destination = Destination { job, log, uploads: Arc::new(Semaphore::new(UPLOADS_MAX)) };
    tokio::select! {
        () = shipper.run(&destination, interval, stop) => Ok(ExitCode::SUCCESS),
        never = destination.replace_lost_backups(&store) => match never {},
        () = replaced => bail!("another cluster has taken over the nodes' addresses: start again to back that one up"),
    }
}

impl Destination {
    /// The log is of no use without a full backup, which a lifecycle rule or a mistake may delete.
    async fn replace_lost_backups(&self, store: &Store) -> Infallible {
        let had_one = Arc::new(AtomicBool::new(false));
        loop {
            tokio::time::sleep(if had_one.load(Ordering::Relaxed) { CHECK_INTERVAL } else { CHECK_INTERVAL / 6 }).await;
            let job = self.job.clone();
            let store = store.clone();
            let history = self.log.history;
            let had_one = had_one.clone();
            let check = async move || match catalogue::backups_of(&store, history).await {
                Ok(backups) if had_one.fetch_or(!backups.is_empty(), Ordering::Relaxed) && backups.is_empty() => {
                    job.take().await
                }
                _ => Ok(()),
            };
            if let Err(error) = on_own_thread(check).await {
                tracing::warn!(
                    event = "archive_backup_lost",
                    error,
                    "a full backup failed, and the store has lost the earlier ones"
                );
            }
        }
    }
}

/// Runs work that blocks on files on its own thread. Dropping the future ends the work at its next wait.
async fn on_own_thread(work: impl AsyncFnOnce() -> anyhow::Result<()> + Send + 'static) -> Result<(), String> {
    let (mut done, result) = tokio::sync::oneshot::channel();
    tokio::task::spawn_blocking(|| {
        Handle::current().block_on(async move {
            tokio::select! {
                result = work() => drop(done.send(result)),
                () = done.closed() => {}
            }
        });
    });
    result.await.map_err(|_| "the task panicked")?.map_err(|error| format!("{error:#}"))
}

impl ArchiveStore for Destination {
    async fn put(&self, polled_at: Timestamp, object: &[u8]) -> Result<(), String> {
        let permit = self.uploads.clone().try_acquire_owned().map_err(|_| "earlier writes to the store still hang")?;
        let job = self.job.clone();
        let log = self.log.clone();
        let object = object.to_vec();
        on_own_thread(async move || {
            let _permit = permit;
            log.put(polled_at, job.encrypt(&object[..])?, !job.recipients.is_empty()).await
        })
        .await
    }

    async fn back_up(&self) -> Result<(), String> {
        let job = self.job.clone();
        on_own_thread(async move || job.take().await).await
    }
}
