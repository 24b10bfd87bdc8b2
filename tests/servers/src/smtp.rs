//! A real SMTP server: Python's aiosmtpd, with the handler in `smtp.py`.

use crate::process::{Process, find_program, free_port};
use crate::skips::skip;
use std::fs;
use std::process::Command;
use tempfile::TempDir;

const HOW_TO_INSTALL: &str = "run `apt-get install python3-aiosmtpd`";
const USER: &str = "tickets";
const PASSWORD: &str = "only-for-tests";

/// Records every accepted email. These recipient prefixes trigger a rejection:
///
/// | Prefix | Reply |
/// |---|---|
/// | `nobody` | 550 5.1.1 to the recipient |
/// | `busy` | 450 4.2.0 to the recipient |
/// | `foreign` | 550 5.7.1 to the recipient: relaying is denied |
/// | `picky` | 554 5.6.0 to the message |
pub struct SmtpServer {
    _process: Process,
    directory: TempDir,
    port: u16,
    tls_port: Option<u16>,
}

/// An email as the server got it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Received {
    /// The sender on the envelope, where bounces go.
    pub sender: String,
    /// The recipient on the envelope. If there were several, they are joined by commas.
    pub recipient: String,
    /// The message.
    pub raw: Vec<u8>,
}

impl SmtpServer {
    /// A server without TLS, passwords and SMTPUTF8.
    pub async fn start() -> Option<Self> {
        Self::start_with(None).await
    }

    /// A server with SMTPUTF8 that demands STARTTLS and a password. The certificate and its key are in PEM.
    pub async fn start_secured(certificate: &str, key: &str) -> Option<Self> {
        Self::start_with(Some((certificate, key))).await
    }

    async fn start_with(tls: Option<(&str, &str)>) -> Option<Self> {
        let python = find_program("/usr/bin/python3", HOW_TO_INSTALL)?;
        if !Command::new(&python).args(["-c", "import aiosmtpd"]).output().expect("Python runs").status.success() {
            skip("aiosmtpd", HOW_TO_INSTALL);
            return None;
        }
        let directory = TempDir::new().expect("there is a place for temporary files");
        let port = free_port();
        let tls_port = tls.map(|_| free_port());
        let mut command = Command::new(python);
        command.args(["-c", include_str!("smtp.py")]).arg(directory.path()).arg(port.to_string());
        if let Some(((certificate, key), tls_port)) = tls.zip(tls_port) {
            fs::write(directory.path().join("certificate.pem"), certificate).expect("the directory is ours");
            fs::write(directory.path().join("key.pem"), key).expect("the directory is ours");
            command.args([&tls_port.to_string(), USER, PASSWORD]);
        }
        let mut process = Process::spawn(&mut command, &directory.path().join("log"));
        process.wait_for_port(port).await;
        Some(Self { _process: process, directory, port, tls_port })
    }

    /// Its port on 127.0.0.1.
    pub fn port(&self) -> u16 {
        self.port
    }

    /// A secured server's implicit TLS port.
    pub fn tls_port(&self) -> u16 {
        self.tls_port.expect("the server is secured")
    }

    /// The user name that a secured server accepts.
    pub fn user(&self) -> &'static str {
        USER
    }

    /// The password of that user.
    pub fn password(&self) -> &'static str {
        PASSWORD
    }

    /// The emails accepted so far, in order.
    pub fn mails(&self) -> Vec<Received> {
        let files = (0_u32..).map_while(|number| fs::read(self.directory.path().join(format!("{number}.mail"))).ok());
        files.map(|file| Received::from_file(&file)).collect()
    }
}

impl Received {
    /// The report that Postfix would send back if the recipient turned out not to exist.
    pub fn bounce(&self) -> Vec<u8> {
        let Self { sender, recipient, raw } = self;
        let report = format!(
            "Return-Path: <>\nX-Original-To: {sender}\nFrom: MAILER-DAEMON@mx.example (Mail Delivery System)\n\
             To: {sender}\nSubject: Undelivered Mail Returned to Sender\nAuto-Submitted: auto-replied\nMIME-Version: 1.0\n\
             Content-Type: multipart/report; report-type=delivery-status;\n\tboundary=\"4F2A/mx.example\"\n\n\
             --4F2A/mx.example\nContent-Type: text/plain; charset=utf-8\n\n\
             I'm sorry to have to inform you that your message could not\nbe delivered to one or more recipients.\n\n\
             --4F2A/mx.example\nContent-Type: message/delivery-status\n\nReporting-MTA: dns; mx.example\n\n\
             Final-Recipient: rfc822; {recipient}\nOriginal-Recipient: rfc822;{recipient}\nAction: failed\nStatus: 5.1.1\n\
             Diagnostic-Code: smtp; 550 5.1.1 User\n    unknown\n\n\
             --4F2A/mx.example\nContent-Type: message/rfc822\n\n"
        );
        [report.replace('\n', "\r\n").as_bytes(), raw, b"\r\n--4F2A/mx.example--\r\n"].concat()
    }

    fn from_file(file: &[u8]) -> Self {
        let mut pieces = file.splitn(3, |&byte| byte == b'\n');
        let mut next = || pieces.next().expect("the handler writes three pieces").to_vec();
        let text = |bytes| String::from_utf8(bytes).expect("the handler writes UTF-8");
        Self { sender: text(next()), recipient: text(next()), raw: next() }
    }
}
