//! `Cache-Control` values. Every response says either `public` or `private`.
//!
//! By default, Fastly ignores `no-store` and `no-cache`, and keeps a response without a lifetime for an hour.

use http::{HeaderMap, HeaderValue, header};

/// For a response that no cache may store.
pub(crate) const PRIVATE: &str = "private, no-store";
/// For a response that only the browser may store, and must revalidate.
pub(crate) const PRIVATE_REVALIDATED: &str = "private, no-cache";
/// For a response that is the same for everybody, and that every cache must revalidate.
pub(crate) const PUBLIC_REVALIDATED: &str = "public, no-cache, max-age=0";

/// Makes a response private, unless its handler has set a policy.
pub(crate) fn default_to_private(headers: &mut HeaderMap) {
    headers.entry(header::CACHE_CONTROL).or_insert(HeaderValue::from_static(PRIVATE));
}
