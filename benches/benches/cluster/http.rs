//! A minimal HTTP/1.1 client. It must be cheap, because it shares the CPUs with the system under test.

use serde_json::Value;
use std::io::{self, Write};
use std::net::SocketAddr;
use std::ops::Range;
use std::sync::Mutex;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::sync::Semaphore;

/// An HTTP request.
#[derive(Clone, Copy, Default)]
pub(crate) struct Request<'a> {
    pub(crate) method: &'a str,
    pub(crate) path: &'a str,
    /// Header lines, each with its line ending.
    pub(crate) headers: &'a str,
    /// The idempotency key.
    pub(crate) key: Option<u64>,
    pub(crate) body: &'a str,
}

impl<'a> Request<'a> {
    pub(crate) fn get(path: &'a str) -> Self {
        Self { method: "GET", path, ..Self::default() }
    }

    pub(crate) fn post(path: &'a str, headers: &'a str, body: &'a str) -> Self {
        Self { method: "POST", path, headers, key: None, body }
    }
}

/// An HTTP response.
#[derive(Clone, Default)]
pub(crate) struct Answer {
    pub(crate) status: u16,
    bytes: Vec<u8>,
    body: Range<usize>,
}

impl Answer {
    pub(crate) fn bytes(&self) -> &[u8] {
        &self.bytes[self.body.clone()]
    }

    pub(crate) fn body(&self) -> &str {
        std::str::from_utf8(self.bytes()).unwrap_or("(no text)")
    }

    pub(crate) fn json(&self) -> Value {
        serde_json::from_str(self.body()).unwrap_or_else(|_| panic!("{} without JSON: {}", self.status, self.body()))
    }

    /// The value of the first JSON field with this name, which must be a string without escapes.
    pub(crate) fn text(&self, name: &str) -> &str {
        let found = self.body().split_once(name).and_then(|(_, rest)| rest.split('"').nth(2));
        found.unwrap_or_else(|| panic!("{} without {name}: {}", self.status, self.body()))
    }

    /// The values of a header.
    pub(crate) fn headers<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a str> {
        let head = std::str::from_utf8(&self.bytes[..self.body.start]).unwrap_or_default();
        head.lines().filter_map(move |line| line.strip_prefix(name)?.strip_prefix(": "))
    }
}

/// A keep-alive connection.
pub(crate) struct Connection {
    stream: TcpStream,
    sent: Vec<u8>,
    answer: Answer,
}

impl Connection {
    pub(crate) async fn open(address: SocketAddr) -> io::Result<Self> {
        let stream = TcpStream::connect(address).await?;
        stream.set_nodelay(true)?;
        Ok(Self { stream, sent: Vec::new(), answer: Answer::default() })
    }

    /// Sends a request and reads the response, which must state its length.
    pub(crate) async fn send(&mut self, request: Request<'_>) -> io::Result<&Answer> {
        let Request { method, path, headers, key, body } = request;
        self.sent.clear();
        write!(self.sent, "{method} {path} HTTP/1.1\r\nhost: bench\r\n{headers}")?;
        if let Some(key) = key {
            write!(self.sent, "idempotency-key: {key}\r\n")?;
        }
        write!(self.sent, "content-length: {}\r\n\r\n{body}", body.len())?;
        self.stream.write_all(&self.sent).await?;

        self.answer.bytes.clear();
        let (status, body) = loop {
            self.read_more().await?;
            if let Some(head) = read_head(&self.answer.bytes)? {
                break head;
            }
        };
        self.answer.status = status;
        self.answer.body = body;
        while self.answer.bytes.len() < self.answer.body.end {
            self.read_more().await?;
        }
        Ok(&self.answer)
    }

    async fn read_more(&mut self) -> io::Result<()> {
        self.answer.bytes.reserve(4_096);
        match self.stream.read_buf(&mut self.answer.bytes).await? {
            0 => Err(io::ErrorKind::UnexpectedEof.into()),
            _ => Ok(()),
        }
    }
}

/// Parses the status and the byte range of the body. Returns `None` while the headers are incomplete.
fn read_head(bytes: &[u8]) -> io::Result<Option<(u16, Range<usize>)>> {
    let mut headers = [httparse::EMPTY_HEADER; 24];
    let mut head = httparse::Response::new(&mut headers);
    let httparse::Status::Complete(start) = head.parse(bytes).map_err(io::Error::other)? else { return Ok(None) };
    let len = head.headers.iter().find(|header| header.name.eq_ignore_ascii_case("content-length"));
    let len: Option<usize> = len.and_then(|header| std::str::from_utf8(header.value).ok()?.parse().ok());
    Ok(Some((head.code.unwrap_or(0), start..start + len.unwrap_or(0))))
}

/// A connection pool to one gateway, shared by many users as in a reverse proxy.
pub(crate) struct Proxy {
    address: SocketAddr,
    idle: Mutex<Vec<Connection>>,
    free: Semaphore,
}

impl Proxy {
    /// Creates a pool that opens up to `count` connections on demand. Further requests wait for a free connection.
    pub(crate) fn new(address: SocketAddr, count: usize) -> Self {
        Self { address, idle: Mutex::default(), free: Semaphore::new(count) }
    }

    pub(crate) async fn send(&self, request: Request<'_>) -> io::Result<Answer> {
        let _turn = self.free.acquire().await.map_err(io::Error::other)?;
        let idle = self.idle.lock().expect("no holder of this lock panics").pop();
        if let Some(connection) = idle
            // A pooled connection may fail, because the gateway closes idle connections.
            && let Ok(answer) = self.send_on(connection, request).await
        {
            return Ok(answer);
        }
        self.send_on(Connection::open(self.address).await?, request).await
    }

    async fn send_on(&self, mut connection: Connection, request: Request<'_>) -> io::Result<Answer> {
        let answer = connection.send(request).await?.clone();
        self.idle.lock().expect("no holder of this lock panics").push(connection);
        Ok(answer)
    }
}
