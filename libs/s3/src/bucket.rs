//! The operations on a bucket.

use crate::client::{Client, Error, Request, Settings, parse_xml, texts};
use bytes::Bytes;
use http::Method;
use http::header::{CONTENT_LENGTH, ETAG};
use std::io::{Read, Write};

/// The size of the parts in which objects are transferred, in bytes.
pub const PART_LEN: usize = 16 << 20;
/// S3's limit on the parts of one object.
const PARTS_MAX: u32 = 10_000;
/// The maximum number of pages of a listing. A page has up to 1,000 keys.
const PAGES_MAX: u32 = 1_000;

/// A bucket. Its methods block while they use the caller's reader or writer, so they suit commands, not servers.
pub struct Bucket(Client);

impl Bucket {
    /// Checks the settings, and connects to nothing yet.
    pub fn new(name: &str, settings: Settings) -> Result<Self, Error> {
        Client::new(name, settings).map(Self)
    }

    /// Stores an object, replacing any with this key. The object appears only once it is complete.
    pub async fn put(&self, key: &str, mut content: impl Read) -> Result<(), Error> {
        let first = read_part(&mut content)?;
        if first.len() < PART_LEN {
            return self
                .0
                .send(Request { method: Method::PUT, key, body: first, ..Request::default() })
                .await
                .map(drop);
        }
        let begin = Request { method: Method::POST, key, query: &[("uploads", "")], ..Request::default() };
        let upload = texts(&parse_xml(&self.0.send(begin).await?.body)?, "UploadId").pop();
        let upload = upload.ok_or(Error::Protocol("it has no upload id"))?;
        let result = self.upload_parts(key, &upload, first, content).await;
        if result.is_err() {
            // The parts of an unfinished upload are invisible, but take space. The first error is the one to report.
            let query = &[("uploadId", upload.as_str())];
            let _ = self.0.send(Request { method: Method::DELETE, key, query, ..Request::default() }).await;
        }
        result
    }

    async fn upload_parts(&self, key: &str, upload: &str, mut part: Bytes, mut rest: impl Read) -> Result<(), Error> {
        let mut parts = String::new();
        for number in 1..=PARTS_MAX {
            let query = &[("partNumber", &*number.to_string()), ("uploadId", upload)];
            let answer = self.0.send(Request { method: Method::PUT, key, query, body: part, range: None }).await?;
            let tag = answer.headers.get(ETAG).and_then(|tag| tag.to_str().ok());
            let tag = tag.ok_or(Error::Protocol("it has no ETag"))?.replace('&', "&amp;").replace('<', "&lt;");
            parts += &format!("<Part><PartNumber>{number}</PartNumber><ETag>{tag}</ETag></Part>");
            part = read_part(&mut rest)?;
            if part.is_empty() {
                let body = format!("<CompleteMultipartUpload>{parts}</CompleteMultipartUpload>").into();
                let complete = Request { method: Method::POST, key, query: &[("uploadId", upload)], body, range: None };
                return parse_xml(&self.0.send(complete).await?.body).map(drop);
            }
        }
        Err(Error::TooLarge("the object is larger than 156 GiB"))
    }

    /// Writes an object to `output`.
    pub async fn get(&self, key: &str, mut output: impl Write) -> Result<(), Error> {
        let len = self.len(key).await?;
        for start in (0..len).step_by(PART_LEN) {
            let end = len.min(start + PART_LEN as u64);
            let range = Some(format!("bytes={start}-{}", end - 1));
            let part = self.0.send(Request { key, range, ..Request::default() }).await?.body;
            if part.len() as u64 != end - start {
                return Err(Error::Protocol("it does not have the requested length"));
            }
            output.write_all(&part)?;
        }
        Ok(())
    }

    /// Whether an object exists.
    pub async fn contains(&self, key: &str) -> Result<bool, Error> {
        match self.len(key).await {
            Err(Error::Server { status: 404, .. }) => Ok(false),
            other => other.map(|_| true),
        }
    }

    async fn len(&self, key: &str) -> Result<u64, Error> {
        let answer = self.0.send(Request { method: Method::HEAD, key, ..Request::default() }).await?;
        let len = answer.headers.get(CONTENT_LENGTH).and_then(|len| len.to_str().ok()?.parse().ok());
        len.ok_or(Error::Protocol("it has no Content-Length"))
    }

    /// The keys that begin with `prefix` and have no further slash, without the prefix.
    pub async fn list(&self, prefix: &str) -> Result<Vec<String>, Error> {
        let (mut names, mut next) = (Vec::new(), None::<String>);
        for _ in 0..PAGES_MAX {
            let mut query = Vec::from_iter(next.as_deref().map(|token| ("continuation-token", token)));
            query.extend([("delimiter", "/"), ("list-type", "2"), ("prefix", prefix)]);
            let answer = self.0.send(Request { query: &query, ..Request::default() }).await?;
            let page = parse_xml(&answer.body)?;
            if !page.root_element().has_tag_name("ListBucketResult") {
                return Err(Error::Protocol("it is not a listing"));
            }
            names.extend(texts(&page, "Key").iter().filter_map(|key| key.strip_prefix(prefix)).map(str::to_owned));
            next = texts(&page, "NextContinuationToken").pop().filter(|token| !token.is_empty());
            if next.is_none() {
                return Ok(names);
            }
        }
        Err(Error::TooLarge("the listing has more than 1,000 pages"))
    }

    /// Deletes an object, if it exists.
    pub async fn delete(&self, key: &str) -> Result<(), Error> {
        match self.0.send(Request { method: Method::DELETE, key, ..Request::default() }).await {
            Err(Error::Server { status: 404, .. }) => Ok(()),
            other => other.map(drop),
        }
    }
}

fn read_part(content: &mut impl Read) -> std::io::Result<Bytes> {
    let mut part = Vec::new();
    content.take(PART_LEN as u64).read_to_end(&mut part)?;
    Ok(part.into())
}
