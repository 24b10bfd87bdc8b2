//! Members, API keys, the audit log and personal data.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    AddressRecords, ApiKey, ApiKeyId, AuditEntry, Client, Erasure, Error, IdempotencyKey, Invitation, InvitationId,
    List, Member, MemberRole, NewApiKey, Retention, ShopBuyer, ShowtimeId, Team, Token, UserId,
};
use http::Method;
use serde_json::json;

/// Teams. These calls require an organiser's token.
impl<C: Connector> Client<C> {
    /// The members and pending invitations.
    pub async fn team(&self, token: &Token, limit: Option<u32>, cursor: Option<&str>) -> Result<Team, Error> {
        self.fetch_json(Call::get("/members").token(token).page(limit, cursor)).await
    }

    /// A member.
    pub async fn member(&self, token: &Token, member: &UserId) -> Result<Member, Error> {
        self.fetch_json(Call::get(segments!["members", member]).token(token)).await
    }

    /// Changes a member's role.
    pub async fn change_member(&self, token: &Token, member: &UserId, role: MemberRole) -> Result<(), Error> {
        self.send_no_content(
            Call::new(Method::PATCH, segments!["members", member]).token(token).json(&json!({"role": role})),
        )
        .await
    }

    /// Removes a member, and revokes their API keys and scanners.
    pub async fn remove_member(&self, token: &Token, member: &UserId) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["members", member]).token(token)).await
    }

    /// Removes a member, and takes over their API keys and scanners.
    pub async fn remove_member_keeping_keys(&self, token: &Token, member: &UserId) -> Result<(), Error> {
        let call = Call::new(Method::DELETE, segments!["members", member]).query("revokeKeys", Some("false"));
        self.send_no_content(call.token(token)).await
    }

    /// Requires a member to present their second factor again on every device.
    pub async fn sign_member_out(&self, token: &Token, member: &UserId) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["members", member, "sessions"]).token(token)).await
    }

    /// Removes the second factors of a colleague who belongs to no other organisation, and signs them out.
    pub async fn reset_member_second_factors(&self, token: &Token, member: &UserId) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["members", member, "second-factors"]).token(token))
            .await
    }

    /// Invites a member by email.
    pub async fn invite(
        &self,
        token: &Token,
        email: &str,
        role: MemberRole,
        key: &IdempotencyKey,
    ) -> Result<Invitation, Error> {
        self.fetch_json(Call::post("/invitations").token(token).key(key).json(&json!({"email": email, "role": role})))
            .await
    }

    /// Withdraws an invitation.
    pub async fn withdraw_invitation(&self, token: &Token, invitation: &InvitationId) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["invitations", invitation]).token(token)).await
    }

    /// Creates an API key. Only this response has its secret.
    pub async fn add_api_key(&self, token: &Token, new: &NewApiKey, key: &IdempotencyKey) -> Result<ApiKey, Error> {
        self.fetch_json(Call::post("/api-keys").token(token).key(key).json(new)).await
    }

    /// The API keys whose creator has left, or has lost the role for them.
    pub async fn ownerless_api_keys(&self, token: &Token) -> Result<Vec<ApiKey>, Error> {
        let list: List<_> =
            self.fetch_json(Call::get("/api-keys").token(token).query("ownerless", Some("true"))).await?;
        Ok(list.items)
    }

    /// The API keys. `suspended` selects the suspended ones, or the others.
    pub async fn api_keys(&self, token: &Token, suspended: Option<bool>) -> Result<Vec<ApiKey>, Error> {
        let list: List<_> = self
            .fetch_json(
                Call::get("/api-keys").token(token).query("suspended", suspended.map(|it| it.to_string()).as_deref()),
            )
            .await?;
        Ok(list.items)
    }

    /// The API keys and scanners that a member created.
    pub async fn api_keys_created_by(&self, token: &Token, member: &UserId) -> Result<Vec<ApiKey>, Error> {
        let call = Call::get("/api-keys").query("createdBy", Some(&member.to_string()));
        let list: List<_> = self.fetch_json(call.token(token)).await?;
        Ok(list.items)
    }

    /// An API key without its secret.
    pub async fn api_key(&self, token: &Token, id: &ApiKeyId) -> Result<ApiKey, Error> {
        self.fetch_json(Call::get(segments!["api-keys", id]).token(token)).await
    }

    /// Confirms an API key that is suspended or has lost its owner.
    pub async fn confirm_api_key(&self, token: &Token, id: &ApiKeyId) -> Result<(), Error> {
        self.send_no_content(Call::post(segments!["api-keys", id, "confirm"]).token(token)).await
    }

    /// Revokes an API key.
    pub async fn remove_api_key(&self, token: &Token, id: &ApiKeyId) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["api-keys", id]).token(token)).await
    }

    /// Signs in your shop's customer `subject`. The token must be an API key with the scope `buyers`.
    pub async fn shop_buyer(
        &self,
        token: &Token,
        subject: &str,
        showtime: Option<&ShowtimeId>,
    ) -> Result<ShopBuyer, Error> {
        self.fetch_json(Call::post("/buyers").token(token).json(&json!({"subject": subject, "showtimeId": showtime})))
            .await
    }

    /// The audit log, newest first. `subject` is the id of an order, showtime, event or venue.
    pub async fn audit_log(
        &self,
        token: &Token,
        subject: Option<&str>,
        limit: Option<u32>,
        cursor: Option<&str>,
    ) -> Result<List<AuditEntry>, Error> {
        self.fetch_json(Call::get("/audit-log").token(token).page(limit, cursor).query("subject", subject)).await
    }

    /// The retention period for personal data.
    pub async fn retention(&self, token: &Token) -> Result<Retention, Error> {
        self.fetch_json(Call::get("/retention").token(token)).await
    }

    /// Sets the retention period. `None` keeps personal data indefinitely.
    pub async fn change_retention(&self, token: &Token, months: Option<u16>) -> Result<Retention, Error> {
        self.fetch_json(Call::new(Method::PATCH, "/retention").token(token).json(&json!({"months": months}))).await
    }

    /// Like [`change_retention`](Self::change_retention), but also works with gateways before version 0.4.
    pub async fn set_retention(&self, token: &Token, months: Option<u16>) -> Result<Retention, Error> {
        self.fetch_json(Call::post("/retention").token(token).json(&json!({"months": months}))).await
    }

    /// A person's waitlist entries and received tickets.
    pub async fn address_records(&self, token: &Token, email: &str) -> Result<AddressRecords, Error> {
        self.fetch_json(Call::get("/address-records").token(token).query("email", Some(email))).await
    }

    /// Erases a buyer's name and email address from the organisation's records.
    pub async fn erase_person(&self, token: &Token, email: &str) -> Result<Erasure, Error> {
        self.fetch_json(Call::post("/erasures").token(token).json(&json!({"email": email}))).await
    }
}
