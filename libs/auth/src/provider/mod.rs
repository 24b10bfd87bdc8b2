//! Single sign-on using the authorisation code flow with PKCE. Supports any OpenID Connect issuer (`oidc`) and GitHub,
//! which uses plain OAuth 2 (`github`). `settings` parses the configuration file.

mod github;
mod oidc;
mod settings;

pub use settings::{BadSettings, read};

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use http::{HeaderMap, HeaderValue, Method, header};
use serde::de::DeserializeOwned;
use sha2::{Digest, Sha256};
use vestibule_engine::{AddressKey, OrganisationId};
use vestibule_outbound::{Address, Outbound};

/// An external identity provider.
pub struct Provider {
    /// Its name in the settings and in paths.
    pub name: String,
    /// The label of its sign-in button.
    pub label: String,
    /// If set, only members of this organisation may sign in with it.
    pub organisation: Option<OrganisationId>,
    /// Whether the provider enforces two-factor authentication for all users.
    pub has_two_factors: bool,
    issuer: String,
    client_id: String,
    client_secret: String,
    /// The OpenID Connect discovery cache. `None` for GitHub.
    discovery: Option<oidc::Discovery>,
    outbound: Outbound,
}

/// One attempt to sign in.
#[derive(Debug, Clone, Copy)]
pub struct Attempt<'a> {
    /// A random value known only to one browser and the gateway. `state`, `nonce` and the PKCE verifier are derived
    /// from it.
    pub secret: &'a str,
    /// The callback URL that the provider redirects to.
    pub redirect_uri: &'a str,
}

/// A user's identity, as reported by a provider.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Identity {
    /// The lookup key, derived from the issuer and the subject.
    pub key: AddressKey,
    /// The email address, if the provider has verified it.
    pub email: Option<String>,
    /// The user's name, which may be empty.
    pub name: String,
}

/// Why a sign-in has failed. The text is for the operator's log, and holds no secret.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct Failure(String);

fn fail(why: impl std::fmt::Display) -> Failure {
    Failure(why.to_string())
}

/// Returns the PKCE challenge for a verifier.
pub fn challenge_of(verifier: &str) -> String {
    BASE64_URL_SAFE_NO_PAD.encode(Sha256::digest(verifier))
}

/// Appends query parameters to a URL.
pub fn with_query(url: &str, pairs: &[(&str, &str)]) -> String {
    format!("{url}{}{}", if url.contains('?') { '&' } else { '?' }, encode_form(pairs))
}

fn encode_form(pairs: &[(&str, &str)]) -> String {
    form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish()
}

impl Attempt<'_> {
    fn derive(self, name: &str) -> String {
        challenge_of(&format!("{name} {}", self.secret))
    }
}

impl Provider {
    /// Returns the authorisation URL to redirect the browser to.
    pub async fn begin(&self, attempt: Attempt<'_>) -> Result<String, Failure> {
        let (endpoint, scope) = match &self.discovery {
            Some(discovery) => {
                (discovery.get(self, None).await?.authorization_endpoint.clone(), "openid email profile")
            }
            None => (format!("{}/login/oauth/authorize", self.issuer), "user:email"),
        };
        let pairs = [
            ("response_type", "code"),
            ("client_id", &self.client_id),
            ("redirect_uri", attempt.redirect_uri),
            ("scope", scope),
            ("state", &attempt.derive("state")),
            ("nonce", &attempt.derive("nonce")),
            ("code_challenge", &challenge_of(&attempt.derive("verifier"))),
            ("code_challenge_method", "S256"),
        ];
        Ok(with_query(&endpoint, &pairs))
    }

    /// Completes a sign-in from the callback's `state`, `code` and `iss` parameters.
    pub async fn finish(
        &self,
        attempt: Attempt<'_>,
        [state, code, iss]: [Option<&str>; 3],
        now_secs: u64,
    ) -> Result<Identity, Failure> {
        let code = code
            .filter(|_| state == Some(&attempt.derive("state")))
            .ok_or_else(|| fail("the callback has no code, or its state does not match this browser"))?;
        let verifier = attempt.derive("verifier");
        let grant = [
            ("grant_type", "authorization_code"),
            ("code", code),
            ("redirect_uri", attempt.redirect_uri),
            ("code_verifier", &verifier),
        ];
        match &self.discovery {
            Some(discovery) => discovery.finish(self, &grant, iss, &attempt.derive("nonce"), now_secs).await,
            None => github::finish(self, &grant).await,
        }
    }

    /// The client's id and secret, as parameters.
    fn credentials(&self) -> [(&str, &str); 2] {
        [("client_id", &self.client_id), ("client_secret", &self.client_secret)]
    }

    /// Fetches JSON, with a form POST if `posted` is not empty. To prevent SSRF, only the issuer's own origin may be on
    /// a private network: other URLs come from the issuer's responses, not from the operator.
    async fn fetch_json<T: DeserializeOwned>(
        &self,
        url: &str,
        authorization: Option<String>,
        posted: &[(&str, &str)],
    ) -> Result<T, Failure> {
        let origin =
            |url: &str| url.parse::<http::Uri>().ok().map(|uri| (uri.scheme().cloned(), uri.authority().cloned()));
        let address =
            if origin(url) == origin(&self.issuer) { Address::of_operator(url) } else { Address::of_organiser(url) };
        let mut headers = HeaderMap::new();
        headers.insert(header::ACCEPT, HeaderValue::from_static("application/json"));
        headers.insert(header::USER_AGENT, HeaderValue::from_static("vestibule"));
        if let Some(value) = authorization {
            headers.insert(header::AUTHORIZATION, value.parse().map_err(fail)?);
        }
        if !posted.is_empty() {
            headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/x-www-form-urlencoded"));
        }
        let method = if posted.is_empty() { Method::GET } else { Method::POST };
        let named = |why: &dyn std::fmt::Display| fail(format_args!("{url}: {why}"));
        let answer =
            self.outbound.send(method, &address.map_err(|why| named(&why))?, headers, encode_form(posted).into()).await;
        let answer = answer.map_err(|why| named(&why))?;
        let body: serde_json::Value = serde_json::from_slice(&answer.body).unwrap_or_default();
        // GitHub answers a wrong code with 200.
        match body.get("error").and_then(|error| error.as_str()) {
            None if answer.status == 200 => {
                serde_json::from_value(body).map_err(|_| named(&"the response has an unexpected format"))
            }
            error => Err(named(&format_args!("error response: {} {:.60}", answer.status, error.unwrap_or_default()))),
        }
    }
}
