//! Lingering close: ensures that the final response on a connection reaches a client that is still sending.
//!
//! - hyper rejects an unparsable request head with a status and no body. [`FinalResponse`] replaces that response with
//!   a problem, like every other error.
//! - If a socket is closed or an HTTP/2 stream is reset while input is unread, the client may never see the response.
//!   After an early response, the rest of the request is therefore drained, within limits: the head by
//!   [`FinalResponse`], the body by [`DrainedBody`].

use crate::http::problem::Problem;
use crate::server::edge::Edge;
use crate::server::header_limits::head_too_large;
use crate::server::security_headers::add_security_headers;
use bytes::Bytes;
use http::{HeaderMap, StatusCode};
use http_body_util::BodyExt;
use hyper::body::{Body, Frame, Incoming, SizeHint};
use std::io::{self, Write};
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::time::{Sleep, sleep, timeout};

/// The maximum number of bytes to drain.
const DRAIN_LEN_MAX: usize = 64 << 20;

/// A connection wrapper that replaces hyper's empty error responses and drains input before closing.
pub(crate) struct FinalResponse<Io> {
    io: Io,
    edge: Arc<Edge>,
    /// The replacement response and the number of bytes written so far. The connection closes after this response.
    problem: (Vec<u8>, usize),
    /// The deadline for draining the request, set once the write side is shut down.
    drain_deadline: Option<Pin<Box<Sleep>>>,
    discarded: usize,
}

impl<Io: AsyncRead + AsyncWrite + Unpin> FinalResponse<Io> {
    pub(super) fn new(io: Io, edge: Arc<Edge>) -> Self {
        Self { io, edge, problem: (Vec::new(), 0), drain_deadline: None, discarded: 0 }
    }

    /// If `bytes` is one of hyper's empty error responses, queues a problem in its place and returns `true`.
    fn intercept(&mut self, bytes: &[u8]) -> bool {
        let Some(status) = hyper_error_status(bytes) else { return false };
        self.problem = (full_response(&self.edge, status), 0);
        true
    }

    fn poll_problem(&mut self, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        let (text, written) = &mut self.problem;
        while *written < text.len() {
            let len = ready!(Pin::new(&mut self.io).poll_write(cx, &text[*written..]))?;
            if len == 0 {
                return Poll::Ready(Err(io::ErrorKind::WriteZero.into()));
            }
            *written += len;
        }
        Poll::Ready(Ok(()))
    }
}

/// Returns the status if hyper generated this error response. The gateway's own responses all have a request id.
fn hyper_error_status(bytes: &[u8]) -> Option<StatusCode> {
    let code = bytes.strip_prefix(b"HTTP/1.1 ").filter(|rest| rest.starts_with(b"4"))?.get(..3)?;
    let text = std::str::from_utf8(bytes).ok()?;
    let is_bare = text.ends_with("\r\n\r\n") && text.contains("content-length: 0") && !text.contains("x-request-id");
    is_bare.then(|| StatusCode::from_bytes(code).ok()).flatten()
}

/// The problem that replaces hyper's empty error response.
fn problem(status: StatusCode) -> Problem {
    match status {
        StatusCode::REQUEST_HEADER_FIELDS_TOO_LARGE | StatusCode::URI_TOO_LONG => head_too_large(),
        _ => Problem::malformed("this is not an HTTP request").with_status(status),
    }
}

/// Serialises the complete HTTP/1.1 response.
fn full_response(edge: &Edge, status: StatusCode) -> Vec<u8> {
    let id = edge.ids.generate();
    let id = id.to_str().unwrap_or_default();
    let problem = problem(status);
    let status = problem.status();
    let body = problem.body(id);
    let mut headers = HeaderMap::new();
    add_security_headers(&edge.app, true, &mut headers);
    let line = |(name, value): (_, &http::HeaderValue)| format!("{name}: {}\r\n", value.to_str().unwrap_or_default());
    let protection: String = headers.iter().map(line).collect();
    let mut answer = Vec::with_capacity(body.len() + 256);
    // Writing to memory cannot fail.
    let _ = write!(
        answer,
        "HTTP/1.1 {status}\r\ncontent-type: application/problem+json\r\nx-request-id: {id}\r\n\
         {protection}content-length: {}\r\nconnection: close\r\n\r\n{body}",
        body.len()
    );
    answer
}

impl<Io: AsyncRead + Unpin> AsyncRead for FinalResponse<Io> {
    fn poll_read(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.io).poll_read(cx, buf)
    }
}

impl<Io: AsyncRead + AsyncWrite + Unpin> AsyncWrite for FinalResponse<Io> {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        ready!(self.poll_problem(cx))?;
        if self.intercept(bytes) {
            return Poll::Ready(Ok(bytes.len()));
        }
        Pin::new(&mut self.io).poll_write(cx, bytes)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        parts: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        ready!(self.poll_problem(cx))?;
        let mut filled = parts.iter().filter(|part| !part.is_empty());
        if let (Some(only), None) = (filled.next(), filled.next())
            && self.intercept(only)
        {
            return Poll::Ready(Ok(only.len()));
        }
        Pin::new(&mut self.io).poll_write_vectored(cx, parts)
    }

    fn is_write_vectored(&self) -> bool {
        self.io.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        ready!(self.poll_problem(cx))?;
        Pin::new(&mut self.io).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        let this = &mut *self;
        if this.drain_deadline.is_none() {
            ready!(this.poll_problem(cx))?;
            ready!(Pin::new(&mut this.io).poll_shutdown(cx))?;
            if this.problem.0.is_empty() {
                return Poll::Ready(Ok(()));
            }
        }
        let drain_timeout = this.edge.app.ctx.config.body_timeout;
        let end = this.drain_deadline.get_or_insert_with(|| Box::pin(sleep(drain_timeout)));
        let mut rest = [0; 16 << 10];
        while this.discarded < DRAIN_LEN_MAX {
            let mut rest = ReadBuf::new(&mut rest);
            match Pin::new(&mut this.io).poll_read(cx, &mut rest) {
                Poll::Ready(Ok(())) if !rest.filled().is_empty() => this.discarded += rest.filled().len(),
                // The client has closed its side, or is gone.
                Poll::Ready(_) => break,
                Poll::Pending => return end.as_mut().poll(cx).map(Ok),
            }
        }
        Poll::Ready(Ok(()))
    }
}

/// The body of a request. If it is dropped before its end, the rest is read and discarded in the background.
pub(crate) struct DrainedBody {
    /// `None` once it is dropped.
    body: Option<Incoming>,
    is_read: bool,
    drain_timeout: Duration,
}

impl DrainedBody {
    pub(crate) fn new(body: Incoming, drain_timeout: Duration) -> Self {
        Self { body: Some(body), is_read: false, drain_timeout }
    }
}

impl Body for DrainedBody {
    type Data = Bytes;
    type Error = hyper::Error;

    fn poll_frame(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Result<Frame<Bytes>, hyper::Error>>> {
        let Some(body) = &mut self.body else { return Poll::Ready(None) };
        let frame = ready!(Pin::new(body).poll_frame(cx));
        self.is_read |= !matches!(frame, Some(Ok(_)));
        Poll::Ready(frame)
    }

    fn is_end_stream(&self) -> bool {
        self.body.as_ref().is_none_or(Body::is_end_stream)
    }

    fn size_hint(&self) -> SizeHint {
        self.body.as_ref().map(Body::size_hint).unwrap_or_default()
    }
}

impl Drop for DrainedBody {
    fn drop(&mut self) {
        let rest = self.body.take().filter(|body| !self.is_read && !body.is_end_stream());
        if let (Some(rest), Ok(runtime)) = (rest, tokio::runtime::Handle::try_current()) {
            runtime.spawn(timeout(self.drain_timeout, discard(rest)));
        }
    }
}

async fn discard(mut body: Incoming) {
    let mut len = 0;
    while let Some(Ok(frame)) = body.frame().await
        && len < DRAIN_LEN_MAX
    {
        len += frame.data_ref().map_or(0, Bytes::len);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_hyper_error_responses_are_intercepted() {
        let bare = "HTTP/1.1 431 Request Header Fields Too Large\r\nconnection: close\r\ncontent-length: 0\r\n\r\n";
        assert_eq!(hyper_error_status(bare.as_bytes()), Some(StatusCode::REQUEST_HEADER_FIELDS_TOO_LARGE));
        for other in [
            "HTTP/1.1 404 Not Found\r\nx-request-id: 7\r\ncontent-length: 0\r\n\r\n",
            "HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n",
            "HTTP/1.1 413 Payload Too Large\r\ncontent-length: 2\r\n\r\n{}",
            "HTTP/1.1 4",
            "",
        ] {
            assert_eq!(hyper_error_status(other.as_bytes()), None, "{other}");
        }
    }
}
