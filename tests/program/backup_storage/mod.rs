//! Backups to a directory, a pipe and S3, with encryption, retention and the metric.

mod fake_s3;

use crate::relay::runtime;
use crate::support::{Cluster, eventually, files, http_request, refusal, vestibule};
use axum::http::Method;
use fake_s3::FakeS3;
use serde_json::{Value, json};
use std::fs::{self, File};
use std::io::Read;
use std::net::TcpStream;
use std::process::Command;
use vestibule_s3::{Bucket, PART_LEN, Settings};
use vestibule_servers::find_program;

/// The example key pair of the age specification.
const PRIVATE: &str = "AGE-SECRET-KEY-1GFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPQ4EGAEX";
const PUBLIC: &str = "age1zvkyg2lqzraa2lnjvqej32nkuu0ues2s82hzrye869xeexvn73equnujwj";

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
fn encrypted_s3_backup_is_restored_with_later_erasures() {
    let runtime = runtime();
    let root = tempfile::tempdir().expect("a temporary directory");
    let s3 = runtime.block_on(FakeS3::start());
    let identity = root.path().join("key").display().to_string();
    fs::write(&identity, PRIVATE).expect("a file");
    let access = ["--s3-endpoint", &s3.url, "--s3-access-key-id", "id", "--s3-secret-access-key", "secret"];
    let old = Cluster::start(1, 1);
    let backup = || {
        old.ctl(&[&["backup", "--out", "s3://books/a/", "--encrypt-to", PUBLIC, "--keep", "2"], &access[..]].concat())
    };

    let showtime = old.sell(&old.token(), &["--method", "passthrough"]);
    let guest = old.call("", "POST", "/auth/guest", &Value::Null)["accessToken"].take();
    let guest = guest.as_str().expect("a token");
    let hold = old.call(guest, "POST", &format!("/showtimes/{showtime}/holds"), &json!({"best": {"quantity": 1}}));
    let order = old.call(guest, "POST", "/orders", &json!({"holdId": hold["holdId"], "email": "ann@example.org"}));
    let order = format!("/orders/{}", order["orderId"].as_str().expect("an id"));
    old.call(guest, "POST", &format!("{order}/payments"), &json!({"method": {"type": "card", "token": "tok_ok"}}));

    s3.storage().faults.push((Method::PUT, 403));
    assert!(!backup().output().expect("the binary runs").status.success());
    assert_eq!(last_backup_seconds(&old), 0, "a failed backup is not recorded");
    let [expired, before_erasure] = [(); 2].map(|()| report(&mut backup())["file"].take());
    old.call(&old.token(), "POST", "/erasures", &json!({"email": "ann@example.org"}));
    let newest = report(&mut backup());
    assert_eq!(Some(last_backup_seconds(&old)), newest["begunAt"].as_u64().map(|millis| millis / 1_000));
    let objects = s3.storage().objects.clone();
    assert!(objects.len() == 4 && objects.keys().all(|key| expired != format!("s3://books/{key}")));
    assert!(objects.values().all(|object| object.starts_with(vestibule_age::MAGIC.as_bytes())));
    drop(old);

    let verify = [&["ctl", "verify-backup", "s3://books/a/"], &access[..]].concat();
    assert!(refusal(&verify).contains("it is encrypted: pass the private key with --identity"));
    assert_eq!(report(vestibule(&verify).args(["--identity", &identity])), newest);
    let from = before_erasure.as_str().expect("a URL").as_ref();
    let new = Cluster::restore_with(from, "second", 1, &[&access[..], &["--identity", &identity]].concat());
    let staff = new.token();
    eventually("the gateway listens", || TcpStream::connect(new.http_address()).ok());
    let is_erased = || !new.call(&staff, "GET", &order, &Value::Null).to_string().contains("ann@");
    eventually("the erasure is replayed", || is_erased().then_some(()));
    assert_eq!(last_backup_seconds(&new), 0, "the new cluster has no backup yet");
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
    let says = refusal(&["ctl", "backup", "--nodes", &cluster.node_list(), "--out", "-", "--encrypt-to", PRIVATE]);
    assert!(says.contains("expected a public key") && !says.contains(PRIVATE), "{says}");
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

#[test]
#[ignore = "needs age: just integration"]
fn age_program_reads_our_backups_and_we_read_its_output() {
    let Some(age) = find_program("age", "run `apt-get install age`") else { return };
    let cluster = Cluster::start(1, 1);
    let root = tempfile::tempdir().expect("a temporary directory");
    cluster.sell_arena(&cluster.token(), 5_000);
    let run = |command: &mut Command| stdout(command.current_dir(root.path()));
    run(Command::new("age-keygen").args(["-o", "key"]));
    let public = String::from_utf8(run(Command::new("age-keygen").args(["-y", "key"]))).expect("text");

    run(&mut cluster.ctl(&["backup", "--out", "ours", "--encrypt-to", PUBLIC, "--encrypt-to", &public]));
    run(Command::new(&age).args(["-d", "-i", "key", "-o", "plain", "ours"]));
    assert!(fs::metadata(root.path().join("plain")).expect("the file exists").len() > 1 << 16, "more than one chunk");
    run(Command::new(&age).args(["-r", public.trim(), "-o", "theirs", "plain"]));
    run(&mut vestibule(&["ctl", "verify-backup", "theirs", "--identity", "key"]));
}
