//! A request to a provider, and its answer.

use crate::books::Service;
use http::{HeaderMap, Method};
use serde_json::Value;

pub(crate) struct Call<'a> {
    pub(crate) method: &'a Method,
    /// The path segments.
    pub(crate) path: Vec<&'a str>,
    pub(crate) query: &'a str,
    pub(crate) headers: &'a HeaderMap,
    pub(crate) body: &'a [u8],
}

/// The reason for rejecting a request without any change.
pub(crate) struct Refusal {
    pub(crate) status: u16,
    /// Stripe's `code`, or Mollie's `field`. It may be empty.
    pub(crate) code: &'static str,
    pub(crate) message: String,
    /// Whether the endpoint had started executing. Only then is the response stored under the idempotency key.
    pub(crate) is_stored: bool,
}

/// The status and the body of a success, or a refusal.
pub(crate) type Answer = Result<(u16, Value), Refusal>;

impl Call<'_> {
    pub(crate) fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name)?.to_str().ok()
    }

    /// Whether the request has this content type.
    pub(crate) fn is_of_type(&self, wanted: &str) -> bool {
        self.header("content-type").and_then(|it| it.split(';').next()) == Some(wanted)
    }

    /// The request content that is compared when an idempotency key is reused.
    pub(crate) fn content(&self, service: Service) -> String {
        let mut fields: Vec<&[u8]> = match service {
            Service::Stripe => self.body.split(|&byte| byte == b'&').collect(),
            Service::Mollie => vec![self.body],
        };
        fields.sort_unstable();
        format!("{}?{} {}", self.path.join("/"), self.query, String::from_utf8_lossy(&fields.join(&b'&')))
    }

    /// Appends the request to the file `$VESTIBULE_PROVIDER_LOG`, which `check_requests.py` reads.
    pub(crate) fn log(&self) {
        let Some(path) = std::env::var_os("VESTIBULE_PROVIDER_LOG") else { return };
        let line = serde_json::json!([
            self.method.as_str(),
            self.path,
            self.query,
            String::from_utf8_lossy(self.body),
            self.header("stripe-version")
        ]);
        let file = std::fs::OpenOptions::new().create(true).append(true).open(path);
        file.and_then(|mut it| std::io::Write::write_all(&mut it, format!("{line}\n").as_bytes()))
            .expect("the log is writable");
    }
}

impl Refusal {
    pub(crate) fn new(status: u16, code: &'static str, message: impl Into<String>) -> Self {
        Self { status, code, message: message.into(), is_stored: false }
    }

    pub(crate) fn stored(self) -> Self {
        Self { is_stored: true, ..self }
    }
}
