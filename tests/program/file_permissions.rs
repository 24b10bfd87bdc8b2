//! Only the owner can read the files that contain keys, whatever the user's `umask` is.

use crate::support::{PROGRAM, Process};
use serde_json::Value;
use std::fs::Permissions;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The binary, started with a fully permissive `umask`.
fn with_open_umask(args: &[&str]) -> Command {
    let mut command = Command::new("sh");
    command
        .args(["-c", "umask 000; exec \"$@\"", "sh", PROGRAM])
        .args(args)
        .env("VESTIBULE_LOG", "error,openraft=off")
        .stderr(std::process::Stdio::piped());
    command
}

/// Lists a path and its descendants, if it exists.
fn list_recursively(path: &Path) -> Vec<PathBuf> {
    let below = std::fs::read_dir(path).into_iter().flatten().filter_map(Result::ok);
    let below = below.flat_map(|entry| list_recursively(&entry.path()));
    path.exists().then(|| path.to_owned()).into_iter().chain(below).collect()
}

fn mode(path: &Path) -> Option<u32> {
    // A running node may remove a file at any time.
    Some(std::fs::metadata(path).ok()?.permissions().mode() & 0o777)
}

fn assert_private(root: &Path) {
    let open = list_recursively(root).into_iter().filter_map(|path| Some((mode(&path)?, path)));
    let open: Vec<String> =
        open.filter(|(mode, _)| mode & 0o077 != 0).map(|(mode, path)| format!("{mode:o} {}", path.display())).collect();
    assert!(open.is_empty(), "others may use: {open:#?}");
}

#[test]
fn key_files_are_readable_only_by_the_owner() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let path = |name: &str| root.path().join(name).to_str().expect("the path is UTF-8").to_owned();
    let data = path("demo");
    let certs = path("certs");
    let backup = path("monday");
    let start = || {
        let args = ["demo", "--http", "127.0.0.1:0", "--json", "--nodes", "1", "--groups", "1", "--data", &data];
        let mut demo = Process::spawn("demo", with_open_umask(&args));
        let line: Value = serde_json::from_str(&demo.first_line()).expect("one line of JSON");
        (demo, line["nodes"][0]["grpc"].as_str().expect("an address").to_owned())
    };
    let (mut demo, node) = start();
    let files = list_recursively(data.as_ref());
    let is_there = |name: &str| files.iter().any(|file| file.to_string_lossy().contains(name));
    assert!(["/wal/", "/checkpoint/slabs/", "/identity", "demo.json"].into_iter().all(is_there), "{files:#?}");
    assert_private(data.as_ref());

    // A world-readable temporary file left by an earlier attempt.
    std::fs::write(format!("{backup}.draft"), "").expect("the file can be written");
    std::fs::set_permissions(format!("{backup}.draft"), Permissions::from_mode(0o666)).expect("the mode can be set");
    for args in [vec!["ctl", "backup", "--nodes", &node, "--out", &backup], vec!["ctl", "certs", &certs, "--node", "1"]]
    {
        let output = with_open_umask(&args).output().expect("the binary runs");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    }
    assert!(list_recursively(certs.as_ref()).len() > 4, "an authority and a node, with their keys");
    assert_private(certs.as_ref());
    assert_private(backup.as_ref());
    demo.interrupt();
    assert!(demo.wait().success());

    // File modes as older versions left them.
    let node_data = Path::new(&data).join("node1");
    for path in list_recursively(&node_data) {
        let open = if path.is_dir() { 0o755 } else { 0o644 };
        std::fs::set_permissions(path, Permissions::from_mode(open)).expect("the mode can be set");
    }
    let (mut demo, _) = start();
    assert_private(&node_data);
    demo.interrupt();
    assert!(demo.wait().success());
}
