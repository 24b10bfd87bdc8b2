//! The endpoints for accounts.

use crate::bodies::accounts::{
    AccountPatch, AddressInput, AuthenticatorInput, MembershipBody, MembershipList, OwnOrderList, PasswordInput,
    ProofInput, RecoveryBody, SessionList, TokenInput, UserBody,
};
use crate::bodies::address_records::AccountExportBody;
use crate::code::Code;
use crate::endpoint::ParameterType::OneOf;
use crate::endpoint::{Endpoint, Tag, endpoints, query};
use crate::ids::{OrganisationId, SessionId};
use serde_json::json;

pub(super) const TAG: Tag = Tag { name: "Accounts", about: "These operations require an account's access token." };

const EMAIL: &str = "buyer@example.org";

const PASSWORD: &str = "plums ripen in october";

const TOKEN: &str = "AAGswN5e7QAAAAAAAAAAAQAAAAAAAAAAAAAAAAAAAAI";

endpoints!(
    /// Returns the account.
    pub static GET_ACCOUNT: Endpoint<(), (), UserBody> =
        Endpoint::get("/api/v1/account").for_owner().returns(200, "The account").errors(&[Code::WrongRole]);

    /// Updates name, language and email preferences.
    pub static CHANGE_ACCOUNT: Endpoint<(), AccountPatch, UserBody> = Endpoint::patch("/api/v1/account")
        .for_owner()
        .takes(|| json!({"reminders": false}))
        .returns(200, "The account")
        .errors(&[Code::OutOfBounds])
        .errors(&[Code::WrongRole]);

    /// Lists orders placed with your account or confirmed email.
    ///
    /// With a token from `POST /buyers`, this lists that buyer's orders.
    pub static LIST_OWN_ORDERS: Endpoint<(), (), OwnOrderList> = Endpoint::get("/api/v1/account/orders")
        .for_owner()
        .parameters(&[query(
            "view",
            OneOf(&["full", "summary"]),
            "`summary` is faster, and omits the buyer's name and the shop's reference. Default `full`.",
        )])
        .paged()
        .returns(200, "The orders")
        .errors(&[Code::WrongRole]);

    /// Exports all your personal data.
    pub static EXPORT_ACCOUNT: Endpoint<(), (), AccountExportBody> = Endpoint::get("/api/v1/account/export")
        .for_owner()
        .returns(200, "The export, as a download")
        .errors(&[Code::WrongRole]);

    /// Lists your sessions.
    pub static LIST_SESSIONS: Endpoint<(), (), SessionList> = Endpoint::get("/api/v1/account/sessions")
        .for_owner()
        .returns(200, "The active sessions")
        .errors(&[Code::WrongRole]);

    /// Ends a session.
    pub static END_SESSION: Endpoint<SessionId, (), ()> = Endpoint::delete("/api/v1/account/sessions/{session}")
        .for_owner()
        .returns_empty(204, "The session has ended")
        .errors(&[Code::WrongRole]);

    /// Resends the confirmation email.
    pub static ASK_FOR_CONFIRMATION: Endpoint<(), (), ()> = Endpoint::post("/api/v1/account/confirmation")
        .for_owner()
        .returns_empty(202, "Queued for delivery")
        .errors(&[Code::OutOfBounds, Code::TooManyTries])
        .errors(&[Code::WrongRole]);

    /// Confirms a change of email address.
    pub static TAKE_ADDRESS: Endpoint<(), TokenInput, UserBody> = Endpoint::post("/api/v1/account/email/confirm")
        .for_owner()
        .takes(|| json!({"token": TOKEN}))
        .returns(200, "The account")
        .errors(&[Code::NoSuchSignIn, Code::OtherAddress, Code::AddressTaken])
        .errors(&[Code::WrongRole]);

    /// Reauthenticates after a `sign_in_again` error.
    pub static PROVE: Endpoint<(), ProofInput, ()> = Endpoint::post("/api/v1/account/proof")
        .for_owner()
        .takes(|| json!({"secret": "287082"}))
        .returns_empty(204, "Reauthenticated for ten minutes")
        .errors(&[Code::WrongCredentials, Code::TooManyTries])
        .errors(&[Code::WrongRole]);

    /// Lists the organisations you belong to.
    pub static LIST_MEMBERSHIPS: Endpoint<(), (), MembershipList> = Endpoint::get("/api/v1/account/memberships")
        .for_owner()
        .returns(200, "The memberships")
        .errors(&[Code::WrongRole]);

    /// Accepts an invitation sent to your confirmed email.
    pub static ACCEPT_INVITATION: Endpoint<(), TokenInput, MembershipBody> =
        Endpoint::post("/api/v1/account/memberships")
            .for_owner()
            .takes(|| json!({"token": TOKEN}))
            .returns(201, "The membership")
            .errors(&[Code::NoSuchSignIn, Code::OtherAddress, Code::LastAdmin])
            .errors(&[Code::WrongRole]);

    /// Deletes the account. Organisations keep their order records.
    pub static CLOSE_ACCOUNT: Endpoint<(), (), ()> = Endpoint::delete("/api/v1/account")
        .for_owner()
        .returns_empty(204, "Deleted")
        .errors(&[Code::LastAdmin])
        .errors(&[Code::SignInAgain, Code::WrongRole]);

    /// Sets the password, and ends all other sessions.
    pub static SET_PASSWORD: Endpoint<(), PasswordInput, ()> = Endpoint::post("/api/v1/account/password")
        .for_owner()
        .takes(|| json!({"password": PASSWORD}))
        .returns_empty(204, "Updated")
        .errors(&[Code::WeakPassword, Code::OutOfBounds])
        .errors(&[Code::SignInAgain, Code::WrongRole]);

    /// Emails a confirmation link to a new address.
    ///
    /// An unconfirmed account can correct its address this way. The links sent to its first address stop working.
    pub static WANT_ADDRESS: Endpoint<(), AddressInput, ()> = Endpoint::post("/api/v1/account/email")
        .for_owner()
        .takes(|| json!({"email": EMAIL}))
        .returns_empty(202, "Accepted, even if another account has the address")
        .errors(&[Code::OutOfBounds, Code::TooManyTries, Code::NotRelayed])
        .errors(&[Code::SignInAgain, Code::WrongRole]);

    /// Sets up a TOTP authenticator as the second factor.
    pub static SET_AUTHENTICATOR: Endpoint<(), AuthenticatorInput, RecoveryBody> =
        Endpoint::post("/api/v1/account/authenticator")
            .for_owner()
            .takes_idempotency_key()
            .takes(|| json!({"secret": "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ", "code": "287082"}))
            .returns(200, "The authenticator is set up, and the session is two-factor verified")
            .errors(&[Code::OutOfBounds])
            .errors(&[Code::SignInAgain, Code::WrongRole]);

    /// Removes the TOTP authenticator.
    pub static REMOVE_AUTHENTICATOR: Endpoint<(), (), ()> = Endpoint::delete("/api/v1/account/authenticator")
        .for_owner()
        .returns_empty(204, "Removed")
        .errors(&[Code::OutOfBounds])
        .errors(&[Code::SignInAgain, Code::WrongRole]);

    /// Leaves an organisation.
    pub static LEAVE_ORGANISATION: Endpoint<OrganisationId, (), ()> =
        Endpoint::delete("/api/v1/account/memberships/{organisation}")
            .for_owner()
            .returns_empty(204, "The membership has ended")
            .errors(&[Code::LastAdmin])
            .errors(&[Code::SignInAgain, Code::WrongRole]);
);
