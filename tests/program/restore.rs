//! A restore, also under a running gateway and relay, followed by `ctl reconcile` and `ctl resume`.

use crate::relay::runtime;
use crate::support::relay::{Relay, mail_table};
use crate::support::{Cluster, eventually, http_request, refusal};
use axum::Router;
use axum::body::Bytes;
use axum::http::{HeaderMap, Method, StatusCode, Uri};
use serde_json::Value::{self, Null};
use serde_json::json;
use std::net::TcpStream;
use std::time::{SystemTime, UNIX_EPOCH};
use vestibule_fakes::{Fake, Service};
use vestibule_payments::Transport;
use vestibule_servers::FakeSmtp;

/// Serves a fake Stripe account on loopback.
async fn serve_stripe() -> Fake {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let base = format!("http://{}", listener.local_addr().expect("the listener is bound"));
    let now = || SystemTime::now().duration_since(UNIX_EPOCH).expect("the clock is set").as_millis() as u64;
    let fake = Fake::new(Service::Stripe, &base, now);
    let served = fake.clone();
    let call = move |method: Method, uri: Uri, headers: HeaderMap, body: Bytes| async move {
        let reply = served.send(method, format!("{base}{uri}"), headers, body).await.expect("the fake answers");
        (StatusCode::from_u16(reply.status).expect("a status"), reply.headers, reply.body)
    };
    tokio::spawn(async move { axum::serve(listener, Router::new().fallback(call)).await });
    fake
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_else(|| panic!("{value} is not a string")).to_owned()
}

fn ctl(cluster: &Cluster, args: &[&str]) -> String {
    let output = cluster.ctl(args).output().expect("the binary runs");
    assert!(output.status.success(), "{args:?}: {output:?}");
    String::from_utf8(output.stdout).expect("text")
}

/// Buys a seat. Returns the guest's token and the order's path.
fn buy(cluster: &Cluster, stripe: &Fake, showtime: &str, email: &str) -> (String, String) {
    let guest = text(&cluster.call("", "POST", "/auth/guest", &Null)["accessToken"]);
    let hold = cluster.call(&guest, "POST", &format!("/showtimes/{showtime}/holds"), &json!({"best": {"quantity": 1}}));
    let order = cluster.call(&guest, "POST", "/orders", &json!({"holdId": hold["holdId"], "email": email}));
    let order = format!("/orders/{}", text(&order["orderId"]));
    cluster.call(&guest, "POST", &format!("{order}/payments"), &json!({"method": {"type": "card"}}));
    assert!(stripe.pay(&stripe.last_payment()));
    for webhook in stripe.take_notices() {
        let headers: String = webhook.headers.iter().map(|(name, value)| format!("\r\n{name}: {value}")).collect();
        let head = format!("POST /api/v1/webhooks/payments/main HTTP/1.1{headers}");
        http_request(cluster.http_address(), &head, &String::from_utf8_lossy(&webhook.body));
    }
    wait_for_state(cluster, &guest, &order, "completed");
    (guest, order)
}

fn wait_for_state(cluster: &Cluster, token: &str, order: &str, state: &str) {
    eventually(state, || (cluster.call(token, "GET", order, &Null)["state"] == state).then_some(()));
}

#[test]
fn restored_cluster_sells_nothing_online_until_sales_are_resumed() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let backup = root.path().join("backup").display().to_string();
    let old = Cluster::start(1, 1);
    let showtime = old.sell(&old.token(), &["--method", "passthrough"]);
    ctl(&old, &["backup", "--out", &backup]);
    drop(old);

    let new = Cluster::restore(backup.as_ref(), "second", 1);
    ctl(&new, &["status", "--wait"]);
    let guest = text(&new.call("", "POST", "/auth/guest", &Null)["accessToken"]);
    let holds = format!("/showtimes/{showtime}/holds");
    let seat = json!({"best": {"quantity": 1}});
    let head = format!(
        "POST /api/v1{holds} HTTP/1.1\r\nAuthorization: Bearer {guest}\r\nContent-Type: application/json\r\nIdempotency-Key: 1"
    );
    let answer = eventually("the shard answers", || {
        Some(http_request(new.http_address(), &head, &seat.to_string())).filter(|it| !it.starts_with("HTTP/1.1 503"))
    });
    assert!(answer.contains(r#""state":"paused""#), "{answer}");
    assert!(ctl(&new, &["resume", "sales"]).ends_with("sales: running\n"));
    assert!(new.call(&guest, "POST", &holds, &seat)["holdId"].is_string());
}

#[test]
#[ignore = "long: just long"]
fn long_gateway_and_relay_recover_from_a_restore_and_nothing_is_paid_twice() {
    let runtime = runtime();
    let root = tempfile::tempdir().expect("a temporary directory");
    let stripe = runtime.block_on(serve_stripe());
    let smtp = runtime.block_on(FakeSmtp::start());
    let [backup, settings] = ["backup", "payments.toml"].map(|name| root.path().join(name).display().to_string());
    std::fs::write(&settings, stripe.settings("main")).expect("the file can be written");
    let mut cluster = Cluster::start_with_payments(settings.as_ref());
    let old_staff = cluster.token();
    let mut relay = Relay::start(&cluster, &mail_table(smtp.port()));
    let showtime = cluster.sell(&old_staff, &["--method", "passthrough"]);
    let expires_at = (jiff::Timestamp::now() + jiff::SignedDuration::from_hours(24)).to_string();
    let key = json!({"name": "Shop", "scopes": ["orders"], "expiresAt": expires_at});
    let key = text(&cluster.call(&old_staff, "POST", "/api-keys", &key)["key"]);
    let (ann, order) = buy(&cluster, &stripe, &showtime, "ann@example.org");
    let says = refusal(&["ctl", "reconcile", "--nodes", &cluster.node_list(), "--payments", &settings]);
    assert!(says.contains("pass --since"), "{says}");
    ctl(&cluster, &["backup", "--out", &backup]);

    let refund = |cluster: &Cluster, staff: &str| {
        cluster.call(staff, "POST", &format!("{order}/refunds"), &json!({"reason": "ill"}));
    };
    refund(&cluster, &old_staff);
    wait_for_state(&cluster, &ann, &order, "refunded");
    buy(&cluster, &stripe, &showtime, "bob@example.org");
    cluster.restore_in_place(backup.as_ref(), "second");

    let staff = cluster.token();
    let seats = |cluster: &Cluster| cluster.call("", "GET", &format!("/showtimes/{showtime}/seats"), &Null);
    let answer_to = |token: &str| {
        TcpStream::connect(cluster.http_address()).ok()?;
        let head = format!("GET /api/v1/orders HTTP/1.1\r\nAuthorization: Bearer {token}");
        Some(http_request(cluster.http_address(), &head, ""))
    };
    eventually("the gateway has the new keys", || answer_to(&staff).filter(|it| it.starts_with("HTTP/1.1 200")));
    assert!(answer_to(&old_staff).is_some_and(|it| it.starts_with("HTTP/1.1 401")));
    assert!(answer_to(&key).is_some_and(|it| it.contains("key_suspended")));
    assert_eq!(cluster.call(&ann, "GET", &order, &Null)["state"], "completed");
    assert_eq!(seats(&cluster)["counts"]["sold"], 1);

    let listed: Value =
        serde_json::from_str(&ctl(&cluster, &["reconcile", "--payments", &settings, "--json"])).expect("JSON");
    let mut actions: Vec<_> = listed["items"].as_array().expect("items").iter().map(|it| text(&it["action"])).collect();
    actions.sort();
    assert_eq!(actions, ["none", "refundAtProvider", "repeatRefund"]);
    refund(&cluster, &staff);
    ctl(&cluster, &["resume", "sales"]);
    buy(&cluster, &stripe, &showtime, "cleo@example.org");
    let said = ctl(&cluster, &["reconcile", "--payments", &settings]);
    assert!(said.ends_with("4 listed, 1 to act on.\n"), "{said}");
    let future = cluster
        .ctl(&["reconcile", "--payments", &settings, "--since", "2999-01-01T00:00:00Z"])
        .output()
        .expect("the binary runs");
    assert!(
        !future.status.success() && String::from_utf8_lossy(&future.stderr).contains("in the future"),
        "{future:?}"
    );
    let said = ctl(&cluster, &["resume"]);
    assert!(said.ends_with("refunds: paused\nemail: paused\nsuspended API keys: 1\nsales: running\n"), "{said}");

    let said = ctl(&cluster, &["resume", "refunds", "api-keys"]);
    assert!(said.ends_with("refunds: running\nemail: paused\nsuspended API keys: 0\nsales: running\n"), "{said}");
    wait_for_state(&cluster, &ann, &order, "refunded");
    assert_eq!(stripe.refund_count(), 1);
    assert!(answer_to(&key).is_some_and(|it| it.starts_with("HTTP/1.1 200")));
    eventually("the email has waited", || (relay.metric_value("delay_seconds{sink=\"mail\"}") >= 3).then_some(()));
    let has_mail = || smtp.mails().iter().any(|mail| mail.recipient == "cleo@example.org");
    assert!(!has_mail());
    ctl(&cluster, &["resume", "email"]);
    eventually("the email arrives", || has_mail().then_some(()));
    relay.process.signal("TERM");
    assert!(relay.process.wait().success());
}
