//! The box office in Chromium: orders, blocked seats and reports.

use crate::driver::{Driver, ENTER, SPACE};
use crate::support::{Cluster, eventually, turn};
use crate::{DESKTOP, HOLD_TIMER, PHONE, address, axe, go_to, pay, sign_in};

/// A theatre where somebody has bought two seats.
fn sold(driver: &Driver) -> (Cluster, String) {
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let buyer = driver.window(DESKTOP.0, DESKTOP.1);
    buyer.open(&address(&cluster, &showtime));
    buyer.press("#best .row button.button");
    buyer.see(HOLD_TIMER);
    buyer.press(".basket button[form=seats]");
    pay(&buyer, 2);
    (cluster, showtime)
}

#[test]
fn order_search_and_seat_refund_are_keyboard_operable() {
    let _turn = turn();
    let Some(driver) = Driver::start() else { return };
    let (cluster, _) = sold(&driver);
    let office = driver.window(DESKTOP.0, DESKTOP.1);
    sign_in(&office, &cluster, &[]);
    office.see("a[href='/organiser/orders']");
    go_to(&office, "a[href='/organiser/orders']", ENTER);
    office.see("#q");
    axe::check(&office, "orders");
    go_to(&office, "#q", 'b');
    office.keys("uyer@".chars().chain([ENTER]));
    office.see("tbody a[href^='/organiser/orders/order_']");
    office.picture("office-orders-desktop");
    go_to(&office, "tbody a[href^='/organiser/orders/order_']", ENTER);
    office.see("form[action$='/refund']");
    office.picture("office-order-desktop");
    axe::check(&office, "order");
    go_to(&office, "input[name=seat]", SPACE);
    go_to(&office, "form[action$='/refund'] button.main", ENTER);
    // The page asks for confirmation.
    office.see("form[action$='/refund'] button.bad");
    axe::check(&office, "what goes back");
    office.picture("office-refund-desktop");
    go_to(&office, "form[action$='/refund'] button.bad", ENTER);
    office.see(".notice.done");
    let left = office.run("return document.querySelectorAll('input[name=seat]').length");
    assert_eq!(left, 1, "{}", office.see("main"));
    office.see("#link");
    axe::check(&office, "order with a link");

    // The buyer opens the link on a phone that has never seen this site.
    let link = office.run("return document.querySelector('#link').value");
    let phone = driver.window_without_script(PHONE.0, PHONE.1);
    phone.open(link.as_str().expect("a link"));
    phone.see("article.ticket");
}

#[test]
fn seats_are_blocked_by_dragging_or_typing() {
    let _turn = turn();
    let Some(driver) = Driver::start() else { return };
    let (cluster, showtime) = sold(&driver);
    let path = format!("{}/organiser/showtimes/{showtime}", cluster.urls()[0]);
    let office = driver.window(DESKTOP.0, DESKTOP.1);
    sign_in(&office, &cluster, &[]);
    office.see("a[href='/organiser/orders']");
    office.open(&format!("{path}/seats"));
    office.see(".map canvas");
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
    office.picture("office-seats-desktop");
    office.write("#reason", "cameras");
    office.press("#keep button.main");
    office.see(".notice.done");
    assert!(office.see("main").contains("cameras"));

    // Without JavaScript, the seats are typed instead.
    let phone = driver.window_without_script(PHONE.0, PHONE.1);
    sign_in(&phone, &cluster, &[]);
    phone.see("a[href='/organiser/orders']");
    phone.open(&format!("{path}/seats"));
    phone.write("#words", "Balcony");
    phone.write("#reason", "closed");
    phone.press("#keep button.main");
    phone.see(".notice.done");
    phone.picture("office-seats-phone");

    for page in ["figures", "report", "guests"] {
        office.open(&format!("{path}/{page}"));
        office.see("h1");
        office.picture(&format!("office-{page}-desktop"));
        axe::check(&office, page);
    }
    office.press("header a[href='/organiser/figures']");
    office.see("table.compared");
    axe::check(&office, "shows side by side");
}
