//! `vestibule ctl replay` and `verify-backup --replay`: apply a log archive to one of its full backups.

use super::catalogue::{self, Entry, to_time};
use super::files::{self, read_from_start, with_suffix};
use super::log_directory::{LogDirectory, is_damage};
use super::store::{Location, Store};
use super::{Input, encrypt, parse_recipients, report};
use crate::cli::{ReplayArgs, SourceArgs};
use anyhow::{Context, bail, ensure};
use std::fs::File;
use std::io::BufWriter;
use std::path::Path;
use std::process::ExitCode;
use vestibule_engine::{Job, Timestamp};
use vestibule_gateway::Gateway;
use vestibule_raft::data::backup::{
    Archive, BackupError, IncompleteGroup, ReplayTarget, Replayed, Verified, best_replay,
};

/// After this many backups that cannot be decrypted or replayed, the key or the program is wrong, not the files.
const FAILURES_MAX: usize = 3;

/// One cluster's log and full backups in a directory.
struct Source<'a> {
    store: Store,
    log: LogDirectory,
    /// The oldest first.
    backups: Vec<Entry>,
    args: &'a SourceArgs,
}

/// A full backup with the entries that continue it.
struct Base {
    input: Input,
    verified: Verified,
    archive: Archive<File>,
    ends_damaged: bool,
}

/// A replay from the best full backup.
struct Recovery {
    /// The index of that backup in [`Source::backups`].
    index: usize,
    base: Base,
    /// The resulting backup, in a scratch file.
    file: File,
    verified: Verified,
}

impl<'a> Source<'a> {
    /// With several archives, the operator must choose: the newest may be that of a reinstalled, empty cluster.
    async fn open(from: &Path, name: Option<&str>, args: &'a SourceArgs) -> anyhow::Result<Self> {
        let Location::Directory(store) = Location::parse(from, &args.storage.s3)? else {
            bail!("expected the directory that `backup --follow` writes to, with a slash at its end");
        };
        let mut chosen = Vec::new();
        let mut choices = String::new();
        for log in LogDirectory::list(&store).await? {
            let backups = catalogue::backups_of(&store, log.history).await?;
            choices += &match backups.first().zip(backups.last()) {
                Some((first, last)) => {
                    format!("\n  --archive {}    full backups from {:.0} to {:.0}", log.name(), first.time, last.time)
                }
                None => format!("\n  ({} has no full backup, and cannot be replayed)", log.name()),
            };
            if name.is_none_or(|name| name == log.name() || name == log.cluster) {
                chosen.push(Self { store: store.clone(), log, backups, args });
            }
        }
        ensure!(!choices.is_empty(), "{} has no log; only `backup --follow` stores one", from.display());
        chosen
            .pop()
            .filter(|it| chosen.is_empty() && !it.backups.is_empty())
            .with_context(|| format!("choose one cluster's archive:{choices}"))
    }

    async fn open_backup(&self, entry: &Entry) -> anyhow::Result<(Input, Verified)> {
        let input = Input::open(&self.store.path(entry.name().as_ref()), self.args).await?;
        input.verify().map(|verified| (input, verified))
    }

    async fn load(&self, (input, verified): (Input, Verified), until: Option<Timestamp>) -> anyhow::Result<Base> {
        let load_from = async |time| self.log.load(time, until, &input.keys, &self.args.storage).await;
        let mut loaded = load_from(verified.head.begun_at).await?;
        // Version 0.5.0 dated a backup with its own machine's clock, which may have been ahead.
        if !loaded.0.continues(&verified) && verified.complete_until() < verified.head.begun_at {
            loaded = load_from(verified.complete_until()).await?;
        }
        let (archive, ends_damaged) = loaded;
        Ok(Base { input, verified, archive, ends_damaged })
    }

    /// `None` if the backup has later data than `until`.
    async fn replay_from(
        &self,
        index: usize,
        until: Option<Timestamp>,
    ) -> anyhow::Result<Option<(Replayed, Recovery)>> {
        let opened = self.open_backup(&self.backups[index]).await?;
        if until.is_some_and(|until| !opened.1.precedes(until)) {
            return Ok(None);
        }
        let mut base = self.load(opened, until).await?;
        let (file, verified, replayed) =
            base.replay(until.map_or(ReplayTarget::Latest, ReplayTarget::Time), self.args)?;
        Ok(Some((replayed, Recovery { index, base, file, verified })))
    }

    /// Replays from the backup that gets furthest. Backups that cannot be used are skipped, and added to `skipped`.
    async fn recover(
        &self,
        until: Option<Timestamp>,
        skipped: &mut Vec<anyhow::Error>,
    ) -> anyhow::Result<(Replayed, Recovery)> {
        let dates: Vec<Timestamp> = self.backups.iter().map(|it| catalogue::from_time(it.time)).collect();
        let mut failures = 0;
        let attempt = async |index| {
            if failures == FAILURES_MAX {
                return Ok(None);
            }
            match self.replay_from(index, until).await {
                Err(error) if error.is::<BackupError>() || is_damage(&error) => {
                    eprintln!("warning: looking for another backup than {}: {error:#}", self.backups[index].name());
                    let is_corrupt = matches!(
                        error.downcast_ref(),
                        Some(BackupError::Damaged { .. } | BackupError::CutShort { .. } | BackupError::Io(_))
                    );
                    failures += usize::from(!is_corrupt);
                    skipped.push(error);
                    Ok(None)
                }
                replayed => replayed,
            }
        };
        match best_replay(&dates, self.log.end().await?, until, attempt).await? {
            Some(best) => Ok(best),
            None if skipped.is_empty() => {
                bail!("no intact full backup precedes that time; the oldest began at {}", self.backups[0].time)
            }
            None => Err(skipped.swap_remove(0).context("no intact full backup precedes that time")),
        }
    }

    /// Checks that the log leads from the backup before the recovery's to exactly that one. Returns `false` if its timeline has none.
    async fn compare_with_previous(&self, newest: &Recovery) -> anyhow::Result<bool> {
        let Some(previous) = self.backups[..newest.index].last() else { return Ok(false) };
        let name = self.backups[newest.index].name();
        let later = &newest.base.verified;
        let mut base = self.load(self.open_backup(previous).await?, None).await?;
        let timeline = base.archive.timeline_of(&base.verified);
        // Wrong dates can put two backups out of order.
        let is_earlier = base
            .verified
            .groups
            .iter()
            .zip(&later.groups)
            .all(|(one, other)| one.head.last.map(|it| it.index) <= other.head.last.map(|it| it.index));
        if timeline.is_none() || timeline != base.archive.timeline_of(later) || !is_earlier {
            return Ok(false);
        }
        let (_, result, replayed) = base.replay(ReplayTarget::Backup(later), self.args)?;
        ensure!(replayed.incomplete.is_empty(), "the log does not reach {name}:{}", describe(&replayed.incomplete));
        for (replayed, stored) in result.groups.iter().zip(&later.groups) {
            ensure!(replayed.end == stored.end, "replaying {} gives another state than {name} has", stored.head.group);
        }
        Ok(true)
    }
}

impl Base {
    /// Replays into a scratch file, and verifies that.
    fn replay(&mut self, target: ReplayTarget<'_>, args: &SourceArgs) -> anyhow::Result<(File, Verified, Replayed)> {
        let file = files::scratch_file(&args.storage)?;
        let replayed = self
            .archive
            .replay(self.input.reader()?, &self.verified, target, BufWriter::new(&file))
            .context("cannot replay the log")?;
        let verified = files::verify(read_from_start(&file)?, Path::new("the result of the replay"))?;
        Ok((file, verified, replayed))
    }
}

fn describe(incomplete: &[IncompleteGroup]) -> String {
    let line = |it: &IncompleteGroup| {
        let why = if it.has_gap { ", because entries are missing from the archive" } else { "" };
        format!("\n  {} is complete only up to {}{why}", it.group, to_time(it.complete_until))
    };
    incomplete.iter().map(line).collect()
}

fn describe_job(job: &Job) -> String {
    let showtimes: Vec<String> = job.showtimes.iter().map(ToString::to_string).collect();
    let subject = if showtimes.is_empty() { "the settings or showtimes".to_owned() } else { showtimes.join(", ") };
    format!("\n  {}: a change to {subject} of {}", to_time(job.begun_at), job.organisation)
}

pub(crate) async fn replay(args: &ReplayArgs) -> anyhow::Result<ExitCode> {
    let Location::File(store, name) = Location::parse(&args.out, &args.source.storage.s3)? else {
        bail!("--out must name a new file")
    };
    let recipients = parse_recipients(&args.encrypt_to)?;
    let list_name = with_suffix(&name, "erasures");
    let store = store.require_absent(&name).await?.require_absent(&list_name).await?;
    let source = Source::open(&args.from, args.archive.as_deref(), &args.source).await?;
    let until = args.until.map(catalogue::from_time);
    let mut skipped = Vec::new();
    let (replayed, Recovery { base, file, verified, .. }) = source.recover(until, &mut skipped).await?;
    // After a rollback, version 0.5.0 kept the abandoned log. The backup that contradicts it then has the real orders.
    let is_contradicted = skipped.iter().any(|error| matches!(error.downcast_ref(), Some(BackupError::Unsound { .. })));
    ensure!(
        !is_contradicted || args.allow_incomplete,
        "the log does not fit the full backup named above; restore that file, or replay from another with --allow-incomplete"
    );
    ensure!(
        !base.ends_damaged || until.is_some() || args.allow_incomplete,
        "the end of the log is damaged; accept its loss with --allow-incomplete"
    );
    if !replayed.incomplete.is_empty() {
        let groups = describe(&replayed.incomplete);
        ensure!(
            args.allow_incomplete,
            "the archive ends early; choose an earlier --until, or accept the loss with --allow-incomplete:{groups}"
        );
        eprintln!("warning: the archive ends early:{groups}");
    }

    let mut erasures = base.input.erasures(&base.verified.head).await?.unwrap_or_default();
    let mut newest = if until.is_some() { source.recover(None, &mut Vec::new()).await?.1.base } else { base };
    let latest = newest.archive.erasures(newest.input.reader()?, &newest.verified)?;
    erasures.extend(latest.into_iter().map(|(at, erasure)| Gateway::tombstone(at, erasure) + "\n"));
    store.put(&list_name, encrypt(erasures.as_bytes(), &recipients)?).await?;
    store.put(&name, encrypt(read_from_start(&file)?, &recipients)?).await?;
    if !replayed.cut_jobs.is_empty() {
        let jobs: String = replayed.cut_jobs.iter().map(describe_job).collect();
        eprintln!(
            "warning: --until cuts these changes halfway; choose a time two seconds earlier, or make them again:{jobs}"
        );
    }
    print!("{}", report(&args.out, &verified, args.json));
    if !args.json {
        let time = to_time(replayed.complete_until);
        let list = store.path(&list_name);
        println!("\nThe data is complete up to {time}. Keep {} beside it for `vestibule ctl restore`.", list.display());
    }
    Ok(ExitCode::SUCCESS)
}

/// Checks that the log leads from the last backup but one to exactly the last, and from there to its end.
pub(crate) async fn verify_log(
    from: &Path,
    archive: Option<&str>,
    args: &SourceArgs,
    json: bool,
) -> anyhow::Result<ExitCode> {
    let source = Source::open(from, archive, args).await?;
    let mut skipped = Vec::new();
    let (replayed, newest) = source.recover(None, &mut skipped).await?;
    if let Some(error) = skipped.into_iter().next() {
        return Err(error);
    }
    ensure!(!newest.base.ends_damaged, "the end of the log is damaged");
    let Base { archive, verified, .. } = &newest.base;
    ensure!(archive.timeline_of(verified).is_some(), "the log does not reach {}", source.backups[newest.index].name());
    let is_compared = source.compare_with_previous(&newest).await?;
    ensure!(replayed.incomplete.is_empty(), "the archive ends early:{}", describe(&replayed.incomplete));
    let time = replayed.complete_until;
    if json {
        println!(
            "{}",
            serde_json::json!({"archive": source.log.name(), "completeUntil": time.0, "digestsCompared": is_compared})
        );
    } else {
        let compared = if is_compared {
            "It reproduces the last full backup from the one before."
        } else {
            "It leads from no earlier full backup to the last, so nothing was compared."
        };
        println!("The log of {} is complete up to {}. {compared}", source.log.name(), to_time(time));
    }
    Ok(ExitCode::SUCCESS)
}
