//! Key derivation and authenticated encryption, as age uses them.

use aws_lc_rs::aead::{CHACHA20_POLY1305, LessSafeKey, UnboundKey};
use aws_lc_rs::hkdf::{HKDF_SHA256, Salt};

/// The length of a Poly1305 tag, in bytes.
pub(crate) const TAG_LEN: usize = 16;

/// The random key of one file, from which its other keys are derived.
pub(crate) type FileKey = [u8; 16];

/// HKDF-SHA-256.
pub(crate) fn derive(secret: &[u8], salt: &[u8], label: &[u8]) -> [u8; 32] {
    let mut key = [0; 32];
    let extracted = Salt::new(HKDF_SHA256, salt).extract(secret);
    extracted.expand(&[label], HKDF_SHA256).and_then(|it| it.fill(&mut key)).expect("SHA-256 yields 32 bytes");
    key
}

/// ChaCha20-Poly1305.
pub(crate) fn cipher(key: &[u8; 32]) -> LessSafeKey {
    LessSafeKey::new(UnboundKey::new(&CHACHA20_POLY1305, key).expect("a ChaCha20 key has 32 bytes"))
}
