//! Content negotiation (`Accept`, `Accept-Encoding`, `If-None-Match`) for shared bodies.

use super::problem::Problem;
use crate::common::blocking::BlockingPool;
use crate::common::shared_body::{SharedBody, TaggedBody};
use axum::body::Body;
use axum::response::Response;
use bytes::Bytes;
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header};
use vestibule_api::media::Media;

impl SharedBody {
    /// A response with this body, in the encoding that the request accepts.
    pub(crate) async fn respond(
        &self,
        headers: &HeaderMap,
        pool: &BlockingPool,
        media: Media,
        cache_control: &'static str,
    ) -> Result<Response, Problem> {
        let mut response = self.respond_as(headers, pool, media.name(), cache_control).await?;
        response.headers_mut().insert(header::VARY, HeaderValue::from_static(vary(media)));
        Ok(response)
    }

    /// Like [`respond`](Self::respond), for a body with a single media type.
    pub(crate) async fn respond_as(
        &self,
        headers: &HeaderMap,
        pool: &BlockingPool,
        content_type: &'static str,
        cache_control: &'static str,
    ) -> Result<Response, Problem> {
        Ok(self.response(self.gzip_for(accepts_gzip(headers), pool).await?, content_type, cache_control))
    }

    /// Like [`respond_as`](Self::respond_as), but returns `None` instead of waiting for compression.
    pub(crate) fn try_respond(
        &self,
        headers: &HeaderMap,
        content_type: &'static str,
        cache_control: &'static str,
    ) -> Option<Response> {
        Some(self.response(self.try_gzip(accepts_gzip(headers))?, content_type, cache_control))
    }

    fn response(&self, gzip: Option<Bytes>, content_type: &'static str, cache_control: &'static str) -> Response {
        let is_gzip = gzip.is_some();
        let mut response = Response::new(Body::from(gzip.unwrap_or_else(|| self.plain().clone())));
        let answered = response.headers_mut();
        let mut set = |name: HeaderName, value: &'static str| answered.insert(name, HeaderValue::from_static(value));
        set(header::CONTENT_TYPE, content_type);
        set(header::CACHE_CONTROL, cache_control);
        set(header::VARY, "Accept-Encoding");
        if is_gzip {
            set(header::CONTENT_ENCODING, "gzip");
        }
        response
    }
}

impl TaggedBody {
    /// Responds with an `ETag`, or with 304 if `If-None-Match` matches.
    pub(crate) async fn respond(
        &self,
        headers: &HeaderMap,
        pool: &BlockingPool,
        media: Media,
        cache_control: &'static str,
    ) -> Result<Response, Problem> {
        let mut response = self.body.respond(headers, pool, media, cache_control).await?;
        let is_gzip = response.headers().contains_key(header::CONTENT_ENCODING);
        // Each encoding needs its own ETag.
        let etag = format!("\"{}{}\"", self.tag, if is_gzip { "-gzip" } else { "" });
        if matches_etag(headers, &etag) {
            *response.status_mut() = StatusCode::NOT_MODIFIED;
            *response.body_mut() = Body::empty();
            response.headers_mut().remove(header::CONTENT_TYPE);
            response.headers_mut().remove(header::CONTENT_ENCODING);
        }
        response.headers_mut().insert(header::ETAG, HeaderValue::from_str(&etag).map_err(Problem::internal)?);
        Ok(response)
    }
}

const fn vary(media: Media) -> &'static str {
    if matches!(media, Media::Json) { "Accept-Encoding" } else { "Accept, Accept-Encoding" }
}

/// Selects the compact media type if the client lists it explicitly (not as `*/*`) and does not prefer plain JSON.
pub(crate) fn negotiate_media(headers: &HeaderMap, compact: Media) -> Media {
    let quality = |media: Media| weight(headers, &header::ACCEPT, media.name());
    match quality(compact) {
        Some(compact_quality) if compact_quality > 0.0 && compact_quality >= quality(Media::Json).unwrap_or(0.0) => {
            compact
        }
        _ => Media::FullJson,
    }
}

/// Whether `If-None-Match` names this tag, strong or weak.
fn matches_etag(headers: &HeaderMap, etag: &str) -> bool {
    let values = headers.get_all(header::IF_NONE_MATCH).iter().filter_map(|value| value.to_str().ok());
    values
        .flat_map(|value| value.split(','))
        .map(str::trim)
        .any(|tag| tag == "*" || tag.strip_prefix("W/").unwrap_or(tag) == etag)
}

/// Whether the client lists gzip explicitly. `*` does not count, because such clients have always received uncompressed
/// bodies.
pub(crate) fn accepts_gzip(headers: &HeaderMap) -> bool {
    weight(headers, &header::ACCEPT_ENCODING, "gzip").is_some_and(|weight| weight > 0.0)
}

/// The weight (`q`, RFC 9110, 12.4.2) that a header gives to `wanted`; `None` if it does not name it.
fn weight(headers: &HeaderMap, name: &HeaderName, wanted: &str) -> Option<f32> {
    let values = headers.get_all(name).iter().filter_map(|value| value.to_str().ok());
    values.flat_map(|value| value.split(',')).find_map(|item| {
        let mut parts = item.split(';').map(str::trim);
        if !parts.next()?.eq_ignore_ascii_case(wanted) {
            return None;
        }
        let weight = parts.find_map(|part| part.strip_prefix("q=").or_else(|| part.strip_prefix("Q=")));
        // A malformed weight counts as 0: the plain form is always right.
        Some(weight.map_or(1.0, |weight| weight.parse().unwrap_or(0.0)))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn asking(name: HeaderName, value: &str) -> HeaderMap {
        HeaderMap::from_iter([(name, HeaderValue::from_str(value).expect("a header"))])
    }

    #[test]
    fn gzip_must_be_requested_explicitly() {
        for (value, wanted) in [
            ("gzip", true),
            ("br, GZIP;q=0.5", true),
            ("deflate, gzip;q=0", false),
            ("gzip;q=nonsense", false),
            ("*", false),
            ("identity", false),
            ("", false),
        ] {
            assert_eq!(accepts_gzip(&asking(header::ACCEPT_ENCODING, value)), wanted, "{value:?}");
        }
        assert!(!accepts_gzip(&HeaderMap::new()));
    }

    #[test]
    fn compact_form_must_be_requested_explicitly() {
        let compact = Media::CompactSeats;
        let name = compact.name();
        for (value, wanted) in [
            (name.to_owned(), compact),
            (format!("application/json;q=0.5, {name}"), compact),
            (format!("application/json, {name};q=0.9"), Media::FullJson),
            (format!("{name};q=0"), Media::FullJson),
            ("*/*".to_owned(), Media::FullJson),
            ("application/*".to_owned(), Media::FullJson),
            (Media::CompactSeatMap.name().to_owned(), Media::FullJson),
        ] {
            assert_eq!(negotiate_media(&asking(header::ACCEPT, &value), compact), wanted, "{value:?}");
        }
    }
}
