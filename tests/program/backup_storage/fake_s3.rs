//! An in-memory S3 server with the bucket `books`. It checks each body against its signed hash. It injects the faults that
//! the real server of `tests/deploy/test_s3.py` does not have.

use aws_lc_rs::digest::{SHA256, digest};
use axum::body::Bytes;
use axum::extract::{DefaultBodyLimit, Query, State};
use axum::http::{HeaderMap, Method, StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use data_encoding::HEXLOWER;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};

/// The number of keys on a page of a listing.
const PAGE_LEN: usize = 3;

#[derive(Default)]
pub(super) struct Storage {
    pub(super) objects: BTreeMap<String, Vec<u8>>,
    /// The parts of the unfinished upload.
    pub(super) parts: BTreeMap<u32, Bytes>,
    /// The next requests with this method fail with these statuses.
    pub(super) faults: Vec<(Method, u16)>,
    /// Whether the next small object is stored, but a proxy answers 504.
    pub(super) loses_response: bool,
    pub(super) refuses_part_checksums: bool,
}

pub(super) struct FakeS3 {
    pub(super) url: String,
    storage: Arc<Mutex<Storage>>,
}

impl FakeS3 {
    pub(super) async fn start() -> Self {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let storage = Arc::default();
        let url = format!("http://{}", listener.local_addr().expect("an address"));
        let router = axum::Router::new().fallback(handle).layer(DefaultBodyLimit::disable());
        tokio::spawn(axum::serve(listener, router.with_state(Arc::clone(&storage))).into_future());
        Self { url, storage }
    }

    pub(super) fn storage(&self) -> MutexGuard<'_, Storage> {
        self.storage.lock().expect("no request has panicked")
    }
}

async fn handle(
    State(storage): State<Arc<Mutex<Storage>>>,
    (method, uri, headers): (Method, Uri, HeaderMap),
    Query(query): Query<BTreeMap<String, String>>,
    body: Bytes,
) -> Response {
    assert_eq!(headers["x-amz-content-sha256"], HEXLOWER.encode(digest(&SHA256, &body).as_ref()));
    let storage = &mut *storage.lock().expect("no request has panicked");
    if let Some(at) = storage.faults.iter().position(|(failing, _)| *failing == method) {
        let status = StatusCode::from_u16(storage.faults.remove(at).1).expect("a status");
        return (status, "<Error><Code>RequestTimeout</Code><Message>a fault</Message></Error>").into_response();
    }
    let key = uri.path().strip_prefix("/books").expect("the bucket's path").trim_start_matches('/').to_owned();
    match (method, query.contains_key("uploadId")) {
        (Method::GET, _) if key.is_empty() => list(storage, &query).into_response(),
        (Method::GET | Method::HEAD, _) => match (storage.objects.get(&key), headers.get("range")) {
            (None, _) => StatusCode::NOT_FOUND.into_response(),
            (Some(object), None) => object.clone().into_response(),
            (Some(object), Some(range)) => {
                let range = range.to_str().expect("ASCII").trim_start_matches("bytes=");
                let ends: Vec<usize> = range.split('-').map(|end| end.parse().expect("a number")).collect();
                let first = ends[0];
                let last = ends[1].min(object.len() - 1);
                (
                    StatusCode::PARTIAL_CONTENT,
                    [("content-range", format!("bytes {first}-{last}/{}", object.len()))],
                    object[first..=last].to_vec(),
                )
                    .into_response()
            }
        },
        (Method::PUT, false) if headers.contains_key("if-none-match") && storage.objects.contains_key(&key) => {
            StatusCode::PRECONDITION_FAILED.into_response()
        }
        (Method::PUT, true) if storage.refuses_part_checksums && headers.contains_key("x-amz-checksum-sha256") => {
            StatusCode::NOT_IMPLEMENTED.into_response()
        }
        (Method::PUT, false) => {
            storage.objects.insert(key, body.into());
            if std::mem::take(&mut storage.loses_response) {
                return StatusCode::GATEWAY_TIMEOUT.into_response();
            }
            [("etag", "\"tag\"")].into_response()
        }
        (Method::DELETE, false) => {
            storage.objects.remove(&key);
            StatusCode::OK.into_response()
        }
        (Method::POST, false) => "<Result><UploadId>a+b/c</UploadId></Result>".into_response(),
        (Method::PUT, true) => {
            assert_eq!(query["uploadId"], "a+b/c");
            storage.parts.insert(query["partNumber"].parse().expect("a number"), body);
            [("etag", "\"tag\"")].into_response()
        }
        (Method::POST, true) => {
            assert_eq!(String::from_utf8_lossy(&body).matches("<Part>").count(), storage.parts.len());
            storage.objects.insert(key, Vec::from_iter(std::mem::take(&mut storage.parts).into_values()).concat());
            "<Result><ETag>tag</ETag></Result>".into_response()
        }
        (Method::DELETE, true) => {
            storage.parts.clear();
            StatusCode::OK.into_response()
        }
        other => panic!("unexpected request: {other:?}"),
    }
}

fn list(storage: &Storage, query: &BTreeMap<String, String>) -> String {
    let is_listed = |key: &&String| key.starts_with(&query["prefix"]) && Some(*key) > query.get("continuation-token");
    let page: Vec<&String> = storage.objects.keys().filter(is_listed).take(PAGE_LEN).collect();
    let keys = page.iter().map(|key| {
        format!("<Contents><Key>{key}</Key><Size>1</Size><LastModified>2027-01-01T00:00:00Z</LastModified></Contents>")
    });
    let next = page.get(PAGE_LEN - 1).map(|last| format!("<NextContinuationToken>{last}</NextContinuationToken>"));
    let content: String = keys.chain(next).collect();
    format!(r#"<ListBucketResult xmlns="http://s3.amazonaws.com/doc/2006-03-01/">{content}</ListBucketResult>"#)
}
