//! `vestibule ctl recover`: disaster recovery, which builds a backup from a cluster's surviving nodes.

use super::backup::{create_private_file, write_atomically};
use crate::cli::RecoverArgs;
use anyhow::{Context, ensure};
use std::fs::Permissions;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::ExitCode;
use std::time::Duration;
use time::OffsetDateTime;
use vestibule_engine::{GroupId, Timestamp};
use vestibule_raft::data::backup::{BackupHead, BackupWriter, GroupHead, Recovered, Survivor};
use vestibule_raft::seams::{Clock, SystemClock};

/// The connect timeout for checking whether a lost node is still running.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(3);

pub(crate) async fn run(args: &RecoverArgs) -> anyhow::Result<ExitCode> {
    write_atomically(&args.out, async |draft| {
        let parent = args.scratch.clone().unwrap_or_else(std::env::temp_dir);
        let mut copies = Vec::new();
        let mut survivors = Vec::new();
        for data in &args.data {
            let copy = tempfile::Builder::new().permissions(Permissions::from_mode(0o700)).tempdir_in(&parent);
            let copy = copy.with_context(|| format!("cannot make a directory in {}", parent.display()))?;
            let is_inside =
                data.canonicalize().is_ok_and(|data| parent.canonicalize().is_ok_and(|it| it.starts_with(data)));
            ensure!(!is_inside, "--scratch must lie outside {}", data.display());
            let survivor = Survivor::open(data, copy.path()).await;
            survivors.push(survivor.with_context(|| format!("nothing can be recovered from {}", data.display()))?);
            copies.push(copy);
        }
        let written = write(&survivors, draft, args).await;
        for survivor in survivors {
            survivor.close().await?;
        }
        written
    })
    .await?;
    println!(
        "\nEntries after \"sure up to\" are kept too, since buyers may have been told of them. What only the lost nodes had\n\
         is gone: look at your payment service for payments after these times. Never start the old nodes again.\n\n\
         Next, once per new node: vestibule ctl restore --from {} --cluster NEW-NAME --data NEW-DIRECTORY --id N \
         --peers 1=HOST:PORT,2=HOST:PORT,3=HOST:PORT",
        args.out.display()
    );
    Ok(ExitCode::SUCCESS)
}

async fn write(survivors: &[Survivor], draft: &Path, args: &RecoverArgs) -> anyhow::Result<()> {
    let cluster = survivors.first().context("name a directory with --data")?.cluster.clone();
    ensure!(survivors.iter().all(|survivor| survivor.cluster == cluster), "these nodes are of different clusters");
    let directory =
        newest_replica(survivors, GroupId::DIRECTORY).await?.context("no node has a replica of the metadata group")?;
    let (groups, nodes) = directory.cluster();
    drop(directory);
    for (node, address) in nodes {
        let is_other = survivors.iter().all(|survivor| survivor.node != node);
        ensure!(
            args.force || !is_other || !is_listening(&address).await,
            "node {node} at {address} answers, and two clusters would sell the same seats. Start the nodes that are left; \
             if they are too few, stop all and name each with --data. If something else has that address now, add --force"
        );
    }

    let mut writer =
        BackupWriter::new(create_private_file(draft)?, &BackupHead { cluster, begun_at: SystemClock.now(), groups })?;
    println!("{:>6} {:>5} {:>12} {:>12}  last command", "group", "node", "sure up to", "last entry");
    for group in (0..=groups).map(GroupId) {
        let name = group.to_string();
        if let Some(found) = newest_replica(survivors, group).await? {
            found.write(&mut writer)?;
            let Recovered { node, sure_index, last, .. } = found;
            println!("{name:>6} {node:>5} {sure_index:>12} {:>12}  {}", last.index, format_utc(found.time()));
        } else {
            ensure!(
                args.without_lost_groups,
                "none of these nodes has {group}. Name more with --data, or give up its performances with --without-lost-groups"
            );
            writer.begin_group(&GroupHead { group, last: None })?;
            writer.end_group()?;
            println!("{name:>6}  lost, with all its performances");
        }
    }
    Ok(writer.finish()?.sync_all()?)
}

/// The most up-to-date replica of a group.
async fn newest_replica(survivors: &[Survivor], group: GroupId) -> anyhow::Result<Option<Recovered>> {
    let mut newest = None;
    for survivor in survivors {
        let found = survivor.recover(group).await.with_context(|| format!("{group} on node {}", survivor.node))?;
        newest = newest.into_iter().chain(found).max_by_key(|found| found.last);
    }
    Ok(newest)
}

/// Checks only TCP, because with a wrong certificate an RPC to a running node would fail too.
async fn is_listening(address: &str) -> bool {
    matches!(tokio::time::timeout(CONNECT_TIMEOUT, tokio::net::TcpStream::connect(address)).await, Ok(Ok(_)))
}

fn format_utc(time: Timestamp) -> String {
    match OffsetDateTime::from_unix_timestamp((time.0 / 1_000).cast_signed()) {
        Ok(at) if time.0 > 0 => format!("{} {:02}:{:02}:{:02} UTC", at.date(), at.hour(), at.minute(), at.second()),
        _ => "none".to_owned(),
    }
}
