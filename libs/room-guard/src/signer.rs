//! Signs and verifies text with a room's secrets.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use hmac::{Hmac, KeyInit, Mac};
use sha2::Sha256;

/// The length of a signature in bytes: HMAC-SHA-256, truncated to 128 bits.
const TAG_LEN: usize = 16;

/// A room's id and secrets.
#[derive(Clone, Copy)]
pub struct Signer<'a> {
    room: &'a str,
    secret: &'a str,
    previous_secret: Option<&'a str>,
}

impl<'a> Signer<'a> {
    /// Creates a signer that signs with `secret`, and also accepts signatures by `previous_secret`.
    pub fn new(room: &'a str, secret: &'a str, previous_secret: Option<&'a str>) -> Self {
        Self { room, secret, previous_secret }
    }

    /// The room's id.
    pub fn room(&self) -> &'a str {
        self.room
    }

    /// Returns `payload.signature`. The signature also covers the room, `purpose` and `context`, which the result does
    /// not contain.
    pub fn sign(&self, purpose: &str, payload: &str, context: &str) -> String {
        let tag = self.mac(self.secret, [purpose, context, payload]).finalize().into_bytes();
        format!("{payload}.{}", BASE64_URL_SAFE_NO_PAD.encode(&tag[..TAG_LEN]))
    }

    /// Returns the payload if [`sign`](Self::sign) produced `signed` for this purpose and context.
    pub fn verify<'t>(&self, purpose: &str, signed: &'t str, context: &str) -> Option<&'t str> {
        let (payload, encoded) = signed.rsplit_once('.')?;
        let mut buffer = [0; 2 * TAG_LEN];
        let len = BASE64_URL_SAFE_NO_PAD.decode_slice(encoded, &mut buffer).ok()?;
        let tag = buffer.get(..len).filter(|tag| tag.len() == TAG_LEN)?;
        let is_signed_by =
            |secret: &str| self.mac(secret, [purpose, context, payload]).verify_truncated_left(tag).is_ok();
        (is_signed_by(self.secret) || self.previous_secret.is_some_and(is_signed_by)).then_some(payload)
    }

    /// Each part follows a zero byte. No text that a Queue-it connector signs with the same secret starts with one.
    fn mac(&self, secret: &str, parts: [&str; 3]) -> Hmac<Sha256> {
        let mut mac = Hmac::<Sha256>::new_from_slice(secret.as_bytes()).expect("HMAC accepts keys of any length");
        for part in std::iter::once(self.room).chain(parts) {
            mac.update(&[0]);
            mac.update(part.as_bytes());
        }
        mac
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn signature_covers_every_input() {
        let signer = Signer::new("room", "secret", None);
        let signed = signer.sign("session", "a.b", "context");
        assert_eq!(signer.verify("session", &signed, "context"), Some("a.b"));
        assert_eq!(Signer::new("room", "newer", Some("secret")).verify("session", &signed, "context"), Some("a.b"));

        assert_eq!(signer.verify("code", &signed, "context"), None);
        assert_eq!(signer.verify("session", &signed, ""), None);
        assert_eq!(signer.verify("session", &signed.replacen('a', "c", 1), "context"), None);
        assert_eq!(Signer::new("other", "secret", None).verify("session", &signed, "context"), None);
        assert_eq!(Signer::new("room", "newer", None).verify("session", &signed, "context"), None);
    }

    #[test]
    fn shortened_or_extended_signatures_are_rejected() {
        let signer = Signer::new("room", "secret", None);
        let signed = signer.sign("session", "a", "");
        for len in 0..signed.len() {
            assert_eq!(signer.verify("session", &signed[..len], ""), None);
        }
        assert_eq!(signer.verify("session", &format!("{signed}{}", "A".repeat(100)), ""), None);
    }
}
