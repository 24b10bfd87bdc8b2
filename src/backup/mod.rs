//! `vestibule ctl backup` and `verify-backup`.
//!
//! `export` copies a cluster's state to a local file, which is verified before it is encrypted and stored. `store` is
//! a local directory or an S3 prefix, and `catalogue` names the backups in it and decides which have expired. `input`
//! opens a stored backup.

mod catalogue;
mod export;
mod files;
mod input;
mod store;

pub(crate) use files::{create_private_file, sync_parent, with_suffix, write_atomically};
pub(crate) use input::Input;

use crate::cli::{AdminArgs, BackupArgs, SourceArgs};
use crate::{gateway, security};
use anyhow::{Context, bail, ensure};
use catalogue::{Entry, Kind, Retention};
use std::io::{self, BufRead, IsTerminal, Read, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Arc;
use store::{Location, Store};
use vestibule_age::Recipient;
use vestibule_cluster::GrpcCluster;
use vestibule_cluster::admin::Admin;
use vestibule_gateway::GatewayConfig;
use vestibule_raft::data::backup::{BackupHead, Verified};
use vestibule_raft::seams::SystemIds;

/// A backup whose options have been checked.
pub(crate) struct Job<'a> {
    args: &'a BackupArgs,
    cluster: Arc<GrpcCluster>,
    location: Location,
    recipients: Vec<Recipient>,
}

impl<'a> Job<'a> {
    /// Checks the options, and connects to nothing yet.
    pub(crate) fn new(args: &'a BackupArgs) -> anyhow::Result<Self> {
        let location = Location::parse(&args.out, &args.storage.s3)?;
        ensure!(
            matches!(location, Location::Directory(_)) || args.keep.is_none() && args.keep_days.is_none(),
            "--keep and --keep-days need a directory: end --out with a slash"
        );
        // Clap would print an invalid value, which may be the private key.
        let recipients = args.encrypt_to.iter().map(|key| key.trim().parse()).collect::<Result<_, _>>();
        let recipients = recipients.context("invalid value for --encrypt-to")?;
        Ok(Self { args, cluster: security::cluster(&args.nodes)?, location, recipients })
    }

    /// Takes the backup. Older backups are deleted only after it is verified and stored.
    pub(crate) async fn run(self) -> anyhow::Result<ExitCode> {
        match &self.location {
            Location::Stream => ensure!(!io::stdout().is_terminal(), "standard output is a terminal: redirect it"),
            Location::File(store, name) => store.require_absent(name).await?,
            Location::Directory(store) => store.create()?,
        }
        let head = export::head(&self.cluster).await?;
        match &self.location {
            Location::Stream => {
                let (verified, mut content) = self.export_to_scratch(&head).await?;
                let mut stdout = io::stdout().lock();
                io::copy(&mut content, &mut stdout).and_then(|_| stdout.flush()).context("cannot write the backup")?;
                eprint!("{}", report(Path::new("-"), &verified, self.args.json));
                self.record(&head).await;
            }
            Location::File(store, name) => {
                self.store(&head, store, name).await?;
                self.record(&head).await;
            }
            Location::Directory(store) => {
                let entry = |kind| Entry::new(&head, kind, !self.recipients.is_empty());
                self.store(&head, store, entry(Kind::Backup).name().as_ref()).await?;
                let erasures =
                    self.erasures().await.context("the backup is stored, but the erasures cannot be read")?;
                store.put(entry(Kind::Erasures).name().as_ref(), self.encrypt(erasures.as_bytes())?).await?;
                self.record(&head).await;
                self.prune(&head, store).await.context("the backup is stored, but old ones cannot be deleted")?;
            }
        }
        Ok(ExitCode::SUCCESS)
    }

    async fn store(&self, head: &BackupHead, store: &Store, name: &Path) -> anyhow::Result<()> {
        let verified = if matches!(store, Store::Local(_)) && self.recipients.is_empty() {
            // This needs no scratch space, and verifies the stored file itself.
            let write = async |draft: &Path| export::write(&self.cluster, head, &create_private_file(draft)?).await;
            write_atomically(&store.path(name), write).await?
        } else {
            let (verified, content) = self.export_to_scratch(head).await?;
            store.put(name, content).await?;
            verified
        };
        print!("{}", report(&store.path(name), &verified, self.args.json));
        Ok(())
    }

    /// Exports and verifies the cluster's state, and returns the bytes to store.
    async fn export_to_scratch(&self, head: &BackupHead) -> anyhow::Result<(Verified, Box<dyn Read>)> {
        let file = files::scratch_file(&self.args.storage)?;
        export::write(&self.cluster, head, &file).await?;
        let verified = files::verify(files::read_from_start(&file)?, Path::new("the temporary copy"))?;
        Ok((verified, self.encrypt(files::read_from_start(&file)?)?))
    }

    fn encrypt<'r>(&self, content: impl BufRead + 'r) -> anyhow::Result<Box<dyn Read + 'r>> {
        if self.recipients.is_empty() {
            return Ok(Box::new(content));
        }
        Ok(Box::new(vestibule_age::encrypt(content, &self.recipients)?))
    }

    /// The tombstones of the cluster's erasures, one on each line.
    async fn erasures(&self) -> anyhow::Result<String> {
        let (cluster, config) = (Arc::clone(&self.cluster), GatewayConfig::default());
        let gateway = gateway::connect_with(cluster, config, &self.args.nodes, &AdminArgs::default())?;
        Ok(gateway.erasures().await?.into_iter().map(|line| line + "\n").collect())
    }

    /// Updates the metric. A failure is only a warning, because the backup is good, and the metric errs towards alerting.
    async fn record(&self, head: &BackupHead) {
        let admin = Admin::new(self.cluster.clone(), Arc::new(SystemIds));
        if let Err(error) = admin.record_backup(head.begun_at).await {
            eprintln!("warning: the backup is complete, but its time was not recorded for monitoring: {error}");
        }
    }

    async fn prune(&self, head: &BackupHead, store: &Store) -> anyhow::Result<()> {
        let (count, days) = (self.args.keep, self.args.keep_days);
        // Without retention, the credentials need no permission to list.
        if count.is_none() && days.is_none() {
            return Ok(());
        }
        for entry in (Retention { count, days }).expired(&catalogue::list(store).await?, head) {
            let name = PathBuf::from(entry.name());
            store.delete(&name).await?;
            tracing::info!(
                event = "backup_file_deleted",
                file = %store.path(&name).display(),
                "deleted an expired backup file"
            );
        }
        Ok(())
    }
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
    let hex = |bytes: &[u8]| bytes.iter().map(|byte| format!("{byte:02x}")).collect::<String>();
    let (file, head) = (file.display().to_string(), &verified.head);
    if json {
        let groups = verified.groups.iter().map(|group| {
            let last = group.head.last;
            serde_json::json!({
                "group": group.head.group.0,
                "term": last.map(|last| last.term), "index": last.map(|last| last.index),
                "rows": group.end.row_count, "digest": hex(&group.end.digest), "lastSequence": group.last_sequence,
            })
        });
        let line = serde_json::json!({
            "file": file, "cluster": head.cluster, "begunAt": head.begun_at.0, "groups": groups.collect::<Vec<_>>(),
        });
        return format!("{line}\n");
    }
    let mut text = format!("{file}: cluster {:?}, {} groups and the metadata group\n", head.cluster, head.groups);
    text += &format!("taken at {}\n", catalogue::time_of(head).strftime("%F %T UTC"));
    text += &format!("{:>6} {:>6} {:>12} {:>10} {:>12}  state\n", "group", "term", "index", "rows", "events");
    for group in &verified.groups {
        let (term, index) = group.head.last.map_or((0, 0), |last| (last.term, last.index));
        text += &format!(
            "{:>6} {term:>6} {index:>12} {:>10} {:>12}  {}\n",
            group.head.group.to_string(),
            group.end.row_count,
            group.last_sequence,
            hex(&group.end.digest[..8])
        );
    }
    text
}
