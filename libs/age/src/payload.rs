//! The payload: a nonce, then the content in authenticated chunks. The last chunk is marked, so truncation is detected.

use crate::error::Error;
use crate::header;
use crate::keys::{Identity, Recipient};
use crate::primitives::{FileKey, TAG_LEN, cipher, derive};
use aws_lc_rs::aead::{Aad, LessSafeKey, Nonce};
use std::io::{self, BufRead, Cursor, Read};

/// The plaintext length of every chunk but the last, in bytes.
pub(crate) const CHUNK_LEN: usize = 64 << 10;

/// Returns a reader of the encrypted form of `input`, which each of the `recipients` can decrypt.
pub fn encrypt<R: BufRead>(input: R, recipients: &[Recipient]) -> Result<impl Read + use<R>, Error> {
    let file_key = random()?;
    let nonce = random()?;
    let start = [header::write(&file_key, recipients)?.as_bytes(), &nonce].concat();
    Ok(Cursor::new(start).chain(Chunks::new(Direction::Encrypt, input, &file_key, &nonce)))
}

/// Returns a reader of the content of an encrypted file. The reader returns only authenticated bytes, and fails where
/// the file is damaged or truncated.
pub fn decrypt<R: BufRead>(mut input: R, identities: &[Identity]) -> Result<impl Read + use<R>, Error> {
    let file_key = header::read(&mut input, identities)?;
    let mut nonce = [0; 16];
    input.read_exact(&mut nonce)?;
    Ok(Chunks::new(Direction::Decrypt, input, &file_key, &nonce))
}

fn random() -> Result<[u8; 16], Error> {
    let mut bytes = [0; 16];
    aws_lc_rs::rand::fill(&mut bytes).map_err(|_| Error::NoRandomness)?;
    Ok(bytes)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Direction {
    Encrypt,
    Decrypt,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    /// The index of the next chunk.
    At(u64),
    Finished,
    Failed,
}

struct Chunks<R> {
    direction: Direction,
    input: R,
    key: LessSafeKey,
    state: State,
    /// The processed chunk that is being read.
    output: Cursor<Vec<u8>>,
}

impl<R: BufRead> Chunks<R> {
    fn new(direction: Direction, input: R, file_key: &FileKey, nonce: &[u8; 16]) -> Self {
        let key = cipher(&derive(file_key, nonce, b"payload"));
        Self { direction, input, key, state: State::At(0), output: Cursor::default() }
    }

    /// Encrypts or decrypts the next chunk into `output`, and returns the next state.
    fn process(&mut self, index: u64) -> io::Result<State> {
        let len = if self.direction == Direction::Encrypt { CHUNK_LEN } else { CHUNK_LEN + TAG_LEN };
        let mut chunk = Vec::with_capacity(CHUNK_LEN + TAG_LEN);
        self.input.by_ref().take(len as u64).read_to_end(&mut chunk)?;
        let is_last = chunk.len() < len || self.input.fill_buf()?.is_empty();
        let mut nonce = [0; 12];
        nonce[3..11].copy_from_slice(&index.to_be_bytes());
        nonce[11] = is_last.into();
        let nonce = Nonce::assume_unique_for_key(nonce);
        if self.direction == Direction::Encrypt {
            self.key.seal_in_place_append_tag(nonce, Aad::empty(), &mut chunk).expect("a chunk is short enough");
        } else {
            let len = self.key.open_in_place(nonce, Aad::empty(), &mut chunk).ok().map(|content| content.len());
            // Only an empty file has an empty chunk.
            let len = len.filter(|&len| len > 0 || index == 0);
            chunk.truncate(
                len.ok_or_else(|| io::Error::other(format!("encrypted chunk {index} is damaged or cut short")))?,
            );
        }
        self.output = Cursor::new(chunk);
        Ok(if is_last { State::Finished } else { State::At(index + 1) })
    }
}

impl<R: BufRead> Read for Chunks<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.output.fill_buf()?.is_empty() {
            match self.state {
                State::At(index) => {
                    // An error has consumed input, so reading cannot resume after it.
                    self.state = State::Failed;
                    self.state = self.process(index)?;
                }
                State::Finished => {}
                State::Failed => return Err(io::Error::other("an earlier read failed")),
            }
        }
        self.output.read(buffer)
    }
}
