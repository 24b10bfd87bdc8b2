//! JavaScript enhancements: the admission alert on every page, and a checkout that survives a lost connection.

use crate::driver::Driver;
use crate::support::{Cluster, eventually, http_request, run_serially};
use crate::{axe, join, sale_url, wait_for_tickets};
use serde_json::json;

/// The window of a small laptop.
const LAPTOP: (u32, u32) = (1366, 650);

#[test]
fn checkout_survives_going_offline_and_the_next_buyer_is_alerted() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &["--max-active", "1"]);
    let ann = driver.window(LAPTOP.0, LAPTOP.1);
    let bob = driver.window(LAPTOP.0, LAPTOP.1);
    join(&ann, &cluster, &showtime);
    ann.fill_in("#best input[name=quantity]", "6");
    ann.click("#best .row button.button");
    ann.wait_for(".basket [data-seat]");
    join(&bob, &cluster, &showtime);
    bob.wait_for("[data-stand='waiting']");
    bob.open(&cluster.urls()[0]);
    bob.wait_for("[data-turn='waiting']");

    let checkout = format!("{}?pay=1", sale_url(&cluster, &showtime));
    ann.open(&checkout);
    let is_in_sight = "const box = (it) => document.querySelector(it).getBoundingClientRect();
        return ['[role=timer]', '.total', '[data-order]'].every((it) => box(it).top >= 0 && box(it).bottom <= innerHeight)";
    assert_eq!(ann.run(is_in_sight), json!(true));
    // The dialog that offers more time interrupts typing, which then resumes in the same field.
    ann.fill_in("#name", "Ann By");
    ann.run("document.getElementById('more-time').showModal()");
    axe::check(&ann, "the dialog that offers more time");
    ann.click("[formmethod=dialog]");
    ann.run_async("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))");
    ann.send_keys("rne".chars());
    assert_eq!(ann.run("return document.getElementById('name').value"), "Ann Byrne");
    ann.fill_in("#email", "ann@gmail");
    ann.click("[data-order]");
    ann.click("[data-meant]");
    // Typed input survives a reload.
    ann.open(&checkout);
    eventually("the address is back", || (ann.run("return email.value") == "ann@gmail.com").then_some(()));

    let connect = |is_on: bool| {
        let network = json!({"offline": !is_on, "latency": 0, "downloadThroughput": -1, "uploadThroughput": -1});
        ann.command("Network.enable", &json!({}));
        ann.command("Network.emulateNetworkConditions", &network);
    };
    ann.click(crate::TEST_CARD);
    connect(false);
    ann.click("[data-order]");
    assert!(ann.wait_for("[data-unanswered]").contains("don’t pay again"));
    axe::check(&ann, "checkout without a connection");
    connect(true);
    wait_for_tickets(&ann, 6);
    ann.back();
    assert!(ann.wait_for(".notice.done").contains("You have 6 tickets"));

    assert!(bob.wait_for("[data-turn='called']").contains("It’s your turn. "));
    assert!(bob.run("return document.title").as_str().is_some_and(|title| title.starts_with("It’s your turn")));
    axe::check(&bob, "home with a call");
    bob.click("[data-turn='called'] button");
    bob.wait_for("#best");
}

#[test]
fn called_page_follows_a_turn_that_another_device_takes() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &[]);
    let laptop = driver.window(LAPTOP.0, LAPTOP.1);
    let phone = driver.window(390, 844);
    laptop.open(&sale_url(&cluster, &showtime));
    // Without `enter`, the form leads to the call, and not straight to the seats.
    laptop.run("document.querySelector('form[action$=join]').submit()");
    laptop.wait_for("[data-stand=called]");
    let link = laptop.run(r#"return document.querySelector('a[href*="/place/"]').href"#);
    phone.open(link.as_str().expect("the link to the place"));
    assert_eq!(phone.wait_for("[data-buyer-status]"), "It’s your turn.");
    phone.click("main form button");
    phone.wait_for("[data-stand=called]");
    phone.click(".your-turn button");
    phone.wait_for("#best");
    laptop.run("document.dispatchEvent(new Event('visibilitychange'))");
    laptop.wait_for("#best");
}

#[test]
fn waiting_page_shows_a_cancellation() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--max-active", "1"]);
    let ann = driver.window(LAPTOP.0, LAPTOP.1);
    let bob = driver.window(LAPTOP.0, LAPTOP.1);
    join(&ann, &cluster, &showtime);
    ann.wait_for("#best");
    join(&bob, &cluster, &showtime);
    bob.wait_for("[data-stand='waiting']");
    let head = format!(
        "POST /api/v1/showtimes/{showtime}/cancel HTTP/1.1\r\nAuthorization: Bearer {token}\r\n\
         Content-Type: application/json"
    );
    eventually("the date is cancelled", || {
        http_request(cluster.http_address(), &head, r#"{"reason": "A storm"}"#)
            .starts_with("HTTP/1.1 202")
            .then_some(())
    });
    assert!(bob.wait_for("main[data-stand='canceled']").contains("A storm"));
    axe::check(&bob, "a cancelled date");
}

#[test]
fn empty_queue_is_skipped_only_from_the_event_page() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &[]);
    let window = driver.window(LAPTOP.0, LAPTOP.1);
    window.open(&sale_url(&cluster, &showtime));
    assert_eq!(window.wait_for("form[data-joins-from] button"), "Choose seats");
    window.click("main a[href^='/events/']");
    window.click("a.button.main[href^='/showtimes/']");
    window.wait_for("#best");
}
