//! Sends the requests of `object_store` through the outbound client, which knows the operator's proxy and CAs.

use crate::Error;
use http::header::{CONTENT_LENGTH, CONTENT_TYPE, ETAG, IF_NONE_MATCH};
use http::{HeaderValue, Method, StatusCode};
use http_body_util::BodyExt;
use object_store::ClientOptions;
use object_store::client::{
    HttpClient, HttpConnector, HttpError, HttpErrorKind, HttpRequest, HttpResponse, HttpService,
};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use vestibule_outbound::{Address, Outbound, OutboundError};

/// The timeout of one request. It allows a part to be sent at 56 KiB a second.
const TIMEOUT: Duration = Duration::from_secs(300);
/// The timeout of a request for a role's credentials.
const CREDENTIALS_TIMEOUT: Duration = Duration::from_secs(2);
/// The maximum length of a response, in bytes: more than a part, or a page of the longest keys.
const RESPONSE_LEN_MAX: usize = 32 << 20;

#[derive(Clone)]
pub(crate) struct Transport {
    pub(crate) outbound: Outbound,
    pub(crate) bucket_url: String,
    pub(crate) only_creates: bool,
    /// Whether a request to create the object has got no response, and so may have succeeded.
    pub(crate) is_response_lost: Arc<AtomicBool>,
}

impl std::fmt::Debug for Transport {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        out.write_str(&self.bucket_url)
    }
}

impl HttpConnector for Transport {
    fn connect(&self, _: &ClientOptions) -> object_store::Result<HttpClient> {
        Ok(HttpClient::new(self.clone()))
    }
}

#[async_trait::async_trait]
impl HttpService for Transport {
    async fn call(&self, request: HttpRequest) -> Result<HttpResponse, HttpError> {
        let is_for_bucket = request.uri().to_string().starts_with(&self.bucket_url);
        self.send(request, is_for_bucket).await.map_err(|error| {
            // The library retries the first kind.
            let kind = if error.is_temporary() { HttpErrorKind::Request } else { HttpErrorKind::Unknown };
            let of_role =
                format!("cannot get the role's credentials: {error}").replace("S3 server", "credential service");
            HttpError::new(kind, if is_for_bucket { error } else { Error::Settings(of_role) })
        })
    }
}

impl Transport {
    async fn send(&self, request: HttpRequest, is_for_bucket: bool) -> Result<HttpResponse, Error> {
        let (http::request::Parts { method, uri, mut headers, .. }, body) = request.into_parts();
        let mut url = uri.to_string();
        let mut body = body.collect().await.map_err(std::io::Error::other)?.to_bytes();
        // A web identity token can exceed the length of a URL, and does not belong into a proxy's log. STS also takes a form.
        if let Some(query) = uri.query().filter(|it| it.contains("WebIdentityToken=") && method == Method::POST) {
            url.truncate(url.len() - query.len() - 1);
            body = query.to_owned().into();
            headers.insert(CONTENT_TYPE, HeaderValue::from_static("application/x-www-form-urlencoded"));
        }
        // The settings have checked the bucket's scheme, and metadata services have no TLS.
        let address = Address::of_operator_allowing_http(&url).map_err(|error| Error::Settings(error.to_string()))?;
        let mut is_conditional = false;
        if matches!(method, Method::PUT | Method::POST) {
            // S3 requires the length even of an empty body.
            headers.insert(CONTENT_LENGTH, body.len().into());
            // The library has no condition for the request that completes a multipart upload.
            let creates_object = (method == Method::POST) == uri.query().is_some_and(|it| it.contains("uploadId="));
            is_conditional = self.only_creates && is_for_bucket && creates_object;
            if is_conditional {
                headers.insert(IF_NONE_MATCH, HeaderValue::from_static("*"));
            }
        }
        let outbound = self.outbound.clone().with_timeout(if is_for_bucket { TIMEOUT } else { CREDENTIALS_TIMEOUT });
        let answer = outbound.send_with_limit(method.clone(), &address, headers, body, RESPONSE_LEN_MAX).await;
        if is_conditional && is_lost(answer.as_ref().map(|it| it.status)) {
            self.is_response_lost.store(true, Ordering::Relaxed);
        }
        let answer = answer.map_err(Error::Transport)?;
        if is_conditional && answer.status == 412 && self.is_response_lost.load(Ordering::Relaxed) {
            return Ok(created_earlier());
        }
        let status = StatusCode::from_u16(answer.status).map_err(|_| Error::Protocol("its status is invalid"))?;
        let detail = if status.is_success() && method != Method::POST { None } else { error_detail(&answer.body) };
        if !status.is_success() || detail.is_some() {
            return Err(Error::Server {
                status: answer.status,
                detail: detail.unwrap_or(status.canonical_reason().unwrap_or_default().to_owned()),
            });
        }
        let mut response = HttpResponse::new(answer.body.into());
        *response.status_mut() = status;
        *response.headers_mut() = answer.headers;
        Ok(response)
    }
}

/// Whether a request was probably carried out, although its response did not arrive. A failure to connect does not count.
fn is_lost(status: Result<u16, &OutboundError>) -> bool {
    match status {
        Ok(status) => matches!(status, 502 | 504),
        // The error has only the text of its cause.
        Err(OutboundError::Unreachable(cause)) => cause.contains("closed") || cause.contains("reset"),
        Err(error) => matches!(error, OutboundError::TimedOut),
    }
}

/// Stands in for the lost response of the attempt that has created the object. A write-only key cannot look at it.
fn created_earlier() -> HttpResponse {
    let body = "<CompleteMultipartUploadResult><ETag>unknown</ETag></CompleteMultipartUploadResult>";
    let mut response = HttpResponse::new(body.to_owned().into());
    response.headers_mut().insert(ETAG, HeaderValue::from_static("unknown"));
    response
}

/// The code and message of an error document. Its other elements may quote the session token.
fn error_detail(body: &[u8]) -> Option<String> {
    // S3 sends whitespace to keep a slow request alive.
    let document = roxmltree::Document::parse(str::from_utf8(body).ok()?.trim_start()).ok()?;
    let error = document.descendants().find(|it| it.has_tag_name("Error"))?;
    let text = |name| error.children().find(|it| it.has_tag_name(name))?.text();
    Some(["Code", "Message"].into_iter().filter_map(text).collect::<Vec<_>>().join(": "))
}
