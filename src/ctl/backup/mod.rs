//! `vestibule ctl backup`, `verify-backup` and `replay`.
//!
//! `export` copies a cluster's state to a local file, which is verified before it is encrypted and stored. `store` is
//! a local directory or an S3 prefix, and `catalogue` names the backups in it and decides which have expired. `input`
//! opens a stored backup. For continuous backup, `follow` writes a `log_directory`, which it checks by `checksum`,
//! and `replay` reads it.

mod catalogue;
mod checksum;
#[cfg(feature = "encryption")]
mod encryption;
mod export;
mod files;
mod follow;
mod input;
mod keys;
mod log_directory;
#[cfg(not(feature = "encryption"))]
mod no_encryption;
mod replay;
mod store;

pub(crate) use files::{create_private_file, sync_parent, write_atomically};
pub(crate) use input::Input;
pub(crate) use replay::{replay, verify_log};

use crate::admin::local_gateway::with_retries;
use crate::cli::{BackupArgs, SourceArgs};
use crate::process::exit_code::invalid_config;
use crate::security;
use anyhow::{Context, anyhow, bail, ensure};
use catalogue::{Entry, Kind, Retention};
use checksum::Checksum;
use data_encoding::HEXLOWER;
use encryption::Recipient;
use log_directory::LogDirectory;
#[cfg(not(feature = "encryption"))]
use no_encryption as encryption;
use std::io::{self, BufRead, IsTerminal, Read, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Arc;
use store::{Location, Store};
use vestibule_cluster::GrpcCluster;
use vestibule_cluster::admin::Admin;
use vestibule_raft::data::backup::{BackupHead, Verified};
use vestibule_raft::seams::SystemIds;

/// A backup whose options have been checked.
pub(crate) struct Job {
    args: BackupArgs,
    cluster: Arc<GrpcCluster>,
    location: Location,
    recipients: Vec<Recipient>,
}

impl Job {
    /// Checks the options, and connects to nothing yet.
    pub(crate) fn new(args: &BackupArgs) -> anyhow::Result<Self> {
        let location = Location::parse(&args.out, &args.storage.s3)?;
        ensure!(
            matches!(location, Location::Directory(_))
                || args.is_retention_inherited
                || args.keep.is_none() && args.keep_days.is_none(),
            "--keep and --keep-days need a directory: end --out with a slash"
        );
        let recipients = parse_recipients(&args.encrypt_to)?;
        let cluster = security::cluster(&args.nodes)?;
        if args.follow && !matches!(location, Location::Directory(_)) {
            return Err(invalid_config(anyhow!("--follow needs a directory: end --out with a slash")));
        }
        if args.follow && !args.unencrypted && recipients.is_empty() {
            return Err(invalid_config(anyhow!(
                "the log contains signing keys and personal data: pass --encrypt-to, or --unencrypted"
            )));
        }
        Ok(Self { args: args.clone(), cluster, location, recipients })
    }

    pub(crate) async fn run(self) -> anyhow::Result<ExitCode> {
        if let (Location::Directory(store), true) = (&self.location, self.args.follow) {
            let store = store.clone();
            return follow::run(self, store).await;
        }
        self.take().await.map(|()| ExitCode::SUCCESS)
    }

    /// Takes one full backup. It is recorded, and older ones are deleted, only after it is verified and stored.
    async fn take(&self) -> anyhow::Result<()> {
        match &self.location {
            Location::Stream => {
                ensure!(!io::stdout().is_terminal(), "standard output is a terminal: redirect it");
                let (verified, mut content) = self.export_to_scratch(&export::head(&self.cluster).await?).await?;
                let mut stdout = io::stdout().lock();
                io::copy(&mut content, &mut stdout).and_then(|_| stdout.flush()).context("cannot write the backup")?;
                eprint!("{}", report(Path::new("-"), &verified, self.args.json));
                if !self.args.json {
                    eprintln!(
                        "note: once the backup is stored, tell the monitoring with `vestibule ctl record-backup`"
                    );
                }
            }
            Location::File(store, name) => {
                let store = store.require_absent(name).await?;
                let head = export::head(&self.cluster).await?;
                self.store(&head, &store, name).await?;
                self.record(&head).await;
            }
            Location::Directory(store) => {
                self.add_to_directory(store).await?;
            }
        }
        Ok(())
    }

    /// Takes a full backup with its list of erasures, and applies the retention. Returns the backup's name and checksum.
    async fn add_to_directory(&self, store: &Store) -> anyhow::Result<(String, Checksum)> {
        store.create()?;
        let head = export::head(&self.cluster).await?;
        let history = export::history(&self.cluster).await?;
        let entry = |kind| Entry::new(&head, history, kind, !self.recipients.is_empty());
        let name = entry(Kind::Backup).name();
        let (verified, checksum) = self.store(&head, store, name.as_ref()).await?;
        ensure!(
            [0, verified.history()].contains(&history),
            "another cluster took over the nodes' addresses during the backup"
        );
        let erasures = self.erasures().await.context("the backup is stored, but the erasures cannot be read")?;
        store.put(entry(Kind::Erasures).name().as_ref(), self.encrypt(erasures.as_bytes())?).await?;
        self.record(&head).await;
        match self.prune(&head, history, store).await {
            Err(error) if self.args.follow => tracing::warn!(
                event = "backup_retention_failed",
                error = format!("{error:#}"),
                "expired backups or log files cannot be deleted"
            ),
            pruned => pruned.context("the backup is stored, but old ones cannot be deleted")?,
        }
        Ok((name, checksum))
    }

    async fn store(&self, head: &BackupHead, store: &Store, name: &Path) -> anyhow::Result<(Verified, Checksum)> {
        let mut checksum = Checksum::default();
        let verified = if matches!(store, Store::Local(_)) && self.recipients.is_empty() {
            // This needs no scratch space, and verifies the stored file itself.
            let write = async |draft: &Path| export::write(&self.cluster, head, &create_private_file(draft)?).await;
            let verified = write_atomically(&store.path(name), write).await?;
            ensure!(store.copy_if_present(name, &mut checksum).await?, "the new backup has disappeared");
            verified
        } else {
            let (verified, content) = self.export_to_scratch(head).await?;
            store.put(name, checksum.tee(content)).await?;
            verified
        };
        if self.args.follow && !self.args.json {
            tracing::info!(event = "backup_stored", file = %store.path(name).display(), "stored a full backup");
        } else {
            print!("{}", report(&store.path(name), &verified, self.args.json));
        }
        Ok((verified, checksum))
    }

    /// Exports and verifies the cluster's state, and returns the bytes to store.
    async fn export_to_scratch(&self, head: &BackupHead) -> anyhow::Result<(Verified, Box<dyn Read>)> {
        let file = files::scratch_file(&self.args.storage)?;
        export::write(&self.cluster, head, &file).await?;
        let verified = files::verify(files::read_from_start(&file)?, Path::new("the temporary copy"))?;
        Ok((verified, self.encrypt(files::read_from_start(&file)?)?))
    }

    fn encrypt<'r>(&self, content: impl BufRead + 'r) -> anyhow::Result<Box<dyn Read + 'r>> {
        encrypt(content, &self.recipients)
    }

    /// The tombstones of the cluster's erasures, one on each line.
    async fn erasures(&self) -> anyhow::Result<String> {
        let lines = with_retries(&self.cluster, &self.args.nodes, async |gateway| gateway.erasures().await).await?;
        Ok(lines.into_iter().map(|line| line + "\n").collect())
    }

    /// Updates the metric. A failure is only a warning, because the backup is good, and the metric errs towards alerting.
    async fn record(&self, head: &BackupHead) {
        let admin = Admin::new(self.cluster.clone(), Arc::new(SystemIds));
        if let Err(error) = admin.record_backup(head.begun_at).await {
            eprintln!("warning: the backup is complete, but its time was not recorded for monitoring: {error}");
        }
    }

    async fn prune(&self, head: &BackupHead, history: u64, store: &Store) -> anyhow::Result<()> {
        let count = self.args.keep;
        let days = self.args.keep_days;
        // Without retention, the credentials need no permission to list.
        let entries = if count.is_none() && days.is_none() { Vec::new() } else { catalogue::list(store).await? };
        for entry in (Retention { count, days }).expired(&entries, head, history) {
            let name = PathBuf::from(entry.name());
            store.delete(&name).await?;
            tracing::info!(
                event = "backup_file_deleted",
                file = %store.path(&name).display(),
                "deleted an expired backup file" );
        }
        if self.args.follow && self.args.keep_log_days > 0 {
            // The log is of use only from a full backup on.
            let backups = catalogue::backups_of(store, history).await?;
            let age = u64::from(self.args.keep_log_days) * 86_400_000;
            let times = || backups.iter().map(|it| catalogue::from_time(it.time));
            if let Some(oldest) = times().rfind(|at| at.0 + age <= head.begun_at.0).or(times().next()) {
                LogDirectory::new(store, &head.cluster, history).prune_before(oldest).await?;
            }
        }
        Ok(())
    }
}

/// Clap would print an invalid value, which may be the private key.
fn parse_recipients(keys: &[String]) -> anyhow::Result<Vec<Recipient>> {
    keys.iter()
        .map(|key| Recipient::parse(key.trim()))
        .collect::<Result<_, _>>()
        .context("cannot use the key in --encrypt-to")
}

fn encrypt<'r>(content: impl BufRead + 'r, recipients: &[Recipient]) -> anyhow::Result<Box<dyn Read + 'r>> {
    if recipients.is_empty() { Ok(Box::new(content)) } else { encryption::encrypt(content, recipients) }
}

/// Reads a whole backup, and prints what is in it, or where it is damaged. For a directory, it reads the newest backup.
pub(crate) async fn verify(from: &Path, source: &SourceArgs, json: bool) -> anyhow::Result<ExitCode> {
    let from = match Location::parse(from, &source.storage.s3)? {
        Location::Directory(store) => match catalogue::newest_backup(&store).await? {
            Some(newest) => newest,
            None => bail!("{} has no backup", from.display()),
        },
        Location::Stream | Location::File(..) => from.to_owned(),
    };
    print!("{}", report(&from, &Input::open(&from, source).await?.verify()?, json));
    Ok(ExitCode::SUCCESS)
}

fn report(file: &Path, verified: &Verified, json: bool) -> String {
    let file = file.display().to_string();
    let head = &verified.head;
    if json {
        let groups = verified.groups.iter().map(|group| {
            let last = group.head.last;
            serde_json::json!({
                "group": group.head.group.0,
                "term": last.map(|last| last.term), "index": last.map(|last| last.index),
                "rows": group.end.row_count, "digest": HEXLOWER.encode(&group.end.digest), "lastSequence": group.last_sequence,
            })
        });
        let line = serde_json::json!({
            "file": file, "cluster": head.cluster, "begunAt": head.begun_at.0, "groups": groups.collect::<Vec<_>>(),
        });
        return format!("{line}\n");
    }
    let mut text = format!("{file}: cluster {:?}, {} groups and the metadata group\n", head.cluster, head.groups);
    text += &format!("taken at {}\n", catalogue::time_of(head).strftime("%F %T UTC"));
    // Scripts may parse the table. On a terminal, it would push the result out of sight.
    if io::stdout().is_terminal() {
        return text;
    }
    text += &format!("{:>6} {:>6} {:>12} {:>10} {:>12}  state\n", "group", "term", "index", "rows", "events");
    for group in &verified.groups {
        let (term, index) = group.head.last.map_or((0, 0), |last| (last.term, last.index));
        text += &format!(
            "{:>6} {term:>6} {index:>12} {:>10} {:>12}  {}\n",
            group.head.group.to_string(),
            group.end.row_count,
            group.last_sequence,
            HEXLOWER.encode(&group.end.digest[..8])
        );
    }
    text
}
