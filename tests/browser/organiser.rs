//! Organisers in a real Chromium.

use crate::driver::Driver;
use crate::driver::{ENTER, Window};
use crate::support::{Cluster, eventually, turn};
use crate::{DESKTOP, PHONE, axe, go_to, sign_in};
use std::path::Path;

/// Sets a field whose input format depends on the browser's locale, such as a date.
fn set(window: &Window<'_>, selector: &str, value: &str) {
    window.see(selector);
    window.run(&format!("document.querySelector(\"{selector}\").value = '{value}'"));
}

/// Checks the wizard step identified by the element `own`, and continues to the next.
fn go_on(window: &Window<'_>, step: &str, own: &str) {
    window.see(own);
    axe::check(window, step);
    window.picture(&format!("plan-{step}"));
    window.press("main .button.main");
}

#[test]
fn organiser_creates_a_sale_from_a_plan_and_pauses_its_queue() {
    let _turn = turn();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let window = driver.window(DESKTOP.0, DESKTOP.1);
    sign_in(&window, &cluster, &[]);
    window.press("a[href='/organiser/new']");
    window.write("#title", "The Tempest");
    set(&window, "#date-1", "2091-03-13T19:30");
    window.press("button[name=add]");
    assert_eq!(window.run("return document.activeElement.id"), "date-3");
    go_on(&window, "show", "#title");

    window.attach("#file", &Path::new(env!("CARGO_MANIFEST_DIR")).join("plans/theatre.json"));
    set(&window, "#zone", "Europe/Dublin");
    go_on(&window, "house", "#file");
    window.see("svg path.c4");
    assert!(window.see("main section h2").contains("1,204"), "{}", window.see("main"));
    go_on(&window, "house-taken", "svg path.c4");

    for (group, price) in ["95", "72", "54.50", "28"].iter().enumerate() {
        window.write(&format!("[name=price-{group}]"), price);
    }
    // The sum is updated while prices are typed.
    eventually("the sell-out total is shown", || window.text("[data-total]").filter(|sum| sum.contains("73,440")));
    go_on(&window, "prices", "#currency");
    window.press("[name=method][value=fifo]");
    go_on(&window, "schedule", "#opens");
    window.write("#seats", "6");
    window.write("#rate", "600");
    go_on(&window, "limits", "#seats");
    window.see("button[form='publish']");
    axe::check(&window, "review");
    window.picture("plan-review");
    go_to(&window, "button[form='publish']", ENTER);
    window.see("dl.stats");

    // Open the queue manually, ahead of schedule. The load test would finish within a minute.
    let url = window.url();
    let showtime = url.split(['/', '?']).find(|part| part.starts_with("showtime_")).expect("the console of a showtime");
    window.press("button[name=order][value=open]");
    window.see("button[name=order][value=pause]");
    let crowd = cluster.start_rush(showtime, "200", &[]);
    let sold = || -> Option<u64> { window.text("dl.stats dd")?.parse().ok() };
    eventually("seats are sold", || sold().filter(|&sold| sold > 0));
    window.press("button[name=order][value=pause]");
    window.see("button[name=order][value=resume]");
    axe::check(&window, "the console while the line is paused");
    window.picture("console-paused");
    window.press("button[name=order][value=resume]");
    window.see("button[name=order][value=pause]");
    let (status, books) = crowd.finish();
    assert!(status.success(), "{books}");
    eventually("the console shows all that was sold", || sold().filter(|&sold| sold >= 200));

    let buyer = driver.window(PHONE.0, PHONE.1);
    buyer.open(&cluster.urls()[0]);
    assert!(buyer.see("main").contains("The Tempest"));
    window.open(&format!("{}/organiser", cluster.urls()[0]));
    window.see("a[href='/organiser/new']");
    axe::check(&window, "evenings");
    window.picture("evenings");
}
