//! A real OpenID Connect issuer: the certified package `oidc-provider`, configured by `issuer.mjs`.

use crate::process::{Process, find_program, free_port};
use crate::skips::skip;
use std::process::Command;
use tempfile::TempDir;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

/// An issuer with one client, which signs in any subject. The subjects `ann` and `ann-2` share the verified address
/// `ann@example.org`. The subject `unverified` has an unverified address.
pub struct Issuer {
    _process: Process,
    _directory: TempDir,
    port: u16,
}

impl Issuer {
    /// Starts the issuer for a client with these redirect URIs.
    pub async fn start(redirect_uris: &[String]) -> Option<Self> {
        let node = find_program("node", "install Node.js")?;
        let Some(package) = std::env::var_os("VESTIBULE_OIDC_PROVIDER") else {
            skip("oidc-provider", "install it with npm, and name its folder in VESTIBULE_OIDC_PROVIDER");
            return None;
        };
        let directory = tempfile::tempdir().expect("a temporary directory");
        let port = free_port();
        let mut command = Command::new(node);
        command.arg(concat!(env!("CARGO_MANIFEST_DIR"), "/src/issuer.mjs")).arg(package);
        command.args([port.to_string(), redirect_uris.join(" ")]);
        let mut process = Process::spawn(&mut command, &directory.path().join("log"));
        process.wait_for_port(port).await;
        Some(Self { _process: process, _directory: directory, port })
    }

    /// The lines of a provider's settings that name the issuer and its client.
    pub fn settings(&self) -> String {
        format!("issuer = '{}'\nclient_id = 'vestibule'\nclient_secret = 'a secret: 100%'\n", self.url())
    }

    fn url(&self) -> String {
        format!("http://127.0.0.1:{}", self.port)
    }

    /// Opens an issuer URL in a fresh session, signs in as this subject, and returns the redirect URL.
    pub async fn sign_in(&self, url: &str, subject: &str) -> String {
        let mut url = url.to_owned();
        let mut cookies = String::new();
        while let Some(path) = url.strip_prefix(&self.url()).or(url.starts_with('/').then_some(&url)) {
            let port = self.port;
            let mut answer = String::new();
            let head = format!(
                "GET {path} HTTP/1.0\r\nhost: 127.0.0.1:{port}\r\nx-subject: {subject}\r\ncookie: {cookies}\r\n\r\n"
            );
            let mut stream = TcpStream::connect(("127.0.0.1", port)).await.expect("the issuer accepts the connection");
            stream.write_all(head.as_bytes()).await.expect("the request is sent");
            stream.read_to_string(&mut answer).await.expect("the issuer answers");
            let all = |name: &'static str| {
                let lines = answer.lines().filter_map(|line| line.split_once(": "));
                lines.filter(move |(other, _)| other.eq_ignore_ascii_case(name)).map(|(_, value)| value)
            };
            cookies.extend(all("set-cookie").flat_map(|cookie| cookie.split_inclusive(';').next()));
            url = all("location").next().unwrap_or_else(|| panic!("it leads nowhere: {answer}")).to_owned();
        }
        url
    }
}
