//! Verifiable draws: the entrants are published before the order can be known, and the gateway fetches the randomness
//! from drand.

use crate::support::browser::{Browser, ORIGIN};
use crate::support::{World, config};
use axum::Router;
use axum::extract::{Path, State};
use axum::routing::get;
use expect_test::expect_file;
use http::StatusCode;
use serde_json::{Value, json};
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::net::TcpListener;
use tokio::sync::oneshot;
use vestibule_gateway::serve;

const QUICKNET: &str = "52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971";
/// A round as it was published, three seconds after eleven o'clock.
const ROUND: u64 = 657_413;
const PUBLISHED: &str = r#"{"round":657413,"randomness":"fc1873a13f3545aeade8401532ef5519920652eee6b0d2b19ca12643b87b3587","signature":"b713718a38ae728dfd477991af2822e08d2f305e47718cef9f7848ce4050e7be41076862b98fad56e91a6b85b89cd97b"}"#;
const SIGNATURE: &str =
    "b713718a38ae728dfd477991af2822e08d2f305e47718cef9f7848ce4050e7be41076862b98fad56e91a6b85b89cd97b";
/// 2023-09-15T11:00:00Z, in milliseconds.
const ELEVEN: u64 = 1_694_775_600_000;

/// The draw, and the receipt of a ticket.
async fn files(world: &World, queue_path: &str, buyer: &(String, String)) -> (Value, Value) {
    let draw = world.get(&format!("{queue_path}/draw")).send().await.expect(StatusCode::OK);
    let receipt = world.get(&format!("{queue_path}/entries/{}/receipt", buyer.1)).token(&buyer.0).send().await;
    (draw, if receipt.status == StatusCode::NOT_FOUND { Value::Null } else { receipt.expect(StatusCode::OK) })
}

async fn join(world: &World, queue_path: &str) -> (String, String) {
    let token = world.guest().await;
    let ticket = world.post(&format!("{queue_path}/entries")).token(&token).send().await.expect(StatusCode::CREATED);
    (token, ticket["ticketId"].as_str().unwrap().to_owned())
}

#[tokio::test(start_paused = true)]
async fn entrants_are_published_before_randomness() {
    let world = World::new();
    let showtime = world
        .showtime(json!({
            "method": "draw", "prequeueAt": "2026-11-20T09:00:00Z", "opensAt": "2026-11-20T09:01:00Z",
            "beacon": {"source": "https://beacon.example/rounds", "round": 71},
        }))
        .await;
    let queue_path = format!("/showtimes/{showtime}/queue");
    let ann = join(&world, &queue_path).await;
    let bob = join(&world, &queue_path).await;
    let (before, none) = files(&world, &queue_path, &ann).await;
    let plan = json!({"source": "https://beacon.example/rounds", "round": 71});
    assert_eq!((&before["beaconPlan"], &before["opensAt"]), (&plan, &json!("2026-11-20T09:01:00Z")));
    assert_eq!((before.get("entrants"), before.get("merkleRoot"), none), (None, None, Value::Null));

    world.advance(Duration::from_secs(61)).await;
    let eve = join(&world, &queue_path).await;
    let (fixed, receipt) = files(&world, &queue_path, &ann).await;
    assert_eq!((&fixed["entrants"], &fixed["commitment"]), (&json!(2), &before["commitment"]));
    assert_eq!((fixed.get("secret"), fixed.get("beacon"), fixed.get("seed")), (None, None, None));
    assert_eq!((&receipt["merkleRoot"], &receipt["place"]), (&fixed["merkleRoot"], &Value::Null));
    assert_eq!(files(&world, &queue_path, &eve).await, (fixed.clone(), Value::Null), "a late joiner is not drawn");

    let organiser = world.organizer().await;
    let body = json!({"round": 71, "randomness": "00ffa5"});
    world.post(&format!("{queue_path}/beacon")).token(&organiser).json(body).send().await.expect(StatusCode::OK);
    let (drawn, after) = files(&world, &queue_path, &ann).await;
    for (name, value) in fixed.as_object().unwrap() {
        assert_eq!(&drawn[name], value, "{name} has changed");
    }
    assert!(drawn["secret"].is_string() && drawn["seed"].is_string() && drawn["beacon"] == "00ffa5");
    for (name, value) in receipt.as_object().unwrap().iter().filter(|(name, _)| *name != "place") {
        assert_eq!(&after[name], value, "{name} has changed");
    }
    let (_, other) = files(&world, &queue_path, &bob).await;
    assert_eq!(after["place"].as_u64().unwrap() + other["place"].as_u64().unwrap(), 3);
    world.cluster.audit();
}

/// A browser that has just joined a queue before its opening.
async fn joined<'a>(world: &'a World, showtime: &str) -> Browser<'a> {
    let path = format!("/showtimes/{showtime}");
    let mut browser = Browser::new(world);
    browser.open(&path).await.expect(200, "outside");
    browser.submit(&format!("{path}/join"), &[]).await.expect(200, "before");
    browser
}

#[tokio::test(start_paused = true)]
async fn late_joiner_sees_that_draw_is_closed() {
    let world = World::new().with_public_url(ORIGIN);
    let sale = json!({
        "method": "draw", "prequeueAt": "2026-11-20T09:00:00Z", "opensAt": "2026-11-20T09:01:00Z",
        "beacon": {"source": "https://beacon.example/rounds", "round": 71},
    });
    let showtime = world.showtime(sale.clone()).await;
    let nobody_there = world.showtime(sale).await;
    let is_late = |browser: &Browser<'_>| {
        let late = "you’ll be behind everyone who entered it";
        let drawn = "You’ll get a random queue position";
        assert_ne!(browser.page.contains(late), browser.page.contains(drawn), "{}", browser.page.html);
        browser.page.contains(late)
    };
    world.advance(Duration::from_secs(1)).await;
    let mut ann = joined(&world, &showtime).await;
    assert!(!is_late(&ann));
    world.advance(Duration::from_secs(61)).await;
    assert!(is_late(&joined(&world, &showtime).await));
    assert!(is_late(&joined(&world, &nobody_there).await));
    ann.open(&format!("/showtimes/{showtime}")).await.expect(200, "before");
    assert!(!is_late(&ann));
}

/// A sale that opens at eleven, three seconds before the round is published.
fn sale(beacon: Value) -> Value {
    json!({"method": "draw", "prequeueAt": "2023-09-15T10:00:00Z", "opensAt": "2023-09-15T11:00:00Z", "beacon": beacon})
}

/// Serves valid and invalid rounds, as the first part of the path says, and records all requests.
#[derive(Default)]
struct Relay {
    asked: Mutex<Vec<String>>,
}

async fn answer(
    State(relay): State<Arc<Relay>>,
    Path(path): Path<String>,
) -> (StatusCode, [(&'static str, String); 1], String) {
    let kind = path.split('/').next().unwrap().to_owned();
    relay.asked.lock().unwrap().push(path);
    let none = |status, body| (status, [("x-nothing", String::new())], body);
    let forged = || PUBLISHED.replace("b713718a38ae", "b713718a38af");
    match kind.as_str() {
        "moved" => {
            (StatusCode::FOUND, [("location", format!("/elsewhere/{QUICKNET}/public/{ROUND}"))], PUBLISHED.to_owned())
        }
        "missing" => none(StatusCode::NOT_FOUND, PUBLISHED.to_owned()),
        "long" => none(StatusCode::OK, format!("{PUBLISHED}{}", " ".repeat(1 << 20))),
        "other" => none(StatusCode::OK, PUBLISHED.replace("657413", "657414")),
        "forged" => none(StatusCode::OK, forged()),
        _ => none(StatusCode::OK, PUBLISHED.to_owned()),
    }
}

#[tokio::test]
async fn planned_round_is_fetched_and_verified() {
    let world = World::at(ELEVEN - 60_000, config());
    let showtime = world.showtime(sale(json!({"source": "drand:quicknet", "round": ROUND}))).await;
    let queue_path = format!("/showtimes/{showtime}/queue");
    let mut buyers = Vec::new();
    for _ in 0..5 {
        buyers.push(join(&world, &queue_path).await);
    }

    let relay = Arc::new(Relay::default());
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address: SocketAddr = listener.local_addr().unwrap();
    let rounds = Router::new().route("/{*path}", get(answer)).with_state(Arc::clone(&relay));
    tokio::spawn(async move { axum::serve(listener, rounds).await });
    let kinds = ["moved", "missing", "long", "other", "forged", "good", "never"];
    let gateway = world.gateway.clone().with_drand(&kinds.map(|kind| format!("http://{address}/{kind}/"))).unwrap();
    let (stop, stopped) = oneshot::channel::<()>();
    let served = tokio::spawn(serve(TcpListener::bind("127.0.0.1:0").await.unwrap(), gateway, async {
        let _ = stopped.await;
    }));

    world.jump(Duration::from_secs(63));
    let drawn = async {
        while world.get(&format!("{queue_path}/draw")).send().await.json().get("secret").is_none() {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(60), drawn).await.expect("the round is recorded");
    stop.send(()).unwrap();
    served.await.unwrap();
    let asked = relay.asked.lock().unwrap().clone();
    assert_eq!(asked, kinds[..6].iter().map(|kind| format!("{kind}/{QUICKNET}/public/{ROUND}")).collect::<Vec<_>>());

    // The files with which `vestibule draw verify` is tested.
    let (draw, receipt) = files(&world, &queue_path, &buyers[3]).await;
    assert_eq!((&draw["beacon"], &draw["entrants"]), (&json!(SIGNATURE), &json!(5)));
    let pretty = |value: &Value| format!("{}\n", serde_json::to_string_pretty(value).unwrap());
    expect_file!["../../../../src/tools/draw/tests/draw.json"].assert_eq(&pretty(&draw));
    expect_file!["../../../../src/tools/draw/tests/receipt.json"].assert_eq(&pretty(&receipt));
    world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn submitted_round_is_verified() {
    let world = World::at(ELEVEN - 60_000, config());
    let showtime = world.showtime(sale(json!({"source": format!("drand:{QUICKNET}"), "round": ROUND}))).await;
    let queue_path = format!("/showtimes/{showtime}/queue");
    join(&world, &queue_path).await;
    world.advance(Duration::from_secs(63)).await;
    let organiser = world.organizer().await;
    let give = async |randomness: &str| {
        let body = json!({"round": ROUND, "randomness": randomness});
        world.post(&format!("{queue_path}/beacon")).token(&organiser).json(body).send().await
    };
    let randomness = "fc1873a13f3545aeade8401532ef5519920652eee6b0d2b19ca12643b87b3587";
    for wrong in [randomness, "00", &SIGNATURE.replace("cd97b", "cd97c")] {
        give(wrong).await.expect_problem(422, "wrong_beacon");
    }
    assert_eq!(give(SIGNATURE).await.expect(StatusCode::OK)["state"], "open");
}

#[tokio::test(start_paused = true)]
async fn the_round_of_a_sale_comes_after_its_opening() {
    let world = World::at(ELEVEN - 60_000, config());
    let showtime = world.showtime(sale(json!({"source": "drand"}))).await;
    let organiser = world.organizer().await;
    let change = async |change: Value| {
        world.call("PATCH", &format!("/showtimes/{showtime}/sale")).token(&organiser).json(change).send().await
    };
    let beacon = |round| json!({"source": format!("drand:{QUICKNET}"), "round": round});
    // The first round that is published at least half a minute after the opening.
    assert_eq!(change(json!({"holdSeconds": 60})).await.json()["beacon"], beacon(ROUND + 9));
    let later = change(json!({"opensAt": "2023-09-15T12:00:00Z"})).await.json();
    assert_eq!(later["beacon"], beacon(ROUND + 9 + 1_200), "the beacon round moves with the opening time");
    change(json!({"beacon": beacon(ROUND)})).await.expect_problem(422, "out_of_bounds");
    change(json!({"beacon": {"source": "drand", "round": 5}})).await.expect_problem(422, "out_of_bounds");
    change(json!({"beacon": {"source": "drand:unheard", "round": 7}})).await.expect_problem(422, "out_of_bounds");
    change(json!({"beacon": {"source": "https://beacon.example"}})).await.expect_problem(422, "out_of_bounds");
    assert_eq!(change(json!({"beacon": null})).await.json()["beacon"], Value::Null);
}
