//! The endpoints for sessions.

use crate::bodies::accounts::{
    AddressInput, ConfirmInput, LinkInput, LoginInput, LogoutInput, MailInput, RefreshInput, RegisterInput, ResetInput,
    SignedInBody,
};
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};
use serde_json::json;

pub(super) const TAG: Tag = Tag {
    name: "Signing in",
    about: "Include a guest's token to merge the guest's queue tickets, holds and orders into the \
         account. The access token is valid for 15 minutes.",
};

const EMAIL: &str = "buyer@example.org";

const PASSWORD: &str = "plums ripen in october";

const TOKEN: &str = "AAGswN5e7QAAAAAAAAAAAQAAAAAAAAAAAAAAAAAAAAI";

/// Additional errors when requesting a token scoped to an organisation.
const ORGANISATION_ERRORS: &[Code] =
    &[Code::SecondFactorRequired, Code::SignInAgain, Code::WrongOrganisation, Code::SessionOver];

endpoints!(
    /// Creates an account and emails a confirmation link.
    ///
    /// The response does not reveal whether the email address is already registered; only the email sent to that
    /// address does. An unconfirmed account has the permissions of a guest for 30 days. A retry gets `already_exists`
    /// if the first session has ended: sign in instead.
    pub static REGISTER: Endpoint<(), RegisterInput, SignedInBody> = Endpoint::post("/api/v1/auth/register")
        .for_anybody()
        .takes_idempotency_key()
        .takes(|| json!({"email": EMAIL, "password": PASSWORD, "name": "A. Buyer"}))
        .returns(201, "The account's first session")
        .errors(&[
            Code::OutOfBounds,
            Code::WeakPassword,
            Code::NotRelayed,
            Code::InvalidToken,
            Code::SessionOver,
            Code::AlreadyExists,
        ]);

    /// Signs in with a password.
    pub static LOGIN: Endpoint<(), LoginInput, SignedInBody> = Endpoint::post("/api/v1/auth/login")
        .for_anybody()
        .takes_idempotency_key()
        .takes(|| json!({"email": EMAIL, "password": PASSWORD}))
        .returns(200, "The session")
        .errors(&[Code::WrongCredentials, Code::TooManyTries, Code::InvalidToken])
        .errors(ORGANISATION_ERRORS);

    /// Exchanges a refresh token for new tokens.
    ///
    /// Reusing a refresh token ends its session, unless the `Idempotency-Key` is also the same. Access to an
    /// organisation expires 24 hours after the second factor was verified or one hour after the last refresh, whichever
    /// comes first.
    pub static REFRESH: Endpoint<(), RefreshInput, SignedInBody> = Endpoint::post("/api/v1/auth/refresh")
        .for_anybody()
        .takes_idempotency_key()
        .takes(|| json!({"refreshToken": TOKEN}))
        .returns(200, "The session")
        .errors(ORGANISATION_ERRORS);

    /// Ends a session.
    pub static LOGOUT: Endpoint<(), LogoutInput, ()> = Endpoint::post("/api/v1/auth/logout")
        .for_anybody()
        .takes(|| json!({"refreshToken": TOKEN}))
        .returns_empty(204, "The session has ended");

    /// Emails a magic link or a password reset link.
    ///
    /// An address that is not confirmed yet gets its confirmation email again instead of a magic link.
    pub static ASK_FOR_LINK: Endpoint<(), MailInput, ()> = Endpoint::post("/api/v1/auth/mail")
        .for_anybody()
        .takes(|| json!({"email": EMAIL, "purpose": "signIn"}))
        .returns_empty(202, "Accepted, whether or not the address is registered")
        .errors(&[Code::OutOfBounds, Code::TooManyTries, Code::NotRelayed]);

    /// Emails an address the links of its tickets. No account is needed.
    pub static FIND_TICKETS: Endpoint<(), AddressInput, ()> = Endpoint::post("/api/v1/ticket-links")
        .for_anybody()
        .takes(|| json!({"email": EMAIL}))
        .returns_empty(202, "Accepted, whether or not the address has tickets")
        .errors(&[Code::OutOfBounds, Code::TooManyTries, Code::NotRelayed]);

    /// Signs in with a magic link.
    pub static LOGIN_BY_LINK: Endpoint<(), LinkInput, SignedInBody> = Endpoint::post("/api/v1/auth/link")
        .for_anybody()
        .takes_idempotency_key()
        .takes(|| json!({"token": TOKEN}))
        .returns(200, "The session")
        .errors(&[
            Code::NoSuchSignIn,
            Code::SecondFactorRequired,
            Code::WrongCredentials,
            Code::TooManyTries,
            Code::InvalidToken,
        ]);

    /// Confirms a new account's email address.
    ///
    /// It also confirms a change of address, so that this works on a device that is not signed in.
    pub static CONFIRM_ADDRESS: Endpoint<(), ConfirmInput, ()> = Endpoint::post("/api/v1/auth/confirm")
        .for_anybody()
        .takes(|| json!({"token": TOKEN}))
        .returns_empty(204, "Confirmed")
        .errors(&[
            Code::NoSuchSignIn,
            Code::WrongCredentials,
            Code::TooManyTries,
            Code::AddressTaken,
            Code::InvalidToken,
        ]);

    /// Sets a password with a reset link, and ends all sessions.
    pub static RESET_PASSWORD: Endpoint<(), ResetInput, ()> = Endpoint::post("/api/v1/auth/reset")
        .for_anybody()
        .takes(|| json!({"token": TOKEN, "password": PASSWORD}))
        .returns_empty(204, "Updated")
        .errors(&[Code::NoSuchSignIn, Code::WeakPassword, Code::AddressTaken]);
);
