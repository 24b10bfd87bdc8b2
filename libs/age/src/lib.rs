//! File encryption in the [age format](https://c2sp.org/age), for X25519 keys. The `age` program reads these files, and
//! `age-keygen` creates the keys. Passphrases, SSH keys, plugins and ASCII armor are not supported.
//!
//! ```
//! use std::io::Read;
//! use vestibule_age::{Identity, decrypt, encrypt};
//!
//! let keys = Identity::parse_file("AGE-SECRET-KEY-1GFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPQ4EGAEX")?;
//! let mut encrypted = Vec::new();
//! encrypt(&b"hello"[..], &[keys[0].recipient()])?.read_to_end(&mut encrypted)?;
//! let mut text = String::new();
//! decrypt(&encrypted[..], &keys)?.read_to_string(&mut text)?;
//! assert_eq!(text, "hello");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! `keys` parses keys, `header` wraps the file key for each recipient, and `payload` encrypts the content in chunks.
//! All cryptographic primitives are aws-lc's.

mod error;
mod header;
mod keys;
mod payload;
mod primitives;
#[cfg(test)]
mod tests;

pub use error::Error;
pub use header::MAGIC;
pub use keys::{Identity, Recipient};
pub use payload::{decrypt, encrypt};
