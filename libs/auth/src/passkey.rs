//! Passkey verification, following sections 7.1 and 7.2 of WebAuthn. Attestation is not requested, and user
//! verification is required.
//!
//! Existing WebAuthn libraries need OpenSSL or the `rsa` crate, which `deny.toml` bans.

use aws_lc_rs::signature::{self, RsaPublicKeyComponents, UnparsedPublicKey};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use ciborium::Value;
use serde::Deserialize;
use sha2::{Digest, Sha256};

/// The maximum size of any field of an authenticator response, in bytes.
const LEN_MAX: usize = 16 << 10;
/// The user-present and user-verified flags.
const VERIFIED: u8 = 0b101;
const BACKUP_ELIGIBLE: u8 = 0x08;
const BACKED_UP: u8 = 0x10;
/// The maximum length of a credential id, in bytes (WebAuthn Level 3, 7.1).
const ID_LEN_MAX: usize = 1_023;

/// The expected origin and challenge of a WebAuthn ceremony.
#[derive(Debug, Clone, Copy)]
pub struct Ceremony<'a> {
    /// The page's origin. Its host is the relying party id.
    pub origin: &'a str,
    /// The challenge, in base64url.
    pub challenge: &'a str,
}

/// A new passkey.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RegisteredCredential {
    /// Its credential id.
    pub id: Vec<u8>,
    /// Its public key as COSE.
    pub key: Vec<u8>,
    /// The signature counter.
    pub count: u32,
}

enum Key {
    Raw(&'static dyn signature::VerificationAlgorithm, Vec<u8>),
    Rsa(RsaPublicKeyComponents<Vec<u8>>),
}

/// Decodes a base64url field of an authenticator response.
pub fn decode(text: &str) -> Option<Vec<u8>> {
    BASE64_URL_SAFE_NO_PAD.decode(Some(text).filter(|text| text.len() <= LEN_MAX)?).ok()
}

fn parse_cbor_map(bytes: &mut &[u8]) -> Option<Vec<(Value, Value)>> {
    ciborium::de::from_reader_with_recursion_limit::<Value, _>(bytes, 8).ok()?.into_map().ok()
}

fn map_value(map: &[(Value, Value)], name: impl Into<Value>) -> Option<&Value> {
    let name = name.into();
    map.iter().find(|(other, _)| *other == name).map(|(_, value)| value)
}

impl Key {
    /// Parses a COSE key and advances `bytes` past it.
    fn read(bytes: &mut &[u8]) -> Option<Self> {
        let map = parse_cbor_map(bytes)?;
        let number = |at: i8| i64::try_from(map_value(&map, at)?.as_integer()?).ok();
        let part = |at: i8| map_value(&map, at)?.as_bytes().cloned();
        Some(match (number(1)?, number(3)?, number(-1)) {
            (2, -7, Some(1)) => Self::Raw(&signature::ECDSA_P256_SHA256_ASN1, [vec![4], part(-2)?, part(-3)?].concat()),
            (1, -8, Some(6)) => Self::Raw(&signature::ED25519, part(-2)?),
            (3, -257, _) => Self::Rsa(RsaPublicKeyComponents { n: part(-1)?, e: part(-2)? }),
            _ => return None,
        })
    }
}

impl Ceremony<'_> {
    /// Verifies a registration response from `navigator.credentials.create`. The arguments are in base64url.
    pub fn verify_registration(self, client_data: &str, attestation: &str) -> Option<RegisteredCredential> {
        let attestation = parse_cbor_map(&mut &*decode(attestation)?)?;
        let data = map_value(&attestation, "authData")?.as_bytes()?;
        let count = self.check("webauthn.create", &decode(client_data)?, data).filter(|_| data[32] & 0x40 != 0)?;
        // Skip the header and the AAGUID.
        let (id_len, rest) = data.get(37 + 16..)?.split_first_chunk()?;
        let (id, key) =
            rest.split_at_checked(u16::from_be_bytes(*id_len).into()).filter(|it| it.0.len() <= ID_LEN_MAX)?;
        let mut extensions = key;
        Key::read(&mut extensions)?;
        Some(RegisteredCredential { id: id.to_vec(), key: key[..key.len() - extensions.len()].to_vec(), count })
    }

    /// Verifies an assertion from `navigator.credentials.get` against a stored key, and returns its signature counter.
    pub fn verify_assertion(self, mut key: &[u8], client_data: &str, data: &str, signed: &str) -> Option<u32> {
        let client_data = decode(client_data)?;
        let data = decode(data)?;
        let signed = decode(signed)?;
        let count = self.check("webauthn.get", &client_data, &data)?;
        let message = [&data[..], &Sha256::digest(&client_data)].concat();
        let verified = match Key::read(&mut key)? {
            Key::Raw(algorithm, key) => UnparsedPublicKey::new(algorithm, key).verify(&message, &signed),
            Key::Rsa(key) => key.verify(&signature::RSA_PKCS1_2048_8192_SHA256, &message, &signed),
        };
        verified.ok().map(|()| count)
    }

    fn check(self, kind: &str, client_data: &[u8], data: &[u8]) -> Option<u32> {
        #[derive(Deserialize)]
        #[serde(rename_all = "camelCase")]
        struct ClientData {
            r#type: String,
            challenge: String,
            origin: String,
            #[serde(default)]
            cross_origin: bool,
        }
        let parsed: ClientData = serde_json::from_slice(client_data).ok()?;
        let origin = self.origin.parse::<http::Uri>().ok()?;
        let head = data.first_chunk::<37>()?;
        let is_ours = (&*parsed.r#type, &*parsed.challenge, &*parsed.origin, parsed.cross_origin)
            == (kind, self.challenge, self.origin, false);
        let is_good = is_ours && head[..32] == Sha256::digest(origin.host()?)[..] && head[32] & VERIFIED == VERIFIED;
        let is_consistent = head[32] & (BACKUP_ELIGIBLE | BACKED_UP) != BACKED_UP;
        head.last_chunk().filter(|_| is_good && is_consistent).map(|count| u32::from_be_bytes(*count))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use aws_lc_rs::signature::{Ed25519KeyPair, KeyPair};

    #[test]
    fn passkey_requires_origin_challenge_and_user_verification() {
        let pair = Ed25519KeyPair::generate().unwrap();
        let text = |bytes: &[u8]| BASE64_URL_SAFE_NO_PAD.encode(bytes);
        let key = [&[0xa4, 1, 1, 3, 0x27, 0x20, 6, 0x21, 0x58, 32], pair.public_key().as_ref()].concat();
        let ceremony = Ceremony { origin: "https://tickets.example", challenge: "abc" };
        let client = |kind: &str, challenge: &str, origin: &str| {
            format!(r#"{{"type":"webauthn.{kind}","challenge":"{challenge}","origin":"{origin}"}}"#)
        };
        let data = |host: &str, flags: u8| [&Sha256::digest(host)[..], &[flags, 0, 0, 0, 9]].concat();

        let whole = [&data("tickets.example", 0x45)[..], &[0; 16], &[0, 2, 7, 7], &key, &[0xa0]].concat();
        let made = |len: usize| {
            ceremony.verify_registration(
                &text(client("create", "abc", ceremony.origin).as_bytes()),
                &text(&[b"\xa1\x68authData\x58", &[len as u8][..], &whole[..len]].concat()),
            )
        };
        assert_eq!(made(whole.len()), Some(RegisteredCredential { id: vec![7, 7], key: key.clone(), count: 9 }));
        assert!((0..whole.len() - 1).all(|len| made(len).is_none()));

        for id_len in [1_023_u16, 1_024] {
            let long = [&whole[..53], &id_len.to_be_bytes(), &vec![7; id_len.into()], &key].concat();
            let attestation = text(&[b"\xa1\x68authData\x59", &(long.len() as u16).to_be_bytes()[..], &long].concat());
            let made =
                ceremony.verify_registration(&text(client("create", "abc", ceremony.origin).as_bytes()), &attestation);
            assert_eq!(made.is_some(), id_len == 1_023);
        }

        let signed = |client: String, data: Vec<u8>, added: &[u8]| {
            let signature = pair.sign(&[&data[..], &Sha256::digest(&client), added].concat());
            ceremony.verify_assertion(&key, &text(client.as_bytes()), &text(&data), &text(signature.as_ref()))
        };
        let good = || client("get", "abc", ceremony.origin);
        let ours = || data("tickets.example", 5);
        assert_eq!(signed(good(), ours(), b""), Some(9));
        let refused = [
            signed(good(), ours(), b"x"),
            signed(good(), data("tickets.example", VERIFIED | BACKED_UP), b""),
            signed(good(), data("tickets.example", 1), b""),
            signed(good(), data("other.example", 5), b""),
            signed(client("create", "abc", ceremony.origin), ours(), b""),
            signed(client("get", "abd", ceremony.origin), ours(), b""),
            signed(client("get", "abc", "https://tickets.example.org"), ours(), b""),
        ];
        assert_eq!(refused, [None; 7]);
    }
}
