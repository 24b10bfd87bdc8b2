//! A small client for S3-compatible object storage: upload, download, list and delete.
//!
//! Every request is signed together with the SHA-256 of its body, so the server rejects an upload that was damaged in
//! transit. Transfers run in parts of 16 MiB, and each request is retried after a temporary failure.
//!
//! `bucket` has the operations, `client` sends one request, and `signature` implements AWS Signature Version 4.

mod bucket;
mod client;
mod signature;

pub use bucket::{Bucket, PART_LEN};
pub use client::{Error, Settings};
