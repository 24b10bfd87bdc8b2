//! Weighs the groups for the planner.
//!
//! A replica's weight is a minimum, plus its memory, plus its load and its expected buyers in bytes. A weight follows its
//! measurements only once they have clearly changed, so a steady cluster moves nothing. The history is in memory, and a
//! new controller starts from the current measurements.

use super::leaders::BUSY_COST_MIN;
use super::view::View;
use std::collections::BTreeMap;
use tokio::time::Instant;
use vestibule_cluster::placement::REPLICAS;
use vestibule_engine::GroupId;

/// The memory that weighs as much as one busy core. Usual machines have this much for each.
const BYTES_PER_CORE: f64 = (4_u64 << 30) as f64;
/// A buyer's place in a queue takes about half of this, and the load of the opening weighs as much again.
const BYTES_PER_BUYER: f64 = 500.0;
/// The time constant of the load's moving average, in seconds. A short burst is no reason to move a replica.
const LOAD_DECAY_SECS: f64 = 60.0;
/// A weight stays while the measurements differ from it by less than these parts of the minimum, of the load and of the rest.
const MINIMUM_TOLERANCE: f64 = 0.125;
const LOAD_TOLERANCE: f64 = 0.25;
const SIZE_TOLERANCE: f64 = 0.05;

/// The weights of all groups.
#[derive(Debug, Default)]
pub(super) struct Weights(BTreeMap<GroupId, History>);

#[derive(Debug, Clone, Copy)]
struct History {
    /// The moving average of the group's CPU cost on all nodes, in microseconds per second.
    cost: f64,
    at: Instant,
    /// The weight without the minimum.
    weight: f64,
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
                let history = self.0.entry(*id).or_insert(History { cost: led.cost as f64, at: now, weight: 0.0 });
                let kept = (-now.duration_since(history.at).as_secs_f64() / LOAD_DECAY_SECS).exp();
                history.cost = history.cost * kept + led.cost as f64 * (1.0 - kept);
                history.at = now;

                let size = group.memory as f64 + demand.get(id).map_or(0.0, |buyers| *buyers as f64 * BYTES_PER_BUYER);
                // The few commands of a quiet sale come and go.
                let load = load_bytes((history.cost - BUSY_COST_MIN as f64 / 2.0).max(0.0));
                let tolerance = MINIMUM_TOLERANCE * weight_min as f64
                    + SIZE_TOLERANCE * size
                    + LOAD_TOLERANCE * load_bytes(history.cost);
                if (size + load - history.weight).abs() > tolerance {
                    history.weight = size + load;
                }
            }
            group.weight = weight_min + self.0.get(id).map_or(group.memory, |history| history.weight as u64);
        }
    }
}
