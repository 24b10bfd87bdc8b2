//! Sends one signed request to a bucket, with retries.

use crate::signature::Signer;
use bytes::Bytes;
use http::{HeaderMap, HeaderName, HeaderValue, Method};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use std::collections::BTreeMap;
use std::time::Duration;
use vestibule_outbound::{Address, Answer, BadAddress, Outbound, OutboundError};

/// The timeout of one request. It allows a part to be sent at 56 KiB a second.
const TIMEOUT: Duration = Duration::from_secs(300);
const ATTEMPTS_MAX: u32 = 5;
/// The delay before the first retry. It doubles with each further one.
const RETRY_DELAY: Duration = Duration::from_millis(250);
/// The maximum length of a response, in bytes: more than a part, or a page of the longest keys.
const RESPONSE_LEN_MAX: usize = 32 << 20;
/// The bytes that Signature Version 4 percent-encodes.
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'~');

/// How to reach the object storage. It holds secrets, so it has no `Debug`.
#[derive(Default, Clone)]
#[non_exhaustive]
pub struct Settings {
    /// The server's URL, without a path. `None` is Amazon S3.
    pub endpoint: Option<String>,
    /// The bucket's region, such as `eu-central-1`.
    pub region: String,
    /// The id of the access key.
    pub access_key_id: String,
    /// The secret of the access key.
    pub secret_access_key: String,
    /// The session token of temporary credentials.
    pub session_token: Option<String>,
    /// CA certificates (PEM) to trust instead of the public ones.
    pub ca: Option<Vec<u8>>,
    /// Whether a non-loopback endpoint may use plain HTTP.
    pub allows_http: bool,
}

/// Why an operation failed. The text contains no secret.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum Error {
    /// The settings cannot be used.
    #[error("{0}")]
    Settings(String),
    /// The server did not answer.
    #[error("the request to the S3 server failed: {0}")]
    Transport(OutboundError),
    /// The server answered with an error.
    #[error("the S3 server answered {status} {detail}")]
    Server {
        /// The HTTP status.
        status: u16,
        /// The error code and message.
        detail: String,
    },
    /// The response is not what the protocol requires.
    #[error("unexpected response from the S3 server: {0}")]
    Protocol(&'static str),
    /// A limit on the size of an object or a listing is exceeded.
    #[error("{0}")]
    TooLarge(&'static str),
    /// The local data cannot be read or written.
    #[error(transparent)]
    Io(#[from] std::io::Error),
}

impl Error {
    fn is_temporary(&self) -> bool {
        // S3 may report a failure in the body of a 200, after it has sent the status.
        matches!(self, Self::Transport(_) | Self::Server { status: 200 | 408 | 429 | 500 | 502..=504, .. })
    }
}

/// A request for an object, or for the bucket if `key` is empty.
#[derive(Default)]
pub(crate) struct Request<'a> {
    pub(crate) method: Method,
    pub(crate) key: &'a str,
    /// The parameters, sorted by name.
    pub(crate) query: &'a [(&'a str, &'a str)],
    pub(crate) range: Option<String>,
    pub(crate) body: Bytes,
}

pub(crate) struct Client {
    outbound: Outbound,
    signer: Signer,
    session_token: Option<String>,
    /// The scheme, host and port.
    origin: String,
    /// `/BUCKET`, or empty if the host name includes the bucket.
    root: String,
}

impl Client {
    pub(crate) fn new(bucket: &str, settings: Settings) -> Result<Self, Error> {
        let Settings { endpoint, region, access_key_id, secret_access_key, session_token, ca, allows_http } = settings;
        for (what, name) in [("bucket", bucket), ("region", &region)] {
            if name.is_empty() || !name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte)) {
                return Err(Error::Settings(format!("invalid {what} {name:?}: expected letters, digits and hyphens")));
            }
        }
        let (origin, root) = match endpoint {
            Some(endpoint) => (endpoint.trim_end_matches('/').to_owned(), format!("/{bucket}")),
            // Amazon's wildcard certificate does not match a bucket name with a dot.
            None if bucket.contains('.') => (format!("https://s3.{region}.amazonaws.com"), format!("/{bucket}")),
            None => (format!("https://{bucket}.s3.{region}.amazonaws.com"), String::new()),
        };
        let parse = if allows_http { Address::of_operator_allowing_http } else { Address::of_operator };
        parse(&origin).map_err(invalid_endpoint)?;
        if origin.matches('/').count() != 2 || origin.contains('?') {
            return Err(Error::Settings("invalid S3 endpoint: expected a URL without a path".to_owned()));
        }
        let outbound = ca.map_or_else(|| Some(Outbound::new()), |pem| Outbound::with_ca(&pem));
        let outbound = outbound.ok_or_else(|| Error::Settings("the S3 CA file has no certificate".to_owned()))?;
        let signer = Signer { access_key_id, secret_access_key, region };
        Ok(Self { outbound: outbound.with_timeout(TIMEOUT), signer, session_token, origin, root })
    }

    /// Sends a request, and returns its successful response.
    pub(crate) async fn send(&self, request: Request<'_>) -> Result<Answer, Error> {
        let mut attempts = 1;
        loop {
            match self.send_once(&request).await {
                Err(error) if error.is_temporary() && attempts < ATTEMPTS_MAX => {}
                result => return result,
            }
            tokio::time::sleep(RETRY_DELAY * (1 << (attempts - 1))).await;
            attempts += 1;
        }
    }

    async fn send_once(&self, request: &Request<'_>) -> Result<Answer, Error> {
        let encode = |text: &str| utf8_percent_encode(text, RESERVED).to_string();
        let path = format!("{}/{}", self.root, request.key.split('/').map(encode).collect::<Vec<_>>().join("/"));
        let query = request.query.iter().map(|(name, value)| format!("{name}={}", encode(value)));
        let query = query.collect::<Vec<_>>().join("&");
        let url = format!("{}{path}{}{query}", self.origin, if query.is_empty() { "" } else { "?" });
        // `new` has checked the scheme.
        let address = Address::of_operator_allowing_http(&url).map_err(invalid_endpoint)?;

        let mut signed = BTreeMap::from([("host", self.origin.rsplit('/').next().unwrap_or_default().to_owned())]);
        signed.extend(request.range.clone().map(|range| ("range", range)));
        signed.extend(self.session_token.clone().map(|token| ("x-amz-security-token", token)));
        self.signer.sign(request.method.as_str(), (&path, &query), &mut signed, &request.body, jiff::Timestamp::now());
        let mut headers = HeaderMap::new();
        for (name, value) in signed {
            let value = HeaderValue::try_from(value);
            let value = value.map_err(|_| Error::Settings("the S3 credentials have a control character".to_owned()))?;
            headers.insert(HeaderName::from_static(name), value);
        }
        if matches!(request.method, Method::PUT | Method::POST) {
            // S3 requires the length even of an empty body.
            headers.insert(http::header::CONTENT_LENGTH, request.body.len().into());
        }

        let (method, body) = (request.method.clone(), request.body.clone());
        let answer = self.outbound.send_with_limit(method, &address, headers, body, RESPONSE_LEN_MAX).await;
        let answer = answer.map_err(Error::Transport)?;
        let is_success = (200..300).contains(&answer.status);
        let detail = if is_success && request.method != Method::POST { None } else { error_detail(&answer.body) };
        if is_success && detail.is_none() {
            return Ok(answer);
        }
        let reason = http::StatusCode::from_u16(answer.status).ok().and_then(|status| status.canonical_reason());
        Err(Error::Server { status: answer.status, detail: detail.unwrap_or(reason.unwrap_or_default().to_owned()) })
    }
}

fn invalid_endpoint(error: BadAddress) -> Error {
    Error::Settings(format!("invalid S3 endpoint: {error}"))
}

/// The code and message of an error document. Its other elements may quote the session token.
fn error_detail(body: &[u8]) -> Option<String> {
    let document = parse_xml(body).ok().filter(|document| document.root_element().has_tag_name("Error"))?;
    Some(["Code", "Message"].iter().flat_map(|name| texts(&document, name)).collect::<Vec<_>>().join(": "))
}

pub(crate) fn parse_xml(body: &[u8]) -> Result<roxmltree::Document<'_>, Error> {
    // S3 sends whitespace to keep a slow request alive.
    let document = str::from_utf8(body).ok().and_then(|text| roxmltree::Document::parse(text.trim_start()).ok());
    document.ok_or(Error::Protocol("it is not XML"))
}

/// The texts of all elements with this name.
pub(crate) fn texts(document: &roxmltree::Document<'_>, name: &str) -> Vec<String> {
    let elements = document.descendants().filter(|node| node.has_tag_name(name));
    elements.map(|element| element.text().unwrap_or_default().to_owned()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn settings_determine_the_url_of_the_bucket() {
        let url = |bucket: &str, endpoint: Option<&str>, allows_http| {
            let (endpoint, region) = (endpoint.map(str::to_owned), "eu-west-1".to_owned());
            let client = Client::new(bucket, Settings { endpoint, region, allows_http, ..Settings::default() });
            client.map_or_else(|error| error.to_string(), |client| client.origin + &client.root)
        };
        assert_eq!(url("books", None, false), "https://books.s3.eu-west-1.amazonaws.com");
        assert_eq!(url("my.books", None, false), "https://s3.eu-west-1.amazonaws.com/my.books");
        assert_eq!(url("books", Some("http://s3.example:9000/"), true), "http://s3.example:9000/books");
        assert!(url("books", Some("http://s3.example:9000"), false).contains("does not begin with https://"));
        assert!(url("books", Some("https://s3.example/books"), false).contains("without a path"));
        assert!(url("books?", None, false).starts_with("invalid bucket"));
    }
}
