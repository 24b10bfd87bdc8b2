//! What continuous backup costs: the gRPC holds of `peers`, with a shipper that runs and one that is suspended.

use crate::buyers::open_showtime;
use crate::load::{grpc_buyers, measure};
use crate::processes::{Nodes, TIMEOUT, cpu_time, disk_use};
use clap::Args;
use rustix::process::{Pid, Signal, kill_process};
use std::process::Child;
use std::time::Duration;
use vestibule_engine::GroupId;

/// The example key of the age specification.
const RECIPIENT: &str = "age1zvkyg2lqzraa2lnjvqej32nkuu0ues2s82hzrye869xeexvn73equnujwj";
/// The time that nodes need to finish checkpointing after a run.
const PAUSE: Duration = Duration::from_secs(3);

#[derive(Debug, Args)]
pub(crate) struct Sizes {
    /// Concurrent buyers.
    #[arg(long, default_value_t = 1_024)]
    in_flight: u32,
    /// Duration of each measurement, in seconds.
    #[arg(long, default_value_t = 5)]
    seconds: u64,
    /// Number of rounds.
    #[arg(long, default_value_t = 11)]
    rounds: usize,
}

struct Shipper(Child);

impl Drop for Shipper {
    fn drop(&mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }
}

pub(crate) async fn run(args: &Sizes) {
    let nodes = Nodes::built_with(8, &["--features", "vestibule/encryption"]);
    let cluster = nodes.client();
    let out = nodes.beside().join("backups/");
    nodes.settle(&cluster).await;
    let showtimes = [open_showtime(&*cluster, GroupId(1)).await];
    let mut command = nodes.command();
    command
        .args(["ctl", "backup", "--follow", "--encrypt-to", RECIPIENT, "--nodes", &nodes.addresses(), "--out"])
        .arg(&out);
    let shipper = Shipper(command.spawn().expect("the binary starts"));
    let signal = |signal| kill_process(Pid::from_child(&shipper.0), signal).expect("the shipper runs");
    let catch_up = async || loop {
        tokio::time::sleep(PAUSE).await;
        let metric = |name| nodes.metric(1, &format!("vestibule_node_{name}"));
        if metric("last_backup_timestamp_seconds") > 0.0 && metric("archive_pinned_bytes") == 0.0 {
            break;
        }
    };
    let mut ratios = Vec::new();
    for round in 0..args.rounds {
        let mut rates = [0.0; 2];
        // The order alternates, because a growing state slows the nodes down.
        for side in [round % 2, 1 - round % 2] {
            tokio::time::timeout(TIMEOUT, catch_up()).await.expect("the shipper catches up");
            signal([Signal::STOP, Signal::CONT][side]);
            rates[side] = measure(grpc_buyers(&cluster, &showtimes, args.in_flight), Duration::from_secs(args.seconds))
                .await
                .per_second;
            signal(Signal::CONT);
        }
        println!("{:.0} holds a second without the shipper, {:.0} with it", rates[0], rates[1]);
        ratios.push(rates[1] / rates[0]);
    }
    ratios.sort_by(f64::total_cmp);
    println!(
        "Ratio: {:.2} ({:.2} to {:.2}). The goal is 0.95.",
        ratios[ratios.len() / 2],
        ratios[0],
        ratios[ratios.len() - 1]
    );
    let share = cpu_time(shipper.0.id()).div_duration_f64(nodes.pids().into_iter().map(cpu_time).sum());
    println!(
        "The shipper used {:.1}% of the nodes' processor time, and stored {} MiB.",
        share * 100.0,
        disk_use(&out) >> 20
    );
}
