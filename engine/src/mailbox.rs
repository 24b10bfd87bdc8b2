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

/// Like [`mailbox`], but Gmail's spellings of one address are equal: Gmail ignores dots, and has two domains. Accounts are
/// stored under their mailbox, so this is a separate key.
pub(crate) fn inbox(email: &str) -> Mailbox {
    match email.rsplit_once('@') {
        Some((name, domain)) if ["gmail.com", "googlemail.com"].iter().any(|it| domain.eq_ignore_ascii_case(it)) => {
            mailbox(&format!("{}@gmail.com", name.replace('.', "")))
        }
        _ => mailbox(email),
    }
}

#[cfg(test)]
mod tests {
    use super::{inbox, mailbox};

    #[test]
    fn inbox_ignores_dots_only_at_gmail() {
        for spelling in ["annb@gmail.com", "Ann.B+tour@GMail.com", "a.n.n.b@googlemail.com"] {
            assert_eq!(inbox(spelling), mailbox("annb@gmail.com"));
        }
        for other in ["ann.b@b.example", "ann.b@gmail.com.example", "ann.b@mygmail.com"] {
            assert_eq!(inbox(other), mailbox(other));
        }
        assert_ne!(mailbox("ann.b@gmail.com"), mailbox("annb@gmail.com"), "the key of accounts is unchanged");
    }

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
