//! Payments in Chromium: provider redirect, bank transfer and the ledger.

use crate::driver::Driver;
use crate::driver::Window;
use crate::support::{Cluster, eventually, turn};
use crate::{DESKTOP, HOLD_TIMER, PHONE, address, axe, see_tickets, sign_in};

/// Takes two seats, and fills in the checkout.
fn check_out(window: &Window<'_>, page: &str, way: &str) {
    window.open(page);
    window.press("#best .row button.button");
    window.see(HOLD_TIMER);
    window.press(".basket button[form=seats]");
    window.see("form[action$='/order']");
    let checkout = window.url();
    eventually("this way to pay is offered", || {
        window.open(&checkout);
        window.text(&format!("input[value={way}] + span"))
    });
    window.write("#name", "Ann Byrne");
    window.write("#email", "ann@example.org");
    window.press(&format!("input[value={way}]"));
    window.press("[data-order]");
}

#[test]
fn redirect_and_transfer_payments_appear_in_the_ledger() {
    let _turn = turn();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let (site, page) = (cluster.urls()[0].clone(), address(&cluster, &showtime));
    let (buyer, office) = (driver.window(PHONE.0, PHONE.1), driver.window(DESKTOP.0, DESKTOP.1));

    check_out(&buyer, &page, "page");
    buyer.see("button[value=bank]");
    axe::check(&buyer, "sandbox");
    buyer.press("a[href^='/paid/']");
    assert!(buyer.see("form[action$='/pay'] .notice").contains("haven’t finished paying"));
    buyer.press("[data-order]");
    buyer.press("button[value=bank]");
    buyer.press(".row button[value=pay]");
    see_tickets(&buyer, 2);

    sign_in(&office, &cluster, &[]);
    office.press("a[href='/organiser/money']");
    office.write("#accountHolder", "City Theatre");
    office.write("#iban", "DE89 3704 0044 0532 0130 00");
    office.press("#bank button");
    office.see("#bank .notice.done");
    office.open(&format!("{site}/organiser/showtimes/{showtime}/sale"));
    office.press("#transfers button");
    office.see("#transfers .notice.done");

    check_out(&buyer, &page, "transfer");
    buyer.see(".payee svg");
    axe::check(&buyer, "transfer");
    buyer.picture("transfer-phone");
    let reference = buyer.run("return document.getElementById('reference').value");
    let file = tempfile::NamedTempFile::new().expect("a file");
    let line = format!("01.01.2026;Ann Byrne;{};999,00", reference.as_str().expect("text"));
    std::fs::write(&file, format!("Date;Name;Reference;Amount\n{line}\n")).expect("room");
    office.press("a[href='/organiser/money']");
    office.attach("#statement", file.path());
    office.press("form[action$='/statement'] button");
    assert!(office.see("form[action$='/lines'] tbody").contains("Paid too much"));
    axe::check(&office, "statement");
    buyer.open(&buyer.url());
    see_tickets(&buyer, 2);

    office.open(&format!("{site}/organiser/money?from=2026-01-01"));
    assert!(office.see("#owing").contains("Yours to pay back"));
    let ledger = office.see("#ledger .lines");
    assert!(ledger.contains("Test payments") && ledger.contains("€999"), "{ledger}");
    axe::check(&office, "money");
    office.picture("money-desktop");
}
