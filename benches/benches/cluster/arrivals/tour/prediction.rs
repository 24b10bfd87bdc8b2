//! What `vestibule capacity` expects of a tour's sale, and how that compares with the measurements.

use super::super::site::LIMIT;
use super::Sizes;
use super::timeline::Usage;
use crate::processes::{Nodes, capture_output};
use serde_json::Value;
use std::fmt;

/// The cost of a bare request on the machine for which `capacity` states processor time.
const REFERENCE_BARE_MICROS: f64 = 34.0;

pub(super) struct Prediction {
    /// The share of the entrants who use the nodes' interface.
    pub(super) direct_share: f64,
    commands: [String; 2],
    bare_micros: f64,
    /// Of all servers, for the entrants who use the pages.
    processor_seconds: f64,
    node_megabytes: f64,
    gateway_megabytes: f64,
}

impl Prediction {
    pub(super) fn new(nodes: &Nodes, args: &Sizes, bare_micros: f64) -> Self {
        let entrants = args.people + args.direct as usize;
        let minutes = args.arrival_seconds.div_ceil(60);
        let sale_minutes = (args.all_seats() / LIMIT).div_ceil(args.calls_per_minute);
        let command = |buyers: usize, minutes: u64| {
            let seats = args.all_seats() * buyers / entrants;
            let streams = args.streams / 2;
            format!(
                "capacity --buyers {buyers} --seats {seats} --minutes {minutes} --sale-minutes {sale_minutes} --streams {streams} --cdn --megabits 100000"
            )
        };
        let commands = [command(entrants, 60), command(args.people, minutes)];
        let [all, pages] = commands.each_ref().map(|command| {
            let output = capture_output(nodes.command().args(command.split(' ')).arg("--json"));
            serde_json::from_str::<Value>(&output).expect("JSON")
        });
        let number = |value: &Value| value.as_f64().expect("a number");
        Self {
            direct_share: f64::from(args.direct) / entrants as f64,
            commands,
            bare_micros,
            processor_seconds: number(&pages["processorSeconds"]) * bare_micros / REFERENCE_BARE_MICROS,
            node_megabytes: number(&all["nodePeakMegabytes"]),
            gateway_megabytes: number(&pages["gatewayPeakMegabytes"]),
        }
    }

    pub(super) fn compare(&self, processor_seconds: f64, usage: &Usage) -> String {
        let compare = |name: &str, predicted: f64, measured: f64| {
            let error = (predicted / measured - 1.0) * 100.0;
            format!("{name}: {predicted:.0} predicted, {measured:.0} measured ({error:+.0}%)")
        };
        [
            compare("Processor seconds of the page entrants", self.processor_seconds, processor_seconds),
            compare("Largest node, MB", self.node_megabytes, usage.node_megabytes),
            compare("Largest gateway, MB", self.gateway_megabytes, usage.gateway_megabytes),
        ]
        .join("\n")
    }
}

impl fmt::Display for Prediction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { commands: [all, pages], bare_micros, processor_seconds, node_megabytes, gateway_megabytes, .. } =
            self;
        writeln!(f, "`{all}` predicts {node_megabytes:.0} MB in a node.")?;
        write!(f, "`{pages}` predicts {gateway_megabytes:.0} MB in a gateway, ")?;
        write!(f, "and {processor_seconds:.0} processor seconds at {bare_micros:.1} µs for a bare request.")
    }
}
