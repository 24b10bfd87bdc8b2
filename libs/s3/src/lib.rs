//! S3-compatible object storage for backups: a thin layer over `object_store`.
//!
//! Every request is signed together with the SHA-256 of its body, so the server rejects an upload that was damaged in
//! transit. Transfers run in parts of 16 MiB, and each request is retried after a temporary failure.
//!
//! `bucket` has the operations, `settings` configures the library, and `transport` sends its requests.

mod bucket;
mod error;
mod settings;
mod transport;

pub use bucket::{Bucket, PART_LEN};
pub use error::Error;
pub use settings::Settings;
