//! The settings pages in Chromium, and the confirmations before a performance is changed.

use crate::driver::Driver;
use crate::support::{Cluster, run_serially};
use crate::{DESKTOP, axe, sign_in};

#[test]
fn settings_and_confirmations_are_accessible() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let base = format!("{}/organiser", cluster.urls()[0]);
    let office = driver.window(DESKTOP.0, DESKTOP.1);
    sign_in(&office, &cluster, &[]);
    office.wait_for("a[href='/organiser/settings']");

    for page in ["settings", "settings/branding", "settings/venues/new", "settings/venues"] {
        office.open(&format!("{base}/{page}"));
        office.wait_for(".settings-menu [aria-current=page]");
        axe::check(&office, page);
    }
    office.click("tbody a[href^='/organiser/settings/venues/']");
    office.click("#behindStage option[value=Balcony]");
    office.click("form[action^='/organiser/settings/venues/'] button.main");
    office.wait_for(".notice.done");
    axe::check(&office, "venue");
    office.screenshot("settings-venue-desktop");

    let changes = [("prices", "price-0", "8.90", "€8.90"), ("move", "starts", "2031-03-12T20:00", "12 March 2031")];
    for (form, field, value, shown) in changes {
        office.open(&format!("{base}/showtimes/{showtime}/change"));
        // The keys that a date field expects depend on the browser's locale, so the value is set directly.
        office.run(&format!("document.getElementById('{field}').value = '{value}'"));
        office.click(&format!("form[action$='/{form}'] button"));
        office.wait_for("button[name=sure]");
        assert!(office.wait_for("main").contains(shown), "{}", office.wait_for("main"));
        axe::check(&office, &format!("confirmation of {form}"));
        office.click("button[name=sure]");
        office.wait_for(".notice.done");
    }
}
