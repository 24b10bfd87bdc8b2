//! The relay with real servers: email bounces and invalid settings.

use crate::support::relay::{Relay, mail_table};
use crate::support::{Cluster, eventually, free_addresses, http_request, refusal};
use serde_json::{Value, json};
use tokio::runtime::Runtime;
use vestibule_client::{BestSeats, Client, HoldRequest, Settings};
use vestibule_servers::{ImapServer, SmtpServer};

/// A runtime with a worker thread, which runs the proxies in front of the servers.
pub(crate) fn runtime() -> Runtime {
    tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build().expect("a runtime")
}

/// Buys two seats, and returns the id of the order.
pub(crate) async fn buy(cluster: &Cluster, showtime: &str, email: &str) -> String {
    let client = Client::new(cluster.urls(), Settings::default(), 1).expect("a client");
    let access = &client.guest().await.expect("a guest").access_token;
    let best = HoldRequest::Best { best: BestSeats { quantity: 2, ..BestSeats::default() } };
    let hold = client.hold(access, &showtime.into(), &best, &client.new_key()).await.expect("a hold");
    let order = client.order(access, &hold.hold_id, email, &client.new_key()).await.expect("an order");
    client.pay(access, &order.order_id, "tok_ok", &client.new_key()).await.expect("a payment");
    order.order_id.0
}

/// Signs in as a browser does, and returns the header with the organiser's cookies.
fn sign_in(cluster: &Cluster) -> String {
    let url = &cluster.urls()[0];
    let output = cluster.ctl(&["sign-in", "--public-url", url]).output().expect("the binary runs");
    let link = String::from_utf8(output.stdout).expect("text");
    let path = link.trim().strip_prefix(url).expect("a link");
    let page = http_request(cluster.http_address(), &format!("GET {path} HTTP/1.1"), "");
    let key = page.split_once("name=\"key\" value=\"").and_then(|(_, rest)| rest.split('"').next());
    let form = "Sec-Fetch-Site: same-origin\r\nContent-Type: application/x-www-form-urlencoded";
    let body = format!("key={}", key.unwrap_or_else(|| panic!("no form in {page}")));
    let answer = http_request(cluster.http_address(), &format!("POST {path} HTTP/1.1\r\n{form}"), &body);
    assert!(answer.starts_with("HTTP/1.1 303"), "{answer}");
    let cookies = answer.lines().filter_map(|line| line.strip_prefix("set-cookie: ")?.split(';').next());
    format!("Cookie: {}", cookies.collect::<Vec<_>>().join("; "))
}

#[test]
#[ignore = "needs mail servers: just integration"]
fn bounces_appear_on_their_orders_unless_forged() {
    let runtime = runtime();
    let Some(smtp) = runtime.block_on(SmtpServer::start()) else { return };
    let Some(imap) = runtime.block_on(ImapServer::start()) else { return };
    let cluster = Cluster::start(1, 1);
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--method", "passthrough"]);
    let mail = mail_table(smtp.port());
    let port = imap.port();
    let user = imap.user();
    let password = imap.password();
    let settings = format!(
        "bounces_every_seconds = 1\n{mail}[bounces]\nhost = \"127.0.0.1\"\nport = {port}\nsecurity = \"none\"\n\
         user = \"{user}\"\npassword = \"{password}\"\n"
    );
    let relay = Relay::start(&cluster, &settings);
    let [refused, returned, arrived] = ["nobody@example.org", "moved@example.org", "ann@example.org"]
        .map(|email| (runtime.block_on(buy(&cluster, &showtime, email)), email));
    let mail_to = |email| eventually("the mail arrives", || smtp.mails().into_iter().find(|it| it.recipient == email));

    // The forged bounce names the right order, but one digit of its signature is wrong. It is read before the real
    // bounce.
    let mail = mail_to(arrived.1);
    let tag = mail.sender.split(['+', '@']).nth(1).expect("the sender has a tag");
    let forged = format!("{}{}", &tag[..tag.len() - 1], if tag.ends_with('0') { '1' } else { '0' });
    imap.deliver(String::from_utf8(mail.bounce()).expect("text").replace(tag, &forged).as_bytes());
    imap.deliver(&mail_to(returned.1).bounce());

    let cookies = sign_in(&cluster);
    let bounces =
        |order| cluster.call(&token, "GET", &format!("/orders/{order}/bounces"), &Value::Null)["items"].take();
    let page = |order| {
        http_request(cluster.http_address(), &format!("GET /organiser/orders/{order} HTTP/1.1\r\n{cookies}"), "")
    };
    for (order, email) in [&refused, &returned] {
        let found =
            eventually("the bounce is noted", || bounces(order).as_array().filter(|it| !it.is_empty()).cloned());
        let [bounce] = &found[..] else { panic!("{found:?}") };
        let reason = bounce["reason"].as_str().expect("a text");
        assert!(bounce["email"] == *email && reason.contains("5.1.1"), "{bounce}");
        let page = page(order);
        assert!(page.contains("Our email to") && page.contains(reason), "{reason} in {page}");
    }
    assert_eq!(bounces(&arrived.0), json!([]));
    let page = page(&arrived.0);
    assert!(page.contains(arrived.1) && !page.contains("Our email to"), "{page}");
    assert_eq!(relay.metric_value("dead_letters{sink=\"mail\"}"), 0, "only the box office can fix a bounce");
}

#[test]
fn invalid_settings_are_rejected_with_their_location() {
    let directory = tempfile::tempdir().expect("a temporary directory");
    let file = directory.path().join("relay.toml");
    let file = file.to_str().expect("the path is UTF-8");
    let unused = free_addresses(2);
    let mail = mail_table(unused[0].port());
    let nodes = unused[1].to_string();
    for (settings, named) in [
        (format!("{mail}pasword = \"hush\"\n"), "line 7: unknown field `pasword`"),
        (format!("{mail}password = hush\n"), "line 7: "),
        (format!("{mail}password = \"hush\"\n"), "[mail]: "),
        ("park_after_seconds = 0\n".to_owned(), "park_after_seconds: "),
    ] {
        std::fs::write(file, settings).expect("a file");
        let says = refusal(&["relay", "--nodes", &nodes, "--public-url", "https://tickets.example", "--relay", file]);
        assert!(says.contains(file) && says.contains(named) && !says.contains("hush"), "{says}");
    }
}
