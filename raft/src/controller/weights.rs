//! Weighs the groups for the planner.
//!
//! A replica's weight is a minimum, plus its memory, plus its load and its expected buyers in bytes. A weight follows its
//! measurements only once they have clearly changed, so a steady cluster moves nothing. The history is in memory, and a
//! new controller starts from the current measurements.

use super::leaders::BUSY_COST_MIN;
use super::view::View;
use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::placement::REPLICAS;
use vestibule_engine::GroupId;

/// The memory that weighs as much as one busy core. Usual machines have this much for each.
const BYTES_PER_CORE: f64 = (4_u64 << 30) as f64;
/// A buyer's place in a queue takes about half of this, and the load of the opening weighs as much again.
const BYTES_PER_BUYER: f64 = 500.0;
/// The load is sampled this often, and the samples of the last two minutes are kept.
const SAMPLE_INTERVAL: Duration = Duration::from_secs(5);
const SAMPLES_MAX: usize = 24;
/// A weight stays while the measurements differ from it by less than these parts of the minimum, of the load and of the rest.
const MINIMUM_TOLERANCE: f64 = 0.125;
const LOAD_TOLERANCE: f64 = 0.25;
const SIZE_TOLERANCE: f64 = 0.05;

/// The weights of all groups.
#[derive(Debug, Default)]
pub(super) struct Weights(BTreeMap<GroupId, History>);

#[derive(Debug, Default)]
struct History {
    /// Samples of the group's CPU cost on all nodes, in microseconds per second, the oldest first.
    costs: VecDeque<u64>,
    sampled_at: Option<Instant>,
    /// The weight without the minimum.
    weight: f64,
}

impl History {
    fn sample(&mut self, cost: u64, now: Instant) {
        if self.sampled_at.is_none_or(|at| now.duration_since(at) >= SAMPLE_INTERVAL) {
            self.sampled_at = Some(now);
            self.costs.push_back(cost);
            if self.costs.len() > SAMPLES_MAX {
                self.costs.pop_front();
            }
        }
    }

    /// The mean of the samples without their highest third, because a short burst is no reason to move a replica.
    fn lasting_cost(&self) -> f64 {
        let mut costs = Vec::from(self.costs.clone());
        costs.sort_unstable();
        costs.truncate(costs.len() - costs.len() / 3);
        costs.iter().sum::<u64>() as f64 / costs.len().max(1) as f64
    }
}

/// The weight of one replica's part of a CPU cost.
fn load_bytes(cost_micros: f64) -> f64 {
    cost_micros / 1e6 / REPLICAS as f64 * BYTES_PER_CORE
}

impl Weights {
    /// Sets the weight of each group in `view`. A group without a leader keeps its weight.
    pub(super) fn update(&mut self, view: &mut View, now: Instant, weight_min: u64) {
        let demand = view.openings.demand();
        for (id, group) in &mut view.groups {
            // Every node applies the directory's commands, whether it votes or not.
            if let Some(led) = &group.leader_view
                && *id != GroupId::DIRECTORY
            {
                let history = self.0.entry(*id).or_default();
                history.sample(led.cost, now);
                let cost = history.lasting_cost();
                let size = group.memory as f64 + demand.get(id).map_or(0.0, |buyers| *buyers as f64 * BYTES_PER_BUYER);
                // The few commands of a quiet sale come and go.
                let load = load_bytes((cost - BUSY_COST_MIN as f64 / 2.0).max(0.0));
                let tolerance =
                    MINIMUM_TOLERANCE * weight_min as f64 + SIZE_TOLERANCE * size + LOAD_TOLERANCE * load_bytes(cost);
                if (size + load - history.weight).abs() > tolerance {
                    history.weight = size + load;
                }
            }
            group.weight = weight_min + self.0.get(id).map_or(group.memory, |history| history.weight as u64);
        }
    }
}
