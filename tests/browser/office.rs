//! The box office in Chromium: orders, blocked seats and reports.

use crate::driver::{Driver, ENTER, SPACE};
use crate::support::{Cluster, eventually, run_serially};
use crate::{DESKTOP, HOLD_TIMER, PHONE, axe, focus_and_press, pay, sale_url, sign_in};

/// A theatre where somebody has bought two seats.
fn cluster_with_order(driver: &Driver) -> (Cluster, String) {
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let buyer = driver.window(DESKTOP.0, DESKTOP.1);
    buyer.open(&sale_url(&cluster, &showtime));
    buyer.click("#best .row button.button");
    buyer.wait_for(HOLD_TIMER);
    buyer.click(".basket button[form=seats]");
    pay(&buyer, 2);
    (cluster, showtime)
}

#[test]
fn order_search_and_seat_refund_are_keyboard_operable() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let (cluster, _) = cluster_with_order(&driver);
    let office = driver.window(DESKTOP.0, DESKTOP.1);
    sign_in(&office, &cluster, &[]);
    office.wait_for("a[href='/organiser/orders']");
    focus_and_press(&office, "a[href='/organiser/orders']", ENTER);
    office.wait_for("#q");
    axe::check(&office, "orders");
    focus_and_press(&office, "#q", 'b');
    office.send_keys("uyer@".chars().chain([ENTER]));
    // The unfiltered list has the order too, so wait for the results.
    office.wait_for("a.clear-filters");
    office.wait_for("tbody a[href^='/organiser/orders/order_']");
    office.screenshot("office-orders-desktop");
    focus_and_press(&office, "tbody a[href^='/organiser/orders/order_']", ENTER);
    office.wait_for("form[action$='/refund']");
    office.screenshot("office-order-desktop");
    axe::check(&office, "order");
    focus_and_press(&office, "input[name=seat]", SPACE);
    // The first button refunds the ticked seats, and the second the whole order.
    focus_and_press(&office, "form[action$='/refund'] .actions button:first-child", ENTER);
    // The page asks for confirmation.
    office.wait_for("form[action$='/refund'] button.bad");
    axe::check(&office, "what goes back");
    office.screenshot("office-refund-desktop");
    focus_and_press(&office, "form[action$='/refund'] button.bad", ENTER);
    office.wait_for(".notice.done");
    let left = office.run("return document.querySelectorAll('input[name=seat]').length");
    assert_eq!(left, 1, "{}", office.wait_for("main"));
    focus_and_press(&office, "a[href*='link=1']", ENTER);
    office.wait_for("#link");
    axe::check(&office, "order with a link");

    // The buyer opens the link on a phone that has never seen this site.
    let link = office.run("return document.querySelector('#link').value");
    let phone = driver.window_without_script(PHONE.0, PHONE.1);
    phone.open(link.as_str().expect("a link"));
    phone.wait_for("article.ticket");
}

#[test]
fn seats_are_blocked_by_dragging_or_typing() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let (cluster, showtime) = cluster_with_order(&driver);
    let path = format!("{}/organiser/showtimes/{showtime}", cluster.urls()[0]);
    let office = driver.window(DESKTOP.0, DESKTOP.1);
    sign_in(&office, &cluster, &[]);
    office.wait_for("a[href='/organiser/orders']");
    office.open(&format!("{path}/seats"));
    office.wait_for(".map canvas");
    axe::check(&office, "blocked seats");
    office.run("document.querySelector('.map').scrollIntoView()");
    let [left, top, width, height] = ["left", "top", "width", "height"].map(|side| {
        let side = office.run(&format!("return document.querySelector('.map canvas').getBoundingClientRect().{side}"));
        side.as_f64().expect("a number") as i64
    });
    eventually("a box picks seats", || {
        let middle = (left + width / 2, top + height / 2);
        office.drag((middle.0 - width / 8, middle.1 - height / 8), middle);
        let words = office.run("return document.querySelector('#words').value");
        words.as_str().is_some_and(|words| !words.is_empty()).then_some(())
    });
    office.screenshot("office-seats-desktop");
    office.fill_in("#reason", "cameras");
    office.click("#keep button.main");
    office.wait_for(".notice.done");
    assert!(office.wait_for("main").contains("cameras"));

    // Without JavaScript, the seats are typed instead.
    let phone = driver.window_without_script(PHONE.0, PHONE.1);
    sign_in(&phone, &cluster, &[]);
    phone.wait_for("a[href='/organiser/orders']");
    phone.open(&format!("{path}/seats"));
    phone.fill_in("#words", "Balcony");
    phone.fill_in("#reason", "closed");
    phone.click("#keep button.main");
    phone.wait_for(".notice.done");
    phone.screenshot("office-seats-phone");

    for page in ["figures", "report", "guests"] {
        office.open(&format!("{path}/{page}"));
        office.wait_for("h1");
        office.screenshot(&format!("office-{page}-desktop"));
        axe::check(&office, page);
    }
    office.click("header a[href='/organiser/figures']");
    office.wait_for("table.compared");
    axe::check(&office, "shows side by side");
}
