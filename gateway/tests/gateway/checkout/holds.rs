//! Holding seats through the buyer API.

use super::buyers::fifo;
use crate::support;
use crate::support::World;
use expect_test::expect;
use http::StatusCode;
use serde_json::{Value, json};
use std::time::Duration;

#[tokio::test(start_paused = true)]
async fn holds_are_all_or_nothing_and_expire() {
    let world = World::new();
    let showtime = world.showtime(fifo()).await;
    let holds = format!("/showtimes/{showtime}/holds");
    let (ann, _, ann_in) = world.admitted(&showtime).await;
    let (bob, _, bob_in) = world.admitted(&showtime).await;
    let hold =
        async |token: &str, key: &str, body: Value| world.post(&holds).token(token).key(key).json(body).send().await;

    let taken = hold(&ann_in, "1", json!({"seats": ["Stalls-A-1", "Circle-A-4"]})).await.expect(StatusCode::CREATED);
    let answer = hold(&bob_in, "1", json!({"seats": ["Stalls-A-1", "Stalls-A-2", "Circle-A-4"]})).await;
    let problem = answer.expect_problem(409, "seats_unavailable");
    assert_eq!(problem["seats"], json!(["Stalls-A-1", "Circle-A-4"]));
    // Refusals are also replayed for the same idempotency key.
    let answer = hold(&bob_in, "1", json!({"seats": ["Stalls-A-1", "Stalls-A-2", "Circle-A-4"]})).await;
    assert_eq!(answer.header("idempotency-replayed"), "true");
    answer.expect_problem(409, "seats_unavailable");
    hold(&bob_in, "1", json!({"seats": ["Stalls-A-3"]})).await.expect_problem(422, "idempotency_key_reused");

    let problem = hold(&bob_in, "2", json!({"seats": ["Stalls-Z-9", "Stalls-A-2"]})).await;
    assert_eq!(problem.expect_problem(422, "no_such_seat")["seats"], json!(["Stalls-Z-9"]));
    hold(&bob_in, "3", json!({"seats": []})).await.expect_problem(422, "out_of_bounds");
    hold(&bob_in, "4", json!({})).await.expect_problem(400, "malformed_request");
    hold(&bob_in, "5", json!({"seats": ["Stalls-A-2"], "quantity": 1})).await.expect_problem(400, "malformed_request");
    hold(&bob_in, "6", json!({"area": "Nowhere", "quantity": 1})).await.expect_problem(422, "no_such_area");
    let all: Vec<String> = (1..=3).flat_map(|n| [format!("Stalls-A-{n}"), format!("Stalls-B-{n}")]).collect();
    let more = [all, vec!["Circle-A-1".to_owned()]].concat();
    assert_eq!(hold(&bob_in, "7", json!({"seats": more})).await.expect_problem(422, "too_many_seats")["max"], 6);
    let standing = hold(&bob_in, "8", json!({"area": "Standing", "quantity": 2})).await.expect(StatusCode::CREATED);
    assert_eq!(
        standing["areas"][0],
        json!({"area": "Standing", "quantity": 2, "category": "Circle", "price": support::eur(2_500)})
    );

    // Somebody else's hold looks as if it did not exist.
    let id = taken["holdId"].as_str().unwrap();
    let path = format!("/holds/{id}");
    world.get(&path).token(&bob).send().await.expect_problem(404, "no_such_hold");
    world.call("DELETE", &path).token(&bob).send().await.expect_problem(404, "no_such_hold");
    world.post(&format!("{path}/extend")).token(&bob).send().await.expect_problem(404, "no_such_hold");
    let body = json!({"holdId": id, "email": "bob@example.org"});
    world.post("/orders").token(&bob).key("o").json(body).send().await.expect_problem(404, "no_such_hold");

    world.advance(Duration::from_secs(301)).await;
    world.get(&path).token(&ann).send().await.expect_problem(410, "hold_gone");
    let body = json!({"holdId": id, "email": "ann@example.org"});
    world.post("/orders").token(&ann).key("o").json(body).send().await.expect_problem(410, "hold_gone");
    let seats = world.get(&format!("/showtimes/{showtime}/seats")).send().await.expect(StatusCode::OK);
    assert_eq!(seats["counts"], json!({"available": 10, "held": 0, "sold": 0, "blocked": 0}));
    assert_eq!(seats["areas"], json!({"Standing": {"capacity": 5, "available": 5, "held": 0, "sold": 0}}));

    let given = hold(&ann_in, "9", json!({"seats": ["Stalls-A-1"]})).await.expect(StatusCode::CREATED);
    let path = format!("/holds/{}", given["holdId"].as_str().unwrap());
    world.call("DELETE", &path).token(&ann_in).send().await.expect(StatusCode::NO_CONTENT);
    world.get(&path).token(&ann).send().await.expect_problem(410, "hold_gone");
}

#[tokio::test(start_paused = true)]
async fn changing_hold_keeps_other_seats() {
    let world = World::new();
    let showtime = world.showtime(fifo()).await;
    let holds = format!("/showtimes/{showtime}/holds");
    let (ann, _, ann_in) = world.admitted(&showtime).await;
    let (bob, _, bob_in) = world.admitted(&showtime).await;
    let body = json!({"seats": ["Stalls-A-1", "Stalls-A-2"]});
    let hold = world.post(&holds).token(&ann_in).key("1").json(body).send().await.expect(StatusCode::CREATED);
    let body = json!({"seats": ["Stalls-B-1"]});
    world.post(&holds).token(&bob_in).key("1").json(body).send().await.expect(StatusCode::CREATED);
    let path = format!("/holds/{}", hold["holdId"].as_str().unwrap());
    let change = async |token: &str, key: &str, body: Value| {
        world.call("PATCH", &path).token(token).key(key).json(body).send().await
    };
    let ids = |hold: &Value| -> Vec<Value> {
        hold["seats"].as_array().unwrap().iter().map(|seat| seat["id"].clone()).collect()
    };

    let swap = json!({"add": {"seats": ["Stalls-A-3"]}, "remove": {"seats": ["Stalls-A-1"]}});
    let changed = change(&ann, "2", swap.clone()).await.expect(StatusCode::OK);
    assert_eq!(ids(&changed), ["Stalls-A-2", "Stalls-A-3"]);
    assert_eq!((&changed["holdId"], &changed["expiresAt"]), (&hold["holdId"], &hold["expiresAt"]));
    let again = change(&ann, "2", swap).await;
    assert_eq!(again.header("idempotency-replayed"), "true");
    assert_eq!(again.expect(StatusCode::OK), changed);
    let more = json!({"add": {"area": "Standing", "quantity": 2}, "remove": null});
    let changed = change(&ann_in, "3", more).await.expect(StatusCode::OK);
    assert_eq!((&changed["areas"][0]["quantity"], &changed["total"]), (&json!(2), &support::eur(15_000)));
    let best = json!({"add": {"best": {"quantity": 1, "category": "Circle"}}});
    assert_eq!(ids(&change(&ann, "4", best).await.expect(StatusCode::OK)).len(), 3);

    // All or nothing.
    let before = world.get(&path).token(&ann).send().await.expect(StatusCode::OK);
    let greedy = json!({"add": {"seats": ["Stalls-B-1"]}, "remove": {"seats": ["Stalls-A-2"]}});
    let problem = change(&ann, "5", greedy).await.expect_problem(409, "seats_unavailable");
    assert_eq!(problem["seats"], json!(["Stalls-B-1"]));
    let refused = [
        (json!({"remove": {"seats": ["Stalls-A-1"]}}), 422, "not_held"),
        (json!({"remove": {"seats": ["Stalls-Z-1"]}}), 422, "no_such_seat"),
        (json!({"remove": {"area": "Standing", "quantity": 3}}), 422, "out_of_bounds"),
        (json!({"remove": {"best": {"quantity": 1}}}), 422, "out_of_bounds"),
        (json!({"add": {"area": "Standing", "quantity": 2}}), 422, "too_many_seats"),
        (json!({"add": {"seats": ["Stalls-B-2"], "channel": "press"}}), 400, "malformed_request"),
        (json!({"add": {}}), 400, "malformed_request"),
        (json!({"seats": ["Stalls-B-2"]}), 400, "unknown_field"),
        (json!({}), 422, "out_of_bounds"),
    ];
    for (number, (body, status, code)) in refused.into_iter().enumerate() {
        change(&ann, &format!("r{number}"), body).await.expect_problem(status, code);
    }
    let one = json!({"add": {"seats": ["Stalls-B-2"]}});
    change(&bob, "6", one.clone()).await.expect_problem(404, "no_such_hold");
    let unkeyed = world.call("PATCH", &path).token(&ann).json(one.clone()).send().await;
    unkeyed.expect_problem(400, "idempotency_key_required");
    assert_eq!(world.get(&path).token(&ann).send().await.expect(StatusCode::OK), before);

    world.call("DELETE", &path).token(&ann).send().await.expect(StatusCode::NO_CONTENT);
    change(&ann, "7", one).await.expect_problem(410, "hold_gone");
    world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn best_available_seats_match_filters() {
    let world = World::new();
    let mut venue = support::venue();
    let seats = &mut venue["plan"]["zones"][0]["rows"][1]["seats"];
    seats[1]["x-vestibule"] = json!({"companion": true});
    seats[2]["x-vestibule"] = json!({"wheelchair": true});
    let passthrough = json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z", "maxSeatsPerHold": 4, "maxSeatsPerBuyer": 20});
    let showtime = world.showtime_in(venue, passthrough).await;
    let ann = world.guest().await;
    let mut turn = 0;
    let mut hold = async |best: Value| {
        turn += 1;
        let call = world.post(&format!("/showtimes/{showtime}/holds")).token(&ann).key(&turn.to_string());
        let answer = call.json(json!({"best": best})).send().await;
        if answer.status != StatusCode::CREATED {
            return format!("{best} => {} {}", answer.status.as_u16(), answer.code());
        }
        let held = answer.json();
        let ids: Vec<&str> =
            held["seats"].as_array().unwrap().iter().map(|seat| seat["id"].as_str().unwrap()).collect();
        format!("{best} => {}", ids.join(" "))
    };
    let lines = [
        hold(json!({"quantity": 2, "section": "Circle", "together": true})).await,
        // Wheelchair spaces and companion seats are only given to those who ask for them.
        hold(json!({"quantity": 2, "section": "Stalls", "category": "Stalls"})).await,
        hold(json!({"quantity": 1, "companion": true})).await,
        hold(json!({"quantity": 2, "companion": true})).await,
        hold(json!({"quantity": 1, "accessible": true})).await,
        hold(json!({"quantity": 1, "section": "Gods"})).await,
    ];
    expect![[r#"
        {"quantity":2,"section":"Circle","together":true} => Circle-A-1 Circle-A-2
        {"category":"Stalls","quantity":2,"section":"Stalls"} => Stalls-A-2 Stalls-A-3
        {"companion":true,"quantity":1} => 422 out_of_bounds
        {"companion":true,"quantity":2} => Stalls-B-2 Stalls-B-3
        {"accessible":true,"quantity":1} => 409 no_seats_fit
        {"quantity":1,"section":"Gods"} => 422 out_of_bounds"#]]
    .assert_eq(&lines.join("\n"));
}
