//! Single sign-on using the authorisation code flow with PKCE. Supports any OpenID Connect issuer (`oidc`) and GitHub,
//! which uses plain OAuth 2 (`github`). `apple` and `entra` have what those issuers do differently, and
//! `settings` parses the configuration file.

mod apple;
mod entra;
mod github;
mod oidc;
mod settings;

pub use apple::name_of_apple_user;
pub use settings::{BadSettings, read};

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use http::{HeaderMap, HeaderValue, Method, header};
use serde::de::DeserializeOwned;
use serde_json::Value;
use sha2::{Digest, Sha256};
use vestibule_engine::{AddressKey, OrganisationId};
use vestibule_outbound::{Address, BadAddress, Outbound};

/// How much of a provider's explanation is logged, in characters.
const REASON_LEN_MAX: usize = 400;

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
    client_secret: ClientSecret,
    /// Whether addresses count as verified whatever the provider says.
    trusts_email: bool,
    allows_http: bool,
    /// The tenants of a multi-tenant issuer that may sign in. `None` admits all.
    tenants: Option<Vec<String>>,
    /// The OpenID Connect discovery cache. `None` for GitHub.
    discovery: Option<oidc::Discovery>,
    outbound: Outbound,
}

enum ClientSecret {
    Fixed(String),
    Signed(Box<apple::SigningKey>),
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

/// An [`Identity`], and the address that it lacks if the provider has not verified it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Profile {
    /// The user.
    pub identity: Identity,
    /// An address that may be somebody else's. It must be confirmed before it is used.
    pub unverified_email: Option<String>,
}

impl Profile {
    fn new(key: AddressKey, name: String, email: Option<String>, is_verified: bool) -> Self {
        let (email, unverified_email) = if is_verified { (email, None) } else { (None, email) };
        Self { identity: Identity { key, email, name }, unverified_email }
    }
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
        let issuer = match &self.discovery {
            Some(discovery) => Some(discovery.get(self, None).await?),
            None => None,
        };
        let is_apple = issuer.as_ref().is_some_and(|issuer| issuer.is_apple());
        let (mut endpoint, scope) = match &issuer {
            Some(issuer) if is_apple => (issuer.authorization_endpoint.clone(), "openid email name"),
            Some(issuer) => (issuer.authorization_endpoint.clone(), "openid email profile"),
            None => (format!("{}/login/oauth/authorize", self.issuer), "user:email"),
        };
        if is_apple {
            endpoint = with_query(&endpoint, &[("response_mode", "form_post")]);
        }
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

    /// Like [`finish_with_profile`](Self::finish_with_profile), but drops an unverified address.
    pub async fn finish(
        &self,
        attempt: Attempt<'_>,
        callback: [Option<&str>; 3],
        now_secs: u64,
    ) -> Result<Identity, Failure> {
        Ok(self.finish_with_profile(attempt, callback, now_secs).await?.identity)
    }

    /// Completes a sign-in from the callback's `state`, `code` and `iss` parameters.
    pub async fn finish_with_profile(
        &self,
        attempt: Attempt<'_>,
        [state, code, iss]: [Option<&str>; 3],
        now_secs: u64,
    ) -> Result<Profile, Failure> {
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
            None => github::finish(self, &grant, now_secs).await,
        }
    }

    /// Describes a callback that has the parameters `error` and `error_description`.
    pub fn callback_failure(&self, error: &str, description: Option<&str>) -> Failure {
        fail(format_args!("the provider refused the sign-in: {}", self.reason([Some(error), description])))
    }

    /// Joins a provider's explanations into one short line without the client secret.
    fn reason<'a>(&self, parts: impl IntoIterator<Item = Option<&'a str>>) -> String {
        let mut text = parts.into_iter().flatten().collect::<Vec<_>>().join(": ");
        // A shorter secret would match ordinary words.
        if let ClientSecret::Fixed(secret) = &self.client_secret
            && secret.len() >= 8
        {
            text = text.replace(secret.as_str(), "(secret)");
        }
        text.chars().map(|letter| if letter.is_control() { ' ' } else { letter }).take(REASON_LEN_MAX).collect()
    }

    fn client_secret(&self, now_secs: u64) -> Result<String, Failure> {
        match &self.client_secret {
            ClientSecret::Fixed(secret) => Ok(secret.clone()),
            ClientSecret::Signed(key) => key.client_secret(&self.client_id, &self.issuer, now_secs),
        }
    }

    /// The client's id and secret, as parameters.
    fn credentials<'a>(&'a self, secret: &'a str) -> [(&'a str, &'a str); 2] {
        [("client_id", &self.client_id), ("client_secret", secret)]
    }

    /// Validates a URL that may be on the operator's network.
    fn own_address(&self, url: &str) -> Result<Address, BadAddress> {
        if self.allows_http { Address::of_operator_allowing_http(url) } else { Address::of_operator(url) }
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
            if origin(url) == origin(&self.issuer) { self.own_address(url) } else { Address::of_organiser(url) };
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
        let body: Value = serde_json::from_slice(&answer.body).unwrap_or_default();
        // GitHub answers a wrong code with 200.
        if answer.status == 200 && !body["error"].is_string() {
            return serde_json::from_value(body).map_err(|error| match error.to_string() {
                // Other messages quote a value, which may be a token.
                why if why.starts_with("missing field") => named(&format_args!("invalid response: {why}")),
                _ => named(&"the response has an unexpected format"),
            });
        }
        // After OAuth's two fields come those of Okta, GitHub and Microsoft Graph.
        let fields = ["/error", "/error_description", "/errorSummary", "/message", "/error/message"];
        let challenge = answer.headers.get(header::WWW_AUTHENTICATE).and_then(|value| value.to_str().ok());
        let reason = self.reason(fields.map(|field| body.pointer(field)?.as_str()).into_iter().chain([challenge]));
        Err(named(&format_args!("error response: {} {reason}", answer.status)))
    }
}
