//! `ETag` and `If-Match` (RFC 9110) for resources that have a version number.

use super::problem::Problem;
use super::responses::Reply;
use http::{HeaderMap, HeaderValue, header};

/// The version that `If-Match` requires of a resource whose version is `current`. `None` if any version is accepted.
///
/// Weak tags count as strong ones: compressing proxies turn `"3"` into `W/"3"`, which still names the same state. Of
/// several tags, the newest version that has existed is used, so that a retry requires the same version as the original
/// request.
pub(crate) fn expected_version(headers: &HeaderMap, current: u64) -> Result<Option<u64>, Problem> {
    let error = || Problem::malformed("If-Match is not a list of ETags").with("field", "If-Match");
    let mut lines = headers.get_all(header::IF_MATCH).iter().peekable();
    if lines.peek().is_none() {
        return Ok(None);
    }
    let mut tags = Vec::new();
    for line in lines {
        let line = line.to_str().map_err(|_| error())?.trim();
        if line == "*" {
            return Ok(None);
        }
        tags.extend(opaque_tags(line).ok_or_else(error)?);
    }
    if tags.is_empty() {
        return Err(error());
    }
    // There is no version 0, so a tag that we never issued matches nothing.
    let versions = || tags.iter().map(|tag| tag.parse().unwrap_or(0));
    Ok(versions().filter(|&version| version <= current).max().or_else(|| versions().min()))
}

/// The text between the quotes of each tag in a list.
fn opaque_tags(mut rest: &str) -> Option<Vec<&str>> {
    let mut tags = Vec::new();
    loop {
        rest = rest.trim_start_matches([' ', '\t', ',']);
        if rest.is_empty() {
            return Some(tags);
        }
        let (tag, after) = rest.strip_prefix("W/").unwrap_or(rest).strip_prefix('"')?.split_once('"')?;
        tags.push(tag);
        rest = after.trim_start_matches([' ', '\t']);
        if !rest.is_empty() && !rest.starts_with(',') {
            return None;
        }
    }
}

/// Sets the `ETag` of a resource with this version.
pub(crate) fn with_version<T>(mut response: Reply<T>, version: u64) -> Reply<T> {
    if let Ok(etag) = HeaderValue::from_str(&format!("\"{version}\"")) {
        response.headers_mut().insert(header::ETAG, etag);
    }
    response
}
