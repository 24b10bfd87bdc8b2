//! Tests the real write-ahead log after a failed fsync. The kernel marks the pages as clean, so only rewriting them
//! makes them durable. A reopened log must therefore make all recovered data durable.

use bytes::Bytes;
use std::sync::Arc;
use vestibule_engine::GroupId;
use vestibule_raft::wal::{EntryBody, LogPosition, Owner, Wal, WalConfig, WalGroup};
use vestibule_sim::disk::SimDisk;
use vestibule_sim::spawner::TaskSpawner;

const OWNER: Owner = Owner { cluster: 3, node: 1, incarnation: 9 };
const GROUP: GroupId = GroupId(1);

async fn open(disk: &SimDisk) -> Wal {
    let config = WalConfig { segment_len: 24 << 10, ballast_len: 0, ..WalConfig::default() };
    Wal::open(Arc::new(disk.clone()), OWNER, config, &TaskSpawner, None).await.expect("the log opens").0
}

async fn append(log: &WalGroup, index: u64) -> std::io::Result<()> {
    let (tell, reported) = tokio::sync::oneshot::channel();
    let position = LogPosition { term: 1, node: 1, index };
    let entry = (position, EntryBody::Batch(Bytes::from(vec![7; 3_000])));
    log.append(vec![entry], Box::new(|result| drop(tell.send(result)))).await?;
    reported.await.unwrap_or_else(|_| Err(std::io::Error::other("the log stopped")))
}

/// Appends entries 0 to 9 with one failing sync. `seed` determines which data the disk loses.
async fn run_case(seed: u64, syncs: u64) {
    let disk = SimDisk::new(seed);
    let mut next = 0;
    disk.fail_sync_after(syncs);
    for _ in 0..2 {
        // The process exits at the first error and restarts with the same page cache.
        let Ok((opened, _)) = Wal::open(
            Arc::new(disk.clone()),
            OWNER,
            WalConfig { segment_len: 24 << 10, ballast_len: 0, ..WalConfig::default() },
            &TaskSpawner,
            None,
        )
        .await
        else {
            continue;
        };
        let log = opened.group(GROUP);
        // Every recovered entry must be durable from now on.
        next = log.last().map_or(0, |last| last.index + 1);
        while next < 10 && append(&log, next).await.is_ok() {
            next += 1;
        }
    }
    disk.cut_power_after(0);
    disk.restore_power();
    let found = open(&disk).await.group(GROUP).last().map_or(0, |last| last.index + 1);
    assert!(found >= next, "seed {seed}, sync {syncs}: {next} entries had to be durable, {found} are there");
}

#[tokio::test(start_paused = true)]
async fn data_is_rewritten_after_failed_sync() {
    for syncs in 0..24 {
        for seed in 0..40 {
            run_case(seed, syncs).await;
        }
    }
}
