//! The state that travels from the site through the queue and back: `nonce hash.flag.return URL`.

use crate::url::ReturnUrl;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use sha2::{Digest, Sha256};

/// The page that a visitor asked for, and the browser that asked. It is not signed, so the gateway checks the URL
/// against the room's list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct State {
    url: ReturnUrl,
    nonce_hash: u128,
    /// Whether a callback has failed before.
    pub(crate) is_retry: bool,
}

impl State {
    pub(crate) fn new(url: ReturnUrl, nonce: &str, is_retry: bool) -> Self {
        Self { url, nonce_hash: hash(nonce), is_retry }
    }

    /// The page to return to.
    pub fn url(&self) -> &ReturnUrl {
        &self.url
    }

    pub(crate) fn has_nonce(&self, nonce: &str) -> bool {
        self.nonce_hash == hash(nonce)
    }

    /// The state as text that needs no escaping in a URL or cookie.
    pub fn encode(&self) -> String {
        let url = BASE64_URL_SAFE_NO_PAD.encode(self.url.to_string());
        // Version 0.4.0 reads 2 as 0. By the time of a retry, the visitor has been told.
        let flag = if self.is_retry { 1 } else { 2 * u8::from(self.url.is_shortened) };
        format!("{:032x}.{flag}.{url}", self.nonce_hash)
    }

    /// Parses the result of [`encode`](Self::encode).
    pub fn decode(text: &str) -> Option<Self> {
        let mut parts = text.splitn(3, '.');
        let nonce_hash = u128::from_str_radix(parts.next()?, 16).ok()?;
        let flag = parts.next()?;
        let url = String::from_utf8(BASE64_URL_SAFE_NO_PAD.decode(parts.next()?).ok()?).ok()?;
        let mut url = ReturnUrl::parse(&url)?;
        url.is_shortened |= flag == "2";
        Some(Self { url, nonce_hash, is_retry: flag == "1" })
    }
}

fn hash(nonce: &str) -> u128 {
    let mut bytes = [0; 16];
    bytes.copy_from_slice(&Sha256::digest(nonce)[..16]);
    u128::from_be_bytes(bytes)
}
