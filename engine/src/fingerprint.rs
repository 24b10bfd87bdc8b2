//! Truncated hashes, which are stored in place of secrets and addresses.

/// A SHA-256 hash truncated to 128 bits, stored in place of a secret. See [`fingerprint`].
pub type Fingerprint = u128;

/// Hashes the parts and their lengths with SHA-256, and returns the first 16 bytes. This fingerprint is stored in place
/// of secrets and addresses.
pub fn fingerprint(parts: &[&[u8]]) -> Fingerprint {
    use sha2::Digest;
    let mut hash = sha2::Sha256::new();
    for part in parts {
        hash.update((part.len() as u64).to_be_bytes());
        hash.update(part);
    }
    hash.finalize().iter().take(16).fold(0, |bits, &byte| bits << 8 | u128::from(byte))
}
