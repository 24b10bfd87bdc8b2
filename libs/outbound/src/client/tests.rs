//! Tests against a local HTTPS server.

use super::*;
use crate::network::NetworkError;
use crate::proxy::Proxy;
use rustls::ServerConfig;
use rustls::pki_types::PrivateKeyDer;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc;
use tokio_rustls::TlsAcceptor;

/// A `localhost` server that always sends the same response and keeps connections open.
struct Server {
    url: String,
    roots: RootCertStore,
    pem: String,
    /// The request received on each connection; empty if the handshake failed.
    requests: mpsc::Receiver<String>,
}

async fn server(answer: impl Into<String>) -> Server {
    let made = rcgen::generate_simple_self_signed(["localhost".to_owned(), "shop.test".to_owned()]).unwrap();
    let mut roots = RootCertStore::empty();
    roots.add(made.cert.der().clone()).unwrap();
    let key = PrivateKeyDer::Pkcs8(made.signing_key.serialize_der().into());
    let tls = ServerConfig::builder_with_provider(Arc::new(rustls::crypto::aws_lc_rs::default_provider()));
    let tls = tls
        .with_safe_default_protocol_versions()
        .unwrap()
        .with_no_client_auth()
        .with_single_cert(vec![made.cert.der().clone()], key)
        .unwrap();
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("https://localhost:{}/hook", listener.local_addr().unwrap().port());
    let acceptor = TlsAcceptor::from(Arc::new(tls));
    let answer = answer.into();
    let (came, requests) = mpsc::channel(16);
    tokio::spawn(async move {
        let mut open = Vec::new();
        while let Ok((socket, _)) = listener.accept().await {
            let mut request = vec![0; 4_096];
            let Ok(mut stream) = acceptor.accept(socket).await else {
                came.send(String::new()).await.unwrap();
                continue;
            };
            let len = stream.read(&mut request).await.unwrap();
            came.send(String::from_utf8_lossy(&request[..len]).into_owned()).await.unwrap();
            // A client that has read enough closes the connection.
            let _ = stream.write_all(answer.as_bytes()).await;
            let _ = stream.flush().await;
            open.push(stream);
        }
    });
    Server { url, roots, pem: made.cert.pem(), requests }
}

fn ok(len: usize) -> String {
    format!("HTTP/1.1 200 OK\r\ncontent-length: {len}\r\n\r\n{}", "a".repeat(len))
}

impl Server {
    /// Fetches the server's URL as an organiser, treating loopback as public.
    async fn get(&self) -> Result<Answer, OutboundError> {
        Outbound::with_roots(self.roots.clone(), |_| true).get(&Address::of_organiser(&self.url).unwrap()).await
    }
}

#[tokio::test]
async fn a_request_arrives_with_its_headers_and_its_body() {
    let mut server = server(ok(2)).await;
    let headers = HeaderMap::from_iter([(http::header::AUTHORIZATION, "Bearer 1".parse().unwrap())]);
    let client = Outbound::with_roots(server.roots.clone(), is_public);
    let address = Address::of_operator(&server.url).unwrap();
    let answer = client.send(Method::POST, &address, headers, Bytes::from("{}")).await.unwrap();
    assert_eq!((answer.status, &answer.body[..]), (200, &b"aa"[..]));
    let request = server.requests.recv().await.unwrap();
    assert!(
        request.starts_with("POST /hook HTTP/1.1\r\nauthorization: Bearer 1\r\n") && request.ends_with("{}"),
        "{request}"
    );
}

#[tokio::test]
async fn organiser_urls_cannot_reach_loopback() {
    let mut server = server(ok(0)).await;
    let client = Outbound::with_roots(server.roots.clone(), is_public);
    // This leaves an open connection in the operator's pool.
    client.get(&Address::of_operator(&server.url).unwrap()).await.unwrap();
    server.requests.recv().await.unwrap();
    let call = async |host| client.get(&Address::of_organiser(&server.url.replace("localhost", host)).unwrap()).await;
    assert_eq!(call("localhost").await.err(), Some(OutboundError::NotPublic));
    // The system resolver parses these as 127.0.0.1. They are not valid certificate names.
    assert!(call("2130706433").await.is_err() && call("127.1").await.is_err());
    assert!(server.requests.try_recv().is_err(), "nobody has connected");
}

#[tokio::test]
async fn untrusted_certificate_is_rejected() {
    let server = server(ok(0)).await;
    let error = Outbound::new().get(&Address::of_operator(&server.url).unwrap()).await.unwrap_err();
    assert!(error.to_string().contains("certificate"), "{error}");
}

#[tokio::test]
async fn redirects_are_not_followed() {
    let server = server("HTTP/1.1 307 Temporary Redirect\r\nlocation: /other\r\ncontent-length: 0\r\n\r\n").await;
    assert_eq!(server.get().await.unwrap().status, 307);
}

#[tokio::test]
async fn response_size_is_limited() {
    assert_eq!(server(ok(ANSWER_LEN_MAX)).await.get().await.unwrap().body.len(), ANSWER_LEN_MAX);
    assert_eq!(server(ok(ANSWER_LEN_MAX + 1)).await.get().await.err(), Some(OutboundError::TooLong { status: 200 }));
}

#[tokio::test]
async fn unfinished_response_times_out() {
    let mut server = server("HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\na").await;
    let client = Outbound::with_roots(server.roots.clone(), is_public);
    let address = Address::of_operator(&server.url).unwrap();
    let began = tokio::time::Instant::now();
    let skip = async {
        server.requests.recv().await;
        tokio::time::pause();
    };
    let (answer, ()) = tokio::join!(client.get(&address), skip);
    assert_eq!((answer.err(), began.elapsed().as_secs()), (Some(OutboundError::TimedOut), REQUEST_TIMEOUT.as_secs()));
}

#[tokio::test]
async fn private_ca_is_trusted_if_given() {
    let server = server(ok(2)).await;
    let client = Outbound::with_ca(server.pem.as_bytes()).unwrap();
    assert_eq!(client.get(&Address::of_operator(&server.url).unwrap()).await.unwrap().status, 200);
    assert!(Outbound::with_ca(b"no certificate").is_none());
}

fn network(variables: &[(&str, &str)]) -> Result<Network, NetworkError> {
    let (network, mut errors) =
        Network::from_variables(|name| variables.iter().find(|it| it.0 == name).map(|it| it.1.to_owned()));
    errors.pop().map_or(Ok(network), Err)
}

/// Starts a proxy that answers with `status` and connects every tunnel to `server`. Returns its address and requests.
async fn proxy(server: &Server, status: u16) -> (String, mpsc::Receiver<String>) {
    let port = server.url.parse::<http::Uri>().unwrap().port_u16().unwrap();
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap().to_string();
    let (came, requests) = mpsc::channel(16);
    tokio::spawn(async move {
        while let Ok((mut client, _)) = listener.accept().await {
            let mut request = vec![0; 4_096];
            let len = client.read(&mut request).await.unwrap();
            came.send(String::from_utf8_lossy(&request[..len]).into_owned()).await.unwrap();
            client.write_all(format!("HTTP/1.1 {status} Status\r\n\r\n").as_bytes()).await.unwrap();
            if status == 200 {
                let mut server = TcpStream::connect(("127.0.0.1", port)).await.unwrap();
                tokio::spawn(async move { tokio::io::copy_bidirectional(&mut client, &mut server).await });
            }
        }
    });
    (address, requests)
}

#[tokio::test]
async fn variables_add_a_private_ca_and_a_proxy() {
    let server = server(ok(2)).await;
    let ca_file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&ca_file, &server.pem).unwrap();
    let (address, mut requests) = proxy(&server, 200).await;
    let url = format!("http://ann:s%40fe@{address}/");
    let network = network(&[("SSL_CERT_FILE", ca_file.path().to_str().unwrap()), ("HTTPS_PROXY", &url)]).unwrap();
    assert_eq!(network.trust_anchors().len(), webpki_roots::TLS_SERVER_ROOTS.len() + 1);

    let client = Outbound::with_network(network, is_public);
    assert_eq!(client.get(&Address::of_operator("https://shop.test/").unwrap()).await.unwrap().status, 200);
    assert_eq!(
        requests.recv().await.unwrap(),
        "CONNECT shop.test:443 HTTP/1.1\r\nHost: shop.test:443\r\nProxy-Authorization: Basic YW5uOnNAZmU=\r\n\r\n"
    );
}

#[tokio::test]
async fn proxy_gets_only_checked_addresses_for_organiser_urls() {
    let server = server(ok(2)).await;
    let (address, mut requests) = proxy(&server, 200).await;
    let proxy = Proxy { exceptions: Vec::new(), ..Proxy::parse(&address, "").unwrap() };
    let network = Network { roots: Arc::new(server.roots.clone()), proxy: Some(Arc::new(proxy)) };
    let hook = Address::of_organiser(&server.url).unwrap();

    let refused = Outbound::with_network(network.clone(), is_public).get(&hook).await;
    assert_eq!(refused.err(), Some(OutboundError::NotPublic));
    assert!(requests.try_recv().is_err(), "the proxy was not asked");

    assert_eq!(Outbound::with_network(network, |_| true).get(&hook).await.unwrap().status, 200);
    let request = requests.recv().await.unwrap();
    assert!(request.starts_with("CONNECT 127.0.0.1:") || request.starts_with("CONNECT [::1]:"), "{request}");
}

#[tokio::test]
async fn proxy_failures_name_the_proxy() {
    let (address, _requests) = proxy(&server(ok(0)).await, 407).await;
    let client = Outbound::with_network(network(&[("https_proxy", &address)]).unwrap(), is_public);
    let error = client.get(&Address::of_operator("https://shop.test/").unwrap()).await.unwrap_err().to_string();
    assert!(error.contains("the HTTPS proxy failed") && error.contains("authorization required"), "{error}");
}

#[test]
fn invalid_variables_are_reported() {
    assert_eq!(network(&[("HTTPS_PROXY", "socks5://proxy.test")]).err(), Some(NetworkError::Proxy));
    for path in ["missing.pem", "Cargo.toml"] {
        assert!(matches!(network(&[("SSL_CERT_FILE", path)]), Err(NetworkError::CaFile(_))), "{path}");
    }
    assert!(network(&[("HTTPS_PROXY", ""), ("SSL_CERT_FILE", "")]).unwrap().proxy_connector().is_none());
}
