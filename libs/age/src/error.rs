//! The crate's error type.

/// Why a key cannot be used, or a file cannot be encrypted or decrypted. The text never contains a key.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// A public key is invalid, or none was given.
    #[error("expected a public key that begins with age1, as `age-keygen` prints it")]
    InvalidRecipient,
    /// The public key is of a kind that `age` knows and this crate does not.
    #[error("post-quantum, plugin and SSH keys are not supported: create an X25519 key with plain `age-keygen`")]
    UnsupportedRecipient,
    /// A file of private keys is invalid or empty.
    #[error("expected private keys that begin with AGE-SECRET-KEY-1, as `age-keygen` writes them")]
    InvalidIdentity,
    /// None of the private keys belongs to a recipient of the file.
    #[error("it is encrypted for another key")]
    NoMatchingKey,
    /// The header is malformed, or was modified.
    #[error("its encryption header is damaged")]
    InvalidHeader,
    /// The system has no source of randomness.
    #[error("cannot generate a random key")]
    NoRandomness,
    /// The input cannot be read.
    #[error(transparent)]
    Io(#[from] std::io::Error),
}
