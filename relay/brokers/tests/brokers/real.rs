//! Against the brokers themselves.

use crate::story::{broker, is_refused, messages, play};
use std::sync::Arc;
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::pki_types::PrivateKeyDer;
use vestibule_brokers::PATIENCE;
use vestibule_servers::{BrokerServer, Kafka, Nats, Rabbit};

#[tokio::test]
async fn nats() {
    let Some(mut server) = Nats::start().await else { return };
    let envelope = "vestibule.orders.completed 21/0 application/cloudevents+json";
    play(&mut server, envelope, "maximum messages exceeded").await;

    let table = server.settings_toml(server.port());
    is_refused(&format!("{table}subject = 'other'"), "no stream takes the subject other.orders.completed").await;
    is_refused(&table.replace("sesame", "sesame2"), "authorization violation").await;
    let secure = table.replace("nats://", "tls://");
    is_refused(&secure, "certificate").await;

    // A repeat is confirmed and dropped.
    let count = server.messages().await.len();
    broker(&format!("{secure}ca_file = {:?}", server.ca_file())).publish(&messages("21", 0..2)).await.unwrap();
    assert_eq!(server.messages().await.len(), count + 1);
}

#[tokio::test]
async fn kafka() {
    let Some(mut server) = Kafka::start().await else { return };
    play(&mut server, "0 21 application/cloudevents+json", "disk that is full").await;
    assert!(server.held().await.iter().any(|held| held.envelope.starts_with("2 ")), "keys spread over the partitions");

    let table = server.settings_toml(server.port());
    is_refused(&table.replace("\"vestibule\"", "'other'"), "the topic other does not exist").await;
    // A server that is down is passed over.
    let servers = format!("['127.0.0.1:{}', ", vestibule_servers::free_port());
    broker(&table.replace('[', &servers)).publish(&messages("21", 1..2)).await.unwrap();
}

#[tokio::test]
async fn rabbitmq() {
    let Some(mut server) = Rabbit::start().await else { return };
    play(&mut server, "orders.completed 21/0 application/cloudevents+json 2", "it is full").await;

    let table = server.settings_toml(server.port());
    let with_exchange = |name| table.replace("exchange = \"vestibule\"", &format!("exchange = '{name}'"));
    is_refused(&with_exchange("other"), "no exchange 'other'").await;
    is_refused(&with_exchange("amq.topic"), "no queue is bound to the exchange amq.topic for orders.completed").await;
    is_refused(&table.replace("sesame", "sesame2"), "ACCESS_REFUSED").await;
    is_refused(&format!("{table}virtual_host = 'other'"), "vhost other not found").await;

    let (port, ca_file) = tls_before(server.port()).await;
    let secure = server.settings_toml(port).replace("amqp://", "amqps://");
    is_refused(&secure, "certificate").await;
    broker(&format!("{secure}ca_file = {:?}", ca_file.path())).publish(&messages("21", 1..2)).await.unwrap();
    assert_eq!(server.messages().await.last().unwrap(), b"21/1");
}

#[tokio::test(start_paused = true)]
async fn a_silent_broker_is_given_up() {
    let silent = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let started_at = tokio::time::Instant::now();
    let table = format!("kind = 'kafka'\nservers = ['{}']\ntopic = 't'", silent.local_addr().unwrap());
    is_refused(&table, "did not confirm within 10 seconds").await;
    assert_eq!(started_at.elapsed().as_secs(), PATIENCE.as_secs());
}

/// Speaks TLS for a server. Gives its own port, and the certificate to trust.
async fn tls_before(server_port: u16) -> (u16, tempfile::NamedTempFile) {
    let identity = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).unwrap();
    let ca_file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&ca_file, identity.cert.pem()).unwrap();
    let key = PrivateKeyDer::Pkcs8(identity.signing_key.serialize_der().into());
    let config = ServerConfig::builder().with_no_client_auth().with_single_cert(vec![identity.cert.der().clone()], key);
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
