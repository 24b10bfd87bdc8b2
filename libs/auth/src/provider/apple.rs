//! Sign in with Apple, whose client secret is a JWT signed with the developer's key.

use super::{Failure, fail};
use aws_lc_rs::rand::SystemRandom;
use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair};
use base64::Engine;
use base64::prelude::{BASE64_STANDARD, BASE64_URL_SAFE_NO_PAD};
use serde_json::{Value, json};

pub(super) const ISSUER: &str = "https://appleid.apple.com";
/// Apple accepts up to six months, but a secret is used only for one request.
const SECRET_TTL_SECS: u64 = 300;

/// A key from Apple's developer account.
pub(super) struct SigningKey {
    team_id: String,
    key_id: String,
    pair: EcdsaKeyPair,
}

impl SigningKey {
    /// Parses the content of a `.p8` file.
    pub(super) fn new(team_id: String, key_id: String, pem: &str) -> Option<Self> {
        let body: String = pem.lines().map(str::trim).filter(|line| !line.starts_with("-----")).collect();
        let der = BASE64_STANDARD.decode(body).ok()?;
        Some(Self { team_id, key_id, pair: EcdsaKeyPair::from_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, &der).ok()? })
    }

    pub(super) fn client_secret(&self, client_id: &str, issuer: &str, now_secs: u64) -> Result<String, Failure> {
        let header = json!({"alg": "ES256", "kid": self.key_id});
        let expires = now_secs.saturating_add(SECRET_TTL_SECS);
        let claims = json!({"iss": self.team_id, "sub": client_id, "aud": issuer, "iat": now_secs, "exp": expires});
        let message = [header, claims].map(|part| BASE64_URL_SAFE_NO_PAD.encode(part.to_string())).join(".");
        let signature = self.pair.sign(&SystemRandom::new(), message.as_bytes());
        let signature = signature.map_err(|_| fail("cannot sign the client secret"))?;
        Ok(format!("{message}.{}", BASE64_URL_SAFE_NO_PAD.encode(signature.as_ref())))
    }
}

/// Reads the name from the `user` field of Apple's first callback. The ID token has none.
pub fn name_of_apple_user(user: &str) -> Option<String> {
    let user: Value = serde_json::from_str(user).ok()?;
    let parts: Vec<&str> = ["firstName", "lastName"].iter().filter_map(|part| user["name"][*part].as_str()).collect();
    Some(parts.join(" "))
}
