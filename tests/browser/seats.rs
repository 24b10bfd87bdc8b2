//! The seat selection page in Chromium: behaviour that depends on JavaScript and CSS.

use crate::driver::Driver;
use crate::support::{Cluster, eventually, http_request, run_serially};
use crate::{HOLD_TIMER, axe, sale_url};
use serde_json::json;

/// A small laptop.
const LAPTOP: (u32, u32) = (1366, 650);

#[test]
fn wheelchair_seat_selection_works_on_a_small_laptop() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--method", "passthrough"]);
    let head = format!(
        "PATCH /api/v1/showtimes/{showtime}/sale HTTP/1.1\r\nAuthorization: Bearer {token}\r\n\
         Content-Type: application/json"
    );
    eventually("wheelchair spaces are reserved", || {
        http_request(cluster.http_address(), &head, r#"{"accessibleOpensHours": 24}"#)
            .starts_with("HTTP/1.1 200")
            .then_some(())
    });
    let window = driver.window(LAPTOP.0, LAPTOP.1);
    window.open(&sale_url(&cluster, &showtime));
    let has = |count: usize| {
        let lines = || window.run("return document.querySelectorAll('#chosen li').length");
        eventually(&format!("the basket has {count} seats"), || (lines() == json!(count)).then_some(()));
    };

    // Selecting a wheelchair space shows a prompt there, and confirming it turns the switch on. The prompt requires the
    // seats to be loaded.
    window.wait_for(".map canvas[width]");
    let is_above = "const box = (it) => document.querySelector(it).getBoundingClientRect();
        return ['h1', '.chips'].every((it) => box(it).bottom <= box('.map').top)";
    assert_eq!(window.run(is_above), json!(true), "the map covers neither title nor prices");
    window.click("#seats details[data-row='A'] summary");
    window.click("label:has(> input[value='Stalls-A-23'])");
    window.click("details[data-row='A'] #need button[value=yes]");
    window.wait_for(HOLD_TIMER);
    assert!(window.wait_for("#chosen").contains("wheelchair space"));
    window.click("button[value=beside]");
    has(2);
    assert!(window.wait_for("#chosen").contains("companion seat"));

    // The button shows a busy state during the search.
    window.fill_in("#best input[name=quantity]", "6");
    let pressed =
        window.run("const find = document.querySelector('[value=find]'); find.click(); return find.textContent");
    assert_eq!(pressed, "Searching…");
    window.wait_for("#offer");
    axe::check(&window, "an offer");
    window.click("#offer button[value=swap]");
    has(6);
    for part in [".basket .total", HOLD_TIMER, ".basket button[value=keep]"] {
        let in_sight = window.run(&format!(
            "const part = document.querySelector('{part}'), box = part.getBoundingClientRect();
             return box.bottom <= innerHeight && part.contains(document.elementFromPoint(box.left + 9, box.bottom - 9))"
        ));
        assert_eq!(in_sight, true, "{part}");
    }
    window.screenshot("seats-laptop");

    window.run(&format!("new BroadcastChannel('basket {showtime}').onmessage = (event) => (window.told = event.data)"));
    window.click("#best [data-step='1']");
    assert_eq!(window.wait_for("#told"), "You can choose up to 6 tickets.");
    window.click("[data-release] button");
    eventually("other tabs hear that nothing is held", || {
        (window.run("return window.told") == json!("")).then_some(())
    });
    has(0);
    let wishes = "return ['[name=quantity]', '[name=accessible]:checked']
        .map((field) => document.querySelector(`#best ${field}`)?.value)";
    assert_eq!(window.run(wishes), json!(["6", "true"]));
}
