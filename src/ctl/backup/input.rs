//! Opens a stored backup for `verify-backup` and `restore`.

use super::catalogue;
use super::files;
use super::keys::Keys;
use super::log_directory::LogDirectory;
use super::store::{Location, Store, copy_to_scratch};
use crate::cli::{SourceArgs, StorageArgs};
use anyhow::{Context, bail, ensure};
use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use vestibule_raft::data::backup::{BackupHead, Verified};

/// The maximum size of one list of erasures, in bytes: enough for millions.
const ERASURES_LEN_MAX: u64 = 256 << 20;

/// A backup that can be read more than once. An encrypted one is decrypted in memory as it is read.
pub(crate) struct Input {
    path: PathBuf,
    file: File,
    /// Where the backup came from, unless that was standard input.
    store: Option<Store>,
    storage: StorageArgs,
    pub(super) keys: Keys,
}

impl Input {
    pub(crate) async fn open(path: &Path, source: &SourceArgs) -> anyhow::Result<Self> {
        let keys = Keys::read(source.identity.as_deref())?;
        let storage = source.storage.clone();
        let (file, store) = match Location::parse(path, &storage.s3)? {
            Location::Stream => (copy_to_scratch(io::stdin(), &storage).context("cannot read standard input")?, None),
            Location::File(store, name) => (store.open(&name, &storage).await?, Some(store)),
            // All nodes must be restored from the same backup, and a newer one could appear between them.
            Location::Directory(store) => match catalogue::newest_backup(&store).await? {
                Some(_) if !LogDirectory::list(&store).await?.is_empty() => bail!(
                    "{} has a continuous backup: turn it into one file with `vestibule ctl replay`",
                    path.display()
                ),
                Some(newest) => bail!("name one backup instead of a directory; the newest is {}", newest.display()),
                None => bail!("{} has no backup", path.display()),
            },
        };
        Ok(Self { path: path.to_owned(), file, store, storage, keys })
    }

    /// Reads the whole backup, and checks everything in it.
    pub(crate) fn verify(&self) -> anyhow::Result<Verified> {
        files::verify(self.reader()?, &self.path)
    }

    /// Says up to when the data is complete.
    pub(crate) fn report_completeness(&self, verified: &Verified) {
        eprintln!("note: the data is complete up to {}.", catalogue::time_of(&verified.head));
    }

    /// Fails if continuous backup has stored a log beside this backup that goes on after it.
    pub(crate) async fn require_no_later_log(&self, verified: &Verified) -> anyhow::Result<()> {
        let is_scheduled = self.path.file_name().and_then(|name| catalogue::Entry::parse(name.to_str()?)).is_some();
        let Some(store) = self.store.as_ref().filter(|_| is_scheduled) else { return Ok(()) };
        // The operator may have permission to read only this one file. `erasures` reports that.
        let Ok(logs) = LogDirectory::list(store).await else { return Ok(()) };
        for log in logs.iter().filter(|log| log.history == verified.history()) {
            ensure!(
                log.end().await? <= verified.head.begun_at,
                "the log beside this backup goes on after {}, and this restore would lose its orders. Restore the \
                 result of `vestibule ctl replay` instead, or pass --discard-later-orders",
                catalogue::time_of(&verified.head)
            );
        }
        Ok(())
    }

    /// Reads the backup from its start. Earlier readers must not be used afterwards.
    pub(crate) fn reader(&self) -> anyhow::Result<Box<dyn Read>> {
        self.keys.decrypt(&self.file).with_context(|| format!("cannot read {}", self.path.display()))
    }

    /// The erasures that this and later backups of the cluster stored in the same directory, or that a replay stored beside it.
    /// `None` if there is no such list, as for a backup with a name of the operator's choice.
    pub(crate) async fn erasures(&self, head: &BackupHead) -> anyhow::Result<Option<String>> {
        let Some(store) = &self.store else { return Ok(None) };
        let names = match store.list().await {
            Ok(names) => names,
            // The operator may have permission to read only this one file.
            Err(error) => {
                eprintln!("warning: cannot look for later erasures: {error:#}");
                return Ok(None);
            }
        };
        // Every list is read, because a cluster drops a tombstone after 400 days.
        let mut all = None::<BTreeSet<String>>;
        let of_replay = files::with_suffix(&self.path, "erasures");
        let is_list = |name: &&String| {
            of_replay.ends_with(name) || catalogue::Entry::parse(name).is_some_and(|it| it.has_erasures_for(head))
        };
        for name in names.iter().filter(is_list).map(PathBuf::from) {
            let file = store.open(&name, &self.storage).await?;
            let read = || {
                let text = io::read_to_string(self.keys.decrypt(&file)?.take(ERASURES_LEN_MAX + 1))?;
                ensure!(text.len() as u64 <= ERASURES_LEN_MAX, "it is longer than {ERASURES_LEN_MAX} bytes");
                Ok(text)
            };
            let text =
                read().with_context(|| format!("cannot read the erasures in {}", store.path(&name).display()))?;
            all.get_or_insert_default().extend(text.lines().map(|line| format!("{line}\n")));
        }
        Ok(all.map(String::from_iter))
    }
}
