//! Network partitions, with each node in its own network namespace.

use crate::buyers::Crowd;
use crate::support::{Cluster, eventually, http_request, vestibule_in};
use crate::{group_of, repetitions, run, run_serially};
use serde_json::Value;
use std::net::SocketAddr;
use std::time::{Duration, Instant};

const NODES: usize = 3;

/// A bridge with a network namespace on each port. Everything is removed on drop.
struct Network {
    number: u32,
}

impl Network {
    /// Creates the network. Names contain the process id to avoid clashes with other tests; interface names must be
    /// short.
    fn create() -> Result<Self, String> {
        let network = Self { number: std::process::id() };
        let bridge = network.bridge();
        let subnet = network.subnet();
        run(&["ip", "link", "add", &bridge, "type", "bridge"])?;
        run(&["ip", "address", "add", &format!("{subnet}.254/24"), "dev", &bridge])?;
        run(&["ip", "link", "set", &bridge, "up"])?;
        for node in 1..=NODES {
            let namespace = network.namespace(node);
            let port = network.port(node);
            let inside = ["ip", "-n", &namespace];
            let within = |more: &[&str]| run(&[&inside[..], more].concat());
            run(&["ip", "netns", "add", &namespace])?;
            run(&["ip", "link", "add", &port, "type", "veth", "peer", "name", "eth0", "netns", &namespace])?;
            run(&["ip", "link", "set", &port, "master", &bridge, "up"])?;
            within(&["address", "add", &format!("{subnet}.{node}/24"), "dev", "eth0"])?;
            within(&["link", "set", "eth0", "up"])?;
            within(&["link", "set", "lo", "up"])?;
        }
        Ok(network)
    }

    fn bridge(&self) -> String {
        format!("vb{}", self.number)
    }

    fn port(&self, node: usize) -> String {
        format!("vp{}n{node}", self.number)
    }

    fn namespace(&self, node: usize) -> String {
        format!("vestibule-{}-{node}", self.number)
    }

    fn subnet(&self) -> String {
        format!("10.{}.{}", 200 + self.number / 256 % 50, self.number % 256)
    }

    fn addresses(&self) -> Vec<SocketAddr> {
        let address = |node| format!("{}.{node}:7100", self.subnet()).parse().expect("an address");
        (1..=NODES).map(address).collect()
    }

    /// Drops a node's traffic to the host, where the gateway runs. Its traffic to other nodes is unaffected.
    fn block_host(&self, node: usize) {
        self.route(node, "add").expect("a route can be added");
    }

    fn unblock_host(&self, node: usize) {
        self.route(node, "delete").expect("the route can be removed");
    }

    fn route(&self, node: usize, change: &str) -> Result<(), String> {
        let here = format!("{}.254/32", self.subnet());
        run(&["ip", "-n", &self.namespace(node), "route", change, "blackhole", &here])
    }

    fn disconnect(&self, node: usize) {
        run(&["ip", "link", "set", &self.port(node), "down"]).expect("the cable can be pulled");
    }

    fn reconnect(&self, node: usize) {
        run(&["ip", "link", "set", &self.port(node), "up"]).expect("the cable can be plugged in");
    }
}

impl Drop for Network {
    fn drop(&mut self) {
        // Deleting a namespace also removes its veth pair. Ignore errors, because some parts may not exist.
        for node in 1..=NODES {
            let _ = run(&["ip", "netns", "delete", &self.namespace(node)]);
        }
        let _ = run(&["ip", "link", "delete", &self.bridge()]);
    }
}

/// Runs `ctl` where only one node can be reached. Returns whether it succeeded, and its output.
fn ctl_in_namespace(network: &Network, cluster: &Cluster, node: usize, args: &[&str]) -> (bool, Vec<u8>) {
    let nodes = cluster.node_address(node);
    let plain = "--insecure-plaintext";
    let args = [&["ctl"], args, &["--nodes", &nodes, plain]].concat();
    let output = vestibule_in(&network.namespace(node), &args).output().expect("the binary runs");
    (output.status.success(), output.stdout)
}

/// Whether a command that is sent to this node is carried out.
fn accepts_commands(network: &Network, cluster: &Cluster, node: usize) -> bool {
    ctl_in_namespace(network, cluster, node, &["token", "--organisation", "Isolated organisation", "--create"]).0
}

/// Whether the node answers a linearizable query: `status` reads the node list.
fn answers_queries(network: &Network, cluster: &Cluster, node: usize) -> bool {
    let (_, overview) = ctl_in_namespace(network, cluster, node, &["status", "--json"]);
    let overview: Value = serde_json::from_slice(&overview).expect("JSON");
    assert!(overview["reports"][0]["groups"].is_array(), "the node itself is there: {overview}");
    overview["nodes"].as_array().is_some_and(|nodes| !nodes.is_empty())
}

#[test]
fn gateway_partitioned_from_the_leader_keeps_selling() {
    let _turn = run_serially();
    let network = match Network::create() {
        Ok(network) => network,
        Err(reason) => {
            vestibule_servers::skip_test(format!("no network namespace can be created: {reason}"));
            return;
        }
    };
    let namespaces = (1..=NODES).map(|node| network.namespace(node)).collect();
    let mut cluster = Cluster::in_namespaces(namespaces, network.addresses());
    let token = cluster.token();
    let showtime = cluster.sell_arena(&token, repetitions(12_000, 40_000));
    let crowd = Crowd::start(&cluster, &showtime);
    crowd.wait_for_responses(20);
    let leader = cluster.leader(group_of(&showtime));
    network.block_host(leader);
    let began = Instant::now();
    crowd.wait_for_responses(100);
    let took = began.elapsed();
    assert!(took < Duration::from_secs(10), "the next hundred answers took {took:?}");
    eventually("the gateway reports the unreachable node", || {
        let ready = http_request(cluster.http_address(), "GET /health/ready HTTP/1.1", "");
        ready.contains(&format!("\"unreachedNodes\":[{leader}]")).then_some(())
    });
    crowd.wait_for_responses(100);
    network.unblock_host(leader);
    crowd.wait_for_responses(20);
    assert_eq!(cluster.leader(group_of(&showtime)), leader, "the leader did not change");
    eprintln!("without the leader in reach, a hundred answers took {took:?}");
    crowd.finish().check(&cluster);
    // Kill the nodes before their networks are removed.
    (1..=NODES).for_each(|id| cluster.kill_node(id));
}

#[test]
fn only_the_majority_serves_until_the_partition_heals() {
    let _turn = run_serially();
    let network = match Network::create() {
        Ok(network) => network,
        Err(reason) => {
            vestibule_servers::skip_test(format!("no network namespace can be created: {reason}"));
            return;
        }
    };
    let namespaces = (1..=NODES).map(|node| network.namespace(node)).collect();
    let mut cluster = Cluster::in_namespaces(namespaces, network.addresses());
    let token = cluster.token();
    let showtime = cluster.sell_arena(&token, repetitions(12_000, 40_000));
    let group = group_of(&showtime);
    let crowd = Crowd::start(&cluster, &showtime);
    let span = Duration::from_secs(repetitions(3, 10) as u64);
    for _ in 0..repetitions(1, 5) {
        crowd.wait_for_responses(20);
        let alone = cluster.leader(group);
        assert!(accepts_commands(&network, &cluster, alone), "the leader accepts commands while connected");
        assert!(answers_queries(&network, &cluster, alone), "the leader answers queries while connected");
        network.disconnect(alone);
        let began = Instant::now();
        eventually("another node becomes leader", || (cluster.leader(group) != alone).then_some(()));
        crowd.wait_for_responses(20);
        // Run both checks concurrently, because the node takes a while to refuse.
        let (answers, takes) = std::thread::scope(|scope| {
            let takes = scope.spawn(|| accepts_commands(&network, &cluster, alone));
            (answers_queries(&network, &cluster, alone), takes.join().expect("the thread does not panic"))
        });
        assert!(!takes && !answers, "without quorum the node accepts commands: {takes}, answers queries: {answers}");
        while began.elapsed() < span {
            crowd.wait_for_responses(10);
        }
        network.reconnect(alone);
        cluster.wait_until_caught_up(alone);
        eprintln!("node {alone} was alone for {:?}", began.elapsed());
    }
    crowd.wait_for_responses(20);
    crowd.finish().check(&cluster);
    // Kill the nodes before their networks are removed.
    (1..=NODES).for_each(|id| cluster.kill_node(id));
}
