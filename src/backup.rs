//! `vestibule ctl backup` and `verify-backup`: back up a cluster to one file.

use crate::cli::BackupArgs;
use crate::security;
use anyhow::{Context, anyhow, bail, ensure};
use std::fs::{File, OpenOptions, Permissions};
use std::io::{self, BufReader, Seek, SeekFrom};
use std::os::unix::fs::{OpenOptionsExt, PermissionsExt};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::{Duration, Instant};
use vestibule_cluster::{Cluster, Consistency, GrpcCluster};
use vestibule_engine::{Directory, DirectoryAnswer, DirectoryQuery, GroupId};
use vestibule_raft::data::backup::{self, BackupHead, BackupWriter, GroupHead, Verified};
use vestibule_raft::seams::{Clock, SystemClock};

/// How long the cluster may be unresponsive before the backup fails.
const TIMEOUT: Duration = Duration::from_secs(60);
const RETRY_DELAY: Duration = Duration::from_millis(500);
/// How often a group's transfer may be interrupted before the backup fails.
const ATTEMPTS_MAX: u32 = 20;

/// Takes a backup.
pub(crate) async fn take(args: &BackupArgs) -> anyhow::Result<ExitCode> {
    let cluster = security::cluster(&args.nodes)?;
    let verified = write_atomically(&args.out, async |draft| write(&cluster, draft).await).await?;
    report(&args.out, &verified, args.json)?;
    Ok(ExitCode::SUCCESS)
}

/// Runs `write` on a temporary file, which is renamed to `out` only once it is complete, synced and verified.
pub(crate) async fn write_atomically(
    out: &Path,
    write: impl AsyncFnOnce(&Path) -> anyhow::Result<()>,
) -> anyhow::Result<Verified> {
    ensure!(!out.exists(), "{} exists already", out.display());
    let draft = with_suffix(out, "draft");
    let verified = match write(&draft).await.and_then(|()| read(&draft)) {
        Ok(verified) => verified,
        Err(error) => {
            // The partial file is useless, and may be large.
            let _ = std::fs::remove_file(&draft);
            return Err(error);
        }
    };
    std::fs::rename(&draft, out).with_context(|| format!("cannot rename it to {}", out.display()))?;
    sync_parent(out)?;
    Ok(verified)
}

/// Reads a whole backup, and prints what is in it, or where it is damaged.
pub(crate) fn verify(file: &Path, json: bool) -> anyhow::Result<ExitCode> {
    report(file, &read(file)?, json)?;
    Ok(ExitCode::SUCCESS)
}

async fn group_count(cluster: &dyn Cluster) -> anyhow::Result<u32> {
    let query = DirectoryQuery::Groups;
    let answer = cluster.query::<Directory>(GroupId::DIRECTORY, &query, Consistency::Linearizable, TIMEOUT).await?;
    let DirectoryAnswer::Groups(groups) = answer.0 else { bail!("unexpected answer to a groups query: {answer:?}") };
    Ok(u32::try_from(groups.len())?)
}

async fn write(cluster: &GrpcCluster, draft: &Path) -> anyhow::Result<()> {
    let name = cluster.cluster_name(&[]).await.map_err(|status| anyhow!("{}", status.message()))?;
    let head = BackupHead { cluster: name, begun_at: SystemClock.now(), groups: group_count(cluster).await? };

    let mut writer = BackupWriter::new(create_private_file(draft)?, &head)?;
    for group in (0..=head.groups).map(GroupId) {
        let mark = writer.mark();
        let mut deadline = Instant::now() + TIMEOUT;
        let (mut attempts, mut has_rows) = (0, false);
        while let Err(error) = write_group(cluster, group, &mut writer, &mut has_rows).await {
            // The group's leader may have changed during the transfer.
            if std::mem::take(&mut has_rows) {
                attempts += 1;
                deadline = Instant::now() + TIMEOUT;
            }
            if Instant::now() > deadline || attempts == ATTEMPTS_MAX || error.downcast_ref::<io::Error>().is_some() {
                return Err(error).with_context(|| format!("no backup of {group}"));
            }
            tracing::info!(%group, error = format!("{error:#}"), "retrying the backup of a group");
            tokio::time::sleep(RETRY_DELAY).await;
            writer.rewind(mark.clone(), |file, len| {
                file.set_len(len)?;
                file.seek(SeekFrom::Start(len)).map(drop)
            })?;
        }
        // The directory in the file must name no group that the file lacks.
        if group == GroupId::DIRECTORY && group_count(cluster).await? != head.groups {
            bail!("groups were added while the backup was starting: run it again");
        }
    }
    writer.finish()?.sync_all()?;
    Ok(())
}

/// Writes one group. Sets `has_rows` once any rows arrive.
async fn write_group(
    cluster: &GrpcCluster,
    group: GroupId,
    writer: &mut BackupWriter<File>,
    has_rows: &mut bool,
) -> anyhow::Result<()> {
    let explain = |status: tonic::Status| anyhow::anyhow!("{}", status.message().to_owned());
    let mut taken = cluster.backup(group).await.map_err(explain)?;
    writer.begin_group(&GroupHead { group, last: taken.last })?;
    while let Some(rows) = taken.rows().await.map_err(explain)? {
        writer.rows(&rows)?;
        *has_rows = true;
    }
    writer.end_group()?;
    Ok(())
}

/// Makes a file that only its owner can read: a backup contains the keys with which tokens are signed.
pub(crate) fn create_private_file(draft: &Path) -> anyhow::Result<File> {
    let file = OpenOptions::new().write(true).create(true).truncate(true).mode(0o600).open(draft);
    // A leftover temporary file keeps its old permissions, so set them again.
    let file = file.and_then(|file| file.set_permissions(Permissions::from_mode(0o600)).map(|()| file));
    file.with_context(|| format!("cannot write {}", draft.display()))
}

pub(crate) fn open(file: &Path) -> anyhow::Result<BufReader<File>> {
    let opened = File::open(file).with_context(|| format!("cannot read {}", file.display()))?;
    Ok(BufReader::with_capacity(1 << 20, opened))
}

pub(crate) fn read(file: &Path) -> anyhow::Result<Verified> {
    backup::verify(open(file)?).with_context(|| format!("{} is damaged, or not a backup", file.display()))
}

fn report(file: &Path, verified: &Verified, json: bool) -> anyhow::Result<()> {
    let hex = |bytes: &[u8]| bytes.iter().map(|byte| format!("{byte:02x}")).collect::<String>();
    let head = &verified.head;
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
        println!("{}", serde_json::to_string(&line)?);
        return Ok(());
    }
    println!("{}: cluster {:?}, {} groups and the metadata group", file.display(), head.cluster, head.groups);
    println!("{:>6} {:>6} {:>12} {:>10} {:>12}  state", "group", "term", "index", "rows", "events");
    for group in &verified.groups {
        let (term, index) = group.head.last.map_or((0, 0), |last| (last.term, last.index));
        println!(
            "{:>6} {term:>6} {index:>12} {:>10} {:>12}  {}",
            group.head.group.to_string(),
            group.end.row_count,
            group.last_sequence,
            hex(&group.end.digest[..8])
        );
    }
    Ok(())
}

pub(crate) fn with_suffix(path: &Path, ending: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(".");
    name.push(ending);
    name.into()
}

pub(crate) fn sync_parent(path: &Path) -> anyhow::Result<()> {
    let parent = path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."));
    File::open(parent).and_then(|parent| parent.sync_all()).with_context(|| format!("cannot sync {}", parent.display()))
}
