//! Reading seats and the queue's status through a gateway's caches.

use crate::checkout::buyers::fifo;
use crate::support;
use crate::support::World;
use http::StatusCode;
use serde_json::{Value, json};
use std::time::Duration;
use vestibule_gateway::GatewayConfig;

/// Found by `vestibule-sim run --seed 3`: once the requested changes had been evicted, a stale cached body was
/// returned.
#[tokio::test(start_paused = true)]
async fn seat_reads_are_monotonic_across_gateways() {
    let seats_age_max = Duration::from_secs(60);
    let world = World::with(GatewayConfig { changes_max: 1, seats_age_max, ..support::config() });
    let other = world.another_gateway();
    let showtime = world.showtime(json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})).await;
    let path = format!("/showtimes/{showtime}/seats");
    world.get(&path).send().await.expect(StatusCode::OK);
    let ann = other.guest().await;
    let hold = async |key: &str, seats: Value| {
        let holds = format!("/showtimes/{showtime}/holds");
        other.post(&holds).token(&ann).key(key).json(json!({"seats": seats})).send().await.expect(StatusCode::CREATED);
        other.get(&path).send().await.expect(StatusCode::OK)["sequence"].as_u64().unwrap()
    };
    let since = hold("1", json!(["Stalls-A-1"])).await;
    hold("2", json!(["Stalls-A-2", "Stalls-A-3"])).await;
    world.advance(Duration::from_secs(1)).await;
    let seen = world.get(&format!("{path}?since={since}")).send().await.expect(StatusCode::OK);
    assert_eq!(seen["since"], Value::Null, "what changed since is not remembered");
    assert!(seen["sequence"].as_u64().unwrap() >= since, "{seen}");
}

#[tokio::test(start_paused = true)]
async fn seats_are_served_from_memory() {
    let world = World::new();
    let showtime = world.showtime(json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})).await;
    let path = format!("/showtimes/{showtime}/seats");
    let all = world.get(&path).send().await;
    assert_eq!(all.header("cache-control"), "public, no-cache, max-age=0");
    let all = all.expect(StatusCode::OK);
    assert_eq!(all["states"].as_object().unwrap().len(), 10);
    assert_eq!(all["since"], Value::Null);
    let since = all["sequence"].as_u64().unwrap();

    let ann = world.guest().await;
    let holds = format!("/showtimes/{showtime}/holds");
    let hold = async |key: &str, body: Value| {
        let answer = world.post(&holds).token(&ann).key(key).json(body).send().await;
        answer.expect(StatusCode::CREATED)["holdId"].as_str().unwrap().to_owned()
    };
    let first = hold("1", json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})).await;
    hold("2", json!({"area": "Standing", "quantity": 3})).await;
    world.advance(Duration::from_secs(1)).await;
    let asked = world.cluster.queries.load(std::sync::atomic::Ordering::SeqCst);
    let changed = world.get(&format!("{path}?since={since}")).send().await.expect(StatusCode::OK);
    assert_eq!(changed["since"], since);
    assert_eq!(changed["states"], json!({"Stalls-A-1": "held", "Stalls-A-2": "held"}));
    assert_eq!(changed["counts"], json!({"available": 8, "held": 2, "sold": 0, "blocked": 0}));
    assert_eq!(changed["areas"]["Standing"], json!({"capacity": 5, "available": 2, "held": 3, "sold": 0}));
    let now = changed["sequence"].as_u64().unwrap();
    for _ in 0..100 {
        let nothing = world.get(&format!("{path}?since={now}")).send().await.expect(StatusCode::OK);
        assert_eq!((&nothing["states"], &nothing["sequence"]), (&json!({}), &json!(now)));
        world.get(&path).send().await.expect(StatusCode::OK);
    }
    // A sequence later than the group's last event belongs to another history, so all seats are returned. Only the
    // group can tell, which takes one query.
    let ahead = world.get(&format!("{path}?since={}", now + 5)).send().await.expect(StatusCode::OK);
    assert_eq!((ahead["states"].as_object().unwrap().len(), &ahead["since"]), (10, &Value::Null));
    // Too long ago, so all seats are returned.
    let old = world.get(&format!("{path}?since=0")).send().await.expect(StatusCode::OK);
    assert_eq!((old["states"].as_object().unwrap().len(), &old["since"]), (10, &Value::Null));
    assert_eq!(
        world.cluster.queries.load(std::sync::atomic::Ordering::SeqCst),
        asked + 1,
        "reads must not query the cluster"
    );
    world.get(&format!("{path}?since=yesterday")).send().await.expect_problem(400, "malformed_request");

    // The feed is interrupted for too long, so the changes in between are unknown and all seats are returned.
    world.cluster.down.store(true, std::sync::atomic::Ordering::SeqCst);
    world.advance(Duration::from_secs(1)).await;
    assert_eq!(world.get(&path).send().await.expect(StatusCode::OK)["counts"]["held"], 2);
    world.cluster.too_old.store(true, std::sync::atomic::Ordering::SeqCst);
    world.cluster.down.store(false, std::sync::atomic::Ordering::SeqCst);
    world.call("DELETE", &format!("/holds/{first}")).token(&ann).send().await.expect(StatusCode::NO_CONTENT);
    world.advance(Duration::from_secs(5)).await;
    let after = world.get(&format!("{path}?since={now}")).send().await.expect(StatusCode::OK);
    assert_eq!((after["states"].as_object().unwrap().len(), &after["since"]), (10, &Value::Null));
    assert_eq!(after["counts"]["available"], 10);

    world.get("/showtimes/showtime_0000000000000/seats").send().await.expect_problem(404, "no_such_showtime");
    world.get("/showtimes/nonsense/seats").send().await.expect_problem(404, "no_such_showtime");
}

#[tokio::test(start_paused = true)]
async fn public_status_requests_share_one_query() {
    let world = World::new();
    let showtime = world.showtime(fifo()).await;
    let path = format!("/showtimes/{showtime}/queue");
    let first = world.get(&path).send().await;
    assert_eq!(first.header("cache-control"), "public, max-age=1");
    let ann = world.guest().await;
    let bob = world.guest().await;
    for token in [&ann, &bob] {
        let entries = format!("/showtimes/{showtime}/queue/entries");
        world.post(&entries).token(token).send().await.expect(StatusCode::CREATED);
    }
    let asked = world.cluster.queries.load(std::sync::atomic::Ordering::SeqCst);
    for _ in 0..1_000 {
        let same = world.get(&path).token(&ann).send().await;
        assert_eq!(same.body, first.body);
    }
    assert_eq!(world.cluster.queries.load(std::sync::atomic::Ordering::SeqCst), asked);
    world.advance(Duration::from_secs(2)).await;
    let later = world.get(&path).send().await;
    assert_eq!(later.json()["joined"], 2);
    let elsewhere = world.another_gateway().get(&path).send().await;
    assert_eq!(elsewhere.body, later.body);
}

/// Found by seed 138 of the simulator: an existing showtime was answered with 404.
#[tokio::test(start_paused = true)]
async fn lagging_replica_causes_no_404() {
    let world = World::new();
    let showtime = world.showtime(json!({"method": "draw", "prequeueAt": "2026-11-20T09:00:00Z"})).await;
    let path = format!("/showtimes/{showtime}");
    world.cluster.behind.store(true, std::sync::atomic::Ordering::SeqCst);
    for part in ["queue", "queue/draw", "seats"] {
        world.get(&format!("{path}/{part}")).send().await.expect(StatusCode::OK);
    }
    // Repeat on a gateway with a cold cache.
    let elsewhere = world.another_gateway();
    let about = elsewhere.get(&path).send().await.expect(StatusCode::OK);
    let event = format!("/events/{}", about["eventId"].as_str().expect("the showtime has an event id"));
    let event = elsewhere.get(&event).send().await.expect(StatusCode::OK);
    assert_eq!(event["showtimes"][0]["showtimeId"], showtime);
}

#[tokio::test(start_paused = true)]
async fn seat_reads_include_acknowledged_writes() {
    let world = World::new();
    let showtime = world.showtime(json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})).await;
    let path = format!("/showtimes/{showtime}/seats");
    let counts = async || world.get(&path).send().await.expect(StatusCode::OK)["counts"].clone();
    assert_eq!(counts().await["available"], 10);
    let ann = world.guest().await;
    let holds = format!("/showtimes/{showtime}/holds");
    let body = json!({"seats": ["Stalls-A-1"]});

    // The feed lags behind the reply.
    world.cluster.stall_watches(1);
    let hold = world.post(&holds).token(&ann).key("1").json(body).send().await.expect(StatusCode::CREATED);
    let speak = async {
        tokio::time::sleep(Duration::from_millis(50)).await;
        world.cluster.stall_watches(0);
    };
    let (seen, ()) = tokio::join!(counts(), speak);
    assert_eq!((&seen["available"], &seen["held"]), (&json!(9), &json!(1)));
    let path = format!("/holds/{}", hold["holdId"].as_str().unwrap());
    for (key, body, held) in [
        ("more", json!({"add": {"seats": ["Stalls-A-2", "Stalls-A-3"]}}), 3),
        ("fewer", json!({"remove": {"seats": ["Stalls-A-2", "Stalls-A-3"]}}), 1),
    ] {
        world.cluster.stall_watches(1);
        world.call("PATCH", &path).token(&ann).key(key).json(body).send().await.expect(StatusCode::OK);
        let speak = async {
            tokio::time::sleep(Duration::from_millis(50)).await;
            world.cluster.stall_watches(0);
        };
        assert_eq!(tokio::join!(counts(), speak).0["held"], held);
    }
    let order = json!({"holdId": hold["holdId"], "email": "ann@example.org"});
    let order = world.post("/orders").token(&ann).key("2").json(order).send().await.expect(StatusCode::CREATED);
    world.cluster.stall_watches(1);
    let pay = json!({"method": {"type": "card", "token": "tok_ok"}});
    let payments = format!("/orders/{}/payments", order["orderId"].as_str().unwrap());
    world.post(&payments).token(&ann).key("3").json(pay).send().await.expect(StatusCode::OK);
    let speak = async {
        tokio::time::sleep(Duration::from_millis(50)).await;
        world.cluster.stall_watches(0);
    };
    let (seen, ()) = tokio::join!(counts(), speak);
    assert_eq!((&seen["available"], &seen["sold"]), (&json!(9), &json!(1)));

    // The feed delivers nothing more: the request does not wait long, and the gateway switches to another replica.
    world.cluster.stall_watches(1);
    let body = json!({"seats": ["Stalls-A-2"]});
    world.post(&holds).token(&ann).key("4").json(body).send().await.expect(StatusCode::CREATED);
    let before = tokio::time::Instant::now();
    assert_eq!(counts().await["held"], 0);
    assert!(before.elapsed() < Duration::from_millis(300));
    assert_eq!(world.cluster.watches.load(std::sync::atomic::Ordering::SeqCst), 1);
    while counts().await["held"] != 1 {
        tokio::time::sleep(Duration::from_millis(100)).await;
        assert!(before.elapsed() < Duration::from_secs(5), "the gateway did not notice the missing events");
    }
    assert_eq!(world.cluster.watches.load(std::sync::atomic::Ordering::SeqCst), 2);
}

/// Random holds, orders, payments, late payments and expiries: the cached seats always equal those of the group.
#[tokio::test(start_paused = true)]
async fn seat_cache_matches_cluster_state() {
    let mut forgotten = 0;
    let mut changed = 0;
    for seed in 1..=8 {
        let run = run_cache_scenario(seed).await;
        forgotten += run.0;
        changed += run.1;
    }
    assert!(forgotten > 10 && changed > 100, "{changed} changes were seen, {forgotten} requests came too late");
}

/// Returns how many requests for changes came too late, and how many changes were seen in time.
async fn run_cache_scenario(seed: u64) -> (u32, usize) {
    let world = World::with(GatewayConfig { changes_max: 4, ..support::config() });
    let sale = json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z", "maxSeatsPerBuyer": 100});
    let showtime = world.showtime(sale).await;
    let path = format!("/showtimes/{showtime}/seats");
    let mut known = world.get(&path).send().await.expect(StatusCode::OK);
    let ann = world.guest().await;
    let mut random = seed;
    let mut draw = |below: u64| {
        random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (random >> 33) % below
    };
    let mut holds = Vec::<String>::new();
    let mut orders = Vec::<String>::new();
    let organizer = world.organizer().await;
    let mut forgotten = 0;
    let mut changed = 0;
    for step in 0..200 {
        let key = format!("{step}");
        let post = |path: String, body: Value| world.post(&path).token(&ann).key(&key).json(body).send();
        match draw(10) {
            9 if !holds.is_empty() => {
                let hold = &holds[draw(holds.len() as u64) as usize];
                let add = json!({"best": {"quantity": 1 + draw(2)}});
                let remove = json!({"seats": [format!("Stalls-A-{}", 1 + draw(3))]});
                let body = [json!({"add": add}), json!({"add": add, "remove": remove}), json!({"remove": remove})];
                let body = body[draw(3) as usize].clone();
                world.call("PATCH", &format!("/holds/{hold}")).token(&ann).key(&key).json(body).send().await;
            }
            0 | 1 => {
                let body = match draw(3) {
                    0 => json!({"area": "Standing", "quantity": 1 + draw(2)}),
                    1 => json!({"best": {"quantity": 1 + draw(3)}}),
                    _ => json!({"seats": [format!("Stalls-A-{}", 1 + draw(3)), format!("Circle-A-{}", 1 + draw(4))]}),
                };
                let answer = post(format!("/showtimes/{showtime}/holds"), body).await;
                if answer.status == StatusCode::CREATED {
                    holds.push(answer.json()["holdId"].as_str().unwrap().to_owned());
                }
            }
            2 | 3 if !holds.is_empty() => {
                let hold = holds.swap_remove(draw(holds.len() as u64) as usize);
                let answer = post("/orders".to_owned(), json!({"holdId": hold, "email": "ann@example.org"})).await;
                if answer.status == StatusCode::CREATED {
                    orders.push(answer.json()["orderId"].as_str().unwrap().to_owned());
                }
            }
            4 if !holds.is_empty() => {
                let hold = holds.swap_remove(draw(holds.len() as u64) as usize);
                world.call("DELETE", &format!("/holds/{hold}")).token(&ann).send().await;
            }
            5 if !orders.is_empty() => {
                let order = &orders[draw(orders.len() as u64) as usize];
                let body = json!({"method": {"type": "card", "token": "tok_ok"}});
                post(format!("/orders/{order}/payments"), body).await;
            }
            6 if !orders.is_empty() => {
                // Whatever happened to the order, it is paid late, or its buyer cancels it.
                let order = orders[draw(orders.len() as u64) as usize].clone();
                if draw(2) == 0 {
                    post(format!("/orders/{order}/cancel"), json!({})).await;
                } else {
                    world.pay_late(&order, step).await;
                }
            }
            7 if !orders.is_empty() => {
                let order = &orders[draw(orders.len() as u64) as usize];
                let path = format!("/orders/{order}/refunds");
                world.post(&path).token(&organizer).key(&path).json(json!({"reason": "rain"})).send().await;
            }
            8 => world.advance(Duration::from_secs(draw(200))).await,
            _ => {}
        }
        if draw(4) > 0 {
            continue;
        }
        world.advance(Duration::from_millis(200)).await;
        let now = world.get(&format!("{path}?since={}", known["sequence"])).send().await.expect(StatusCode::OK);
        if now["since"].is_null() {
            forgotten += 1;
            known["states"] = now["states"].clone();
        } else {
            changed += now["states"].as_object().unwrap().len();
        }
        for (seat, state) in now["states"].as_object().unwrap() {
            known["states"][seat] = state.clone();
        }
        known["sequence"] = now["sequence"].clone();
        let truth = world.actual_seats(&showtime);
        let all = world.get(&path).send().await.expect(StatusCode::OK);
        for shown in [&known, &all] {
            assert_eq!(shown["states"], truth["states"], "seed {seed}, step {step}");
        }
        for shown in [&now, &all] {
            assert_eq!(shown["areas"], truth["areas"], "seed {seed}, step {step}");
            assert_eq!(shown["counts"], truth["counts"], "seed {seed}, step {step}");
        }
    }
    world.cluster.audit();
    (forgotten, changed)
}
