//! Samples a tour's sale every second, and saves the results as they come: `tour.txt`, and the chart `tour.svg`.

use super::backup::Shipper;
use super::sale::Sale;
use crate::chart::{Chart, Mark, Series};
use crate::gateway::Gateway;
use crate::processes::{Nodes, TIMEOUT, cpu_time, memory, target_directory};
use std::collections::BTreeMap;
use std::fs::File;
use std::io::Write;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, Instant};
use vestibule_cluster::{Cluster, GrpcCluster};
use vestibule_engine::{Envelope, Shard, ShardCommand};
use vestibule_raft::seams::TcpConnector;

const SERIES: [&str; 8] = [
    "People who have joined",
    "Seats sold",
    "Longest wait for a command, ms",
    "Both gateways, % of a core",
    "Three nodes, % of a core",
    "Largest gateway, MB",
    "Largest node, MB",
    "Shipper, MB",
];
const PROBE_INTERVAL: Duration = Duration::from_millis(20);
/// A longer wait for a command is written down.
const STALL: Duration = Duration::from_millis(500);
const SAVE_EVERY: usize = 30;

pub(super) struct Timeline(Arc<Mutex<State>>);

struct State {
    begun: Instant,
    log: File,
    /// The processes. None must end while it is listed.
    nodes: Vec<u32>,
    gateways: Vec<u32>,
    shipper: u32,
    samples: Vec<Sample>,
    /// The processor time of each process at the last sample.
    used: BTreeMap<u32, Duration>,
    usage: Usage,
    marks: Vec<Mark>,
    is_finished: bool,
}

struct Sample {
    at: Duration,
    values: [f64; SERIES.len()],
}

/// The processor time of all nodes and gateways so far, and the most memory of one.
#[derive(Clone, Copy, Default)]
pub(super) struct Usage {
    pub(super) node_seconds: f64,
    gateway_seconds: f64,
    pub(super) node_megabytes: f64,
    pub(super) gateway_megabytes: f64,
}

impl Usage {
    pub(super) fn seconds(&self) -> f64 {
        self.node_seconds + self.gateway_seconds
    }
}

impl Timeline {
    pub(super) fn start(nodes: &Nodes, gateways: &[Gateway], shipper: &Shipper, sale: &Arc<Sale>) -> Self {
        let state = Arc::new(Mutex::new(State {
            begun: Instant::now(),
            log: File::create(target_directory().join("tour.txt")).expect("a file"),
            nodes: nodes.pids(),
            gateways: gateways.iter().map(Gateway::id).collect(),
            shipper: shipper.id(),
            samples: Vec::new(),
            used: BTreeMap::new(),
            usage: Usage::default(),
            marks: Vec::new(),
            is_finished: false,
        }));
        let watch = Self(state.clone()).watch(nodes.addresses(), sale.clone());
        // On a thread of their own, the probes do not wait behind the simulated browsers.
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
        std::thread::spawn(move || runtime.block_on(watch));
        Self(state)
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.lock().expect("no holder of this lock panics")
    }

    /// Sends empty commands to the shard, to see for how long it stops, and takes the samples in between.
    async fn watch(self, addresses: String, sale: Arc<Sale>) {
        let seeds = addresses.split(',').map(str::to_owned).collect();
        let cluster: Arc<dyn Cluster> = GrpcCluster::new(seeds, Arc::new(TcpConnector));
        let tick = Envelope { request: None, command: ShardCommand::Tick };
        loop {
            let sample_at = Instant::now() + Duration::from_secs(1);
            let mut longest = Duration::ZERO;
            while Instant::now() < sample_at {
                let begun = Instant::now();
                if let Err(error) = cluster.propose::<Shard>(sale.round.group(), &tick, TIMEOUT).await {
                    let mut state = self.lock();
                    if state.is_finished {
                        return;
                    }
                    state.write(&format!("A command failed: {error}"));
                }
                longest = longest.max(begun.elapsed());
                tokio::time::sleep(PROBE_INTERVAL).await;
            }
            let mut state = self.lock();
            if state.is_finished {
                return;
            }
            state.sample(&sale, longest);
        }
    }

    /// Starts or stops nodes between two samples.
    pub(super) fn change_nodes(&self, nodes: &mut Nodes, change: impl FnOnce(&mut Nodes)) {
        let mut state = self.lock();
        change(nodes);
        state.nodes = nodes.pids();
    }

    pub(super) fn write(&self, text: &str) {
        self.lock().write(text);
    }

    pub(super) fn mark(&self, name: &'static str) {
        let mut state = self.lock();
        let at = state.begun.elapsed();
        state.marks.push(Mark { name: name.to_owned(), at });
        let Usage { node_seconds, gateway_seconds, .. } = state.usage;
        state.write(&format!(
            "{at:.0?}: {name}. So far, the nodes have used {node_seconds:.0} processor seconds, and the gateways {gateway_seconds:.0}."
        ));
    }

    pub(super) fn usage(&self) -> Usage {
        self.lock().usage
    }

    pub(super) fn finish(&self) {
        let mut state = self.lock();
        state.is_finished = true;
        state.save_chart();
        let peaks: Vec<_> =
            SERIES.iter().enumerate().map(|(at, name)| format!("{name}: {:.0}", state.peak(at))).collect();
        state.write(&format!("The peaks are: {}.", peaks.join("; ")));
    }
}

fn largest(pids: &[u32]) -> f64 {
    pids.iter().copied().map(memory).fold(0.0, f64::max) / 1e6
}

/// The processor seconds of these processes since the last call.
fn seconds_since(used: &mut BTreeMap<u32, Duration>, pids: &[u32]) -> f64 {
    let more = |&pid: &u32| {
        let now = cpu_time(pid);
        now - used.insert(pid, now).unwrap_or_default()
    };
    pids.iter().map(more).sum::<Duration>().as_secs_f64()
}

impl State {
    fn write(&mut self, text: &str) {
        println!("{text}");
        writeln!(self.log, "{text}").expect("the results can be written");
    }

    fn sample(&mut self, sale: &Sale, longest_wait: Duration) {
        let at = self.begun.elapsed();
        let elapsed = self.samples.last().map_or(Duration::MAX, |last| at - last.at).as_secs_f64();
        let node_seconds = seconds_since(&mut self.used, &self.nodes);
        let gateway_seconds = seconds_since(&mut self.used, &self.gateways);
        let node_megabytes = largest(&self.nodes);
        let gateway_megabytes = largest(&self.gateways);
        self.usage.node_seconds += node_seconds;
        self.usage.gateway_seconds += gateway_seconds;
        self.usage.node_megabytes = self.usage.node_megabytes.max(node_megabytes);
        self.usage.gateway_megabytes = self.usage.gateway_megabytes.max(gateway_megabytes);
        let values = [
            sale.joined.load(Relaxed) as f64,
            sale.sold() as f64,
            crate::millis(longest_wait),
            100.0 * gateway_seconds / elapsed,
            100.0 * node_seconds / elapsed,
            gateway_megabytes,
            node_megabytes,
            largest(&[self.shipper]),
        ];
        self.samples.push(Sample { at, values });
        if longest_wait > STALL {
            self.write(&format!("{at:.0?}: a command waited for {longest_wait:.2?}."));
        }
        if self.samples.len().is_multiple_of(SAVE_EVERY) {
            self.write(&format!("{at:.0?}: {values:.0?}, and {:.0} MB here", largest(&[std::process::id()])));
            self.save_chart();
        }
    }

    fn peak(&self, series: usize) -> f64 {
        self.samples.iter().map(|sample| sample.values[series]).fold(1.0, f64::max)
    }

    fn save_chart(&self) {
        let series = |(index, name): (usize, &'static str)| {
            let points = self.samples.iter().map(|sample| (sample.at, sample.values[index])).collect();
            Series { name, height: 54.0, points }
        };
        let series = SERIES.into_iter().enumerate().map(series).collect();
        let chart = Chart { length: self.begun.elapsed(), marks: &self.marks, series };
        std::fs::write(target_directory().join("tour.svg"), chart.to_svg()).expect("the chart can be written");
    }
}
