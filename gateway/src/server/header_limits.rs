//! Size limits for request headers.

use crate::http::problem::Problem;
use http::{Request, Version};
use vestibule_api::Code;

pub(super) const HEADERS_MAX: usize = 64;

/// The maximum size of a request head, in bytes.
pub(super) const HEAD_LEN_MAX: usize = 64 << 10;

/// The maximum head size that is read over HTTP/2. Heads above [`HEAD_LEN_MAX`] get a problem response; hyper rejects
/// heads above this limit without a body.
pub(super) const HTTP2_HEAD_LEN_MAX: u32 = 256 << 10;

/// The per-header overhead in HTTP/2's size calculation (RFC 9113, 6.5.2).
const HEADER_OVERHEAD: usize = 32;

/// 431 Request Header Fields Too Large.
pub(crate) fn head_too_large() -> Problem {
    let detail = format!(
        "the head of the request is too large: it may have {HEADERS_MAX} headers and {HEAD_LEN_MAX} bytes; a browser may have \
         collected too many cookies"
    );
    Problem::new(Code::HeadTooLarge, detail)
}

/// Whether an HTTP/2 request's head exceeds [`HEAD_LEN_MAX`].
pub(crate) fn is_head_too_large<B>(request: &Request<B>) -> bool {
    let headers = request.headers().iter().map(|(name, value)| name.as_str().len() + value.len() + HEADER_OVERHEAD);
    request.version() == Version::HTTP_2 && headers.sum::<usize>() > HEAD_LEN_MAX
}
