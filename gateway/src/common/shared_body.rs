//! Response bodies that are serialised and compressed once, then shared.
//!
//! Only public data is compressed. Compressing a secret together with attacker-controlled input leaks the secret
//! through the length (BREACH).

use super::blocking::BlockingPool;
use super::error::ServiceError;
use bytes::Bytes;
use flate2::Compression;
use flate2::write::GzEncoder;
use sha2::{Digest, Sha256};
use std::io::{self, Write};
use std::sync::{Arc, OnceLock};
use vestibule_api::hex::hex;

/// Shorter bodies are not compressed: it would save next to nothing.
const GZIP_LEN_MIN: usize = 512;
/// Longer bodies are compressed on the [`BlockingPool`]. Up to this length, compression takes under a quarter of a
/// millisecond.
const INLINE_GZIP_LEN_MAX: usize = 16 << 10;

/// A body for many responses. Clones share the bytes.
#[derive(Debug, Clone)]
pub(crate) struct SharedBody(Arc<Parts>);

#[derive(Debug)]
struct Parts {
    plain: Bytes,
    level: Compression,
    /// Made on first use; `None` if compression would not make it shorter.
    gzip: OnceLock<Option<Bytes>>,
}

impl SharedBody {
    pub(crate) fn new(plain: impl Into<Bytes>) -> Self {
        Self(Arc::new(Parts { plain: plain.into(), level: Compression::new(4), gzip: OnceLock::new() }))
    }

    /// A body that never changes is compressed only once, and so as well as possible.
    pub(crate) fn permanent(plain: Bytes) -> Self {
        Self(Arc::new(Parts { plain, level: Compression::best(), gzip: OnceLock::new() }))
    }

    pub(crate) fn plain(&self) -> &Bytes {
        &self.0.plain
    }

    fn gzip(&self) -> Option<Bytes> {
        self.0
            .gzip
            .get_or_init(|| gzip(&self.0.plain, self.0.level).ok().filter(|gzip| gzip.len() < self.0.plain.len()))
            .clone()
    }

    /// The compressed bytes, if the client accepts them and they are shorter.
    pub(crate) async fn gzip_for(&self, takes_gzip: bool, pool: &BlockingPool) -> Result<Option<Bytes>, ServiceError> {
        if let Some(gzip) = self.try_gzip(takes_gzip) {
            return Ok(gzip);
        }
        let body = self.clone();
        pool.run(move || body.gzip()).await
    }

    /// Like [`gzip_for`](Self::gzip_for), but returns `None` if the blocking pool would be needed.
    pub(crate) fn try_gzip(&self, takes_gzip: bool) -> Option<Option<Bytes>> {
        let len = self.0.plain.len();
        if len < GZIP_LEN_MIN || !takes_gzip {
            return Some(None);
        }
        (len <= INLINE_GZIP_LEN_MAX || self.0.gzip.get().is_some()).then(|| self.gzip())
    }
}

/// A long-lived shared body with an ETag, for conditional requests.
#[derive(Debug)]
pub(crate) struct TaggedBody {
    pub(crate) body: SharedBody,
    /// The content hash, in hex.
    pub(crate) tag: String,
}

impl TaggedBody {
    pub(crate) fn new(body: Vec<u8>) -> Self {
        let tag = hex(&Sha256::digest(&body)[..12]);
        Self { body: SharedBody::new(body), tag }
    }

    pub(crate) fn plain(&self) -> &Bytes {
        self.body.plain()
    }
}

fn gzip(plain: &[u8], level: Compression) -> io::Result<Bytes> {
    let mut encoder = GzEncoder::new(Vec::with_capacity(plain.len() / 8), level);
    encoder.write_all(plain)?;
    Ok(encoder.finish()?.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn incompressible_body_is_not_compressed() {
        let noise: Vec<u8> = (0..128_u8).flat_map(|n| Sha256::digest([n])).collect();
        assert_eq!(SharedBody::new(noise).gzip(), None);
        assert!(SharedBody::new("a".repeat(4_096)).gzip().is_some_and(|gzip| gzip.len() < 100));
    }
}
