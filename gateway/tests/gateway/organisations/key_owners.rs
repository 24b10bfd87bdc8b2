//! An API key does not outlive its creator's right to have it, unless an admin keeps it.

use crate::support::identity::Person;
use crate::support::notifications::{RelayFixture, assert_contains_all};
use crate::support::shop::{SECOND, lines, text};
use serde_json::{Value::Null, json};

/// Two admins, and a key that the first has created.
struct Team {
    fixture: RelayFixture,
    ann: Person,
    bob: Person,
    key_id: String,
    key: String,
}

impl Team {
    async fn new() -> Self {
        let fixture = RelayFixture::open().await;
        let ann = fixture.member("ann@theatre.example", "admin").await;
        let bob = fixture.member("bob@theatre.example", "admin").await;
        let key = json!({"name": "Web shop", "scopes": ["orders"], "expiresAt": "2027-03-01T00:00:00Z"});
        let key = fixture.world.ok(&ann.token, "POST /api-keys", key).await;
        let team = Self { fixture, ann, bob, key_id: text(&key["keyId"]), key: text(&key["key"]) };
        assert!(team.key_works().await);
        team
    }

    async fn key_works(&self) -> bool {
        self.fixture.world.advance(5 * SECOND).await;
        self.fixture.world.result(&self.key, "GET /orders").await == "200"
    }

    async fn keys(&self, query: &str) -> Vec<String> {
        lines(&self.fixture.read(&format!("/api-keys?{query}")).await["items"], &["/name"])
    }
}

#[tokio::test(start_paused = true)]
async fn removed_member_loses_their_key_unless_an_admin_keeps_it() {
    for (query, is_kept) in [("", false), ("?revokeKeys=false", true)] {
        let team = Team::new().await;
        team.fixture.world.ok(&team.bob.token, &format!("DELETE /members/{}{query}", team.ann.id), Null).await;
        assert_eq!(team.key_works().await, is_kept);
        assert_eq!(team.keys(&format!("createdBy={}", team.bob.id)).await.len(), usize::from(is_kept));
    }
}

#[tokio::test(start_paused = true)]
async fn demotion_suspends_a_key_until_an_emailed_admin_confirms_it() {
    let team = Team::new().await;
    let world = &team.fixture.world;
    world.ok(&team.bob.token, &format!("PATCH /members/{}", team.ann.id), json!({"role": "door"})).await;
    assert!(!team.key_works().await);
    assert_eq!(team.keys("suspended=true&ownerless=true").await, ["Web shop"]);

    let other = world.another_gateway();
    let announced = tokio::join!(world.gateway.announce_key_reviews(), other.gateway.announce_key_reviews());
    assert!(announced.0.is_ok() && announced.1.is_ok());
    let [email] = team.fixture.expect_emails().await;
    assert_eq!(email.to, "bob@theatre.example");
    assert_contains_all(&email.text, &["Web shop", "/organiser/keys"]);

    world.ok(&team.bob.token, &format!("POST /api-keys/{}/confirm", team.key_id), Null).await;
    assert!(team.key_works().await);
    assert_eq!(team.keys("ownerless=true").await, [""; 0]);
}
