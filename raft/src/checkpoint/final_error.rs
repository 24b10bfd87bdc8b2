//! A fail-stop wrapper for the checkpoint store: the first error is permanent.

use super::outage::is_recoverable;
use super::progress::CheckpointerStatus;
use crate::seams::{CheckpointStore, StoredChanges, StoredRows};
use futures::future::BoxFuture;
use std::io;
use std::sync::{Arc, OnceLock};
use tokio::sync::watch;
use vestibule_engine::Level;

/// Stops the node after the store's first failed write. A failed flush may have lost rows of any group, and the next
/// flush would succeed without them. A full disk and corruption are exceptions, which cause a rebuild of the store.
pub(super) struct FailStopStore {
    store: Arc<dyn CheckpointStore>,
    fail: watch::Sender<CheckpointerStatus>,
    first_error: OnceLock<String>,
}

impl FailStopStore {
    pub(super) fn new(store: Arc<dyn CheckpointStore>, fail: watch::Sender<CheckpointerStatus>) -> Self {
        Self { store, fail, first_error: OnceLock::new() }
    }

    async fn run_write(&self, change: BoxFuture<'_, io::Result<()>>) -> io::Result<()> {
        self.require_healthy()?;
        change.await.inspect_err(|error| {
            if !is_recoverable(error) {
                let reason = self.first_error.get_or_init(|| error.to_string()).clone();
                self.fail.send_replace(CheckpointerStatus::Failed(reason));
            }
        })
    }

    fn require_healthy(&self) -> io::Result<()> {
        match self.first_error.get() {
            Some(reason) => Err(io::Error::other(format!("the checkpoints failed before: {reason}"))),
            None => Ok(()),
        }
    }
}

impl CheckpointStore for FailStopStore {
    fn write<'a>(&'a self, namespace: &'a str, changes: StoredChanges) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(self.run_write(self.store.write(namespace, changes)))
    }

    fn get<'a>(&'a self, namespace: &'a str, key: &'a [u8]) -> BoxFuture<'a, io::Result<Option<Vec<u8>>>> {
        self.store.get(namespace, key)
    }

    fn scan<'a>(
        &'a self,
        namespace: &'a str,
        after: Option<&'a [u8]>,
        bytes_max: usize,
    ) -> BoxFuture<'a, io::Result<StoredRows>> {
        self.store.scan(namespace, after, bytes_max)
    }

    fn flush(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(self.run_write(self.store.flush()))
    }

    fn clear<'a>(&'a self, namespace: &'a str) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(self.run_write(self.store.clear(namespace)))
    }

    fn begin_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(self.run_write(self.store.begin_anew()))
    }

    fn abandon_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(self.run_write(self.store.abandon_anew()))
    }

    fn commit_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(self.run_write(self.store.commit_anew()))
    }

    fn should_drop_cache(&self, is_memory_low: bool) -> bool {
        self.store.should_drop_cache(is_memory_low)
    }

    fn drop_cache(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(self.run_write(self.store.drop_cache()))
    }

    fn shut_out_below(&self, level: Level) -> io::Result<()> {
        self.store.shut_out_below(level)
    }
}
