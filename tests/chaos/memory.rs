//! A cluster that is too full to publish gets more nodes, and publishes again without any command.

use crate::buyers::Crowd;
use crate::membership::voter_group_count;
use crate::support::{Cluster, Origin, PROGRAM, eventually, http_request, run_serially, vestibule};
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::Path;
use std::time::{Duration, Instant};

/// The nodes get a limit of which they use this much. Publishing stops at 80%, and resumes below 75%.
const FILLED_PERCENT: u64 = 87;
const SHARDS: u64 = 12;
/// A shard keeps one copy of each seating plan that it sells, so every further stadium adds to each shard.
const STADIUM_SEATS: usize = 50_000;
const HALL_SEATS: usize = 1_000;
/// With these, a node uses about 275 MiB.
const STADIUMS: usize = 10;
/// Three would not do: the buffers and caches for the running sale take about 100 MiB on each of its nodes.
const NODES_ADDED: usize = 6;
/// A node has freed what it needed for starting once its memory has not fallen for this long.
const SETTLED_AFTER: Duration = Duration::from_secs(20);
/// A node needs extra memory for some seconds after its start, so only this many refusals in a row show that it is full.
const REFUSALS_MIN: usize = 20;
/// A node that sends or receives a shard can take a minute to return the memory that it needed for that.
const RELIEF_TIMEOUT: Duration = Duration::from_secs(420);
/// Every attempt that succeeds adds a performance, and a status takes processor time, so both are spaced.
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// An organiser who publishes performances of one event.
struct Organiser {
    token: String,
    event: Value,
    /// A small venue, whose performances take hardly any memory.
    hall: Value,
    attempts: i64,
}

/// A performance in a stadium.
struct Sale {
    showtime: String,
    seats: usize,
}

impl Organiser {
    fn new(cluster: &Cluster) -> Self {
        let token = cluster.token();
        let event = cluster.call(&token, "POST", "/events", &json!({"title": "Concert"}))["eventId"].take();
        let hall = create_venue(cluster, &token, HALL_SEATS);
        Self { token, event, hall, attempts: 0 }
    }

    /// Publishes a performance and returns its id, or `None` if the answer is `short_of_memory`.
    fn publish(&mut self, cluster: &Cluster, venue: &Value) -> Option<String> {
        self.attempts += 1;
        let starts_at = Timestamp::now() + SignedDuration::from_hours(30 * 24 + 6 * self.attempts);
        let price = json!({"amount": 5_000, "currency": "EUR"});
        let body = json!({
            "eventId": self.event,
            "venueId": venue,
            "startsAt": starts_at.strftime("%FT%TZ").to_string(),
            "prices": {"Premium": price, "Floor": price, "Lower": price, "Upper": price},
            // The sale has long been open, because a large opening would freeze the moves.
            "sale": {"method": "passthrough", "opensAt": "2020-01-01T10:00:00Z"},
        });
        let head = format!(
            "POST /api/v1/showtimes HTTP/1.1\r\nAuthorization: Bearer {}\r\nContent-Type: application/json\r\n\
             Idempotency-Key: publish-{}",
            self.token, self.attempts
        );
        eventually("publishing is accepted or refused", || {
            let answer = http_request(cluster.http_address(), &head, &body.to_string());
            if answer.starts_with("HTTP/1.1 503") {
                return answer.contains(r#""short_of_memory""#).then_some(None);
            }
            assert!(answer.starts_with("HTTP/1.1 201"), "{answer}");
            let (_, created) = answer.split_once("\r\n\r\n").expect("the response has a header section");
            let created: Value = serde_json::from_str(created).expect("JSON");
            Some(Some(created["showtimeId"].as_str().expect("an id").to_owned()))
        })
    }

    /// Tries to publish once, and pauses after a refusal.
    fn is_refused(&mut self, cluster: &Cluster) -> bool {
        let is_refused = self.publish(cluster, &self.hall.clone()).is_none();
        if is_refused {
            std::thread::sleep(POLL_INTERVAL);
        }
        is_refused
    }

    /// Publishes as many performances in each stadium as there are shards.
    fn fill(&mut self, cluster: &Cluster) -> Vec<Sale> {
        let mut sales = Vec::new();
        for seats in STADIUM_SEATS..STADIUM_SEATS + STADIUMS {
            let stadium = create_venue(cluster, &self.token, seats);
            for _ in 0..SHARDS {
                let showtime = self.publish(cluster, &stadium).expect("the nodes have no limit yet");
                sales.push(Sale { showtime, seats });
            }
        }
        sales
    }
}

impl Sale {
    /// Checks that the shard still has the performance, by holding its best seat.
    fn check(&self, cluster: &Cluster, buyer: &str) {
        let path = format!("/showtimes/{}", self.showtime);
        assert_eq!(cluster.call(buyer, "GET", &path, &Value::Null)["seats"], self.seats);
        let hold = cluster.call(buyer, "POST", &format!("{path}/holds"), &json!({"best": {"quantity": 1}}));
        assert!(hold["holdId"].is_string(), "{hold}");
    }
}

/// Creates a venue with the sample plan of an arena, and returns its id.
fn create_venue(cluster: &Cluster, token: &str, seats: usize) -> Value {
    let output = vestibule(&["plan", "arena", "--seats", &seats.to_string()]).output().expect("the binary runs");
    let plan: Value = serde_json::from_slice(&output.stdout).expect("a plan is JSON");
    let name = format!("Arena for {seats}");
    let venue = json!({"name": name, "city": "Ulm", "country": "DE", "timeZone": "UTC", "plan": plan});
    cluster.call(token, "POST", "/venues", &venue)["venueId"].take()
}

/// The memory that each node uses, by its id.
fn memory_mib(cluster: &Cluster) -> BTreeMap<u64, u64> {
    let used = |node: &Value| Some((node["node"].as_u64()?, node["memoryUsedBytes"].as_u64()? >> 20));
    cluster.status().iter().filter_map(used).collect()
}

fn restart(cluster: &mut Cluster, id: usize) {
    cluster.stop_node(id);
    cluster.start_node(id);
    cluster.wait_until_caught_up(id);
}

/// The memory that a node needs for its data, measured after a restart.
fn needed_mib(cluster: &mut Cluster) -> u64 {
    restart(cluster, 1);
    let mut lowest = u64::MAX;
    let mut fell_at = Instant::now();
    eventually("the node's memory settles", || {
        std::thread::sleep(POLL_INTERVAL);
        let used = *memory_mib(cluster).get(&1)?;
        if used + 2 < lowest {
            lowest = used;
            fell_at = Instant::now();
        }
        (fell_at.elapsed() >= SETTLED_AFTER).then_some(lowest)
    })
}

#[test]
fn full_cluster_publishes_again_after_nodes_are_added() {
    let _turn = run_serially();
    let mut cluster = Cluster::start_with_groups(Path::new(PROGRAM), 3, 1, SHARDS);
    let mut organiser = Organiser::new(&cluster);
    let sales = organiser.fill(&cluster);
    let arena = cluster.sell_arena(&organiser.token, 20_000);
    let limit_mib = needed_mib(&mut cluster) * 100 / FILLED_PERCENT;
    cluster.use_node_args(&["--memory-mib", &limit_mib.to_string()]);
    (1..=3).for_each(|id| restart(&mut cluster, id));
    eventually("publishing stays refused", || (0..REFUSALS_MIN).all(|_| organiser.is_refused(&cluster)).then_some(()));
    eprintln!(
        "{} stadium dates stop publishing; the nodes use {:?} of {limit_mib} MiB",
        sales.len(),
        memory_mib(&cluster)
    );

    let crowd = Crowd::start(&cluster, &arena);
    let began = Instant::now();
    let added = [(); NODES_ADDED].map(|()| cluster.start_another(Origin::Joins));
    let mut printed_at = began;
    while organiser.is_refused(&cluster) {
        assert!(began.elapsed() < RELIEF_TIMEOUT, "publishing is still refused: {}", cluster.try_ctl(&["status"]).1);
        if printed_at.elapsed() >= Duration::from_secs(20) {
            printed_at = Instant::now();
            eprintln!("after {:.0?} the nodes use {:?} MiB", began.elapsed(), memory_mib(&cluster));
        }
    }
    eprintln!("after {:.1?} publishing is accepted; the nodes use {:?} MiB", began.elapsed(), memory_mib(&cluster));
    let replicas = || added.map(|id| voter_group_count(&cluster, id));
    assert!(replicas().iter().sum::<usize>() > 0, "the first nodes had room without the new ones");

    eventually("every new node has a shard, and the cluster is healthy", || {
        (!replicas().contains(&0) && cluster.try_ctl(&["status"]).0).then_some(())
    });
    eprintln!("after {:.1?} all nodes have shards, and use {:?} MiB", began.elapsed(), memory_mib(&cluster));
    crowd.finish().check(&cluster);
    let guest = cluster.call(&organiser.token, "POST", "/auth/guest", &Value::Null);
    let buyer = guest["accessToken"].as_str().expect("a token");
    sales.iter().for_each(|sale| sale.check(&cluster, buyer));
}
