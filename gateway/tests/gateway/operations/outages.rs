//! Failure isolation: other sales continue while part of the cluster is unreachable or one showtime is overloaded.

use crate::support::browser::ORIGIN;
use crate::support::{START, TestResponse, World, config};
use futures::future::join_all;
use http::StatusCode;
use serde_json::json;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::NodeReach;
use vestibule_cluster::unreached::Unreached;
use vestibule_engine::{GroupId, ShowtimeId, Timestamp};
use vestibule_gateway::GatewayConfig;

/// A gateway with this many request slots, and two open showtimes in different groups.
async fn two_shows(requests_max: usize, method: &str) -> (World, String, String) {
    let world = World::with(GatewayConfig { requests_max, ..config() });
    let sale = || json!({"method": method, "opensAt": "2026-11-20T09:00:00Z"});
    let first = world.showtime(sale()).await;
    loop {
        let other = world.showtime(sale()).await;
        if group_of(&other) != group_of(&first) {
            return (world, first, other);
        }
    }
}

fn group_of(showtime: &str) -> GroupId {
    showtime.parse::<ShowtimeId>().expect("an id").group()
}

/// Holds a seat. Returns the response and its latency.
async fn hold(world: &World, showtime: &str, seat: &str) -> (TestResponse, Duration) {
    let begun = Instant::now();
    let guest = world.guest().await;
    let path = format!("/showtimes/{showtime}/holds");
    let held = world.post(&path).token(&guest).key(seat).json(json!({"seats": [seat]})).send().await;
    (held, begun.elapsed())
}

async fn metric_value(world: &World, name: &str) -> i64 {
    let figures = world.get("/metrics").send().await;
    let text = String::from_utf8(figures.body.to_vec()).expect("text");
    let found = text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' ')?.parse().ok());
    found.unwrap_or_else(|| panic!("there is no {name} in {text}"))
}

#[tokio::test(start_paused = true)]
async fn a_dead_group_stops_only_its_own_shows() {
    let (world, dead, healthy) = two_shows(400, "passthrough").await;
    let line = format!("/showtimes/{dead}/queue");
    let before = world.get(&line).send().await;
    assert_eq!((before.status, before.header("age")), (StatusCode::OK, ""));
    world.cluster.unreachable_groups.lock().insert(group_of(&dead));
    world.advance(Duration::from_secs(10)).await;

    // Far more requests wait for the unreachable showtime than the gateway has slots. The other showtime keeps selling.
    let begun = Instant::now();
    let crowd = join_all((0..1_000).map(|_| world.get(&line).send()));
    let (crowd, (held, took)) = tokio::join!(crowd, hold(&world, &healthy, "Stalls-A-1"));
    held.expect(StatusCode::CREATED);
    assert_eq!(took, Duration::ZERO, "a hold on a healthy showtime is not delayed");
    // After one failed query, all waiting requests get the last status and its age. The rest are rejected with a
    // reason.
    let timeout = config().read_timeout;
    assert!(begun.elapsed() < timeout * 2, "the requests took {:?}", begun.elapsed());
    let (served, shed): (Vec<_>, Vec<_>) = crowd.into_iter().partition(|answer| answer.status == StatusCode::OK);
    assert_eq!(served.len(), 300, "one showtime gets three quarters of the slots");
    assert!(served.iter().all(|answer| answer.body == before.body && answer.header("age") == "12"));
    for answer in shed.into_iter().take(3) {
        let problem = answer.expect_problem(503, "overloaded");
        assert!(problem["detail"].as_str().is_some_and(|detail| detail.contains("others are unaffected")), "{problem}");
    }
    assert_eq!(metric_value(&world, "vestibule_gateway_requests_shed_from_share_total").await, 700);
    assert_eq!(metric_value(&world, "vestibule_gateway_groups_silent").await, 1);

    // Requests now fail fast, and one query at a time probes whether the group has recovered.
    world.cluster.unanswered_requests.store(0, Ordering::SeqCst);
    let begun = Instant::now();
    for _ in 0..10 {
        let answers = join_all((0..300).map(|_| world.get(&line).send())).await;
        assert!(answers.iter().all(|answer| answer.status == StatusCode::OK));
        world.advance(Duration::from_secs(1)).await;
    }
    assert!(begun.elapsed() < Duration::from_secs(11));
    let asked = world.cluster.unanswered_requests.load(Ordering::SeqCst);
    assert!((1..=10).contains(&asked), "{asked} queries");
    let refused = world.get(&format!("/showtimes/{dead}/seats")).send().await;
    refused.expect_problem(503, "unavailable");

    // The sale resumes once the group recovers.
    world.cluster.unreachable_groups.lock().clear();
    for _ in 0..4 {
        world.advance(Duration::from_secs(1)).await;
    }
    assert_eq!(world.get(&line).send().await.header("age"), "");
    hold(&world, &dead, "Stalls-A-1").await.0.expect(StatusCode::CREATED);
    assert_eq!(metric_value(&world, "vestibule_gateway_groups_silent").await, 0);
}

#[tokio::test(start_paused = true)]
async fn pages_show_age_of_stale_status() {
    let (world, dead, _) = two_shows(400, "fifo").await;
    let page = format!("/showtimes/{dead}");
    let load_page = || world.plain("GET", &page).header("accept", "text/html").send();
    let says = |answer: &TestResponse, text: &str| String::from_utf8_lossy(&answer.body).contains(text);
    assert!(!says(&load_page().await, "Last updated"));
    world.cluster.unreachable_groups.lock().insert(group_of(&dead));
    world.advance(Duration::from_secs(60)).await;
    let answer = load_page().await;
    assert_eq!(answer.status, StatusCode::OK);
    assert!(says(&answer, "Last updated at 08:59"), "{}", String::from_utf8_lossy(&answer.body));
}

#[tokio::test(start_paused = true)]
async fn busy_showtime_leaves_slots_for_others() {
    let (world, hot, other) = two_shows(40, "passthrough").await;
    let guest = world.guest().await;
    // Commands stall, as during a burst of orders.
    world.cluster.stalled.send_replace(true);
    let path = format!("/showtimes/{hot}/holds");
    let body = || json!({"seats": ["Stalls-A-1"]});
    let crowd = join_all((0..100).map(|_| world.post(&path).token(&guest).key("hold").json(body()).send()));
    let others = async {
        tokio::time::sleep(Duration::from_millis(1)).await;
        let answer = world.get(&format!("/showtimes/{other}/queue")).send().await;
        world.cluster.stalled.send_replace(false);
        answer.status
    };
    let (crowd, other) = tokio::join!(crowd, others);
    assert_eq!(other, StatusCode::OK);
    // 30 of 40 slots, and 8 of the 10 that are kept for holds and orders.
    assert_eq!(crowd.iter().filter(|answer| answer.status == StatusCode::SERVICE_UNAVAILABLE).count(), 62);
}

#[tokio::test(start_paused = true)]
async fn gateway_reports_unreachable_nodes_and_clock_skew() {
    let world = World::new();
    let ready = || async { world.get("/health/ready").send().await.expect(StatusCode::OK) };
    assert_eq!(ready().await, json!({"status": "ready"}));
    let node = |node| {
        let mut seen = NodeReach::new(node, format!("10.0.0.{node}:7101"));
        seen.clock = Some(Timestamp(START + 8_000));
        seen
    };
    let mut lost = node(2);
    lost.unreached = Some((Unreached::Silent, Duration::from_secs(7)));
    *world.cluster.reach.lock() = vec![node(1), lost, node(3)];
    assert_eq!(ready().await, json!({"status": "ready", "unreachedNodes": [2]}));
    assert_eq!(metric_value(&world, "vestibule_gateway_node_unreached{node=\"2\"}").await, 1);
    assert_eq!(metric_value(&world, "vestibule_gateway_node_unreached{node=\"3\"}").await, 0);
    assert_eq!(metric_value(&world, "vestibule_gateway_clock_ahead_milliseconds").await, -8_000);

    // Of two node clocks, the outlier is ignored.
    for wild in [START - 3_600_000, START + 3_600_000] {
        let mut other = node(2);
        other.clock = Some(Timestamp(wild));
        *world.cluster.reach.lock() = vec![node(1), other];
        assert_eq!(metric_value(&world, "vestibule_gateway_clock_ahead_milliseconds").await, -8_000);
    }
}

#[tokio::test(start_paused = true)]
async fn gateway_is_ready_only_once_its_clock_is_confirmed_or_corrected() {
    let wrong = Some(START - 86_400_000);
    for (clocks, status) in
        [([None, None], 503), ([wrong, None], 503), ([Some(START), None], 200), ([wrong, wrong], 200)]
    {
        let world = World::new();
        let node = |(node, clock): (u64, Option<u64>)| {
            let mut seen = NodeReach::new(node, format!("10.0.0.{node}:7101"));
            seen.clock = clock.map(Timestamp);
            seen.reports_time = true;
            seen
        };
        *world.cluster.reach.lock() = (1..).zip(clocks).map(node).collect();
        for path in ["/health/ready", "/health/serving", "/health/accepting"] {
            assert_eq!(world.get(path).send().await.status, status, "{path} with {clocks:?}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn gateway_waits_a_limited_time_for_a_third_clock() {
    let world = World::new();
    let guest = world.guest().await;
    let mut nodes = [1, 2, 3].map(|node| NodeReach::new(node, format!("10.0.0.{node}:7101")));
    nodes.iter_mut().for_each(|node| node.reports_time = true);
    nodes[0].clock = Some(Timestamp(START - 3_600_000));
    nodes[0].is_clock_untrusted = true;
    nodes[1].clock = Some(Timestamp(START));
    nodes[1].is_clock_untrusted = true;
    *world.cluster.reach.lock() = nodes.into();
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    tokio::spawn(vestibule_gateway::serve(listener, world.gateway.clone(), std::future::pending()));
    let started = Instant::now();
    while started.elapsed() < Duration::from_secs(10) {
        assert_eq!(world.get("/health/ready").send().await.status, 503, "no node trusts its clock");
    }
    world.cluster.reach.lock()[0].is_clock_untrusted = false;
    let started = Instant::now();
    while world.get("/health/ready").send().await.status != StatusCode::OK {
        assert!(started.elapsed() < Duration::from_secs(5), "the third node may never answer");
    }
    assert!(started.elapsed() >= Duration::from_secs(3), "one trusted clock must not correct the gateway's");
    let renewed = world.post("/auth/guest/renew").token(&guest).send().await;
    assert!(renewed.status.is_success(), "the gateway must keep its own time, but answers {}", renewed.status);
}

#[tokio::test(start_paused = true)]
async fn cached_queue_can_be_joined_during_directory_outage() {
    let world = World::new().with_public_url(ORIGIN);
    let page = format!(
        "/showtimes/{}",
        world.showtime(serde_json::json!({"method": "fifo", "opensAt": "2026-11-20T09:00:00Z"})).await
    );
    let other = world.another_gateway().with_public_url(crate::support::browser::ORIGIN);
    let mut buyer = crate::support::browser::Browser::new(&other);
    // Load the token keys first, as any gateway in service has done.
    other.guest().await;
    buyer.open(&page).await;
    world.cluster.unreachable_groups.lock().insert(vestibule_engine::GroupId::DIRECTORY);
    world.advance(std::time::Duration::from_secs(20)).await;
    let joined = buyer.submit(&format!("{page}/join"), &[]).await;
    assert_eq!(joined.status, 200, "{}", joined.kind());
}

#[tokio::test(start_paused = true)]
async fn back_office_queries_only_the_groups_of_its_organisation() {
    use crate::support::shop::{ORGANISATION, Shop};
    let shop = Shop::open(World::new().another_gateway_with_sandbox(), ORGANISATION).await;
    let opera = Shop::open(shop.world.another_gateway_with_sandbox(), "Opera").await;
    assert_ne!(group_of(&shop.showtime), group_of(&opera.showtime));
    let orders = [shop.order("A-1").await, shop.order("A-2").await];
    shop.world.cluster.unreachable_groups.lock().insert(group_of(&opera.showtime));

    let first = shop.read("/orders?q=ann&limit=1").await;
    let second = shop.read(&format!("/orders?q=ann&limit=1&cursor={}", first["nextCursor"].as_str().unwrap())).await;
    assert_eq!([&second["items"][0]["orderId"], &first["items"][0]["orderId"]], [&*orders[0].id, &*orders[1].id]);
    shop.read("/ledger").await;
    let incomplete = opera.staff("GET", "/ledger", serde_json::Value::Null).await;
    assert_eq!(incomplete.status, StatusCode::SERVICE_UNAVAILABLE);
}
