//! A waiting page follows a draw and a queue from the public status, and always shows what the server would render.

use crate::driver::{Driver, Window};
use crate::support::{Cluster, eventually, http_request, run_serially};
use crate::{axe, join, sale_url};
use serde_json::{Value, json};

/// Enough for separators of thousands, and for several hashes in each round of the shuffle.
const OTHERS: usize = 1_200;

/// Waits until the page has this state, and the same title, card and message as a new one.
fn assert_current(window: &Window<'_>, state: &str) {
    let compare = "const text = (page) => {
            const main = page.querySelector('main').cloneNode(true);
            main.querySelectorAll('[hidden], .alerts').forEach((it) => it.remove());
            const parts = [...main.querySelectorAll('.status, [data-live=message]')].map((it) => it.textContent);
            const bar = main.querySelector('progress');
            return [main.dataset.stand, main.dataset.place, bar && bar.max - bar.value, page.title, parts].join().replace(/\\s/g, '');
        };
        fetch('?compared').then((it) => it.text()).then((html) => arguments[0]([document, new DOMParser().parseFromString(html, 'text/html')].map(text)))";
    let is_called = eventually("the page is current", || {
        let texts = window.run_async(compare);
        println!("{texts}");
        // On a slow machine, absent buyers time out, and the turn comes early.
        let is_called = texts[0].as_str()?.starts_with("called");
        (is_called || texts[0] == texts[1] && texts[0].as_str()?.starts_with(state)).then_some(is_called)
    });
    assert!(is_called || window.run("return performance.getEntriesByName(location.href, 'resource').length") == 0);
}

#[test]
fn draw_and_queue_need_no_page_requests() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let token = cluster.token();
    let call = |request: String, body: Value| -> Value {
        let head = format!("{request} HTTP/1.1\r\nAuthorization: Bearer {token}\r\nContent-Type: application/json");
        let answer = http_request(cluster.http_address(), &head, &body.to_string());
        assert!(answer.starts_with("HTTP/1.1 20"), "{answer}");
        serde_json::from_str(answer.split_once("\r\n\r\n").expect("a body").1).expect("JSON")
    };
    let first = call(format!("GET /api/v1/showtimes/{}", cluster.sell(&token, &[])), json!({}));
    let showtime = json!({
        "eventId": first["eventId"], "venueId": first["venueId"], "prices": first["prices"], "startsAt": first["startsAt"], "alongside": [first["showtimeId"]],
        "sale": {"method": "draw", "admission": {"maxActive": 1, "ratePerMinute": 60_000, "claimSeconds": 600}},
    });
    let showtime = call("POST /api/v1/showtimes".to_owned(), showtime);
    let showtime = showtime["showtimeId"].as_str().expect("an id");
    let control = |action: &str, body| call(format!("POST /api/v1/showtimes/{showtime}/queue/{action}"), body);
    let admit = |count: u64| {
        call(format!("PATCH /api/v1/showtimes/{showtime}/sale"), json!({"admission": {"maxActive": count}}))
    };

    let windows = [driver.window(390, 844), driver.window(1366, 768)];
    // The second browser is German, and gets no stream.
    windows[1].command(
        "Page.addScriptToEvaluateOnNewDocument",
        &json!({"source": "navigator.locks.request = async (name, _, use) => use(null)"}),
    );
    windows[1].open(&format!("{}?lang=de", sale_url(&cluster, showtime)));
    for window in &windows {
        join(window, &cluster, showtime);
        window.wait_for("[data-stand=before]");
    }
    let address = cluster.http_address();
    let head = format!(
        "POST /showtimes/{showtime}/join HTTP/1.1\r\nSec-Fetch-Site: same-origin\r\nContent-Type: application/x-www-form-urlencoded"
    );
    std::thread::scope(|scope| {
        for (thread, head) in (0..40).zip(std::iter::repeat(&head)) {
            scope.spawn(move || {
                (0..OTHERS / 40).for_each(|it| drop(http_request(address, head, &format!("key={thread}-{it}"))))
            });
        }
    });
    eventually("all are counted", || windows[0].text("[data-live=joined] .heading").filter(|it| it == "1,202 people"));
    windows[0].screenshot("waiting-before");

    control("open", json!({}));
    let place = |window: &&Window<'_>| {
        window.wait_for("[data-stand=waiting], [data-stand=called]");
        window.run("return Number(document.querySelector('main').dataset.place ?? 1)").as_u64().expect("a place")
    };
    // The draw may have made one of them the first.
    let mut waiting: Vec<_> = windows.iter().filter(|window| place(window) > 1).collect();
    waiting.sort_by_key(place);
    let all_show = |state| waiting.iter().for_each(|window| assert_current(window, state));
    all_show("waiting");
    control("message", json!({"text": "<b>Doors</b> at {count}"}));
    control("pause", json!({}));
    all_show("paused");
    control("resume", json!({}));
    all_show("waiting");
    for (window, name) in windows.iter().zip(["waiting-phone", "waiting-desktop"]) {
        axe::check(window, name);
        window.screenshot(name);
    }
    let nearest = place(&waiting[0]);
    for called in [nearest / 2, nearest - 2, nearest - 1].map(|count| count.max(1)) {
        admit(called);
        eventually("they are called", || {
            (control("resume", json!({}))["cursor"].as_u64() >= Some(called)).then_some(())
        });
        all_show("waiting");
    }
    admit(nearest);
    waiting[0].wait_for("[data-stand=called]");
}
