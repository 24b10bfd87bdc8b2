//! A proxy that rejects batches as Kafka would, because Tansu enforces no limits.
//!
//! It also handles SASL PLAIN, for the user `vestibule` with the password `sesame`. Authentication is optional.

use super::MESSAGE_LEN_MAX;
use std::io;
use std::net::Ipv4Addr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::{JoinHandle, JoinSet};

/// The API key and version at the start of a Produce request. This is the newest version that `rskafka` supports.
const PRODUCE_V7: [u8; 4] = [0, 0, 0, 7];
const SASL_HANDSHAKE_V1: [u8; 4] = [0, 17, 0, 1];
const SASL_AUTHENTICATE_V2: [u8; 4] = [0, 36, 0, 2];
/// The API key at the start of a Metadata request.
const METADATA: [u8; 2] = [0, 3];
const MESSAGE_TOO_LARGE: u16 = 10;
const STORAGE_ERROR: u16 = 56;
const AUTHENTICATION_FAILED: u16 = 58;

pub(super) struct Limits {
    port: u16,
    is_full: Arc<AtomicBool>,
    task: JoinHandle<()>,
}

impl Limits {
    /// Listens on a free port, which replaces `hidden_port` in the server's advertised address.
    pub(super) async fn start(server_port: u16, hidden_port: Option<u16>) -> Self {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.expect("loopback has a free port");
        let port = listener.local_addr().expect("a listener has an address").port();
        let is_full = Arc::new(AtomicBool::new(false));
        let shared = is_full.clone();
        let task = tokio::spawn(async move {
            let mut connections = JoinSet::new();
            while let Ok((client, _)) = listener.accept().await {
                while connections.try_join_next().is_some() {}
                connections.spawn(serve(client, server_port, hidden_port, shared.clone()));
            }
        });
        Self { port, is_full, task }
    }

    pub(super) fn port(&self) -> u16 {
        self.port
    }

    pub(super) fn set_full(&self, is_full: bool) {
        self.is_full.store(is_full, Ordering::SeqCst);
    }
}

impl Drop for Limits {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn serve(
    mut client: TcpStream,
    server_port: u16,
    hidden_port: Option<u16>,
    is_full: Arc<AtomicBool>,
) -> io::Result<()> {
    let mut server = TcpStream::connect((Ipv4Addr::LOCALHOST, server_port)).await?;
    loop {
        let request = read(&mut client).await?;
        let mut answer = if request.starts_with(&PRODUCE_V7) && request.len() > MESSAGE_LEN_MAX {
            refusal(&request, MESSAGE_TOO_LARGE)
        } else if request.starts_with(&PRODUCE_V7) && is_full.load(Ordering::SeqCst) {
            refusal(&request, STORAGE_ERROR)
        } else if request.starts_with(&SASL_HANDSHAKE_V1) {
            // No error, and a list of one mechanism.
            [&request[4..8], b"\0\0\0\0\0\x01\0\x05PLAIN"].concat()
        } else if request.starts_with(&SASL_AUTHENTICATE_V2) {
            login_response(&request)
        } else {
            write(&mut server, &request).await?;
            read(&mut server).await?
        };
        if let Some(hidden_port) = hidden_port.filter(|_| request.starts_with(&METADATA)) {
            let address = |port: u16| [b"127.0.0.1\0\0".as_slice(), &port.to_be_bytes()].concat();
            let old = address(hidden_port);
            let new = address(client.local_addr()?.port());
            let at = answer.windows(old.len()).position(|bytes| bytes == old).expect("the server names itself");
            answer[at..at + new.len()].copy_from_slice(&new);
        }
        write(&mut client, &answer).await?;
    }
}

/// The error response to a non-transactional, single-partition request. It echoes the request's id, topic and
/// partition.
fn refusal(request: &[u8], code: u16) -> Vec<u8> {
    let after_text = |at: usize| at + 2 + usize::from(u16::from_be_bytes([request[at], request[at + 1]]));
    // The client's name is followed by the transaction (2 bytes), the acks (2) and the timeout (4).
    let topics = after_text(8) + 8;
    let place = &request[topics..after_text(topics + 4) + 8];
    let no_offsets_and_time = [0xff; 24];
    let no_throttle = [0; 4];
    [&request[4..8], place, &code.to_be_bytes(), &no_offsets_and_time, &no_throttle].concat()
}

/// The answer to a PLAIN login.
fn login_response(request: &[u8]) -> Vec<u8> {
    let code = if request.ends_with(b"\0vestibule\0sesame\0") { 0 } else { AUTHENTICATION_FAILED };
    let no_tags = [0];
    let no_words_and_bytes = [0, 1];
    let no_lifetime = [0; 8];
    [&request[4..8], &no_tags, &code.to_be_bytes(), &no_words_and_bytes, &no_lifetime, &no_tags].concat()
}

async fn read(stream: &mut TcpStream) -> io::Result<Vec<u8>> {
    let len = stream.read_u32().await?;
    if len > 64 << 20 {
        return Err(io::ErrorKind::InvalidData.into());
    }
    let mut frame = vec![0; len as usize];
    stream.read_exact(&mut frame).await?;
    Ok(frame)
}

async fn write(stream: &mut TcpStream, frame: &[u8]) -> io::Result<()> {
    stream.write_all(&[&(frame.len() as u32).to_be_bytes(), frame].concat()).await
}
