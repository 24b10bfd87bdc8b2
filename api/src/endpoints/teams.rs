//! The endpoints for teams.

use crate::bodies::accounts::AddressInput;
use crate::bodies::address_records::{AddressRecordsBody, ErasureBody, PersonExportBody};
use crate::bodies::teams::{
    ApiKeyBody, ApiKeyInput, ApiKeyList, AuditEntryList, InvitationBody, InvitationInput, MemberBody, MemberPatch,
    RetentionBody, RetentionInput, TeamBody,
};
use crate::code::Code;
use crate::endpoint::ParameterType::{Flag, Number, Text};
use crate::endpoint::{Endpoint, Tag, endpoints, query};
use crate::ids::{ApiKeyId, InvitationId, UserId};
use crate::rights::Scope;
use serde_json::json;

pub(super) const TAG: Tag =
    Tag { name: "Teams", about: "Members, API keys, the audit log, data retention and erasure." };

const EMAIL: &str = "buyer@example.org";

endpoints!(
    /// Lists members and pending invitations.
    pub static LIST_MEMBERS: Endpoint<(), (), TeamBody> =
        Endpoint::get("/api/v1/members").for_organisation(Scope::Team).paged().returns(200, "The team");

    /// Returns a member.
    pub static GET_MEMBER: Endpoint<UserId, (), MemberBody> =
        Endpoint::get("/api/v1/members/{member}").for_organisation(Scope::Team).returns(200, "The member");

    /// Invites a member by email.
    ///
    /// The invitation is single-use, bound to this email address and valid for seven days. It replaces any earlier
    /// invitation to the same address.
    pub static INVITE: Endpoint<(), InvitationInput, InvitationBody> = Endpoint::post("/api/v1/invitations")
        .for_organisation(Scope::Team)
        .takes_idempotency_key()
        .takes(|| json!({"email": "door@theatre.example", "role": "door"}))
        .returns(201, "The invitation")
        .errors(&[Code::OutOfBounds, Code::AlreadyExists, Code::NotRelayed, Code::NoSuchSignIn]);

    /// Withdraws an invitation.
    pub static WITHDRAW_INVITATION: Endpoint<InvitationId, (), ()> =
        Endpoint::delete("/api/v1/invitations/{invitation}")
            .for_organisation(Scope::Team)
            .returns_empty(204, "The invitation link is revoked");

    /// Changes a member's role.
    ///
    /// The member's API keys and scanners that the new role cannot create are suspended.
    pub static CHANGE_MEMBER: Endpoint<UserId, MemberPatch, ()> = Endpoint::patch("/api/v1/members/{member}")
        .for_organisation(Scope::Team)
        .takes(|| json!({"role": "finance"}))
        .returns_empty(204, "Updated")
        .errors(&[Code::LastAdmin]);

    /// Removes a member.
    pub static REMOVE_MEMBER: Endpoint<UserId, (), ()> = Endpoint::delete("/api/v1/members/{member}")
        .for_organisation(Scope::Team)
        .parameters(&[query(
            "revokeKeys",
            Flag,
            "`false` keeps the member's API keys and scanners, which become yours. Default `true`.",
        )])
        .returns_empty(204, "Access is revoked on all gateways within five seconds")
        .errors(&[Code::LastAdmin]);

    /// Requires a member to present their second factor again on every device.
    pub static SIGN_MEMBER_OUT: Endpoint<UserId, (), ()> = Endpoint::delete("/api/v1/members/{member}/sessions")
        .for_organisation(Scope::Team)
        .returns_empty(204, "The member is signed out");

    /// Removes the second factors of a colleague who belongs to no other organisation, and signs them out.
    pub static RESET_MEMBER_SECOND_FACTORS: Endpoint<UserId, (), ()> =
        Endpoint::delete("/api/v1/members/{member}/second-factors")
            .for_organisation(Scope::Team)
            .returns_empty(204, "The member must set up a new second factor");

    /// Creates an API key. API keys cannot create keys or members.
    pub static ADD_API_KEY: Endpoint<(), ApiKeyInput, ApiKeyBody> = Endpoint::post("/api/v1/api-keys")
        .for_organisation(Scope::Team)
        .takes_idempotency_key()
        .takes(|| json!({"name": "Shop", "scopes": ["buyers"], "expiresAt": "2027-06-30T00:00:00Z"}))
        .returns(201, "The API key, whose secret is returned only once")
        .errors(&[Code::OutOfBounds, Code::SignInAgain]);

    /// Lists API keys.
    pub static LIST_API_KEYS: Endpoint<(), (), ApiKeyList> = Endpoint::get("/api/v1/api-keys")
        .for_organisation(Scope::Team)
        .parameters(&[
            query("createdBy", Text, "Only the keys and scanners that this member created or confirmed."),
            query(
                "ownerless",
                Flag,
                "Only the keys whose creator has left or lost the role for them, or only the others.",
            ),
            query("suspended", Flag, "Only the suspended keys, or only the others."),
        ])
        .returns(200, "The keys that have not expired");

    /// Confirms an API key that is suspended or has lost its owner.
    ///
    /// You become the owner of a key that has none. A backup also has the keys that were revoked after it was taken.
    /// Revoke those again instead.
    pub static CONFIRM_API_KEY: Endpoint<ApiKeyId, (), ()> = Endpoint::post("/api/v1/api-keys/{key}/confirm")
        .for_organisation(Scope::Team)
        .returns_empty(204, "The key works");

    /// Returns an API key.
    pub static GET_API_KEY: Endpoint<ApiKeyId, (), ApiKeyBody> = Endpoint::get("/api/v1/api-keys/{key}")
        .for_organisation(Scope::Team)
        .returns(200, "The key without its secret");

    /// Revokes an API key.
    pub static REMOVE_API_KEY: Endpoint<ApiKeyId, (), ()> = Endpoint::delete("/api/v1/api-keys/{key}")
        .for_organisation(Scope::Team)
        .returns_empty(204, "The key stops working within five seconds");

    /// Lists audit log entries.
    pub static LIST_AUDIT_LOG: Endpoint<(), (), AuditEntryList> = Endpoint::get("/api/v1/audit-log")
        .for_organisation(Scope::Audit)
        .with_operation_id("listDeeds")
        .parameters(&[
            query("subject", Text, "Only entries for the order, showtime, event or venue with this id."),
            query("limit", Number(1, 200), "The page size. Default 50."),
            query("cursor", Text, "The `nextCursor` of the previous page."),
        ])
        .returns(200, "A page");

    /// Returns the retention period for personal data in orders.
    pub static GET_RETENTION: Endpoint<(), (), RetentionBody> =
        Endpoint::get("/api/v1/retention").for_organisation(Scope::Privacy).returns(200, "The setting");

    /// Sets the retention period. Seats, totals and payments are kept.
    pub static SET_RETENTION: Endpoint<(), RetentionInput, RetentionBody> = Endpoint::post("/api/v1/retention")
        .for_organisation(Scope::Privacy)
        .takes(|| json!({"months": 24}))
        .returns(200, "The setting")
        .errors(&[Code::OutOfBounds]);

    /// Finds a person's waitlist entries and received tickets.
    ///
    /// Use `GET /orders` to find the person's orders.
    pub static GET_ADDRESS_RECORDS: Endpoint<(), (), AddressRecordsBody> = Endpoint::get("/api/v1/address-records")
        .for_organisation(Scope::Privacy)
        .parameters(&[query("email", Text, "The person's email address. Required.")])
        .returns(200, "The records in your showtimes")
        .errors(&[Code::OutOfBounds]);

    /// Exports one person's data for an access request.
    pub static EXPORT_PERSON: Endpoint<(), AddressInput, PersonExportBody> =
        Endpoint::post("/api/v1/address-records/export")
            .for_organisation(Scope::Privacy)
            .audited_as("export-person")
            .takes(|| json!({"email": "buyer@example.org"}))
            .returns(200, "The data")
            .errors(&[Code::OutOfBounds]);

    /// Immediately erases a buyer's name and email address from your orders.
    ///
    /// Also ends the address's waitlist entries, and removes it from ticket transfers, queue contacts and order
    /// histories.
    pub static ERASE: Endpoint<(), AddressInput, ErasureBody> = Endpoint::post("/api/v1/erasures")
        .for_organisation(Scope::Privacy)
        .audited_as("erase")
        .takes(|| json!({"email": EMAIL}))
        .returns(200, "The result")
        .errors(&[Code::OutOfBounds]);
);
