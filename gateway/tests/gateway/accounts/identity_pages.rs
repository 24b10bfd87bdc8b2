//! The account, team and entry gate pages, without JavaScript.

mod email_verification;

use crate::support::browser::{Browser, ORIGIN, Page, signed_in};
use crate::support::notifications::{RelayFixture, assert_contains_all, link_in};
use crate::support::shop::{MINUTE, ORGANISATION, SECOND, text};
use aws_lc_rs::digest::{SHA256, digest};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use http::StatusCode;
use serde_json::{Value, json};
use vestibule_auth::{provider, totp};
use vestibule_cluster::seams::Clock;

const PASSWORD: &str = " purple lamp under water ";
const TEAM: &str = "/organiser/team";

/// The text between two markers on a page.
#[track_caller]
fn between(page: &Page, from: &str, to: &str) -> String {
    let (_, rest) = page.html.split_once(from).unwrap_or_else(|| panic!("no {from}: {}", page.html));
    rest.split(to).next().unwrap().replace("&quot;", "\"").replace("&#x2f;", "/").replace("&amp;", "&")
}

/// Submits a form to the current page's URL, and asserts that the next page contains `says`.
async fn send(browser: &mut Browser<'_>, typed: &[(&str, &str)], says: &str) {
    let path = browser.path.clone();
    // A page may have several forms, so only the key is taken from it.
    let key = between(&browser.page, "name=\"key\" value=\"", "\"");
    let body = form_urlencoded::Serializer::new(String::new()).append_pair("key", &key).extend_pairs(typed).finish();
    assert_contains_all(&browser.send("POST", &path, body).await.html, &[says]);
}

async fn assert_page_contains(browser: &mut Browser<'_>, path: &str, says: &str) {
    assert_contains_all(&browser.open(path).await.html, &[says]);
}

/// The link in the next email.
async fn emailed_link(fixture: &RelayFixture) -> String {
    let [mail] = fixture.expect_emails().await;
    link_in(&mail.text).to_owned()
}

/// A browser signed in to a newly confirmed account.
async fn registered<'a>(fixture: &'a RelayFixture, email: &str) -> Browser<'a> {
    let mut browser = Browser::new(&fixture.world);
    browser.open("/account/register").await;
    send(&mut browser, &[("name", "Ann Byrne"), ("email", email), ("password", PASSWORD)], "Check your email").await;
    browser.open(&emailed_link(fixture).await).await;
    send(&mut browser, &[], "Your email has been verified").await;
    browser
}

/// Sets up a TOTP authenticator app and returns a recovery code.
async fn set_up_app(fixture: &RelayFixture, browser: &mut Browser<'_>) -> String {
    browser.open(&browser.page.link("/account/authenticator")).await;
    let secret = between(&browser.page, "name=\"secret\" value=\"", "\"");
    send(browser, &[("secret", &secret), ("code", "12")], "This code is incorrect").await;
    let now = totp::at(&totp::read_secret(&secret).unwrap(), fixture.world.clock.now().0 / 30_000);
    send(browser, &[("secret", &secret), ("code", &now)], "Save your recovery codes").await;
    // The account's owner is notified by email.
    fixture.expect_emails::<1>().await;
    between(&browser.page, "dir=\"ltr\">", "\n")
}

/// Invites a new user and signs them in to the organisation.
async fn colleague<'a>(fixture: &'a RelayFixture, admin: &mut Browser<'_>, name: &str, role: &str) -> Browser<'a> {
    admin.open(TEAM).await;
    send(admin, &[("do", "invite"), ("email", &format!("{name}@example.org")), ("role", role)], "on its way").await;
    let mut new = Browser::new(&fixture.world);
    assert_page_contains(&mut new, &emailed_link(fixture).await, "Join Theatre Royal").await;
    send(&mut new, &[("name", name), ("password", PASSWORD)], "Set up two-factor authentication").await;
    set_up_app(fixture, &mut new).await;
    new.open(&between(&new.page, "class=\"button main full\" href=\"", "\"")).await.expect(200, "evenings");
    new
}

#[tokio::test(start_paused = true)]
async fn a_buyer_registers_confirms_elsewhere_and_finds_the_order_of_a_guest() {
    let fixture = RelayFixture::open().await;
    fixture.sold("A-1").await;
    fixture.expect_emails::<1>().await;
    let mut laptop = Browser::new(&fixture.world);
    let mut phone = Browser::new(&fixture.world);
    assert_page_contains(&mut laptop, "/account", "Forgot your password?").await;
    laptop.open("/account/register").await;
    let typed = |password| [("name", "Ann"), ("email", "ann@example.org"), ("password", password)];
    send(&mut laptop, &typed("short"), "Use at least 15 characters").await;
    send(&mut laptop, &typed(PASSWORD), "Check your email").await;
    assert_page_contains(&mut laptop, "/account", "Please verify your email").await;
    assert_page_contains(&mut laptop, "/tickets", "No tickets yet").await;

    let link = emailed_link(&fixture).await;
    assert_page_contains(&mut phone, &link, "Enter your password").await;
    send(&mut phone, &[("password", PASSWORD.trim())], "Incorrect password").await;
    send(&mut phone, &[("password", PASSWORD)], "Your email has been verified").await;
    assert_eq!(phone.open(&link).await.status, 410);
    assert_page_contains(&mut laptop, "/tickets", "Hamlet").await;
    laptop.open(&laptop.page.ticket_link()).await.expect(200, "paid");

    phone.open("/account").await;
    send(&mut phone, &[("do", "wishes"), ("name", "Annie"), ("language", "de")], "value=\"Annie\"").await;
    send(&mut phone, &[("do", "end-others")], "Signed out.").await;
    assert_page_contains(&mut laptop, "/account", "Forgot your password?").await;
    send(&mut phone, &[("do", "close")], "Your account has been deleted").await;
    send(&mut laptop, &typed(PASSWORD), "Incorrect email or password").await;
}

#[tokio::test(start_paused = true)]
async fn emailed_links_sign_in_reset_password_and_change_address() {
    let fixture = RelayFixture::open().await;
    let mut first = registered(&fixture, "ann@example.org").await;
    let mut other = Browser::new(&fixture.world);
    for email in ["nobody@example.org", "ann@example.org"] {
        other.open("/account/sign-in").await;
        send(&mut other, &[("do", "link"), ("email", email)], "Check your email").await;
    }
    other.open(&emailed_link(&fixture).await).await;
    send(&mut other, &[], "Your account").await;
    send(&mut other, &[("do", "sign-out")], "Signed out.").await;

    other.open("/account/reset").await;
    send(&mut other, &[("email", "ann@example.org")], "Check your email").await;
    other.open(&emailed_link(&fixture).await).await;
    send(&mut other, &[("password", "a new and longer secret")], "Your password has been changed").await;
    assert_page_contains(&mut first, "/account", "Forgot your password?").await;
    fixture.settle().await;

    // After a while a change asks for the password again.
    fixture.world.advance(11 * MINUTE).await;
    other.open("/account").await;
    let wish = [("do", "email"), ("email", "new@example.org")];
    send(&mut other, &wish, "Enter your password to continue").await;
    send(&mut other, &[("password", "a new and longer secret")], "now make your change").await;
    other.open("/account").await;
    send(&mut other, &wish, "Open the link in our email to").await;
    let newest = || fixture.mailbox.all().into_iter().find(|(_, mail)| mail.to == "new@example.org");
    fixture.until("the link arrives", async || newest().is_some()).await;
    other.open(link_in(&newest().unwrap().1.text)).await;
    send(&mut other, &[], "new@example.org</p>").await;
}

#[tokio::test(start_paused = true)]
async fn second_factor_is_required_and_redirects_stay_local() {
    let fixture = RelayFixture::open().await;
    let mut ann = registered(&fixture, "ann@example.org").await;
    let recovery = set_up_app(&fixture, &mut ann).await;
    let mut other = Browser::new(&fixture.world);
    other.open("/account/sign-in?next=//example.org").await;
    send(&mut other, &[("email", "ann@example.org"), ("password", PASSWORD)], "from your authenticator app").await;
    assert_page_contains(&mut other.at(&fixture.world), "/account", "Forgot your password?").await;
    send(&mut other, &[("code", "000000")], "This code is incorrect").await;
    send(&mut other, &[("code", &recovery)], "9 left").await;
    assert_eq!(other.path, "/account");
}

#[tokio::test(start_paused = true)]
async fn an_admin_invites_two_colleagues_and_one_leaves() {
    let fixture = RelayFixture::open().await;
    let order = format!("/organiser/orders/{}", fixture.sold("A-1").await.id);
    fixture.expect_emails::<1>().await;
    let mut ann = colleague(&fixture, &mut signed_in(&fixture.world, ORGANISATION).await, "ann", "admin").await;
    let mut tom = colleague(&fixture, &mut ann, "tom", "door").await;
    assert!(!tom.page.contains("€") && !tom.page.contains("/organiser/orders") && !tom.page.contains("/organiser/new"));
    assert_page_contains(&mut tom, &format!("/organiser/showtimes/{}/guests", fixture.showtime), "ann@example.org")
        .await;
    assert_page_contains(&mut tom, "/organiser/money", "You don’t have permission").await;

    let mut eve = colleague(&fixture, &mut ann, "eve", "staff").await;
    assert!(!eve.open(&order).await.contains("/refund"));
    assert_contains_all(
        &eve.submit(&format!("{order}/resend"), &[]).await.html,
        &["Tickets resent to ann@example.org", "<span class=\"actor\"><bdi>eve</bdi>"],
    );
    eve.open("/account").await;
    let organisation = between(&eve.page, "name=\"id\" value=\"", "\"");
    send(&mut eve, &[("do", "leave"), ("id", &organisation)], "You’ve left the team").await;
    assert_page_contains(&mut eve, "/account/work", "You are not in a team").await;

    ann.open(TEAM).await;
    let ids: Vec<_> =
        ann.page.html.split("value=\"role\"><input type=\"hidden\" name=\"id\" value=\"").skip(1).collect();
    let [own, of_tom] = [0, 1].map(|at| ids[at].split('"').next().unwrap().to_owned());
    send(&mut ann, &[("do", "role"), ("id", &own), ("role", "door")], "A team needs an admin").await;
    send(&mut ann, &[("do", "sign-out"), ("id", &of_tom)], "Signed out.").await;
    tom.open("/organiser").await.expect(403, "no_sign_in");
    assert_page_contains(&mut tom, "/account/work", "from your authenticator app").await;
    let log = ["Invited tom@example.org (Door)", "Left the team", "Signed tom out", "Resent tickets", &order];
    assert_contains_all(&ann.open("/organiser/log").await.html.replace("&#x2f;", "/"), &log);

    // The next person at this browser does not get back in.
    ann.submit("/organiser/sign-out", &[]).await;
    assert_page_contains(&mut ann, "/account/work", "Forgot your password?").await;
}

#[tokio::test(start_paused = true)]
async fn operator_creates_organisation_and_invites_existing_user() {
    let fixture = RelayFixture::open().await;
    let mut other = registered(&fixture, "other@example.org").await;
    registered(&fixture, "ann@example.org").await;
    let mut operator = Browser::new(&fixture.world);
    operator.open(fixture.world.gateway.admin_sign_in_link(MINUTE).await.unwrap().strip_prefix(ORIGIN).unwrap()).await;
    operator.submit(&operator.path.clone(), &[]).await;
    operator.open("/cluster/organisations").await;
    send(&mut operator, &[("do", "make"), ("name", "Opera")], "Changes saved.").await;
    let id = operator.path.split(['=', '&']).nth(1).unwrap().to_owned();
    send(&mut operator, &[("do", "rename"), ("id", &id), ("name", ORGANISATION)], "already taken").await;
    send(&mut operator, &[("do", "rename"), ("id", &id), ("name", "")], "Enter a name").await;
    send(&mut operator, &[("do", "invite"), ("id", &id), ("email", "ann@example.org")], "on its way").await;

    assert_page_contains(&mut other, &emailed_link(&fixture).await, "hasn’t verified that email").await;
    send(&mut other, &[], "You already have an account").await;
    other.open(&other.page.link("/account/sign-in?next=")).await;
    send(&mut other, &[("email", "ann@example.org"), ("password", PASSWORD)], "Join the team").await;
    send(&mut other, &[], "Set up two-factor authentication").await;
    send(&mut operator, &[("do", "shut"), ("id", &id)], "Reopen").await;
    assert_page_contains(&mut other, "/account/work", "You are not in a team").await;
}

/// Solves a proof of work without the library's timeout, which an unoptimised build can reach on a busy machine.
fn solve(challenge: &str) -> String {
    let challenge = serde_json::from_str(challenge).unwrap();
    let mut options = altcha::SolveChallengeOptions::new(&challenge);
    options.timeout_ms = 0;
    let solution = altcha::solve_challenge(options).unwrap().unwrap();
    base64::Engine::encode(
        &base64::prelude::BASE64_STANDARD,
        serde_json::to_vec(&altcha::Payload { challenge, solution }).unwrap(),
    )
}

#[tokio::test(start_paused = true)]
async fn gate_requires_code_and_proof_of_work_or_account() {
    let fixture = RelayFixture::open().await;
    let show = format!(
        "/showtimes/{}",
        fixture.world.showtime(json!({"method": "fifo", "opensAt": "2026-11-20T09:00:00Z"})).await
    );
    fixture.world.advance(SECOND).await;
    let entry = format!("{show}/entry");
    let join = format!("{show}/join");
    let mut organisation = signed_in(&fixture.world, ORGANISATION).await;
    organisation.open(&format!("/organiser{entry}")).await;
    send(&mut organisation, &[("do", "add"), ("codes", "short")], "8 to 100 letters").await;
    send(&mut organisation, &[("do", "make"), ("count", "2")], "Copy the codes now").await;
    let code = between(&organisation.page, "dir=\"ltr\">", "\n");
    send(&mut organisation, &[("do", "gate"), ("admits", "invited"), ("work", "1")], "0 of 2 entered").await;

    for (is_first, says) in [(true, "data-showtime"), (false, "already has a place in the queue")] {
        let mut buyer = Browser::new(&fixture.world);
        assert_page_contains(&mut buyer, &show, "You’ll need an access code").await;
        assert_page_contains(&mut buyer, &format!("{entry}?invitation={code}"), &format!("value=\"{code}\"")).await;
        if !is_first {
            send(&mut buyer, &[("invitation", &code)], "Verification failed").await;
        }
        let solution = solve(&between(&buyer.page, "data-work=\"", "\""));
        send(&mut buyer, &[("invitation", &code), ("altcha", &solution)], says).await;
        assert_eq!(buyer.page.contains("You’ll need an access code"), !is_first);
    }

    send(&mut organisation, &[("do", "gate"), ("admits", "confirmed")], "1 of 2 entered").await;
    let mut guest = Browser::new(&fixture.world);
    let mut ann = registered(&fixture, "ann@example.org").await;
    for (buyer, ends_at) in [(&mut guest, &entry), (&mut ann, &show)] {
        buyer.open(&show).await;
        buyer.submit(&join, &[]).await;
        assert_eq!(&buyer.path, ends_at);
    }
    assert!(guest.page.link("/account/register?next=").ends_with("%2Fentry"));
}

#[tokio::test(start_paused = true)]
async fn api_key_is_shown_once_and_supports_handover_and_oauth() {
    let fixture = RelayFixture::open().await;
    let mut organisation = signed_in(&fixture.world, ORGANISATION).await;
    organisation.open("/organiser/keys").await;
    let end = between(&organisation.page, "type=\"date\" value=\"", "\"");
    let back = "https://shop.example/back";
    let mut typed = vec![("do", "add"), ("name", "Shop"), ("expiresAt", &end), ("redirectUris", back)];
    send(&mut organisation, &typed, "Select at least one").await;
    typed.extend([("scopes", "buyers"), ("scopes", "openid")]);
    send(&mut organisation, &typed, "Copy the key now").await;
    let secret = organisation.page.link("vst_");
    let id = organisation.page.link("key_");
    assert!(!organisation.open("/organiser/keys").await.contains(&secret));

    let vouch = fixture
        .world
        .post("/api/v1/buyers")
        .token(&secret)
        .json(json!({"subject": "7", "showtimeId": fixture.showtime}));
    let url = text(&vouch.send().await.expect(StatusCode::CREATED)["url"]);
    let mut buyer = Browser::new(&fixture.world);
    buyer.open(url.strip_prefix(ORIGIN).unwrap()).await;
    send(&mut buyer, &[], "Hamlet").await;

    let mut ann = registered(&fixture, "ann@example.org").await;
    let challenge = provider::challenge_of("verifier");
    let request = format!(
        "/account/authorize?response_type=code&scope=openid&client_id={id}&redirect_uri={back}&code_challenge={challenge}&code_challenge_method=S256"
    );
    for (typed, answer) in [(&[("refuse", "1")][..], "?error=access_denied"), (&[], "?code=")] {
        assert_page_contains(&mut ann, &request, "The app “Shop” from Theatre Royal").await;
        send(&mut ann, typed, "http-equiv=\"refresh\"").await;
        assert!(ann.page.link(back).contains(answer));
    }
    send(&mut organisation, &[("do", "remove"), ("id", &id)], "No API keys yet").await;
    fixture.world.advance(5 * SECOND).await;
    assert!((400..500).contains(&ann.open(&request).await.status));
}

#[tokio::test(start_paused = true)]
async fn erasure_needs_confirmation() {
    let fixture = RelayFixture::open().await;
    let order = format!("/organiser/orders/{}", fixture.sold("A-1").await.id);
    let mut organisation = signed_in(&fixture.world, ORGANISATION).await;
    let erase = "/organiser/privacy/erase";
    organisation.open("/organiser/privacy").await;
    send(&mut organisation, &[("months", "a year")], "from 1 to 120").await;
    send(&mut organisation, &[("months", "24")], "value=\"24\"").await;
    assert_contains_all(
        &organisation.submit(erase, &[("email", "ann@example.org")]).await.html,
        &["Delete the personal data of ann@example.org?"],
    );
    assert_page_contains(&mut organisation.at(&fixture.world), &order, "ann@example.org").await;
    assert_contains_all(&organisation.submit(erase, &[("sure", "1")]).await.html, &["have been anonymised"]);
    assert!(!organisation.open(&order).await.contains("ann@example.org"));
    assert_eq!(organisation.open("/organiser/log").await.html.matches("Deleted a customer").count(), 1);
}

#[tokio::test(start_paused = true)]
async fn sign_out_clears_offline_tickets() {
    let fixture = RelayFixture::open().await;
    let mut ann = registered(&fixture, "ann@example.org").await;
    assert!(!ann.open("/account").await.headers.contains_key("clear-site-data"));
    let left = ann.send_once("POST", "/account", "key=1&do=sign-out".to_owned()).await;
    assert_eq!(left.headers["clear-site-data"], "\"storage\"");
}

#[tokio::test(start_paused = true)]
async fn registration_returns_to_sale_and_mailbox_enters_once() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let sale = format!("/showtimes/{}", fixture.showtime);
    world.ok(&world.organizer().await, &format!("PATCH {sale}/entry"), json!({"admits": "confirmed"})).await;
    for (seat, says) in
        [("Stalls-A-1", "value=\"ann@example.org\""), ("Stalls-A-2", "already been used for this event")]
    {
        let mut ann = Browser::new(world);
        ann.open(&format!("/account/register?next={sale}/entry")).await;
        send(&mut ann, &[("name", "Ann"), ("email", "ann@example.org"), ("password", PASSWORD)], "Check your email")
            .await;
        ann.open(&emailed_link(&fixture).await).await;
        send(&mut ann, &[], "Hamlet").await;
        assert_eq!(ann.path, sale);
        if ann.submit(&format!("{sale}/hold"), &[("seats", seat)]).await.kind() == "seats" {
            ann.open(&format!("{sale}?pay=1")).await;
        }
        assert_contains_all(&ann.page.html, &[says]);
        let token = text(&world.log_in("ann@example.org", PASSWORD).await.json()["accessToken"]);
        world.ok(&token, "DELETE /account", Value::Null).await;
        fixture.expect_emails::<1>().await;
    }
}

#[tokio::test(start_paused = true)]
async fn choosing_an_organisation_starts_a_staff_session() {
    let fixture = RelayFixture::open().await;
    let mut admin = signed_in(&fixture.world, ORGANISATION).await;
    let mut eve = colleague(&fixture, &mut admin, "eve", "staff").await;
    eve.cookies.remove("__Host-organiser").unwrap();
    let choice = format!("key=1&id={}", fixture.organisation_id().await);
    assert_eq!(eve.send_once("POST", "/account/work", choice).await.headers["location"], "/organiser");
    eve.open("/organiser").await.expect(200, "evenings");
}

/// A WebAuthn attestation object for an Ed25519 key of a verified user, in base64url.
fn passkey_attestation() -> String {
    let relying_party = digest(&SHA256, b"tickets.example");
    let flags_and_counter = [0x45, 0, 0, 0, 0];
    let aaguid = [0; 16];
    let credential_id = [0, 2, 7, 7];
    let cose_key = [&[0xa4, 1, 1, 3, 0x27, 0x20, 6, 0x21, 0x58, 32][..], &[9; 32]].concat();
    let data = [relying_party.as_ref(), &flags_and_counter, &aaguid, &credential_id, &cose_key].concat();
    BASE64_URL_SAFE_NO_PAD.encode([&b"\xa1\x68authData\x58"[..], &[u8::try_from(data.len()).unwrap()], &data].concat())
}

#[tokio::test(start_paused = true)]
async fn passkey_can_be_chosen_as_the_second_factor() {
    let fixture = RelayFixture::open().await;
    let mut ann = registered(&fixture, "ann@example.org").await;
    let challenge = between(ann.open("/account/factor").await, "name=\"challenge\" value=\"", "\"");
    let client_data = json!({"type": "webauthn.create", "challenge": challenge, "origin": ORIGIN});
    let client_data = BASE64_URL_SAFE_NO_PAD.encode(client_data.to_string());
    let attestation = passkey_attestation();
    let typed = [("challenge", &*challenge), ("clientData", &client_data), ("attestation", &attestation)];
    send(&mut ann, &typed, "Save your recovery codes").await;
    assert_page_contains(&mut ann, "/account/factor", "data-credentials=\"Bwc\"").await;
}

#[tokio::test(start_paused = true)]
async fn posted_authorization_request_leads_to_consent() {
    let fixture = RelayFixture::open().await;
    let back = "https://shop.example/back";
    let (id, _) = fixture.api_key(json!({"scopes": ["openid"], "redirectUris": [back]})).await;
    let mut ann = registered(&fixture, "ann@example.org").await;
    let challenge = provider::challenge_of("verifier");
    let request = format!(
        "response_type=code&scope=openid&client_id={id}&redirect_uri={back}&code_challenge={challenge}&code_challenge_method=S256"
    );
    assert_contains_all(&ann.send("POST", "/api/v1/auth/authorize", request).await.html, &["The app “Shop”"]);
    send(&mut ann, &[], "http-equiv=\"refresh\"").await;
    assert!(ann.page.link(back).contains("?code="));
}
