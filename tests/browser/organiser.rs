//! Organisers in a real Chromium.

use crate::driver::Driver;
use crate::driver::{ENTER, Window};
use crate::support::{Cluster, eventually, run_serially};
use crate::{DESKTOP, PHONE, axe, focus_and_press, sign_in};
use std::path::Path;

/// Sets a field whose input format depends on the browser's locale, such as a date.
fn set_field(window: &Window<'_>, selector: &str, value: &str) {
    window.wait_for(selector);
    window.run(&format!("document.querySelector(\"{selector}\").value = '{value}'"));
}

/// Checks the wizard step identified by the element `own`, and continues to the next.
fn complete_step(window: &Window<'_>, step: &str, own: &str) {
    window.wait_for(own);
    axe::check(window, step);
    window.screenshot(&format!("plan-{step}"));
    window.click("main .button.main");
}

#[test]
fn organiser_creates_a_sale_from_a_plan_and_pauses_its_queue() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let window = driver.window(DESKTOP.0, DESKTOP.1);
    sign_in(&window, &cluster, &[]);
    window.click("a[href='/organiser/new']");
    window.fill_in("#title", "The Tempest");
    set_field(&window, "#date-1", "2091-03-13T19:30");
    window.click("button[name=add]");
    assert_eq!(window.run("return document.activeElement.id"), "date-3");
    complete_step(&window, "show", "#title");

    window.attach("#file", &Path::new(env!("CARGO_MANIFEST_DIR")).join("plans/theatre.json"));
    set_field(&window, "#zone", "Europe/Dublin");
    complete_step(&window, "house", "#file");
    window.wait_for("svg path.c4");
    assert!(window.wait_for("main section h2").contains("1,204"), "{}", window.wait_for("main"));
    complete_step(&window, "house-taken", "svg path.c4");

    for (group, price) in ["95", "72", "54.50", "28"].iter().enumerate() {
        window.fill_in(&format!("[name=price-{group}]"), price);
    }
    // The sum is updated while prices are typed.
    eventually("the sell-out total is shown", || window.text("[data-total]").filter(|sum| sum.contains("73,440")));
    complete_step(&window, "prices", "#currency");
    window.click("[name=method][value=fifo]");
    complete_step(&window, "schedule", "#opens");
    window.fill_in("#seats", "6");
    window.fill_in("#rate", "600");
    complete_step(&window, "limits", "#seats");
    window.wait_for("button[form='publish']");
    axe::check(&window, "review");
    window.screenshot("plan-review");
    focus_and_press(&window, "button[form='publish']", ENTER);
    window.wait_for("dl.stats");

    // Open the queue manually, ahead of schedule. The load test would finish within a minute.
    let url = window.url();
    let showtime = url.split(['/', '?']).find(|part| part.starts_with("showtime_")).expect("the console of a showtime");
    window.click("button[name=order][value=open]");
    window.wait_for("button[name=order][value=pause]");
    let crowd = cluster.start_rush(showtime, "200", &[]);
    let sold = || -> Option<u64> { window.text("dl.stats dd")?.parse().ok() };
    eventually("seats are sold", || sold().filter(|&sold| sold > 0));
    window.click("button[name=order][value=pause]");
    window.wait_for("button[name=order][value=resume]");
    axe::check(&window, "the console while the line is paused");
    window.screenshot("console-paused");
    window.click("button[name=order][value=resume]");
    window.wait_for("button[name=order][value=pause]");
    let (status, books) = crowd.finish();
    assert!(status.success(), "{books}");
    eventually("the console shows all that was sold", || sold().filter(|&sold| sold >= 200));

    let buyer = driver.window(PHONE.0, PHONE.1);
    buyer.open(&cluster.urls()[0]);
    assert!(buyer.wait_for("main").contains("The Tempest"));
    window.open(&format!("{}/organiser", cluster.urls()[0]));
    window.wait_for("a[href='/organiser/new']");
    axe::check(&window, "evenings");
    window.screenshot("evenings");
}
