//! Samples an on-sale every second, and draws it.

use super::site::Site;
use crate::gateway::Gateway;
use crate::processes::{Nodes, cpu_time, memory};
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::atomic::Ordering::Relaxed;
use std::time::Duration;
use tokio::time::Instant;

const SERIES: [&str; 6] = [
    "People who have joined",
    "Seats sold",
    "Both gateways, % of a core",
    "Three nodes, % of a core",
    "Largest gateway, MB",
    "Largest node, MB",
];
const WIDTH: f64 = 720.0;
const ROW_HEIGHT: f64 = 90.0;

#[derive(Default)]
pub(super) struct Timeline {
    samples: Vec<(Instant, [f64; 6])>,
    /// The processor time of each process, including one that was killed.
    used: BTreeMap<u32, Duration>,
    marks: Vec<(&'static str, Instant)>,
}

impl Timeline {
    /// Returns the number of samples.
    pub(super) fn sample(&mut self, nodes: &Nodes, gateways: &[Gateway], site: &Site) -> usize {
        let elapsed = self.samples.last().map_or(Duration::MAX, |(at, _)| at.elapsed());
        let [gateways, nodes] = [gateways.iter().map(Gateway::id).collect(), nodes.pids()].map(|pids| {
            let more = |&pid: &u32| {
                let now = cpu_time(pid);
                now - self.used.insert(pid, now).unwrap_or_default()
            };
            (
                pids.iter().map(more).sum::<Duration>().div_duration_f64(elapsed) * 100.0,
                pids.into_iter().map(memory).fold(0.0, f64::max) / 1e6,
            )
        });
        let [joined, sold] = [&site.joined, &site.sold].map(|count| count.load(Relaxed) as f64);
        let values = [joined, sold, gateways.0, nodes.0, gateways.1, nodes.1];
        if self.samples.len().is_multiple_of(20) {
            eprintln!("{joined} joined, {sold} sold; % of a core and MB: gateways {gateways:.0?}, nodes {nodes:.0?}");
        }
        self.samples.push((Instant::now(), values));
        self.samples.len()
    }

    pub(super) fn mark(&mut self, name: &'static str, at: Instant) {
        self.marks.push((name, at));
    }

    /// Writes the chart. Returns the processor seconds of all servers, and the peak megabytes of a node and of a gateway.
    pub(super) fn finish(&self, path: &Path) -> [f64; 3] {
        let begun = self.samples[0].0;
        let ended = self.samples[self.samples.len() - 1].0;
        let x = |at: Instant| 20.0 + WIDTH * (at - begun).div_duration_f64(ended - begun);
        let peak = |series: usize| self.samples.iter().map(|(_, values)| values[series]).fold(1.0, f64::max);
        let mut svg = r#"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 760 600" font-family="sans-serif" font-size="13"><rect width="760" height="600" fill="white"/>"#.to_owned();
        for (series, name) in SERIES.iter().enumerate() {
            let base = 30.0 + ROW_HEIGHT * (series + 1) as f64;
            let peak = peak(series);
            let points: Vec<_> = self
                .samples
                .iter()
                .map(|(at, values)| format!("{:.0},{:.0}", x(*at), base - 62.0 * values[series] / peak))
                .collect();
            svg += &format!(r#"<polygon points="20,{base} {} 740,{base}" fill="steelblue"/>"#, points.join(" "));
            svg += &format!("<text x=\"20\" y=\"{}\">{name} (up to {peak:.0})</text>\n", base - 68.0);
        }
        for (row, (name, at)) in self.marks.iter().enumerate() {
            let x = x(*at);
            let y = 34 - 16 * row;
            svg += &format!(
                r#"<path d="M{x:.0} {y}V570" stroke="firebrick"/><text x="{x:.0}" y="{y}" dx="4" fill="firebrick">{name}</text>"#
            );
        }
        let minutes = (ended - begun).as_secs() / 60;
        for minute in (0..=minutes).step_by(minutes as usize / 14 + 1) {
            svg += &format!(
                r#"<text x="{:.0}" y="590" text-anchor="middle">{minute} min</text>"#,
                x(begun + Duration::from_secs(60 * minute))
            );
        }
        std::fs::write(path, svg + "</svg>\n").expect("the chart can be written");
        let usage = [self.used.values().sum::<Duration>().as_secs_f64(), peak(5), peak(4)];
        println!("The servers used {:.0} processor seconds. The chart is in {}.", usage[0], path.display());
        usage
    }
}
