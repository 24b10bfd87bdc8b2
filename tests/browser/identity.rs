//! Identity features that need JavaScript: passkeys and proof of work.

use crate::driver::Driver;
use crate::support::relay::{Relay, mail_table};
use crate::support::{Cluster, eventually, turn};
use crate::{DESKTOP, HOLD_TIMER, axe, choose_on_map};
use mail_parser::MessageParser;
use serde_json::json;
use vestibule_servers::SmtpServer;

#[test]
fn buyer_registers_uses_a_passkey_and_solves_proof_of_work() {
    let _turn = turn();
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
    window.write("#name", "Ann Byrne");
    window.write("#email", "ann@example.org");
    window.write("#password", "purple lamp under water");
    window.press("main button.main");

    let received = eventually("the mail arrives", || smtp.mails().pop());
    let mail = MessageParser::default().parse(&received.raw).expect("a mail");
    let text = mail.body_text(0).expect("a text");
    let (_, secret) = text.split_whitespace().find_map(|word| word.split_once("/account/confirm/")).expect("a link");
    window.open(&format!("{site}/account/confirm/{secret}"));
    window.press("main button.main");
    window.see(".notice.done");
    axe::check(&window, "account");
    window.press("form[data-passkey] button");
    window.see("#codes");
    window.press("main a.button.main");
    window.see("input[value=remove-passkey] ~ div button");
    window.press("input[value=sign-out] ~ div button");
    window.see("a[href^='/account/register']");
    axe::check(&window, "sign-in");

    // Requesting seats redirects to the eligibility check, then to sign-in, and then back.
    let gate = json!({"admits": "confirmed", "proofOfWork": true});
    cluster.call(&token, "PATCH", &format!("/showtimes/{showtime}/entry"), &gate);
    window.open(&format!("{site}/showtimes/{showtime}"));
    window.press("#best .row button.button");
    window.press("main a[href^='/account/sign-in?next=']");
    window.press("form[data-passkey] button");
    window.see("[data-work]");
    axe::check(&window, "entry");
    window.press("main button.main");
    eventually("the work is done", || window.text(".map canvas"));
    choose_on_map(&window, 1);
    window.see(HOLD_TIMER);
}
