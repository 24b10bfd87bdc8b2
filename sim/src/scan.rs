//! Verifies a stopped machine's disks with the code of `vestibule ctl verify-data`.

use crate::disk::SimDisk;
use crate::host::Machine;
use crate::store::SimStore;
use futures::FutureExt;
use std::io;
use vestibule_raft::data::verify::{Report, verify_parts};
use vestibule_raft::wal::Owner;

/// Verifies the log and checkpoints. `Err` describes the first corruption found.
pub(crate) fn verify_storage(machine: &Machine) -> Result<(), String> {
    let found = match verify(&machine.disk, &machine.store, machine.owner()) {
        Ok(report) => {
            report.findings.into_iter().find(|finding| finding.is_damage).map(|finding| format!("{finding:?}"))
        }
        Err(error) => Some(error.to_string()),
    };
    found.map_or(Ok(()), |what| Err(format!("on the disks of node {}: {what}", machine.id)))
}

/// Verifies a machine after a power cut. Returns `Err` for corruption that no injected fault explains.
pub(crate) fn verify_after_power_cut(machine: &Machine) -> Result<(), String> {
    if machine.has_data() { machine.judge_verification(verify_storage(machine)) } else { Ok(()) }
}

fn verify(disk: &SimDisk, store: &SimStore, owner: Owner) -> io::Result<Report> {
    // The name contains this process's and thread's id, so no other run uses this directory.
    let name = format!("vestibule-sim-{}-{:?}-scan", std::process::id(), std::thread::current().id());
    let directory = std::env::temp_dir().join(name);
    let verified = || {
        std::fs::create_dir_all(&directory)?;
        for (name, bytes) in disk.durable_files() {
            std::fs::write(directory.join(name), bytes)?;
        }
        let names = store.namespaces();
        verify_parts(&directory, store, &names, owner).now_or_never().expect("a simulated store never waits")
    };
    let report = verified();
    std::fs::remove_dir_all(&directory)?;
    report
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::spawner::TaskSpawner;
    use bytes::Bytes;
    use std::sync::Arc;
    use tokio::sync::oneshot;
    use vestibule_engine::GroupId;
    use vestibule_raft::wal::{EntryBody, LogPosition, Wal, WalConfig};

    const OWNER: Owner = Owner { cluster: 3, node: 1, incarnation: 9 };

    /// A disk with ten entries of a group. With `purged`, the entries up to that one are purged.
    async fn disk(purged: Option<u64>) -> SimDisk {
        let disk = SimDisk::new(1);
        Wal::create(&disk, OWNER).await.unwrap();
        let config = WalConfig { segment_len: 24 << 10, ballast_len: 24 << 10, ..WalConfig::default() };
        let (wal, _) = Wal::open(Arc::new(disk.clone()), OWNER, config, &TaskSpawner, None).await.unwrap();
        let log = wal.group(GroupId(1));
        let position = |index| LogPosition { term: 1, node: 1, index };
        for index in 0..10 {
            let (tell, reported) = oneshot::channel();
            let entry = (position(index), EntryBody::Batch(Bytes::from_static(b"something")));
            log.append(vec![entry], Box::new(|done| drop(tell.send(done)))).await.unwrap();
            reported.await.unwrap().unwrap();
        }
        if let Some(purged) = purged {
            log.purge(position(purged)).await.unwrap();
        }
        disk.settle();
        disk
    }

    async fn damage(disk: &SimDisk) -> Vec<String> {
        let report = verify(disk, &SimStore::new(1), OWNER).unwrap();
        report.findings.into_iter().filter(|finding| finding.is_damage).map(|finding| finding.reason).collect()
    }

    #[tokio::test]
    async fn intact_data_passes_and_flipped_bit_is_reported() {
        let disk = disk(None).await;
        assert_eq!(damage(&disk).await, [""; 0]);
        disk.rot().expect("the disk has data to corrupt");
        assert_ne!(damage(&disk).await, [""; 0]);
    }

    #[tokio::test]
    async fn gap_between_checkpoint_and_log_is_reported() {
        let found = damage(&disk(Some(5)).await).await;
        assert_eq!(found, ["the checkpoint ends before entry 0, but the log begins after entry 5"]);
    }
}
