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

pub(crate) struct Request {
    pub(crate) method: &'static str,
    pub(crate) path: String,
    pub(crate) headers: Vec<(&'static str, String)>,
    pub(crate) body: String,
}

/// A complete response.
pub(crate) struct Response {
    pub(crate) status: u16,
    head: String,
    pub(crate) body: String,
}

impl Request {
    /// Sends the request to a gateway's API, below `/api/v1`. `read` parses a successful response's body, and returns
    /// `None` if it violates the API contract.
    pub(super) async fn send(self, gateway: usize, trace: &Trace, read: impl FnOnce(&Value) -> Option<Said>) -> Said {
        let Some(response) = Self { path: format!("/api/v1{}", self.path), ..self }.fetch(gateway, trace).await else {
            return Said::Unknown("the response is incomplete".to_owned());
        };
        let status = response.status;
        let body: Value = serde_json::from_str(&response.body).unwrap_or_default();
        match (status, body["code"].as_str()) {
            (200..=299, _) => read(&body).unwrap_or_else(|| Said::Unfit(format!("{body} cannot be read"))),
            (500, _) | (_, None) => Said::Unfit(format!("{status} {body}")),
            // The gateway returns 408 if the network delays the request body.
            (408 | 429 | 501.., Some(code)) => Said::Unknown(format!("{status} {code}")),
            (_, Some(code)) => Said::Refused(status, code.to_owned()),
        }
    }

    /// Sends the request to a gateway. Returns `None` if no complete response arrives in time.
    pub(crate) async fn fetch(&self, gateway: usize, trace: &Trace) -> Option<Response> {
        self.fetch_within(&gateway_name(gateway), TIMEOUT, trace).await
    }

    /// Like [`fetch`](Self::fetch), but closes the connection after `timeout`.
    pub(crate) async fn fetch_within(&self, host: &str, timeout: Duration, trace: &Trace) -> Option<Response> {
        let answer = tokio::time::timeout(timeout, self.exchange(host, trace)).await;
        Response::parse(&answer.ok()?.ok()?)
    }

    async fn exchange(&self, host: &str, trace: &Trace) -> io::Result<String> {
        let Self { method, path, headers, body } = self;
        let mut text = format!("{method} {path} HTTP/1.1\r\nhost: {host}\r\nconnection: close\r\n");
        text.extend(headers.iter().map(|(name, value)| format!("{name}: {value}\r\n")));
        text += &format!("content-length: {}\r\n\r\n{body}", body.len());
        let mut connection = tokio::time::timeout(CONNECT_MAX, connect(host, PORT, trace.clone())).await??;
        connection.write_all(text.as_bytes()).await?;
        let mut answer = String::new();
        connection.read_to_string(&mut answer).await?;
        Ok(answer)
    }
}

impl Response {
    fn parse(answer: &str) -> Option<Self> {
        let (head, body) = answer.split_once("\r\n\r\n")?;
        let response =
            Self { status: head.split(' ').nth(1)?.parse().ok()?, head: head.to_owned(), body: body.to_owned() };
        let len = response.headers("content-length").find_map(|len| len.parse().ok()).unwrap_or(0);
        (body.len() >= len).then_some(response)
    }

    /// The values of a header, whose name is in lower case.
    pub(crate) fn headers(&self, name: &str) -> impl Iterator<Item = &str> {
        self.head.lines().filter_map(move |line| line.strip_prefix(name)?.strip_prefix(": "))
    }
}
