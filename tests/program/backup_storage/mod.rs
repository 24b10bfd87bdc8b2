//! Backups to a directory, a pipe and S3, with encryption, retention and the metric.

#[cfg(feature = "encryption")]
mod encryption;
mod fake_s3;

use crate::support::{Cluster, files, http_request, refusal, vestibule};
use axum::http::Method;
use fake_s3::FakeS3;
use serde_json::Value;
use std::fs::{self, File};
use std::io::Read;
use std::process::Command;
use vestibule_s3::{Bucket, PART_LEN, Settings};

/// The example public key of the age specification.
const PUBLIC: &str = "age1zvkyg2lqzraa2lnjvqej32nkuu0ues2s82hzrye869xeexvn73equnujwj";

/// Version 0.6.0 encrypted this backup of an empty cluster for [`PUBLIC`].
const RELEASED_BACKUP: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released/3fdb85d/empty.backup.age");

fn stdout(command: &mut Command) -> Vec<u8> {
    let output = command.output().expect("the command runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    output.stdout
}

fn report(command: &mut Command) -> Value {
    serde_json::from_slice(&stdout(command.arg("--json"))).expect("one line of JSON")
}

fn last_backup_seconds(cluster: &Cluster) -> u64 {
    let metrics = http_request(cluster.metrics_address(1), "GET /metrics HTTP/1.1", "");
    let sample = metrics.lines().find_map(|line| line.strip_prefix("vestibule_node_last_backup_timestamp_seconds "));
    sample.expect("the metric exists").parse().expect("a number")
}

#[test]
fn backup_goes_to_a_pipe_or_a_directory() {
    let cluster = Cluster::start(1, 0);
    let root = tempfile::tempdir().expect("a temporary directory");
    cluster.token();
    let piped = root.path().join("piped");
    let directory = format!("{}/backups/", root.path().display());
    fs::write(&piped, stdout(&mut cluster.ctl(&["backup", "--out", "-"]))).expect("a file");
    let verified =
        stdout(vestibule(&["ctl", "verify-backup", "-"]).stdin(File::open(&piped).expect("the file exists")));
    assert!(String::from_utf8_lossy(&verified).contains("\ntaken at 20"));
    assert_eq!(last_backup_seconds(&cluster), 0, "the pipe's reader may have failed");
    stdout(&mut cluster.ctl(&["record-backup"]));
    assert_ne!(last_backup_seconds(&cluster), 0);

    let backup = || report(&mut cluster.ctl(&["backup", "--out", &directory, "--keep", "1"]));
    backup();
    fs::rename(&piped, format!("{directory}monday.backup")).expect("the file can be moved");
    let newest = backup()["file"].as_str().expect("a path").to_owned();
    let mut left: Vec<String> = files(directory.as_ref()).iter().map(|file| file.display().to_string()).collect();
    left.sort();
    assert_eq!(left, [format!("{directory}monday.backup"), newest.clone(), newest.replace(".backup", ".erasures")]);

    let reinstalled = Cluster::start(1, 0);
    reinstalled.token();
    stdout(&mut reinstalled.ctl(&["backup", "--out", &directory, "--keep", "1"]));
    assert!(fs::exists(&newest).expect("an answer"), "a cluster of the same name deletes only its own backups");
    let newest = backup()["file"].as_str().expect("a path").to_owned();

    let data = root.path().join("data").display().to_string();
    let node = ["--id", "1", "--peers", "1=127.0.0.1:1", "--cluster", "second", "--data", &data];
    assert!(refusal(&[&["ctl", "restore", "--from", &directory], &node[..]].concat()).contains(&newest));
}

fn bucket_of(s3: &FakeS3) -> Bucket {
    let settings = Settings { endpoint: Some(s3.url.clone()), region: "here".to_owned(), ..Settings::default() };
    Bucket::new("books", settings).expect("the settings are valid")
}

#[tokio::test(flavor = "multi_thread")]
async fn parts_are_sent_without_checksums_if_the_server_refuses_them() {
    let s3 = FakeS3::start().await;
    s3.storage().refuses_part_checksums = true;
    let content = vec![7; PART_LEN + 1];
    bucket_of(&s3).put("large", &content[..]).await.expect("the upload falls back");
    assert!(s3.storage().objects["large"] == content);
}

#[tokio::test(flavor = "multi_thread")]
async fn lost_response_to_a_new_object_is_a_success_but_an_existing_object_is_not() {
    let s3 = FakeS3::start().await;
    let bucket = bucket_of(&s3).without_overwriting();
    s3.storage().loses_response = true;
    bucket.put("monday", &b"first"[..]).await.expect("the first attempt has stored it");
    bucket.put("monday", &b"second"[..]).await.expect_err("the object exists");
    assert_eq!(s3.storage().objects["monday"], b"first");
}

#[tokio::test(flavor = "multi_thread")]
async fn large_object_survives_temporary_faults_and_a_failed_upload_leaves_nothing() {
    let s3 = FakeS3::start().await;
    let bucket = bucket_of(&s3);
    let content = b"0123456789a".repeat(PART_LEN / 10);

    s3.storage().faults = vec![(Method::POST, 200), (Method::PUT, 503), (Method::PUT, 400), (Method::GET, 500)];
    bucket.put("large", &content[..]).await.expect("the upload is retried");
    let mut copy = Vec::new();
    bucket.get("large", &mut copy).await.expect("the download is retried");
    assert!(copy == content && s3.storage().faults.is_empty());

    let unreadable = File::open("/").expect("a directory can be opened");
    bucket.put("failed", content.chain(unreadable)).await.expect_err("the input fails");
    assert!(s3.storage().parts.is_empty() && !bucket.contains("failed").await.expect("an answer"));
}

#[cfg(not(feature = "encryption"))]
#[test]
fn build_without_encryption_names_the_feature() {
    let backup = refusal(&["ctl", "backup", "--nodes", "127.0.0.1:1", "--out", "-", "--encrypt-to", PUBLIC]);
    assert!(backup.contains("--features encryption"), "{backup}");
    let verify = refusal(&["ctl", "verify-backup", RELEASED_BACKUP]);
    assert!(verify.contains("--features encryption"), "{verify}");
}
