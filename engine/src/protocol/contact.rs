//! How to reach a buyer, and in which language.

use serde::{Deserialize, Serialize};

/// A two-letter lower-case ISO 639-1 language code.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct LanguageCode(pub [u8; 2]);

impl LanguageCode {
    /// The default language of an order.
    pub const USUAL: Self = Self(*b"en");

    /// Parses a language code.
    pub fn new(code: &str) -> Option<Self> {
        code.as_bytes().try_into().ok().map(Self).filter(|code| code.is_valid())
    }

    /// The code as a string.
    pub fn as_str(&self) -> &str {
        std::str::from_utf8(&self.0).unwrap_or_default()
    }

    pub(crate) fn is_valid(self) -> bool {
        self.0.iter().all(u8::is_ascii_lowercase)
    }
}

/// Contact details for notifying a queued buyer of their turn. At least one channel is set.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contact {
    /// The language.
    pub language: LanguageCode,
    /// An address of 3 to 254 bytes with an `@` inside, without white space and control characters.
    pub email: Option<String>,
    /// A telephone number, 1 to 20 bytes.
    pub phone: Option<String>,
    /// The device's push notification token, 1 to 500 bytes.
    pub push: Option<String>,
    /// The code of the link that restores the queue position on any device, at most 200 bytes. Empty if there is none.
    pub place_code: String,
}
