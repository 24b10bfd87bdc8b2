//! Test helpers for accounts and staff.

use super::notifications::RelayFixture;
use super::shop::{SECOND, text};
use super::{TestResponse, World};
use http::StatusCode;
use serde_json::{Value, json};
use vestibule_auth::totp;
use vestibule_cluster::seams::Clock;
use vestibule_engine::{DirectoryCommand, Envelope, GroupId, StaffCommand, TeamChange, codec};

pub const PASSWORD: &str = "plums ripen in october";
const TOTP_SECRET: &[u8; 20] = b"12345678901234567890";

/// Whether a command only writes the audit log.
pub fn is_audit_log_command(group: GroupId, envelope: &[u8]) -> bool {
    let command = || codec::decode::<Envelope<DirectoryCommand>>(envelope).unwrap().command;
    let is_it = |request: &StaffCommand| {
        matches!(request, StaffCommand::Team(_, _, TeamChange::Begin(..) | TeamChange::Conclude(..)))
    };
    group == GroupId::DIRECTORY && matches!(command(), DirectoryCommand::Staff(request) if is_it(&request))
}

/// The tokens of a session.
#[derive(Clone)]
pub struct Person {
    pub id: String,
    pub token: String,
    pub refresh: String,
}

impl Person {
    pub fn of(body: &Value) -> Self {
        Self {
            id: text(&body["user"]["userId"]),
            token: text(&body["accessToken"]),
            refresh: text(&body["refreshToken"]),
        }
    }
}

impl World {
    /// A call such as `POST /auth/login`. The token may be empty, and the body null.
    pub async fn api(&self, token: &str, call: &str, body: Value) -> TestResponse {
        let (method, path) = call.split_once(' ').unwrap();
        let mut call = self.plain(method, &format!("/api/v1{path}"));
        if !token.is_empty() {
            call = call.token(token);
        }
        let keyed = "/holds /orders payments refunds /exchanges /counter-sales /transfers /reversals /returns";
        if keyed.split(' ').any(|end| path.ends_with(end)) {
            call = call.key(&vestibule_cluster::seams::IdSource::draw(&*self.ids).to_string());
        }
        if body.is_null() { call.send().await } else { call.json(body).send().await }
    }

    /// Like [`Self::api`], but asserts success and returns the body.
    pub async fn ok(&self, token: &str, call: &str, body: Value) -> Value {
        let answer = self.api(token, call, body).await;
        assert!(answer.status.is_success(), "{call}: {}", String::from_utf8_lossy(&answer.body));
        if answer.body.is_empty() { Value::Null } else { answer.json() }
    }

    /// Makes a call without a body. Returns the problem code, or the status on success.
    pub async fn result(&self, token: &str, call: &str) -> String {
        let answer = self.api(token, call, Value::Null).await;
        if answer.status.is_success() { answer.status.as_str().to_owned() } else { answer.code() }
    }

    /// A showtime whose sale has opened.
    pub async fn open_sale(&self, method: &str) -> String {
        self.showtime(json!({"method": method, "opensAt": "2026-11-20T09:00:00Z"})).await
    }

    pub async fn log_in(&self, email: &str, password: &str) -> TestResponse {
        self.api("", "POST /auth/login", json!({"email": email, "password": password})).await
    }

    /// Registers an account, sending `before` as the caller's existing token.
    pub async fn register(&self, before: &str, email: &str, password: &str) -> Person {
        let name = format!("{} Example", email.split('@').next().unwrap());
        Person::of(
            &self
                .api(before, "POST /auth/register", json!({"email": email, "password": password, "name": name}))
                .await
                .expect(StatusCode::CREATED),
        )
    }

    /// The code of the shared test authenticator for the next TOTP time step.
    pub async fn next_code(&self) -> String {
        self.advance(30 * SECOND).await;
        totp::at(TOTP_SECRET, self.clock.now().0 / 30_000)
    }

    /// Enrols the shared test authenticator and returns the recovery codes.
    pub async fn add_authenticator(&self, person: &Person) -> Value {
        let body = json!({"secret": totp::write_secret(TOTP_SECRET), "code": self.next_code().await});
        self.ok(&person.token, "POST /account/authenticator", body).await["recoveryCodes"].take()
    }
}

impl RelayFixture {
    /// Expects exactly one new email, and returns the token of its link.
    pub async fn link(&self, to: &str, path: &str) -> String {
        let [mail] = self.expect_emails().await;
        assert_eq!(mail.to, to);
        let rest = mail
            .text
            .split(&format!("https://tickets.example{path}/"))
            .nth(1)
            .unwrap_or_else(|| panic!("{}", mail.text));
        rest.split(['?', '\n']).next().unwrap().to_owned()
    }

    /// Creates a user with a confirmed email address.
    pub async fn person(&self, email: &str) -> Person {
        let person = self.world.register("", email, PASSWORD).await;
        self.world
            .ok(&person.token, "POST /auth/confirm", json!({"token": self.link(email, "/account/confirm").await}))
            .await;
        person
    }

    pub async fn organisation_id(&self) -> String {
        self.world.gateway.organizer_token(super::shop::ORGANISATION).await.unwrap().organisation.to_string()
    }

    /// Creates a member with a second factor and a token for the organisation.
    pub async fn member(&self, email: &str, role: &str) -> Person {
        let person = self.person(email).await;
        let world = &self.world;
        world.ok(&world.organizer().await, "POST /invitations", json!({"email": email, "role": role})).await;
        world
            .ok(&person.token, "POST /account/memberships", json!({"token": self.link(email, "/invitations").await}))
            .await;
        world.add_authenticator(&person).await;
        self.expect_emails::<1>().await;
        Person::of(
            &world
                .ok(
                    "",
                    "POST /auth/refresh",
                    json!({"refreshToken": person.refresh, "organisationId": self.organisation_id().await}),
                )
                .await,
        )
    }

    /// Creates an API key from `body`, adding a name and an expiry. Returns its id and secret.
    pub async fn api_key(&self, mut body: Value) -> (String, String) {
        body["name"] = "Shop".into();
        body["expiresAt"] = "2027-01-01T00:00:00Z".into();
        let made = self.world.ok(&self.world.organizer().await, "POST /api-keys", body).await;
        (text(&made["keyId"]), text(&made["key"]))
    }
}
