//! Email address normalisation, shared by accounts and the per-address seat limit.

use sha2::{Digest, Sha256};

/// The hash of a normalised email address.
pub(crate) type Mailbox = [u8; 16];

/// Normalises and hashes an email address. Only ASCII case is folded: Unicode tables differ between versions, and all
/// replicas must agree.
pub(crate) fn mailbox(email: &str) -> Mailbox {
    let (name, domain) = email.rsplit_once('@').unwrap_or((email, ""));
    // Strip the subaddress: `ann+theatre@…` is delivered to `ann@…`.
    let name = name.split_once('+').map_or(name, |(name, _)| if name.is_empty() { email } else { name });
    let hash: [u8; 32] = Sha256::digest(format!("{name}@{domain}").to_ascii_lowercase()).into();
    *hash.first_chunk().expect("16 is less than 32")
}

#[cfg(test)]
mod tests {
    use super::mailbox;

    #[test]
    fn mailbox_ignores_ascii_case_and_subaddress() {
        let same = |one: &str, other: &str| mailbox(one) == mailbox(other);
        assert!(same("ann@b.example", "Ann+theatre@B.Example"));
        assert!(same("ann+a+b@b.example", "ann@b.example"));
        assert!(!same("ann@b.example", "anna@b.example") && !same("ann@b.example", "ann@c.example"));
        // Stripping the tag would leave an empty local part.
        assert!(!same("+ann@b.example", "+bob@b.example"));
        // Letters outside ASCII are compared as they are.
        assert!(!same("é@b.example", "É@b.example"));
        assert!(same("a@b@c.example", "A@b@c.example") && !same("a@b@c.example", "a@c.example"));
    }
}
