//! Offline tickets on a phone that did not make the purchase.

use crate::driver::Driver;
use crate::support::{Cluster, eventually, run_serially};
use crate::{DESKTOP, HOLD_TIMER, PHONE, axe, pay, sale_url, wait_for_tickets};

#[test]
fn tickets_bought_on_a_laptop_open_offline_on_a_phone() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let laptop = driver.window(DESKTOP.0, DESKTOP.1);
    laptop.open(&sale_url(&cluster, &showtime));
    laptop.click("#best .row button.button");
    laptop.wait_for(HOLD_TIMER);
    laptop.click(".basket button[form=seats]");
    pay(&laptop, 2);
    let link = laptop.wait_for("#link a[href*='/t/']");
    drop(laptop);

    let phone = driver.window(PHONE.0, PHONE.1);
    let home = cluster.urls()[0].clone();
    phone.open(&link);
    eventually("the page says that the ticket is saved", || phone.text("[data-kept]").filter(|text| !text.is_empty()));
    axe::check(&phone, "tickets by link");
    drop(cluster);

    phone.open(&link);
    wait_for_tickets(&phone, 2);
    assert!(phone.wait_for("[data-offline]").contains("saved on your device"));
    assert_eq!(
        phone.run("return getComputedStyle(document.querySelector('.ticket')).display"),
        "grid",
        "the ticket page has its styles"
    );
    phone.open(&home);
    phone.click(".programme a");
    wait_for_tickets(&phone, 2);
}
