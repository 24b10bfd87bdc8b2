//! Replaces `encryption` in a build without that feature, and refuses every key and every encrypted file.

use anyhow::bail;
use std::io::{BufRead, Read};

const UNSUPPORTED: &str =
    "this build cannot encrypt or decrypt backups: build it with `--features encryption`, or use a release package";

pub(super) enum Recipient {}

#[derive(Default)]
pub(super) struct Identities(());

impl Recipient {
    pub(super) fn parse(_: &str) -> anyhow::Result<Self> {
        bail!(UNSUPPORTED)
    }
}

impl Identities {
    pub(super) fn parse(_: &str) -> anyhow::Result<Self> {
        bail!(UNSUPPORTED)
    }

    pub(super) fn decrypt(&self, _: impl BufRead) -> anyhow::Result<Box<dyn Read>> {
        bail!(UNSUPPORTED)
    }
}

pub(super) fn encrypt<'r>(_: impl BufRead + 'r, _: &[Recipient]) -> anyhow::Result<Box<dyn Read + 'r>> {
    bail!(UNSUPPORTED)
}
