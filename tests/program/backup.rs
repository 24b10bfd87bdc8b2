//! A cluster is backed up while it sells, and new clusters are restored from the backup.

use crate::support;
use crate::support::{Cluster, clean_report, eventually, refusal, vestibule};
use serde_json::Value;
use std::collections::BTreeMap;
use std::path::Path;
use vestibule_client::bodies::orders::OrderBody;
use vestibule_client::bodies::reports::SaleReport;
use vestibule_client::{Client, HoldRequest, IdempotencyKey, OrderState, PaymentStatus, Settings, Token, endpoints};

fn text(path: &Path) -> &str {
    path.to_str().expect("the path is UTF-8")
}

fn key(buyer: usize, step: &str) -> IdempotencyKey {
    IdempotencyKey::new(format!("{step}-{buyer}")).expect("a key")
}

/// Eight buyers order, and all but two of them pay.
async fn buy(client: &Client, showtime: &str) -> BTreeMap<usize, (Token, OrderBody)> {
    let seats: Vec<String> = client.seats(&showtime.into(), None).await.expect("seats").states.into_keys().collect();
    let mut bought = BTreeMap::new();
    for (buyer, pair) in seats.chunks(2).take(8).enumerate() {
        let guest = client.guest().await.expect("a guest").access_token;
        let wish = HoldRequest::Seats { seats: pair.to_vec() };
        let hold = client.hold(&guest, &showtime.into(), &wish, &key(buyer, "hold")).await.expect("a hold");
        let email = format!("buyer{buyer}@example.org");
        let order = client.order(&guest, &hold.hold_id, &email, &key(buyer, "order")).await;
        let order = order.expect("an order");
        if buyer >= 2 {
            let paid = client.pay(&guest, &order.order_id, "tok_ok", &key(buyer, "pay")).await.expect("an answer");
            assert_eq!(paid.status, PaymentStatus::Succeeded);
        }
        bought.insert(buyer, (guest, order));
    }
    bought
}

/// Checks that every order is there as it was acknowledged, and that unpaid ones can still be paid.
async fn check(client: &Client, bought: &BTreeMap<usize, (Token, OrderBody)>) {
    for (buyer, (guest, order)) in bought {
        let found = loop {
            match client.get_order(guest, &order.order_id).await {
                Ok(found) => break found,
                // Leader elections are still in progress.
                Err(error) if error.is_worth_repeating() => {}
                Err(error) => panic!("buyer {buyer}: {error}"),
            }
        };
        let expected = if *buyer >= 2 { OrderState::Completed } else { OrderState::PendingPayment };
        assert_eq!(found.state, expected, "buyer {buyer}");
        assert_eq!(found.places.seats, order.places.seats, "buyer {buyer}");
        if *buyer < 2 {
            let paid = client.pay(guest, &order.order_id, "tok_ok", &key(*buyer, "late")).await.expect("an answer");
            assert_eq!(paid.status, PaymentStatus::Succeeded, "buyer {buyer}");
        }
        // Retrying a payment with its original idempotency key does not charge twice.
        if *buyer >= 2 {
            let again = client.pay(guest, &order.order_id, "tok_ok", &key(*buyer, "pay")).await.expect("an answer");
            assert_eq!(again.status, PaymentStatus::Succeeded, "buyer {buyer}");
        }
    }
}

fn client(cluster: &Cluster) -> Client {
    Client::new(cluster.urls(), Settings::default(), 5).expect("a client")
}

#[test]
#[ignore = "long: just long"]
fn long_backup_taken_during_a_sale_can_be_restored() {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    let root = tempfile::tempdir().expect("a temporary directory");
    let file = root.path().join("backup");
    let old = Cluster::start(3, 1);
    let token = old.token();
    let showtime = old.sell(&token, &["--method", "passthrough", "--hold-seconds", "3600"]);
    let busy = old.sell(&token, &["--hold-seconds", "5"]);
    let bought = runtime.block_on(async { buy(&client(&old), &showtime).await });

    // Take the backup during a load test.
    let rush = old.start_rush(&busy, "300", &["--concurrency", "30", "--seed", "41"]);
    let sold_of = |cluster: &Cluster, showtime: &str| {
        // A restore ends the old cluster's staff tokens.
        let token = Token::new(cluster.token());
        let report = async { client(cluster).call(&endpoints::GET_REPORT, &showtime.into()).token(&token).await };
        runtime.block_on(report).expect("a report")
    };
    eventually("the rush is under way", || (seats_sold(&sold_of(&old, &busy)) > 10).then_some(()));
    let sold_before = seats_sold(&sold_of(&old, &busy));
    let made = old.ctl(&["backup", "--json", "--out", text(&file)]).output().expect("the binary runs");
    assert!(made.status.success(), "{}", String::from_utf8_lossy(&made.stderr));
    let made: Value = serde_json::from_slice(&made.stdout).expect("one line of JSON");
    assert_eq!(made["groups"].as_array().map(Vec::len), Some(5), "{made}");
    clean_report(rush.finish());
    assert_eq!(
        old.ctl(&["backup", "--out", text(&file)]).status().expect("the command runs").code(),
        Some(1),
        "a backup never overwrites an existing file"
    );

    // A damaged backup is refused, and the error names its file.
    let verified = vestibule(&["ctl", "verify-backup", text(&file), "--json"]).output().expect("the binary runs");
    assert_eq!(serde_json::from_slice::<Value>(&verified.stdout).expect("one line of JSON"), made);
    let whole = std::fs::read(&file).expect("the file exists");
    let bad = root.path().join("bad");
    for part in 0..16 {
        let mut bytes = whole.clone();
        let at = (bytes.len() - 1) * part / 15;
        bytes[at] ^= 0x10;
        std::fs::write(&bad, &bytes).expect("the file can be written");
        let says = refusal(&["ctl", "verify-backup", text(&bad)]);
        assert!(says.contains(text(&bad)), "{says}");
        bytes.truncate(at);
        std::fs::write(&bad, &bytes).expect("the file can be written");
        let says = refusal(&["ctl", "verify-backup", text(&bad)]);
        assert!(says.contains(text(&bad)) && says.contains("cut short"), "{says}");
    }
    let data = root.path().join("never");
    let restore = |from: &Path, cluster: &str| {
        refusal(&[
            "ctl",
            "restore",
            "--from",
            text(from),
            "--data",
            text(&data),
            "--id",
            "1",
            "--peers",
            "1=127.0.0.1:1",
            "--cluster",
            cluster,
        ])
    };
    assert!(restore(&bad, "second").contains("cut short"));
    let says = restore(&file, "vestibule");
    assert!(says.contains("needs another name"), "{says}");
    assert!(!data.exists());
    drop(old);

    // Restored data passes `verify-data`, and a restore never overwrites anything.
    let id = ["--id", "1", "--peers", "1=127.0.0.1:1", "--cluster", "second"];
    let once = [&["ctl", "restore", "--from", text(&file), "--data", text(&data)][..], &id].concat();
    assert!(vestibule(&once).output().expect("the binary runs").status.success());
    let checked = vestibule(&["ctl", "verify-data", text(&data)]).output().expect("the binary runs");
    assert!(checked.status.success(), "{}", String::from_utf8_lossy(&checked.stdout));
    let says = refusal(&once);
    assert!(says.contains("is not empty"), "{says}");

    // Restore to a three-node and a single-node cluster.
    for (name, nodes) in [("second", 3), ("third", 1)] {
        let new = Cluster::restore(&file, name, nodes);
        assert_eq!(new.token().split('.').count(), 3);
        runtime.block_on(async { check(&client(&new), &bought).await });
        let sold = seats_sold(&sold_of(&new, &busy));
        assert!(sold >= sold_before, "{name}: {sold} seats are sold where {sold_before} were before the backup");
        assert!(new.ctl(&["resume", "sales"]).output().expect("the command runs").status.success());
        let rush = new.start_rush(&busy, "40", &["--seed", "42"]);
        clean_report(rush.finish());
        // The new cluster can be backed up too.
        let again = root.path().join(format!("backup-{name}"));
        assert!(new.ctl(&["backup", "--out", text(&again)]).status().expect("the command runs").success());
    }
}

fn seats_sold(report: &SaleReport) -> u32 {
    report.categories.iter().map(|category| category.sold).sum()
}

#[test]
fn one_node_of_three_is_enough_to_recover_every_order() {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    let root = tempfile::tempdir().expect("a temporary directory");
    let file = root.path().join("recovered");
    let mut old = Cluster::start(3, 1);
    let showtime = old.sell(&old.token(), &["--method", "passthrough", "--hold-seconds", "3600"]);
    // `status --wait` returns once node 3 has caught up.
    old.kill_node(3);
    let bought = runtime.block_on(async { buy(&client(&old), &showtime).await });
    old.start_node(3);
    assert!(old.ctl(&["status", "--wait"]).output().expect("the binary runs").status.success());

    let data = old.node_data(3);
    let recover = ["ctl", "recover", "--data", text(&data), "--out", text(&file)];
    assert!(refusal(&recover).contains("is in use: stop the node first"));
    old.kill_node(3);
    let says = refusal(&recover);
    assert!(says.contains("node 1 at ") && says.contains("answers") && !file.exists(), "{says}");
    let lost = runtime.block_on(async { order_next_seats(&client(&old), &showtime).await });

    (1..=2).for_each(|node| old.kill_node(node));
    let contents =
        || support::files(&data).into_iter().map(|file| (std::fs::read(&file).ok(), file)).collect::<Vec<_>>();
    let before = contents();
    let made = vestibule(&recover).output().expect("the binary runs");
    assert!(made.status.success() && String::from_utf8_lossy(&made.stdout).contains("sure up to"), "{made:?}");
    assert!(before == contents(), "the survivor's data stays as it is");
    drop(old);

    let new = Cluster::restore_with(&file, "second", 1, &["--no-pause-sales"]);
    runtime.block_on(async {
        check(&client(&new), &bought).await;
        let again = order_next_seats(&client(&new), &showtime).await;
        assert_eq!(again.places.seats, lost.places.seats);
        assert_ne!(again.order_id, lost.order_id, "two people would have the same code");
    });
}

async fn order_next_seats(client: &Client, showtime: &str) -> OrderBody {
    let seats = client.seats(&showtime.into(), None).await.expect("seats").states.into_keys();
    let guest = client.guest().await.expect("a guest").access_token;
    let wish = HoldRequest::Seats { seats: seats.skip(16).take(2).collect() };
    let hold = client.hold(&guest, &showtime.into(), &wish, &key(9, "hold")).await.expect("a hold");
    client.order(&guest, &hold.hold_id, "ann@example.org", &key(9, "order")).await.expect("an order")
}
