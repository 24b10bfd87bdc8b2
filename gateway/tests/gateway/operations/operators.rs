//! Operators manage the cluster: access rights, what the page says when something is wrong, and changes.

use crate::support::World;
use crate::support::browser::{Browser, ORIGIN};
use http::StatusCode;
use serde_json::{Value, json};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{GroupId, LeaseSink, ShardCommand};
use vestibule_gateway::{Who, rights};
use vestibule_proto::v1::{Balance, BalanceState, Freeze, GroupWeight, NodeShare};

fn world(nodes: u64, may_change: bool) -> World {
    World::new().with_public_url(ORIGIN).with_nodes(nodes, may_change)
}

/// A browser of an operator, who has signed in and is on the page of the cluster.
async fn signed_in(world: &World) -> Browser<'_> {
    let link = world.gateway.admin_sign_in_link(Duration::from_secs(60)).await.unwrap();
    let path = link.strip_prefix(ORIGIN).unwrap().to_owned();
    let mut browser = Browser::new(world);
    browser.open(&path).await.expect(200, "sign_in");
    browser.submit(&path, &[]).await.expect(200, "cluster");
    assert_eq!(browser.path, "/cluster");
    browser
}

async fn get_cluster(world: &World) -> Value {
    let token = world.another_gateway().gateway.admin_token().await.unwrap();
    world.get("/admin/cluster").token(&token).send().await.expect(StatusCode::OK)
}

#[tokio::test(start_paused = true)]
async fn cluster_routes_require_operator() {
    let world = world(4, true);
    let guest = world.guest().await;
    let organiser = world.organizer().await;
    let admin = world.gateway.admin_token().await.unwrap();
    for sink in ["mail", "sms"] {
        let command = ShardCommand::LeaseSink(LeaseSink { sink: sink.to_owned(), owner: 1, seconds: 0 });
        world.calls().shard_idempotent(GroupId(1), command).await.unwrap().outcome().unwrap();
    }
    let organisation = world.gateway.organizer_token("Theatre Royal").await.unwrap().organisation.to_string();
    let mut seen = 0;
    for right in rights().into_iter().filter(|right| right.who == Who::Admin) {
        let path = right.path.replace("{id}", "2").replace("{sink}", "sms").replace("{organisation}", &organisation);
        let name = format!("{} {}", right.method, right.path);
        let request = async |token: Option<&str>| {
            let call = world.plain(right.method, &path);
            let call = if let Some(token) = token { call.token(token) } else { call };
            let call = match (right.method, right.path) {
                ("POST", "/cluster") => {
                    call.header("content-type", "application/x-www-form-urlencoded").body("key=1&rebalance=1")
                }
                ("POST", "/cluster/deliveries") => {
                    call.header("content-type", "application/x-www-form-urlencoded").body("key=1&sink=mail&do=retry")
                }
                ("POST", "/cluster/organisations") => {
                    call.header("content-type", "application/x-www-form-urlencoded").body("key=1&do=make&name=Opera")
                }
                ("POST", "/api/v1/admin/sinks/{sink}/dead-letters") => call.json(json!({"action": "retry"})),
                ("POST", "/api/v1/admin/nodes") => call.json(json!({"id": 4, "address": "10.0.0.4:7101"})),
                ("POST", "/api/v1/admin/groups/{id}/transfer") => call.json(json!({"to": 3})),
                ("POST" | "PATCH", path) if path.contains("/admin/organisations") && !path.ends_with("invitations") => {
                    call.json(json!({"name": format!("New {}", right.method)}))
                }
                ("POST", path) if path.ends_with("/invitations") => {
                    call.json(json!({"email": "ann@example.org", "role": "admin"}))
                }
                ("POST", "/api/v1/admin/sign-outs" | "/api/v1/admin/second-factor-resets") => {
                    call.json(json!({"email": "ann@example.org"}))
                }
                _ => call,
            };
            call.send().await
        };
        assert_eq!(request(None).await.status, StatusCode::UNAUTHORIZED, "{name} without a token");
        for other in [&guest, &organiser] {
            let refused = request(Some(other)).await;
            assert_eq!((refused.status, refused.code().as_str()), (StatusCode::FORBIDDEN, "wrong_role"), "{name}");
        }
        let answer = request(Some(&admin)).await;
        // This test has no accounts and no relay, so these errors also mean that access was granted.
        let is_let_in = answer.status.as_u16() < 400 || ["no_such_user", "not_relayed"].contains(&&*answer.code());
        assert!(is_let_in, "{name}: {}", answer.line());
        seen += 1;
    }
    assert_eq!(seen, 23);
    // In the browser, organisers are refused too, and the page names the link that is needed.
    let link = world.gateway.sign_in_link("Opera", Duration::from_secs(60)).await.unwrap();
    let path = link.strip_prefix(ORIGIN).unwrap().to_owned();
    let mut opera = Browser::new(&world);
    opera.open(&path).await;
    opera.submit(&path, &[]).await.expect(200, "evenings");
    assert!(opera.open("/cluster").await.expect(403, "no_sign_in").contains("ctl sign-in --admin"));
}

#[tokio::test(start_paused = true)]
async fn unreachable_node_is_reported_first_without_blocking() {
    let world = world(3, true);
    let mut admin = signed_in(&world).await;
    assert!(
        admin.page.contains("All systems are healthy") && admin.page.contains("Any one node can fail without loss.")
    );
    let body = get_cluster(&world).await;
    assert_eq!((&body["troubles"], &body["groups"][1]["leader"]), (&json!([]), &json!(2)), "{body}");
    assert_eq!(
        (&body["groups"][1]["lag"], &body["nodes"][0]["diskFreeBytes"]),
        (&json!(40), &json!(138_000_000_000_u64))
    );

    world.cluster.unreachable_nodes.lock().insert(2);
    let says = "Node 2 cannot be reached; every group still has a majority";
    for attempt in 0.. {
        let begun = Instant::now();
        admin.open("/cluster").await.expect(200, "cluster");
        assert!(begun.elapsed() < Duration::from_millis(400), "{:?}", begun.elapsed());
        if admin.page.contains(says) {
            break;
        }
        assert!(attempt < 3, "{}", admin.page.html);
        tokio::time::sleep(Duration::from_secs(2)).await;
    }
    assert!(admin.page.contains("If one more node fails, some groups may stop."));
    // Another node leads its groups now.
    let body = get_cluster(&world).await;
    assert_eq!(body["groups"][1]["leader"], 3, "{body}");
    assert!(body["troubles"][0].as_str().unwrap().starts_with("node 2 at 10.0.0.2:7101 does not answer"), "{body}");
    assert_eq!(body["nodes"][1], json!({"id": 2, "address": "10.0.0.2:7101", "state": "active"}));
}

#[tokio::test(start_paused = true)]
async fn no_leader_without_quorum() {
    let world = world(3, true);
    let mut admin = signed_in(&world).await;
    world.cluster.unreachable_nodes.lock().extend([2, 3]);
    // The gateway has cached the token keys. The directory does not answer either.
    let token = world.gateway.admin_token().await.unwrap();
    world.get("/admin/cluster").token(&token).send().await.expect(StatusCode::OK);
    world.cluster.down.store(true, std::sync::atomic::Ordering::SeqCst);
    tokio::time::sleep(Duration::from_secs(10)).await;
    let body = world.get("/admin/cluster").token(&token).send().await.expect(StatusCode::OK);
    assert_eq!(body["groups"].as_array().unwrap().len(), 3, "{body}");
    assert!(body["groups"].as_array().unwrap().iter().all(|group| group["leader"].is_null()), "{body}");
    admin.open("/cluster").await.expect(200, "cluster");
    assert!(
        admin.page.contains("Nodes 2 and 3 cannot be reached; 3 groups have no majority and have stopped"),
        "{}",
        admin.page.html
    );
    assert!(!admin.page.contains(">leads<"));
}

#[tokio::test(start_paused = true)]
async fn node_is_drained_and_reactivated() {
    let world = world(4, true);
    let mut admin = signed_in(&world).await;
    admin.submit("/cluster", &[("drain", "4")]).await.expect(200, "cluster");
    assert!(
        admin.page.contains("Node 4 is handing over its groups.") && admin.page.contains("Drained"),
        "{}",
        admin.page.html
    );
    assert_eq!(get_cluster(&world).await["nodes"][3]["state"], "draining");
    admin.submit("/cluster", &[("activate", "4"), ("undo", "1")]).await.expect(200, "cluster");
    assert!(!admin.page.contains("class=\"toast\""));
    assert_eq!(get_cluster(&world).await["nodes"][3]["state"], "active");

    // Removing a node needs confirmation, since it cannot be undone.
    admin.open("/cluster?remove=4").await.expect(200, "cluster");
    assert!(admin.page.contains("Remove node 4 permanently?"));
    assert_eq!(get_cluster(&world).await["nodes"][3]["state"], "active");
    admin.submit("/cluster", &[("remove", "4")]).await.expect(200, "cluster");
    assert_eq!(get_cluster(&world).await["nodes"][3]["state"], "leaving");

    // Three nodes are left, and each group has three replicas.
    admin.submit("/cluster", &[("drain", "3")]).await.expect(409, "cluster");
    assert!(admin.page.contains("Without node 3, only 2 active nodes are left"), "{}", admin.page.html);
    assert_eq!(get_cluster(&world).await["nodes"][2]["state"], "active");
    admin.submit("/cluster", &[("drain", "3"), ("force", "true")]).await.expect(200, "cluster");
    assert_eq!(get_cluster(&world).await["nodes"][2]["state"], "draining");
    admin.submit("/cluster", &[("drain", "77")]).await.expect(404, "cluster");
    assert!(admin.page.contains("there is no node 77"), "{}", admin.page.html);
}

/// Node 4 has nothing yet, g2 is too large, and the other nodes are frozen until 09:05.
fn freeze(world: &World) {
    let share = |node| NodeShare { node, weight: if node == 4 { 0 } else { 400 }, share: 300 };
    *world.cluster.balance.lock() = Some(Balance {
        state: BalanceState::Frozen.into(),
        nodes: (1..=4).map(share).collect(),
        oversized: vec![GroupWeight { group: 2, weight: 400 << 20, memory_bytes: 400 << 20 }],
        freezes: vec![Freeze { group: 1, nodes: vec![1, 2, 3], until: 1_795_165_500_000 }],
        clashes: Vec::new(),
    });
}

fn is_frozen(world: &World) -> bool {
    world.cluster.balance.lock().as_ref().is_some_and(|balance| !balance.freezes.is_empty())
}

#[tokio::test(start_paused = true)]
async fn shares_oversized_shard_and_freeze_are_shown_and_are_no_problem() {
    let world = world(4, true);
    freeze(&world);
    let body = get_cluster(&world).await;
    let freezes = json!([{"group": 1, "nodes": [1, 2, 3], "until": "2026-11-20T09:05:00Z"}]);
    assert_eq!(body["balance"], json!({"state": "frozen", "oversizedGroups": [2], "freezes": freezes}));
    assert_eq!([0, 3].map(|node| body["nodes"][node]["sharePercent"].as_u64()), [Some(133), Some(0)]);
    assert_eq!((&body["groups"][2]["memoryBytes"], &body["troubles"]), (&json!(400 << 20), &json!([])));

    let mut admin = signed_in(&world).await;
    for text in [
        "All systems are healthy",
        ">133%<",
        ">0%<",
        ">400 MiB<",
        "g2 is too large for a better balance",
        "nothing moves to or from nodes 1, 2 and 3",
        "value=\"ignore-freeze\"",
    ] {
        assert!(admin.page.contains(text), "{text}: {}", admin.page.html);
    }
    admin.submit("/cluster", &[("rebalance", "1")]).await.expect(200, "cluster");
    assert!(is_frozen(&world));
    admin.submit("/cluster", &[("rebalance", "ignore-freeze")]).await.expect(200, "cluster");
    assert!(!is_frozen(&world) && !admin.page.contains("nothing moves"));
}

#[tokio::test(start_paused = true)]
async fn freeze_ends_only_on_request_and_only_for_an_accepted_change() {
    let world = world(4, true);
    let token = world.gateway.admin_token().await.unwrap();
    let planned = world.ok(&token, "POST /admin/rebalance", Value::Null).await;
    assert_eq!(planned, json!({"groups": [{"id": 2, "wanted": [1, 2, 4]}], "leftOut": []}));
    for call in ["POST /admin/rebalance", "POST /admin/nodes/4/drain", "DELETE /admin/nodes/4"] {
        freeze(&world);
        world.ok(&token, call, Value::Null).await;
        assert!(is_frozen(&world), "{call}");
        world.ok(&token, &format!("{call}?ignoreFreeze=true"), Value::Null).await;
        assert!(!is_frozen(&world), "{call}");
    }
    freeze(&world);
    assert_eq!(world.result(&token, "POST /admin/nodes/3/drain?ignoreFreeze=true").await, "too_few_nodes");
    assert_eq!(world.result(&token, "POST /admin/rebalance?ignoreFreeze=maybe").await, "malformed_request");
    assert!(is_frozen(&world));
}

#[tokio::test(start_paused = true)]
async fn invalid_change_is_refused_with_reason() {
    let world = world(3, true);
    let token = world.gateway.admin_token().await.unwrap();
    let request = async |method, path: &str, body: Value| {
        let call = world.call(method, path).token(&token);
        let answer = if body.is_null() { call } else { call.json(body) }.send().await;
        (answer.status.as_u16(), answer.code(), answer.json())
    };
    for (method, path, body, status, code, member) in [
        ("POST", "/admin/nodes/3/drain", Value::Null, 409, "too_few_nodes", ("left", json!(2))),
        ("DELETE", "/admin/nodes/9", Value::Null, 404, "no_such_node", ("", Value::Null)),
        ("DELETE", "/admin/nodes/x", Value::Null, 404, "no_such_node", ("", Value::Null)),
        ("POST", "/admin/nodes/3/drain?force=maybe", Value::Null, 400, "malformed_request", ("field", json!("force"))),
        ("POST", "/admin/nodes", json!({"id": 0, "address": "a:1"}), 422, "out_of_bounds", ("field", json!("id"))),
        ("POST", "/admin/nodes", json!({"id": 5, "address": "a"}), 422, "out_of_bounds", ("field", json!("address"))),
        ("POST", "/admin/nodes", json!({"id": 5}), 400, "malformed_request", ("", Value::Null)),
        ("POST", "/admin/groups/x/transfer", json!({"to": 1}), 404, "no_such_group", ("", Value::Null)),
        ("POST", "/admin/groups/g1/transfer", json!({"to": 9}), 409, "not_done", ("", Value::Null)),
    ] {
        let (found, name, answer) = request(method, path, body).await;
        assert_eq!((found, name.as_str()), (status, code), "{method} {path}: {answer}");
        assert!(member.0.is_empty() || answer[member.0] == member.1, "{method} {path}: {answer}");
    }
}

#[tokio::test(start_paused = true)]
async fn read_only_gateway_suggests_cli_command() {
    let world = world(4, false);
    let mut admin = signed_in(&world).await;
    assert!(
        admin.page.contains("vestibule ctl drain 3") && !admin.page.contains("name=\"drain\""),
        "{}",
        admin.page.html
    );
    assert_eq!(get_cluster(&world).await["mayChange"], false);
    assert_eq!(world.gateway.admin_token().await.unwrap_err().code, "only_operators");
    let token = world.another_gateway().gateway.admin_token().await.unwrap();
    let refused = world.post("/admin/nodes/4/drain").token(&token).send().await;
    assert_eq!((refused.status, refused.code().as_str()), (StatusCode::FORBIDDEN, "only_operators"));
    assert_eq!(refused.json()["command"], "vestibule ctl drain 4");
    let refused = world.post("/admin/rebalance?ignoreFreeze=true").token(&token).send().await;
    assert_eq!(refused.json()["command"], "vestibule ctl rebalance --ignore-freeze");
    admin.submit("/cluster", &[("drain", "4")]).await.expect(403, "cluster");
    assert!(admin.page.contains("vestibule ctl drain 4"));
    assert_eq!(get_cluster(&world).await["nodes"][3]["state"], "active");
}
