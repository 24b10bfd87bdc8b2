//! `vestibule ctl restore`: create a new cluster from a backup.

use super::backup::{Input, sync_parent};
use crate::cli::RestoreArgs;
use anyhow::{Context, ensure};
use std::fs;
use std::path::Path;
use std::process::ExitCode;
use std::sync::Arc;
use vestibule_engine::{codec, fingerprint};
use vestibule_proto::v1::{Founder, InitPlan};
use vestibule_raft::data::{DataDir, backup, named};
use vestibule_raft::node::{NodeConfig, NodeSeams};
use vestibule_raft::seams::{SystemClock, SystemIds, TcpConnector, ThreadSpawner};

/// The directory in which the data is prepared. It is inside the data directory, which may be a mount point.
const STAGING: &str = "restoring";
/// A node refuses a log or a checkpoint without the identity, so it never starts on a part of the data.
const MOVED_FIRST: &str = "checkpoint";
const MOVED_LAST: &str = "identity";

const ID_FILE: &str = "restore-id";

/// The `NodeOptions::restore_id` of a data directory.
pub(crate) fn read_id(data: &Path) -> anyhow::Result<Option<u64>> {
    let path = data.join(ID_FILE);
    let read = || anyhow::Ok(fs::read_to_string(&path)?.parse()?);
    path.try_exists()?.then(read).transpose().with_context(|| format!("cannot read {}", path.display()))
}

/// Prepares the data directory of one node of a new cluster. A failure leaves no copy of the data behind.
pub(crate) async fn restore(args: RestoreArgs) -> anyhow::Result<ExitCode> {
    let data = args.data.clone();
    let draft = args.data.join(STAGING);
    named::clear_if_only_waited(&data)?;
    let mut names = fs::read_dir(&data).into_iter().flatten().flatten().map(|entry| entry.file_name());
    ensure!(
        names.all(|name| name == "lost+found" || name == STAGING),
        "{} is not empty: a new node needs a directory of its own",
        data.display()
    );
    if draft.exists() {
        fs::remove_dir_all(&draft).with_context(|| format!("cannot remove {}", draft.display()))?;
    }
    let is_new = !data.exists();
    restore_through(&draft, args).await.inspect_err(|_| {
        let _ = fs::remove_dir_all(&draft).and_then(|()| if is_new { fs::remove_dir(&data) } else { Ok(()) });
    })
}

fn move_into_place(draft: &Path, data: &Path) -> anyhow::Result<()> {
    let mut names = fs::read_dir(draft)?.map(|entry| Ok(entry?.file_name())).collect::<anyhow::Result<Vec<_>>>()?;
    names.sort_by_key(|name| (name != MOVED_FIRST, name == MOVED_LAST));
    for name in names {
        fs::File::open(draft.join(&name))?.sync_all()?;
        fs::rename(draft.join(&name), data.join(&name))?;
        sync_parent(draft)?;
    }
    Ok(fs::remove_dir(draft)?)
}

async fn restore_through(draft: &Path, args: RestoreArgs) -> anyhow::Result<ExitCode> {
    let data = &args.data;
    let from = &args.from;
    let input = Input::open(from, &args.source).await?;
    let verified = input.verify()?;
    if !args.discard_later_orders {
        input.require_no_later_log(&verified).await?;
    }
    let stored_erasures = input.erasures(&verified.head).await?;
    ensure!(
        verified.head.cluster != args.cluster,
        "the backup is of a cluster called {:?}: the new one needs another name, so that nodes of the two never talk",
        args.cluster
    );
    let config = NodeConfig::new(args.id, &args.cluster, args.peers.0, verified.head.groups);
    config.check()?;

    let directory = DataDir::open(draft, &args.cluster, args.id, &SystemIds)?;
    let seams = NodeSeams {
        clock: Arc::new(SystemClock),
        connector: Arc::new(TcpConnector),
        spawner: Arc::new(ThreadSpawner),
        disk: directory.wal_disk()?,
        store: directory.checkpoint_store()?,
        owner: directory.owner(),
    };
    let options = backup::RestoreOptions { pauses_sales: !args.no_pause_sales };
    backup::restore(options, input.reader()?, &verified, &config, seams)
        .await
        .with_context(|| format!("{}", from.display()))?;
    drop(directory);
    let digests: Vec<_> = verified.groups.iter().map(|group| group.end.digest).collect();
    let inputs = codec::encode(&(digests, verified.head.begun_at, &config.peers, options.pauses_sales));
    fs::write(draft.join(ID_FILE), (fingerprint(&[&inputs]) as u64).to_string())?;
    // A node that is started with `--name` has no `--peers`.
    let founder = |(&node, address): (&u64, &String)| Founder { node, address: address.clone(), ..Founder::default() };
    named::store_plan(
        draft,
        &InitPlan { founders: config.peers.iter().map(founder).collect(), groups: config.groups },
    )?;
    crate::admin::identity::store_pending_erasures(args.erasures.as_deref(), stored_erasures, draft)?;
    move_into_place(draft, data)
        .with_context(|| format!("cannot move the data into {}: empty it, and try again", data.display()))?;
    println!(
        "{} is node {} of cluster {:?} with {} groups. Start it with the same --cluster, and either with --name and \
         --seeds, or with the same --id, --peers and --groups {}.",
        data.display(),
        args.id,
        args.cluster,
        verified.head.groups,
        verified.head.groups
    );
    eprintln!(
        "note: the restored cluster has new signing keys and no sessions. Its API keys are suspended, and refunds and \
         email are paused. Once it runs, use `ctl reconcile` and `ctl resume`."
    );
    input.report_completeness(&verified);
    if options.pauses_sales {
        eprintln!(
            "note: online sales are paused, because seats that were sold after the backup look free. Deal with those \
             orders, and then run `ctl resume sales`."
        );
    }
    Ok(ExitCode::SUCCESS)
}
