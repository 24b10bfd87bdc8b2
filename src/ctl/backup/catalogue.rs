//! The names of the files in a backup directory, and their retention.
//!
//! Each run adds `CLUSTER-TIME-HISTORY.backup` and `.erasures`, with the suffix `.age` if they are encrypted. The history id
//! tells clusters of one name apart; older releases left it out. No file is ever modified, and other names are ignored.

use super::store::Store;
use jiff::{SignedDuration, Timestamp};
use std::path::PathBuf;
use vestibule_raft::data::backup::BackupHead;

pub(super) const TIME_FORMAT: &str = "%Y%m%dT%H%M%S%.3fZ";

/// A file that `ctl backup` has named. Entries sort by time.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Entry {
    pub(super) time: Timestamp,
    cluster: String,
    /// 0 if unknown.
    history: u64,
    kind: Kind,
    is_encrypted: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Backup,
    /// The output of `ctl erasures`, for restoring an earlier backup.
    Erasures,
}

impl Entry {
    pub(super) fn new(head: &BackupHead, history: u64, kind: Kind, is_encrypted: bool) -> Self {
        Self { time: time_of(head), cluster: head.cluster.clone(), history, kind, is_encrypted }
    }

    pub(super) fn name(&self) -> String {
        let kind = if self.kind == Kind::Backup { "backup" } else { "erasures" };
        let suffix = if self.is_encrypted { ".age" } else { "" };
        let history = if self.history == 0 { String::new() } else { format!("-{:016x}", self.history) };
        format!("{}-{}{history}.{kind}{suffix}", self.cluster, self.time.strftime(TIME_FORMAT))
    }

    pub(super) fn parse(name: &str) -> Option<Self> {
        let (stem, kind) = name.strip_suffix(".age").unwrap_or(name).rsplit_once('.')?;
        let history = stem.rsplit_once('-').and_then(|(stem, id)| Some((stem, u64::from_str_radix(id, 16).ok()?)));
        let (stem, history) = history.unwrap_or((stem, 0));
        let (cluster, time) = stem.rsplit_once('-')?;
        let kind = if kind == "backup" { Kind::Backup } else { Kind::Erasures };
        let time = time.parse().ok()?;
        let is_encrypted = name.ends_with(".age");
        Some(Self { time, cluster: cluster.to_owned(), history, kind, is_encrypted })
            .filter(|entry| entry.name() == name)
    }

    /// Whether this lists erasures that a restore of the backup with this header must replay.
    pub(super) fn has_erasures_for(&self, head: &BackupHead) -> bool {
        self.kind == Kind::Erasures && self.cluster == head.cluster && self.time >= time_of(head)
    }
}

pub(super) fn time_of(head: &BackupHead) -> Timestamp {
    to_time(head.begun_at)
}

pub(super) fn from_time(time: Timestamp) -> vestibule_engine::Timestamp {
    vestibule_engine::Timestamp(time.as_millisecond().try_into().unwrap_or(0))
}

pub(super) fn to_time(at: vestibule_engine::Timestamp) -> Timestamp {
    let time = i64::try_from(at.0).ok().and_then(|millis| Timestamp::from_millisecond(millis).ok());
    time.unwrap_or(Timestamp::MAX)
}

/// The entries of a store, the oldest first.
pub(super) async fn list(store: &Store) -> anyhow::Result<Vec<Entry>> {
    let mut entries: Vec<Entry> = store.list().await?.iter().filter_map(|name| Entry::parse(name)).collect();
    entries.sort();
    Ok(entries)
}

/// The backups of the cluster with this history id, the oldest first.
pub(super) async fn backups_of(store: &Store, history: u64) -> anyhow::Result<Vec<Entry>> {
    Ok(list(store).await?.into_iter().filter(|entry| entry.kind == Kind::Backup && entry.history == history).collect())
}

/// The path of the newest backup of any cluster. One that a wrong clock has dated in the future comes last.
pub(super) async fn newest_backup(store: &Store) -> anyhow::Result<Option<PathBuf>> {
    let limit = Timestamp::now() + SignedDuration::from_mins(5);
    let backups = list(store).await?.into_iter().filter(|entry| entry.kind == Kind::Backup);
    let (past, future): (Vec<Entry>, Vec<Entry>) = backups.partition(|entry| entry.time <= limit);
    if let Some(latest) = future.last() {
        eprintln!(
            "warning: {} is dated in the future: this machine's clock is wrong, or the backup machine's was",
            latest.name()
        );
    }
    let newest = past.last().or(future.last());
    Ok(newest.map(|entry| store.path(entry.name().as_ref())))
}

/// Which backups to keep. A backup is kept if either rule keeps it.
pub(super) struct Retention {
    pub(super) count: Option<u32>,
    pub(super) days: Option<u16>,
}

impl Retention {
    /// The entries to delete now that the backup `head` is stored. `entries` are sorted. Only earlier files of the same
    /// history expire, so a wrong clock in another run cannot make this one delete its own backup.
    pub(super) fn expired<'a>(&self, entries: &'a [Entry], head: &BackupHead, history: u64) -> Vec<&'a Entry> {
        let now = time_of(head);
        let earlier = || entries.iter().filter(|entry| entry.history == history && history != 0 && entry.time < now);
        let age_max = SignedDuration::from_hours(24 * i64::from(self.days.unwrap_or(0)));
        // The new backup is the first of `count`.
        let counted = earlier().rev().filter(|entry| entry.kind == Kind::Backup);
        let oldest_counted = counted.take(self.count.map_or(0, |count| count as usize - 1)).last();
        let oldest_counted = oldest_counted.map_or(now, |entry| entry.time);
        earlier().filter(|entry| entry.time < oldest_counted && now.duration_since(entry.time) > age_max).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn head(cluster: &str, day: u64) -> BackupHead {
        BackupHead { cluster: cluster.to_owned(), begun_at: vestibule_engine::Timestamp(day * 86_400_000), groups: 1 }
    }

    #[test]
    fn only_generated_names_are_entries() {
        for (history, id) in [(0, ""), (0xab, "-00000000000000ab")] {
            let entry = Entry::new(&head("eu-1.b", 1), history, Kind::Backup, true);
            assert_eq!(entry.name(), format!("eu-1.b-19700102T000000.000Z{id}.backup.age"));
            assert_eq!(Entry::parse(&entry.name()), Some(entry));
        }
        for name in ["monday.backup", "a-19700102T000000Z.backup", "a-19700102T000000.000Z.backup.draft", "a-.age"] {
            assert_eq!(Entry::parse(name), None, "{name}");
        }
    }

    #[test]
    fn backup_expires_only_if_no_rule_keeps_it() {
        // The first two have the same name, but an unknown history and another one.
        let runs = [(0, 0), (6, 0), (7, 1), (7, 2), (7, 8), (7, 9), (7, 10), (7, 99)];
        let files =
            |(history, day)| [Kind::Backup, Kind::Erasures].map(|it| Entry::new(&head("a", day), history, it, false));
        let entries: Vec<Entry> = runs.into_iter().flat_map(files).collect();
        for (count, days, expired) in [
            (Some(1), None, &[1, 2, 8, 9][..]),
            (Some(3), None, &[1, 2]),
            (Some(9), None, &[]),
            (None, Some(1), &[1, 2, 8]),
            (Some(4), Some(1), &[1]),
            (Some(1), Some(8), &[1]),
        ] {
            let expected: Vec<Entry> = expired.iter().flat_map(|&day| files((7, day))).collect();
            let found = Retention { count, days }.expired(&entries, &head("a", 10), 7);
            assert_eq!(found, Vec::from_iter(&expected), "{count:?} backups, {days:?} days");
        }
    }
}
