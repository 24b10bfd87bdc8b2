//! Practising on the simulated tout of `vestibule rush`.

use crate::support::{Cluster, clean_report, eventually, refusal};
use serde_json::{Value, json};

/// Creates a tour with review, an open queue and one date of twelve seats. Returns the tour's path and the date.
fn reviewed_tour(cluster: &Cluster, token: &str) -> (String, String) {
    let post = |path: &str, body: Value| cluster.call(token, "POST", path, &body);
    let origin = json!({"x": 0, "y": 0});
    let seat = |number: u32| {
        let position = json!({"x": 30 * number, "y": 0});
        json!({"seat_guid": format!("A-{number}"), "seat_number": number.to_string(), "position": position, "category": "Stalls"})
    };
    let row = json!({"row_number": "A", "position": origin, "seats": Vec::from_iter((1..=12).map(seat))});
    let plan = json!({
        "name": "Club", "size": {"width": 400, "height": 100}, "categories": [{"name": "Stalls", "color": "#ff0000"}],
        "zones": [{"name": "Stalls", "zone_id": "Stalls", "position": origin, "rows": [row], "areas": []}],
    });
    let venue = post("/venues", json!({"name": "Club", "city": "London", "country": "GB", "plan": plan}));
    let event = post("/events", json!({"title": "Reunion"}));
    let rounds = json!([{"sale": {"method": "fifo", "admission": {"ratePerMinute": 60_000}}}]);
    let tour =
        post("/tours", json!({"eventId": event["eventId"], "maxSeatsPerBuyer": 4, "review": true, "rounds": rounds}));
    let path = format!("/tours/{}", tour["tourId"].as_str().expect("an id"));
    let date = json!({
        "eventId": event["eventId"], "venueId": venue["venueId"], "startsAt": "2099-01-01T19:00:00Z",
        "prices": {"Stalls": {"amount": 5_000, "currency": "EUR"}},
    });
    let date = post(&format!("{path}/showtimes"), date);
    post(&format!("/showtimes/{}/queue/open", tour["currentRoundId"].as_str().expect("an id")), Value::Null);
    (path, date["showtimeId"].as_str().expect("an id").to_owned())
}

#[test]
fn staff_find_and_exclude_the_tout_of_a_rush() {
    let args = &["--sandbox-payments", "--trusted-proxies", "127.0.0.1", "--address-limit", "0"];
    let cluster = Cluster::start_with_gateway_args(1, 1, args);
    let token = cluster.token();
    let (tour, date) = reviewed_tour(&cluster, &token);

    // The tout has more buyers than there are seats, so some of them wait until staff have acted.
    let options = ["--tout", "20", "--seed", "5", "--abandon", "0%", "--gone", "0%", "--wait-expiry", "100"];
    let rush = cluster.start_rush(&date, "3", &options);
    let groups = eventually("the tout has joined and bought", || {
        let groups = cluster.call(&token, "GET", &format!("{tour}/groups"), &Value::Null)["items"].take();
        (groups[0]["places"] == 20 && groups[0]["orders"].as_u64() > Some(0)).then_some(groups)
    });
    assert_eq!(groups.as_array().map(Vec::len), Some(1), "no fans share a network: {groups}");
    assert_eq!(groups[0]["cards"], 1);
    let target = json!({"group": {"network": groups[0]["value"]}});
    let preview = cluster.call(&token, "POST", &format!("{tour}/exclusions/preview"), &target);
    let exclusion = json!({
        "target": target, "cutoff": preview["cutoff"], "reason": "Resale", "contact": "fans@example.org",
        "refundDelaySeconds": 0,
    });
    cluster.call(&token, "POST", &format!("{tour}/exclusions"), &exclusion);

    let report = clean_report(rush.finish());
    assert_eq!(report["buyers"], 23, "{report}");
    let tout = ["places", "ticketsKept", "fansHit"].map(|name| report["tout"][name].as_u64());
    assert_eq!(tout, [20, 0, 0].map(Some), "{report}");
    assert!(report["tout"]["stopped"].as_u64() > Some(0), "{report}");
    assert_eq!(report["outcomes"]["excluded"], report["tout"]["stopped"]);
}

#[test]
fn tout_needs_a_tour_with_review() {
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &[]);
    let error = refusal(&["rush", "--url", &cluster.urls()[0], "--showtime", &showtime, "--tout", "5"]);
    assert!(error.contains("a tour that has review switched on"), "{error}");
}
