//! The frames of AMQP 0-9-1, on a connection with one channel.
//!
//! ```text
//! type (1) | channel (2) | length (4) | payload | 0xCE
//! ```

use crate::client::Failure;
use crate::endpoint::Stream;
use crate::wire::{Reader, Writer};
use futures::FutureExt;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt};

const METHOD: u8 = 1;
const HEADER: u8 = 2;
const BODY: u8 = 3;
const HEARTBEAT: u8 = 8;
const END: u8 = 0xCE;
/// The one channel. Channel 0 is the connection's own.
const CHANNEL: u16 = 1;
/// The bytes of a frame that are not its payload.
const OVERHEAD: usize = 8;
/// Every broker must take frames of this length.
const FRAME_LEN_MIN: u32 = 4096;
const FRAME_LEN_MAX: u32 = 128 << 10;

/// A class and a method in it, as the specification numbers them.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Method(u16, u16);

impl Method {
    const START: Self = Self(10, 10);
    const START_OK: Self = Self(10, 11);
    const TUNE: Self = Self(10, 30);
    const TUNE_OK: Self = Self(10, 31);
    pub(super) const OPEN: Self = Self(10, 40);
    pub(super) const OPEN_OK: Self = Self(10, 41);
    const CLOSE: Self = Self(10, 50);
    pub(super) const BLOCKED: Self = Self(10, 60);
    pub(super) const CHANNEL_OPEN: Self = Self(20, 10);
    pub(super) const CHANNEL_OPEN_OK: Self = Self(20, 11);
    const CHANNEL_CLOSE: Self = Self(20, 40);
    const PUBLISH: Self = Self(60, 40);
    pub(super) const RETURN: Self = Self(60, 50);
    pub(super) const ACK: Self = Self(60, 80);
    pub(super) const NACK: Self = Self(60, 120);
    pub(super) const CONFIRM_SELECT: Self = Self(85, 10);
    pub(super) const CONFIRM_SELECT_OK: Self = Self(85, 11);

    fn frame(self, arguments: Writer) -> Writer {
        let channel = if self.0 == Self::START.0 { 0 } else { CHANNEL };
        frame(METHOD, channel, Writer::default().u16(self.0).u16(self.1).raw(arguments))
    }
}

/// A connection that speaks in frames.
pub(super) struct Frames {
    stream: Stream,
    frame_len_max: u32,
}

impl Frames {
    /// Names the protocol, and waits for the broker's greeting.
    pub(super) async fn open(stream: Stream) -> Result<Self, Failure> {
        let mut frames = Self { stream, frame_len_max: FRAME_LEN_MIN };
        frames.write(b"AMQP\x00\x00\x09\x01").await?;
        frames.expect(Method::START).await?;
        Ok(frames)
    }

    /// Logs in and agrees on limits. There are no heartbeats: every call has a deadline, and old links are not used.
    pub(super) async fn tune(&mut self, login: Writer) -> Result<(), Failure> {
        let limits = self.call(Method::START_OK, login, Method::TUNE).await?;
        let mut limits = Reader(&limits);
        let _channels_max = limits.u16()?;
        self.frame_len_max = match limits.u32()? {
            0 => FRAME_LEN_MAX,
            theirs => theirs.clamp(FRAME_LEN_MIN, FRAME_LEN_MAX),
        };
        self.write(Method::TUNE_OK.frame(Writer::default().u16(CHANNEL).u32(self.frame_len_max).u16(0))).await
    }

    /// Sends a method, and gives the arguments of its answer.
    pub(super) async fn call(&mut self, method: Method, arguments: Writer, answer: Method) -> Result<Vec<u8>, Failure> {
        self.write(method.frame(arguments)).await?;
        self.expect(answer).await
    }

    pub(super) async fn publish(&mut self, route: Writer, properties: Writer, body: &[u8]) -> Result<(), Failure> {
        let header = Writer::default().u16(Method::PUBLISH.0).u16(0).u64(body.len() as u64).raw(properties);
        let head = Method::PUBLISH.frame(route).raw(frame(HEADER, CHANNEL, header));
        let parts = body.chunks(self.frame_len_max as usize - OVERHEAD);
        let all = parts.fold(head, |all, part| all.raw(frame(BODY, CHANNEL, part)));
        self.write(all).await
    }

    /// The next method and its arguments. If it closes the channel or the connection, the broker's reason is the failure.
    pub(super) async fn next_method(&mut self) -> Result<(Method, Vec<u8>), Failure> {
        let payload = loop {
            match self.read().await? {
                (METHOD, payload) => break payload,
                // A returned message comes back whole.
                (HEADER | BODY | HEARTBEAT, _) => {}
                _ => return Err(Failure::rubbish()),
            }
        };
        let mut reader = Reader(&payload);
        let method = Method(reader.u16()?, reader.u16()?);
        if !matches!(method, Method::CLOSE | Method::CHANNEL_CLOSE) {
            return Ok((method, reader.0.to_vec()));
        }
        let (_code, reason) = (reader.u16()?, reader.text8()?);
        // Its code, "precondition failed", has other causes too.
        Err(if reason.starts_with("PRECONDITION_FAILED - message size") {
            Failure::Final(format!("the message is too large: {reason}"))
        } else {
            Failure::Broken(format!("RabbitMQ says: {reason}"))
        })
    }

    /// Whether the broker has sent something, or closed the connection. Does not wait.
    pub(super) fn has_news(&mut self) -> bool {
        self.stream.fill_buf().now_or_never().is_some()
    }

    async fn expect(&mut self, expected: Method) -> Result<Vec<u8>, Failure> {
        let (method, arguments) = self.next_method().await?;
        if method == expected { Ok(arguments) } else { Err(Failure::rubbish()) }
    }

    async fn read(&mut self) -> Result<(u8, Vec<u8>), Failure> {
        let kind = self.stream.read_u8().await?;
        let (channel, len) = (self.stream.read_u16().await?, self.stream.read_u32().await?);
        if channel > CHANNEL || len > FRAME_LEN_MAX {
            return Err(Failure::rubbish());
        }
        let mut payload = vec![0; len as usize + 1];
        self.stream.read_exact(&mut payload).await?;
        if payload.pop() == Some(END) { Ok((kind, payload)) } else { Err(Failure::rubbish()) }
    }

    async fn write(&mut self, bytes: impl AsRef<[u8]>) -> Result<(), Failure> {
        self.stream.write_all(bytes.as_ref()).await?;
        Ok(self.stream.flush().await?)
    }
}

fn frame(kind: u8, channel: u16, payload: impl AsRef<[u8]>) -> Writer {
    Writer::default().u8(kind).u16(channel).bytes32(payload).u8(END)
}
