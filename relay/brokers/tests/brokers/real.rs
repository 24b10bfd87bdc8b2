//! Tests against real broker processes.

use crate::scenario::{assert_refused, broker, messages, run_scenario};
use std::sync::Arc;
use std::time::Duration;
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::crypto::aws_lc_rs;
use tokio_rustls::rustls::pki_types::PrivateKeyDer;
use tokio_rustls::rustls::server::WebPkiClientVerifier;
use tokio_rustls::rustls::{RootCertStore, ServerConfig};
use vestibule_brokers::PUBLISH_TIMEOUT;
use vestibule_servers::{BrokerServer, Kafka, Nats, Rabbit};

#[tokio::test]
async fn nats() {
    let Some(mut server) = Nats::start().await else { return };
    let envelope = "vestibule.orders.completed 21/0 application/cloudevents+json";
    run_scenario(&mut server, envelope, "maximum messages exceeded").await;

    let table = server.settings_toml(server.port());
    assert_refused(&format!("{table}subject = 'other'"), "no stream takes the subject other.orders.completed").await;
    assert_refused(&table.replace("sesame", "sesame2"), "authorization violation").await;
    let secure = table.replace("nats://", "tls://");
    assert_refused(&secure, "certificate").await;

    // A duplicate is confirmed and dropped.
    let count = server.messages().await.len();
    broker(&format!("{secure}ca_file = {:?}", server.ca_file())).publish(&messages("21", 0..2)).await.unwrap();
    assert_eq!(server.messages().await.len(), count + 1);
}

#[tokio::test]
async fn kafka() {
    let Some(mut server) = Kafka::start().await else { return };
    run_scenario(&mut server, "0 21 application/cloudevents+json", "disk that is full").await;
    assert!(server.held().await.iter().any(|held| held.envelope.starts_with("2 ")), "keys spread over the partitions");

    let table = server.settings_toml(server.port());
    assert_refused(&table.replace("\"vestibule\"", "'other'"), "the topic other does not exist").await;
    // A server that is down is skipped.
    let servers = format!("['127.0.0.1:{}', ", vestibule_servers::free_port());
    broker(&table.replace('[', &servers)).publish(&messages("21", 1..2)).await.unwrap();
    assert_refused(&server.settings_toml(vestibule_servers::free_port()), "cannot connect to 127.0.0.1:").await;

    let login = |mechanism, password| {
        format!("{table}sasl = {{ mechanism = '{mechanism}', user = 'vestibule', password = '{password}' }}")
    };
    broker(&login("plain", "sesame")).publish(&messages("21", 2..3)).await.unwrap();
    assert_refused(&login("plain", "sesame2"), "Kafka refuses the user or the password").await;
    assert_refused(&login("scram-sha-512", "sesame"), "Kafka offers no login with this mechanism").await;

    // The leader's advertised address has no TLS, so only the topic metadata request can succeed.
    let (port, ca_file) = start_tls_proxy(server.port()).await;
    let secure = format!("{}tls = true\n", server.settings_toml(port).replace("\"vestibule\"", "'other'"));
    assert_refused(&secure, "certificate").await;
    let anonymous = broker(&format!("{secure}ca_file = {:?}", ca_file.path()));
    let why = anonymous.publish(&messages("21", 1..2)).await.unwrap_err().why;
    assert!(!why.contains("does not exist"), "{why}");
    let mutual = format!("{secure}{}", mutual_tls(ca_file.path()));
    assert_refused(&mutual, "the topic other does not exist").await;

    // Tansu has no OAUTHBEARER, so this shows only that it is asked for.
    let token_file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&token_file, "sesame\n").unwrap();
    let with_token = format!("{mutual}oauth_token_file = {:?}", token_file.path());
    assert_refused(&with_token, "Kafka offers no login with this mechanism").await;
}

#[tokio::test]
async fn rabbitmq() {
    let Some(mut server) = Rabbit::start().await else { return };
    run_scenario(&mut server, "orders.completed 21/0 application/cloudevents+json 2", "it is full").await;

    let table = server.settings_toml(server.port());
    let with_exchange = |name| table.replace("exchange = \"vestibule\"", &format!("exchange = '{name}'"));
    assert_refused(&with_exchange("other"), "no exchange 'other'").await;
    assert_refused(&with_exchange("amq.topic"), "no queue is bound to the exchange amq.topic for orders.completed")
        .await;
    assert_refused(&table.replace("sesame", "sesame2"), "check the user and the password").await;
    assert_refused(&format!("{table}virtual_host = 'other'"), "vhost other not found").await;

    // Calls are dropped at every stage of connecting and publishing.
    let hasty = broker(&table);
    let some = messages("hasty", 0..2);
    for wait_ms in 0..20 {
        let _ = tokio::time::timeout(Duration::from_millis(wait_ms), hasty.publish(&some)).await;
    }
    hasty.publish(&some).await.unwrap();

    let (port, ca_file) = start_tls_proxy(server.port()).await;
    let secure = server.settings_toml(port).replace("amqp://", "amqps://");
    assert_refused(&secure, "certificate").await;
    let anonymous = broker(&format!("{secure}ca_file = {:?}", ca_file.path()));
    assert!(anonymous.publish(&messages("21", 1..2)).await.is_err());
    broker(&format!("{secure}{}", mutual_tls(ca_file.path()))).publish(&messages("21", 1..2)).await.unwrap();
    assert!(server.messages().await.contains(&b"21/1".to_vec()));
}

#[tokio::test(start_paused = true)]
async fn unresponsive_broker_times_out() {
    let silent = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = silent.local_addr().unwrap();
    for table in [
        format!("kind = 'kafka'\nservers = ['{address}']\ntopic = 't'"),
        format!("kind = 'rabbitmq'\nurl = 'amqp://{address}'\nexchange = 'x'\nuser = 'u'\npassword = 'sesame'"),
    ] {
        let started_at = tokio::time::Instant::now();
        assert_refused(&table, "did not confirm within 10 seconds").await;
        assert_eq!(started_at.elapsed().as_secs(), PUBLISH_TIMEOUT.as_secs());
    }
}

/// The settings for one file that holds the CA, the client certificate and its key.
pub(crate) fn mutual_tls(file: &std::path::Path) -> String {
    format!("ca_file = {file:?}\ncert_file = {file:?}\nkey_file = {file:?}\n")
}

/// Starts a TLS proxy that requires a client certificate. Returns its port and the file for [`mutual_tls`].
async fn start_tls_proxy(server_port: u16) -> (u16, tempfile::NamedTempFile) {
    let identity = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).unwrap();
    let ca_file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&ca_file, identity.cert.pem() + &identity.signing_key.serialize_pem()).unwrap();
    let mut roots = RootCertStore::empty();
    roots.add(identity.cert.der().clone()).unwrap();
    let verifier = WebPkiClientVerifier::builder_with_provider(roots.into(), aws_lc_rs::default_provider().into());
    let key = PrivateKeyDer::Pkcs8(identity.signing_key.serialize_der().into());
    let config = ServerConfig::builder_with_provider(aws_lc_rs::default_provider().into());
    let config = config.with_safe_default_protocol_versions().unwrap();
    let config = config
        .with_client_cert_verifier(verifier.build().unwrap())
        .with_single_cert(vec![identity.cert.der().clone()], key);
    let acceptor = TlsAcceptor::from(Arc::new(config.unwrap()));
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let port = listener.local_addr().unwrap().port();
    tokio::spawn(async move {
        while let Ok((client, _)) = listener.accept().await {
            let Ok(mut client) = acceptor.accept(client).await else { continue };
            let mut server = TcpStream::connect(("127.0.0.1", server_port)).await.unwrap();
            let _ = tokio::io::copy_bidirectional(&mut client, &mut server).await;
        }
    });
    (port, ca_file)
}
