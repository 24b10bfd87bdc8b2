//! The ticket scanner, with real tickets in front of Chromium's fake camera.

use crate::driver::{Driver, ENTER, Window};
use crate::support::{Cluster, eventually, run_serially};
use crate::{DESKTOP, HOLD_TIMER, PHONE, axe, pay, sale_url, sign_in};
use std::path::Path;

const VIDEO_WIDTH: usize = 640;
const VIDEO_HEIGHT: usize = 480;
/// The side of one module (square) of a QR code, in pixels.
const MODULE: usize = 8;

/// Writes a Y4M video that shows a QR code. `svg_path` has one `M{x} {y}h{len}v1h-{len}z` for each run of dark modules.
fn film(svg_path: &str, video: &Path) {
    let mut luma = vec![235_u8; VIDEO_WIDTH * VIDEO_HEIGHT];
    for run in svg_path.split('M').skip(1) {
        let numbers: Vec<usize> = run.split([' ', 'h', 'v']).take(3).map(|it| it.parse().expect("a number")).collect();
        let left = 160 + numbers[0] * MODULE;
        let top = 80 + numbers[1] * MODULE;
        for row in top..top + MODULE {
            luma[row * VIDEO_WIDTH + left..][..numbers[2] * MODULE].fill(16);
        }
    }
    let frame = [b"FRAME\n".to_vec(), luma, vec![128; VIDEO_WIDTH * VIDEO_HEIGHT / 2]].concat();
    let header = format!("YUV4MPEG2 W{VIDEO_WIDTH} H{VIDEO_HEIGHT} F5:1 Ip A1:1 C420jpeg\n");
    std::fs::write(video, [header.into_bytes(), frame.repeat(2)].concat()).expect("the file can be written");
}

/// Waits for a verdict. Returns its text, and the page as it is at that moment.
#[track_caller]
fn read_verdict(window: &Window<'_>, result: &str) -> [String; 2] {
    let script = format!(
        "return [document.querySelector('#verdict[data-result={result}]')?.textContent, document.body.outerHTML]"
    );
    eventually(&format!("the verdict is {result}"), || serde_json::from_value(window.run(&script)).ok())
}

#[test]
fn camera_scans_tickets_online_and_offline() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let mut cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let scanner = format!("{}/door/{showtime}", cluster.urls()[0]);
    let arrivals = format!("{}/organiser/showtimes/{showtime}/door", cluster.urls()[0]);

    let pages = std::cell::RefCell::new(Vec::new());
    let verdict = |window: &Window<'_>, result: &str| {
        let [text, page] = read_verdict(window, result);
        pages.borrow_mut().push(page);
        text
    };

    let laptop = driver.window(DESKTOP.0, DESKTOP.1);
    laptop.open(&sale_url(&cluster, &showtime));
    laptop.click("#best .row button.button");
    laptop.wait_for(HOLD_TIMER);
    laptop.click(".basket button[form=seats]");
    pay(&laptop, 2);
    let codes =
        laptop.run("return [...document.querySelectorAll('article.ticket .qr path')].map(it => it.getAttribute('d'))");
    let codes: [String; 2] = serde_json::from_value(codes).expect("two QR codes");

    sign_in(&laptop, &cluster, &[]);
    laptop.wait_for("a[href^='/organiser/showtimes/']");
    laptop.open(&arrivals);
    laptop.fill_in("#door", "North");
    laptop.click("#pair .button");
    laptop.wait_for("#pairing .qr");
    axe::check(&laptop, "check-in");
    let link = laptop.run("return document.querySelector('#pairing-link').value");

    let folder = tempfile::tempdir().expect("a temporary folder");
    let video = folder.path().join("ticket.y4m");
    film(&codes[0], &video);
    let phone = driver.window_with_camera(PHONE.0, PHONE.1, &video);
    phone.open(link.as_str().expect("a link"));
    phone.wait_for("#connection[data-state=online][data-offline-ready]");
    assert_eq!(phone.url(), scanner, "the key is removed from the address");
    assert_eq!(phone.text("#open-search"), None, "a paired device cannot search by name");
    axe::check(&phone, "scanner");
    phone.click("#start-camera");
    assert!(verdict(&phone, "valid").contains("Stalls-"));
    // A hand scanner types the code.
    phone.send_keys("NOT A TICKET".chars().chain([ENTER]));
    verdict(&phone, "invalidSignature");
    phone.screenshot("scanner-invalid-phone");

    cluster.kill_gateways();
    let reload_and_scan = |code: &str, result: &str| {
        phone.open("about:blank");
        film(code, &video);
        phone.open(&scanner);
        phone.click("#start-camera");
        verdict(&phone, result)
    };
    assert!(reload_and_scan(&codes[0], "alreadyUsed").contains("North"));
    reload_and_scan(&codes[1], "valid");
    reload_and_scan(&codes[1], "alreadyUsed");
    assert!(phone.wait_for("#connection[data-state=offline]").contains("Not synced: 1"));
    phone.screenshot("scanner-used-offline-phone");

    // Before the phone is back, staff at another door find the same guest by name.
    phone.open("about:blank");
    cluster.start_gateways();
    eventually("the gateway serves again", || {
        std::net::TcpStream::connect(cluster.http_address()).ok()?;
        laptop.open(&scanner);
        laptop.text("#door-title")
    });
    laptop.fill_in("#door-name", "South");
    laptop.click("#door-form button");
    laptop.click("#open-search");
    laptop.fill_in("#search-text", "byrne");
    laptop.click("#search-form button");
    laptop.click("#found button");
    verdict(&laptop, "valid");

    phone.open(&scanner);
    phone.click("#open-conflicts");
    let conflict = phone.wait_for("#conflict-list li");
    assert!(["Duplicate entry", "North", "South"].iter().all(|it| conflict.contains(it)), "{conflict}");
    phone.screenshot("scanner-conflict-phone");
    laptop.open(&arrivals);
    let conflict = laptop.wait_for("[data-live=conflicts] li");
    assert!(["Duplicate entry", "North", "South"].iter().all(|it| conflict.contains(it)), "{conflict}");
    laptop.screenshot("check-in-desktop");

    // A paired device takes a new pairing code, but not a wrong one.
    laptop.fill_in("#door", "West");
    laptop.click("#pair .button");
    laptop.wait_for("#pairing .qr");
    let link = laptop.run("return document.querySelector('#pairing-link').value");
    let link = link.as_str().expect("a link");
    phone.click("#conflicts [data-dismiss]");
    phone.send_keys(format!("{scanner}#key=vst_wrong&door=East").chars().chain([ENTER]));
    verdict(&phone, "pairing-refused");
    phone.send_keys(link.replace(&showtime, "showtime_1").chars().chain([ENTER]));
    verdict(&phone, "pairing-other");
    assert_eq!(phone.wait_for("#door-title"), "North");
    phone.send_keys(link.chars().chain([ENTER]));
    verdict(&phone, "pairing-paired");
    assert_eq!(phone.wait_for("#door-title"), "West");
    phone.click("#open-conflicts");

    // The scanner clears its verdicts, so axe checks copies of them. The last one has the search results.
    laptop.open(&format!("{}/tickets/find", cluster.urls()[0]));
    for page in pages.take() {
        laptop.run(&format!(
            "document.body = new DOMParser().parseFromString({}, 'text/html').body",
            serde_json::json!(page)
        ));
        axe::check(&laptop, "a verdict");
    }
    laptop.run("document.querySelector('#search-form').closest('dialog').showModal()");
    axe::check(&laptop, "the search over a verdict");
    axe::check(&phone, "conflicts");
}

#[test]
fn sign_out_keeps_unsynced_scans_and_clears_the_rest() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let mut cluster = Cluster::start(1, 1);
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--method", "passthrough"]);
    let scanner = format!("{}/door/{showtime}", cluster.urls()[0]);
    let arrivals = format!("{}/organiser/showtimes/{showtime}/door", cluster.urls()[0]);
    let laptop = driver.window(DESKTOP.0, DESKTOP.1);
    laptop.open(&sale_url(&cluster, &showtime));
    laptop.click("#best .row button.button");
    laptop.wait_for(HOLD_TIMER);
    laptop.click(".basket button[form=seats]");
    pay(&laptop, 2);
    laptop.wait_for("[data-kept-for-now]");
    let url = laptop.url();
    let order = url.split(['/', '?']).find(|part| part.starts_with("order_")).expect("the order's page");
    let passes = cluster.call(&token, "GET", &format!("/orders/{order}/passes"), &serde_json::Value::Null);
    let code = passes["items"][0]["code"].as_str().expect("a code");

    sign_in(&laptop, &cluster, &[]);
    laptop.wait_for("a[href^='/organiser/showtimes/']");
    laptop.open(&scanner);
    laptop.fill_in("#door-name", "North");
    laptop.click("#door-form button");
    laptop.wait_for("#connection[data-state=online][data-offline-ready]");
    laptop.run("localStorage.setItem('private', '1'); sessionStorage.setItem('private', '1')");
    cluster.kill_gateways();
    laptop.send_keys(code.chars().chain([ENTER]));
    read_verdict(&laptop, "valid");
    laptop.open("about:blank");
    cluster.start_gateways();
    eventually("the gateway serves again", || {
        std::net::TcpStream::connect(cluster.http_address()).ok()?;
        laptop.open(&arrivals);
        laptop.text(".stats")
    });
    laptop.run("document.querySelector('form[action=\"/organiser/sign-out\"]').submit()");

    assert!(laptop.wait_for("#stranded").contains("Scans not yet synced: 1"));
    axe::check(&laptop, "unsynced scans after a sign-out");
    let stored = laptop.run_async(
        "const done = arguments[0];
        (async () => {
            const { Store } = await import(new URL('store.js', document.querySelector('script[src]').src));
            const list = await new Store(document.body.dataset.showtime).get('settings', 'list');
            const pages = (await caches.keys()).filter(name => !name.startsWith('page:/door/'));
            done([Boolean(list), pages, localStorage.length, sessionStorage.length, document.cookie]);
        })()",
    );
    assert_eq!(stored, serde_json::json!([false, [], 0, 0, ""]));

    sign_in(&laptop, &cluster, &[]);
    laptop.wait_for("a[href^='/organiser/showtimes/']");
    laptop.open(&scanner);
    eventually("the scan is synced", || {
        laptop.text("#counts").filter(|counts| counts == "Inside: 1 · Tickets sold: 2")
    });
}

#[test]
fn scanner_explains_more_guests_than_tickets() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let laptop = driver.window(DESKTOP.0, DESKTOP.1);
    sign_in(&laptop, &cluster, &[]);
    laptop.wait_for("a[href^='/organiser/showtimes/']");
    laptop.open(&format!("{}/door/{showtime}", cluster.urls()[0]));
    laptop.fill_in("#door-name", "North");
    laptop.click("#door-form button");
    let shows = |line: &str| eventually(line, || laptop.text("#counts").filter(|counts| counts == line));
    let explanation = || laptop.run("return document.querySelector('#counts-over').textContent");
    shows("Inside: 0 · Tickets sold: 0");
    assert_eq!(explanation(), "");

    laptop.run(
        "const send = window.fetch;
         window.fetch = async (url, options) =>
             url.endsWith('/arrivals') ? Response.json({inside: 3, sold: 2}) : send(url, options)",
    );
    shows("Inside: 3 · Tickets sold: 2");
    assert_eq!(explanation(), "Some guests’ tickets were cancelled or used twice.");
}
