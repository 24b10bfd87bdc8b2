//! Identity features that need JavaScript: passkeys and proof of work.

use crate::driver::Driver;
use crate::support::relay::{Relay, mail_table};
use crate::support::{Cluster, eventually, run_serially};
use crate::{DESKTOP, HOLD_TIMER, axe, choose_on_map};
use mail_parser::MessageParser;
use serde_json::json;
use vestibule_servers::SmtpServer;

#[test]
fn buyer_registers_uses_a_passkey_and_solves_proof_of_work() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    let Some(smtp) = runtime.block_on(SmtpServer::start()) else { return };
    let (cluster, site) = Cluster::start_at_localhost();
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--method", "passthrough"]);
    let _relay = Relay::start(&cluster, &mail_table(smtp.port()));
    let window = driver.window(DESKTOP.0, DESKTOP.1);
    let device = json!({
        "protocol": "ctap2", "transport": "internal", "hasResidentKey": true, "hasUserVerification": true, "isUserVerified": true,
    });
    window.open(&format!("{site}/account/register"));
    window.command("WebAuthn.enable", &json!({}));
    window.command("WebAuthn.addVirtualAuthenticator", &json!({ "options": device }));
    axe::check(&window, "register");
    window.fill_in("#name", "Ann Byrne");
    window.fill_in("#email", "ann@example.org");
    window.fill_in("#password", "purple lamp under water");
    window.click("main button.main");

    let received = eventually("the mail arrives", || smtp.mails().pop());
    let mail = MessageParser::default().parse(&received.raw).expect("a mail");
    let text = mail.body_text(0).expect("a text");
    let (_, secret) = text.split_whitespace().find_map(|word| word.split_once("/account/confirm/")).expect("a link");
    window.open(&format!("{site}/account/confirm/{secret}"));
    window.click("main button.main");
    window.wait_for(".notice.done");
    axe::check(&window, "account");
    window.click("form[data-passkey] button");
    window.wait_for("#codes");
    window.click("main a.button.main");
    window.wait_for("input[value=remove-passkey] ~ div button");
    // The device refuses a second passkey, so the first one still signs in below.
    window.click("form[data-passkey] button");
    window.wait_for("[data-exists]:not([hidden])");
    window.click("input[value=sign-out] ~ div button");
    window.wait_for("a[href^='/account/register']");
    axe::check(&window, "sign-in");

    // Requesting seats redirects to the eligibility check, then to sign-in, and then back.
    let gate = json!({"admits": "confirmed", "proofOfWork": true});
    cluster.call(&token, "PATCH", &format!("/showtimes/{showtime}/entry"), &gate);
    window.open(&format!("{site}/showtimes/{showtime}"));
    window.click("#best .row button.button");
    window.click("main a[href^='/account/sign-in?next=']");
    window.click("form[data-passkey] button");
    window.wait_for("[data-work]");
    axe::check(&window, "entry");
    window.click("main button.main");
    eventually("the proof of work completes", || window.text(".map canvas"));
    choose_on_map(&window, 1);
    window.wait_for(HOLD_TIMER);
}
