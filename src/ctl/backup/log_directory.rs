//! The files of one cluster's log archive: `CLUSTER-HISTORY.log/YYYYMMDDHH/TIME-RANDOM.log`, with `.age` if they are encrypted.
//!
//! There is a directory for each hour, because a listing ends after a million names.

use super::catalogue::{TIME_FORMAT, to_time};
use super::keys::Keys;
use super::store::Store;
use crate::cli::StorageArgs;
use anyhow::Context;
use futures::{StreamExt, TryStreamExt, stream};
use std::fs::File;
use std::io::{self, Read};
use std::path::Path;
use vestibule_engine::{Millis, Timestamp};
use vestibule_raft::data::backup::Archive;
use vestibule_raft::seams::{IdSource, SystemIds};

/// How long before a backup the objects begin that may continue it, in milliseconds. Another machine's clock dates the backup.
const MARGIN_MS: u64 = 5 * 60_000;
/// An entry is stamped before it is committed, so one that precedes a time can follow the watermark for that time.
const COMMIT_TIME_MAX: Millis = Millis::from_secs(30);
/// How many objects are downloaded or deleted at once.
const CONCURRENCY: usize = 16;

#[derive(Clone)]
pub(super) struct LogDirectory {
    pub(super) cluster: String,
    pub(super) history: u64,
    store: Store,
}

/// The beginning of the path of an object with this time. Paths sort by time.
fn stem(at: Timestamp) -> (String, String) {
    (to_time(at).strftime("%Y%m%d%H").to_string(), to_time(at).strftime(TIME_FORMAT).to_string())
}

fn first_needed(backup_at: Timestamp) -> (String, String) {
    stem(Timestamp(backup_at.0.saturating_sub(MARGIN_MS)))
}

impl LogDirectory {
    pub(super) fn new(parent: &Store, cluster: &str, history: u64) -> Self {
        Self { cluster: cluster.to_owned(), history, store: parent.child(&format!("{cluster}-{history:016x}.log")) }
    }

    /// The archives in a backup directory.
    pub(super) async fn list(parent: &Store) -> anyhow::Result<Vec<Self>> {
        let parse = |name: &String| {
            let (cluster, history) = name.strip_suffix(".log")?.rsplit_once('-').filter(|it| it.1.len() == 16)?;
            Some(Self::new(parent, cluster, u64::from_str_radix(history, 16).ok()?))
        };
        Ok(parent.list().await?.iter().filter_map(parse).collect())
    }

    pub(super) fn name(&self) -> String {
        format!("{}-{:016x}", self.cluster, self.history)
    }

    pub(super) async fn put(&self, at: Timestamp, content: impl Read, is_encrypted: bool) -> anyhow::Result<()> {
        let (hour, time) = stem(at);
        let suffix = if is_encrypted { ".age" } else { "" };
        let hour = self.store.child(&hour);
        self.store.create().and_then(|()| hour.create())?;
        hour.put(format!("{time}-{:08x}.log{suffix}", SystemIds.draw() as u32).as_ref(), content).await
    }

    async fn hours(&self) -> anyhow::Result<Vec<String>> {
        Ok(self.store.list().await?.into_iter().filter(|it| it.len() == 10 && it.parse::<u64>().is_ok()).collect())
    }

    /// Reads the objects that continue a backup, up to a time or to the end. A damaged object counts as missing.
    /// Also returns whether the last one is damaged, which leaves no gap that a replay would notice.
    pub(super) async fn load(
        &self,
        backup_at: Timestamp,
        until: Option<Timestamp>,
        keys: &Keys,
        storage: &StorageArgs,
    ) -> anyhow::Result<(Archive<File>, bool)> {
        let mut ends_damaged = false;
        let (_, begun) = stem(backup_at);
        let (first_hour, first) = first_needed(backup_at);
        let mut archive = Archive::new(self.history, super::files::scratch_file(storage)?);
        for hour in self.hours().await?.iter().filter(|hour| **hour >= first_hour).map(|hour| self.store.child(hour)) {
            let names = hour.list().await?;
            let names =
                names.iter().filter(|it| **it >= first && it.trim_end_matches(".age").ends_with(".log")).map(Path::new);
            let mut files = stream::iter(names)
                .map(async |name| anyhow::Ok((hour.path(name), hour.open(name, storage).await?)))
                .buffered(CONCURRENCY);
            while let Some((path, file)) = files.try_next().await? {
                match keys.decrypt(&file).and_then(|content| Ok(archive.add(content)?)) {
                    Ok(watermark) if until.is_some_and(|until| watermark > until + COMMIT_TIME_MAX) => {
                        return Ok((archive, false));
                    }
                    Ok(_) => ends_damaged = false,
                    Err(error) if is_damage(&error) => {
                        ends_damaged = true;
                        eprintln!("warning: skipping the damaged {}: {error:#}", path.display())
                    }
                    // It may be encrypted for an earlier key. If it was needed, the replay finds a gap.
                    Err(_) if path.file_name().is_some_and(|name| *name < *begun) => {}
                    Err(error) => return Err(error).with_context(|| format!("cannot read {}", path.display())),
                }
            }
        }
        Ok((archive, ends_damaged))
    }

    /// Deletes the hours that no replay from this backup, or from a later one, reads.
    pub(super) async fn prune_before(&self, backup_at: Timestamp) -> anyhow::Result<()> {
        let (first_hour, _) = first_needed(backup_at);
        for hour in self.hours().await?.iter().filter(|hour| **hour < first_hour).map(|hour| self.store.child(hour)) {
            let names = hour.list().await?;
            stream::iter(&names)
                .map(|name| hour.delete(name.as_ref()))
                .buffer_unordered(CONCURRENCY)
                .try_collect::<()>()
                .await?;
            hour.remove_if_empty();
        }
        Ok(())
    }
}

fn is_damage(error: &anyhow::Error) -> bool {
    matches!(error.downcast_ref(), Some(vestibule_age::Error::InvalidHeader))
        || error.downcast_ref::<io::Error>().is_some_and(|it| it.kind() == io::ErrorKind::InvalidData)
}
