//! `vestibule ctl backup --follow`: connects the shipper to a backup directory.

use super::Job;
use super::checksum::{Checksum, check_error};
use super::log_directory::LogDirectory;
use super::store::Store;
use crate::process::shutdown::shutdown_signal;
use anyhow::{anyhow, bail};
use futures::FutureExt;
use std::collections::BTreeMap;
use std::convert::Infallible;
use std::io::Read;
use std::process::ExitCode;
use std::sync::Arc;
use std::time::Duration;
use tokio::runtime::Handle;
use tokio::sync::Semaphore;
use vestibule_cluster::admin::Admin;
use vestibule_engine::Timestamp;
use vestibule_raft::data::backup::{CheckDepth, CheckError, Shipper, ShipperStore};
use vestibule_raft::seams::{IdSource, SystemIds};

/// The maximum number of calls to the store in progress, including those that the shipper has given up but a hung mount still blocks.
const THREADS_MAX: usize = 10;
/// How often the shipper makes sure that the cluster expects it, which a rollback can undo.
const ANNOUNCE_INTERVAL: Duration = Duration::from_secs(60);

struct Destination {
    job: Arc<Job>,
    store: Store,
    log: LogDirectory,
    threads: Arc<Semaphore>,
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
    let shipper = tokio::select! {
        connected = Shipper::connect(job.cluster.clone(), &destination) => connected.map_err(|why| anyhow!("cannot read the log: {why}"))?,
        () = stop.clone() => return Ok(ExitCode::SUCCESS),
    };
    let replaced = job.cluster.replaced();
    let log = LogDirectory::new(&store, shipper.cluster(), shipper.history());
    tracing::info!(event = "archive_started", archive = log.name(), "continuous backup has started");
    let interval = Duration::from_secs(60) * job.args.full_every_minutes;
    let admin = Admin::new(job.cluster.clone(), Arc::new(SystemIds));
    let destination = Destination { job, store, log, threads: Arc::new(Semaphore::new(THREADS_MAX)) };
    tokio::select! {
        () = shipper.run(&destination, interval, stop) => Ok(ExitCode::SUCCESS),
        never = keep_expected(&admin) => match never {},
        () = replaced => bail!("another cluster has taken over the nodes' addresses: start again to back that one up"),
    }
}

/// Makes `ctl status` fail once this shipper stops. A failure is retried.
async fn keep_expected(admin: &Admin) -> Infallible {
    let mut retry_delay = Duration::from_secs(1);
    loop {
        let is_expected = admin.expects_continuous_backup().await.is_ok_and(|is_expected| is_expected);
        if is_expected || admin.expect_continuous_backup(true).await.is_ok() {
            retry_delay = ANNOUNCE_INTERVAL;
        }
        tokio::time::sleep(retry_delay).await;
        retry_delay = (retry_delay * 2).min(ANNOUNCE_INTERVAL);
    }
}

impl Destination {
    /// Runs work that blocks on files on its own thread. Dropping the future ends the work at its next wait.
    async fn on_own_thread<T: Send + 'static>(
        &self,
        work: impl AsyncFnOnce() -> T + Send + 'static,
    ) -> Result<T, String> {
        let permit = self.threads.clone().try_acquire_owned().map_err(|_| "earlier calls to the store still hang")?;
        let (mut done, result) = tokio::sync::oneshot::channel();
        tokio::task::spawn_blocking(|| {
            let _permit = permit;
            Handle::current().block_on(async move {
                tokio::select! {
                    result = work() => drop(done.send(result)),
                    () = done.closed() => {}
                }
            });
        });
        result.await.map_err(|_| "the task panicked".to_owned())
    }
}

impl ShipperStore for Destination {
    async fn put_object(&self, polled_at: Timestamp, previous: Timestamp, object: &[u8]) -> Result<(), String> {
        let job = self.job.clone();
        let log = self.log.clone();
        let object = object.to_vec();
        let put = async move || {
            let mut content = Vec::new();
            job.encrypt(&object[..])?.read_to_end(&mut content)?;
            log.put(polled_at, previous, &content, !job.recipients.is_empty()).await
        };
        self.on_own_thread(put).await?.map_err(|error| format!("{error:#}"))
    }

    async fn take_backup(&self) -> Result<String, String> {
        let job = self.job.clone();
        let store = self.store.clone();
        let taken = self.on_own_thread(async move || job.add_to_directory(&store).await).await?;
        let (name, checksum) = taken.map_err(|error| format!("{error:#}"))?;
        Ok(format!("{checksum} {name}"))
    }

    async fn has_backup(&self, file: &str, depth: CheckDepth) -> Result<bool, CheckError> {
        let Some((checksum, name)) = file.split_once(' ') else { return Ok(false) };
        let Some(checksum) = Checksum::parse(checksum) else { return Ok(false) };
        let name = name.to_owned();
        let store = self.store.clone();
        let check = async move || match store.sizes().await.map_err(check_error)?.get(&name) {
            Some(&len) => checksum.matches(&store, &name, len, depth).await,
            None => Ok(false),
        };
        self.on_own_thread(check).await.map_err(CheckError::Failed)?
    }

    async fn intact_objects(
        &self,
        since: Timestamp,
        depth: CheckDepth,
    ) -> Result<BTreeMap<Timestamp, Timestamp>, CheckError> {
        let log = self.log.clone();
        self.on_own_thread(async move || log.intact_objects(since, depth).await).await.map_err(CheckError::Failed)?
    }
}
