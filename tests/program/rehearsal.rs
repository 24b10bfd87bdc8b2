//! `vestibule rehearse` on real clusters.

use crate::support::relay::{Relay, mail_table};
use crate::support::{Cluster, GROUPS, Process, TIMEOUT, eventually, group_of, http_request, refusal};
use serde_json::{Value, json};
use std::net::TcpListener;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::grpc::GrpcCluster;
use vestibule_cluster::seams::TcpConnector;
use vestibule_cluster::{Cluster as Groups, Consistency};
use vestibule_engine::{GetShowtimes, GroupId, InGroup, ShowtimeId};

/// The command line for a rehearsal. The latency limit suits a busy test machine.
fn rehearse(cluster: &Cluster, showtime: &str, report: &Path, more: &str) -> Vec<&'static str> {
    let nodes = cluster.node_list();
    let urls = cluster.urls().join(",");
    let report = report.display();
    let line = format!(
        "rehearse --nodes {nodes} --url {urls} --showtime {showtime} --report {report} --p99-limit 60000 --concurrency 30 {more}"
    );
    line.leak().split_whitespace().collect()
}

/// The rehearsals that the shards store.
fn stored_rehearsals(cluster: &Cluster) -> Vec<ShowtimeId> {
    crate::relay::runtime().block_on(async {
        let seeds = cluster.node_list().split(',').map(str::to_owned).collect();
        let groups: Arc<dyn Groups> = GrpcCluster::new(seeds, Arc::new(TcpConnector));
        let mut all = Vec::new();
        for group in (1..=GROUPS as u32).map(GroupId) {
            let ids = groups
                .ask(InGroup(group, GetShowtimes), Consistency::Linearizable, TIMEOUT)
                .await
                .expect("the group answers");
            all.extend(ids.into_iter().filter(|id| id.is_rehearsal()));
        }
        all
    })
}

fn wait_for_level(cluster: &Cluster, level: u64) {
    eventually("every group has reached the level", || {
        let nodes = cluster.status();
        let mut groups = nodes.iter().flat_map(|node| node["groups"].as_array()).flatten().peekable();
        (groups.peek().is_some() && groups.all(|group| group["level"].as_u64() >= Some(level))).then_some(())
    });
}

/// Waits until a rehearsal has buyers, and returns its id.
fn wait_for_buyers(cluster: &Cluster) -> ShowtimeId {
    let copy = eventually("the copy exists", || stored_rehearsals(cluster).pop());
    let applied = cluster.applied(copy.group().0.into());
    eventually("buyers have bought", || (cluster.applied(copy.group().0.into()) > applied + 30).then_some(()));
    copy
}

#[test]
#[ignore = "long: just long"]
fn long_rehearsal_of_2000_buyers_holds_and_leaves_no_trace() {
    // This public gateway has no sandbox, and its address limit would stop the buyers within a second.
    let args = &["--public-url", "https://tickets.example", "--trusted-proxies", "10.0.0.1", "--address-limit", "600"];
    let cluster = Cluster::start_with_gateway_args(3, 2, args);
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--hold-seconds", "60"]);
    wait_for_level(&cluster, 5);
    let mail_server = TcpListener::bind("127.0.0.1:0").expect("a port");
    let _relay = Relay::start(&cluster, &mail_table(mail_server.local_addr().expect("an address").port()));
    let paths = ["/events", &format!("/showtimes/{showtime}/report"), "/ledger", "/orders"];
    let books = || paths.map(|path| cluster.call(&token, "GET", path, &Value::Null));
    let before = books();
    let folder = tempfile::tempdir().expect("a temporary directory");

    let report = folder.path().join("report.html");
    let args = rehearse(&cluster, &showtime, &report, "--buyers 2000 --ramp-seconds 5 --transfer-leadership");
    let (status, summary) = Process::start("rehearse", &args).finish();
    assert!(status.success() && summary.starts_with("The cluster held"), "{summary}");
    assert!(summary.contains("Every seat was held or sold after"), "{summary}");
    let page = std::fs::read_to_string(&report).expect("the report exists");
    for part in ["<dd>2,000</dd>", "moved from node", "Checkout latency", "Found the show sold out", "has been purged"]
    {
        assert!(page.contains(part), "{part}: {page}");
    }
    assert!(!page.contains(&format!("In the group g{}.", group_of(&showtime))));

    assert_eq!((books(), stored_rehearsals(&cluster)), (before, Vec::new()));
    for node in 1..=3 {
        let metrics = http_request(cluster.metrics_address(node), "GET /metrics HTTP/1.1", "");
        assert!(metrics.contains("vestibule_node_orders_total{status=\"placed\"} 0\n"), "{metrics}");
    }
    mail_server.set_nonblocking(true).expect("the socket is open");
    assert!(mail_server.accept().is_err(), "the relay tried to send an email");
}

#[test]
fn date_of_a_tour_is_rehearsed_with_its_round() {
    let cluster = Cluster::start(1, 1);
    let token = cluster.token();
    let single = cluster.sell(&token, &[]);
    wait_for_level(&cluster, 6);
    let original = cluster.call(&token, "GET", &format!("/showtimes/{single}"), &Value::Null);
    let status = cluster.call(&token, "GET", &format!("/showtimes/{single}/queue"), &Value::Null);
    let bands = status["availability"].as_array().expect("a list").iter();
    let prices: Value = bands.map(|it| (it["category"].as_str().expect("a name"), it["price"].clone())).collect();
    let rounds = json!([{"sale": {"method": "draw", "admission": {"ratePerMinute": 60_000}}}]);
    let tour = json!({"eventId": original["eventId"], "maxSeatsPerBuyer": 2, "rounds": rounds});
    let tour = cluster.call(&token, "POST", "/tours", &tour);
    let date = json!({"eventId": original["eventId"], "venueId": original["venueId"], "startsAt": "2099-01-01T19:00:00Z", "prices": prices});
    let path = format!("/tours/{}/showtimes", tour["tourId"].as_str().expect("an id"));
    let date = cluster.call(&token, "POST", &path, &date);

    let folder = tempfile::tempdir().expect("a temporary directory");
    let report = folder.path().join("report.html");
    let date = date["showtimeId"].as_str().expect("an id");
    let args = rehearse(&cluster, date, &report, "--buyers 30 --ramp-seconds 1 --force");
    let (status, summary) = Process::start("rehearse", &args).finish();
    assert!(status.success() && summary.starts_with("The cluster held"), "{summary}");
    assert_eq!(stored_rehearsals(&cluster), Vec::new());
}

#[test]
fn tout_of_a_rehearsal_is_found_and_excluded() {
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &["--method", "fifo"]);
    wait_for_level(&cluster, 7);
    let folder = tempfile::tempdir().expect("a temporary directory");
    let report = folder.path().join("report.html");
    let args = rehearse(&cluster, &showtime, &report, "--buyers 20 --tout 10 --ramp-seconds 1 --force");
    let (status, summary) = Process::start("rehearse", &args).finish();
    assert!(status.success() && summary.starts_with("The cluster held"), "{summary}");
    assert!(summary.contains("Excluding 10 people"), "{summary}");
    let page = std::fs::read_to_string(&report).expect("the report exists");
    for part in ["<dd>30</dd>", "They took 10 places", "of which they kept 0", "In the preview", ">Exclusion<"] {
        assert!(page.contains(part), "{part}: {page}");
    }
    assert_eq!(stored_rehearsals(&cluster), Vec::new());
}

#[test]
#[ignore = "long: just long"]
fn long_killed_rehearsal_is_purged_by_the_cluster() {
    let cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &[]);
    wait_for_level(&cluster, 5);
    let folder = tempfile::tempdir().expect("a temporary directory");
    let args = rehearse(&cluster, &showtime, &folder.path().join("report.html"), "--buyers 3000 --ramp-seconds 600");
    let mut command = Process::start("rehearse", &args);
    let copy = wait_for_buyers(&cluster);

    command.kill();
    assert_eq!(stored_rehearsals(&cluster), [copy]);
    eventually("the copy is purged", || {
        std::thread::sleep(Duration::from_millis(500));
        stored_rehearsals(&cluster).is_empty().then_some(())
    });
}

#[test]
fn rehearsal_is_refused_near_a_real_opening_unless_forced_and_can_be_interrupted() {
    let cluster = Cluster::start(1, 1);
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--method", "draw"]);
    wait_for_level(&cluster, 5);
    let folder = tempfile::tempdir().expect("a temporary directory");
    let report = folder.path().join("report.html");
    let unknown = ShowtimeId::new(GroupId(1), 99).to_string();
    assert!(refusal(&rehearse(&cluster, &unknown, &report, "")).contains("there is no showtime"));
    assert!(refusal(&rehearse(&cluster, &showtime, &report.join("x"), "")).contains("cannot write the report"));
    assert!(refusal(&rehearse(&cluster, &showtime, &report, "--transfer-leadership")).contains("two nodes"));

    let original = cluster.call(&token, "GET", &format!("/showtimes/{showtime}"), &Value::Null);
    let now = jiff::Timestamp::now().as_second();
    let [opens_at, starts_at] = [600, 86_400].map(|secs| jiff::Timestamp::from_second(now + secs).expect("a time"));
    let soon = json!({
        "eventId": original["eventId"], "venueId": original["venueId"], "startsAt": starts_at.to_string(),
        "prices": original["prices"], "sale": {"opensAt": opens_at.to_string()},
    });
    cluster.call(&token, "POST", "/showtimes", &soon);
    assert!(refusal(&rehearse(&cluster, &showtime, &report, "")).contains("or use --force"));
    assert!(stored_rehearsals(&cluster).is_empty() && !report.exists());

    let args = rehearse(&cluster, &showtime, &report, "--force --buyers 10 --ramp-seconds 600");
    let command = Process::start("rehearse", &args);
    eventually("the copy exists", || stored_rehearsals(&cluster).pop());
    command.interrupt();
    let (status, summary) = command.finish();
    assert!(!status.success() && summary.starts_with("The rehearsal was aborted.\n  The operator"), "{summary}");
    assert!(stored_rehearsals(&cluster).is_empty() && report.exists());
}

#[test]
fn rehearsal_is_aborted_when_a_gateway_stops_serving_the_real_showtime() {
    let mut cluster = Cluster::start(1, 1);
    let showtime = cluster.sell(&cluster.token(), &[]);
    wait_for_level(&cluster, 5);
    let folder = tempfile::tempdir().expect("a temporary directory");
    let args = rehearse(&cluster, &showtime, &folder.path().join("report.html"), "--buyers 3000 --ramp-seconds 600");
    let command = Process::start("rehearse", &args);
    wait_for_buyers(&cluster);

    cluster.kill_gateways();
    let (status, summary) = command.finish();
    assert!(!status.success() && summary.contains("stopped serving the real showtime"), "{summary}");
    assert!(stored_rehearsals(&cluster).is_empty());
}

#[test]
fn rehearsal_is_refused_beside_a_busy_sale_that_was_opened_by_hand() {
    let cluster = Cluster::start(1, 1);
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--method", "fifo"]);
    wait_for_level(&cluster, 5);
    cluster.call(&token, "PATCH", &format!("/showtimes/{showtime}/sale"), &json!({"admission": {"ratePerMinute": 1}}));
    for _ in 0..110 {
        let guest = cluster.call(&token, "POST", "/auth/guest", &json!({}));
        cluster.call(
            guest["accessToken"].as_str().expect("a token"),
            "POST",
            &format!("/showtimes/{showtime}/queue/entries"),
            &json!({}),
        );
    }
    let folder = tempfile::tempdir().expect("a temporary directory");
    let error = refusal(&rehearse(&cluster, &showtime, &folder.path().join("report.html"), ""));
    assert!(error.contains(&format!("people wait for {showtime}")), "{error}");
}
