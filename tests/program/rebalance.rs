//! `ctl rebalance` with real nodes: a freeze, its override, and a change of the metadata group's leader.

use crate::support::{Cluster, Origin, Process, eventually, run_serially};
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

/// Publishes a large sale that opens in four minutes, so that its freeze has begun.
fn schedule_large_opening(cluster: &Cluster) {
    let token = cluster.token();
    let in_minutes = |minutes| format!("{:.0}", Timestamp::now() + SignedDuration::from_mins(minutes));
    let areas = json!([{"name": "Floor", "capacity": 100, "category": "A"}]);
    let venue = json!({"name": "Hall", "city": "Ulm", "country": "DE", "timeZone": "UTC", "areas": areas});
    let showtime = json!({
        "eventId": cluster.call(&token, "POST", "/events", &json!({"title": "Concert"}))["eventId"],
        "venueId": cluster.call(&token, "POST", "/venues", &venue)["venueId"],
        "startsAt": in_minutes(30 * 24 * 60),
        "prices": {"A": {"amount": 5_000, "currency": "EUR"}},
        "sale": {"method": "fifo", "opensAt": in_minutes(4)},
        "expectedBuyers": 10_000,
    });
    cluster.call(&token, "POST", "/showtimes", &showtime);
}

/// Whether one of these placements gives node 4 a replica.
fn uses_new_node(placements: &Value) -> bool {
    let mut voters = placements.as_array().into_iter().flatten().filter_map(|it| it["voters"].as_array());
    voters.any(|voters| voters.contains(&4.into()))
}

#[test]
fn rebalance_names_a_freeze_overrides_it_and_outlasts_a_change_of_leader() {
    let _turn = run_serially();
    let mut cluster = Cluster::start(3, 1);
    schedule_large_opening(&cluster);
    eventually("the freeze begins", || cluster.overview()["balance"]["freezes"].get(0).cloned());
    cluster.start_another(Origin::Joins);
    eventually("the moves wait for the freeze", || (cluster.overview()["balance"]["state"] == "frozen").then_some(()));
    let status = cluster.expect_ctl(&["status", "--wait", "100"]);
    assert!(status.contains("- moves to and from nodes [1, 2, 3] are frozen"), "{status}");

    let (is_success, says) = cluster.try_ctl(&["rebalance", "--timeout-seconds", "1"]);
    assert!(!is_success && says.contains("The change continues") && says.contains("--ignore-freeze"), "{says}");
    assert!(says.contains("the nodes carry 0 % to "), "{says}");

    let command = cluster.ctl(&["rebalance", "--ignore-freeze", "--json", "--timeout-seconds", "100"]);
    let rebalance = Process::spawn("rebalance", command);
    eventually("the first replica moves", || uses_new_node(&cluster.overview()["placements"]).then_some(()));
    eventually("another node leads the metadata group", || {
        let successor = cluster.leader(0) % 3 + 1;
        cluster.try_ctl(&["transfer", "g0", &successor.to_string()]).0.then_some(())
    });
    let (exit, output) = rebalance.finish();
    assert!(exit.success(), "{output}");
    let result: Value = serde_json::from_str(&output).expect("one line of JSON");
    assert!(uses_new_node(&result["placements"]), "{result}");
    assert_eq!((&result["leftOut"], &result["balance"]["state"]), (&json!([]), &json!("settled")));
    assert!(result["balance"]["nodes"][3]["sharePercent"].as_u64() > Some(50), "{result}");
}
