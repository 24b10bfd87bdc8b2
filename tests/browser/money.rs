//! Payments in Chromium: provider redirect, bank transfer and the ledger.

use crate::driver::Driver;
use crate::driver::Window;
use crate::support::{Cluster, eventually, run_serially};
use crate::{DESKTOP, HOLD_TIMER, PHONE, axe, sale_url, sign_in, wait_for_tickets};

/// Takes two seats, and fills in the checkout.
fn check_out(window: &Window<'_>, page: &str, payment_method: &str) {
    window.open(page);
    window.click("#best .row button.button");
    window.wait_for(HOLD_TIMER);
    window.click(".basket button[form=seats]");
    window.wait_for("form[action$='/order']");
    let checkout = window.url();
    eventually("this way to pay is offered", || {
        window.open(&checkout);
        window.text(&format!("input[value={payment_method}] + span"))
    });
    window.fill_in("#name", "Ann Byrne");
    window.fill_in("#email", "ann@example.org");
    window.click(&format!("input[value={payment_method}]"));
    window.click("[data-order]");
}

#[test]
fn redirect_and_transfer_payments_appear_in_the_ledger() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let site = cluster.urls()[0].clone();
    let page = sale_url(&cluster, &showtime);
    let buyer = driver.window(PHONE.0, PHONE.1);
    let office = driver.window(DESKTOP.0, DESKTOP.1);

    check_out(&buyer, &page, "page");
    buyer.wait_for("button[value=bank]");
    axe::check(&buyer, "sandbox");
    buyer.click("a[href^='/paid/']");
    assert!(buyer.wait_for("form[action$='/pay'] .notice").contains("haven’t finished paying"));
    buyer.click("[data-order]");
    buyer.click("button[value=bank]");
    buyer.click(".row button[value=pay]");
    wait_for_tickets(&buyer, 2);

    sign_in(&office, &cluster, &[]);
    office.click("a[href='/organiser/money']");
    office.fill_in("#accountHolder", "City Theatre");
    office.fill_in("#iban", "DE89 3704 0044 0532 0130 00");
    office.click("#bank button");
    office.wait_for("#bank .notice.done");
    office.open(&format!("{site}/organiser/showtimes/{showtime}/sale"));
    office.click("#transfers button");
    office.wait_for("#transfers .notice.done");

    check_out(&buyer, &page, "transfer");
    buyer.wait_for(".payee svg");
    axe::check(&buyer, "transfer");
    buyer.screenshot("transfer-phone");
    let reference = buyer.run("return document.getElementById('reference').value");
    let file = tempfile::NamedTempFile::new().expect("a file");
    let today = jiff::Timestamp::now().strftime("%Y-%m-%d");
    let line = format!("{today};Ann Byrne;{};999,00", reference.as_str().expect("text"));
    std::fs::write(&file, format!("Date;Name;Reference;Amount\n{line}\n")).expect("the file can be written");
    office.click("a[href='/organiser/money']");
    office.attach("#statement", file.path());
    office.click("form[action$='/statement'] button");
    assert!(office.wait_for("form[action$='/statement'] .lines").contains("Overpaid"));
    axe::check(&office, "statement preview");
    office.click("button[value='book']");
    assert!(office.wait_for("form[action$='/lines'] tbody").contains("Overpaid"));
    axe::check(&office, "statement");
    buyer.open(&buyer.url());
    wait_for_tickets(&buyer, 2);

    office.open(&format!("{site}/organiser/money?from=2026-01-01"));
    assert!(office.wait_for("#owing").contains("Manual refund due"));
    let ledger = office.wait_for("#ledger .lines");
    assert!(ledger.contains("Test payment") && ledger.contains("€999"), "{ledger}");
    axe::check(&office, "money");
    office.screenshot("money-desktop");

    let unknown = format!("{today};Cy Doe;Tickets for Saturday;75,00\n{today};Dee Roe;Rent;20,00");
    std::fs::write(&file, format!("Date;Name;Reference;Amount\n{unknown}\n")).expect("the file can be written");
    office.attach("#statement", file.path());
    office.click("form[action$='/statement'] button");
    office.click("button[value='book']");
    office.wait_for("form[action$='/lines'] tbody");
    office.click(".back a");
    assert!(office.wait_for("#credits").contains("Cy Doe"));
    axe::check(&office, "unmatched credits");
    office.screenshot("credits-desktop");
    office.click("#credits input[value$=' 2000 EUR']");
    office.click("#credits button[value='dismiss']");
    office.wait_for(".notice.done");
    let rest = office.wait_for(".credit-list");
    assert!(rest.contains("Cy Doe") && !rest.contains("Dee Roe"), "{rest}");
    axe::check(&office, "list of credits");
}
