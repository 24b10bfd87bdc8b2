//! An in-process webhook endpoint for high volumes and fault injection.

use crate::faults::Trouble;
use std::io;
use std::net::Ipv4Addr;
use std::sync::{Arc, Mutex};
use std::time::SystemTime;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::{JoinHandle, JoinSet};

const WRONG_ANSWERS: [&str; 3] = [
    "220 This is somebody else.\r\n\r\n",
    "HTTP/1.1 500 Internal Server Error\r\nContent-Length: 0\r\n\r\n",
    "HTTP/1.1 302 Found\r\nLocation: /sign-in\r\nContent-Length: 0\r\n\r\n",
];

type RecordedWebhooks = Arc<Mutex<Vec<FakeHook>>>;

/// Receives webhooks over HTTP/1.1, without TLS.
///
/// | Fault | Behaviour |
/// |---|---|
/// | `Killed` | Closes the connection without responding, and records nothing. |
/// | `Slow` | Records the webhook, and delays the response until the fault is cleared. |
/// | `Wrong` | Responds with garbage, 500 and 302 in turn, and records nothing. |
/// | `Full` | Responds with 429, and records nothing. |
pub struct FakeEndpoint {
    port: u16,
    trouble: watch::Sender<Option<Trouble>>,
    hooks: RecordedWebhooks,
    task: JoinHandle<()>,
}

/// A recorded webhook.
#[derive(Debug, Clone)]
pub struct FakeHook {
    /// The header `webhook-id`.
    pub id: String,
    /// The header `webhook-timestamp`.
    pub timestamp: String,
    /// The header `webhook-signature`.
    pub signature: String,
    /// Its body.
    pub body: String,
    /// When the webhook was received.
    pub came_at: SystemTime,
}

impl FakeEndpoint {
    /// Listens on a free port of 127.0.0.1 until it is dropped.
    pub async fn start() -> Self {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.expect("loopback has a free port");
        let port = listener.local_addr().expect("a listener has an address").port();
        let (trouble, watched) = watch::channel(None);
        let hooks = RecordedWebhooks::default();
        Self { port, trouble, hooks: Arc::clone(&hooks), task: tokio::spawn(accept(listener, watched, hooks)) }
    }

    /// The endpoint's URL.
    pub fn url(&self) -> String {
        format!("http://127.0.0.1:{}/hooks", self.port)
    }

    /// The number of recorded webhooks.
    pub fn count(&self) -> usize {
        self.hooks.lock().expect("nothing panics under this lock").len()
    }

    /// The recorded webhooks in order of arrival, including duplicates.
    pub fn hooks(&self) -> Vec<FakeHook> {
        self.hooks.lock().expect("nothing panics under this lock").clone()
    }

    /// Sets or clears the injected fault.
    pub fn trouble(&self, trouble: Option<Trouble>) {
        self.trouble.send_replace(trouble);
    }
}

impl Drop for FakeEndpoint {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn accept(listener: TcpListener, trouble: watch::Receiver<Option<Trouble>>, hooks: RecordedWebhooks) {
    let mut connections = JoinSet::new();
    for wrong_answer in WRONG_ANSWERS.into_iter().cycle() {
        let Ok((stream, _)) = listener.accept().await else { continue };
        connections.spawn(serve(BufReader::new(stream), trouble.clone(), Arc::clone(&hooks), wrong_answer));
        while connections.try_join_next().is_some() {}
    }
}

async fn serve(
    mut stream: BufReader<TcpStream>,
    mut trouble: watch::Receiver<Option<Trouble>>,
    hooks: RecordedWebhooks,
    wrong_answer: &str,
) -> io::Result<()> {
    loop {
        let hook = read(&mut stream).await?;
        let now = *trouble.borrow();
        let answer = match now {
            Some(Trouble::Killed) => return Ok(()),
            Some(Trouble::Wrong) => return stream.write_all(wrong_answer.as_bytes()).await,
            Some(Trouble::Full) => "HTTP/1.1 429 Too Many Requests\r\nContent-Length: 0\r\n\r\n",
            Some(Trouble::Slow) | None => {
                hooks.lock().expect("nothing panics under this lock").push(hook);
                trouble.wait_for(|&now| now != Some(Trouble::Slow)).await.map_err(io::Error::other)?;
                "HTTP/1.1 204 No Content\r\n\r\n"
            }
        };
        stream.write_all(answer.as_bytes()).await?;
    }
}

async fn read(stream: &mut BufReader<TcpStream>) -> io::Result<FakeHook> {
    let mut head = String::new();
    while !head.ends_with("\r\n\r\n") {
        if stream.read_line(&mut head).await? == 0 {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
    }
    let header = |wanted: &str| {
        let found = head.lines().filter_map(|line| line.split_once(": ")).find(|it| it.0.eq_ignore_ascii_case(wanted));
        found.map(|(_, value)| value.to_owned()).unwrap_or_default()
    };
    let mut body = vec![0; header("content-length").parse().map_err(io::Error::other)?];
    stream.read_exact(&mut body).await?;
    Ok(FakeHook {
        id: header("webhook-id"),
        timestamp: header("webhook-timestamp"),
        signature: header("webhook-signature"),
        body: String::from_utf8(body).map_err(io::Error::other)?,
        came_at: SystemTime::now(),
    })
}
