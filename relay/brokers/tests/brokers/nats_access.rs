//! Logins and failover with real NATS servers. The servers have no stream, so that error shows that the login worked.

use crate::real::mutual_tls;
use crate::scenario::{assert_refused, broker, messages};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use nkeys::KeyPair;
use serde_json::{Value, json};
use std::process::Command;
use tempfile::TempDir;
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::net::TcpStream;
use vestibule_servers::{Process, find_program, free_port, wait_until};

const LOGGED_IN: &str = "no stream takes the subject";

/// Starts a server with this further configuration, and returns it with its port.
async fn start(directory: &TempDir, config: &str) -> Option<(Process, u16)> {
    let program = find_program("nats-server", "Debian's package has the same name")?;
    let port = free_port();
    let path = directory.path().join(format!("{port}.conf"));
    std::fs::write(&path, format!("listen: 127.0.0.1:{port}\n{config}\n")).unwrap();
    let mut process = Process::spawn(Command::new(program).arg("--config").arg(&path), &path.with_extension("log"));
    process.wait_for_port(port).await;
    Some((process, port))
}

fn table(port: u16) -> String {
    format!("kind = 'nats'\nurl = 'nats://127.0.0.1:{port}'\n")
}

fn jwt(issuer: &KeyPair, subject: &KeyPair, nats: Value) -> String {
    let claims = json!({"iat": 1, "iss": issuer.public_key(), "sub": subject.public_key(), "nats": nats});
    let parts = [json!({"typ": "JWT", "alg": "ed25519-nkey"}), claims];
    let message = parts.map(|part| BASE64_URL_SAFE_NO_PAD.encode(part.to_string())).join(".");
    format!("{message}.{}", BASE64_URL_SAFE_NO_PAD.encode(issuer.sign(message.as_bytes()).unwrap()))
}

#[tokio::test]
async fn credentials_file_logs_in_to_operator_mode() {
    let operator = KeyPair::new_operator();
    let account = KeyPair::new_account();
    let user = KeyPair::new_user();
    let limits = json!({"subs": -1, "conn": -1, "data": -1, "payload": -1});
    let config = format!(
        "operator: {:?}\nresolver: MEMORY\nresolver_preload {{ {}: {:?} }}",
        jwt(&operator, &operator, json!({"type": "operator", "version": 2})),
        account.public_key(),
        jwt(&operator, &account, json!({"type": "account", "version": 2, "limits": limits})),
    );
    let directory = TempDir::new().unwrap();
    let Some((_server, port)) = start(&directory, &config).await else { return };
    let credentials = format!(
        "-----BEGIN NATS USER JWT-----\n{}\n------END NATS USER JWT------\n\n\
         -----BEGIN USER NKEY SEED-----\n{}\n------END USER NKEY SEED------",
        jwt(&account, &user, json!({"type": "user", "version": 2, "subs": -1, "data": -1, "payload": -1})),
        user.seed().unwrap(),
    );
    let path = directory.path().join("user.creds");
    std::fs::write(&path, credentials).unwrap();
    assert_refused(&table(port), "authorization violation").await;
    assert_refused(&format!("{}credentials_file = {path:?}", table(port)), LOGGED_IN).await;
}

#[tokio::test]
async fn nkey_logs_in() {
    let directory = TempDir::new().unwrap();
    let user = KeyPair::new_user();
    let config = format!("authorization {{ users: [{{ nkey: {} }}] }}", user.public_key());
    let Some((_server, port)) = start(&directory, &config).await else { return };
    let with_key = |key: &KeyPair| format!("{}nkey = '{}'", table(port), key.seed().unwrap());
    assert_refused(&with_key(&KeyPair::new_user()), "authorization violation").await;
    assert_refused(&with_key(&user), LOGGED_IN).await;
}

#[tokio::test]
async fn client_certificate_logs_in() {
    let directory = TempDir::new().unwrap();
    let identity = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).unwrap();
    let path = directory.path().join("identity.pem");
    std::fs::write(&path, identity.cert.pem() + &identity.signing_key.serialize_pem()).unwrap();
    let config =
        format!("tls {{ cert_file: {path:?}, key_file: {path:?}, ca_file: {path:?}, verify: true, timeout: 30 }}");
    let Some((_server, port)) = start(&directory, &config).await else { return };
    let secure = table(port).replace("nats://", "tls://");
    assert_refused(&format!("{secure}ca_file = {path:?}"), "cannot connect").await;
    assert_refused(&format!("{secure}{}", mutual_tls(&path)), LOGGED_IN).await;
}

#[tokio::test]
async fn listed_and_announced_servers_replace_a_lost_one() {
    let directory = TempDir::new().unwrap();
    let route = free_port();
    let config = format!("cluster {{ name: c, listen: 127.0.0.1:{route} }}");
    let Some((first, port)) = start(&directory, &config).await else { return };
    let config =
        format!("cluster {{ name: c, listen: 127.0.0.1:{}, routes: ['nats://127.0.0.1:{route}'] }}", free_port());
    let Some((_second, other_port)) = start(&directory, &config).await else { return };
    wait_until("the first server announces the second", move || async move {
        let mut info = String::new();
        BufReader::new(TcpStream::connect(("127.0.0.1", port)).await.ok()?).read_line(&mut info).await.ok()?;
        info.contains(&format!("127.0.0.1:{other_port}")).then_some(())
    })
    .await;

    let learning = broker(&table(port));
    let some = messages("21", 0..1);
    assert!(learning.publish(&some).await.unwrap_err().why.contains(LOGGED_IN));
    drop(first);
    let why = learning.publish(&some).await.unwrap_err().why;
    assert!(why.contains(LOGGED_IN), "{why}");

    assert_refused(&table(port), "cannot connect").await;
    let listed = format!("kind = 'nats'\nurl = 'nats://127.0.0.1:{port}, nats://127.0.0.1:{other_port}'");
    assert_refused(&listed, LOGGED_IN).await;
}
