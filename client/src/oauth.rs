//! OAuth 2 and OpenID Connect, with API keys as clients.

use crate::client::{Call, Connector};
use crate::path::segment;
use crate::{ApiKeyId, AuthorizationRequest, Client, Error, Token};
use http::{StatusCode, header};
use serde_json::{Map, Value};

/// OAuth 2 and OpenID Connect. The standards define the fields of the responses.
impl<C: Connector> Client<C> {
    /// The OpenID Connect Discovery document.
    pub async fn openid_configuration(&self) -> Result<Map<String, Value>, Error> {
        self.fetch_json(Call::get_at_root("/.well-known/openid-configuration")).await
    }

    /// Starts a sign-in, and returns the URL to send the user's browser to. It may be relative to the gateway.
    pub async fn authorize(&self, request: &AuthorizationRequest) -> Result<String, Error> {
        let call = Call::get(format!("/auth/authorize?{}", authorization_query(request)));
        self.redirect_target(call).await
    }

    /// Like [`authorize`](Self::authorize), with the parameters in the body.
    pub async fn authorize_by_form(&self, request: &AuthorizationRequest) -> Result<String, Error> {
        self.redirect_target(Call::post("/auth/authorize").form(authorization_query(request))).await
    }

    /// Exchanges an API key for an access token. `scope` narrows the key's scopes, which are separated by spaces.
    pub async fn client_credentials_token(
        &self,
        client: &ApiKeyId,
        secret: &Token,
        scope: Option<&str>,
    ) -> Result<Map<String, Value>, Error> {
        self.oauth_token(client, secret, &[("grant_type", Some("client_credentials")), ("scope", scope)]).await
    }

    /// Exchanges the code from a sign-in for an ID token and an access token.
    pub async fn exchange_code(
        &self,
        client: &ApiKeyId,
        secret: &Token,
        code: &str,
        redirect_uri: &str,
        code_verifier: &str,
    ) -> Result<Map<String, Value>, Error> {
        let grant = [
            ("grant_type", Some("authorization_code")),
            ("code", Some(code)),
            ("redirect_uri", Some(redirect_uri)),
            ("code_verifier", Some(code_verifier)),
        ];
        self.oauth_token(client, secret, &grant).await
    }

    /// The user of an access token from [`exchange_code`](Self::exchange_code).
    pub async fn user_info(&self, token: &Token) -> Result<Map<String, Value>, Error> {
        self.fetch_json(Call::get("/auth/userinfo").token(token)).await
    }

    async fn oauth_token(
        &self,
        client: &ApiKeyId,
        secret: &Token,
        grant: &[(&str, Option<&str>)],
    ) -> Result<Map<String, Value>, Error> {
        let credentials = [("client_id", Some(client.0.as_str())), ("client_secret", Some(secret.as_str()))];
        self.fetch_json(Call::post("/auth/token").form(format!("{}&{}", encode(&credentials), encode(grant)))).await
    }

    async fn redirect_target(&self, call: Call<'_>) -> Result<String, Error> {
        let response = self.open(call, &[], StatusCode::SEE_OTHER).await?;
        let location = response.headers().get(header::LOCATION).and_then(|value| value.to_str().ok());
        location.map(str::to_owned).ok_or_else(|| Error::Malformed { status: 303, reason: "no Location".to_owned() })
    }
}

fn authorization_query(request: &AuthorizationRequest) -> String {
    encode(&[
        ("response_type", Some("code")),
        ("client_id", Some(request.client_id.as_str())),
        ("redirect_uri", Some(request.redirect_uri.as_str())),
        ("scope", Some(request.scope.as_str())),
        ("code_challenge", Some(request.code_challenge.as_str())),
        ("code_challenge_method", Some("S256")),
        ("state", request.state.as_deref()),
        ("nonce", request.nonce.as_deref()),
    ])
}

/// Encodes the parameters that have a value, for a query or a form.
fn encode(parameters: &[(&str, Option<&str>)]) -> String {
    let pairs = parameters.iter().filter_map(|(name, value)| Some(format!("{name}={}", segment((*value)?))));
    pairs.collect::<Vec<_>>().join("&")
}
