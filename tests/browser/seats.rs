//! The seat selection page in Chromium: behaviour that depends on JavaScript and CSS.

use crate::driver::Driver;
use crate::support::{Cluster, eventually, http_request, run_serially};
use crate::{HOLD_TIMER, axe, sale_url};
use serde_json::json;

/// A small laptop.
const LAPTOP: (u32, u32) = (1366, 650);

#[test]
fn wheelchair_seat_selection_works_on_a_small_laptop() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--method", "passthrough"]);
    let head = format!(
        "PATCH /api/v1/showtimes/{showtime}/sale HTTP/1.1\r\nAuthorization: Bearer {token}\r\n\
         Content-Type: application/json"
    );
    eventually("wheelchair spaces are reserved", || {
        http_request(cluster.http_address(), &head, r#"{"accessibleOpensHours": 24}"#)
            .starts_with("HTTP/1.1 200")
            .then_some(())
    });
    let window = driver.window(LAPTOP.0, LAPTOP.1);
    window.open(&sale_url(&cluster, &showtime));
    let has = |count: usize| {
        let lines = || window.run("return document.querySelectorAll('#chosen li').length");
        eventually(&format!("the basket has {count} seats"), || (lines() == json!(count)).then_some(()));
    };

    // Selecting a wheelchair space shows a prompt there, and confirming it turns the switch on. The prompt requires the
    // seats to be loaded.
    window.wait_for(".map canvas[width]");
    let is_above = "const box = (it) => document.querySelector(it).getBoundingClientRect();
        return ['h1', '.chips'].every((it) => box(it).bottom <= box('.map').top)";
    assert_eq!(window.run(is_above), json!(true), "the map covers neither title nor prices");
    window.click("#seats details[data-row='A'] summary");
    window.click("label:has(> input[value='Stalls-A-23'])");
    window.click("details[data-row='A'] #need button[value=yes]");
    window.wait_for(HOLD_TIMER);
    assert!(window.wait_for("#chosen").contains("wheelchair space"));
    window.click("button[value=beside]");
    has(2);
    assert!(window.wait_for("#chosen").contains("companion seat"));

    // The button shows a busy state during the search.
    window.fill_in("#best input[name=quantity]", "6");
    let pressed =
        window.run("const find = document.querySelector('[value=find]'); find.click(); return find.textContent");
    assert_eq!(pressed, "Searching…");
    window.wait_for("#offer");
    axe::check(&window, "an offer");
    window.click("#offer button[value=swap]");
    has(6);
    for part in [".basket .total", HOLD_TIMER, ".basket button[value=keep]"] {
        let in_sight = window.run(&format!(
            "const part = document.querySelector('{part}'), box = part.getBoundingClientRect();
             return box.bottom <= innerHeight && part.contains(document.elementFromPoint(box.left + 9, box.bottom - 9))"
        ));
        assert_eq!(in_sight, true, "{part}");
    }
    window.screenshot("seats-laptop");

    window.run(&format!("new BroadcastChannel('basket {showtime}').onmessage = (event) => (window.told = event.data)"));
    window.click("#best [data-step='1']");
    assert_eq!(window.wait_for("#told"), "You can choose up to 6 tickets.");
    window.click("[data-release] button");
    eventually("other tabs hear that nothing is held", || {
        (window.run("return window.told") == json!("")).then_some(())
    });
    has(0);
    let wishes = "return ['[name=quantity]', '[name=accessible]:checked']
        .map((field) => document.querySelector(`#best ${field}`)?.value)";
    assert_eq!(window.run(wishes), json!(["6", "true"]));
}

/// WebDriver's code for the Enter key.
const ENTER: char = '\u{e007}';

#[test]
fn open_seat_page_follows_the_price_list_without_a_page_request() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--method", "passthrough"]);
    let head = format!(
        "POST /api/v1/showtimes/{showtime}/ticket-types HTTP/1.1\r\nAuthorization: Bearer {token}\r\n\
         Content-Type: application/json"
    );
    let early = json!({"name": "Early bird", "prices": {"Premium": {"amount": 1_100, "currency": "EUR"}}, "quota": 1});
    let answer = http_request(cluster.http_address(), &head, &json!({"version": 0, "items": [early]}).to_string());
    assert!(answer.starts_with("HTTP/1.1 20"), "{answer}");
    let window = driver.window(LAPTOP.0, LAPTOP.1);
    let cheap =
        "return [...document.querySelectorAll('.chip, .list')].filter((it) => it.textContent.includes('€11')).length";
    eventually("the page has the tier", || {
        window.open(&sale_url(&cluster, &showtime));
        (window.run(cheap) == json!(2)).then_some(())
    });
    window.wait_for(".map canvas[width]");
    window.run("window.isFirstLoad = true; performance.clearResourceTimings()");

    // Another buyer orders the tier's only ticket.
    let other = driver.window(LAPTOP.0, LAPTOP.1);
    other.open(&format!("{}?offer=wishes&quantity=1&category=Premium", sale_url(&cluster, &showtime)));
    other.click("#offer button[value=accept]");
    other.wait_for("#chosen li");
    other.click(".basket button[value=keep]");
    other.fill_in("#name", "Bob");
    other.fill_in("#email", "bob@example.org");
    other.click("[data-order]");

    assert!(window.wait_for("#told").starts_with("Prices have changed."));
    assert_eq!(window.run(cheap), json!(0));
    assert_eq!(window.wait_for("[data-ladder]").trim(), "Early bird sold out.");
    let pages = "return window.isFirstLoad && performance.getEntriesByType('resource')
        .map((it) => new URL(it.name).pathname).filter((path) => path.startsWith('/showtimes/'))";
    assert_eq!(window.run(pages), json!([]));
    axe::check(&window, "new prices");
}

#[test]
fn enter_chooses_a_seat_and_a_small_phone_shows_the_whole_basket_bar() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let window = driver.window(320, 640);
    window.open(&format!("{}?section=Balcony&lang=de", sale_url(&cluster, &showtime)));
    window.wait_for(".map canvas[width]");
    let seat = window.run(
        "const box = [...document.querySelectorAll('.seat')].find((it) => it.textContent.includes('Sicht')).firstChild;
         box.closest('details').open = true; box.focus(); return box.value",
    );
    window.send_keys([ENTER]);
    window.wait_for(HOLD_TIMER);
    assert_eq!(
        window.run("return [...document.querySelectorAll('#chosen li')].map((it) => it.dataset.seat)"),
        json!([seat])
    );
    assert_eq!(window.text("#offer"), None);
    assert_eq!(window.wait_for(".basket .restricted"), "Hinweis: eingeschränkte Sicht");

    // A large total must not push the button out.
    window.run("document.querySelector('.handle [data-total]').textContent = '1.234,00 €'");
    let is_inside =
        "return document.querySelector('.basket .clock [data-more]').getBoundingClientRect().right <= innerWidth - 8";
    assert_eq!(window.run(is_inside), json!(true));
    axe::check(&window, "a basket on a small phone");

    window.open(&format!("http://{}/?lang=de", cluster.http_address()));
    let is_one_line = "const [name, ...links] = [...document.querySelectorAll('.masthead > a')].map((it) => it.getBoundingClientRect());
        return links.every((link) => link.top < name.bottom && link.right <= innerWidth)";
    assert_eq!(window.run(is_one_line), json!(true));
}

#[test]
fn basket_bar_leaves_the_legend_visible_on_a_phone() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let is_clear = "scrollTo(0, 0); const box = (it) => document.querySelector(it).getBoundingClientRect();
        return box('.legend').bottom <= box('.basket').top + 1";
    for (width, height) in [(390, 740), (360, 640)] {
        let window = driver.window(width, height);
        let wait_until_clear = || eventually("the legend is visible", || (window.run(is_clear) == true).then_some(()));
        window.open(&sale_url(&cluster, &showtime));
        window.wait_for(".map canvas[width]");
        assert!(window.wait_for(".legend").to_lowercase().contains("not on sale"));
        wait_until_clear();
        window.click("[data-find]");
        window.wait_for(HOLD_TIMER);
        wait_until_clear();
        window.run("document.querySelector('h1').style.paddingBlock = '1rem'");
        wait_until_clear();
    }
}

#[test]
fn home_and_event_pages_show_new_prices_when_the_visitor_returns() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--method", "passthrough"]);
    let windows = [(); 2].map(|()| driver.window(LAPTOP.0, LAPTOP.1));
    for window in &windows {
        eventually("the event is listed", || {
            window.open(&format!("http://{}/", cluster.http_address()));
            window.text(".posters .price")
        });
    }
    windows[1].click(".posters h2 a");
    windows[1].wait_for(".dates .price");

    let early = json!({"name": "Early bird", "prices": {"Premium": {"amount": 1_100, "currency": "EUR"}}, "quota": 1});
    let types = json!({"version": 0, "items": [early]});
    cluster.call(&token, "POST", &format!("/showtimes/{showtime}/ticket-types"), &types);
    let return_later = "const before = Date.now; Date.now = () => before() + 60_000;
        document.dispatchEvent(new Event('visibilitychange'));
        return document.querySelector('main .price').textContent.includes('€11')";
    for window in &windows {
        eventually("the page shows the new price", || (window.run(return_later) == true).then_some(()));
    }
}

#[test]
fn best_seats_keep_to_the_chosen_price() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &["--method", "passthrough"]);
    let window = driver.window(LAPTOP.0, LAPTOP.1);
    window.open(&sale_url(&cluster, &showtime));
    window.wait_for(".map canvas[width]");
    let searched = "return new FormData(document.querySelector('#seats')).get('category')";
    let checked = "return document.querySelector('.chips input:checked').value";
    window.click(".chip:has([value=Premium])");
    assert_eq!(window.run(searched), "Premium");

    window.click("#best button[value=find]");
    window.wait_for("#chosen li");
    window.click(".basket button[value=keep]");
    window.wait_for("form[action$='/order']");
    window.run("history.back()");
    window.wait_for(".map canvas[width]");
    eventually("the search follows the restored chip", || (window.run(searched) == "Premium").then_some(()));

    window.run(
        "const wish = document.querySelector('#best-category'); wish.value = '';
        wish.dispatchEvent(new Event('change', {bubbles: true}))",
    );
    assert_eq!(window.run(checked), "");
}
