//! Raw HTTP requests, as a provider or third-party shop sends them. Each uses its own connection and is sent once.

use super::net::{PORT, connect};
use crate::names::gateway_name;
use crate::trace::Trace;
use crate::visits::Said;
use serde_json::Value;
use std::io;
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};

/// The timeouts for connecting and for a whole request.
const CONNECT_MAX: Duration = Duration::from_secs(1);
const TIMEOUT: Duration = Duration::from_secs(5);

pub(super) struct Request {
    pub(super) method: &'static str,
    /// The path relative to `/api/v1`.
    pub(super) path: String,
    pub(super) headers: Vec<(&'static str, String)>,
    pub(super) body: String,
}

impl Request {
    /// Sends the request to a gateway. `read` parses a successful response's body, and returns `None` if it violates
    /// the API contract.
    pub(super) async fn send(&self, gateway: usize, trace: &Trace, read: impl FnOnce(&Value) -> Option<Said>) -> Said {
        let answer = tokio::time::timeout(TIMEOUT, self.exchange(&gateway_name(gateway), trace)).await;
        let Some((status, body)) = answer.ok().and_then(Result::ok).as_deref().and_then(parse) else {
            return Said::Unknown("the response is incomplete".to_owned());
        };
        match (status, body["code"].as_str()) {
            (200..=299, _) => read(&body).unwrap_or_else(|| Said::Unfit(format!("{body} cannot be read"))),
            (500, _) | (_, None) => Said::Unfit(format!("{status} {body}")),
            // The gateway returns 408 if the network delays the request body.
            (408 | 429 | 501.., Some(code)) => Said::Unknown(format!("{status} {code}")),
            (_, Some(code)) => Said::Refused(status, code.to_owned()),
        }
    }

    async fn exchange(&self, host: &str, trace: &Trace) -> io::Result<String> {
        let Self { method, path, headers, body } = self;
        let mut text = format!("{method} /api/v1{path} HTTP/1.1\r\nhost: {host}\r\nconnection: close\r\n");
        text.extend(headers.iter().map(|(name, value)| format!("{name}: {value}\r\n")));
        text += &format!("content-length: {}\r\n\r\n{body}", body.len());
        let mut connection = tokio::time::timeout(CONNECT_MAX, connect(host, PORT, trace.clone())).await??;
        connection.write_all(text.as_bytes()).await?;
        let mut answer = String::new();
        connection.read_to_string(&mut answer).await?;
        Ok(answer)
    }
}

/// Parses a response's status and body. Returns `None` if the response is incomplete.
fn parse(answer: &str) -> Option<(u16, Value)> {
    let (head, body) = answer.split_once("\r\n\r\n")?;
    let status = head.split(' ').nth(1)?.parse().ok()?;
    let len = head.lines().find_map(|line| line.strip_prefix("content-length: ")?.parse().ok()).unwrap_or(0);
    (body.len() >= len).then(|| (status, serde_json::from_str(body).unwrap_or_default()))
}
