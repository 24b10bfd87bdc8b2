//! Timeout support for HTTP protocol detection.
//!
//! hyper distinguishes HTTP/1 from HTTP/2 by a connection's first bytes, and waits for them indefinitely. This wrapper
//! records their arrival, so that [`serve`](crate::serve) can close connections that do not send them in time.

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Poll};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};

/// The HTTP/2 connection preface (RFC 9113, 3.4).
const PREFACE: &[u8] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

/// A connection wrapper that records when the protocol is known.
pub(crate) struct FirstBytes<Io> {
    io: Io,
    /// The number of preface bytes received.
    matched: usize,
    protocol_known: Arc<AtomicBool>,
}

impl<Io> FirstBytes<Io> {
    pub(crate) fn new(io: Io) -> Self {
        Self { io, matched: 0, protocol_known: Arc::default() }
    }

    /// Becomes true once the first bytes show which protocol is used.
    pub(crate) fn flag(&self) -> Arc<AtomicBool> {
        Arc::clone(&self.protocol_known)
    }

    fn record(&mut self, bytes: &[u8]) {
        if self.matched == PREFACE.len() {
            return;
        }
        let same = bytes.iter().zip(&PREFACE[self.matched..]).take_while(|(byte, wanted)| byte == wanted).count();
        self.matched += same;
        if same < bytes.len() || self.matched == PREFACE.len() {
            self.matched = PREFACE.len();
            self.protocol_known.store(true, Ordering::Relaxed);
        }
    }
}

impl<Io: AsyncRead + Unpin> AsyncRead for FirstBytes<Io> {
    fn poll_read(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        let before = buf.filled().len();
        let polled = Pin::new(&mut self.io).poll_read(cx, buf);
        self.record(&buf.filled()[before..]);
        polled
    }
}

impl<Io: AsyncWrite + Unpin> AsyncWrite for FirstBytes<Io> {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.io).poll_write(cx, bytes)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        parts: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.io).poll_write_vectored(cx, parts)
    }

    fn is_write_vectored(&self) -> bool {
        self.io.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.io).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.io).poll_shutdown(cx)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn flag_is_set_once_protocol_is_known() {
        let begun = |parts: &[&[u8]]| {
            let mut connection = FirstBytes::new(());
            parts.iter().for_each(|part| connection.record(part));
            connection.flag().load(Ordering::Relaxed)
        };
        assert!(!begun(&[]));
        assert!(!begun(&[b"P", b"", b"RI * HTTP/2.0\r\n\r\n"]));
        assert!(begun(&[b"P", b"O"]));
        assert!(begun(&[b"GET / HTTP/1.1"]));
        assert!(begun(&[b"PRI * HTTP/2.0\r\n\r\nSM\r\n", b"\r\n", b"more"]));
    }
}
