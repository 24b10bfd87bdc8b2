//! A cluster that is too full to publish gets more nodes, and publishes again without any command.

use crate::buyers::Crowd;
use crate::membership::voter_group_count;
use crate::support::{Cluster, GROUPS, Origin, eventually, group_of, http_request, run_serially};
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};

const MEMORY_MIB: u64 = 112;
/// Publishing stops at 80% of the limit, and resumes below 75%.
const FILLED_PERCENT: u64 = 85;
const CODES_PER_BATCH: usize = 10_000;
/// A sale takes no more codes.
const BATCHES_MAX: usize = 200;
/// A node needs extra memory for some seconds after its start, so only this many refusals in a row show that it is full.
const REFUSALS_MIN: usize = 20;
/// A node that sends or receives a shard can take a minute to return the memory that it needed for that.
const RELIEF_TIMEOUT: Duration = Duration::from_secs(240);
/// Every attempt that succeeds adds a performance, so the attempts are spaced.
const PUBLISH_INTERVAL: Duration = Duration::from_millis(500);

/// An organiser who publishes performances of one event.
struct Organiser {
    token: String,
    event: Value,
    venue: Value,
    attempts: i64,
}

/// A sale, and the access codes that it has acknowledged.
struct Sale {
    showtime: String,
    /// One code of each batch.
    samples: Vec<String>,
}

impl Organiser {
    fn new(cluster: &Cluster) -> Self {
        let token = cluster.token();
        let event = cluster.call(&token, "POST", "/events", &json!({"title": "Concert"}))["eventId"].take();
        let areas = json!([{"name": "Floor", "capacity": 100, "category": "A"}]);
        let hall = json!({"name": "Hall", "city": "Ulm", "country": "DE", "timeZone": "UTC", "areas": areas});
        let venue = cluster.call(&token, "POST", "/venues", &hall)["venueId"].take();
        Self { token, event, venue, attempts: 0 }
    }

    /// Publishes a performance and returns its id, or `None` if the answer is `short_of_memory`.
    fn publish(&mut self, cluster: &Cluster) -> Option<String> {
        self.attempts += 1;
        let starts_at = Timestamp::now() + SignedDuration::from_hours(30 * 24 + 6 * self.attempts);
        let body = json!({
            "eventId": self.event,
            "venueId": self.venue,
            "startsAt": starts_at.strftime("%FT%TZ").to_string(),
            "prices": {"A": {"amount": 5_000, "currency": "EUR"}},
            "sale": {"method": "fifo", "opensAt": null},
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
        let is_refused = self.publish(cluster).is_none();
        if is_refused {
            std::thread::sleep(PUBLISH_INTERVAL);
        }
        is_refused
    }

    /// Adds access codes to one sale in each shard, in turn, until an empty node and the groups' data make [`FILLED_PERCENT`].
    /// The memory in use would not tell when to stop, because it includes the cache of the rows just written.
    fn fill(&mut self, cluster: &Cluster) -> Vec<Sale> {
        let mut by_group = BTreeMap::new();
        eventually("every shard has a sale", || {
            let showtime = self.publish(cluster).expect("an empty cluster has enough memory");
            by_group.insert(group_of(&showtime), Sale { showtime, samples: Vec::new() });
            (by_group.len() as u64 == GROUPS).then_some(())
        });
        let mut sales: Vec<Sale> = by_group.into_values().collect();
        let empty_mib = memory_mib(cluster).into_values().min().expect("a node answers");
        for _ in 0..BATCHES_MAX {
            for sale in &mut sales {
                let added = cluster.call(&self.token, "POST", &sale.codes_path(), &json!({"count": CODES_PER_BATCH}));
                sale.samples.push(added["codes"][0].as_str().expect("a code").to_owned());
            }
            if empty_mib + data_mib(cluster) >= MEMORY_MIB * FILLED_PERCENT / 100 {
                return sales;
            }
        }
        panic!("all codes together take only {} MiB", data_mib(cluster));
    }
}

impl Sale {
    fn codes_path(&self) -> String {
        format!("/showtimes/{}/invitation-codes", self.showtime)
    }

    fn code_count(&self) -> usize {
        self.samples.len() * CODES_PER_BATCH
    }

    fn check(&self, cluster: &Cluster, token: &str) {
        let path = self.codes_path();
        assert_eq!(cluster.call(token, "GET", &path, &Value::Null)["total"], self.code_count(), "{path}");
        for code in &self.samples {
            let found = cluster.call(token, "GET", &format!("{path}/lookup?code={code}"), &Value::Null);
            assert_eq!(found["state"], "unused", "{code}");
        }
    }
}

/// The memory that each node uses, by its id.
fn memory_mib(cluster: &Cluster) -> BTreeMap<u64, u64> {
    let used = |node: &Value| Some((node["node"].as_u64()?, node["memoryUsedBytes"].as_u64()? >> 20));
    cluster.status().iter().filter_map(used).collect()
}

/// The most memory that the replicas of one node take, by their own estimate.
fn data_mib(cluster: &Cluster) -> u64 {
    let of_node = |node: &Value| {
        let groups = node["groups"].as_array().expect("a report has groups");
        groups.iter().map(|group| group["memoryBytes"].as_u64().expect("a number")).sum::<u64>()
    };
    cluster.status().iter().map(of_node).max().unwrap_or(0) >> 20
}

#[test]
fn full_cluster_publishes_again_after_nodes_are_added() {
    let _turn = run_serially();
    let mut cluster = Cluster::start(3, 1);
    let mut organiser = Organiser::new(&cluster);
    let sales = organiser.fill(&cluster);
    let arena = cluster.sell_arena(&organiser.token, 20_000);
    // The limit comes last, because a node that is filled this fast needs several times as much for a minute.
    cluster.use_node_args(&["--memory-mib", &MEMORY_MIB.to_string()]);
    for id in 1..=3 {
        cluster.stop_node(id);
        cluster.start_node(id);
        cluster.wait_until_caught_up(id);
    }
    eventually("publishing stays refused", || (0..REFUSALS_MIN).all(|_| organiser.is_refused(&cluster)).then_some(()));
    let codes: usize = sales.iter().map(Sale::code_count).sum();
    eprintln!("{codes} codes stop publishing; the nodes use {:?} of {MEMORY_MIB} MiB", memory_mib(&cluster));

    let crowd = Crowd::start(&cluster, &arena);
    let began = Instant::now();
    let added = [(); 3].map(|()| cluster.start_another(Origin::Joins));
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
    sales.iter().for_each(|sale| sale.check(&cluster, &organiser.token));
}
