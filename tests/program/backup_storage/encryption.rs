//! Encrypted backups. `just encryption` runs this, since it needs the feature `encryption`.

use super::fake_s3::FakeS3;
use super::{PUBLIC, RELEASED_BACKUP, last_backup_seconds, report, stdout};
use crate::relay::runtime;
use crate::support::{Cluster, eventually, refusal, vestibule};
use axum::http::Method;
use serde_json::{Value, json};
use std::fs;
use std::net::TcpStream;
use std::process::Command;
use vestibule_servers::find_program;

/// The private key for [`PUBLIC`].
const PRIVATE: &str = "AGE-SECRET-KEY-1GFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPQ4EGAEX";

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
    assert!(objects.values().all(|object| object.starts_with(b"age-encryption.org/v1\n")));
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
fn encrypted_backup_of_version_0_6_0_is_intact() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let identity = root.path().join("key");
    fs::write(&identity, PRIVATE).expect("a file");
    let verified = report(vestibule(&["ctl", "verify-backup", RELEASED_BACKUP, "--identity"]).arg(&identity));
    assert_eq!(verified["groups"].as_array().map(Vec::len), Some(2));
}

#[test]
fn private_key_in_place_of_the_public_one_is_not_printed() {
    let says = refusal(&["ctl", "backup", "--nodes", "127.0.0.1:1", "--out", "-", "--encrypt-to", PRIVATE]);
    assert!(says.contains("expected a public key") && !says.contains(PRIVATE), "{says}");
}

#[test]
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
