//! Account and invitation emails, triggered directly by engine commands.

use crate::support::notifications::{Receiver, RelayFixture, assert_contains_all, link_in};
use crate::support::shop::{DAY, HOUR, MINUTE, ORGANISATION, SITE};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use serde_json::{Value, json};
use vestibule_cluster::seams::{Clock, IdSource};
use vestibule_engine::{
    AccountChange, AccountPreferences, Actor, AddressKey, AddressStep, ExactAddress, GroupId, IdentityCommand,
    LanguageCode, MemberRole, NewSession, OrganisationId, Origin, Outcome, PasswordHash, Proof, Purpose, Registration,
    RelayJob, RequestId, RequestJob, ShardCommand, ShowtimeId, StaffCommand, TeamChange, UserId, fingerprint,
};
use vestibule_notifications::Email;

const ANN: &str = "ann@example.org";
const PASSWORD: PasswordHash = PasswordHash { memory: 8, passes: 1, salt: [1; 16], hash: [2; 32] };

async fn identity_command(fixture: &RelayFixture, group: GroupId, command: IdentityCommand) -> Outcome {
    fixture.world.calls().identity(group, RequestId(fixture.world.ids.draw()), command).await.unwrap()
}

async fn staff_command(fixture: &RelayFixture, command: StaffCommand) {
    fixture.world.calls().staff(RequestId(fixture.world.ids.draw()), command).await.unwrap();
}

async fn change(fixture: &RelayFixture, user: UserId, change: AccountChange) {
    identity_command(fixture, user.home().unwrap(), IdentityCommand::Change(user, change)).await;
}

async fn step(fixture: &RelayFixture, email: &str, step: AddressStep) -> Outcome {
    let key = AddressKey::of_mail(email);
    identity_command(fixture, key.home(2), IdentityCommand::Address(key, step)).await
}

fn wishes(language: &str, is_wanted: bool) -> AccountPreferences {
    let language = LanguageCode::new(language).unwrap();
    AccountPreferences { name: "Buy pills".to_owned(), language, reminders: is_wanted, messages: is_wanted }
}

fn session(id: u64) -> NewSession {
    NewSession { id, secret: 1, device: String::new(), former: None }
}

async fn register(fixture: &RelayFixture, language: &str) -> UserId {
    staff_command(fixture, StaffCommand::FixAccountGroups).await;
    let home = AddressKey::of_mail(ANN).home(2);
    let user = UserId::of_account(home, fixture.world.ids.draw());
    let origin = Origin::Typed(ANN.to_owned(), PASSWORD);
    let registration = Registration { user, wishes: wishes(language, true), origin, session: session(1) };
    identity_command(fixture, home, IdentityCommand::Register(registration)).await;
    user
}

/// The fingerprint of the secret in an email's link. The link must be below `path` and contain `head`.
#[track_caller]
fn secret(letter: &Email, path: &str, head: &[u8]) -> u128 {
    let end = format!("?lang={}", letter.language.code());
    let token = link_in(&letter.text).strip_prefix(path).and_then(|rest| rest.strip_suffix(&end)).unwrap();
    let token = BASE64_URL_SAFE_NO_PAD.decode(token).unwrap();
    assert_eq!((&token[..16], token.len()), (head, 32));
    for part in [&letter.subject, &letter.text, &letter.html, &letter.to_name.clone().unwrap_or_default()] {
        assert!(!part.contains("email-") && !part.contains(['{', '}']) && !part.contains("pills"), "{part}");
    }
    fingerprint(&[&token[16..]])
}

async fn get_organisation_id(fixture: &RelayFixture) -> OrganisationId {
    fixture.world.gateway.organizer_token(ORGANISATION).await.unwrap().organisation
}

async fn invite(fixture: &RelayFixture, id: u64, email: &str, language: &str) {
    let organisation = get_organisation_id(fixture).await;
    let language = LanguageCode::new(language).unwrap();
    let invite = TeamChange::Invite(id, email.to_owned(), MemberRole::Door, language);
    staff_command(fixture, StaffCommand::Team(organisation, Actor::Operator, invite)).await;
    let job = ShardCommand::RequestJob(RequestJob { organisation, relay_job: RelayJob::Invitation(id) });
    fixture.world.calls().shard(GroupId(1), RequestId(fixture.world.ids.draw()), job).await.unwrap().outcome().unwrap();
}

#[tokio::test(start_paused = true)]
async fn account_links_work_and_trigger_no_webhooks() {
    for (language, [day, short, half]) in
        [("en", ["24 hours", "10 minutes", "30 minutes"]), ("de", ["24 Stunden", "10 Minuten", "30 Minuten"])]
    {
        let fixture = RelayFixture::open().await;
        let receiver = Receiver::start().await;
        fixture.endpoint(&receiver.url("/all"), &["*"]).await;
        let user = register(&fixture, language).await;
        let link = async |to: &str, path: &str, life: &str| {
            let [letter] = fixture.expect_emails().await;
            assert_eq!((&*letter.to, &*letter.from_name, letter.language.code()), (to, ORGANISATION, language));
            assert_contains_all(&letter.text, &[life]);
            secret(&letter, &format!("/account/{path}/"), &user.0.to_be_bytes())
        };
        let notice = async |paths: &[&str]| {
            let [letter] = fixture.expect_emails().await;
            assert!(letter.to == ANN && !letter.html.contains("email-"), "{letter:?}");
            paths.iter().for_each(|path| {
                assert_contains_all(&letter.text, &[&format!("{SITE}/account/{path}?lang={language}")])
            });
        };
        change(&fixture, user, AccountChange::Confirm(link(ANN, "confirm", day).await)).await;
        register(&fixture, "en").await;
        notice(&["sign-in", "reset"]).await;
        fixture.world.advance(HOUR).await;

        step(&fixture, ANN, AddressStep::Mail(Purpose::SignIn)).await;
        let proof = Proof::Link(link(ANN, "link", short).await);
        change(&fixture, user, AccountChange::SignIn(proof, None, session(2))).await;
        step(&fixture, ANN, AddressStep::Mail(Purpose::Reset)).await;
        change(&fixture, user, AccountChange::Reset(link(ANN, "reset", half).await, PASSWORD)).await;
        notice(&["reset"]).await;

        let new = "byrne@example.org";
        change(&fixture, user, AccountChange::WantAddress(new.to_owned())).await;
        step(&fixture, new, AddressStep::MailFor(user, Purpose::Move)).await;
        let moving = Some(link(new, "move", day).await);
        step(&fixture, new, AddressStep::Claim(user)).await;
        change(&fixture, user, AccountChange::TakeAddress(new.to_owned(), fixture.world.clock.now(), moving)).await;
        notice(&[]).await;
        let [] = receiver.expect_requests(&fixture, "/all").await;
    }
}

#[tokio::test(start_paused = true)]
async fn obsolete_emails_are_not_sent() {
    let mut fixture = RelayFixture::open().await;
    fixture.kill_relay().await;
    let user = register(&fixture, "en").await;
    let organisation = get_organisation_id(&fixture).await;
    change(&fixture, user, AccountChange::Close).await;
    invite(&fixture, 1, "bo@example.org", "en").await;
    staff_command(&fixture, StaffCommand::Team(organisation, Actor::Operator, TeamChange::Withdraw(1))).await;
    fixture.sold("A-1").await;
    let erase = IdentityCommand::Erase(organisation, ExactAddress::of(ANN), fixture.world.clock.now());
    identity_command(&fixture, fixture.showtime.parse::<ShowtimeId>().unwrap().group(), erase).await;
    fixture.start_relay("").await;
    let [] = fixture.expect_emails().await;
}

#[tokio::test(start_paused = true)]
async fn invitations_name_organisation_and_are_limited_to_fifty_per_hour() {
    let fixture = RelayFixture::open().await;
    let organisation = get_organisation_id(&fixture).await;
    for (id, language, words) in [(1, "en", ["Your role: door", "27 November"]), (2, "de", ["Einlass", "27. November"])]
    {
        let email = format!("{language}@example.org");
        invite(&fixture, id, &email, language).await;
        let [letter] = fixture.expect_emails().await;
        assert_eq!((&letter.to, &*letter.from_name), (&email, ORGANISATION));
        assert_contains_all(&letter.text, &words);
        let secret = secret(&letter, "/invitations/", &[organisation.0.to_be_bytes(), id.to_be_bytes()].concat());
        let guest = Actor::Person(UserId(id.into()), "Bo".to_owned());
        staff_command(&fixture, StaffCommand::Team(organisation, guest, TeamChange::Accept(id, secret, email))).await;
    }
    for id in 3..=51 {
        invite(&fixture, id, &format!("{id}@example.org"), "en").await;
    }
    fixture.expect_emails::<48>().await;
    fixture.world.advance(HOUR + 10 * MINUTE).await;
    let [_] = fixture.expect_emails().await;
}

#[tokio::test(start_paused = true)]
async fn opt_out_does_not_suppress_reschedule_or_cancellation_emails() {
    let fixture = RelayFixture::open().await;
    let user = register(&fixture, "en").await;
    let [letter] = fixture.expect_emails().await;
    change(&fixture, user, AccountChange::Confirm(secret(&letter, "/account/confirm/", &user.0.to_be_bytes()))).await;
    fixture.sold("A-1").await;
    let tell = async |what: &str, body: Value| {
        let answer = fixture.staff("POST", &format!("/showtimes/{}/{what}", fixture.showtime), body).await;
        assert!(answer.status.is_success(), "{}", answer.line());
    };
    tell("messages", json!({"subject": "Coats", "text": "Bring one."})).await;
    let [_, _] = fixture.expect_emails().await;

    change(&fixture, user, AccountChange::Wish(wishes("en", false))).await;
    tell("messages", json!({"subject": "Hats", "text": "Bring one."})).await;
    let [] = fixture.expect_emails().await;
    // It is 20 November, 9:00. The show is on 24 December at 18:30.
    fixture.world.advance(33 * DAY + 10 * HOUR).await;
    let [] = fixture.expect_emails().await;
    tell("move", json!({"startsAt": "2026-12-29T18:30:00Z", "reason": "Snow"})).await;
    let [_] = fixture.expect_emails().await;
    tell("cancel", json!({"reason": "More snow"})).await;
    let [_] = fixture.expect_emails().await;
}
