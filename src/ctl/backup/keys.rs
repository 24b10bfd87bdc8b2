//! Decrypts the files of a backup.

use super::files::read_from_start;
use anyhow::{Context, ensure};
use std::fs::File;
use std::io::{BufRead, Read};
use std::path::Path;
use vestibule_age::Identity;

/// The private keys from `--identity`.
pub(super) struct Keys(Vec<Identity>);

impl Keys {
    pub(super) fn read(identity_file: Option<&Path>) -> anyhow::Result<Self> {
        let Some(path) = identity_file else { return Ok(Self(Vec::new())) };
        let read = || anyhow::Ok(Identity::parse_file(&std::fs::read_to_string(path)?)?);
        Ok(Self(read().context("cannot read the file in --identity")?))
    }

    pub(super) fn decrypt(&self, file: &File) -> anyhow::Result<Box<dyn Read>> {
        let mut content = read_from_start(file)?;
        if !content.fill_buf()?.starts_with(vestibule_age::MAGIC.as_bytes()) {
            return Ok(Box::new(content));
        }
        ensure!(!self.0.is_empty(), "it is encrypted: pass the private key with --identity");
        Ok(Box::new(vestibule_age::decrypt(content, &self.0)?))
    }
}
