//! [`CardFingerprint`], by which a provider recognises a card or a bank account.

use std::fmt;

/// Longer than any provider's fingerprint, and than an email address.
const LEN_MAX: usize = 256;

/// A value that is the same in all payments with one card or bank account. It can be an IBAN, so `Debug` hides it, and
/// only a keyed hash may be stored.
#[derive(Clone, PartialEq, Eq)]
pub struct CardFingerprint(String);

impl CardFingerprint {
    /// `None` if the text is blank, too long or partly masked. Strangers would share a masked number.
    pub fn new(text: &str) -> Option<Self> {
        let text = text.trim();
        let is_usable = (1..=LEN_MAX).contains(&text.len()) && !text.contains('*');
        is_usable.then(|| Self(text.to_owned()))
    }

    /// The value, for hashing.
    pub fn expose(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for CardFingerprint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("CardFingerprint(..)")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn debug_output_hides_the_value() {
        assert_eq!(format!("{:?}", CardFingerprint::new("NL91ABNA0417164300")), "Some(CardFingerprint(..))");
    }

    #[test]
    fn blank_long_and_masked_values_are_no_fingerprints() {
        for text in ["", " ", "NL91ABNA******4300", &"7".repeat(LEN_MAX + 1)] {
            assert_eq!(CardFingerprint::new(text), None, "{text}");
        }
    }
}
