//! Registration and sign-in.

use crate::client::{Call, Connector};
use crate::{Client, Error, IdempotencyKey, LinkPurpose, OrganisationId, SignedIn, Token};
use serde_json::json;

/// Signing in. `guest` is the token of a guest whose queue tickets, holds and orders the account takes over.
impl<C: Connector> Client<C> {
    /// Creates an account, and emails a confirmation link.
    pub async fn register(
        &self,
        email: &str,
        password: &str,
        name: &str,
        guest: Option<&Token>,
        key: &IdempotencyKey,
    ) -> Result<SignedIn, Error> {
        self.fetch_json(
            Call::post("/auth/register")
                .key(key)
                .optional_token(guest)
                .json(&json!({"email": email, "password": password, "name": name})),
        )
        .await
    }

    /// Signs in with a password. `code` is a TOTP or recovery code. With `organisation`, the token is that of a member.
    pub async fn log_in(
        &self,
        email: &str,
        password: &str,
        code: Option<&str>,
        organisation: Option<&OrganisationId>,
        guest: Option<&Token>,
        key: &IdempotencyKey,
    ) -> Result<SignedIn, Error> {
        let body = json!({"email": email, "password": password, "code": code, "organisationId": organisation});
        self.fetch_json(Call::post("/auth/login").key(key).optional_token(guest).json(&body)).await
    }

    /// Signs in with the token at the end of an emailed link.
    pub async fn log_in_by_link(
        &self,
        link_token: &str,
        code: Option<&str>,
        guest: Option<&Token>,
        key: &IdempotencyKey,
    ) -> Result<SignedIn, Error> {
        self.fetch_json(
            Call::post("/auth/link").key(key).optional_token(guest).json(&json!({"token": link_token, "code": code})),
        )
        .await
    }

    /// Exchanges a refresh token for new tokens. Reusing it with another key ends the session.
    pub async fn refresh_session(
        &self,
        refresh_token: &Token,
        organisation: Option<&OrganisationId>,
        key: &IdempotencyKey,
    ) -> Result<SignedIn, Error> {
        self.fetch_json(
            Call::post("/auth/refresh")
                .key(key)
                .json(&json!({"refreshToken": refresh_token, "organisationId": organisation})),
        )
        .await
    }

    /// Ends a session.
    pub async fn log_out(&self, refresh_token: &Token) -> Result<(), Error> {
        self.send_no_content(Call::post("/auth/logout").json(&json!({"refreshToken": refresh_token}))).await
    }

    /// Emails a sign-in link or a password reset link, if the address has an account.
    pub async fn request_link(&self, email: &str, purpose: LinkPurpose) -> Result<(), Error> {
        self.send_no_content(Call::post("/auth/mail").json(&json!({"email": email, "purpose": purpose}))).await
    }

    /// Emails an address the links of its tickets, if it has any. No account is needed.
    pub async fn find_tickets(&self, email: &str) -> Result<(), Error> {
        self.send_no_content(Call::post("/ticket-links").json(&json!({"email": email}))).await
    }

    /// Confirms a new account's address. This needs the account's password or its access token.
    pub async fn confirm_email(
        &self,
        link_token: &str,
        password: Option<&str>,
        account: Option<&Token>,
    ) -> Result<(), Error> {
        self.send_no_content(
            Call::post("/auth/confirm")
                .optional_token(account)
                .json(&json!({"token": link_token, "password": password})),
        )
        .await
    }

    /// Sets a password with the token of a reset link, and ends all sessions.
    pub async fn reset_password(&self, link_token: &str, password: &str) -> Result<(), Error> {
        self.send_no_content(Call::post("/auth/reset").json(&json!({"token": link_token, "password": password}))).await
    }
}
