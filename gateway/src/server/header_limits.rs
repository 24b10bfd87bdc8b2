//! How much may stand in front of the body of a request.

use crate::http::problem::Problem;
use http::{Request, Version};
use vestibule_api::Code;

/// The most header lines of a request.
pub(super) const HEADERS_MAX: usize = 64;

/// The longest head of a request, in bytes.
pub(super) const HEAD_LEN_MAX: usize = 64 << 10;

/// The longest head that is read on an HTTP/2 connection. One longer than [`HEAD_LEN_MAX`] gets a problem from us; one
/// longer than this is refused by hyper, without a body.
pub(super) const HTTP2_HEAD_LEN_MAX: u32 = 256 << 10;

/// What each header adds to the length of its name and value, as HTTP/2 counts (RFC 9113, 6.5.2).
const HEADER_OVERHEAD: usize = 32;

/// 431: there is too much in front of the body.
pub(crate) fn head_too_large() -> Problem {
    let detail = format!(
        "the head of the request is too large: it may have {HEADERS_MAX} headers and {HEAD_LEN_MAX} bytes; a browser may have \
         collected too many cookies"
    );
    Problem::new(Code::HeadTooLarge, detail)
}

/// Whether the head of a request on an HTTP/2 connection is longer than one may be.
pub(crate) fn is_head_too_large<B>(request: &Request<B>) -> bool {
    let headers = request.headers().iter().map(|(name, value)| name.as_str().len() + value.len() + HEADER_OVERHEAD);
    request.version() == Version::HTTP_2 && headers.sum::<usize>() > HEAD_LEN_MAX
}
