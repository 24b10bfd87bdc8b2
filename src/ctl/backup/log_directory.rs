//! The files of one cluster's log archive: `CLUSTER-HISTORY.log/YYYYMMDDHH/TIME-PREVIOUS-SIZE_CRC-RANDOM.log`, with `.age` if
//! they are encrypted. `PREVIOUS` is the time of the object that this one continues, in milliseconds. Version 0.5.0 wrote `TIME-RANDOM.log`.
//!
//! There is a directory for each hour, because a listing ends after a million names.

use super::catalogue::{TIME_FORMAT, from_time, to_time};
use super::checksum::{Checksum, check_error};
use super::keys::Keys;
use super::store::Store;
use crate::cli::StorageArgs;
use anyhow::Context;
use futures::{StreamExt, TryStreamExt, stream};
use std::collections::BTreeMap;
use std::fs::File;
use std::io;
use std::path::Path;
use vestibule_engine::{Millis, Timestamp};
use vestibule_raft::data::backup::{Archive, CheckDepth, CheckError};
use vestibule_raft::seams::{IdSource, SystemIds};

/// How long before a backup the objects begin that may continue it, in milliseconds. A poll can take a while.
const MARGIN_MS: u64 = 5 * 60_000;
/// An entry is stamped before it is committed, so one that precedes a time can follow the watermark for that time.
const COMMIT_TIME_MAX: Millis = Millis::from_secs(30);
/// How many objects are downloaded or deleted at once.
const CONCURRENCY: usize = 16;
/// How many damaged objects a replay names.
const WARNINGS_MAX: u32 = 10;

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

/// What the name of an object says about it.
struct ObjectName {
    polled_at: Timestamp,
    previous: Timestamp,
    checksum: Checksum,
}

impl ObjectName {
    fn parse(name: &str) -> Option<Self> {
        let polled_at = time_of_object(name)?;
        let mut parts = name.split('-').skip(1);
        let previous = Timestamp(parts.next()?.parse().ok()?);
        Some(Self { polled_at, previous, checksum: Checksum::parse(parts.next()?)? })
    }
}

/// `None` for another file, such as a draft.
fn time_of_object(name: &str) -> Option<Timestamp> {
    let (time, _) = name.trim_end_matches(".age").strip_suffix(".log")?.split_once('-')?;
    time.parse().ok().map(from_time)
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

    pub(super) async fn put(
        &self,
        at: Timestamp,
        previous: Timestamp,
        content: &[u8],
        is_encrypted: bool,
    ) -> anyhow::Result<()> {
        let (hour, time) = stem(at);
        let suffix = if is_encrypted { ".age" } else { "" };
        let hour = self.store.child(&hour);
        self.store.create().and_then(|()| hour.create())?;
        let name =
            format!("{time}-{}-{}-{:08x}.log{suffix}", previous.0, Checksum::of(content)?, SystemIds.draw() as u32);
        hour.put(name.as_ref(), content).await
    }

    /// The times of the intact objects after `since`, each with that of the object which it continues.
    pub(super) async fn intact_objects(
        &self,
        since: Timestamp,
        depth: CheckDepth,
    ) -> Result<BTreeMap<Timestamp, Timestamp>, CheckError> {
        let mut intact = BTreeMap::new();
        if self.store.is_missing() {
            return Ok(intact);
        }
        let (first_hour, _) = stem(since);
        for hour in self.hours().await.map_err(check_error)?.iter().filter(|hour| **hour >= first_hour) {
            let hour = self.store.child(hour);
            let sizes = hour.sizes().await.map_err(check_error)?;
            let objects = sizes.iter().filter_map(|(name, len)| Some((name, *len, ObjectName::parse(name)?)));
            let mut checks = stream::iter(objects.filter(|(.., object)| object.polled_at > since))
                .map(async |(name, len, object)| {
                    let is_intact = object.checksum.matches(&hour, name, len, depth).await?;
                    Ok::<_, CheckError>(is_intact.then_some((object.polled_at, object.previous)))
                })
                .buffer_unordered(CONCURRENCY);
            while let Some(link) = checks.try_next().await? {
                intact.extend(link);
            }
        }
        Ok(intact)
    }

    /// The time of the newest object.
    pub(super) async fn end(&self) -> anyhow::Result<Timestamp> {
        for hour in self.hours().await?.iter().rev() {
            let names = self.store.child(hour).list().await?;
            if let Some(newest) = names.iter().filter_map(|name| time_of_object(name)).max() {
                return Ok(newest);
            }
        }
        Ok(Timestamp(0))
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
        let mut damaged_count = 0;
        let (_, begun) = stem(backup_at);
        let (first_hour, first) = first_needed(backup_at);
        let mut archive = Archive::new(self.history, super::files::scratch_file(storage)?);
        for hour in self.hours().await?.iter().filter(|hour| **hour >= first_hour).map(|hour| self.store.child(hour)) {
            let names = hour.list().await?;
            let names = names.iter().filter(|it| **it >= first && time_of_object(it).is_some()).map(Path::new);
            let mut files = stream::iter(names)
                .map(async |name| anyhow::Ok((hour.path(name), hour.open(name, storage).await?)))
                .buffered(CONCURRENCY);
            while let Some((path, file)) = files.try_next().await? {
                match keys.decrypt(&file).and_then(|content| Ok(archive.add(content)?)) {
                    Ok(watermark) if until.is_some_and(|until| watermark > until + COMMIT_TIME_MAX) => {
                        return Ok((archive, false));
                    }
                    Ok(_) => ends_damaged = false,
                    // It may be encrypted for an earlier key. If it was needed, the replay finds a gap.
                    Err(_) if path.file_name().is_some_and(|name| *name < *begun) => {}
                    Err(error) if is_damage(&error) => {
                        ends_damaged = true;
                        damaged_count += 1;
                        if damaged_count <= WARNINGS_MAX {
                            eprintln!("warning: skipping the damaged {}: {error:#}", path.display());
                        }
                    }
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

/// The age format cannot tell a damaged recipient from another key, so that counts as damage too.
pub(super) fn is_damage(error: &anyhow::Error) -> bool {
    error.downcast_ref::<io::Error>().is_some_and(|it| it.kind() == io::ErrorKind::InvalidData)
}
