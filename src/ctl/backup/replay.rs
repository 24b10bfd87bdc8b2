//! `vestibule ctl replay` and `verify-backup --replay`: apply a log archive to one of its full backups.

use super::catalogue::{self, Entry, to_time};
use super::files::{self, read_from_start, with_suffix};
use super::log_directory::LogDirectory;
use super::store::{Location, Store};
use super::{Input, encrypt, parse_recipients, report};
use crate::cli::{ReplayArgs, SourceArgs};
use anyhow::{Context, bail, ensure};
use std::fs::File;
use std::io::BufWriter;
use std::path::Path;
use std::process::ExitCode;
use vestibule_engine::Timestamp;
use vestibule_gateway::Gateway;
use vestibule_raft::data::backup::{Archive, BackupError, IncompleteGroup, ReplayTarget, Replayed, Verified};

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
        let (archive, ends_damaged) =
            self.log.load(verified.head.begun_at, until, &input.keys, &self.args.storage).await?;
        Ok(Base { input, verified, archive, ends_damaged })
    }

    /// The newest intact backup whose every group precedes the time.
    async fn base(&self, until: Option<Timestamp>) -> anyhow::Result<Base> {
        for entry in self.backups.iter().rev().filter(|it| until.is_none_or(|until| it.time <= to_time(until))) {
            match self.open_backup(entry).await {
                Ok(opened) if until.is_none_or(|until| opened.1.precedes(until)) => {
                    return self.load(opened, until).await;
                }
                Ok(_) => {}
                Err(error) if error.is::<BackupError>() => {
                    eprintln!("warning: looking for an earlier backup: {error:#}")
                }
                Err(error) => return Err(error),
            }
        }
        bail!("no intact full backup precedes that time; the oldest began at {}", self.backups[0].time)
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

pub(crate) async fn replay(args: &ReplayArgs) -> anyhow::Result<ExitCode> {
    let Location::File(store, name) = Location::parse(&args.out, &args.source.storage.s3)? else {
        bail!("--out must name a new file")
    };
    let recipients = parse_recipients(&args.encrypt_to)?;
    let list_name = with_suffix(&name, "erasures");
    let store = store.require_absent(&name).await?.require_absent(&list_name).await?;
    let source = Source::open(&args.from, args.archive.as_deref(), &args.source).await?;
    let until = args.until.map(catalogue::from_time);
    let mut base = source.base(until).await?;
    ensure!(
        !base.ends_damaged || until.is_some() || args.allow_incomplete,
        "the end of the log is damaged; accept its loss with --allow-incomplete"
    );
    let (file, verified, replayed) =
        base.replay(until.map_or(ReplayTarget::Latest, ReplayTarget::Time), &args.source)?;
    if !replayed.incomplete.is_empty() {
        let groups = describe(&replayed.incomplete);
        ensure!(
            args.allow_incomplete,
            "the archive ends early; choose an earlier --until, or accept the loss with --allow-incomplete:{groups}"
        );
        eprintln!("warning: the archive ends early:{groups}");
    }

    let mut erasures = base.input.erasures(&base.verified.head).await?.unwrap_or_default();
    let mut newest = if until.is_some() { source.base(None).await? } else { base };
    let latest = newest.archive.erasures(newest.input.reader()?, &newest.verified)?;
    erasures.extend(latest.into_iter().map(|(at, erasure)| Gateway::tombstone(at, erasure) + "\n"));
    store.put(&list_name, encrypt(erasures.as_bytes(), &recipients)?).await?;
    store.put(&name, encrypt(read_from_start(&file)?, &recipients)?).await?;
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
    let (last, earlier) = source.backups.split_last().context("there is no full backup")?;
    let mut newest = source.load(source.open_backup(last).await?, None).await?;
    ensure!(!newest.ends_damaged, "the end of the log is damaged");
    if let Some(previous) = earlier.last() {
        let mut base = source.load(source.open_backup(previous).await?, None).await?;
        let (_, result, replayed) = base.replay(ReplayTarget::Backup(&newest.verified), args)?;
        ensure!(
            replayed.incomplete.is_empty(),
            "the log does not reach {}:{}",
            last.name(),
            describe(&replayed.incomplete)
        );
        for (replayed, stored) in result.groups.iter().zip(&newest.verified.groups) {
            ensure!(
                replayed.end == stored.end,
                "replaying {} gives another state than {} has",
                stored.head.group,
                last.name()
            );
        }
    }
    let (.., replayed) = newest.replay(ReplayTarget::Latest, args)?;
    ensure!(replayed.incomplete.is_empty(), "the archive ends early:{}", describe(&replayed.incomplete));
    let time = replayed.complete_until;
    let is_compared = !earlier.is_empty();
    if json {
        println!(
            "{}",
            serde_json::json!({"archive": source.log.name(), "completeUntil": time.0, "digestsCompared": is_compared})
        );
    } else {
        let compared = if is_compared {
            "It reproduces the last full backup from the one before."
        } else {
            "There is no second full backup to compare it with yet."
        };
        println!("The log of {} is complete up to {}. {compared}", source.log.name(), to_time(time));
    }
    Ok(ExitCode::SUCCESS)
}
