//! `vestibule ctl restore`: create a new cluster from a backup.

use crate::backup::{Input, sync_parent, with_suffix};
use crate::cli::RestoreArgs;
use anyhow::{Context, ensure};
use std::io;
use std::process::ExitCode;
use std::sync::Arc;
use vestibule_proto::v1::{Founder, InitPlan};
use vestibule_raft::data::{DataDir, backup, named};
use vestibule_raft::node::{NodeConfig, NodeSeams};
use vestibule_raft::seams::{SystemClock, SystemIds, TcpConnector, ThreadSpawner};

/// Prepares the data directory of one node of a new cluster. The directory appears only when it is complete.
pub(crate) async fn restore(args: RestoreArgs) -> anyhow::Result<ExitCode> {
    let (data, from) = (&args.data, &args.from);
    named::clear_if_only_waited(data)?;
    let is_free = std::fs::read_dir(data).map_or(true, |mut entries| entries.next().is_none());
    ensure!(is_free, "{} is not empty: a new node needs a directory of its own", data.display());
    let input = Input::open(from, &args.source).await?;
    let verified = input.verify()?;
    let stored_erasures = input.erasures(&verified.head).await?;
    ensure!(
        verified.head.cluster != args.cluster,
        "the backup is of a cluster called {:?}: the new one needs another name, so that nodes of the two never talk",
        args.cluster
    );
    let config = NodeConfig::new(args.id, &args.cluster, args.peers.0, verified.head.groups);
    config.check()?;

    let draft = with_suffix(data, "restoring");
    match std::fs::remove_dir_all(&draft) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => {
            return Err(error).with_context(|| format!("cannot remove {}", draft.display()));
        }
        _ => {}
    }
    let directory = DataDir::open(&draft, &args.cluster, args.id, &SystemIds)?;
    let seams = NodeSeams {
        clock: Arc::new(SystemClock),
        connector: Arc::new(TcpConnector),
        spawner: Arc::new(ThreadSpawner),
        disk: directory.wal_disk()?,
        store: directory.checkpoint_store()?,
        owner: directory.owner(),
    };
    backup::restore(input.reader()?, &verified, &config, seams).await.with_context(|| format!("{}", from.display()))?;
    drop(directory);
    // A node that is started with `--name` has no `--peers`.
    let founder = |(&node, address): (&u64, &String)| Founder { node, address: address.clone(), ..Founder::default() };
    named::store_plan(
        &draft,
        &InitPlan { founders: config.peers.iter().map(founder).collect(), groups: config.groups },
    )?;
    crate::identity::store_pending_erasures(args.erasures.as_deref(), stored_erasures, &draft)?;
    // The rename replaces an empty directory.
    std::fs::rename(&draft, data).with_context(|| format!("cannot rename it to {}", data.display()))?;
    sync_parent(data)?;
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
    Ok(ExitCode::SUCCESS)
}
