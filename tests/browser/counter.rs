//! The box office in Chromium, used by keyboard alone.

use crate::driver::Driver;
use crate::support::{Cluster, run_serially};
use crate::{DESKTOP, axe, sign_in};

/// WebDriver's code for the Enter key.
const ENTER: char = '\u{e007}';

#[test]
fn clerk_sells_and_voids_by_keyboard() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let office = driver.window(DESKTOP.0, DESKTOP.1);
    sign_in(&office, &cluster, &[]);
    office.click("a[href='/organiser/box-office']");
    office.wait_for(&format!("a[href='/organiser/box-office/{showtime}']:focus"));
    axe::check(&office, "box office");
    office.send_keys([ENTER]);
    office.wait_for("#basket:focus");

    // Keys may be pressed ahead of the server.
    office.send_keys("21".chars());
    office.wait_for("[data-spot]:nth-child(3)");
    axe::check(&office, "basket");
    office.send_keys("r9000".chars());
    assert!(office.wait_for("#change:not(:empty)").starts_with("Change"));
    office.screenshot("counter-basket-desktop");
    office.send_keys([ENTER]);
    office.wait_for("#print:focus");
    assert!(office.wait_for("[data-result]").contains("Change"));
    assert_eq!(office.run("return document.querySelectorAll('.counter-tickets .qr').length"), 3);
    axe::check(&office, "sale");

    office.send_keys(['v', ENTER]);
    assert!(office.wait_for(".voided").contains("Give back in cash"));
    office.send_keys("1t".chars());
    assert!(office.wait_for(".counter-result.done").contains("Card terminal"));
}
