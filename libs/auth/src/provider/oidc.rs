//! OpenID Connect: discovery, JWKS and ID token validation. The `openidconnect` crate is not used because it needs
//! `rsa`, which `deny.toml` bans.

use super::{Failure, Profile, Provider, apple, entra, fail};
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
    scopes_supported: Option<Vec<String>>,
    response_modes_supported: Option<Vec<String>>,
    #[serde(skip)]
    keys: Vec<Value>,
    /// Whether `issuer` is a template for many tenants.
    #[serde(skip)]
    is_multi_tenant: bool,
}

impl Issuer {
    /// Whether the issuer follows Apple's rules: the scope is `name` instead of `profile`, and needs `form_post`.
    pub(super) fn is_apple(&self) -> bool {
        let has = |list: &Option<Vec<String>>, wanted: &str| list.iter().flatten().any(|it| it == wanted);
        self.issuer == apple::ISSUER
            || has(&self.scopes_supported, "name")
                && !has(&self.scopes_supported, "profile")
                && (self.response_modes_supported.is_none() || has(&self.response_modes_supported, "form_post"))
    }
}

#[derive(Deserialize)]
struct Keys {
    #[serde(default)]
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
            let tenant = entra::tenant_of(&issuer.issuer, &provider.issuer);
            let is_multi_tenant = tenant.is_some_and(|tenant| entra::SHARED_TENANTS.contains(&tenant));
            if issuer.issuer != provider.issuer && !is_multi_tenant {
                return Err(fail(format_args!(
                    "the discovery document's issuer {:.200} differs from the configured issuer",
                    issuer.issuer
                )));
            }
            provider
                .own_address(&issuer.authorization_endpoint)
                .map_err(|why| fail(format_args!("invalid authorization_endpoint: {why}")))?;
            let Keys { keys } = provider.fetch_json(&issuer.jwks_uri, None, &[]).await?;
            if keys.is_empty() {
                return Err(fail("the issuer publishes no signing key: choose an RSA or EC key at the provider"));
            }
            Ok(Arc::new(Issuer { keys, is_multi_tenant, ..issuer }))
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
    ) -> Result<Profile, Failure> {
        let issuer = self.get(provider, None).await?;
        let template = issuer.is_multi_tenant.then_some(issuer.issuer.as_str());
        let is_known =
            |iss: &str| iss == provider.issuer || template.and_then(|it| entra::tenant_of(it, iss)).is_some();
        if iss.map_or(issuer.authorization_response_iss_parameter_supported, |iss| !is_known(iss)) {
            return Err(fail("the callback's iss is missing or names another issuer"));
        }
        let secret = provider.client_secret(now_secs)?;
        let methods = issuer.token_endpoint_auth_methods_supported.as_ref();
        let tokens: Tokens = if methods.is_none_or(|methods| methods.iter().any(|it| it == "client_secret_basic")) {
            let [id, secret] = provider
                .credentials(&secret)
                .map(|(_, it)| form_urlencoded::byte_serialize(it.as_bytes()).collect::<String>());
            let basic = format!("Basic {}", BASE64_STANDARD.encode(format!("{id}:{secret}")));
            provider.fetch_json(&issuer.token_endpoint, Some(basic), grant).await?
        } else {
            provider.fetch_json(&issuer.token_endpoint, None, &[grant, &provider.credentials(&secret)].concat()).await?
        };
        let header = jsonwebtoken::decode_header(&tokens.id_token)
            .map_err(|error| fail(format_args!("the ID token is malformed or encrypted: {error}")))?;
        let latest = self.get(provider, header.kid.as_deref()).await?;
        let (claims, key) = verify_signature(&tokens.id_token, &latest.keys).ok_or_else(|| {
            fail(format_args!("the ID token's {:?} signature matches none of the issuer's public keys", header.alg))
        })?;
        if issuer.is_multi_tenant && !entra::may_sign(key, &claims) {
            return Err(fail("the ID token is signed with the key of another tenant"));
        }
        let subject = validated_subject(&claims, provider, template, nonce, now_secs)?;

        let mut email = EmailClaim::of(&claims, issuer.is_multi_tenant);
        let mut name = claims["name"].as_str().map(str::to_owned);
        // Okta has `email_verified` only in the userinfo response.
        let lacks_flag = email.is_verified.is_none() && !provider.trusts_email && !issuer.is_multi_tenant;
        if let Some(url) = issuer.userinfo_endpoint.as_ref().filter(|_| email.address.is_none() || lacks_flag) {
            match provider.fetch_json::<Value>(url, Some(format!("Bearer {}", tokens.access_token)), &[]).await {
                Ok(more) if more["sub"] == subject => {
                    email = email.completed_by(EmailClaim::of(&more, issuer.is_multi_tenant));
                    name = name.or(more["name"].as_str().map(str::to_owned));
                }
                Err(failure) if email.address.is_none() => return Err(failure),
                // The address from the ID token can still be confirmed by email.
                _ => {}
            }
        }
        let is_verified = email.is_verified == Some(true) || provider.trusts_email && !issuer.is_multi_tenant;
        let key = AddressKey::of_login(claims["iss"].as_str().unwrap_or_default(), subject);
        Ok(Profile::new(key, name.unwrap_or_default(), email.address, is_verified))
    }
}

/// What an ID token or a userinfo response says about the user's address.
struct EmailClaim {
    address: Option<String>,
    is_verified: Option<bool>,
}

impl EmailClaim {
    fn of(claims: &Value, is_multi_tenant: bool) -> Self {
        let flag = |name: &str| match &claims[name] {
            Value::Null => None,
            Value::String(text) => Some(text.eq_ignore_ascii_case("true") || text == "1"),
            other => Some(*other == true || *other == 1),
        };
        // Anybody can create a tenant and give its users any address. Only `xms_edov` says that it owns the domain.
        let standard = flag("email_verified").filter(|_| !is_multi_tenant);
        let address = claims["email"].as_str().filter(|address| !address.is_empty()).map(str::to_owned);
        Self { address, is_verified: standard.or(flag("xms_edov")) }
    }

    /// Adds the userinfo response. A flag never applies to an address other than its own.
    fn completed_by(self, more: Self) -> Self {
        match (&self.address, &more.address) {
            (Some(_), None) => Self { is_verified: more.is_verified, ..self },
            _ => more,
        }
    }
}

/// Verifies a token's signature and returns its claims and the key. The key determines the algorithm, and the token's
/// header must match.
fn verify_signature<'a>(token: &str, keys: &'a [Value]) -> Option<(Value, &'a Value)> {
    let header = jsonwebtoken::decode_header(token).ok()?;
    let (message, signature) = token.rsplit_once('.')?;
    let has_signed = |key: &Value| {
        let usual =
            [("RSA", "RS256"), ("EC", "ES256"), ("OKP", "EdDSA")].into_iter().find(|(kind, _)| key["kty"] == *kind)?.1;
        let algorithm: Algorithm = key["alg"].as_str().unwrap_or(usual).parse().ok()?;
        let is_meant =
            algorithm == header.alg && key["use"] != "enc" && header.kid.as_deref().is_none_or(|kid| key["kid"] == kid);
        let key = DecodingKey::from_jwk(&serde_json::from_value::<Jwk>(key.clone()).ok()?).ok().filter(|_| is_meant)?;
        jsonwebtoken::crypto::verify(signature, message.as_bytes(), &key, algorithm).ok()
    };
    let key = keys.iter().find(|key| has_signed(key) == Some(true))?;
    Some((serde_json::from_slice(&BASE64_URL_SAFE_NO_PAD.decode(message.split_once('.')?.1).ok()?).ok()?, key))
}

/// `template` is the issuer template of a multi-tenant provider.
fn validated_subject<'a>(
    claims: &'a Value,
    provider: &Provider,
    template: Option<&str>,
    nonce: &str,
    now_secs: u64,
) -> Result<&'a str, Failure> {
    let us = provider.client_id.as_str();
    let is_for_us = match claims["aud"].as_array() {
        Some(all) => all.iter().any(|one| one == us) && (all.len() == 1 || claims["azp"] == us),
        None => claims["aud"] == us,
    };
    let checks = [
        ("iss", template.map_or(claims["iss"] == *provider.issuer, |template| entra::has_issuer(claims, template))),
        ("tid", provider.tenants.as_ref().is_none_or(|all| all.iter().any(|it| claims["tid"] == it.to_lowercase()))),
        ("aud", is_for_us),
        ("nonce", claims["nonce"] == nonce),
        ("exp", claims["exp"].as_f64().is_some_and(|exp| now_secs < (exp as u64).saturating_add(LEEWAY_SECS))),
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
        let good = json!({"iss": "https://id.example", "aud": "us", "nonce": "n", "exp": 1_000.5, "sub": "ann"});
        assert_eq!(validated_subject(&good, &provider, None, "n", 999), Ok("ann"));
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
                assert!(validated_subject(&claims, &provider, None, "n", 999).is_err(), "{claims}");
            }
        }

        let pair = Ed25519KeyPair::generate().unwrap();
        let text = |bytes: &[u8]| BASE64_URL_SAFE_NO_PAD.encode(bytes);
        let keys = [
            json!({"kty": "oct", "kid": "a", "alg": "HS256", "k": "AAAA"}),
            json!({"kty": "OKP", "crv": "Ed25519", "kid": "a", "x": text(pair.public_key().as_ref())}),
        ];
        let token = |alg: &str, kid: &str| {
            let message =
                [json!({"alg": alg, "kid": kid}), good.clone()].map(|part| text(part.to_string().as_bytes())).join(".");
            format!("{message}.{}", text(pair.sign(message.as_bytes()).as_ref()))
        };
        assert_eq!(verify_signature(&token("EdDSA", "a"), &keys), Some((good.clone(), &keys[1])));
        for wrong in
            [token("none", "a"), token("HS256", "a"), token("EdDSA", "b"), token("EdDSA", "a").replacen(".e", ".f", 1)]
        {
            assert_eq!(verify_signature(&wrong, &keys), None);
        }
    }
}
