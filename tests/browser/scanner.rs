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
