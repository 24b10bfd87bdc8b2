//! `nats-server` with one stream, on disk.

use super::{BrokerServer, Held, MESSAGE_LEN_MAX};
use crate::faults::Trouble;
use crate::process::{Process, find_program, free_port, wait_until};
use crate::proxy::Proxy;
use async_nats::ConnectOptions;
use async_nats::jetstream::stream::{Config, DiscardPolicy};
use async_nats::jetstream::{self, Context};
use std::path::PathBuf;
use std::process::Command;
use tempfile::TempDir;

const STREAM: &str = "events";
/// The subject of the messages that fill the stream.
const BALLAST: &str = "ballast";

/// A NATS server whose stream captures `vestibule.>`. A message's envelope is its subject, id and content type.
pub struct Nats {
    process: Option<Process>,
    program: PathBuf,
    server_port: u16,
    proxy: Proxy,
    is_full: bool,
    directory: TempDir,
}

impl Nats {
    /// Starts the broker if it is installed.
    pub async fn start() -> Option<Self> {
        let program = find_program("nats-server", "Debian's package has the same name")?;
        let directory = TempDir::new().expect("a directory can be made");
        let server_port = free_port();
        let identity = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).expect("a certificate can be made");
        let config = format!(
            "listen: 127.0.0.1:{server_port}
             jetstream {{ store_dir: store }}
             authorization {{ user: vestibule, password: sesame }}
             tls {{ cert_file: cert.pem, key_file: key.pem, timeout: 30 }}
             allow_non_tls: true"
        );
        let certificate = identity.cert.pem();
        let key = identity.signing_key.serialize_pem();
        for (name, text) in [("nats.conf", config), ("cert.pem", certificate), ("key.pem", key)] {
            std::fs::write(directory.path().join(name), text + "\n").expect("the file can be written");
        }
        let proxy = Proxy::start(server_port).await;
        let mut nats = Self { process: None, program, server_port, proxy, is_full: false, directory };
        nats.run().await;
        nats.connect().await.create_stream(stream(-1)).await.expect("the stream can be made");
        Some(nats)
    }

    /// The certificate to trust. The port offers optional TLS.
    pub fn ca_file(&self) -> PathBuf {
        self.directory.path().join("cert.pem")
    }

    async fn run(&mut self) {
        let mut command = Command::new(&self.program);
        command.args(["--config", "nats.conf"]).current_dir(&self.directory);
        let process = self.process.insert(Process::spawn(&mut command, &self.directory.path().join("log")));
        process.wait_for_port(self.server_port).await;
    }

    async fn connect(&self) -> Context {
        assert!(self.process.is_some(), "NATS is killed: end that trouble first");
        let connect = || async {
            let options = ConnectOptions::with_user_and_password("vestibule".to_owned(), "sesame".to_owned());
            options.max_reconnects(1).connect(format!("127.0.0.1:{}", self.server_port)).await.ok()
        };
        jetstream::new(wait_until("NATS lets us in", connect).await)
    }

    /// Sets the limit above the stream's current size and fills the rest with ballast. A publisher may be active, and a
    /// limit below the size would drop messages.
    async fn fill(&self) {
        let context = self.connect().await;
        let count = context.get_stream(STREAM).await.expect("there is a stream").cached_info().state.messages;
        context.update_stream(stream(count as i64 + 300)).await.expect("the stream takes a limit");
        while context.publish(BALLAST, "".into()).await.expect("ballast can be sent").await.is_ok() {}
    }

    async fn free_space(&self) {
        self.connect().await.update_stream(stream(-1)).await.expect("the limit can be lifted");
    }
}

impl BrokerServer for Nats {
    fn port(&self) -> u16 {
        self.proxy.port()
    }

    fn settings_toml(&self, port: u16) -> String {
        format!("kind = \"nats\"\nurl = \"nats://127.0.0.1:{port}\"\nuser = \"vestibule\"\npassword = \"sesame\"\n")
    }

    async fn trouble(&mut self, trouble: Option<Trouble>) {
        if self.process.is_none() {
            self.run().await;
        }
        if std::mem::replace(&mut self.is_full, trouble == Some(Trouble::Full)) {
            self.free_space().await;
        }
        match trouble {
            Some(Trouble::Killed) => self.process = None,
            Some(Trouble::Full) => self.fill().await,
            _ => {}
        }
        self.proxy.trouble(trouble);
    }

    async fn held(&self) -> Vec<Held> {
        let stream = self.connect().await.get_stream(STREAM).await.expect("there is a stream");
        let mut held = Vec::new();
        for sequence in 1..=stream.cached_info().state.last_sequence {
            let message = stream.get_raw_message(sequence).await.expect("the stream drops nothing");
            if message.subject.as_str() != BALLAST {
                let header = |name: &str| message.headers.get(name).map_or("-", |value| value.as_str());
                let envelope = format!("{} {} {}", message.subject, header("Nats-Msg-Id"), header("Content-Type"));
                held.push(Held { envelope, body: message.payload.to_vec() });
            }
        }
        held
    }
}

fn stream(max_messages: i64) -> Config {
    Config {
        name: STREAM.to_owned(),
        subjects: vec!["vestibule.>".to_owned(), BALLAST.to_owned()],
        max_messages,
        max_message_size: MESSAGE_LEN_MAX as i32,
        discard: DiscardPolicy::New,
        ..Config::default()
    }
}
