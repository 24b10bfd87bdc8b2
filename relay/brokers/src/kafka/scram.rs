//! The client's side of SCRAM (RFC 5802), which proves a password without sending it.
//!
//! The password is used as it is written, without SASLprep, as Kafka's own client does.

use crate::client::Failure;
use aws_lc_rs::{digest, hmac, pbkdf2, rand};
use base64::prelude::{BASE64_STANDARD as BASE64, Engine};
use std::num::NonZeroU32;
use std::ops::RangeInclusive;

/// What Kafka allows. With fewer, a false server could guess the password cheaply. More would hold up our thread.
const ITERATIONS: RangeInclusive<u32> = 4096..=16384;

pub(super) struct Scram {
    hashes: (hmac::Algorithm, pbkdf2::Algorithm),
    user: String,
    nonce: String,
}

impl Scram {
    pub(super) fn new(hashes: (hmac::Algorithm, pbkdf2::Algorithm), user: &str) -> Result<Self, Failure> {
        let mut nonce = [0; 24];
        rand::fill(&mut nonce).map_err(|_| Failure::Broken("this machine gives no random numbers".to_owned()))?;
        Ok(Self { hashes, user: user.replace('=', "=3D").replace(',', "=2C"), nonce: BASE64.encode(nonce) })
    }

    pub(super) fn greeting(&self) -> String {
        format!("n,,n={},r={}", self.user, self.nonce)
    }

    /// Our answer to the server's challenge, and what a server that knows the password says to that.
    pub(super) fn prove(&self, password: &str, challenge: &str) -> Result<(String, String), Failure> {
        let (nonce, salt, iterations) = self.read(challenge).ok_or_else(|| {
            Failure::Broken("the server's SCRAM challenge is malformed, or too weak or too hard".to_owned())
        })?;
        let (hmac, pbkdf2) = self.hashes;
        let sign = |key: &[u8], text: &str| hmac::sign(&hmac::Key::new(hmac, key), text.as_bytes());
        let mut salted = vec![0; hmac.digest_algorithm().output_len()];
        pbkdf2::derive(pbkdf2, iterations, &salt, password.as_bytes(), &mut salted);

        // "biws" is the greeting's "n,," in Base64: the login is not bound to the TLS connection.
        let answer = format!("c=biws,r={nonce}");
        let transcript = format!("n={},r={},{challenge},{answer}", self.user, self.nonce);
        let key = sign(&salted, "Client Key");
        let signature = sign(digest::digest(hmac.digest_algorithm(), key.as_ref()).as_ref(), &transcript);
        let proof: Vec<u8> = key.as_ref().iter().zip(signature.as_ref()).map(|(left, right)| left ^ right).collect();
        let theirs = sign(sign(&salted, "Server Key").as_ref(), &transcript);
        Ok((format!("{answer},p={}", BASE64.encode(proof)), format!("v={}", BASE64.encode(theirs))))
    }

    fn read<'a>(&self, challenge: &'a str) -> Option<(&'a str, Vec<u8>, NonZeroU32)> {
        let mut parts = challenge.split(',');
        let nonce = parts.next()?.strip_prefix("r=").filter(|nonce| nonce.starts_with(&self.nonce))?;
        let salt = BASE64.decode(parts.next()?.strip_prefix("s=")?).ok()?;
        let iterations = parts.next()?.strip_prefix("i=")?.parse().ok().filter(|count| ITERATIONS.contains(count))?;
        Some((nonce, salt, NonZeroU32::new(iterations)?))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_example_of_rfc_7677() {
        let hashes = (hmac::HMAC_SHA256, pbkdf2::PBKDF2_HMAC_SHA256);
        let scram = Scram { nonce: "rOprNGfwEbeRWgbNEkqO".to_owned(), ..Scram::new(hashes, "user").unwrap() };
        assert_eq!(scram.greeting(), "n,,n=user,r=rOprNGfwEbeRWgbNEkqO");
        let nonce = "rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
        let challenge = format!("r={nonce},s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096");
        let (proof, expected) = scram.prove("pencil", &challenge).unwrap();
        assert_eq!(proof, format!("c=biws,r={nonce},p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ="));
        assert_eq!(expected, "v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=");

        for (good, bad) in [("i=4096", "i=1"), ("i=4096", "i=4000000000"), ("r=rOpr", "r=other")] {
            assert!(scram.prove("pencil", &challenge.replace(good, bad)).is_err(), "{bad}");
        }
    }
}
