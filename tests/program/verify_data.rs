//! `ctl verify-data` on a real node's data: it does not touch a running node, and always detects corruption in sled's
//! files.

use crate::support::{Cluster, clean_report, vestibule};
use serde_json::Value;
use std::path::{Path, PathBuf};

/// The number of offsets to corrupt in the checkpoint files.
const FLIPS: usize = 24;

fn files(directory: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in std::fs::read_dir(directory).expect("the directory is there") {
        let path = entry.expect("the directory can be listed").path();
        if path.is_dir() { found.extend(files(&path)) } else { found.push(path) }
    }
    found.sort();
    found
}

/// Runs `ctl verify-data`. Returns whether it succeeded, and its report.
fn run_verify_data(directory: &Path) -> (bool, Value) {
    let directory = directory.to_str().expect("the path is UTF-8");
    let args = ["ctl", "verify-data", directory, "--read-timeout-seconds", "5", "--json"];
    let output = vestibule(&args).output().expect("the binary runs");
    let report = serde_json::from_slice(&output.stdout);
    (output.status.success(), report.unwrap_or_else(|_| String::from_utf8_lossy(&output.stderr).into_owned().into()))
}

#[test]
fn checkpoint_corruption_is_detected_or_repaired() {
    let mut cluster = Cluster::without_nodes(1, 1, &["--segment-mib", "1", "--ballast-mib", "1"]);
    cluster.start_node(1);
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--hold-seconds", "5"]);
    clean_report(cluster.start_rush(&showtime, "60", &["--seed", "41"]).finish());
    let data = cluster.node_data(1);
    let (succeeded, refusal) = run_verify_data(&data);
    assert!(!succeeded && refusal.as_str().is_some_and(|text| text.contains("is in use")), "{refusal}");
    cluster.kill_node(1);

    let (succeeded, whole) = run_verify_data(&data);
    assert!(succeeded && whole["rows"].as_u64() > Some(20), "{whole}");
    let mut offsets = Vec::new();
    for file in files(&data.join("checkpoint")) {
        let bytes = std::fs::read(&file).expect("the file is readable");
        offsets.extend((0..bytes.len()).filter(|at| bytes[*at] != 0).map(|at| (file.clone(), at)));
    }
    let mut named = 0;
    let mut outlived = 0;
    for (file, at) in offsets.iter().step_by((offsets.len() / FLIPS).max(1)) {
        let bytes = std::fs::read(file).expect("the file is readable");
        let mut bad = bytes.clone();
        bad[*at] ^= 0x20;
        std::fs::write(file, &bad).expect("the file can be written");
        let (succeeded, report) = run_verify_data(&data);
        let findings = report["findings"].as_array().unwrap_or_else(|| panic!("{report}"));
        if succeeded {
            assert!(findings.iter().all(|found| found["damage"] == false), "{report}");
            outlived += 1;
        } else {
            assert!(findings.iter().any(|found| found["file"] == "checkpoint"), "{report}");
            named += 1;
        }
        std::fs::write(file, &bytes).expect("the file can be written");
    }
    assert!(named > 0 && named + outlived >= FLIPS, "{named} named, {outlived} outlived");
    assert_eq!(run_verify_data(&data).1, whole);
}

/// sled runs `sync`, which flushes every disk on the machine. However long that takes, intact checkpoints must not be
/// reported as corrupt.
#[test]
fn slow_sync_does_not_fail_checkpoint_verification() {
    let mut cluster = Cluster::without_nodes(1, 1, &["--segment-mib", "1", "--ballast-mib", "1"]);
    cluster.start_node(1);
    cluster.sell(&cluster.token(), &[]);
    cluster.kill_node(1);
    let data = cluster.node_data(1);

    let slow = tempfile::tempdir().expect("a temporary directory");
    let sync = slow.path().join("sync");
    std::fs::write(&sync, "#!/bin/sh\nexec sleep 3\n").expect("files can be written");
    std::fs::set_permissions(&sync, std::os::unix::fs::PermissionsExt::from_mode(0o700)).expect("the mode can be set");
    let path = format!("{}:{}", slow.path().display(), std::env::var("PATH").expect("PATH is set"));
    let args = ["ctl", "verify-data", data.to_str().expect("the path is UTF-8"), "--read-timeout-seconds", "1"];
    let begun = std::time::Instant::now();
    let output = vestibule(&args).env("PATH", path).output().expect("the binary runs");
    let says = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success() && says.contains("clean"), "{says}");
    assert!(begun.elapsed() > std::time::Duration::from_secs(3), "sled does not wait for `sync` any more");
}
