//! The endpoints for organisations.

use crate::bodies::accounts::AddressInput;
use crate::bodies::teams::{
    InvitationBody, InvitationInput, OrganisationBody, OrganisationInput, OrganisationList, OrganisationPatch,
};
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};
use crate::ids::OrganisationId;
use serde_json::json;

pub(super) const TAG: Tag = Tag { name: "Organisations", about: "The tenants of a cluster." };

const EMAIL: &str = "buyer@example.org";

endpoints!(
    /// Lists the organisations.
    pub static LIST_ORGANISATIONS: Endpoint<(), (), OrganisationList> =
        Endpoint::get("/api/v1/admin/organisations").for_operators().paged().returns(200, "The organisations");

    /// Returns an organisation.
    pub static GET_ORGANISATION: Endpoint<OrganisationId, (), OrganisationBody> =
        Endpoint::get("/api/v1/admin/organisations/{organisation}").for_operators().returns(200, "The organisation");

    /// Creates an organisation, unless its name is taken.
    pub static ADD_ORGANISATION: Endpoint<(), OrganisationInput, OrganisationBody> =
        Endpoint::post("/api/v1/admin/organisations")
            .for_operators()
            .takes_idempotency_key()
            .takes(|| json!({"name": "Theatre Royal"}))
            .returns(201, "The organisation")
            .errors(&[Code::OutOfBounds]);

    /// Renames, closes or reopens an organisation. Closing fails if it has upcoming showtimes.
    pub static CHANGE_ORGANISATION: Endpoint<OrganisationId, OrganisationPatch, OrganisationBody> =
        Endpoint::patch("/api/v1/admin/organisations/{organisation}")
            .for_operators()
            .takes(|| json!({"name": "New Theatre Royal"}))
            .returns(200, "The organisation")
            .errors(&[Code::OutOfBounds, Code::InUse]);

    /// Invites a member to an organisation, such as its first admin.
    ///
    /// The invitation is single-use, bound to this email address and valid for seven days. It replaces any earlier
    /// invitation to the same address.
    pub static INVITE_TO: Endpoint<OrganisationId, InvitationInput, InvitationBody> =
        Endpoint::post("/api/v1/admin/organisations/{organisation}/invitations")
            .for_operators()
            .takes_idempotency_key()
            .takes(|| json!({"email": "door@theatre.example", "role": "door"}))
            .returns(201, "The invitation")
            .errors(&[Code::OutOfBounds, Code::AlreadyExists, Code::NotRelayed, Code::NoSuchSignIn]);

    /// Ends all sessions of an account, by email address.
    pub static SIGN_ACCOUNT_OUT: Endpoint<(), AddressInput, ()> = Endpoint::post("/api/v1/admin/sign-outs")
        .for_operators()
        .takes(|| json!({"email": EMAIL}))
        .returns_empty(204, "The sessions have ended")
        .errors(&[Code::OutOfBounds, Code::NoSuchUser]);

    /// Removes the second factors of an account and ends its sessions, by email address.
    pub static RESET_ACCOUNT_SECOND_FACTORS: Endpoint<(), AddressInput, ()> =
        Endpoint::post("/api/v1/admin/second-factor-resets")
            .for_operators()
            .takes(|| json!({"email": EMAIL}))
            .returns_empty(204, "The account has no second factor")
            .errors(&[Code::OutOfBounds, Code::NoSuchUser]);
);
