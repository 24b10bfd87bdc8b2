//! An in-process SMTP server for high volumes and fault injection.

use crate::faults::Trouble;
use std::io;
use std::net::Ipv4Addr;
use std::sync::{Arc, Mutex};
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader, Lines};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::{JoinHandle, JoinSet};

/// Accepts email without TLS or authentication. Rejects recipients that start with `nobody` with 550 5.1.1.
///
/// | Fault | Behaviour |
/// |---|---|
/// | `Killed` | Closes existing and new connections. An email in transit is recorded, but its 250 is never sent. |
/// | `Slow` | Delays every reply until the fault is cleared. An email is recorded before its 250 is delayed. |
/// | `Wrong` | Greets with garbage, 535 and 554 in turn, and replies with garbage on existing connections. |
/// | `Full` | Replies 452 to recipients and messages. |
pub struct FakeSmtp {
    port: u16,
    trouble: watch::Sender<Option<Trouble>>,
    mails: Arc<Mutex<Vec<FakeMail>>>,
    refusal: watch::Sender<Option<&'static str>>,
    task: JoinHandle<()>,
}

/// A recorded email.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct FakeMail {
    /// The sender on the envelope.
    pub sender: String,
    /// The recipient on the envelope.
    pub recipient: String,
    /// The `Message-ID`, without angle brackets.
    pub message_id: String,
    /// The subject, unfolded but not decoded: a non-ASCII subject reads `=?utf-8?B?…`.
    pub subject: String,
}

struct Connection {
    lines: Lines<BufReader<TcpStream>>,
    trouble: watch::Receiver<Option<Trouble>>,
    mails: Arc<Mutex<Vec<FakeMail>>>,
    refusal: watch::Receiver<Option<&'static str>>,
}

impl FakeSmtp {
    /// Listens on a free port until it is dropped.
    pub async fn start() -> Self {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.expect("loopback has a free port");
        let port = listener.local_addr().expect("a listener has an address").port();
        let (trouble, watched) = watch::channel(None);
        let mails = Arc::default();
        let refusal = watch::Sender::new(None);
        let task = tokio::spawn(accept(listener, watched, Arc::clone(&mails), refusal.subscribe()));
        Self { port, trouble, mails, refusal, task }
    }

    /// Its port on 127.0.0.1.
    pub fn port(&self) -> u16 {
        self.port
    }

    /// The recorded emails in order of arrival, including duplicates.
    pub fn mails(&self) -> Vec<FakeMail> {
        self.mails.lock().expect("nothing panics under this lock").clone()
    }

    /// Sets or clears the injected fault.
    pub fn trouble(&self, trouble: Option<Trouble>) {
        self.trouble.send_replace(trouble);
    }

    /// Gives this reply to every message instead of recording it, or accepts messages again.
    pub fn refuse_messages(&self, reply: Option<&'static str>) {
        self.refusal.send_replace(reply);
    }

    /// Whether any connection is open.
    pub fn is_connected(&self) -> bool {
        // Each connection subscribes to the fault channel, and so does the accept task.
        self.trouble.receiver_count() > 1
    }
}

impl Drop for FakeSmtp {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn accept(
    listener: TcpListener,
    trouble: watch::Receiver<Option<Trouble>>,
    mails: Arc<Mutex<Vec<FakeMail>>>,
    refusal: watch::Receiver<Option<&'static str>>,
) {
    let mut connections = JoinSet::new();
    for wrong_greeting in ["<html>Hello</html>", "535 5.7.8 Who are you?", "554 5.7.1 No service"].into_iter().cycle() {
        let Ok((stream, _)) = listener.accept().await else { continue };
        let connection = Connection {
            lines: BufReader::new(stream).lines(),
            trouble: trouble.clone(),
            mails: mails.clone(),
            refusal: refusal.clone(),
        };
        connections.spawn(connection.serve(wrong_greeting));
        while connections.try_join_next().is_some() {}
    }
}

impl Connection {
    /// Serves one connection, and closes it on any error.
    async fn serve(mut self, wrong_greeting: &str) -> io::Result<()> {
        if self.has_fault(Trouble::Wrong) {
            return self.write(wrong_greeting).await;
        }
        self.reply("220 localhost").await?;
        let mut mail = FakeMail::default();
        loop {
            let line = tokio::select! {
                line = self.lines.next_line() => line?,
                _ = self.trouble.wait_for(|&trouble| trouble == Some(Trouble::Killed)) => None,
            };
            let Some(line) = line else { return Ok(()) };
            let address = line.split(['<', '>']).nth(1).unwrap_or_default().to_owned();
            let reply = match line.get(..4).unwrap_or_default() {
                "EHLO" => "250-localhost\r\n250-8BITMIME\r\n250 SMTPUTF8",
                "MAIL" => {
                    mail = FakeMail { sender: address, ..FakeMail::default() };
                    "250 OK"
                }
                "RCPT" if self.has_fault(Trouble::Full) => "452 4.3.1 No room",
                "RCPT" if address.starts_with("nobody") => "550 5.1.1 No such user",
                "RCPT" => {
                    mail.recipient = address;
                    "250 OK"
                }
                "DATA" => self.receive_message(std::mem::take(&mut mail)).await?,
                "NOOP" | "RSET" => "250 OK",
                "QUIT" => return self.reply("221 Bye").await,
                _ => "502 5.5.1 Not known here",
            };
            self.reply(reply).await?;
        }
    }

    /// Reads a message to its end, whatever the fault, and returns the reply.
    async fn receive_message(&mut self, mut mail: FakeMail) -> io::Result<&'static str> {
        self.reply("354 Go on").await?;
        let mut head = String::new();
        let mut is_in_head = true;
        loop {
            match self.lines.next_line().await?.ok_or(io::ErrorKind::UnexpectedEof)?.as_str() {
                "." => break,
                "" => is_in_head = false,
                line if is_in_head => head.extend([if line.starts_with([' ', '\t']) { "" } else { "\n" }, line]),
                _ => {}
            }
        }
        if self.has_fault(Trouble::Full) {
            return Ok("452 4.3.1 No room");
        }
        if let Some(reply) = *self.refusal.borrow() {
            return Ok(reply);
        }
        let header = |start| head.lines().find_map(|line| line.strip_prefix(start)).unwrap_or_default();
        mail.message_id = header("Message-ID: ").trim_matches(['<', '>']).to_owned();
        mail.subject = header("Subject: ").to_owned();
        self.mails.lock().expect("nothing panics under this lock").push(mail);
        // Yield, so that a fault can start between recording and acknowledging an email, even on a single-threaded
        // runtime.
        tokio::task::yield_now().await;
        Ok("250 OK")
    }

    async fn reply(&mut self, reply: &str) -> io::Result<()> {
        let trouble =
            *self.trouble.wait_for(|&trouble| trouble != Some(Trouble::Slow)).await.map_err(io::Error::other)?;
        match trouble {
            Some(Trouble::Killed) => Err(io::ErrorKind::ConnectionAborted.into()),
            Some(Trouble::Wrong) => self.write("<html>What?</html>").await,
            _ => self.write(reply).await,
        }
    }

    async fn write(&mut self, line: &str) -> io::Result<()> {
        self.lines.get_mut().write_all(format!("{line}\r\n").as_bytes()).await
    }

    fn has_fault(&self, trouble: Trouble) -> bool {
        *self.trouble.borrow() == Some(trouble)
    }
}
