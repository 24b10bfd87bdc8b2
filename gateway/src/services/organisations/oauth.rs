//! The OAuth 2 and OpenID Connect server. Each client is an API key, whose id and secret are the client credentials.
//!
//! A client that signs a user in receives their name and email address, but no token that can buy or read orders.

use super::service::OrganisationService;
use crate::common::error::{ServiceError, TokenError};
use crate::common::secret::RawSecret;
use crate::services::sessions::api_key_auth::KeyId;
use crate::tokens::{AuthSource, Caller};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use vestibule_api::Code;
use vestibule_api::rights::{Scope, Scopes};
use vestibule_auth::provider::{challenge_of, with_query};
use vestibule_engine::{AccountChange, AddressKey, Fingerprint, Millis, Purpose, UserId};

/// The lifetime of tokens issued to clients.
const TOKEN_TTL_SECS: u64 = 15 * 60;
const INVALID_CLIENT: ServiceError =
    ServiceError::OAuth(Code::InvalidClient, "unknown client or invalid client secret");
const INVALID_GRANT: ServiceError =
    ServiceError::OAuth(Code::InvalidGrant, "the authorization code is invalid, already used or expired");

/// A client's request to sign a user in.
pub(crate) struct OAuthAuthorizationRequest {
    /// The name of the client's API key.
    pub(crate) client_name: String,
    /// The name of the client's organisation.
    pub(crate) organisation: String,
    /// The OAuth error code for an invalid request. If set, the browser is redirected back immediately.
    pub(crate) error: Option<&'static str>,
    client: KeyId,
    redirect_uri: String,
    state: Option<String>,
    nonce: Option<String>,
    challenge: String,
    scope: String,
}

/// The signed content of an authorization code. The field order is part of the encoding.
#[derive(Serialize, Deserialize)]
struct AuthorizationCodePayload {
    user: UserId,
    /// The exposed secret, which makes the code single-use.
    secret: u128,
    /// A fingerprint of the client, redirect URI and PKCE challenge.
    bound: Fingerprint,
    nonce: Option<String>,
    scope: String,
}

fn binding(client: KeyId, redirect_uri: &str, challenge: &str) -> Fingerprint {
    vestibule_engine::fingerprint(&[client.to_string().as_bytes(), redirect_uri.as_bytes(), challenge.as_bytes()])
}

fn replace_unless_transient(other: ServiceError) -> impl Fn(ServiceError) -> ServiceError {
    move |error| if error.is_server_error() { error } else { other.clone() }
}

impl OrganisationService {
    /// Parses an authorisation request. An unknown client or redirect URI is an error and never causes a redirect.
    pub(crate) async fn parse_authorization_request<'a>(
        &self,
        param: impl Fn(&str) -> Option<&'a str>,
    ) -> Result<OAuthAuthorizationRequest, ServiceError> {
        let unknown =
            ServiceError::OAuth(Code::UnauthorizedClient, "this client is not registered here with this redirect_uri");
        let client = param("client_id").and_then(KeyId::parse).ok_or(unknown.clone())?;
        let key =
            self.sessions.get_active_api_key(client, false).await.map_err(replace_unless_transient(unknown.clone()))?;
        let redirect_uri = key
            .redirect_uris
            .into_iter()
            .find(|uri| param("redirect_uri") == Some(uri) && Scopes(key.scopes).has(Scope::SignIn));
        let wanted: Vec<&str> = param("scope").unwrap_or_default().split(' ').collect();
        let challenge =
            param("code_challenge").filter(|it| it.len() == 43 && param("code_challenge_method") == Some("S256"));
        let errors = [
            (param("response_type") != Some("code"), "unsupported_response_type"),
            (!wanted.contains(&"openid"), "invalid_scope"),
            (challenge.is_none() || param("nonce").is_some_and(|nonce| nonce.len() > 500), "invalid_request"),
            (param("prompt") == Some("none"), "consent_required"),
        ];
        Ok(OAuthAuthorizationRequest {
            redirect_uri: redirect_uri.ok_or(unknown)?,
            client_name: key.name,
            organisation: self.ctx.organisation_name(client.0).await.unwrap_or_default(),
            error: errors.into_iter().find_map(|(is_it, error)| is_it.then_some(error)),
            client,
            state: param("state").map(str::to_owned),
            nonce: param("nonce").map(str::to_owned),
            challenge: challenge.unwrap_or_default().to_owned(),
            scope: ["openid", "email", "profile"]
                .into_iter()
                .filter(|it| wanted.contains(it))
                .collect::<Vec<_>>()
                .join(" "),
        })
    }

    /// Builds the redirect back to the client, with a code if the user consented and an error otherwise.
    pub(crate) async fn authorization_redirect_url(
        &self,
        request: &OAuthAuthorizationRequest,
        allowed_by: Option<Caller>,
    ) -> Result<String, ServiceError> {
        let (name, value) = match (request.error, allowed_by) {
            (None, Some(caller)) => {
                let user = self.sessions.get_own_account(caller).await?.user;
                let secret = RawSecret::new(self.ctx.ids.draw());
                self.sessions
                    .change_account(user, AccountChange::PutLink(Purpose::Grant, secret.fingerprint(), AddressKey(0)))
                    .await?;
                let bound = binding(request.client, &request.redirect_uri, &request.challenge);
                let granted = AuthorizationCodePayload {
                    user,
                    secret: secret.expose(),
                    bound,
                    nonce: request.nonce.clone(),
                    scope: request.scope.clone(),
                };
                ("code", self.ctx.tokens.sign_payload("grant", granted, Millis::from_secs(60)).await?)
            }
            (error, _) => ("error", error.unwrap_or("access_denied").to_owned()),
        };
        self.ctx.tokens.ring().await?;
        let issuer = self.ctx.tokens.issuer();
        let pairs: Vec<_> = [(name, &*value), ("iss", &issuer)]
            .into_iter()
            .chain(request.state.as_deref().map(|state| ("state", state)))
            .collect();
        Ok(with_query(&request.redirect_uri, &pairs))
    }

    /// Authenticates the client and returns the token endpoint's response.
    pub(crate) async fn issue_oauth_token<'a>(
        &self,
        (id, secret): (&str, &str),
        param: impl Fn(&str) -> Option<&'a str>,
    ) -> Result<Value, ServiceError> {
        let client = KeyId::parse(id).ok_or(INVALID_CLIENT)?;
        let caller =
            self.sessions.verify_api_key(secret, true).await.map_err(replace_unless_transient(INVALID_CLIENT))?.caller;
        let caller = self
            .sessions
            .resolve_permissions(
                Some(caller).filter(|it| it.via == AuthSource::Key(client.1)).ok_or(INVALID_CLIENT)?,
                false,
            )
            .await?;
        match param("grant_type") {
            Some("client_credentials") => {
                let wanted = param("scope").map(|names| {
                    names.split(' ').map(|name| Scope::named(name).filter(|it| caller.scopes.has(*it))).collect()
                });
                let scopes: Scopes = wanted
                    .unwrap_or(Some(caller.scopes))
                    .ok_or(ServiceError::OAuth(Code::InvalidScope, "the API key lacks a requested scope"))?;
                let token = self.ctx.tokens.issue_for_caller(Caller { scopes, ..caller }, TOKEN_TTL_SECS, None).await?;
                Ok(
                    json!({"access_token": token, "token_type": "Bearer", "expires_in": TOKEN_TTL_SECS, "scope": scopes.names().join(" ")}),
                )
            }
            Some("authorization_code") => {
                let [code, redirect_uri, verifier] =
                    ["code", "redirect_uri", "code_verifier"].map(|name| param(name).unwrap_or_default());
                self.exchange_authorization_code(client, code, binding(client, redirect_uri, &challenge_of(verifier)))
                    .await
                    .map_err(replace_unless_transient(INVALID_GRANT))
            }
            _ => Err(ServiceError::OAuth(
                Code::UnsupportedGrantType,
                "grant_type must be client_credentials or authorization_code",
            )),
        }
    }

    async fn exchange_authorization_code(
        &self,
        client: KeyId,
        code: &str,
        shown: Fingerprint,
    ) -> Result<Value, ServiceError> {
        let AuthorizationCodePayload { user, secret, bound, nonce, scope } =
            self.ctx.tokens.verify_payload("grant", code).await?;
        if bound != shown {
            return Err(INVALID_GRANT);
        }
        self.sessions.change_account(user, AccountChange::UseGrant(RawSecret::new(secret).fingerprint())).await?;
        let mut claims = self.oidc_claims(user, &scope).await?;
        let now = self.ctx.tokens.now_secs();
        claims["iss"] = self.ctx.tokens.issuer().into();
        claims["aud"] = client.to_string().into();
        claims["iat"] = now.into();
        claims["exp"] = (now + TOKEN_TTL_SECS).into();
        nonce.into_iter().for_each(|nonce| claims["nonce"] = nonce.into());
        let access =
            self.ctx.tokens.sign_payload("userinfo", (user, &scope), Millis::from_secs(TOKEN_TTL_SECS)).await?;
        let id_token = self.ctx.tokens.id_token(claims).await?;
        Ok(
            json!({"access_token": access, "token_type": "Bearer", "expires_in": TOKEN_TTL_SECS, "scope": scope, "id_token": id_token}),
        )
    }

    /// Returns the UserInfo claims for an access token from the authorisation code flow.
    pub(crate) async fn get_oidc_user_info(&self, token: &str) -> Result<Value, ServiceError> {
        let read = async {
            let (user, scope): (UserId, String) = self.ctx.tokens.verify_payload("userinfo", token).await?;
            self.oidc_claims(user, &scope).await
        };
        read.await.map_err(replace_unless_transient(TokenError::Malformed.into()))
    }

    async fn oidc_claims(&self, user: UserId, scope: &str) -> Result<Value, ServiceError> {
        let account = self.sessions.read_account(user).await?.ok_or(INVALID_GRANT)?;
        let mut claims = json!({"sub": user.to_string()});
        if let Some(email) = account.email.as_deref().filter(|_| scope.contains("email")) {
            claims["email"] = email.into();
            claims["email_verified"] = account.is_confirmed.into();
        }
        if scope.contains("profile") {
            claims["name"] = account.wishes.name.into();
        }
        Ok(claims)
    }
}
