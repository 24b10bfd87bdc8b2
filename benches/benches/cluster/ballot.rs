//! A large ballot on a real cluster: the entries, the draw, the invitations and the end.
//!
//! Entries go through the nodes' interface, with a confirmed address but without an account. The benchmark stands in for
//! the relay, so it sends no emails.

use crate::buyers::next_request;
use crate::gateway::{Gateway, OnSale};
use crate::millis;
use crate::processes::{Nodes, TIMEOUT, capture_output, memory};
use clap::Args;
use futures::{StreamExt, stream};
use serde_json::{Value, json};
use std::sync::Arc;
use std::time::{Duration, Instant};
use vestibule_cluster::ClusterCalls;
use vestibule_engine::{
    AddressKey, Credentials, GetReachable, IdentityCommand, InvitationResult, ShowtimeId, TicketId, UserId, fingerprint,
};

const IN_FLIGHT: usize = 2_000;
const LIMIT: u64 = 4;

#[derive(Debug, Args)]
pub(crate) struct Sizes {
    /// Number of entries.
    #[arg(long, default_value_t = 1_000_000)]
    entries: u64,
    /// Seats of the only date.
    #[arg(long, default_value_t = 60_000)]
    seats: usize,
}

struct Organiser<'a> {
    gateway: &'a Gateway,
    token: &'a str,
}

impl Organiser<'_> {
    async fn call(&self, method: &str, path: &str, body: Value) -> Value {
        let body = if body.is_null() { String::new() } else { body.to_string() };
        let answer = self.gateway.send(method, &format!("/api/v1{path}"), self.token, &body).await;
        let (status, body) = answer.expect("the gateway answers");
        assert!(status < 300, "{method} {path}: {body}");
        serde_json::from_str(&body).expect("the answer is JSON")
    }

    /// Creates a tour with one date like `original`, and a ballot that staff draw. Returns the ballot's round.
    async fn create_ballot(&self, original: ShowtimeId) -> ShowtimeId {
        let like = self.call("GET", &format!("/showtimes/{original}"), Value::Null).await;
        let sale = json!({"beacon": null, "admission": {"ratePerMinute": 600_000}});
        let rounds = json!([{"ballot": {}, "sale": sale}]);
        let tour = json!({"eventId": like["eventId"], "maxSeatsPerBuyer": LIMIT, "rounds": rounds});
        let tour = self.call("POST", "/tours", tour).await;
        let round: ShowtimeId = tour["currentRoundId"].as_str().and_then(|id| id.parse().ok()).expect("an id");
        let starts_at = (jiff::Timestamp::now() + jiff::SignedDuration::from_hours(24 * 200)).to_string();
        let date = json!({"eventId": like["eventId"], "venueId": like["venueId"], "prices": like["prices"], "startsAt": starts_at});
        self.call("POST", &format!("/tours/{}/showtimes", round.tour().expect("a round has a tour")), date).await;
        round
    }
}

async fn enter(cluster: &ClusterCalls, showtime: ShowtimeId, number: u64) {
    let user = UserId::of_account(showtime.group(), fingerprint(&[&number.to_be_bytes()]));
    let address = Some(AddressKey::of_mail(&format!("fan{number}@example.org")));
    let credentials = Credentials { address, ..Credentials::default() };
    let command = IdentityCommand::Qualify { showtime, user, credentials, joins: true };
    cluster.identity(showtime.group(), next_request(), command).await.expect("the entry is accepted");
}

/// Reports each invitation as sent, until `count` winners have one.
async fn invite(cluster: &ClusterCalls, showtime: ShowtimeId, count: u64) {
    let deadline = Instant::now() + TIMEOUT;
    let mut sent = 0;
    while sent < count {
        assert!(Instant::now() < deadline, "only {sent} winners were invited");
        let unsent =
            cluster.read(GetReachable { showtime, from: 1, to: u64::MAX }).await.expect("the group answers").tickets;
        sent += unsent.len() as u64;
        let note =
            |number| cluster.note_invitation(TicketId { queue: showtime.own_queue(), number }, InvitationResult::Sent);
        futures::future::try_join_all(unsent.into_iter().map(note)).await.expect("the group answers");
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

fn largest_node(nodes: &Nodes) -> f64 {
    nodes.pids().into_iter().map(memory).fold(0.0, f64::max)
}

/// Runs the benchmark and prints the results.
pub(crate) async fn run(sizes: &Sizes) {
    let nodes = Nodes::start(1);
    nodes.settle(&nodes.client()).await;
    let gateway = Gateway::start(&nodes).await;
    let original = OnSale::without_queue(&nodes, &gateway, sizes.seats).await;
    let organiser = Organiser { gateway: &gateway, token: &original.token };
    let round = organiser.create_ballot(original.showtime).await;
    let cluster = ClusterCalls::new(nodes.client(), Arc::new(()), TIMEOUT, TIMEOUT);

    let memory_before = largest_node(&nodes);
    let begun = Instant::now();
    stream::iter(0..sizes.entries).for_each_concurrent(IN_FLIGHT, |number| enter(&cluster, round, number)).await;
    let each = (largest_node(&nodes) - memory_before) / sizes.entries as f64;
    println!("{} entries in {:.0?}, with {each:.0} bytes each in the largest node", sizes.entries, begun.elapsed());

    let begun = Instant::now();
    organiser.call("POST", &format!("/showtimes/{round}/queue/open"), Value::Null).await;
    println!("drawn in {:.0} ms", millis(begun.elapsed()));
    let file = nodes.beside().join("draw.json");
    let draw = organiser.call("GET", &format!("/showtimes/{round}/queue/draw"), Value::Null).await;
    std::fs::write(&file, draw.to_string()).expect("a file");
    println!("{}", capture_output(nodes.command().args(["draw", "verify"]).arg(&file)));

    let tour = format!("/tours/{}", round.tour().expect("a round has a tour"));
    let free = organiser.call("GET", &tour, Value::Null).await["dates"][0]["available"].as_u64().expect("a number");
    let winners = sizes.entries.min(original.seats.len() as u64 / LIMIT);
    let begun = Instant::now();
    invite(&cluster, round, winners).await;
    println!("{winners} winners invited in {:.0?}", begun.elapsed());

    let begun = Instant::now();
    organiser.call("POST", &format!("/showtimes/{round}/queue/close"), Value::Null).await;
    println!("ended in {:.0} ms; largest node {:.0} MB", millis(begun.elapsed()), largest_node(&nodes) / 1e6);
    let ballot = organiser.call("GET", &format!("{tour}/rounds/{round}/ballot"), Value::Null).await;
    assert_eq!(ballot["entries"], sizes.entries, "every entry took part");
    assert!(ballot["invited"].as_u64() <= Some(free / LIMIT), "every winner has seats: {ballot}");
}
