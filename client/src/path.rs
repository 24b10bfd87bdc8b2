//! Builds paths from ids and other text.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

/// All characters except those that RFC 3986 calls unreserved.
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');

/// Percent-encodes a string for use as a path segment or query value.
pub(crate) fn segment(text: &str) -> String {
    // Prevent path traversal: `..` would refer to the parent path.
    if text.bytes().all(|byte| byte == b'.') {
        return text.replace('.', "%2E");
    }
    utf8_percent_encode(text, RESERVED).to_string()
}

/// `segments!["showtimes", id, "seats"]` is `/showtimes/showtime_1/seats`.
macro_rules! segments {
    ($($part:expr),+) => {{
        let mut path = String::new();
        $(
            path.push('/');
            path.push_str(&$crate::path::segment(&$part.to_string()));
        )+
        path
    }};
}

pub(crate) use segments;
