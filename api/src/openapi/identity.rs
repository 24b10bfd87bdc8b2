//! OpenAPI operations for accounts, teams, OAuth clients and sale entry rules.

use super::call::{Call, Group, call, number, text};
use super::schemas::Schemas;
use crate::bodies::accounts::*;
use crate::bodies::teams::*;
use crate::code::Code;
use serde_json::json;
use utoipa::openapi::RefOr;
use utoipa::openapi::schema::{Object, Schema, Type};

pub(super) const GROUPS: &[Group] = &[
    Group {
        name: "Signing in",
        about: "Send the token of the guest along, and their places, holds and orders become those of the account. The access \
                token lives for 15 minutes.",
        calls: sessions,
    },
    Group { name: "Accounts", about: "With the access token of an account.", calls: accounts },
    Group { name: "Teams", about: "Members, API keys, the audit log, and the end of personal data.", calls: teams },
    Group { name: "Programs", about: "OAuth 2 and OpenID Connect. A client is an API key.", calls: oauth },
    Group { name: "Fair places", about: "Who may join a line or, in a sale without one, hold seats.", calls: entry },
    Group { name: "Organisations", about: "The houses of a cluster.", calls: organisations },
];

const EMAIL: &str = "buyer@example.org";
const PASSWORD: &str = "plums ripen in october";
const TOKEN: &str = "AAGswN5e7QAAAAAAAAAAAQAAAAAAAAAAAAAAAAAAAAI";
const FORM: &str = "application/x-www-form-urlencoded";
/// Additional errors when requesting a token scoped to an organisation.
const ORGANISATION_ERRORS: [Code; 4] = [Code::SecondFactorRequired, Code::SignInAgain, Code::WrongOrganisation, Code::SessionOver];

/// A free-form object whose fields are defined by an external standard.
fn object(_: &mut Schemas) -> RefOr<Schema> {
    Object::builder()
        .schema_type(Type::Object)
        .additional_properties(Some(utoipa::openapi::schema::AdditionalProperties::FreeForm(true)))
        .into()
}

fn sessions() -> Vec<Call> {
    vec![
        call("register", "POST /auth/register", "Makes an account, and mails a link that confirms its address.")
            .about("The answer is the same if the address has an account: then the mail says so. Until it is confirmed, the account may do what a guest may, for 30 days.")
            .takes_idempotency_key()
            .takes::<RegisterInput>(json!({"email": EMAIL, "password": PASSWORD, "name": "A. Buyer"}))
            .returns::<SignedInBody>(201, "Its first session")
            .errors(&[Code::OutOfBounds, Code::WeakPassword, Code::NotRelayed, Code::InvalidToken, Code::SessionOver]),
        call("login", "POST /auth/login", "Signs in with a password.")
            .takes_idempotency_key()
            .takes::<LoginInput>(json!({"email": EMAIL, "password": PASSWORD}))
            .returns::<SignedInBody>(200, "The session")
            .errors(&[Code::WrongCredentials, Code::TooManyTries, Code::InvalidToken])
            .errors(&ORGANISATION_ERRORS),
        call("refresh", "POST /auth/refresh", "Exchanges a refresh token for new tokens.")
            .about("A token that was used before ends its session, unless the call has the same `Idempotency-Key` as then. For a house it works for a day after the second factor, and an hour after the last refresh.")
            .takes_idempotency_key()
            .takes::<RefreshInput>(json!({"refreshToken": TOKEN}))
            .returns::<SignedInBody>(200, "The session")
            .errors(&ORGANISATION_ERRORS),
        call("logout", "POST /auth/logout", "Ends a session.").takes::<LogoutInput>(json!({"refreshToken": TOKEN})).returns_empty(204, "It has ended"),
        call("askForLink", "POST /auth/mail", "Mails a link that signs in, or sets a new password.")
            .takes::<MailInput>(json!({"email": EMAIL, "purpose": "signIn"}))
            .returns_empty(202, "The same whether or not the address has an account")
            .errors(&[Code::OutOfBounds, Code::TooManyTries, Code::NotRelayed]),
        call("loginByLink", "POST /auth/link", "Signs in with a mailed link.")
            .takes_idempotency_key()
            .takes::<LinkInput>(json!({"token": TOKEN}))
            .returns::<SignedInBody>(200, "The session")
            .errors(&[Code::NoSuchSignIn, Code::SecondFactorRequired, Code::WrongCredentials, Code::TooManyTries, Code::InvalidToken]),
        call("confirmAddress", "POST /auth/confirm", "Confirms the address of a new account.")
            .takes::<ConfirmInput>(json!({"token": TOKEN}))
            .returns_empty(204, "It is confirmed")
            .errors(&[Code::NoSuchSignIn, Code::WrongCredentials, Code::TooManyTries, Code::AddressTaken, Code::InvalidToken]),
        call("resetPassword", "POST /auth/reset", "Sets a password by a mailed link, and ends all sessions.")
            .takes::<ResetInput>(json!({"token": TOKEN, "password": PASSWORD}))
            .returns_empty(204, "It is set")
            .errors(&[Code::NoSuchSignIn, Code::WeakPassword, Code::AddressTaken]),
    ]
}

fn accounts() -> Vec<Call> {
    let fresh = [
        call(
            "closeAccount",
            "DELETE /account",
            "Removes the account. Orders stay with the houses that have sold them.",
        )
        .returns_empty(204, "It is gone")
        .errors(&[Code::LastAdmin]),
        call("setPassword", "POST /account/password", "Sets the password, and ends all other sessions.")
            .takes::<PasswordInput>(json!({"password": PASSWORD}))
            .returns_empty(204, "It is set")
            .errors(&[Code::WeakPassword, Code::OutOfBounds]),
        call("wantAddress", "POST /account/email", "Mails a link to a new address.")
            .takes::<AddressInput>(json!({"email": EMAIL}))
            .returns_empty(202, "The same if another account has the address")
            .errors(&[Code::OutOfBounds, Code::TooManyTries, Code::NotRelayed]),
        call(
            "setAuthenticator",
            "POST /account/authenticator",
            "Sets the app that makes the codes of the second factor.",
        )
        .takes_idempotency_key()
        .takes::<AuthenticatorInput>(json!({"secret": "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ", "code": "287082"}))
        .returns::<RecoveryBody>(200, "It is set, and this session has two factors")
        .errors(&[Code::OutOfBounds]),
        call("removeAuthenticator", "DELETE /account/authenticator", "Removes it.")
            .returns_empty(204, "It is gone")
            .errors(&[Code::OutOfBounds]),
        call("leaveOrganisation", "DELETE /account/memberships/{organisation}", "Ends your membership of a house.")
            .returns_empty(204, "It has ended")
            .errors(&[Code::LastAdmin]),
    ];
    let any = [
        call("getAccount", "GET /account", "Gives the account.").returns::<UserBody>(200, "The account"),
        call("changeAccount", "PATCH /account", "Changes name, language, and which mails are wanted.")
            .takes::<AccountPatch>(json!({"reminders": false}))
            .returns::<UserBody>(200, "The account")
            .errors(&[Code::OutOfBounds]),
        call("listOwnOrders", "GET /account/orders", "Lists your orders, and those with your confirmed address.")
            .returns::<OwnOrderList>(200, "The orders"),
        call("exportAccount", "GET /account/export", "Gives all that is stored about you.")
            .returns::<ExportBody>(200, "As a file"),
        call("listSessions", "GET /account/sessions", "Lists your sessions.")
            .returns::<SessionList>(200, "Those that have not ended"),
        call("endSession", "DELETE /account/sessions/{session}", "Ends a session.").returns_empty(204, "It has ended"),
        call("askForConfirmation", "POST /account/confirmation", "Mails the link again that confirms your address.")
            .returns_empty(202, "It is on its way")
            .errors(&[Code::OutOfBounds, Code::TooManyTries]),
        call("takeAddress", "POST /account/email/confirm", "Takes the new address to which a link was mailed.")
            .takes::<TokenInput>(json!({"token": TOKEN}))
            .returns::<UserBody>(200, "The account")
            .errors(&[Code::NoSuchSignIn, Code::OtherAddress, Code::AddressTaken]),
        call("prove", "POST /account/proof", "Shows again that it is you, for calls that answer `sign_in_again`.")
            .takes::<ProofInput>(json!({"secret": "287082"}))
            .returns_empty(204, "It counts for ten minutes")
            .errors(&[Code::WrongCredentials, Code::TooManyTries]),
        call("listMemberships", "GET /account/memberships", "Lists the houses for which you work.")
            .returns::<MembershipList>(200, "The houses"),
        call("acceptInvitation", "POST /account/memberships", "Accepts an invitation to your confirmed address.")
            .takes::<TokenInput>(json!({"token": TOKEN}))
            .returns::<MembershipBody>(201, "The membership")
            .errors(&[Code::NoSuchSignIn, Code::OtherAddress, Code::LastAdmin]),
    ];
    let fresh = fresh.into_iter().map(|call| call.errors(&[Code::SignInAgain]));
    any.into_iter().chain(fresh).map(|call| call.errors(&[Code::WrongRole])).collect()
}

fn invitation(id: &'static str, route: &'static str, summary: &'static str) -> Call {
    call(id, route, summary)
        .about("It is for this address, works once and for seven days, and replaces an earlier one.")
        .takes_idempotency_key()
        .takes::<InvitationInput>(json!({"email": "door@theatre.example", "role": "door"}))
        .returns::<InvitationBody>(201, "The invitation")
        .errors(&[Code::OutOfBounds, Code::AlreadyExists, Code::NotRelayed, Code::NoSuchSignIn])
}

fn teams() -> Vec<Call> {
    vec![
        call("listMembers", "GET /members", "Lists the members, and who is invited.")
            .returns::<TeamBody>(200, "The team"),
        invitation("invite", "POST /invitations", "Invites somebody by mail."),
        call("withdrawInvitation", "DELETE /invitations/{invitation}", "Withdraws an invitation.")
            .returns_empty(204, "Its link opens nothing"),
        call("changeMember", "PATCH /members/{member}", "Gives a member another role.")
            .takes::<MemberPatch>(json!({"role": "finance"}))
            .returns_empty(204, "They have it")
            .errors(&[Code::LastAdmin]),
        call("removeMember", "DELETE /members/{member}", "Removes a member.")
            .returns_empty(204, "Within five seconds no gateway lets them in")
            .errors(&[Code::LastAdmin]),
        call(
            "signMemberOut",
            "DELETE /members/{member}/sessions",
            "Has a member show their second factor again, on every device.",
        )
        .returns_empty(204, "They are signed out"),
        call("addApiKey", "POST /api-keys", "Makes a key for a program. No key makes keys or members.")
            .takes_idempotency_key()
            .takes::<ApiKeyInput>(json!({"name": "Shop", "scopes": ["buyers"], "expiresAt": "2027-06-30T00:00:00Z"}))
            .returns::<ApiKeyBody>(201, "The key, which is shown only here")
            .errors(&[Code::OutOfBounds]),
        call("listApiKeys", "GET /api-keys", "Lists the keys.").returns::<ApiKeyList>(200, "Those that have not ended"),
        call("getApiKey", "GET /api-keys/{key}", "Gives a key.").returns::<ApiKeyBody>(200, "All but its text"),
        call("removeApiKey", "DELETE /api-keys/{key}", "Removes a key.")
            .returns_empty(204, "Within five seconds it opens nothing"),
        call("listDeeds", "GET /audit-log", "Lists who has changed what.")
            .query("subject", text(), "Only what was done to the order, showtime, event or venue with this id.")
            .query("limit", number(1, 200), "50 by default.")
            .query("cursor", text(), "The `nextCursor` of the page before.")
            .returns::<AuditEntryList>(200, "A page"),
        call("getRetention", "GET /retention", "Tells when names and addresses leave past orders.")
            .returns::<RetentionBody>(200, "The setting"),
        call("setRetention", "POST /retention", "Sets that. Seats, sums and payments stay.")
            .takes::<RetentionInput>(json!({"months": 24}))
            .returns::<RetentionBody>(200, "The setting")
            .errors(&[Code::OutOfBounds]),
        call("erase", "POST /erasures", "Takes name and address out of all your orders from one address, now.")
            .takes::<AddressInput>(json!({"email": EMAIL}))
            .returns::<ErasedBody>(200, "What was done")
            .errors(&[Code::OutOfBounds]),
    ]
}

fn oauth() -> Vec<Call> {
    let authorize = |id, route| {
        call(id, route, "Begins the code flow, with PKCE, by which somebody signs in to a program.")
            .about("It takes the parameters of OpenID Connect. The key needs the scope `openid`, and the `redirect_uri` letter by letter.")
            .returns_empty(303, "To the page that asks them, or back with an `error`")
            .errors(&[Code::UnauthorizedClient, Code::MalformedRequest])
    };
    vec![
        authorize("authorize", "GET /auth/authorize"),
        authorize("authorizeByForm", "POST /auth/authorize"),
        call(
            "exchangeCode",
            "POST /auth/token",
            "Gives an access token for `client_credentials`, or an ID token for an `authorization_code`.",
        )
        .about("Id and secret stand in the form, or in a header for Basic.")
        .takes_as(FORM, object, json!({"grant_type": "client_credentials"}))
        .returns_as(200, "application/json", Some(object), "As RFC 6749 says")
        .errors(&[Code::InvalidClient, Code::InvalidGrant, Code::InvalidScope, Code::UnsupportedGrantType]),
        call(
            "getUserInfo",
            "GET /auth/userinfo",
            "Tells whom the access token of an `authorization_code` is about. It opens nothing else.",
        )
        .returns_as(200, "application/json", Some(object), "As OpenID Connect says")
        .errors(&[Code::InvalidToken]),
        call("vouch", "POST /buyers", "Vouches for a buyer of your own shop. It needs a key with the scope `buyers`.")
            .takes::<VouchInput>(json!({"subject": "customer-4711"}))
            .returns::<VouchedBody>(201, "The buyer")
            .errors(&[Code::OutOfBounds, Code::NoSuchShowtime]),
    ]
}

fn entry() -> Vec<Call> {
    vec![
        call("getEntry", "GET /showtimes/{showtime}/entry", "Tells who may take part.").returns::<EntryBody>(200, "What is asked"),
        call("changeEntry", "PATCH /showtimes/{showtime}/entry", "Sets that. Who has a place keeps it.")
            .takes::<EntryInput>(json!({"admits": "confirmed"}))
            .returns::<EntryBody>(200, "What is asked")
            .errors(&[Code::OutOfBounds]),
        call("passEntry", "POST /showtimes/{showtime}/entry", "Shows an invitation code or work, before joining.")
            .about("Each code, address and sign-in lets one person in. Accounts and vouched buyers need this call only for a code or work.")
            .takes_optional::<PassInput>(json!({"code": "7Q2M-X9AB-CDEF"}))
            .returns_empty(204, "You may take part")
            .errors(&[Code::NotEligible, Code::NoSuchInvitationCode, Code::AlreadyUsed]),
        call("getChallenge", "GET /showtimes/{showtime}/challenge", "Gives the work that you have to do, by version 2 of ALTCHA.").returns_as(200, "application/json", Some(object), "It counts for 30 minutes"),
        call("addInvitationCodes", "POST /showtimes/{showtime}/invitation-codes", "Adds invitation codes, 200,000 in all.")
            .takes_idempotency_key()
            .takes::<CodesInput>(json!({"count": 100}))
            .returns::<CodesBody>(201, "The codes")
            .errors(&[Code::OutOfBounds]),
        call("countInvitationCodes", "GET /showtimes/{showtime}/invitation-codes", "Counts them.").returns::<CodesBody>(200, "Without the codes"),
    ]
}

fn organisations() -> Vec<Call> {
    vec![
        call("listOrganisations", "GET /admin/organisations", "Lists the organisations.")
            .returns::<OrganisationList>(200, "All of them"),
        call("addOrganisation", "POST /admin/organisations", "Makes an organisation, unless one has the name.")
            .takes_idempotency_key()
            .takes::<OrganisationInput>(json!({"name": "Theatre Royal"}))
            .returns::<OrganisationBody>(201, "The organisation")
            .errors(&[Code::OutOfBounds]),
        call(
            "changeOrganisation",
            "PATCH /admin/organisations/{organisation}",
            "Renames, closes or reopens one. One with a show to come is not closed.",
        )
        .takes::<OrganisationPatch>(json!({"name": "New Theatre Royal"}))
        .returns::<OrganisationBody>(200, "The organisation")
        .errors(&[Code::OutOfBounds, Code::InUse]),
        invitation(
            "inviteTo",
            "POST /admin/organisations/{organisation}/invitations",
            "Invites somebody to it, such as its first admin.",
        ),
        call("signAccountOut", "POST /admin/sign-outs", "Ends all sessions of the account with an address.")
            .takes::<AddressInput>(json!({"email": EMAIL}))
            .returns_empty(204, "They have ended")
            .errors(&[Code::OutOfBounds, Code::NoSuchUser]),
    ]
}
