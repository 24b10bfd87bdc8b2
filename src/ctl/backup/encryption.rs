//! Encrypts and decrypts the files of a backup in the [age format](https://c2sp.org/age).

#![expect(deprecated, reason = "X25519 keys are what plain `age-keygen` creates, and what operators have configured")]

use age::stream::StreamWriter;
use age::{DecryptError, Decryptor, Encryptor, IdentityFile, x25519};
use anyhow::{Context, ensure};
use std::cell::RefCell;
use std::collections::VecDeque;
use std::io::{self, BufRead, Read, Write};
use std::rc::Rc;

/// The plaintext length of age's chunks, in bytes.
const CHUNK_LEN: usize = 64 << 10;

/// A public key, such as `age1zvky…`.
pub(super) struct Recipient(x25519::Recipient);

/// Private keys.
#[derive(Default)]
pub(super) struct Identities(Vec<Box<dyn age::Identity + Send + Sync>>);

impl Recipient {
    /// The error does not contain the text, which may be a private key.
    pub(super) fn parse(text: &str) -> anyhow::Result<Self> {
        text.parse().ok().map(Self).context(
            "expected a public key that begins with age1, as plain `age-keygen` prints it; post-quantum, plugin and SSH \
             keys are not supported",
        )
    }
}

impl Identities {
    /// Parses a file with one key on each line. Empty lines, `#` comments and spaces around a key are ignored.
    pub(super) fn parse(text: &str) -> anyhow::Result<Self> {
        const EXPECTED: &str = "expected private keys that begin with AGE-SECRET-KEY-1, as `age-keygen` writes them";
        let trimmed = text.lines().map(str::trim).collect::<Vec<_>>().join("\n");
        let identities = IdentityFile::from_buffer(trimmed.as_bytes()).context(EXPECTED)?.into_identities()?;
        ensure!(!identities.is_empty(), EXPECTED);
        Ok(Self(identities))
    }

    /// Returns a reader of an encrypted file's content, which fails where the file is damaged or truncated. A damaged
    /// header fails here, with [`io::ErrorKind::InvalidData`]. So does another key, which age cannot tell from damage.
    pub(super) fn decrypt(&self, file: impl BufRead + 'static) -> anyhow::Result<Box<dyn Read>> {
        ensure!(!self.0.is_empty(), "it is encrypted: pass the private key with --identity");
        let identities = self.0.iter().map(|identity| identity.as_ref() as _);
        let reason = match Decryptor::new_buffered(file).and_then(|decryptor| decryptor.decrypt(identities)) {
            Ok(content) => return Ok(Box::new(content)),
            Err(DecryptError::Io(error)) if error.kind() != io::ErrorKind::UnexpectedEof => return Err(error.into()),
            Err(DecryptError::NoMatchingKeys) => "it is encrypted for another key",
            Err(_) => "its encryption header is damaged",
        };
        Err(io::Error::new(io::ErrorKind::InvalidData, reason).into())
    }
}

/// Returns a reader of the encrypted form of `content`, which each of the `recipients` can decrypt.
pub(super) fn encrypt<'r>(content: impl BufRead + 'r, recipients: &[Recipient]) -> anyhow::Result<Box<dyn Read + 'r>> {
    let encryptor = Encryptor::with_recipients(recipients.iter().map(|recipient| &recipient.0 as _))?;
    let encrypted = SharedQueue::default();
    let writer = encryptor.wrap_output(encrypted.clone())?;
    Ok(Box::new(EncryptingReader { content, writer: Some(writer), encrypted }))
}

/// Turns age's writer into the reader that a store needs. It encrypts one chunk at a time, since a backup may not fit
/// into memory.
struct EncryptingReader<R> {
    content: R,
    /// `None` after the last chunk.
    writer: Option<StreamWriter<SharedQueue>>,
    encrypted: SharedQueue,
}

impl<R: BufRead> Read for EncryptingReader<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.encrypted.0.borrow().is_empty()
            && let Some(writer) = &mut self.writer
        {
            if io::copy(&mut self.content.by_ref().take(CHUNK_LEN as u64), writer)? == 0 {
                self.writer.take().map(StreamWriter::finish).transpose()?;
            }
        }
        self.encrypted.0.borrow_mut().read(buffer)
    }
}

/// Bytes that are written and not yet read. They are shared, because age's writer gives no access to its output.
#[derive(Clone, Default)]
struct SharedQueue(Rc<RefCell<VecDeque<u8>>>);

impl Write for SharedQueue {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.borrow_mut().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[cfg(test)]
mod tests;
