//! Decrypts the files of a backup.

use super::encryption::Identities;
use super::files::read_from_start;
use anyhow::Context;
use std::fs::File;
use std::io::{BufRead, Read};
use std::path::Path;

/// The first line of every encrypted file.
const AGE_MAGIC: &[u8] = b"age-encryption.org/v1\n";

/// The private keys from `--identity`.
pub(super) struct Keys(Identities);

impl Keys {
    pub(super) fn read(identity_file: Option<&Path>) -> anyhow::Result<Self> {
        let Some(path) = identity_file else { return Ok(Self(Identities::default())) };
        let read = || Identities::parse(&vestibule_text::decode(&std::fs::read(path)?).text);
        Ok(Self(read().context("cannot read the file in --identity")?))
    }

    pub(super) fn decrypt(&self, file: &File) -> anyhow::Result<Box<dyn Read>> {
        let mut content = read_from_start(file)?;
        if content.fill_buf()?.starts_with(AGE_MAGIC) { self.0.decrypt(content) } else { Ok(Box::new(content)) }
    }
}
