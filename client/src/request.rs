//! A request without the types of its endpoint.

use crate::{BaseUrl, Error, IdempotencyKey, Token};
use bytes::Bytes;
use http::header::{self, HeaderValue};
use http::{Method, Request};
use http_body_util::Full;
use vestibule_api::endpoint::{Endpoint, PathValues, percent_encode};

/// A request that can be sent to any gateway, any number of times.
pub(crate) struct RawRequest {
    pub(crate) method: Method,
    /// The path with its query.
    pub(crate) path: String,
    pub(crate) token: Option<Token>,
    pub(crate) key: Option<IdempotencyKey>,
    pub(crate) if_match: Option<u64>,
    /// Set for a page or its form: the cookies that a browser would send.
    pub(crate) page_cookies: Option<String>,
    body: Option<Body>,
}

struct Body {
    media_type: &'static str,
    /// The content, or the reason why it could not be serialised.
    bytes: Result<Bytes, String>,
}

impl RawRequest {
    pub(crate) fn new(method: Method, path: String) -> Self {
        Self { method, path, token: None, key: None, if_match: None, page_cookies: None, body: None }
    }

    pub(crate) fn to_endpoint<Path: PathValues, Input, Output>(
        endpoint: &Endpoint<Path, Input, Output>,
        values: Path::Borrowed<'_>,
    ) -> Self {
        let method = endpoint.method().parse().expect("an endpoint's method is an HTTP method");
        Self::new(method, endpoint.path(values))
    }

    pub(crate) fn add_query(&mut self, name: &str, value: &str) {
        let separator = if self.path.contains('?') { '&' } else { '?' };
        self.path.push(separator);
        self.path.push_str(&encode_pair(name, value));
    }

    pub(crate) fn set_json(&mut self, json: serde_json::Result<Vec<u8>>) {
        let bytes = json.map(Bytes::from).map_err(|error| error.to_string());
        self.body = Some(Body { media_type: "application/json", bytes });
    }

    pub(crate) fn set_file(&mut self, file: Bytes) {
        self.body = Some(Body { media_type: "application/octet-stream", bytes: Ok(file) });
    }

    pub(crate) fn set_form(&mut self, pairs: impl IntoIterator<Item = (impl AsRef<str>, impl AsRef<str>)>) {
        let pairs: Vec<_> = pairs.into_iter().map(|(name, value)| encode_pair(name.as_ref(), value.as_ref())).collect();
        self.body = Some(Body { media_type: "application/x-www-form-urlencoded", bytes: Ok(pairs.join("&").into()) });
    }

    /// The HTTP request for one attempt.
    pub(crate) fn to_http(&self, gateway: &BaseUrl) -> Result<Request<Full<Bytes>>, Error> {
        let uri = gateway.join(&self.path).ok_or_else(|| Error::BadCall(format!("{} is not a path", self.path)))?;
        let mut request = Request::builder().method(&self.method).uri(uri).header(header::HOST, gateway.host());
        let cookies = self.page_cookies.as_deref().and_then(|cookies| HeaderValue::from_str(cookies).ok());
        let accept = if cookies.is_some() { "text/html" } else { "application/json, application/problem+json" };
        request = request.header(header::ACCEPT, accept);
        if let Some(token) = &self.token {
            let mut value = HeaderValue::from_str(&format!("Bearer {}", token.as_str()))
                .map_err(|_| Error::BadCall("the token has invalid characters".to_owned()))?;
            value.set_sensitive(true);
            request = request.header(header::AUTHORIZATION, value);
        }
        if let Some(key) = &self.key {
            request = request.header("idempotency-key", key.as_str());
        }
        let mut content = Bytes::new();
        if let Some(body) = &self.body {
            request = request.header(header::CONTENT_TYPE, body.media_type);
            content = body.bytes.clone().map_err(Error::BadCall)?;
        }
        if let Some(version) = self.if_match {
            request = request.header(header::IF_MATCH, format!("\"{version}\""));
        }
        if let Some(cookies) = cookies {
            request = request.header(header::COOKIE, cookies).header("sec-fetch-site", "same-origin");
        }
        request.body(Full::new(content)).map_err(|error| Error::BadCall(error.to_string()))
    }
}

/// Percent-encodes `name=value` for a query or a form.
fn encode_pair(name: &str, value: &str) -> String {
    format!("{}={}", percent_encode(name), percent_encode(value))
}
