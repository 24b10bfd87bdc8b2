//! Damage of any kind in any file of a data directory is reported, or proven harmless.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::net::TcpListener;
use tokio_stream::wrappers::TcpListenerStream;
use vestibule_cluster::{Cluster, GrpcCluster};
use vestibule_engine::{CreateOrganisation, Directory, DirectoryCommand, Envelope, GroupId, RequestId, UserId};
use vestibule_raft::data::verify::{Report, VerifyError, verify};
use vestibule_raft::data::{DataDir, DataDirError};
use vestibule_raft::node::{Node, NodeConfig, NodeSeams};
use vestibule_raft::seams::{SystemClock, SystemIds, TcpConnector, ThreadSpawner};
use vestibule_raft::wal::{LogPosition, Wal, WalConfig};

const TIMEOUT: Duration = Duration::from_secs(20);

/// Opens a directory that no node uses, with retries like [`verify_with_retry`].
fn open(path: &Path) -> DataDir {
    let deadline = Instant::now() + TIMEOUT;
    loop {
        match DataDir::open(path, "test", 1, &SystemIds) {
            Err(DataDirError::InUse(_)) if Instant::now() < deadline => std::thread::yield_now(),
            opened => return opened.expect("a data directory"),
        }
    }
}

/// Runs a single node for a while, so that it has several log segments and checkpoints. Keeps `snapshot_entries` in its
/// log.
async fn fill(path: &Path, snapshot_entries: u64, commands: u128) {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("loopback has free ports");
    let address = listener.local_addr().expect("the listener is bound").to_string();
    let data = open(path);
    let mut config = NodeConfig::new(1, "test", BTreeMap::from([(1, address.clone())]), 2);
    config.wal.segment_len = 48 << 10;
    config.wal.ballast_len = 64 << 10;
    config.checkpoint_interval = Duration::from_millis(30);
    config.snapshot_entries = snapshot_entries;
    let seams = NodeSeams {
        clock: Arc::new(SystemClock),
        connector: Arc::new(TcpConnector),
        spawner: Arc::new(ThreadSpawner),
        disk: data.wal_disk().expect("a disk"),
        store: data.checkpoint_store().expect("sled opens"),
        owner: data.owner(),
    };
    let node = Node::start(Default::default(), config, seams, TcpListenerStream::new(listener))
        .await
        .expect("the node starts");
    assert!(matches!(verify_once(path), Err(VerifyError::InUse(_))), "a node that runs must be left alone");
    let cluster: Arc<dyn Cluster> = GrpcCluster::new(vec![address], Arc::new(TcpConnector));
    for request in 1..commands {
        let name = format!("Odeon {request} {}", "x".repeat(150));
        let command = DirectoryCommand::CreateOrganisation(CreateOrganisation { by: UserId(7), name });
        let envelope = Envelope { request: Some(RequestId(request)), command };
        let reply = cluster.propose::<Directory>(GroupId::DIRECTORY, &envelope, TIMEOUT).await.expect("a reply");
        assert!(reply.0.result.is_ok(), "{reply:?}");
    }
    // The shards are formed concurrently, and may take longer.
    let deadline = Instant::now() + TIMEOUT;
    while ![1, 2].iter().all(|&shard| node.state(GroupId(shard)).is_some_and(|state| state.progress().next_index > 0)) {
        assert!(Instant::now() < deadline, "the shards are not formed");
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    node.shutdown().await.expect("the node stops cleanly");
}

fn verify_with_retry(path: &Path) -> Result<Report, VerifyError> {
    let deadline = Instant::now() + TIMEOUT;
    loop {
        match verify_once(path) {
            // Another test's sled may have just forked `sync`, and the child holds the inherited lock until it
            // executes.
            Err(VerifyError::InUse(_)) if Instant::now() < deadline => std::thread::yield_now(),
            result => return result,
        }
    }
}

fn verify_once(path: &Path) -> Result<Report, VerifyError> {
    let scratch = tempfile::tempdir().expect("a temporary directory");
    verify(path, scratch.path(), Duration::from_secs(5))
}

fn files(directory: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let mut found = BTreeMap::new();
    for entry in std::fs::read_dir(directory).expect("the directory is there") {
        let path = entry.expect("the directory can be listed").path();
        if path.is_dir() {
            found.extend(files(&path));
        } else {
            found.insert(path.clone(), std::fs::read(&path).expect("files can be read"));
        }
    }
    found
}

/// Flips a bit, checks the directory, and flips it back. Returns the findings.
fn with_flip(path: &Path, file: &Path, bytes: &[u8], offset: usize) -> Report {
    let mut bad = bytes.to_vec();
    bad[offset] ^= 0x10;
    std::fs::write(file, bad).expect("files can be written");
    let report = verify_with_retry(path).expect("verification runs");
    std::fs::write(file, bytes).expect("files can be written");
    report
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn corruption_is_reported_or_harmless() {
    let dir = tempfile::tempdir().expect("a temporary directory");
    let path = dir.path().join("node1");
    fill(&path, 5_000, 150).await;
    let before = files(&path);
    let whole = verify_with_retry(&path).expect("verification runs");
    assert_eq!(whole.findings, []);
    assert!(whole.segments >= 2 && whole.records > 150 && whole.rows > 150, "{whole:?}");
    assert_eq!(whole.checkpoints.len(), 3, "the directory and two shards");
    let after = files(&path);
    let changed: Vec<_> =
        before.iter().filter(|(file, bytes)| after.get(*file) != Some(bytes)).map(|(file, _)| file).collect();
    assert!(changed.is_empty() && after.len() == before.len(), "verification changes no file: {changed:?}");

    let (logs, checkpoints): (Vec<_>, Vec<_>) =
        before.iter().partition(|(file, _)| !file.starts_with(path.join("checkpoint")));
    for (file, bytes) in checkpoints {
        // Corrupt one byte in each of sled's files. The simulator tries many more, in processes that it can kill if
        // they hang.
        let used: Vec<usize> = (0..bytes.len()).filter(|at| bytes[*at] != 0).collect();
        let Some(offset) = used.get(used.len() / 2) else { continue };
        let report = with_flip(&path, file, bytes, *offset);
        let is_named = report.findings.iter().any(|found| found.is_damage && found.file == "checkpoint");
        // sled may take the damage for an unfinished write, and go back to an older checkpoint. Nothing is lost as long
        // as the log has the rest, which is checked too.
        assert!(is_named || report.findings.is_empty(), "byte {offset} of {}: {report:?}", file.display());
    }

    // Move the checkpoints away to speed up verification. In this test the log holds all the data.
    std::fs::rename(path.join("checkpoint"), dir.path().join("elsewhere")).expect("directories can be renamed");
    let whole = verify_with_retry(&path).expect("verification runs");
    assert_eq!((&whole.findings, whole.rows), (&vec![], 0));
    for (file, bytes) in logs {
        let name = file
            .strip_prefix(&path)
            .expect("the file is inside the directory")
            .to_str()
            .expect("plain names")
            .to_owned();
        let report_of = |offset| with_flip(&path, file, bytes, offset);
        if name == "identity" {
            for offset in (0..bytes.len()).step_by(7) {
                assert_eq!(report_of(offset).findings[0].file, "identity", "byte {offset}");
            }
        } else if name == "wal/manifest" {
            for offset in [0, 9, 13, 20, 30, 40, 50, 60, 70, 79, 80, 150, 463, 4096, 4096 + 79, 4096 + 463] {
                let found = report_of(offset).findings;
                assert!(found.iter().all(|found| found.file == name) && found.len() == 1, "{offset}: {found:?}");
                assert_eq!(found[0].offset, Some(offset as u64 / 4096 * 4096));
            }
            // The space between and after the slots is not used.
            assert_eq!(report_of(2000), whole);
            assert_eq!(report_of(8191), whole);
        } else if name.ends_with(".wal") {
            let end = bytes.iter().rposition(|byte| *byte != 0).expect("there are frames");
            // Sample bytes up to the last non-zero one, most densely in the first frames.
            let offsets = (0..56).step_by(5).chain((4096..4096 + 600).step_by(7)).chain((5000..end).step_by(1999));
            for offset in offsets.chain([end]) {
                let report = report_of(offset);
                let found = report.findings.iter().find(|found| found.file == name);
                let found = found.unwrap_or_else(|| panic!("byte {offset} of {name}: {:?}", report.findings));
                assert!(found.is_damage, "{found:?}");
                let at = found.offset.expect("the finding has an offset") as usize;
                assert!(at <= offset && offset - at < 4096, "byte {offset}: {found:?}");
            }
            assert_eq!(report_of(2000), whole, "the header's page is empty behind the header");
            // The end of the file, unless it belongs to the last frame, which may end in zeroes.
            if end + 2 * 4096 < bytes.len() {
                assert_eq!(report_of(bytes.len() - 1), whole, "unused space is not checked");
            }
        } else if name == "wal/spare" || name == "wal/ballast" || name == "lock" {
            if !bytes.is_empty() {
                assert_eq!(report_of(bytes.len() / 2), whole, "damage in unread bytes is ignored");
            }
        } else {
            panic!("{name} is not expected");
        }
    }

    // Missing files.
    for name in ["identity", "wal/manifest", "wal/0000000000000001.wal"] {
        let bytes = std::fs::read(path.join(name)).expect("the file can be read");
        std::fs::remove_file(path.join(name)).expect("files can be removed");
        let report = verify_with_retry(&path).expect("verification runs");
        assert!(report.findings.iter().any(|found| found.is_damage && found.file == name), "{name}: {report:?}");
        std::fs::write(path.join(name), bytes).expect("files can be written");
    }
    assert_eq!(verify_with_retry(&path).expect("verification runs"), whole);
    assert!(matches!(verify_with_retry(dir.path()), Err(VerifyError::NoData(_))));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_corruption_is_reported_with_group_and_entry() {
    let dir = tempfile::tempdir().expect("a temporary directory");
    fill(dir.path(), 5_000, 150).await;
    let first = dir.path().join("wal/0000000000000001.wal");
    let mut bytes = std::fs::read(&first).expect("the file can be read");
    // Corrupt the names of three organisations in their log entries.
    let mut flipped = Vec::new();
    for wanted in ["Odeon 20 ", "Odeon 40 ", "Odeon 60 "] {
        let at =
            bytes.windows(wanted.len()).position(|window| window == wanted.as_bytes()).expect("the text is in the log");
        bytes[at + 30] ^= 1;
        flipped.push(at);
    }
    std::fs::write(&first, bytes).expect("the file can be written");
    let report = verify_with_retry(dir.path()).expect("verification runs");
    let entries: Vec<_> = report.findings.iter().filter(|found| found.index.is_some()).collect();
    assert_eq!(entries.len(), 3, "{:?}", report.findings);
    for (found, at) in entries.iter().zip(flipped) {
        assert_eq!(found.group, Some(GroupId::DIRECTORY), "{found:?}");
        let offset = found.offset.expect("the finding has an offset") as usize;
        assert!(offset < at && at - offset < 200, "{found:?} for byte {at}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn gap_between_checkpoint_and_log_is_reported() {
    let dir = tempfile::tempdir().expect("a temporary directory");
    fill(dir.path(), 20, 600).await;
    let report = verify_with_retry(dir.path()).expect("verification runs");
    assert_eq!(report.findings, []);
    assert!(report.purged.contains_key(&GroupId::DIRECTORY), "{report:?}");
    std::fs::remove_dir_all(dir.path().join("checkpoint")).expect("directories can be removed");
    let report = verify_with_retry(dir.path()).expect("verification runs");
    assert!(
        report.findings.iter().any(|found| found.is_damage && found.group == Some(GroupId::DIRECTORY)),
        "{report:?}"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn log_ending_before_checkpoint_is_reported() {
    let dir = tempfile::tempdir().expect("a temporary directory");
    let path = dir.path().join("node1");
    fill(&path, 5_000, 20).await;
    let earlier = files(&path.join("wal"));
    fill(&path, 5_000, 60).await;
    assert_eq!(verify_with_retry(&path).expect("verification runs").findings, []);
    // An older log with the newer checkpoint.
    std::fs::remove_dir_all(path.join("wal")).expect("directories can be removed");
    std::fs::create_dir(path.join("wal")).expect("directories can be made");
    for (file, bytes) in earlier {
        std::fs::write(file, bytes).expect("files can be written");
    }
    let report = verify_with_retry(&path).expect("verification runs");
    let end = report.log_ends[&GroupId::DIRECTORY];
    let next = report.checkpoints[&GroupId::DIRECTORY];
    assert!(end < next, "{report:?}");
    let of_group = report.findings.iter().filter(|found| found.group == Some(GroupId::DIRECTORY));
    let reasons: Vec<_> = of_group.map(|found| &found.reason).collect();
    assert!(reasons.iter().any(|reason| reason.contains(&format!("before entry {end}"))), "{reasons:?}");
}

/// After a restore, every group's log has only a purge point.
#[tokio::test]
async fn missing_checkpoints_of_a_purged_log_are_damage() {
    let dir = tempfile::tempdir().expect("a temporary directory");
    let data = open(dir.path());
    let disk = data.wal_disk().expect("a disk");
    let opening = Wal::open(disk, data.owner(), WalConfig::default(), &ThreadSpawner, None);
    let (wal, _) = opening.await.expect("an empty log");
    drop(data);
    assert_eq!(
        verify_with_retry(dir.path()).expect("verification runs").findings,
        [],
        "an unused directory has no findings"
    );
    let data = open(dir.path());
    wal.group(GroupId(3)).purge(LogPosition { term: 0, node: 0, index: 77 }).await.expect("the purge is written");
    wal.close().await;
    drop(data);
    let report = verify_with_retry(dir.path()).expect("verification runs");
    assert!(report.findings.iter().any(|found| found.is_damage && found.reason.contains("missing")), "{report:?}");
}

/// A crash can happen between the two renames that replace a checkpoint store.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn checkpoints_are_found_where_a_replacement_was_cut_short() {
    let dir = tempfile::tempdir().expect("a temporary directory");
    let path = dir.path().join("node1");
    fill(&path, 20, 600).await;
    let whole = verify_with_retry(&path).expect("verification runs");
    assert!(whole.findings.is_empty() && whole.rows > 600, "{whole:?}");

    let there = path.join("checkpoint");
    let old = path.join("checkpoint.old");
    let new = path.join("checkpoint.new");
    std::fs::rename(&there, &old).expect("directories can be renamed");
    assert_eq!(
        verify_with_retry(&path).expect("verification runs"),
        whole,
        "the old store counts if the new one is gone"
    );
    std::fs::rename(&old, &new).expect("directories can be renamed");
    std::fs::create_dir(&old).expect("directories can be made");
    assert_eq!(verify_with_retry(&path).expect("verification runs"), whole, "the new store is complete");

    // Startup picks the same directory as verification, and removes the other one.
    std::fs::remove_dir(&old).expect("directories can be removed");
    std::fs::rename(&new, &old).expect("directories can be renamed");
    let data = open(&path);
    drop(data.checkpoint_store().expect("sled opens"));
    drop(data);
    assert!(there.exists() && !old.exists());
    assert_eq!(verify_with_retry(&path).expect("verification runs"), whole);
}
