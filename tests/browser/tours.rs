//! The waiting page of a tour follows its dates, its round and its supply without loading again.

use crate::driver::Driver;
use crate::support::{Cluster, eventually, run_serially};
use crate::{PHONE, axe, join};
use serde_json::{Value, json};

#[test]
fn waiting_page_follows_dates_chances_and_announcements() {
    let _turn = run_serially();
    let Some(driver) = Driver::start() else { return };
    let cluster = Cluster::start(1, 1);
    let token = cluster.token();
    let post = |path: &str, body: Value| cluster.call(&token, "POST", path, &body);
    let create = |path: &str, body: Value, id: &str| post(path, body)[id].as_str().expect("an id").to_owned();
    let event = create("/events", json!({"title": "Hamlet"}), "eventId");
    let sale = json!({"method": "fifo", "admission": {"maxActive": 1, "claimSeconds": 600}});
    let rounds = json!([{"name": "General sale", "sale": sale}]);
    let tour = post("/tours", json!({"eventId": event, "maxSeatsPerBuyer": 2, "rounds": rounds}));
    let round = tour["currentRoundId"].as_str().expect("an id");
    let venue = |name: &str| {
        let areas = json!([{"name": "Floor", "capacity": 1, "category": "Floor"}]);
        create("/venues", json!({"name": name, "city": "Cork", "country": "IE", "areas": areas}), "venueId")
    };
    let add_date = |venue: &str, day: u32| {
        let prices = json!({"Floor": {"amount": 1_000, "currency": "EUR"}});
        let starts_at = format!("2099-01-0{day}T19:00:00Z");
        let date = json!({"eventId": event, "venueId": venue, "startsAt": starts_at, "prices": prices});
        create(&format!("/tours/{}/showtimes", tour["tourId"].as_str().expect("an id")), date, "showtimeId")
    };
    let arena = venue("Harbour Arena");
    let dates = [1, 2, 3].map(|day| add_date(&arena, day));
    let control = |action: &str, body| post(&format!("/showtimes/{round}/queue/{action}"), body);
    control("open", json!({}));

    let [first, phone] = [(); 2].map(|()| driver.window(PHONE.0, PHONE.1));
    join(&first, &cluster, round);
    first.wait_for("[data-stand=called], [data-stand=dates]");
    // A pause keeps the second buyer waiting, even if the first is taken for absent.
    control("pause", json!({}));
    join(&phone, &cluster, round);
    phone.wait_for("[data-stand=paused]");
    assert_eq!(phone.wait_for("[data-round] [data-cell=when]"), "Paused.");
    assert!(phone.wait_for("[data-chance=tooEarly]:not([hidden])").contains("3 tickets are available"));
    let venues_shown = || phone.run("return document.querySelectorAll('[data-cell=venue]:not([hidden])').length");
    assert_eq!(venues_shown(), 0);

    add_date(&venue("Opera House"), 4);
    eventually("every date names its venue", || (venues_shown() == 4).then_some(()));
    phone.wait_for("[data-chance=likely]:not([hidden])");

    phone.click(&format!("[data-date={}] input", dates[0]));
    post(&format!("/showtimes/{}/cancel", dates[0]), json!({"reason": "Storm"}));
    assert!(phone.wait_for("[data-gone=ended]:not([hidden])").contains("cancelled"));
    axe::check(&phone, "a tour's waiting page");
    phone.click(&format!("[data-date={}] input", dates[1]));
    eventually("a new choice dismisses the notice", || {
        (phone.run("return document.querySelector('[data-gone=ended]').hidden") == true).then_some(())
    });

    control("message", json!({"text": "A fifth date follows"}));
    phone.wait_for("[data-live=message] p");
    let is_in_view = "scrollTo({top: 0, behavior: 'instant'});
        return document.querySelector('[data-live=message]').getBoundingClientRect().bottom < innerHeight";
    assert_eq!(phone.run(is_in_view), true);
    assert_eq!(phone.run("return performance.getEntriesByName(location.href, 'resource').length"), 0);
}
