//! The key ring for signing and verifying tokens. Keys are shared by the whole cluster and stored in the directory.

use super::claims::{CHANNEL, Claims};
use aws_lc_rs::encoding::{AsDer, Pkcs8V1Der};
use aws_lc_rs::hmac::{self, HMAC_SHA256};
use aws_lc_rs::rsa::KeySize;
use aws_lc_rs::signature::{Ed25519KeyPair, KeyPair, RSA_PKCS1_SHA256, RsaKeyPair, RsaPublicKeyComponents};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use jsonwebtoken::{Algorithm, DecodingKey};
use serde::Serialize;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use vestibule_api::hex::hex;
use vestibule_engine::{KeyAlgorithm, KeySet, OperatorKey, Timestamp, TokenKey};

/// Keys could not be made or read.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("token keys: {0}")]
pub(crate) struct KeyError(String);

/// Generates one key per algorithm. This takes 100 ms or more, so do not call it on an async worker.
pub(crate) fn generate_keys(now: Timestamp) -> Result<Vec<TokenKey>, KeyError> {
    let failed = |error: aws_lc_rs::error::Unspecified| KeyError(error.to_string());
    let rsa = RsaKeyPair::generate(KeySize::Rsa2048).map_err(failed)?;
    let rsa_der: Pkcs8V1Der<'static> = rsa.as_der().map_err(failed)?;
    let ed = Ed25519KeyPair::generate().map_err(failed)?;
    let ed_der = ed.to_pkcs8v1().map_err(failed)?;
    let key = |algorithm, prefix, public: &[u8], der: &[u8]| TokenKey {
        kid: format!("{prefix}-{}", hex(&Sha256::digest(public)[..8])),
        algorithm,
        der: der.to_vec(),
        created_at: now,
    };
    Ok(vec![
        key(KeyAlgorithm::Rs256, "rs", rsa.public_key().as_ref(), rsa_der.as_ref()),
        key(KeyAlgorithm::Ed25519, "ed", ed.public_key().as_ref(), ed_der.as_ref()),
    ])
}

/// Generates the operator key pair. As slow as [`generate_keys`].
pub(crate) fn generate_operator_key(now: Timestamp) -> Result<(TokenKey, OperatorKey), KeyError> {
    let mut key = generate_keys(now)?.swap_remove(0);
    key.kid = key.kid.replace("rs-", "op-");
    let pair = RsaKeyPair::from_pkcs8(&key.der).map_err(|error| KeyError(error.to_string()))?;
    let RsaPublicKeyComponents { n: modulus, e: exponent } = RsaPublicKeyComponents::<Vec<u8>>::from(pair.public_key());
    let public = OperatorKey { kid: key.kid.clone(), modulus, exponent, trusted_until: None };
    Ok((key, public))
}

/// Signs with the private key for operators.
pub(super) fn sign_as_operator(key: &TokenKey, claims: &Claims) -> Result<String, KeyError> {
    let pair = RsaKeyPair::from_pkcs8(&key.der).map_err(|error| KeyError(error.to_string()))?;
    SigningKey::new(pair, key, "RS256").sign(claims)
}

fn rsa_jwk(modulus: &[u8], exponent: &[u8]) -> Value {
    json!({"kty": "RSA", "alg": "RS256", "n": BASE64_URL_SAFE_NO_PAD.encode(modulus), "e": BASE64_URL_SAFE_NO_PAD.encode(exponent)})
}

/// Derives the HMAC key for one purpose from a token key.
fn derive_mac_key(key: &TokenKey, purpose: &str) -> hmac::Key {
    let own = hmac::sign(&hmac::Key::new(HMAC_SHA256, &key.der), purpose.as_bytes());
    hmac::Key::new(HMAC_SHA256, own.as_ref())
}

/// All keys, parsed.
pub(crate) struct KeyRing {
    public: BTreeMap<String, PublicKey>,
    rsa: SigningKey<RsaKeyPair>,
    ed: SigningKey<Ed25519KeyPair>,
    /// HMAC keys for codes, newest first.
    pub(super) codes: Vec<hmac::Key>,
    /// How many entries of `codes` come from current rather than retired keys.
    pub(super) current_code_keys: usize,
    /// The stored key set that this ring was built from.
    pub(super) set: KeySet,
}

/// The key that checks tokens with one `kid`. It has exactly one algorithm.
pub(crate) struct PublicKey {
    pub(crate) algorithm: KeyAlgorithm,
    pub(crate) key: DecodingKey,
    /// Set once the key has been rotated out.
    pub(super) trusted_until: Option<Timestamp>,
    pub(super) is_for_operators: bool,
    /// The secret for cookies that name this `kid`. Only Ed25519 keys have one.
    pub(super) cookie_key: Option<hmac::Key>,
    jwk: Value,
}

impl PublicKey {
    /// The algorithm as a JWT `alg` value and as the library's enum.
    pub(crate) fn named_algorithm(&self) -> (&'static str, Algorithm) {
        match self.algorithm {
            KeyAlgorithm::Rs256 => ("RS256", Algorithm::RS256),
            KeyAlgorithm::Ed25519 => ("EdDSA", Algorithm::EdDSA),
        }
    }
}

struct SigningKey<K> {
    pair: K,
    kid: String,
    created_at: Timestamp,
    /// The encoded header of every token it signs, with the dot after it.
    head: String,
}

impl<K> SigningKey<K> {
    fn new(pair: K, key: &TokenKey, algorithm: &str) -> Self {
        let header = json!({"alg": algorithm, "kid": key.kid, "typ": "JWT"});
        let head = BASE64_URL_SAFE_NO_PAD.encode(header.to_string()) + ".";
        Self { pair, kid: key.kid.clone(), created_at: key.created_at, head }
    }

    fn message(&self, claims: &impl Serialize) -> Result<String, KeyError> {
        let claims = serde_json::to_vec(claims).map_err(|error| KeyError(error.to_string()))?;
        let mut message = String::with_capacity(self.head.len() + claims.len() * 4 / 3 + 352);
        message.push_str(&self.head);
        BASE64_URL_SAFE_NO_PAD.encode_string(claims, &mut message);
        Ok(message)
    }
}

impl SigningKey<RsaKeyPair> {
    fn sign(&self, claims: &impl Serialize) -> Result<String, KeyError> {
        let mut message = self.message(claims)?;
        let mut signature = vec![0; self.pair.public_modulus_len()];
        let random = aws_lc_rs::rand::SystemRandom::new();
        self.pair
            .sign(&RSA_PKCS1_SHA256, &random, message.as_bytes(), &mut signature)
            .map_err(|error| KeyError(error.to_string()))?;
        message.push('.');
        BASE64_URL_SAFE_NO_PAD.encode_string(&signature, &mut message);
        Ok(message)
    }
}

impl KeyRing {
    /// Reads keys. There must be one of each algorithm; the newest signs.
    pub(crate) fn new(set: &KeySet) -> Result<Self, KeyError> {
        let mut public = BTreeMap::new();
        let mut rsa = None::<SigningKey<RsaKeyPair>>;
        let mut ed = None::<SigningKey<Ed25519KeyPair>>;
        let mut codes: Vec<&TokenKey> = set.keys.iter().filter(|key| key.algorithm == KeyAlgorithm::Ed25519).collect();
        codes.sort_by_key(|key| Reverse(key.created_at));
        let codes_in_force = codes.len();
        let former = set.former.iter().rev();
        codes.extend(former.clone().map(|former| &former.key).filter(|key| key.algorithm == KeyAlgorithm::Ed25519));
        let former = former.map(|former| (&former.key, Some(former.trusted_until)));
        for (key, trusted_until) in former.chain(set.keys.iter().map(|key| (key, None))) {
            let invalid = |error: &dyn std::fmt::Display| KeyError(format!("key {} cannot be read: {error}", key.kid));
            let (decoding, jwk) = match key.algorithm {
                KeyAlgorithm::Rs256 => {
                    let pair = RsaKeyPair::from_pkcs8(&key.der).map_err(|error| invalid(&error))?;
                    let parts = RsaPublicKeyComponents::<Vec<u8>>::from(pair.public_key());
                    let jwk = rsa_jwk(&parts.n, &parts.e);
                    let signing = SigningKey::new(pair, key, "RS256");
                    if trusted_until.is_none() && rsa.as_ref().is_none_or(|old| old.created_at < signing.created_at) {
                        rsa = Some(signing);
                    }
                    (DecodingKey::from_rsa_raw_components(&parts.n, &parts.e), jwk)
                }
                KeyAlgorithm::Ed25519 => {
                    let pair = Ed25519KeyPair::from_pkcs8_maybe_unchecked(&key.der).map_err(|error| invalid(&error))?;
                    let point = pair.public_key().as_ref().to_vec();
                    let jwk = json!({
                        "kty": "OKP",
                        "crv": "Ed25519",
                        "alg": "EdDSA",
                        "x": BASE64_URL_SAFE_NO_PAD.encode(&point),
                    });
                    let signing = SigningKey::new(pair, key, "EdDSA");
                    if trusted_until.is_none() && ed.as_ref().is_none_or(|old| old.created_at < signing.created_at) {
                        ed = Some(signing);
                    }
                    (DecodingKey::from_ed_der(&point), jwk)
                }
            };
            public.insert(
                key.kid.clone(),
                PublicKey {
                    algorithm: key.algorithm,
                    key: decoding,
                    trusted_until,
                    is_for_operators: false,
                    cookie_key: (key.algorithm == KeyAlgorithm::Ed25519)
                        .then(|| derive_mac_key(key, "vestibule:cookie")),
                    jwk,
                },
            );
        }
        for &OperatorKey { ref kid, ref modulus, ref exponent, trusted_until } in &set.operators {
            let key = DecodingKey::from_rsa_raw_components(modulus, exponent);
            let jwk = rsa_jwk(modulus, exponent);
            public.insert(
                kid.clone(),
                PublicKey {
                    algorithm: KeyAlgorithm::Rs256,
                    key,
                    trusted_until,
                    is_for_operators: true,
                    cookie_key: None,
                    jwk,
                },
            );
        }
        let missing = |name| KeyError(format!("there is no {name} key"));
        Ok(Self {
            public,
            rsa: rsa.ok_or_else(|| missing("RS256"))?,
            ed: ed.ok_or_else(|| missing("Ed25519"))?,
            codes: codes.into_iter().map(|key| derive_mac_key(key, CHANNEL)).collect(),
            current_code_keys: codes_in_force,
            set: set.clone(),
        })
    }

    pub(super) fn ed25519_kid(&self) -> &str {
        &self.ed.kid
    }

    /// The public key with this `kid`.
    pub(crate) fn public(&self, kid: &str) -> Option<&PublicKey> {
        self.public.get(kid)
    }

    /// The currently trusted public keys, as a JSON Web Key Set. Signing keys come first, in their stored order.
    pub(crate) fn jwks(&self, now: Timestamp) -> String {
        let KeySet { keys, former, operators, .. } = &self.set;
        let kids = keys.iter().chain(former.iter().map(|former| &former.key)).map(|key| &key.kid);
        let jwk = |kid: &String| {
            let mut jwk =
                self.public.get(kid).filter(|key| key.trusted_until.is_none_or(|until| now < until))?.jwk.clone();
            jwk["use"] = "sig".into();
            jwk["kid"] = kid.as_str().into();
            Some(jwk)
        };
        json!({"keys": kids.chain(operators.iter().map(|key| &key.kid)).filter_map(jwk).collect::<Vec<_>>()})
            .to_string()
    }

    /// Signs the claims of an access token or an ID token, RS256. Takes a quarter of a millisecond.
    pub(crate) fn sign_access(&self, claims: &impl Serialize) -> Result<String, KeyError> {
        self.rsa.sign(claims)
    }

    /// Signs the claims of any other token, EdDSA. Takes ten microseconds.
    pub(crate) fn sign_ticket(&self, claims: &Claims) -> Result<String, KeyError> {
        let mut message = self.ed.message(claims)?;
        let signature = self.ed.pair.try_sign(message.as_bytes()).map_err(|error| KeyError(error.to_string()))?;
        message.push('.');
        BASE64_URL_SAFE_NO_PAD.encode_string(signature.as_ref(), &mut message);
        Ok(message)
    }
}
