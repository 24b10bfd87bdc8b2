//! Operator endpoints for the tenants of a cluster.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Client, Error, IdempotencyKey, Invitation, List, MemberRole, Organisation, OrganisationChange, OrganisationId,
    Token,
};
use http::Method;
use serde_json::json;

/// Organisations. `token` is an operator's access token.
impl<C: Connector> Client<C> {
    /// The organisations, oldest first.
    pub async fn organisations(
        &self,
        token: &Token,
        limit: Option<u32>,
        cursor: Option<&str>,
    ) -> Result<List<Organisation>, Error> {
        self.fetch_json(Call::get("/admin/organisations").token(token).page(limit, cursor)).await
    }

    /// An organisation.
    pub async fn organisation(&self, token: &Token, id: &OrganisationId) -> Result<Organisation, Error> {
        self.fetch_json(Call::get(segments!["admin", "organisations", id]).token(token)).await
    }

    /// Creates an organisation, or returns the one with this name.
    pub async fn add_organisation(
        &self,
        token: &Token,
        name: &str,
        key: &IdempotencyKey,
    ) -> Result<Organisation, Error> {
        self.fetch_json(Call::post("/admin/organisations").token(token).key(key).json(&json!({"name": name}))).await
    }

    /// Renames, closes or reopens an organisation.
    pub async fn change_organisation(
        &self,
        token: &Token,
        id: &OrganisationId,
        change: &OrganisationChange,
    ) -> Result<Organisation, Error> {
        self.fetch_json(Call::new(Method::PATCH, segments!["admin", "organisations", id]).token(token).json(change))
            .await
    }

    /// Invites a member to an organisation, such as its first admin.
    pub async fn invite_to(
        &self,
        token: &Token,
        id: &OrganisationId,
        email: &str,
        role: MemberRole,
        key: &IdempotencyKey,
    ) -> Result<Invitation, Error> {
        self.fetch_json(
            Call::post(segments!["admin", "organisations", id, "invitations"])
                .token(token)
                .key(key)
                .json(&json!({"email": email, "role": role})),
        )
        .await
    }

    /// Removes the second factors of the account with this address, and ends its sessions.
    pub async fn reset_account_second_factors(&self, token: &Token, email: &str) -> Result<(), Error> {
        self.send_no_content(Call::post("/admin/second-factor-resets").token(token).json(&json!({"email": email})))
            .await
    }

    /// Ends all sessions of the account with this address.
    pub async fn sign_account_out(&self, token: &Token, email: &str) -> Result<(), Error> {
        self.send_no_content(Call::post("/admin/sign-outs").token(token).json(&json!({"email": email}))).await
    }
}
