//! Unverified and mistyped addresses, emailed links on other devices, and errors that name their real cause.

use super::{PASSWORD, TEAM, assert_page_contains, between, colleague, emailed_link, registered, send};
use crate::support::browser::{Browser, signed_in};
use crate::support::notifications::{RelayFixture, link_in};
use crate::support::shop::ORGANISATION;
use serde_json::json;

const ANN: &str = "ann@example.org";
const TYPO: &str = "anm@example.org";

async fn unverified<'a>(fixture: &'a RelayFixture, email: &str) -> Browser<'a> {
    let mut browser = Browser::new(&fixture.world);
    browser.open("/account/register").await;
    send(&mut browser, &[("name", "Ann"), ("email", email), ("password", PASSWORD)], "Check your email").await;
    browser.open("/account").await;
    browser
}

async fn ask_for_link(browser: &mut Browser<'_>, email: &str, says: &str) {
    browser.open("/account/sign-in").await;
    send(browser, &[("do", "link"), ("email", email)], says).await;
}

#[tokio::test(start_paused = true)]
async fn sign_in_link_of_an_unverified_account_is_its_verification_email() {
    let fixture = RelayFixture::open().await;
    unverified(&fixture, ANN).await;
    fixture.expect_emails::<1>().await;
    let mut phone = Browser::new(&fixture.world);
    ask_for_link(&mut phone, ANN, "Check your email").await;
    let link = emailed_link(&fixture).await;
    assert!(link.starts_with("/account/confirm/"), "{link}");
    assert_page_contains(&mut phone, &link, "Enter your password").await;
    send(&mut phone, &[("password", "")], "Incorrect password").await;
    assert_eq!(phone.open(&link.replace("/confirm/", "/link/")).await.status, 410);
    phone.open(&link).await;
    send(&mut phone, &[("password", PASSWORD)], "Your email has been verified").await;
}

#[tokio::test(start_paused = true)]
async fn mistyped_address_is_corrected_and_gets_no_more_links() {
    let fixture = RelayFixture::open().await;
    let mut laptop = unverified(&fixture, TYPO).await;
    let first = emailed_link(&fixture).await;
    send(&mut laptop, &[("do", "email"), ("email", ANN)], "Open the link in our email to").await;
    assert!(!laptop.page.contains(TYPO));
    assert_eq!(fixture.expect_emails::<1>().await[0].to, ANN);

    let mut stranger = Browser::new(&fixture.world);
    assert_eq!(stranger.open(&first).await.status, 410);
    ask_for_link(&mut stranger, TYPO, "Check your email").await;
    stranger.open("/account/reset").await;
    send(&mut stranger, &[("email", TYPO)], "Check your email").await;
    fixture.expect_emails::<0>().await;

    laptop.open("/account").await;
    send(&mut laptop, &[("do", "resend")], "We’ve sent you a link").await;
    assert_eq!(fixture.expect_emails::<1>().await[0].to, ANN);
    let mut phone = Browser::new(&fixture.world);
    ask_for_link(&mut phone, ANN, "Check your email").await;
    assert_page_contains(&mut phone, &emailed_link(&fixture).await, "Enter your password").await;
    send(&mut phone, &[("password", PASSWORD)], "Your email has been verified").await;
    assert!(phone.page.contains(ANN) && !phone.page.contains("Please verify"));

    // The laptop still offers to resend the link.
    laptop.path = "/account".to_owned();
    send(&mut laptop, &[("do", "resend")], "Your email has been verified").await;
    ask_for_link(&mut stranger, TYPO, "Check your email").await;
    fixture.expect_emails::<0>().await;
}

#[tokio::test(start_paused = true)]
async fn link_goes_only_to_the_address_whose_quota_paid_for_it() {
    let fixture = RelayFixture::open().await;
    let mut browser = unverified(&fixture, TYPO).await;
    fixture.expect_emails::<1>().await;
    for email in ["first@example.org", ANN] {
        browser.open("/account").await;
        send(&mut browser, &[("do", "email"), ("email", email)], "We’ve sent you a link").await;
        assert_eq!(fixture.expect_emails::<1>().await[0].to, email);
    }
    ask_for_link(&mut browser, "first@example.org", "Check your email").await;
    fixture.expect_emails::<0>().await;
}

#[tokio::test(start_paused = true)]
async fn second_factors_ask_for_verification_first() {
    let fixture = RelayFixture::open().await;
    let mut ann = unverified(&fixture, ANN).await;
    assert!(!ann.page.contains("/account/authenticator") && !ann.page.contains("data-passkey"));
    for action in ["passkey", "recovery", "link"] {
        send(&mut ann, &[("do", action)], "Please verify your email first").await;
    }
    for path in ["/account/authenticator", "/account/factor"] {
        assert_page_contains(&mut ann, path, "Verify your email first").await;
        assert!(!ann.page.contains("class=\"qr\""));
        assert!(ann.send("POST", path, "key=1&code=123456".to_owned()).await.contains("Verify your email first"));
    }
}

#[tokio::test(start_paused = true)]
async fn emailed_links_return_to_where_the_visitor_was_going() {
    let fixture = RelayFixture::open().await;
    registered(&fixture, ANN).await;
    let sale = format!("/showtimes/{}", fixture.showtime);
    for (form, next, lands) in
        [("sign-in", "//example.org", "/account"), ("sign-in", &*sale, &*sale), ("reset", "/tickets", "/tickets")]
    {
        let mut browser = Browser::new(&fixture.world);
        browser.open(&format!("/account/{form}?next={next}")).await;
        send(&mut browser, &[("do", "link"), ("email", ANN)], "Check your email").await;
        browser.open(&emailed_link(&fixture).await).await;
        send(&mut browser, &[("password", "a new and longer secret")], "").await;
        assert_eq!(browser.path, lands);
        assert!(!browser.cookies.contains_key("__Host-wanted"));
    }
}

#[tokio::test(start_paused = true)]
async fn others_cannot_use_up_sign_in_links_and_the_limit_reveals_no_account() {
    let fixture = RelayFixture::open().await;
    let mut owner = registered(&fixture, ANN).await;
    let mut other = unverified(&fixture, ANN).await;
    send(&mut other, &[("do", "resend")], "We’ve sent you a link").await;
    other.open("/account").await;
    send(&mut other, &[("do", "email"), ("email", ANN)], "try again in 20 minutes").await;
    fixture.expect_emails::<2>().await;
    for email in [ANN, "nobody@example.org"] {
        for _ in 0..3 {
            ask_for_link(&mut owner, email, "Check your email").await;
        }
        ask_for_link(&mut owner, email, "Too many emails were requested for this address").await;
    }
    fixture.expect_emails::<3>().await;
}

#[tokio::test(start_paused = true)]
async fn new_address_is_verified_on_another_device_with_the_password() {
    let fixture = RelayFixture::open().await;
    let mut laptop = registered(&fixture, ANN).await;
    laptop.open("/account").await;
    send(&mut laptop, &[("do", "email"), ("email", "new@example.org")], "Please verify your new email").await;
    let mut phone = Browser::new(&fixture.world);
    assert_page_contains(&mut phone, &emailed_link(&fixture).await, "new@example.org").await;
    assert!(!phone.page.contains(ANN), "the link does not reveal the old address");
    send(&mut phone, &[], "You’ve been signed out").await;
    send(&mut phone, &[("password", "a guess")], "Incorrect password").await;
    send(&mut phone, &[("password", PASSWORD)], "new@example.org</p>").await;
    assert_eq!(fixture.expect_emails::<1>().await[0].to, ANN);

    laptop.open("/account").await;
    send(&mut laptop, &[("do", "email"), ("email", "third@example.org")], "We’ve sent you a link").await;
    let [mail] = fixture.expect_emails().await;
    let token = link_in(&mail.text).trim_start_matches("/account/move/").split('?').next().unwrap();
    let confirm = async |body| fixture.world.api("", "POST /auth/confirm", body).await.status;
    assert_eq!(confirm(json!({"token": token})).await, 401);
    assert_eq!(confirm(json!({"token": token, "password": PASSWORD})).await, 204);
    assert_eq!(fixture.world.log_in("third@example.org", PASSWORD).await.status, 200);
}

#[tokio::test(start_paused = true)]
async fn removed_member_is_told_so() {
    let fixture = RelayFixture::open().await;
    let mut admin = signed_in(&fixture.world, ORGANISATION).await;
    let mut tom = colleague(&fixture, &mut admin, "tom", "door").await;
    admin.open(TEAM).await;
    let id = between(&admin.page, "value=\"role\"><input type=\"hidden\" name=\"id\" value=\"", "\"");
    send(&mut admin, &[("do", "remove"), ("id", &id)], "Removed.").await;
    fixture.world.advance(crate::support::shop::MINUTE).await;
    assert_page_contains(&mut tom, "/organiser", "You’re no longer in this team").await;
    assert!(!tom.page.contains("ctl sign-in"));
}
