//! Accounts, teams and gates, as people meet them in a browser without scripts.

use crate::support::browser::{Browser, ORIGIN, Page, signed_in};
use crate::support::notifications::{Post, has, link_in};
use crate::support::shop::{HOUSE, MINUTE, SECOND, text};
use http::StatusCode;
use serde_json::{Value, json};
use vestibule_cluster::seams::Clock;
use vestibule_auth::{totp, provider, proof_of_work};

const PASSWORD: &str = " purple lamp under water ";
const TEAM: &str = "/organiser/team";

/// What stands between two marks on a page.
#[track_caller]
fn between(page: &Page, from: &str, to: &str) -> String {
    let (_, rest) = page.html.split_once(from).unwrap_or_else(|| panic!("no {from}: {}", page.html));
    rest.split(to).next().unwrap().replace("&quot;", "\"").replace("&#x2f;", "/").replace("&amp;", "&")
}

/// Sends a form of the page to the page's own address, and checks that the next page says something.
async fn send(browser: &mut Browser<'_>, typed: &[(&str, &str)], says: &str) {
    let path = browser.path.clone();
    // A page may have several forms, so only the key is taken from it.
    let key = between(&browser.page, "name=\"key\" value=\"", "\"");
    let body = form_urlencoded::Serializer::new(String::new()).append_pair("key", &key).extend_pairs(typed).finish();
    has(&browser.send("POST", &path, body).await.html, &[says]);
}

async fn see(browser: &mut Browser<'_>, path: &str, says: &str) {
    has(&browser.open(path).await.html, &[says]);
}

/// The link in the next mail.
async fn mailed(post: &Post) -> String {
    let [mail] = post.mails().await;
    link_in(&mail.text).to_owned()
}

/// Somebody with a confirmed account.
async fn registered<'a>(post: &'a Post, email: &str) -> Browser<'a> {
    let mut browser = Browser::new(&post.world);
    browser.open("/account/register").await;
    send(&mut browser, &[("name", "Ann Byrne"), ("email", email), ("password", PASSWORD)], "Check your email").await;
    browser.open(&mailed(post).await).await;
    send(&mut browser, &[], "Your email address is confirmed").await;
    browser
}

/// Sets up an authenticator app, and gives a recovery code.
async fn set_up_app(post: &Post, browser: &mut Browser<'_>) -> String {
    browser.open(&browser.page.link("/account/authenticator")).await;
    let secret = between(&browser.page, "name=\"secret\" value=\"", "\"");
    send(browser, &[("secret", &secret), ("code", "12")], "This code is wrong").await;
    let now = totp::at(&totp::read_secret(&secret).unwrap(), post.world.clock.now().0 / 30_000);
    send(browser, &[("secret", &secret), ("code", &now)], "Save your recovery codes").await;
    // Its owner is told by mail.
    post.mails::<1>().await;
    between(&browser.page, "dir=\"ltr\">", "\n")
}

/// Somebody new whom an admin invites, and who comes into the house.
async fn colleague<'a>(post: &'a Post, admin: &mut Browser<'_>, name: &str, role: &str) -> Browser<'a> {
    admin.open(TEAM).await;
    send(admin, &[("do", "invite"), ("email", &format!("{name}@example.org")), ("role", role)], "on its way").await;
    let mut new = Browser::new(&post.world);
    see(&mut new, &mailed(post).await, "Join Theatre Royal").await;
    send(&mut new, &[("name", name), ("password", PASSWORD)], "Protect your account").await;
    set_up_app(post, &mut new).await;
    new.open(&between(&new.page, "class=\"button main full\" href=\"", "\"")).await.expect(200, "evenings");
    new
}

#[tokio::test(start_paused = true)]
async fn a_buyer_registers_confirms_elsewhere_and_finds_the_order_of_a_guest() {
    let post = Post::open().await;
    post.sold("A-1").await;
    post.mails::<1>().await;
    let (mut laptop, mut phone) = (Browser::new(&post.world), Browser::new(&post.world));
    see(&mut laptop, "/account", "Forgot your password?").await;
    laptop.open("/account/register").await;
    let typed = |password| [("name", "Ann"), ("email", "ann@example.org"), ("password", password)];
    send(&mut laptop, &typed("short"), "too short").await;
    send(&mut laptop, &typed(PASSWORD), "Check your email").await;
    see(&mut laptop, "/account", "Please confirm your email address").await;
    see(&mut laptop, "/tickets", "No tickets yet").await;

    let link = mailed(&post).await;
    see(&mut phone, &link, "Enter the password").await;
    send(&mut phone, &[("password", PASSWORD.trim())], "This password is wrong").await;
    send(&mut phone, &[("password", PASSWORD)], "Your email address is confirmed").await;
    assert_eq!(phone.open(&link).await.status, 410);
    see(&mut laptop, "/tickets", "Hamlet").await;
    laptop.open(&laptop.page.link("/t/")).await.expect(200, "paid");

    phone.open("/account").await;
    send(&mut phone, &[("do", "wishes"), ("name", "Annie"), ("language", "de")], "value=\"Annie\"").await;
    send(&mut phone, &[("do", "end-others")], "Signed out.").await;
    see(&mut laptop, "/account", "Forgot your password?").await;
    send(&mut phone, &[("do", "close")], "Your account is closed").await;
    send(&mut laptop, &typed(PASSWORD), "or the password is wrong").await;
}

#[tokio::test(start_paused = true)]
async fn links_by_mail_sign_in_reset_and_move() {
    let post = Post::open().await;
    let mut first = registered(&post, "ann@example.org").await;
    let mut other = Browser::new(&post.world);
    for email in ["nobody@example.org", "ann@example.org"] {
        other.open("/account/sign-in").await;
        send(&mut other, &[("do", "link"), ("email", email)], "Check your email").await;
    }
    other.open(&mailed(&post).await).await;
    send(&mut other, &[], "Your account").await;
    send(&mut other, &[("do", "sign-out")], "Signed out.").await;

    other.open("/account/reset").await;
    send(&mut other, &[("email", "ann@example.org")], "Check your email").await;
    other.open(&mailed(&post).await).await;
    send(&mut other, &[("password", "a new and longer secret")], "Your new password is saved").await;
    see(&mut first, "/account", "Forgot your password?").await;
    post.settle().await;

    // After a while a change asks for the password again.
    post.world.pass(11 * MINUTE).await;
    other.open("/account").await;
    let wish = [("do", "email"), ("email", "new@example.org")];
    send(&mut other, &wish, "enter your password once more").await;
    send(&mut other, &[("password", "a new and longer secret")], "make your change now").await;
    other.open("/account").await;
    send(&mut other, &wish, "Your address changes to").await;
    let newest = || post.mailbox.all().into_iter().find(|(_, mail)| mail.to == "new@example.org");
    post.until("the link arrives", async || newest().is_some()).await;
    other.open(link_in(&newest().unwrap().1.text)).await;
    send(&mut other, &[], "new@example.org</p>").await;
}

#[tokio::test(start_paused = true)]
async fn the_second_step_comes_before_the_account_and_leads_only_to_this_site() {
    let post = Post::open().await;
    let mut ann = registered(&post, "ann@example.org").await;
    let recovery = set_up_app(&post, &mut ann).await;
    let mut other = Browser::new(&post.world);
    other.open("/account/sign-in?next=//example.org").await;
    send(&mut other, &[("email", "ann@example.org"), ("password", PASSWORD)], "from your authenticator app").await;
    see(&mut other.at(&post.world), "/account", "Forgot your password?").await;
    send(&mut other, &[("code", "000000")], "This code is wrong").await;
    send(&mut other, &[("code", &recovery)], "9 left").await;
    assert_eq!(other.path, "/account");
}

#[tokio::test(start_paused = true)]
async fn an_admin_invites_two_colleagues_and_one_leaves() {
    let post = Post::open().await;
    let order = format!("/organiser/orders/{}", post.sold("A-1").await.id);
    post.mails::<1>().await;
    let mut ann = colleague(&post, &mut signed_in(&post.world, HOUSE).await, "ann", "admin").await;
    let mut tom = colleague(&post, &mut ann, "tom", "door").await;
    assert!(!tom.page.says("€") && !tom.page.says("/organiser/orders") && !tom.page.says("/organiser/new"));
    see(&mut tom, &format!("/organiser/showtimes/{}/guests", post.showtime), "ann@example.org").await;
    see(&mut tom, "/organiser/money", "Your role does not include this").await;

    let mut eve = colleague(&post, &mut ann, "eve", "staff").await;
    assert!(!eve.open(&order).await.says("/refund"));
    has(&eve.submit(&format!("{order}/resend"), &[]).await.html, &["Sent tickets again</td><td><bdi>eve</bdi>"]);
    eve.open("/account").await;
    let house = between(&eve.page, "name=\"id\" value=\"", "\"");
    send(&mut eve, &[("do", "leave"), ("id", &house)], "You have left the team").await;
    see(&mut eve, "/account/work", "You are not in a team").await;

    ann.open(TEAM).await;
    let ids: Vec<_> =
        ann.page.html.split("value=\"role\"><input type=\"hidden\" name=\"id\" value=\"").skip(1).collect();
    let [own, of_tom] = [0, 1].map(|at| ids[at].split('"').next().unwrap().to_owned());
    send(&mut ann, &[("do", "role"), ("id", &own), ("role", "door")], "A team needs an admin").await;
    send(&mut ann, &[("do", "sign-out"), ("id", &of_tom)], "Signed out.").await;
    tom.open("/organiser").await.expect(403, "no_sign_in");
    see(&mut tom, "/account/work", "from your authenticator app").await;
    let log = ["Invited tom@example.org (Door)", "Left the team", "Signed tom out", "Sent tickets again", &order];
    has(&ann.open("/organiser/log").await.html.replace("&#x2f;", "/"), &log);

    // The next person at this browser does not get back in.
    ann.submit("/organiser/sign-out", &[]).await;
    see(&mut ann, "/account/work", "Forgot your password?").await;
}

#[tokio::test(start_paused = true)]
async fn an_operator_makes_a_house_and_invites_somebody_who_has_an_account() {
    let post = Post::open().await;
    let mut other = registered(&post, "other@example.org").await;
    registered(&post, "ann@example.org").await;
    let mut operator = Browser::new(&post.world);
    operator.open(post.world.gateway.admin_sign_in_link(MINUTE).await.unwrap().strip_prefix(ORIGIN).unwrap()).await;
    operator.submit(&operator.path.clone(), &[]).await;
    operator.open("/cluster/organisations").await;
    send(&mut operator, &[("do", "make"), ("name", "Opera")], "Saved.").await;
    let id = operator.path.split(['=', '&']).nth(1).unwrap().to_owned();
    send(&mut operator, &[("do", "rename"), ("id", &id), ("name", HOUSE)], "already taken").await;
    send(&mut operator, &[("do", "invite"), ("id", &id), ("email", "ann@example.org")], "on its way").await;

    see(&mut other, &mailed(&post).await, "has not confirmed that address").await;
    send(&mut other, &[], "You already have an account").await;
    other.open(&other.page.link("/account/sign-in?next=")).await;
    send(&mut other, &[("email", "ann@example.org"), ("password", PASSWORD)], "Join the team").await;
    send(&mut other, &[], "Protect your account").await;
    send(&mut operator, &[("do", "shut"), ("id", &id)], "Reopen").await;
    see(&mut other, "/account/work", "You are not in a team").await;
}

#[tokio::test(start_paused = true)]
async fn a_gate_asks_for_a_code_and_for_work_or_for_an_account() {
    let post = Post::open().await;
    let show = format!(
        "/showtimes/{}",
        post.world.showtime(json!({"method": "fifo", "opensAt": "2026-11-20T09:00:00Z"})).await
    );
    post.world.pass(SECOND).await;
    let (entry, join) = (format!("{show}/entry"), format!("{show}/join"));
    let mut house = signed_in(&post.world, HOUSE).await;
    house.open(&format!("/organiser{entry}")).await;
    send(&mut house, &[("do", "add"), ("codes", "short")], "8 to 100 letters").await;
    send(&mut house, &[("do", "make"), ("count", "2")], "Copy the codes now").await;
    let code = between(&house.page, "dir=\"ltr\">", "\n");
    send(&mut house, &[("do", "gate"), ("admits", "invited"), ("work", "1")], "0 of 2 used").await;

    for (is_first, says) in [(true, "data-showtime"), (false, "Somebody has already entered")] {
        let mut buyer = Browser::new(&post.world);
        see(&mut buyer, &show, "you need an invitation code").await;
        see(&mut buyer, &format!("{entry}?invitation={code}"), &format!("value=\"{code}\"")).await;
        if !is_first {
            send(&mut buyer, &[("invitation", &code)], "The check did not succeed").await;
        }
        let challenge: Value = serde_json::from_str(&between(&buyer.page, "data-work=\"", "\"")).unwrap();
        send(&mut buyer, &[("invitation", &code), ("altcha", &proof_of_work::solve(&challenge).unwrap())], says).await;
        assert_eq!(buyer.page.says("you need an invitation code"), !is_first);
    }

    send(&mut house, &[("do", "gate"), ("admits", "confirmed")], "1 of 2 used").await;
    let (mut guest, mut ann) = (Browser::new(&post.world), registered(&post, "ann@example.org").await);
    for (buyer, ends_at) in [(&mut guest, &entry), (&mut ann, &show)] {
        buyer.open(&show).await;
        buyer.submit(&join, &[]).await;
        assert_eq!(&buyer.path, ends_at);
    }
    assert!(guest.page.link("/account/register?next=").ends_with("%2Fentry"));
}

#[tokio::test(start_paused = true)]
async fn a_key_is_shown_once_vouches_for_a_buyer_and_asks_who_somebody_is() {
    let post = Post::open().await;
    let mut house = signed_in(&post.world, HOUSE).await;
    house.open("/organiser/keys").await;
    let (end, back) = (between(&house.page, "type=\"date\" value=\"", "\""), "https://shop.example/back");
    let mut typed = vec![("do", "add"), ("name", "Shop"), ("expiresAt", &end), ("redirectUris", back)];
    send(&mut house, &typed, "Tick at least one").await;
    typed.extend([("scopes", "buyers"), ("scopes", "openid")]);
    send(&mut house, &typed, "Copy the key now").await;
    let (secret, id) = (house.page.link("vst_"), house.page.link("key_"));
    assert!(!house.open("/organiser/keys").await.says(&secret));

    let vouch =
        post.world.post("/api/v1/buyers").token(&secret).json(json!({"subject": "7", "showtimeId": post.showtime}));
    let url = text(&vouch.send().await.expect(StatusCode::CREATED)["url"]);
    let mut buyer = Browser::new(&post.world);
    buyer.open(url.strip_prefix(ORIGIN).unwrap()).await;
    send(&mut buyer, &[], "Hamlet").await;

    let (mut ann, challenge) = (registered(&post, "ann@example.org").await, provider::challenge_of("verifier"));
    let ask = format!(
        "/account/authorize?response_type=code&scope=openid&client_id={id}&redirect_uri={back}&code_challenge={challenge}&code_challenge_method=S256"
    );
    for (typed, answer) in [(&[("refuse", "1")][..], "?error=access_denied"), (&[], "?code=")] {
        see(&mut ann, &ask, "The program “Shop” of Theatre Royal").await;
        send(&mut ann, typed, "http-equiv=\"refresh\"").await;
        assert!(ann.page.link(back).contains(answer));
    }
    send(&mut house, &[("do", "remove"), ("id", &id)], "No keys yet").await;
    post.world.pass(5 * SECOND).await;
    assert!((400..500).contains(&ann.open(&ask).await.status));
}

#[tokio::test(start_paused = true)]
async fn a_house_is_asked_before_it_erases_somebody() {
    let post = Post::open().await;
    let order = format!("/organiser/orders/{}", post.sold("A-1").await.id);
    let (mut house, erase) = (signed_in(&post.world, HOUSE).await, "/organiser/privacy/erase");
    house.open("/organiser/privacy").await;
    send(&mut house, &[("months", "a year")], "from 1 to 120").await;
    send(&mut house, &[("months", "24")], "value=\"24\"").await;
    has(&house.submit(erase, &[("email", "ann@example.org")]).await.html, &["Erase ann@example.org?"]);
    see(&mut house.at(&post.world), &order, "ann@example.org").await;
    has(&house.submit(erase, &[("sure", "1")]).await.html, &["are erased from the orders"]);
    assert!(!house.open(&order).await.says("ann@example.org"));
    assert_eq!(house.open("/organiser/log").await.html.matches("Erased a person").count(), 1);
}

#[tokio::test(start_paused = true)]
async fn signing_out_takes_the_copies_of_tickets_off_the_device() {
    let post = Post::open().await;
    let mut ann = registered(&post, "ann@example.org").await;
    assert!(!ann.open("/account").await.headers.contains_key("clear-site-data"));
    let left = ann.ask("POST", "/account", "key=1&do=sign-out".to_owned()).await;
    assert_eq!(left.headers["clear-site-data"], "\"storage\"");
}

#[tokio::test(start_paused = true)]
async fn who_registers_for_a_sale_comes_back_to_it_and_a_mailbox_enters_once() {
    let post = Post::open().await;
    let (world, sale) = (&post.world, format!("/showtimes/{}", post.showtime));
    world.ok(&world.organizer().await, &format!("PATCH {sale}/entry"), json!({"admits": "confirmed"})).await;
    for (seat, says) in [("Stalls-A-1", "value=\"ann@example.org\""), ("Stalls-A-2", "has already entered")] {
        let mut ann = Browser::new(world);
        ann.open(&format!("/account/register?next={sale}/entry")).await;
        send(&mut ann, &[("name", "Ann"), ("email", "ann@example.org"), ("password", PASSWORD)], "Check your email")
            .await;
        ann.open(&mailed(&post).await).await;
        send(&mut ann, &[], "Hamlet").await;
        assert_eq!(ann.path, sale);
        if ann.submit(&format!("{sale}/hold"), &[("seats", seat)]).await.stand() == "seats" {
            ann.open(&format!("{sale}?pay=1")).await;
        }
        has(&ann.page.html, &[says]);
        let token = text(&world.log_in("ann@example.org", PASSWORD).await.json()["accessToken"]);
        world.ok(&token, "DELETE /account", Value::Null).await;
    }
}
