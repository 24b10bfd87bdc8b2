//! The size and checksum of a stored file, by which the shipper later recognises damage. It cannot decrypt what it has stored.

use super::store::Store;
use std::fmt;
use std::io::{self, Read, Write};
use vestibule_raft::data::backup::{CheckDepth, CheckError};

/// The size and CRC-32C of the bytes that were written to it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Checksum {
    len: u64,
    crc: u32,
}

impl Checksum {
    pub(super) fn of(mut content: impl Read) -> io::Result<Self> {
        let mut checksum = Self::default();
        io::copy(&mut content, &mut checksum)?;
        Ok(checksum)
    }

    pub(super) fn parse(text: &str) -> Option<Self> {
        let (len, crc) = text.split_once('_')?;
        Some(Self { len: len.parse().ok()?, crc: u32::from_str_radix(crc, 16).ok()? })
    }

    /// A reader of `content` that adds what it reads to this checksum.
    pub(super) fn tee(&mut self, content: impl Read) -> impl Read {
        Tee { content, checksum: self }
    }

    /// Whether the file, which a listing has given this size, is the one that was stored.
    pub(super) async fn matches(
        self,
        store: &Store,
        name: &str,
        listed_len: u64,
        depth: CheckDepth,
    ) -> Result<bool, CheckError> {
        if listed_len != self.len {
            return Ok(false);
        }
        if depth == CheckDepth::Listing {
            return Ok(true);
        }
        let mut found = Self::default();
        let exists = store.copy_if_present(name.as_ref(), &mut found).await.map_err(check_error)?;
        Ok(exists && found == self)
    }
}

impl fmt::Display for Checksum {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}_{:08x}", self.len, self.crc)
    }
}

impl Write for Checksum {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.len += bytes.len() as u64;
        self.crc = crc32c::crc32c_append(self.crc, bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

struct Tee<'a, R> {
    content: R,
    checksum: &'a mut Checksum,
}

impl<R: Read> Read for Tee<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let len = self.content.read(buffer)?;
        self.checksum.write_all(&buffer[..len])?;
        Ok(len)
    }
}

pub(super) fn check_error(error: anyhow::Error) -> CheckError {
    let is_forbidden = matches!(error.downcast_ref(), Some(vestibule_s3::Error::Server { status: 403, .. }));
    let is_denied = error.downcast_ref::<io::Error>().is_some_and(|it| it.kind() == io::ErrorKind::PermissionDenied);
    let message = format!("{error:#}");
    if is_forbidden || is_denied { CheckError::Refused(message) } else { CheckError::Failed(message) }
}
