//! The mails about accounts and invitations, asked for by commands of the engine.

use crate::support::notifications::{Post, Receiver, has, link_in};
use crate::support::shop::{DAY, HOUR, HOUSE, MINUTE, SITE};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use serde_json::{Value, json};
use vestibule_cluster::seams::{Clock, IdSource};
use vestibule_engine::{
    AccountChange, Actor, AddressKey, AddressStep, AskErrand, Errand, ExactAddress, GroupId, LanguageCode, NewSession,
    OrganisationId, Origin, Outcome, PasswordHash, PeopleCommand, Proof, Purpose, Rank, Registration, RequestId,
    ShardCommand, ShowtimeId, StaffCommand, TeamChange, UserId, Wishes, fingerprint,
};
use vestibule_notifications::Letter;

const ANN: &str = "ann@example.org";
const PASSWORD: PasswordHash = PasswordHash { memory: 8, passes: 1, salt: [1; 16], hash: [2; 32] };

async fn people(post: &Post, group: GroupId, command: PeopleCommand) -> Outcome {
    post.world.calls().people(group, RequestId(post.world.ids.draw()), command).await.unwrap()
}

async fn staff(post: &Post, command: StaffCommand) {
    post.world.calls().staff(RequestId(post.world.ids.draw()), command).await.unwrap();
}

async fn change(post: &Post, user: UserId, change: AccountChange) {
    people(post, user.home().unwrap(), PeopleCommand::Change(user, change)).await;
}

async fn step(post: &Post, email: &str, step: AddressStep) -> Outcome {
    let key = AddressKey::of_mail(email);
    people(post, key.home(2), PeopleCommand::Address(key, step)).await
}

fn wishes(language: &str, is_wanted: bool) -> Wishes {
    let language = LanguageCode::new(language).unwrap();
    Wishes { name: "Buy pills".to_owned(), language, reminders: is_wanted, messages: is_wanted }
}

fn session(id: u64) -> NewSession {
    NewSession { id, secret: 1, device: String::new(), former: None }
}

async fn register(post: &Post, language: &str) -> UserId {
    staff(post, StaffCommand::FixAccountGroups).await;
    let home = AddressKey::of_mail(ANN).home(2);
    let (user, origin) = (UserId::of_account(home, post.world.ids.draw()), Origin::Typed(ANN.to_owned(), PASSWORD));
    let registration = Registration { user, wishes: wishes(language, true), origin, session: session(1) };
    people(post, home, PeopleCommand::Register(registration)).await;
    user
}

/// The fingerprint of the secret in the link of a mail, which must be below `path` and name `head`.
#[track_caller]
fn secret(letter: &Letter, path: &str, head: &[u8]) -> u128 {
    let end = format!("?lang={}", letter.language.code());
    let token = link_in(&letter.text).strip_prefix(path).and_then(|rest| rest.strip_suffix(&end)).unwrap();
    let token = BASE64_URL_SAFE_NO_PAD.decode(token).unwrap();
    assert_eq!((&token[..16], token.len()), (head, 32));
    for part in [&letter.subject, &letter.text, &letter.html, &letter.to_name.clone().unwrap_or_default()] {
        assert!(!part.contains("letter-") && !part.contains(['{', '}']) && !part.contains("pills"), "{part}");
    }
    fingerprint(&[&token[16..]])
}

async fn house(post: &Post) -> OrganisationId {
    post.world.gateway.organizer_token(HOUSE).await.unwrap().organisation
}

async fn invite(post: &Post, id: u64, email: &str, language: &str) {
    let (organisation, language) = (house(post).await, LanguageCode::new(language).unwrap());
    let invite = TeamChange::Invite(id, email.to_owned(), Rank::Door, language);
    staff(post, StaffCommand::Team(organisation, Actor::Operator, invite)).await;
    let errand = ShardCommand::AskErrand(AskErrand { organisation, errand: Errand::Invitation(id) });
    post.world.calls().shard(GroupId(1), RequestId(post.world.ids.draw()), errand).await.unwrap().outcome().unwrap();
}

#[tokio::test(start_paused = true)]
async fn each_link_of_an_account_arrives_and_works_and_no_webhook_hears_of_it() {
    for (language, [day, short, half]) in
        [("en", ["24 hours", "10 minutes", "30 minutes"]), ("de", ["24 Stunden", "10 Minuten", "30 Minuten"])]
    {
        let (post, receiver) = (Post::open().await, Receiver::start().await);
        post.endpoint(&receiver.url("/all"), &["*"]).await;
        let user = register(&post, language).await;
        let link = async |to: &str, path: &str, life: &str| {
            let [letter] = post.mails().await;
            assert_eq!((&*letter.to, &*letter.house, letter.language.code()), (to, "tickets.example", language));
            has(&letter.text, &[life]);
            secret(&letter, &format!("/account/{path}/"), &user.0.to_be_bytes())
        };
        let notice = async |paths: &[&str]| {
            let [letter] = post.mails().await;
            assert!(letter.to == ANN && !letter.html.contains("letter-"), "{letter:?}");
            paths.iter().for_each(|path| has(&letter.text, &[&format!("{SITE}/account/{path}?lang={language}")]));
        };
        change(&post, user, AccountChange::Confirm(link(ANN, "confirm", day).await)).await;
        register(&post, "en").await;
        notice(&["sign-in", "reset"]).await;
        post.world.pass(HOUR).await;

        step(&post, ANN, AddressStep::Mail(Purpose::SignIn)).await;
        let proof = Proof::Link(link(ANN, "link", short).await);
        change(&post, user, AccountChange::SignIn(proof, None, session(2))).await;
        step(&post, ANN, AddressStep::Mail(Purpose::Reset)).await;
        change(&post, user, AccountChange::Reset(link(ANN, "reset", half).await, PASSWORD)).await;
        notice(&["reset"]).await;

        let new = "byrne@example.org";
        change(&post, user, AccountChange::WantAddress(new.to_owned())).await;
        step(&post, new, AddressStep::MailFor(user, Purpose::Move)).await;
        let moving = Some(link(new, "move", day).await);
        step(&post, new, AddressStep::Claim(user)).await;
        change(&post, user, AccountChange::TakeAddress(new.to_owned(), post.world.clock.now(), moving)).await;
        notice(&[]).await;
        let [] = receiver.gets(&post, "/all").await;
    }
}

#[tokio::test(start_paused = true)]
async fn nothing_is_sent_about_what_is_gone_by_then() {
    let mut post = Post::open().await;
    post.kill_relay().await;
    let (user, house) = (register(&post, "en").await, house(&post).await);
    change(&post, user, AccountChange::Close).await;
    invite(&post, 1, "bo@example.org", "en").await;
    staff(&post, StaffCommand::Team(house, Actor::Operator, TeamChange::Withdraw(1))).await;
    post.sold("A-1").await;
    let erase = PeopleCommand::Erase(house, ExactAddress::of(ANN), post.world.clock.now());
    people(&post, post.showtime.parse::<ShowtimeId>().unwrap().group(), erase).await;
    post.start_relay("").await;
    let [] = post.mails().await;
}

#[tokio::test(start_paused = true)]
async fn an_invitation_comes_from_the_house_and_fifty_go_in_an_hour() {
    let post = Post::open().await;
    let house = house(&post).await;
    for (id, language, words) in [(1, "en", ["Your role: door", "27 November"]), (2, "de", ["Einlass", "27. November"])]
    {
        let email = format!("{language}@example.org");
        invite(&post, id, &email, language).await;
        let [letter] = post.mails().await;
        assert_eq!((&letter.to, &*letter.house), (&email, HOUSE));
        has(&letter.text, &words);
        let secret = secret(&letter, "/invitations/", &[house.0.to_be_bytes(), id.to_be_bytes()].concat());
        let guest = Actor::Person(UserId(id.into()), "Bo".to_owned());
        staff(&post, StaffCommand::Team(house, guest, TeamChange::Accept(id, secret, email))).await;
    }
    for id in 3..=51 {
        invite(&post, id, &format!("{id}@example.org"), "en").await;
    }
    post.mails::<48>().await;
    post.world.pass(HOUR + 10 * MINUTE).await;
    let [_] = post.mails().await;
}

#[tokio::test(start_paused = true)]
async fn who_wants_no_reminders_and_messages_still_hears_of_a_move_and_a_cancellation() {
    let post = Post::open().await;
    let user = register(&post, "en").await;
    let [letter] = post.mails().await;
    change(&post, user, AccountChange::Confirm(secret(&letter, "/account/confirm/", &user.0.to_be_bytes()))).await;
    post.sold("A-1").await;
    let tell = async |what: &str, body: Value| {
        let answer = post.staff("POST", &format!("/showtimes/{}/{what}", post.showtime), body).await;
        assert!(answer.status.is_success(), "{}", answer.line());
    };
    tell("messages", json!({"subject": "Coats", "text": "Bring one."})).await;
    let [_, _] = post.mails().await;

    change(&post, user, AccountChange::Wish(wishes("en", false))).await;
    tell("messages", json!({"subject": "Hats", "text": "Bring one."})).await;
    let [] = post.mails().await;
    // It is 20 November, 9:00. The show is on 24 December at 18:30.
    post.world.pass(33 * DAY + 10 * HOUR).await;
    let [] = post.mails().await;
    tell("move", json!({"startsAt": "2026-12-29T18:30:00Z", "reason": "Snow"})).await;
    let [_] = post.mails().await;
    tell("cancel", json!({"reason": "More snow"})).await;
    let [_] = post.mails().await;
}
