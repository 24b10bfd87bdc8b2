//! The caller's account.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Account, AccountChange, AccountExport, AccountOrders, AccountSession, Client, Error, IdempotencyKey, List,
    Membership, OrganisationId, SessionId, Token,
};
use http::Method;
use serde_json::json;

/// Accounts. After `sign_in_again`, call [`reauthenticate`](Self::reauthenticate).
impl<C: Connector> Client<C> {
    /// The account.
    pub async fn account(&self, token: &Token) -> Result<Account, Error> {
        self.fetch_json(Call::get("/account").token(token)).await
    }

    /// Updates name, language and email preferences.
    pub async fn change_account(&self, token: &Token, change: &AccountChange) -> Result<Account, Error> {
        self.fetch_json(Call::new(Method::PATCH, "/account").token(token).json(change)).await
    }

    /// Deletes the account. Organisations keep their order records.
    pub async fn close_account(&self, token: &Token) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, "/account").token(token)).await
    }

    /// The account's orders. A summary is faster, and omits the buyer's name and the shop's reference.
    pub async fn account_orders(
        &self,
        token: &Token,
        is_summary: bool,
        limit: Option<u32>,
        cursor: Option<&str>,
    ) -> Result<AccountOrders, Error> {
        self.fetch_json(
            Call::get("/account/orders")
                .token(token)
                .page(limit, cursor)
                .query("view", is_summary.then_some("summary")),
        )
        .await
    }

    /// Exports the user's personal data.
    pub async fn export_account(&self, token: &Token) -> Result<AccountExport, Error> {
        self.fetch_json(Call::get("/account/export").token(token)).await
    }

    /// The active sessions, oldest first.
    pub async fn account_sessions(&self, token: &Token) -> Result<Vec<AccountSession>, Error> {
        let list: List<_> = self.fetch_json(Call::get("/account/sessions").token(token)).await?;
        Ok(list.items)
    }

    /// Ends a session. The id `others` ends all but the current one.
    pub async fn end_session(&self, token: &Token, session: &SessionId) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["account", "sessions", session]).token(token)).await
    }

    /// Sends the confirmation email again.
    pub async fn resend_confirmation(&self, token: &Token) -> Result<(), Error> {
        self.send_no_content(Call::post("/account/confirmation").token(token)).await
    }

    /// Sets the password, and ends all other sessions.
    pub async fn set_password(&self, token: &Token, password: &str) -> Result<(), Error> {
        self.send_no_content(Call::post("/account/password").token(token).json(&json!({"password": password}))).await
    }

    /// Emails a confirmation link to a new address.
    pub async fn request_email_change(&self, token: &Token, email: &str) -> Result<(), Error> {
        self.send_no_content(Call::post("/account/email").token(token).json(&json!({"email": email}))).await
    }

    /// Confirms a change of address with the token at the end of the emailed link.
    pub async fn confirm_email_change(&self, token: &Token, link_token: &str) -> Result<Account, Error> {
        self.fetch_json(Call::post("/account/email/confirm").token(token).json(&json!({"token": link_token}))).await
    }

    /// Reauthenticates for ten minutes with a second-factor code or, without a second factor, the password.
    pub async fn reauthenticate(&self, token: &Token, secret: &str) -> Result<(), Error> {
        self.send_no_content(Call::post("/account/proof").token(token).json(&json!({"secret": secret}))).await
    }

    /// Sets up a TOTP authenticator from its base32 secret and current code. Returns any new recovery codes.
    pub async fn set_authenticator(
        &self,
        token: &Token,
        secret: &str,
        code: &str,
        key: &IdempotencyKey,
    ) -> Result<Vec<String>, Error> {
        #[derive(serde::Deserialize)]
        #[serde(rename_all = "camelCase")]
        struct Recovery {
            recovery_codes: Vec<String>,
        }
        let recovery: Recovery = self
            .fetch_json(
                Call::post("/account/authenticator")
                    .token(token)
                    .key(key)
                    .json(&json!({"secret": secret, "code": code})),
            )
            .await?;
        Ok(recovery.recovery_codes)
    }

    /// Removes the TOTP authenticator.
    pub async fn remove_authenticator(&self, token: &Token) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, "/account/authenticator").token(token)).await
    }

    /// The organisations that the user belongs to.
    pub async fn memberships(&self, token: &Token) -> Result<Vec<Membership>, Error> {
        let list: List<_> = self.fetch_json(Call::get("/account/memberships").token(token)).await?;
        Ok(list.items)
    }

    /// Accepts an invitation with the token at the end of the emailed link.
    pub async fn accept_invitation(&self, token: &Token, link_token: &str) -> Result<Membership, Error> {
        self.fetch_json(Call::post("/account/memberships").token(token).json(&json!({"token": link_token}))).await
    }

    /// Leaves an organisation.
    pub async fn leave_organisation(&self, token: &Token, organisation: &OrganisationId) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["account", "memberships", organisation]).token(token))
            .await
    }
}
