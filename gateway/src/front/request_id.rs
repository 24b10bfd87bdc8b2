//! The id by which a request is known in answers and logs.

use crate::desk::Desk;
use http::{HeaderMap, HeaderName, HeaderValue};
use vestibule_api::hex::hex;

pub(super) const REQUEST_ID: HeaderName = HeaderName::from_static("x-request-id");

/// The longest request id that is accepted from a client.
const REQUEST_ID_LEN_MAX: usize = 64;

/// The id that came with the request if it is valid, or else a fresh one.
pub(super) fn request_id(desk: &Desk, headers: &HeaderMap) -> HeaderValue {
    let fit = |value: &&HeaderValue| {
        let bytes = value.as_bytes();
        let plain = |byte: &u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'.' | b':');
        (1..=REQUEST_ID_LEN_MAX).contains(&bytes.len()) && bytes.iter().all(plain)
    };
    headers.get(&REQUEST_ID).filter(fit).cloned().unwrap_or_else(|| fresh_id(desk))
}

/// An id for a request that came without one.
pub(crate) fn fresh_id(desk: &Desk) -> HeaderValue {
    let id = hex(&desk.ids.draw().to_be_bytes());
    HeaderValue::from_str(&id).unwrap_or_else(|_| HeaderValue::from_static("none"))
}
