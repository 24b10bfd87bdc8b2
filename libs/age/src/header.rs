//! The text header, which holds the file key once for each recipient.
//!
//! ```text
//! age-encryption.org/v1
//! -> X25519 EPHEMERAL-PUBLIC-KEY     ┐ a stanza, once for each recipient
//! ENCRYPTED-FILE-KEY                 ┘
//! --- MAC
//! ```

use crate::error::Error;
use crate::keys::{Identity, Recipient};
use crate::primitives::{FileKey, cipher, derive};
use aws_lc_rs::aead::{Aad, LessSafeKey, Nonce};
use aws_lc_rs::hmac;
use base64::Engine;
use base64::prelude::BASE64_STANDARD_NO_PAD as BASE64;
use std::io::{BufRead, Read};

/// The first line of every encrypted file.
pub const MAGIC: &str = "age-encryption.org/v1\n";
/// The maximum length of a header, in bytes: enough for thousands of recipients.
const LEN_MAX: usize = 1 << 20;
/// The length of each line of a stanza's body, except the last, which is shorter.
const COLUMNS: usize = 64;

/// The file key, encrypted for one recipient.
struct Stanza {
    ephemeral: [u8; 32],
    body: [u8; 32],
}

impl Stanza {
    fn open(&self, identity: &Identity) -> Option<FileKey> {
        let key = wrapping_key(&identity.agree(&self.ephemeral)?, &self.ephemeral, identity.recipient());
        let mut body = self.body;
        (&*key.open_in_place(zero_nonce(), Aad::empty(), &mut body).ok()?).try_into().ok()
    }
}

pub(crate) fn write(file_key: &FileKey, recipients: &[Recipient]) -> Result<String, Error> {
    if recipients.is_empty() {
        return Err(Error::InvalidRecipient);
    }
    let mut text = MAGIC.to_owned();
    for &recipient in recipients {
        let ephemeral = Identity::generate()?;
        let public = ephemeral.recipient().0;
        let secret = ephemeral.agree(&recipient.0).ok_or(Error::InvalidRecipient)?;
        let mut body = file_key.to_vec();
        wrapping_key(&secret, &public, recipient)
            .seal_in_place_append_tag(zero_nonce(), Aad::empty(), &mut body)
            .expect("a file key is short enough to encrypt");
        text += &format!("-> X25519 {}\n{}\n", BASE64.encode(public), BASE64.encode(body));
    }
    text += "---";
    let mac = hmac::sign(&mac_key(file_key), text.as_bytes());
    Ok(format!("{text} {}\n", BASE64.encode(mac)))
}

/// Reads and authenticates the header, and returns the file key.
pub(crate) fn read(input: &mut impl BufRead, identities: &[Identity]) -> Result<FileKey, Error> {
    let mut text = String::new();
    let mut stanzas = Vec::new();
    if read_line(input, &mut text)? != MAGIC.trim_end() {
        return Err(Error::InvalidHeader);
    }
    let (mac, authenticated_len) = loop {
        let start = text.len();
        let line = read_line(input, &mut text)?;
        if let Some(mac) = line.strip_prefix("--- ") {
            break (decode::<32>(mac)?, start + "---".len());
        }
        let mut body = String::new();
        loop {
            let part = read_line(input, &mut text)?;
            body += &part;
            match part.len() {
                COLUMNS => {}
                ..COLUMNS => break,
                _ => return Err(Error::InvalidHeader),
            }
        }
        match line.split(' ').collect::<Vec<_>>()[..] {
            ["->", "X25519", ephemeral] => stanzas.push(Stanza { ephemeral: decode(ephemeral)?, body: decode(&body)? }),
            ["->", "X25519", ..] => return Err(Error::InvalidHeader),
            // A stanza for another type of key.
            ["->", ref words @ ..] if !words.is_empty() && !words.contains(&"") && BASE64.decode(&body).is_ok() => {}
            _ => return Err(Error::InvalidHeader),
        }
    };
    // The specification demands an abort if a shared secret is zero, which depends only on the stanza.
    if identities.first().is_some_and(|identity| stanzas.iter().any(|it| identity.agree(&it.ephemeral).is_none())) {
        return Err(Error::InvalidHeader);
    }
    let file_key = identities.iter().find_map(|identity| stanzas.iter().find_map(|stanza| stanza.open(identity)));
    let file_key = file_key.ok_or(Error::NoMatchingKey)?;
    hmac::verify(&mac_key(&file_key), &text.as_bytes()[..authenticated_len], &mac).map_err(|_| Error::InvalidHeader)?;
    Ok(file_key)
}

/// Appends the next line to `text`, and returns it without its line break.
fn read_line(input: &mut impl BufRead, text: &mut String) -> Result<String, Error> {
    let mut line = Vec::new();
    input.take((LEN_MAX - text.len()) as u64).read_until(b'\n', &mut line)?;
    if line.pop() != Some(b'\n') || !line.iter().all(|byte| (b' '..=b'~').contains(byte)) {
        return Err(Error::InvalidHeader);
    }
    let line = String::from_utf8_lossy(&line).into_owned();
    text.extend([line.as_str(), "\n"]);
    Ok(line)
}

fn decode<const LEN: usize>(text: &str) -> Result<[u8; LEN], Error> {
    BASE64.decode(text).ok().and_then(|bytes| bytes.try_into().ok()).ok_or(Error::InvalidHeader)
}

fn wrapping_key(secret: &[u8], ephemeral: &[u8; 32], recipient: Recipient) -> LessSafeKey {
    cipher(&derive(secret, &[*ephemeral, recipient.0].concat(), b"age-encryption.org/v1/X25519"))
}

/// A wrapping key is used only once, so its nonce is constant.
fn zero_nonce() -> Nonce {
    Nonce::assume_unique_for_key([0; 12])
}

fn mac_key(file_key: &FileKey) -> hmac::Key {
    hmac::Key::new(hmac::HMAC_SHA256, &derive(file_key, &[], b"header"))
}
