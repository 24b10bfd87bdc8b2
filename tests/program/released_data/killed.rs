//! Each release was killed during a sale. The current version must recover what the release acknowledged, finish what
//! it began, and accept the codes and links that it issued. `tests/writes/record_killed.py` records the data.

use super::{CLUSTER, ReleasedCluster, Start, check_replay, ctl, differences, get_json, replay_until};
use crate::support::released::{self, Release};
use crate::support::{eventually, http_request, vestibule};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::Path;
use std::time::Duration;
use vestibule_engine::{
    Directory, GetEventShowtimes, GetOrderRecords, GroupId, LEVEL_SERVED_MIN, OrderId, OrderSelection, Shard,
    ShowtimeRecord, ShowtimeState, StateMachine, Timestamp, TypedQuery, codec, order_part,
};
use vestibule_raft::checkpoint::Checkpoints;
use vestibule_raft::data::DataDir;
use vestibule_raft::seams::{Spawner, SystemIds, ThreadSpawner};
use vestibule_raft::state::GroupState;

/// The time from the kill to the upgrade. A pending refund is polled again after ten minutes.
const DOWNTIME_MILLIS: u64 = 11 * 60_000;
const REDIRECTS_MAX: usize = 5;

/// The content of `killed.json`, which the recorder explains.
#[derive(Deserialize)]
struct Killed {
    showtime: String,
    killed_at: u64,
    last_order: String,
    refunded_order: String,
    published_event: Option<String>,
    codes: Vec<String>,
    last_codes: Vec<String>,
    links: Vec<Link>,
    answers: Vec<Answer>,
}

#[derive(Debug, Deserialize)]
struct Link {
    kind: LinkKind,
    path: String,
    shows: String,
    form: Option<BTreeMap<String, String>>,
}

#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(rename_all = "lowercase")]
enum LinkKind {
    Order,
    Transfer,
    Invitation,
    Confirmation,
}

#[derive(Deserialize)]
struct Answer {
    path: String,
    token: Option<String>,
    body: Value,
}

impl Killed {
    fn of(release: Release) -> Self {
        let recorded = release.recorded_response("killed").expect("every release has a killed.json");
        let killed: Self = serde_json::from_value(recorded).expect("the recorder's format");
        // The first release had neither codes nor links, and published one date at a time.
        if release != released::FIRST {
            assert!(!killed.codes.is_empty() && !killed.last_codes.is_empty() && !killed.links.is_empty());
            assert!(killed.published_event.is_some());
        }
        killed
    }

    fn upgraded_at(&self) -> Timestamp {
        Timestamp(self.killed_at + DOWNTIME_MILLIS)
    }

    fn check_answers(&self, world: &ReleasedCluster) {
        let compare = |answer: &Answer| {
            let token = answer.token.as_ref().unwrap_or(&world.token);
            differences(&answer.path, &answer.body, &get_json(world.http, token, &answer.path))
        };
        let wrong: Vec<String> = self.answers.iter().flat_map(compare).collect();
        assert!(wrong.is_empty(), "{wrong:#?}");
    }

    /// Shows that only the log has the last order.
    fn check_checkpoints_lack_last_order(&self, data: &Path) {
        let order: OrderId = self.last_order.parse().expect("an order's id");
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
        for id in 1..=3 {
            let node = DataDir::open(&data.join(format!("node{id}")), CLUSTER, id, &SystemIds).expect("a node's data");
            let store = node.checkpoint_store().expect("sled opens");
            let (checkpoints, task) = Checkpoints::new(store, node.owner(), Duration::from_secs(1));
            ThreadSpawner.spawn_blocking_task("checkpointer", Box::pin(task)).expect("a thread");
            let state = runtime.block_on(GroupState::open(order.group(), &checkpoints)).expect("a good checkpoint");
            let query = GetOrderRecords { ids: vec![order], parts: order_part::View::parts() };
            let (answer, _) = state.query(&codec::encode(&query.into_wire())).expect("an answer");
            let records =
                GetOrderRecords::unpack(codec::decode(&answer).expect("a valid answer")).expect("order records");
            assert!(records.is_empty(), "node {id} has stored the order");
        }
    }

    /// Shows that the kill interrupted the refund and the publication. Returns the dates of its event.
    fn check_work_was_unfinished(&self, world: &ReleasedCluster) -> Vec<ShowtimeRecord> {
        let (node, _) = &world.nodes[0];
        let killed_at = Timestamp(self.killed_at);
        let order: OrderId = self.refunded_order.parse().expect("an order's id");
        let (shard, _) = world.runtime.block_on(replay_until::<Shard>(&node.log(order.group()), killed_at));
        let records = shard.ask(GetOrderRecords { ids: vec![order], parts: order_part::View::parts() });
        let order = records.expect("an answer").remove(0).unpack::<order_part::View>().expect("the order's view");
        assert_eq!(order.refunded.amount, 0, "the refund was finished before the kill");

        let Some(event) = &self.published_event else { return Vec::new() };
        let (directory, _) =
            world.runtime.block_on(replay_until::<Directory>(&node.log(GroupId::DIRECTORY), killed_at));
        let dates = directory.ask(GetEventShowtimes(event.parse().expect("an event's id"))).expect("an answer");
        let is_unfinished = dates.iter().any(|date| date.state == ShowtimeState::Provisioning);
        assert!(is_unfinished, "the publication was finished before the kill");
        dates
    }

    fn check_work_is_finished(&self, world: &ReleasedCluster, date_count: usize) {
        let get = |path: &str| get_json(world.http, &world.token, path);
        let order = eventually("the refund is paid", || {
            Some(get(&format!("/orders/{}", self.refunded_order))).filter(|order| order["state"] == "refunded")
        });
        assert_eq!(order["refunded"], order["captured"]);
        let payments = order["payments"].as_array().expect("payments");
        assert_eq!(payments.iter().filter(|payment| payment["refund"] == true).count(), 1, "{order}");

        let Some(event) = &self.published_event else { return };
        let dates = eventually("all dates are published", || {
            let dates = get(&format!("/events/{event}"))["showtimes"].as_array()?.clone();
            (dates.len() == date_count && dates.iter().all(|date| date["state"] == "active")).then_some(dates)
        });
        for date in dates {
            let seats = get(&format!("/showtimes/{}/seats", date["showtimeId"].as_str().expect("an id")));
            assert_eq!(seats["states"]["Stalls-A-1"], "available");
        }
    }

    /// Before level 5 a publication stored no job, so the organiser, who got no answer, must publish the draft again.
    fn publish_again(world: &ReleasedCluster, dates: &[ShowtimeRecord]) {
        // The first new date has the draft's id.
        let id = dates[1].showtime;
        let head = format!("POST /api/v1/showtimes/{id}/publish HTTP/1.1\r\nAuthorization: Bearer {}", world.token);
        let answer = request_when_available(world.http, &head, "");
        assert!(answer.starts_with("HTTP/1.1 200"), "{answer}");
    }

    /// Scans each code once, and expects this result.
    fn check_scans(&self, world: &ReleasedCluster, codes: &[String], expected: &str) {
        let head = format!(
            "POST /api/v1/showtimes/{}/checkins HTTP/1.1\r\nAuthorization: Bearer {}\r\nContent-Type: application/json",
            self.showtime, world.token
        );
        for code in codes {
            let nonce = format!("{:x}", crc32c::crc32c(code.as_bytes()));
            let scan = json!({"code": code, "door": "North", "nonce": nonce});
            let answer = request_when_available(world.http, &head, &scan.to_string());
            assert!(answer.contains(&format!(r#""result":"{expected}""#)), "{code}: {answer}");
        }
    }
}

fn request_when_available(http: SocketAddr, head: &str, body: &str) -> String {
    eventually("the cluster answers", || {
        Some(http_request(http, head, body)).filter(|answer| !answer.starts_with("HTTP/1.1 503"))
    })
}

/// A browser without scripts, on a device that has never visited the site.
struct Browser {
    http: SocketAddr,
    cookies: BTreeMap<String, String>,
}

impl Browser {
    /// Follows redirects, and returns the last response.
    fn request(&mut self, method: &str, path: &str, form: &str) -> String {
        let mut response = self.send(method, path, form);
        for _ in 0..REDIRECTS_MAX {
            let Some(location) = headers(&response, "location").next().map(str::to_owned) else { return response };
            response = self.send("GET", location.split('#').next().unwrap_or_default(), "");
        }
        panic!("{path} redirects more than {REDIRECTS_MAX} times");
    }

    fn send(&mut self, method: &str, path: &str, form: &str) -> String {
        let cookies: Vec<String> = self.cookies.iter().map(|(name, value)| format!("{name}={value}")).collect();
        let head = format!(
            "{method} {path} HTTP/1.1\r\nAccept: text/html\r\nSec-Fetch-Site: same-origin\r\nCookie: {}\r\n\
             Content-Type: application/x-www-form-urlencoded",
            cookies.join("; ")
        );
        let response = request_when_available(self.http, &head, form);
        let cookies = headers(&response, "set-cookie").filter_map(|cookie| cookie.split(';').next()?.split_once('='));
        self.cookies.extend(cookies.map(|(name, value)| (name.to_owned(), value.to_owned())));
        response
    }
}

fn headers<'a>(response: &'a str, name: &'a str) -> impl Iterator<Item = &'a str> {
    let head = response.lines().take_while(|line| !line.is_empty());
    head.filter_map(move |line| line.strip_prefix(name)?.strip_prefix(": "))
}

/// The value of the first attribute that starts with `start`.
fn attribute(html: &str, start: &str) -> Option<String> {
    let (value, _) = html.split_once(start)?.1.split_once('"')?;
    Some(value.replace("&#x2f;", "/").replace("&amp;", "&"))
}

impl Link {
    /// Opens the link, and submits its form. Returns the last response as an error unless it shows the expected text.
    fn open(&self, http: SocketAddr) -> Result<(), String> {
        let mut browser = Browser { http, cookies: BTreeMap::new() };
        let mut page = browser.request("GET", &self.path, "");
        if let Some(fields) = &self.form
            && page.starts_with("HTTP/1.1 200")
        {
            let (_, main) = page.split_once("<main").expect("every page has a main element");
            let Some(action) = attribute(main, r#"method="post" action=""#) else { return Err(page) };
            let key = attribute(main, r#"name="key" value=""#).map(|key| ("key", key));
            let form = form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).extend_pairs(key).finish();
            page = browser.request("POST", &action, &form);
        }
        let is_shown = page.replace('\u{a0}', " ").contains(&self.shows);
        if page.starts_with("HTTP/1.1 200") && is_shown { Ok(()) } else { Err(page) }
    }

    /// As `docs/operations/restore.md` says.
    fn survives_restore(&self) -> bool {
        match self.kind {
            LinkKind::Order | LinkKind::Transfer => true,
            LinkKind::Invitation | LinkKind::Confirmation => false,
        }
    }
}

/// Starts the current version on the data, and holds the cluster version.
fn check_with_a_hold(release: Release, killed: &Killed) {
    let root = tempfile::tempdir().expect("a temporary directory");
    let start = Start { holds_level: true, ..Start::at(Timestamp(killed.killed_at + 1_000)) };
    let world = ReleasedCluster::start(&release.killed_data(root.path()), start);
    killed.check_answers(&world);
    eventually("all groups can sell", || world.is_at_level(LEVEL_SERVED_MIN).then_some(()));
    killed.check_answers(&world);
}

fn check_after_the_raise(release: Release, killed: &Killed) {
    let root = tempfile::tempdir().expect("a temporary directory");
    let world = ReleasedCluster::start(&release.killed_data(root.path()), Start::at(killed.upgraded_at()));
    world.wait_for_raise();
    killed.check_answers(&world);
    let dates = killed.check_work_was_unfinished(&world);
    if killed.published_event.is_some() && release.level() < 5 {
        Killed::publish_again(&world, &dates);
    }
    killed.check_work_is_finished(&world, dates.len());
    for link in &killed.links {
        link.open(world.http).unwrap_or_else(|page| panic!("{link:?}: {page}"));
    }
    killed.check_scans(&world, &killed.codes, "valid");
    killed.check_scans(&world, &killed.last_codes, "valid");
    check_replay(&world, &ctl(&["verify-backup"], &root.path().join("backup")));
}

/// Kills all nodes once the directory has been raised, and starts only two of them again.
fn check_after_a_crash_during_the_raise(release: Release, killed: &Killed) {
    let root = tempfile::tempdir().expect("a temporary directory");
    let data = release.killed_data(root.path());
    ReleasedCluster::crash_during_the_raise(&data, &Start::at(killed.upgraded_at()));
    let at = Timestamp(killed.upgraded_at().0 + DOWNTIME_MILLIS);
    let world = ReleasedCluster::start(&data, Start { dead_node: Some(3), ..Start::at(at) });
    killed.check_scans(&world, &killed.last_codes, "valid");
    world.check_sells(&killed.showtime);
}

/// Restores the backup that the release took before the last order.
fn check_after_a_restore(release: Release, killed: &Killed) {
    let root = tempfile::tempdir().expect("a temporary directory");
    release.killed_data(root.path());
    // The node gets another address when it starts.
    let address = "node1.invalid:7101";
    let mut restore = vestibule(&["ctl", "restore", "--from", "backup", "--data", "restored/node1", "--id", "1"]);
    restore.args(["--cluster", "restored", "--peers", &format!("1={address}")]).current_dir(root.path());
    let output = restore.output().expect("the binary runs");
    assert!(output.status.success(), "{output:?}");
    let data = root.path().join("restored");
    std::fs::write(data.join("demo.json"), json!({"nodes": {"1": address}, "groups": 2}).to_string()).expect("a file");

    let world = ReleasedCluster::start(&data, Start { cluster: "restored", ..Start::at(killed.upgraded_at()) });
    world.wait_for_raise();
    for link in &killed.links {
        let opened = link.open(world.http);
        assert_eq!(opened.is_ok(), link.survives_restore(), "{link:?}: {opened:?}");
    }
    killed.check_scans(&world, &killed.codes, "valid");
    killed.check_scans(&world, &killed.last_codes, "notFound");
    world.check_sells(&killed.showtime);
}

fn check(release: Release) {
    let killed = Killed::of(release);
    let root = tempfile::tempdir().expect("a temporary directory");
    killed.check_checkpoints_lack_last_order(&release.killed_data(root.path()));
    check_with_a_hold(release, &killed);
    check_after_the_raise(release, &killed);
    check_after_a_crash_during_the_raise(release, &killed);
    if release != released::FIRST {
        check_after_a_restore(release, &killed);
    }
}

#[test]
fn first_release_loses_nothing_in_a_kill() {
    check(released::FIRST);
}

#[test]
fn second_release_loses_nothing_in_a_kill() {
    check(released::SECOND);
}

#[test]
fn third_release_loses_nothing_in_a_kill() {
    check(released::THIRD);
}

#[test]
fn fourth_release_loses_nothing_in_a_kill() {
    check(released::FOURTH);
}

#[test]
fn fifth_release_loses_nothing_in_a_kill() {
    check(released::FIFTH);
}

#[test]
fn sixth_release_loses_nothing_in_a_kill() {
    check(released::SIXTH);
}
