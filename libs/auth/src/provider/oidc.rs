//! OpenID Connect: discovery, JWKS and ID token validation. The `openidconnect` crate is not used because it needs
//! `rsa`, which `deny.toml` bans.

use super::{Failure, Identity, Provider, fail};
use base64::Engine;
use base64::prelude::{BASE64_STANDARD, BASE64_URL_SAFE_NO_PAD};
use jsonwebtoken::jwk::Jwk;
use jsonwebtoken::{Algorithm, DecodingKey};
use serde::Deserialize;
use serde_json::Value;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Mutex;
use tokio::time::Instant;
use vestibule_engine::AddressKey;

const DISCOVERY_TTL: Duration = Duration::from_secs(15 * 60);
/// The minimum interval between refetches after a failure or for an unknown key id.
const REFETCH_INTERVAL_MIN: Duration = Duration::from_secs(5);
/// The allowed clock skew, in seconds.
const LEEWAY_SECS: u64 = 60;

/// The cached discovery result and the time it was fetched.
#[derive(Default)]
pub(super) struct Discovery(Mutex<Option<(DiscoveryResult, Instant)>>);

type DiscoveryResult = Result<Arc<Issuer>, Failure>;

#[derive(Deserialize)]
pub(super) struct Issuer {
    issuer: String,
    pub(super) authorization_endpoint: String,
    token_endpoint: String,
    userinfo_endpoint: Option<String>,
    jwks_uri: String,
    token_endpoint_auth_methods_supported: Option<Vec<String>>,
    #[serde(default)]
    authorization_response_iss_parameter_supported: bool,
    #[serde(skip)]
    keys: Vec<Value>,
}

#[derive(Deserialize)]
struct Keys {
    keys: Vec<Value>,
}

#[derive(Deserialize)]
struct Tokens {
    id_token: String,
    access_token: String,
}

impl Discovery {
    /// Returns the issuer's metadata, refetching it if it has expired or lacks the key `kid`.
    pub(super) async fn get(&self, provider: &Provider, kid: Option<&str>) -> Result<Arc<Issuer>, Failure> {
        let mut known = self.0.lock().await;
        if let Some((last, at)) = &*known {
            let is_usable = last
                .as_ref()
                .is_ok_and(|issuer| kid.is_none() || issuer.keys.iter().any(|key| key["kid"].as_str() == kid));
            if at.elapsed() < if is_usable { DISCOVERY_TTL } else { REFETCH_INTERVAL_MIN } {
                return last.clone();
            }
        }
        let read = async {
            let url = format!("{}/.well-known/openid-configuration", provider.issuer.trim_end_matches('/'));
            let issuer: Issuer = provider.fetch_json(&url, None, &[]).await?;
            if issuer.issuer != provider.issuer {
                return Err(fail(format_args!(
                    "the discovery document's issuer {:.200} differs from the configured issuer",
                    issuer.issuer
                )));
            }
            vestibule_outbound::Address::of_operator(&issuer.authorization_endpoint).map_err(fail)?;
            let Keys { keys } = provider.fetch_json(&issuer.jwks_uri, None, &[]).await?;
            Ok(Arc::new(Issuer { keys, ..issuer }))
        };
        known.insert((read.await, Instant::now())).0.clone()
    }

    pub(super) async fn finish(
        &self,
        provider: &Provider,
        grant: &[(&str, &str)],
        iss: Option<&str>,
        nonce: &str,
        now_secs: u64,
    ) -> Result<Identity, Failure> {
        let issuer = self.get(provider, None).await?;
        if iss.map_or(issuer.authorization_response_iss_parameter_supported, |iss| iss != provider.issuer) {
            return Err(fail("the callback's iss is missing or names another issuer"));
        }
        let methods = issuer.token_endpoint_auth_methods_supported.as_ref();
        let tokens: Tokens = if methods.is_none_or(|methods| methods.iter().any(|it| it == "client_secret_basic")) {
            let [id, secret] = provider
                .credentials()
                .map(|(_, it)| form_urlencoded::byte_serialize(it.as_bytes()).collect::<String>());
            let basic = format!("Basic {}", BASE64_STANDARD.encode(format!("{id}:{secret}")));
            provider.fetch_json(&issuer.token_endpoint, Some(basic), grant).await?
        } else {
            provider.fetch_json(&issuer.token_endpoint, None, &[grant, &provider.credentials()].concat()).await?
        };
        let kid = jsonwebtoken::decode_header(&tokens.id_token).map_err(fail)?.kid;
        let mut claims = verify_signature(&tokens.id_token, &self.get(provider, kid.as_deref()).await?.keys)
            .ok_or_else(|| fail("the signature of the ID token is not valid"))?;
        let subject = validated_subject(&claims, provider, nonce, now_secs)?.to_owned();
        if let Some(url) = issuer.userinfo_endpoint.as_ref().filter(|_| claims["email"].is_null()) {
            let more: Value = provider.fetch_json(url, Some(format!("Bearer {}", tokens.access_token)), &[]).await?;
            claims = if more["sub"] == *subject { more } else { claims };
        }
        let is_verified = claims["email_verified"] == true || claims["email_verified"] == "true";
        let email = claims["email"].as_str().filter(|_| is_verified).map(str::to_owned);
        Ok(Identity {
            key: AddressKey::of_login(&provider.issuer, &subject),
            email,
            name: claims["name"].as_str().unwrap_or_default().to_owned(),
        })
    }
}

/// Verifies a token's signature and returns its claims. The key determines the algorithm, and the token's header must
/// match.
fn verify_signature(token: &str, keys: &[Value]) -> Option<Value> {
    let (header, (message, signature)) = (jsonwebtoken::decode_header(token).ok()?, token.rsplit_once('.')?);
    let has_signed = |key: &Value| {
        let usual =
            [("RSA", "RS256"), ("EC", "ES256"), ("OKP", "EdDSA")].into_iter().find(|(kind, _)| key["kty"] == *kind)?.1;
        let algorithm: Algorithm = key["alg"].as_str().unwrap_or(usual).parse().ok()?;
        let is_meant =
            algorithm == header.alg && key["use"] != "enc" && header.kid.as_deref().is_none_or(|kid| key["kid"] == kid);
        let key = DecodingKey::from_jwk(&serde_json::from_value::<Jwk>(key.clone()).ok()?).ok().filter(|_| is_meant)?;
        jsonwebtoken::crypto::verify(signature, message.as_bytes(), &key, algorithm).ok()
    };
    keys.iter().find(|key| has_signed(key) == Some(true))?;
    serde_json::from_slice(&BASE64_URL_SAFE_NO_PAD.decode(message.split_once('.')?.1).ok()?).ok()
}

fn validated_subject<'a>(
    claims: &'a Value,
    provider: &Provider,
    nonce: &str,
    now_secs: u64,
) -> Result<&'a str, Failure> {
    let us = provider.client_id.as_str();
    let is_for_us = match claims["aud"].as_array() {
        Some(all) => all.iter().any(|one| one == us) && (all.len() == 1 || claims["azp"] == us),
        None => claims["aud"] == us,
    };
    let checks = [
        ("iss", claims["iss"] == *provider.issuer),
        ("aud", is_for_us),
        ("nonce", claims["nonce"] == nonce),
        ("exp", claims["exp"].as_u64().is_some_and(|exp| now_secs < exp.saturating_add(LEEWAY_SECS))),
    ];
    match checks.into_iter().find(|(_, holds)| !holds) {
        Some((claim, _)) => Err(fail(format_args!("the ID token has a wrong {claim}"))),
        None => claims["sub"].as_str().filter(|sub| !sub.is_empty()).ok_or_else(|| fail("the ID token has no sub")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use aws_lc_rs::signature::{Ed25519KeyPair, KeyPair};
    use serde_json::json;

    #[test]
    fn id_token_claims_and_signature_are_validated() {
        let settings = "[providers.id]\nissuer = 'https://id.example'\nclient_id = 'us'\nclient_secret = 's'";
        let provider = crate::provider::read(settings).unwrap().remove(0);
        let good = json!({"iss": "https://id.example", "aud": "us", "nonce": "n", "exp": 1_000, "sub": "ann"});
        assert_eq!(validated_subject(&good, &provider, "n", 999), Ok("ann"));
        for (claim, wrong) in [
            ("iss", json!("https://id.example/")),
            ("aud", json!(["us", "them"])),
            ("nonce", json!("m")),
            ("exp", json!(900)),
            ("sub", json!("")),
        ] {
            for value in [wrong, Value::Null] {
                let mut claims = good.clone();
                claims[claim] = value;
                assert!(validated_subject(&claims, &provider, "n", 999).is_err(), "{claims}");
            }
        }

        let (pair, text) = (Ed25519KeyPair::generate().unwrap(), |bytes: &[u8]| BASE64_URL_SAFE_NO_PAD.encode(bytes));
        let keys = [
            json!({"kty": "oct", "kid": "a", "alg": "HS256", "k": "AAAA"}),
            json!({"kty": "OKP", "crv": "Ed25519", "kid": "a", "x": text(pair.public_key().as_ref())}),
        ];
        let token = |alg: &str, kid: &str| {
            let message =
                [json!({"alg": alg, "kid": kid}), good.clone()].map(|part| text(part.to_string().as_bytes())).join(".");
            format!("{message}.{}", text(pair.sign(message.as_bytes()).as_ref()))
        };
        assert_eq!(verify_signature(&token("EdDSA", "a"), &keys), Some(good.clone()));
        for wrong in
            [token("none", "a"), token("HS256", "a"), token("EdDSA", "b"), token("EdDSA", "a").replacen(".e", ".f", 1)]
        {
            assert_eq!(verify_signature(&wrong, &keys), None);
        }
    }
}
