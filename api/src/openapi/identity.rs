//! OpenAPI operations for accounts, teams, OAuth clients and sale entry rules.

use super::call::{Call, Group, call, flag, number, text};
use super::schemas::Schemas;
use crate::bodies::accounts::*;
use crate::bodies::address_records::{AccountExportBody, AddressRecordsBody, ErasureBody};
use crate::bodies::invitation_codes::{
    InvitationCodeInput, InvitationCodeUseBody, InvitationCodesBody, SharedCodeBody, SharedCodeInput,
    WithdrawCodesInput,
};
use crate::bodies::teams::*;
use crate::code::Code;
use serde_json::json;
use utoipa::openapi::RefOr;
use utoipa::openapi::schema::{Object, Schema, Type};

pub(super) const GROUPS: &[Group] = &[
    Group {
        name: "Signing in",
        about: "Include a guest's token to merge the guest's queue tickets, holds and orders into the \
         account. The access token is valid for 15 minutes.",
        calls: sessions,
    },
    Group { name: "Accounts", about: "These operations require an account's access token.", calls: accounts },
    Group { name: "Teams", about: "Members, API keys, the audit log, data retention and erasure.", calls: teams },
    Group { name: "Programs", about: "OAuth 2 and OpenID Connect, with API keys as clients.", calls: oauth },
    Group {
        name: "Fair places",
        about: "Entry rules control who may join a queue, or hold seats in a sale without a queue.",
        calls: entry_rules,
    },
    Group { name: "Organisations", about: "The tenants of a cluster.", calls: organisations },
];

const EMAIL: &str = "buyer@example.org";
const PASSWORD: &str = "plums ripen in october";
const TOKEN: &str = "AAGswN5e7QAAAAAAAAAAAQAAAAAAAAAAAAAAAAAAAAI";
const FORM: &str = "application/x-www-form-urlencoded";
/// Additional errors when requesting a token scoped to an organisation.
const ORGANISATION_ERRORS: [Code; 4] =
    [Code::SecondFactorRequired, Code::SignInAgain, Code::WrongOrganisation, Code::SessionOver];

/// A free-form object whose fields are defined by an external standard.
fn free_form_object(_: &mut Schemas) -> RefOr<Schema> {
    Object::builder()
        .schema_type(Type::Object)
        .additional_properties(Some(utoipa::openapi::schema::AdditionalProperties::FreeForm(true)))
        .into()
}

fn sessions() -> Vec<Call> {
    vec![
        call("register", "POST /auth/register", "Creates an account and emails a confirmation link.")
            .about(
                "The response does not reveal whether the email address is already registered; \
                 only the email sent to that address does. \
                 An unconfirmed account has the permissions of a guest for 30 days. \
                 A retry gets `already_exists` if the first session has ended: sign in instead.",
            )
            .takes_idempotency_key()
            .takes::<RegisterInput>(json!({"email": EMAIL, "password": PASSWORD, "name": "A. Buyer"}))
            .returns::<SignedInBody>(201, "The account's first session")
            .errors(&[
                Code::OutOfBounds,
                Code::WeakPassword,
                Code::NotRelayed,
                Code::InvalidToken,
                Code::SessionOver,
                Code::AlreadyExists,
            ]),
        call("login", "POST /auth/login", "Signs in with a password.")
            .takes_idempotency_key()
            .takes::<LoginInput>(json!({"email": EMAIL, "password": PASSWORD}))
            .returns::<SignedInBody>(200, "The session")
            .errors(&[Code::WrongCredentials, Code::TooManyTries, Code::InvalidToken])
            .errors(&ORGANISATION_ERRORS),
        call("refresh", "POST /auth/refresh", "Exchanges a refresh token for new tokens.")
            .about(
                "Reusing a refresh token ends its session, unless the `Idempotency-Key` is also the same. \
                 Access to an organisation expires 24 hours after the second factor was verified \
                 or one hour after the last refresh, whichever comes first.",
            )
            .takes_idempotency_key()
            .takes::<RefreshInput>(json!({"refreshToken": TOKEN}))
            .returns::<SignedInBody>(200, "The session")
            .errors(&ORGANISATION_ERRORS),
        call("logout", "POST /auth/logout", "Ends a session.")
            .takes::<LogoutInput>(json!({"refreshToken": TOKEN}))
            .returns_empty(204, "The session has ended"),
        call("askForLink", "POST /auth/mail", "Emails a magic link or a password reset link.")
            .takes::<MailInput>(json!({"email": EMAIL, "purpose": "signIn"}))
            .returns_empty(202, "Accepted, whether or not the address is registered")
            .errors(&[Code::OutOfBounds, Code::TooManyTries, Code::NotRelayed]),
        call("findTickets", "POST /ticket-links", "Emails an address the links of its tickets. No account is needed.")
            .takes::<AddressInput>(json!({"email": EMAIL}))
            .returns_empty(202, "Accepted, whether or not the address has tickets")
            .errors(&[Code::OutOfBounds, Code::TooManyTries, Code::NotRelayed]),
        call("loginByLink", "POST /auth/link", "Signs in with a magic link.")
            .takes_idempotency_key()
            .takes::<LinkInput>(json!({"token": TOKEN}))
            .returns::<SignedInBody>(200, "The session")
            .errors(&[
                Code::NoSuchSignIn,
                Code::SecondFactorRequired,
                Code::WrongCredentials,
                Code::TooManyTries,
                Code::InvalidToken,
            ]),
        call("confirmAddress", "POST /auth/confirm", "Confirms a new account's email address.")
            .takes::<ConfirmInput>(json!({"token": TOKEN}))
            .returns_empty(204, "Confirmed")
            .errors(&[
                Code::NoSuchSignIn,
                Code::WrongCredentials,
                Code::TooManyTries,
                Code::AddressTaken,
                Code::InvalidToken,
            ]),
        call("resetPassword", "POST /auth/reset", "Sets a password with a reset link, and ends all sessions.")
            .takes::<ResetInput>(json!({"token": TOKEN, "password": PASSWORD}))
            .returns_empty(204, "Updated")
            .errors(&[Code::NoSuchSignIn, Code::WeakPassword, Code::AddressTaken]),
    ]
}

fn accounts() -> Vec<Call> {
    let needs_recent_sign_in = [
        call("closeAccount", "DELETE /account", "Deletes the account. Organisations keep their order records.")
            .returns_empty(204, "Deleted")
            .errors(&[Code::LastAdmin]),
        call("setPassword", "POST /account/password", "Sets the password, and ends all other sessions.")
            .takes::<PasswordInput>(json!({"password": PASSWORD}))
            .returns_empty(204, "Updated")
            .errors(&[Code::WeakPassword, Code::OutOfBounds]),
        call("wantAddress", "POST /account/email", "Emails a confirmation link to a new address.")
            .takes::<AddressInput>(json!({"email": EMAIL}))
            .returns_empty(202, "Accepted, even if another account has the address")
            .errors(&[Code::OutOfBounds, Code::TooManyTries, Code::NotRelayed]),
        call("setAuthenticator", "POST /account/authenticator", "Sets up a TOTP authenticator as the second factor.")
            .takes_idempotency_key()
            .takes::<AuthenticatorInput>(json!({"secret": "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ", "code": "287082"}))
            .returns::<RecoveryBody>(200, "The authenticator is set up, and the session is two-factor verified")
            .errors(&[Code::OutOfBounds]),
        call("removeAuthenticator", "DELETE /account/authenticator", "Removes the TOTP authenticator.")
            .returns_empty(204, "Removed")
            .errors(&[Code::OutOfBounds]),
        call("leaveOrganisation", "DELETE /account/memberships/{organisation}", "Leaves an organisation.")
            .returns_empty(204, "The membership has ended")
            .errors(&[Code::LastAdmin]),
    ];
    let any_session = [
        call("getAccount", "GET /account", "Returns the account.").returns::<UserBody>(200, "The account"),
        call("changeAccount", "PATCH /account", "Updates name, language and email preferences.")
            .takes::<AccountPatch>(json!({"reminders": false}))
            .returns::<UserBody>(200, "The account")
            .errors(&[Code::OutOfBounds]),
        call("listOwnOrders", "GET /account/orders", "Lists orders placed with your account or confirmed email.")
            .about("With a token from `POST /buyers`, this lists that buyer's orders.")
            .query(
                "view",
                super::call::one_of(&["full", "summary"]),
                "`summary` is faster, and omits the buyer's name and the shop's reference. Default `full`.",
            )
            .paged()
            .returns::<crate::bodies::shop_orders::OwnShopOrderList>(200, "The orders"),
        call("exportAccount", "GET /account/export", "Exports all your personal data.")
            .returns::<AccountExportBody>(200, "The export, as a download"),
        call("listSessions", "GET /account/sessions", "Lists your sessions.")
            .returns::<SessionList>(200, "The active sessions"),
        call("endSession", "DELETE /account/sessions/{session}", "Ends a session.")
            .returns_empty(204, "The session has ended"),
        call("askForConfirmation", "POST /account/confirmation", "Resends the confirmation email.")
            .returns_empty(202, "Queued for delivery")
            .errors(&[Code::OutOfBounds, Code::TooManyTries]),
        call("takeAddress", "POST /account/email/confirm", "Confirms a change of email address.")
            .takes::<TokenInput>(json!({"token": TOKEN}))
            .returns::<UserBody>(200, "The account")
            .errors(&[Code::NoSuchSignIn, Code::OtherAddress, Code::AddressTaken]),
        call("prove", "POST /account/proof", "Reauthenticates after a `sign_in_again` error.")
            .takes::<ProofInput>(json!({"secret": "287082"}))
            .returns_empty(204, "Reauthenticated for ten minutes")
            .errors(&[Code::WrongCredentials, Code::TooManyTries]),
        call("listMemberships", "GET /account/memberships", "Lists the organisations you belong to.")
            .returns::<MembershipList>(200, "The memberships"),
        call("acceptInvitation", "POST /account/memberships", "Accepts an invitation sent to your confirmed email.")
            .takes::<TokenInput>(json!({"token": TOKEN}))
            .returns::<MembershipBody>(201, "The membership")
            .errors(&[Code::NoSuchSignIn, Code::OtherAddress, Code::LastAdmin]),
    ];
    let needs_recent_sign_in = needs_recent_sign_in.into_iter().map(|call| call.errors(&[Code::SignInAgain]));
    any_session.into_iter().chain(needs_recent_sign_in).map(|call| call.errors(&[Code::WrongRole])).collect()
}

fn invitation(id: &'static str, route: &'static str, summary: &'static str) -> Call {
    call(id, route, summary)
        .about(
            "The invitation is single-use, bound to this email address and valid for seven days. \
             It replaces any earlier invitation to the same address.",
        )
        .takes_idempotency_key()
        .takes::<InvitationInput>(json!({"email": "door@theatre.example", "role": "door"}))
        .returns::<InvitationBody>(201, "The invitation")
        .errors(&[Code::OutOfBounds, Code::AlreadyExists, Code::NotRelayed, Code::NoSuchSignIn])
}

fn teams() -> Vec<Call> {
    vec![
        call("listMembers", "GET /members", "Lists members and pending invitations.")
            .paged()
            .returns::<TeamBody>(200, "The team"),
        call("getMember", "GET /members/{member}", "Returns a member.").returns::<MemberBody>(200, "The member"),
        invitation("invite", "POST /invitations", "Invites a member by email."),
        call("withdrawInvitation", "DELETE /invitations/{invitation}", "Withdraws an invitation.")
            .returns_empty(204, "The invitation link is revoked"),
        call("changeMember", "PATCH /members/{member}", "Changes a member's role.")
            .about("The member's API keys and scanners that the new role cannot create are suspended.")
            .takes::<MemberPatch>(json!({"role": "finance"}))
            .returns_empty(204, "Updated")
            .errors(&[Code::LastAdmin]),
        call("removeMember", "DELETE /members/{member}", "Removes a member.")
            .query("revokeKeys", flag(), "`false` keeps the member's API keys and scanners, which become yours. Default `true`.")
            .returns_empty(204, "Access is revoked on all gateways within five seconds")
            .errors(&[Code::LastAdmin]),
        call(
            "signMemberOut",
            "DELETE /members/{member}/sessions",
            "Requires a member to present their second factor again on every device.",
        )
        .returns_empty(204, "The member is signed out"),
        call(
            "resetMemberSecondFactors",
            "DELETE /members/{member}/second-factors",
            "Removes the second factors of a colleague who belongs to no other organisation, and signs them out.",
        )
        .returns_empty(204, "The member must set up a new second factor"),
        call("addApiKey", "POST /api-keys", "Creates an API key. API keys cannot create keys or members.")
            .takes_idempotency_key()
            .takes::<ApiKeyInput>(json!({"name": "Shop", "scopes": ["buyers"], "expiresAt": "2027-06-30T00:00:00Z"}))
            .returns::<ApiKeyBody>(201, "The API key, whose secret is returned only once")
            .errors(&[Code::OutOfBounds, Code::SignInAgain]),
        call("listApiKeys", "GET /api-keys", "Lists API keys.")
            .query("createdBy", super::call::text(), "Only the keys and scanners that this member created or confirmed.")
            .query("ownerless", flag(), "Only the keys whose creator has left or lost the role for them, or only the others.")
            .query("suspended", flag(), "Only the suspended keys, or only the others.")
            .returns::<ApiKeyList>(200, "The keys that have not expired"),
        call("confirmApiKey", "POST /api-keys/{key}/confirm", "Confirms an API key that is suspended or has lost its owner.")
            .about("You become the owner of a key that has none. A backup also has the keys that were revoked after it was taken. Revoke those again instead.")
            .returns_empty(204, "The key works"),
        call("getApiKey", "GET /api-keys/{key}", "Returns an API key.")
            .returns::<ApiKeyBody>(200, "The key without its secret"),
        call("removeApiKey", "DELETE /api-keys/{key}", "Revokes an API key.")
            .returns_empty(204, "The key stops working within five seconds"),
        call("listDeeds", "GET /audit-log", "Lists audit log entries.")
            .query("subject", text(), "Only entries for the order, showtime, event or venue with this id.")
            .query("limit", number(1, 200), "The page size. Default 50.")
            .query("cursor", text(), "The `nextCursor` of the previous page.")
            .returns::<AuditEntryList>(200, "A page"),
        call("getRetention", "GET /retention", "Returns the retention period for personal data in orders.")
            .returns::<RetentionBody>(200, "The setting"),
        call("setRetention", "POST /retention", "Sets the retention period. Seats, totals and payments are kept.")
            .takes::<RetentionInput>(json!({"months": 24}))
            .returns::<RetentionBody>(200, "The setting")
            .errors(&[Code::OutOfBounds]),
        call("getAddressRecords", "GET /address-records", "Finds a person's waitlist entries and received tickets.")
            .about("Use `GET /orders` to find the person's orders.")
            .query("email", text(), "The person's email address. Required.")
            .returns::<AddressRecordsBody>(200, "The records in your showtimes")
            .errors(&[Code::OutOfBounds]),
call("exportPerson", "POST /address-records/export", "Exports one person's data for an access request.").takes::<AddressInput>(json!({"email": "buyer@example.org"})).returns::<crate::bodies::address_records::PersonExportBody>(200, "The data").errors(&[Code::OutOfBounds]),
        call("erase", "POST /erasures", "Immediately erases a buyer's name and email address from your orders.")
            .about("Also ends the address's waitlist entries, and removes it from ticket transfers, queue contacts and order histories.")
            .takes::<AddressInput>(json!({"email": EMAIL}))
            .returns::<ErasureBody>(200, "The result")
            .errors(&[Code::OutOfBounds]),
    ]
}

fn oauth() -> Vec<Call> {
    let authorize = |id, route| {
        call(id, route, "Starts the authorisation code flow with PKCE, to sign a user in to a client.")
            .about(
                "Takes the OpenID Connect parameters. The API key needs the `openid` scope, \
             and `redirect_uri` must match exactly.",
            )
            .returns_empty(303, "A redirect to the consent page, or back to the client with an `error`")
            .errors(&[Code::UnauthorizedClient, Code::MalformedRequest])
    };
    vec![
        authorize("authorize", "GET /auth/authorize")
            .query("response_type", text(), "`code`.")
            .query("client_id", text(), "The `keyId` of the API key.")
            .query("redirect_uri", text(), "One of the key's `redirectUris`.")
            .query("scope", text(), "`openid`, and optionally `email` and `profile`, separated by spaces.")
            .query("code_challenge", text(), "The PKCE challenge.")
            .query("code_challenge_method", text(), "`S256`.")
            .query("state", text(), "A value that the redirect returns.")
            .query("nonce", text(), "A value that the ID token returns."),
        authorize("authorizeByForm", "POST /auth/authorize")
            .takes_as(FORM, free_form_object, json!({"response_type": "code"}))
            .with_optional_body(),
        call(
            "exchangeCode",
            "POST /auth/token",
            "Issues an access token for `client_credentials`, or an ID token for an `authorization_code`.",
        )
        .about("Send the client id and secret in the form or with HTTP Basic authentication.")
        .takes_as(FORM, free_form_object, json!({"grant_type": "client_credentials"}))
        .returns_as(200, "application/json", Some(free_form_object), "As RFC 6749 says")
        .errors(&[Code::InvalidClient, Code::InvalidGrant, Code::InvalidScope, Code::UnsupportedGrantType]),
        call(
            "getUserInfo",
            "GET /auth/userinfo",
            "Returns the user of an `authorization_code` access token. No other endpoint accepts that token.",
        )
        .returns_as(200, "application/json", Some(free_form_object), "The OpenID Connect UserInfo response")
        .errors(&[Code::InvalidToken]),
        call(
            "vouch",
            "POST /buyers",
            "Signs in a buyer from your own shop. Requires an API key with the `buyers` scope.",
        )
        .takes::<VouchInput>(json!({"subject": "customer-4711"}))
        .returns::<VouchedBody>(201, "The buyer")
        .errors(&[Code::OutOfBounds, Code::NoSuchShowtime]),
    ]
}

fn entry_rules() -> Vec<Call> {
    vec![
        call("getEntry", "GET /showtimes/{showtime}/entry", "Returns a sale's entry rules.")
            .returns::<EntryBody>(200, "The entry rules"),
        call(
            "changeEntry",
            "PATCH /showtimes/{showtime}/entry",
            "Updates the entry rules. Queued buyers keep their positions.",
        )
        .takes::<EntryInput>(json!({"admits": "confirmed"}))
        .returns::<EntryBody>(200, "The entry rules")
        .errors(&[Code::OutOfBounds]),
        call(
            "passEntry",
            "POST /showtimes/{showtime}/entry",
            "Submits an invitation code or proof of work before joining.",
        )
        .about(
            "Each invitation code, email address or external identity can be used by only one buyer. \
             Signed-in buyers, including those authenticated by your shop, need this request only \
             to submit an invitation code or proof of work.",
        )
        .takes_optional::<PassInput>(json!({"code": "7Q2M-X9AB-CDEF"}))
        .returns_empty(204, "The buyer may enter the sale")
        .errors(&[Code::NotEligible, Code::NoSuchInvitationCode, Code::AlreadyUsed, Code::SharedCodeUsedUp])
        .errors(&[Code::TooManyTries, Code::ProofOfWorkRequired]),
        call(
            "getChallenge",
            "GET /showtimes/{showtime}/challenge",
            "Returns a proof-of-work challenge (ALTCHA version 2).",
        )
        .returns_as(200, "application/json", Some(free_form_object), "The challenge, valid for 30 minutes"),
        call(
            "addInvitationCodes",
            "POST /showtimes/{showtime}/invitation-codes",
            "Adds invitation codes, up to 2,000,000 in total, or 200,000 below cluster version 6.",
        )
        .takes_idempotency_key()
        .takes::<CodesInput>(json!({"count": 100}))
        .returns::<InvitationCodesBody>(201, "The codes")
        .errors(&[Code::OutOfBounds]),
        call("countInvitationCodes", "GET /showtimes/{showtime}/invitation-codes", "Counts a sale's invitation codes.")
            .about("With `limit`, also lists the ids of the unused codes. A page may be short although more follow.")
            .paged_as("The page size, at most 10,000. If omitted or 0, no codes are listed.")
            .returns::<InvitationCodesBody>(200, "The counts, without the codes"),
        call(
            "withdrawInvitationCodes",
            "POST /showtimes/{showtime}/invitation-codes/withdraw",
            "Withdraws unused invitation codes. Used and unknown codes are skipped.",
        )
        .takes::<WithdrawCodesInput>(json!({"codes": ["7Q2M-X9AB-CDEF"]}))
        .returns::<InvitationCodesBody>(200, "The remaining counts")
        .errors(&[Code::OutOfBounds]),
        call(
            "lookUpInvitationCode",
            "GET /showtimes/{showtime}/invitation-codes/lookup",
            "Returns what the holder of an invitation code has in the sale.",
        )
        .query("code", text(), "The code, as a buyer would type it. It is required.")
        .returns::<InvitationCodeUseBody>(200, "The code's use")
        .errors(&[Code::NoSuchAccessCode]),
        call(
            "releaseInvitationCode",
            "POST /showtimes/{showtime}/invitation-codes/release",
            "Lets another buyer enter an invitation code.",
        )
        .about(
            "Its holder loses their place, their waitlist entry and their holds without an order, unless the sale is \
             open to them anyway. Orders stay, and count towards the limit of the code's next holder.",
        )
        .takes::<InvitationCodeInput>(json!({"code": "7Q2M-X9AB-CDEF"}))
        .returns_empty(204, "The code is unused")
        .errors(&[Code::NoSuchAccessCode]),
        call(
            "revokeInvitationCode",
            "POST /showtimes/{showtime}/invitation-codes/revoke",
            "Releases an invitation code and removes it.",
        )
        .takes::<InvitationCodeInput>(json!({"code": "7Q2M-X9AB-CDEF"}))
        .returns_empty(204, "The code admits nobody")
        .errors(&[Code::NoSuchAccessCode]),
        call("getSharedCode", "GET /showtimes/{showtime}/shared-code", "Returns a sale's shared access code.")
            .returns::<SharedCodeBody>(200, "The code and its orders"),
        call(
            "setSharedCode",
            "PATCH /showtimes/{showtime}/shared-code",
            "Sets or removes a sale's shared access code.",
        )
        .about("Any number of buyers can enter it while the sale admits only invited buyers.")
        .takes::<SharedCodeInput>(json!({"code": "NEWSLETTER", "maxOrders": 500}))
        .returns::<SharedCodeBody>(200, "The code and its orders")
        .errors(&[Code::OutOfBounds]),
    ]
}

fn organisations() -> Vec<Call> {
    vec![
        call("listOrganisations", "GET /admin/organisations", "Lists the organisations.")
            .paged()
            .returns::<OrganisationList>(200, "The organisations"),
        call("getOrganisation", "GET /admin/organisations/{organisation}", "Returns an organisation.")
            .returns::<OrganisationBody>(200, "The organisation"),
        call("addOrganisation", "POST /admin/organisations", "Creates an organisation, unless its name is taken.")
            .takes_idempotency_key()
            .takes::<OrganisationInput>(json!({"name": "Theatre Royal"}))
            .returns::<OrganisationBody>(201, "The organisation")
            .errors(&[Code::OutOfBounds]),
        call(
            "changeOrganisation",
            "PATCH /admin/organisations/{organisation}",
            "Renames, closes or reopens an organisation. Closing fails if it has upcoming showtimes.",
        )
        .takes::<OrganisationPatch>(json!({"name": "New Theatre Royal"}))
        .returns::<OrganisationBody>(200, "The organisation")
        .errors(&[Code::OutOfBounds, Code::InUse]),
        invitation(
            "inviteTo",
            "POST /admin/organisations/{organisation}/invitations",
            "Invites a member to an organisation, such as its first admin.",
        ),
        call("signAccountOut", "POST /admin/sign-outs", "Ends all sessions of an account, by email address.")
            .takes::<AddressInput>(json!({"email": EMAIL}))
            .returns_empty(204, "The sessions have ended")
            .errors(&[Code::OutOfBounds, Code::NoSuchUser]),
        call(
            "resetAccountSecondFactors",
            "POST /admin/second-factor-resets",
            "Removes the second factors of an account and ends its sessions, by email address.",
        )
        .takes::<AddressInput>(json!({"email": EMAIL}))
        .returns_empty(204, "The account has no second factor")
        .errors(&[Code::OutOfBounds, Code::NoSuchUser]),
    ]
}
