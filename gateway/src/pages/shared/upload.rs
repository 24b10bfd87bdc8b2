//! File uploads: parses `multipart/form-data` (RFC 7578). The caller has already read the body, with a size limit.

use bytes::Bytes;
use futures::stream;
use std::convert::Infallible;

const PARTS_MAX: usize = 100;
/// The longest boundary (RFC 2046).
const BOUNDARY_LEN_MAX: usize = 70;

/// A field, or a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Part {
    pub(crate) name: String,
    pub(crate) is_file: bool,
    pub(crate) bytes: Bytes,
}

/// The parts of a form; `None` if it is malformed.
pub(crate) async fn parse_multipart(content_type: &str, body: Bytes) -> Option<Vec<Part>> {
    let boundary = multer::parse_boundary(content_type)
        .ok()
        .filter(|boundary| (1..=BOUNDARY_LEN_MAX).contains(&boundary.len()))?;
    let mut form = multer::Multipart::new(stream::iter([Ok::<_, Infallible>(body)]), boundary);
    let mut parts = Vec::new();
    while let Some(field) = form.next_field().await.ok()? {
        if parts.len() == PARTS_MAX {
            return None;
        }
        // multer returns no file name if it cannot decode one, as with Latin-1. The part is still a file.
        let disposition = field.headers().get(http::header::CONTENT_DISPOSITION)?;
        let is_file = String::from_utf8_lossy(disposition.as_bytes()).contains("; filename=");
        let name = field.name()?.to_owned();
        parts.push(Part { name, is_file, bytes: field.bytes().await.ok()? });
    }
    Some(parts)
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures::FutureExt;

    fn read(body: &str) -> Option<Vec<(String, bool, String)>> {
        let parts = parse_multipart("multipart/form-data; boundary=x", Bytes::from(body.to_owned()))
            .now_or_never()
            .expect("the body is already in memory")?;
        let text = |part: Part| (part.name, part.is_file, String::from_utf8_lossy(&part.bytes).into_owned());
        Some(parts.into_iter().map(text).collect())
    }

    #[test]
    fn distinguishes_fields_from_files() {
        let field = "--x\r\nContent-Disposition: form-data; name=\"key\"\r\n\r\n1\r\n";
        let file = "--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.csv\"\r\nContent-Type: text/csv\r\n\r\na;b\r\n--y\r\n\r\n";
        let read = read(&format!("{field}{file}--x--\r\n")).unwrap();
        assert_eq!(read[0], ("key".to_owned(), false, "1".to_owned()));
        assert_eq!(read[1], ("file".to_owned(), true, "a;b\r\n--y\r\n".to_owned()));
    }

    #[test]
    fn detects_files_with_unusual_names() {
        for name in [&b"back\\"[..], b"pl\xe4n.csv", b""] {
            let head = b"--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"";
            let body = [&head[..], name, b"\"\r\n\r\na\r\n--x--"].concat();
            let parts =
                parse_multipart("multipart/form-data; boundary=x", body.into()).now_or_never().flatten().unwrap();
            assert!(parts[0].is_file, "{name:?}");
        }
    }

    #[test]
    fn rejects_malformed_multipart() {
        let empty = "--x\r\nContent-Disposition: form-data; name=\"a\"\r\n\r\n\r\n--x--";
        assert_eq!(read(empty).unwrap(), [("a".to_owned(), false, String::new())]);
        let headless = "--x\r\n\r\n1\r\n--x--";
        let nameless = "--x\r\nname\r\n\r\n1\r\n--x--";
        for body in ["", "--x", "--x\r\n", "--x\r\n\r\n", headless, nameless, &empty[..empty.len() - 2]] {
            assert_eq!(read(body), None, "{body:?}");
        }
        assert_eq!(read("--x--"), Some(Vec::new()));
        for kind in ["text/csv", "multipart/form-data", "multipart/form-data; boundary=", "text/plain; boundary=x"] {
            assert_eq!(parse_multipart(kind, Bytes::from_static(b"--x--")).now_or_never(), Some(None), "{kind}");
        }
    }
}
