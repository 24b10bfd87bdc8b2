//! Buyers in a real Chromium, from the home page to the ticket.

mod admission;
mod axe;
mod cluster;
mod counter;
mod driver;
mod identity;
mod mail;
mod money;
mod office;
mod organiser;
mod proxies;
mod scanner;
mod scripts;
mod seats;
mod settings;
mod simulator;
#[path = "../support/mod.rs"]
mod support;
mod tickets;
mod tours;
mod waiting;

use driver::{Driver, ENTER, SPACE, TAB, Window};
use serde_json::json;
use support::{Cluster, eventually, group_of, run_serially};

/// Window sizes: a desktop, and the narrowest phone that is supported.
const DESKTOP: (u32, u32) = (1280, 800);
const PHONE: (u32, u32) = (390, 844);

/// The countdown for held seats.
const HOLD_TIMER: &str = ".basket .timer";

/// Pays immediately, without a redirect to the provider.
const TEST_CARD: &str = "input[value=tok_ok]";

/// The URL of a showtime's sale page.
fn sale_url(cluster: &Cluster, showtime: &str) -> String {
    format!("{}/showtimes/{showtime}", cluster.urls()[0])
}

/// Signs in with a link that `ctl sign-in` prints.
fn sign_in(window: &Window<'_>, cluster: &Cluster, more: &[&str]) {
    let url = cluster.urls()[0].clone();
    let args = [&["sign-in", "--public-url", &url], more].concat();
    let link = eventually("there is a link to sign in", || {
        let output = cluster.ctl(&args).output().expect("the binary runs");
        output.status.success().then(|| String::from_utf8(output.stdout).expect("text").trim().to_owned())
    });
    window.open(&link);
    focus_and_press(window, "form[action^='/sign-in/'] button", ENTER);
}

/// Joins the queue.
fn join(window: &Window<'_>, cluster: &Cluster, showtime: &str) {
    window.open(&sale_url(cluster, showtime));
    window.click("form[action$='/join'] button");
}

/// Clicks seats on the map until this many are chosen.
fn choose_on_map(window: &Window<'_>, count: usize) {
    window.wait_for(".map canvas");
    let [left, top, width, height] = ["left", "top", "width", "height"].map(|side| {
        let side = window.run(&format!("return document.querySelector('.map canvas').getBoundingClientRect().{side}"));
        side.as_f64().expect("a number") as i64
    });
    let chosen = || window.run("return document.querySelectorAll('#chosen li').length").as_u64().unwrap_or(0) as usize;
    eventually("the map has seats", || {
        for step in 0..40 {
            if chosen() >= count {
                return Some(());
            }
            // Click along a line across the middle of the map, so that no seat is clicked twice.
            window.click_at(left + width / 4 + step * width / 80, top + height / 2);
        }
        (chosen() >= count).then_some(())
    });
}

/// Pays at the checkout and waits for the tickets.
fn pay(window: &Window<'_>, tickets: usize) {
    submit_checkout(window);
    wait_for_tickets(window, tickets);
}

fn submit_checkout(window: &Window<'_>) {
    window.wait_for("form[action$='/order']");
    axe::check(window, "checkout");
    window.fill_in("#name", "Ann Byrne");
    window.fill_in("#email", "buyer@example.org");
    window.click(TEST_CARD);
    window.click("form[action$='/order'] button.main");
}

fn wait_for_tickets(window: &Window<'_>, tickets: usize) {
    window.wait_for("article.ticket .qr");
    let codes = window.run("return document.querySelectorAll('article.ticket .qr').length");
    assert_eq!(codes, tickets, "{}", window.wait_for("main"));
}

#[test]
fn buyer_queues_picks_seats_and_gets_tickets() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    // There is room for one buyer, so the second one waits.
    let showtime = cluster.sell(&cluster.token(), &["--max-active", "1"]);
    let first = driver.window_without_script(PHONE.0, PHONE.1);
    let second = driver.window(DESKTOP.0, DESKTOP.1);

    first.open(&cluster.urls()[0]);
    first.screenshot("home-phone");
    second.open(&cluster.urls()[0]);
    axe::check(&second, "home");
    first.click("main a[href^='/events/']");
    first.screenshot("event-phone");
    first.click("a.button.main[href^='/showtimes/']");
    first.click("form[action$='/join'] button");
    first.wait_for("#best");
    join(&second, &cluster, &showtime);
    second.wait_for("[data-stand='waiting']");
    second.screenshot("waiting-desktop");
    axe::check(&second, "waiting");

    // Without JavaScript, request the two best seats.
    first.fill_in("#best input[name=quantity]", "2");
    first.click("#best .row button.button");
    first.wait_for(".basket [data-seat]");
    first.screenshot("seats-phone-without-script");
    first.click(".basket a.button.main");
    first.screenshot("checkout-phone");
    first.fill_in("#name", "Ann Byrne");
    first.fill_in("#email", "not an address");
    first.click(TEST_CARD);
    first.click("form[action$='/order'] button.main");
    first.wait_for("#email-error");
    first.fill_in("#email", "buyer@example.org");
    first.click("form[action$='/order'] button.main");
    first.wait_for("article.ticket .qr");
    first.screenshot("tickets-phone");
    // Going back and ordering again gives the same order.
    let order = first.url();
    first.back();
    first.click("form[action$='/order'] button.main");
    first.wait_for("article.ticket .qr");
    assert_eq!(first.url(), order);

    // The second buyer's page shows the call without a reload.
    second.wait_for("form[action$='/claim'] button");
    second.screenshot("called-desktop");
    axe::check(&second, "called");
    second.click("form[action$='/claim'] button");
    choose_on_map(&second, 2);
    second.screenshot("seats-desktop");
    axe::check(&second, "seats");
    second.click(".basket button[form=seats]");
    pay(&second, 2);
    second.screenshot("tickets-desktop");
    axe::check(&second, "tickets");
    second.open(&format!("{}/tickets", cluster.urls()[0]));
    second.wait_for("a[href^='/orders/']");
    axe::check(&second, "my tickets");
}

#[test]
fn second_buyer_of_a_seat_sees_the_conflict() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let wanted = "label:has(> input[value='Stalls-C-11'])";
    // Without JavaScript, the page is not updated after loading.
    let quick = driver.window(DESKTOP.0, DESKTOP.1);
    let slow = driver.window_without_script(DESKTOP.0, DESKTOP.1);
    for window in [&quick, &slow] {
        window.open(&sale_url(&cluster, &showtime));
        window.click("#seats details[data-row='C'] summary");
        window.wait_for(wanted);
    }
    slow.click(wanted);
    quick.click(wanted);
    quick.wait_for(HOLD_TIMER);
    slow.click(".basket button[form=seats]");
    slow.wait_for(".notice");
    slow.screenshot("seat-taken-desktop");
    assert_eq!(slow.text(HOLD_TIMER), None, "the second buyer has no hold");
    quick.click(".basket button[form=seats]");
    pay(&quick, 1);
}

#[test]
fn purchase_is_keyboard_operable() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let window = driver.window(DESKTOP.0, DESKTOP.1);
    window.open(&cluster.urls()[0]);
    focus_and_press(&window, "main a[href^='/events/']", ENTER);
    focus_and_press(&window, "main a.button.main", ENTER);
    window.wait_for("#best");
    focus_and_press(&window, "#best .row button.button", ENTER);
    window.wait_for(HOLD_TIMER);
    focus_and_press(&window, ".basket button[form=seats]", SPACE);
    window.wait_for("form[action$='/order']");
    focus_and_press(&window, "#name", 'A');
    window.send_keys("nn Byrne".chars());
    focus_and_press(&window, "#email", 'b');
    window.send_keys("uyer@example.org".chars());
    focus_and_press(&window, "form[action$='/order'] button.main", ENTER);
    focus_and_press(&window, "button[value=pay]", ENTER);
    wait_for_tickets(&window, 2);
}

/// Moves the focus to an element, and presses a key there.
fn focus_and_press(window: &Window<'_>, selector: &str, key: char) {
    window.wait_for(selector);
    for _ in 0..200 {
        let is_there = window.run(&format!("return document.activeElement.matches(\"{selector}\")"));
        if is_there == json!(true) {
            return window.send_keys([key]);
        }
        window.send_keys([TAB]);
    }
    panic!("the keyboard does not come to {selector}");
}

#[test]
fn hold_survives_leader_failover_before_payment() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let mut cluster = Cluster::start(3, 1);
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let window = driver.window(PHONE.0, PHONE.1);
    window.open(&sale_url(&cluster, &showtime));
    window.click("#best .row button.button");
    window.wait_for(HOLD_TIMER);
    window.click(".basket button[form=seats]");
    window.wait_for("form[action$='/order']");
    cluster.kill_node(cluster.leader(group_of(&showtime)));
    pay(&window, 2);
}

#[test]
fn waiting_page_shows_schedule_changes() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let token = cluster.token();
    let call = |method: &str, path: &str, body: serde_json::Value| -> serde_json::Value {
        let head = format!(
            "{method} /api/v1{path} HTTP/1.1\r\nAuthorization: Bearer {token}\r\nContent-Type: application/json"
        );
        let answer = support::http_request(cluster.http_address(), &head, &body.to_string());
        assert!(answer.starts_with("HTTP/1.1 20"), "{answer}");
        serde_json::from_str(answer.split_once("\r\n\r\n").expect("a body").1).expect("JSON")
    };
    let first = call("GET", &format!("/showtimes/{}", cluster.sell(&token, &[])), json!({}));
    let sale = json!({"method": "fifo", "prequeueAt": "2098-01-01T10:00:00Z", "opensAt": "2098-12-01T10:00:00Z"});
    let show = json!({
        "eventId": first["eventId"], "venueId": first["venueId"], "prices": first["prices"],
        "startsAt": "2099-01-01T19:00:00Z", "sale": sale,
    });
    let id = call("POST", "/showtimes", show)["showtimeId"].as_str().expect("an id").to_owned();
    let window = driver.window(PHONE.0, PHONE.1);
    window.open(&sale_url(&cluster, &id));

    // The countdown ends before the page receives the postponed prequeue time.
    window.run("document.body.dispatchEvent(new Event('timerend', {bubbles: true}))");
    window.wait_for("form[action$='/join']");
    call("PATCH", &format!("/showtimes/{id}/sale"), json!({"prequeueAt": "2098-06-15T10:00:00Z"}));
    eventually("the page has the new time", || window.text("main").filter(|text| text.contains("15 June")));
    assert_eq!(window.text("form[action$='/join']"), None);
}
