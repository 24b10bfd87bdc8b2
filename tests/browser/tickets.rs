//! Offline tickets on a phone that did not make the purchase.

use crate::driver::Driver;
use crate::support::{Cluster, eventually, run_serially};
use crate::{DESKTOP, HOLD_TIMER, PHONE, axe, sale_url, submit_checkout, wait_for_tickets};
use serde_json::json;
use std::io::{Read, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

/// Longer than the service worker waits before it shows a saved page.
const SLOW_PAGE: Duration = Duration::from_secs(4);

/// Starts a proxy that delays ticket pages while `is_slow` is set, and returns its URL.
fn start_slow_proxy(gateway: SocketAddr, is_slow: Arc<AtomicBool>) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let url = format!("http://{}", listener.local_addr().expect("an address"));
    let forward = move |mut from: TcpStream, mut to: TcpStream| {
        let mut buffer = [0; 8192];
        while let Ok(len @ 1..) = from.read(&mut buffer) {
            if buffer[..len].starts_with(b"GET /t/") && is_slow.load(Ordering::Relaxed) {
                std::thread::sleep(SLOW_PAGE);
            }
            if to.write_all(&buffer[..len]).is_err() {
                break;
            }
        }
        to.shutdown(Shutdown::Both).ok();
    };
    std::thread::spawn(move || {
        for browser in listener.incoming().flatten() {
            let Ok(server) = TcpStream::connect(gateway) else { continue };
            for (from, to) in [(&browser, &server), (&server, &browser)] {
                let from = from.try_clone().expect("a socket");
                let to = to.try_clone().expect("a socket");
                let forward = forward.clone();
                std::thread::spawn(move || forward(from, to));
            }
        }
    });
    url
}

/// Buys two tickets, and returns their link.
fn buy(driver: &Driver, cluster: &Cluster, showtime: &str) -> String {
    let laptop = driver.window(DESKTOP.0, DESKTOP.1);
    laptop.open(&sale_url(cluster, showtime));
    laptop.click("#best .row button.button");
    laptop.wait_for(HOLD_TIMER);
    laptop.click(".basket button[form=seats]");
    submit_checkout(&laptop);
    laptop.wait_for("#link a[href*='/t/']")
}

#[test]
fn saved_page_shows_codes_that_have_appeared() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let mut cluster = Cluster::start(1, 1);
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--method", "passthrough"]);
    let terms = format!("/showtimes/{showtime}/pass-terms");
    cluster.call(&token, "PATCH", &terms, &json!({"codeHours": 1}));
    let is_slow = Arc::new(AtomicBool::new(false));
    let proxy = start_slow_proxy(cluster.http_address(), Arc::clone(&is_slow));
    let link = buy(&driver, &cluster, &showtime).replace(&cluster.urls()[0], &proxy);
    let phones = [(); 2].map(|()| driver.window(PHONE.0, PHONE.1));
    for phone in &phones {
        phone.open(&link);
        assert!(phone.wait_for(".stub").contains("Your entry code appears"));
        // The list is saved last.
        let is_saved =
            "navigator.serviceWorker.ready.then(() => caches.match('/tickets')).then(it => arguments[0](!!it))";
        eventually("the page is saved", || (phone.run_async(is_saved) == true).then_some(()));
        phone.open("about:blank");
    }
    cluster.call(&token, "PATCH", &terms, &json!({"codeHours": null}));
    is_slow.store(true, Ordering::Relaxed);
    let [slow, offline] = &phones;

    slow.open(&link);
    assert_eq!(slow.text("[data-offline]"), None, "a copy without codes does not stand in for a slow page");
    slow.wait_for(".ticket .qr");
    let has_codes = "caches.match(location.pathname).then(it => arguments[0](it.headers.has('x-has-codes')))";
    eventually("the codes are saved", || (slow.run_async(has_codes) == true).then_some(()));
    cluster.kill_gateways();
    slow.open(&link);
    slow.wait_for("[data-offline]");
    slow.wait_for(".ticket .qr");

    offline.open(&link);
    assert!(offline.wait_for("[data-offline]").contains("no entry code yet"));
    axe::check(offline, "a copy without codes");
    cluster.start_gateways();
    eventually("the codes appear without a reload", || offline.text(".ticket .qr"));
    assert_eq!(offline.text("[data-offline]"), None);
}

#[test]
fn open_page_shows_codes_once_they_are_due() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--method", "passthrough"]);
    let terms = format!("/showtimes/{showtime}/pass-terms");
    cluster.call(&token, "PATCH", &terms, &json!({"codeHours": 1}));
    let link = buy(&driver, &cluster, &showtime);
    let phone = driver.window(PHONE.0, PHONE.1);
    // On this phone's clock, the time of the codes has come.
    phone.command("Page.addScriptToEvaluateOnNewDocument", &json!({"source": "Date.now = () => Date.UTC(2200)"}));
    phone.open(&link);
    assert!(phone.wait_for(".stub").contains("Your entry code appears"));
    cluster.call(&token, "PATCH", &terms, &json!({"codeHours": null}));
    eventually("the codes appear without a reload", || phone.text(".ticket .qr"));
}

#[test]
fn tickets_bought_on_a_laptop_open_offline_on_a_phone() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let link = buy(&driver, &cluster, &showtime);

    let phone = driver.window(PHONE.0, PHONE.1);
    let home = cluster.urls()[0].clone();
    phone.open(&link);
    assert!(phone.wait_for("[data-kept-for-now]").contains("Download the PDF"));
    assert_eq!(phone.text("[data-kept]"), None, "the browser may delete the page before the day");
    let three_days_before = "const now = Date.now; \
        Date.now = () => Date.parse(document.querySelector('[data-kept]')?.dataset.kept) - 3 * 86_400_000 || now()";
    phone.command("Page.addScriptToEvaluateOnNewDocument", &json!({"source": format!("{{ {three_days_before} }}")}));
    phone.open(&link);
    assert_eq!(phone.wait_for("[data-kept]"), "Available offline");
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
