//! OAuth 2 and OpenID Connect for programs. A client is an API key: its id, and its text as the secret.
//!
//! A program that signs somebody in learns their name and address. It gets no token that buys or reads orders.

use super::api_keys::KeyId;
use super::account_store::stored;
use crate::services::state::Desk;
use crate::common::error::{Fault, TokenFault};
use crate::tokens::{Caller, Via};
use serde_json::{Value, json};
use vestibule_api::Code;
use vestibule_api::rights::{Scope, Scopes};
use vestibule_engine::{AccountChange, AddressKey, Millis, Purpose, UserId};
use vestibule_auth::provider::{challenge_of, with_query};

/// How long the tokens of programs live, in seconds.
const LIFE_SECS: u64 = 15 * 60;
const NO_CLIENT: Fault = Fault::OAuth(Code::InvalidClient, "this program is not registered here");
const NO_GRANT: Fault = Fault::OAuth(Code::InvalidGrant, "the code is wrong, used or over");

/// A program asks who somebody is.
pub(crate) struct Authorization {
    /// The name of its key.
    pub(crate) program: String,
    /// The name of its house.
    pub(crate) house: String,
    /// The error of OAuth with which the browser is sent back at once, if the request is not as it must be.
    pub(crate) error: Option<&'static str>,
    client: KeyId,
    redirect_uri: String,
    state: Option<String>,
    nonce: Option<String>,
    challenge: String,
    scope: String,
}

/// In a code: whose it is, its secret, a fingerprint of client, address and challenge, the nonce, and the scope.
type Granted = (UserId, u128, u128, Option<String>, String);

fn binding(client: KeyId, redirect_uri: &str, challenge: &str) -> u128 {
    vestibule_engine::fingerprint(&[client.to_string().as_bytes(), redirect_uri.as_bytes(), challenge.as_bytes()])
}

fn unless_accident(other: Fault) -> impl Fn(Fault) -> Fault {
    move |fault| if fault.is_accident() { fault } else { other.clone() }
}

impl Desk {
    /// Reads the parameters of a request for a code. With a wrong client or address, nobody is sent anywhere.
    pub(crate) async fn read_authorization<'a>(
        &self,
        text: impl Fn(&str) -> Option<&'a str>,
    ) -> Result<Authorization, Fault> {
        let unknown =
            Fault::OAuth(Code::UnauthorizedClient, "this client is not registered here with this redirect_uri");
        let client = text("client_id").and_then(KeyId::named).ok_or(unknown.clone())?;
        let key = self.live_key(client, false).await.map_err(unless_accident(unknown.clone()))?;
        let redirect_uri = key
            .redirect_uris
            .into_iter()
            .find(|uri| text("redirect_uri") == Some(uri) && Scopes(key.scopes).has(Scope::SignIn));
        let wanted: Vec<&str> = text("scope").unwrap_or_default().split(' ').collect();
        let challenge =
            text("code_challenge").filter(|it| it.len() == 43 && text("code_challenge_method") == Some("S256"));
        let errors = [
            (text("response_type") != Some("code"), "unsupported_response_type"),
            (!wanted.contains(&"openid"), "invalid_scope"),
            (challenge.is_none() || text("nonce").is_some_and(|nonce| nonce.len() > 500), "invalid_request"),
            (text("prompt") == Some("none"), "consent_required"),
        ];
        Ok(Authorization {
            redirect_uri: redirect_uri.ok_or(unknown)?,
            program: key.name,
            house: self.house_name(client.0).await.unwrap_or_default(),
            error: errors.into_iter().find_map(|(is_it, error)| is_it.then_some(error)),
            client,
            state: text("state").map(str::to_owned),
            nonce: text("nonce").map(str::to_owned),
            challenge: challenge.unwrap_or_default().to_owned(),
            scope: ["openid", "email", "profile"]
                .into_iter()
                .filter(|it| wanted.contains(it))
                .collect::<Vec<_>>()
                .join(" "),
        })
    }

    /// Where the browser goes back to: with a code if this caller has allowed it, and else with an error.
    pub(crate) async fn answer_authorization(
        &self,
        asked: &Authorization,
        allowed_by: Option<Caller>,
    ) -> Result<String, Fault> {
        let (name, value) = match (asked.error, allowed_by) {
            (None, Some(caller)) => {
                let ((user, ..), secret) = (self.own_account(caller).await?, self.ids.draw());
                self.change_account(user, AccountChange::PutLink(Purpose::Grant, stored(secret), AddressKey(0)))
                    .await?;
                let bound = binding(asked.client, &asked.redirect_uri, &asked.challenge);
                let granted: Granted = (user, secret, bound, asked.nonce.clone(), asked.scope.clone());
                ("code", self.tokens.seal("grant", granted, Millis::from_secs(60)).await?)
            }
            (error, _) => ("error", error.unwrap_or("access_denied").to_owned()),
        };
        self.tokens.ring().await?;
        let issuer = self.tokens.issuer();
        let pairs: Vec<_> = [(name, &*value), ("iss", &issuer)]
            .into_iter()
            .chain(asked.state.as_deref().map(|state| ("state", state)))
            .collect();
        Ok(with_query(&asked.redirect_uri, &pairs))
    }

    /// The answer of the token endpoint to a client with this id and secret.
    pub(crate) async fn grant_token<'a>(
        &self,
        (id, secret): (&str, &str),
        text: impl Fn(&str) -> Option<&'a str>,
    ) -> Result<Value, Fault> {
        let client = KeyId::named(id).ok_or(NO_CLIENT)?;
        let caller = self.verify_key(secret, true).await.map_err(unless_accident(NO_CLIENT))?.caller;
        let caller =
            self.look_up(Some(caller).filter(|it| it.via == Via::Key(client.1)).ok_or(NO_CLIENT)?, false).await?;
        match text("grant_type") {
            Some("client_credentials") => {
                let wanted = text("scope").map(|names| {
                    names.split(' ').map(|name| Scope::named(name).filter(|it| caller.scopes.has(*it))).collect()
                });
                let scopes: Scopes = wanted
                    .unwrap_or(Some(caller.scopes))
                    .ok_or(Fault::OAuth(Code::InvalidScope, "the key lacks a scope"))?;
                let token = self.tokens.of_caller(Caller { scopes, ..caller }, LIFE_SECS, None).await?;
                Ok(
                    json!({"access_token": token, "token_type": "Bearer", "expires_in": LIFE_SECS, "scope": scopes.names().join(" ")}),
                )
            }
            Some("authorization_code") => {
                let [code, redirect_uri, verifier] =
                    ["code", "redirect_uri", "code_verifier"].map(|name| text(name).unwrap_or_default());
                self.exchange_code(client, code, binding(client, redirect_uri, &challenge_of(verifier)))
                    .await
                    .map_err(unless_accident(NO_GRANT))
            }
            _ => Err(Fault::OAuth(Code::UnsupportedGrantType, "there are client_credentials and authorization_code")),
        }
    }

    async fn exchange_code(&self, client: KeyId, code: &str, shown: u128) -> Result<Value, Fault> {
        let (user, secret, bound, nonce, scope): Granted = self.tokens.open("grant", code).await?;
        if bound != shown {
            return Err(NO_GRANT);
        }
        self.change_account(user, AccountChange::UseGrant(stored(secret))).await?;
        let (mut claims, now) = (self.claims_of(user, &scope).await?, self.tokens.now_secs());
        (claims["iss"], claims["aud"]) = (self.tokens.issuer().into(), client.to_string().into());
        (claims["iat"], claims["exp"]) = (now.into(), (now + LIFE_SECS).into());
        nonce.into_iter().for_each(|nonce| claims["nonce"] = nonce.into());
        let access = self.tokens.seal("userinfo", (user, &scope), Millis::from_secs(LIFE_SECS)).await?;
        let id_token = self.tokens.id_token(claims).await?;
        Ok(
            json!({"access_token": access, "token_type": "Bearer", "expires_in": LIFE_SECS, "scope": scope, "id_token": id_token}),
        )
    }

    /// Whom the access token of a code is about.
    pub(crate) async fn user_info(&self, token: &str) -> Result<Value, Fault> {
        let read = async {
            let (user, scope): (UserId, String) = self.tokens.open("userinfo", token).await?;
            self.claims_of(user, &scope).await
        };
        read.await.map_err(unless_accident(TokenFault::Malformed.into()))
    }

    async fn claims_of(&self, user: UserId, scope: &str) -> Result<Value, Fault> {
        let (account, mut claims) = (self.read_account(user).await?.ok_or(NO_GRANT)?, json!({"sub": user.to_string()}));
        if let Some(email) = account.email.as_deref().filter(|_| scope.contains("email")) {
            (claims["email"], claims["email_verified"]) = (email.into(), account.is_confirmed.into());
        }
        if scope.contains("profile") {
            claims["name"] = account.wishes.name.into();
        }
        Ok(claims)
    }
}
