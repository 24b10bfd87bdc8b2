//! The fault mix: which faults a run injects, and how often.

use crate::dice::Dice;
use crate::kind::{KINDS, Kind};
use crate::names::host_name;
use crate::power::{EDGES, Edge};
use std::fmt;
use std::time::Duration;
use vestibule_raft::types::NodeId;

/// The kinds and frequency of a run's faults.
#[derive(Debug, Clone, Default)]
pub struct Mix {
    /// The kinds with their weights.
    pub weights: Vec<(Kind, u64)>,
    /// The maximum interval between faults.
    pub gap_max: Duration,
    /// Additional scripted faults: time, kind and node (`None` for any).
    pub script: Vec<(Duration, Kind, Option<NodeId>)>,
    /// The crash point that the run targets with most mid-write kills and power cuts.
    pub edge: Option<Edge>,
}

/// One seed in this many targets a crash point. Targets rotate, so consecutive seeds cover all of them.
pub const EDGE_EVERY: u64 = 2;

/// Faults that make nodes reach an otherwise rare crash point.
pub(crate) fn faults_leading_to(edge: Edge) -> &'static [Kind] {
    match edge {
        Edge::TruncateWrite => &[Kind::Partition, Kind::PartitionOneWay, Kind::Stall, Kind::Transfer],
        Edge::SlotClear
        | Edge::SnapshotPage
        | Edge::SnapshotFlush
        | Edge::SnapshotMeta
        | Edge::SnapshotSwap
        | Edge::SwapFlush => &[Kind::CheckpointRot, Kind::LongOutage],
        Edge::FileRemove | Edge::StoreAnew => &[Kind::DiskFull],
        _ => &[],
    }
}

impl Mix {
    /// Picks a random subset of the fault kinds. In a few runs it is empty.
    pub fn draw(dice: &mut Dice) -> Self {
        let share = *dice.weighted(&[(0, 1), (10, 4), (25, 4), (60, 1)]);
        let drawn = KINDS.iter().filter(|(kind, ..)| !kind.is_growth_only() && dice.percent(share));
        let weights = drawn.map(|(kind, _, weight)| (*kind, *weight)).collect();
        Self { weights, gap_max: dice.millis(400..=3_000), script: Vec::new(), edge: None }
    }

    /// Sets the crash point to target, if the seed has one.
    pub(crate) fn draw_edge(&mut self, seed: u64) {
        if !seed.is_multiple_of(EDGE_EVERY) {
            return;
        }
        let turn = usize::try_from(seed / EDGE_EVERY).unwrap_or_default() % EDGES.len();
        let edge = EDGES[turn].0;
        self.edge = Some(edge);
        self.gap_max = self.gap_max.min(Duration::from_millis(1_500));
        for kind in [Kind::KillInWrite, Kind::PowerCutInWrite].iter().chain(faults_leading_to(edge)) {
            self.weights.retain(|(known, _)| known != kind);
            self.weights.push((*kind, 12));
        }
    }

    /// Adds the faults that change nodes, zones and groups to the mix.
    pub(crate) fn add_growth(&mut self) {
        let is_wanted =
            |kind: Kind| kind.is_growth_only() || matches!(kind, Kind::AddNode | Kind::RemoveNode | Kind::Rebalance);
        self.weights.retain(|(kind, _)| !is_wanted(*kind));
        self.weights
            .extend(KINDS.iter().filter(|(kind, ..)| is_wanted(*kind)).map(|(kind, _, weight)| (*kind, *weight)));
    }

    /// The fault kinds enabled in the run.
    pub fn kinds(&self) -> impl Iterator<Item = Kind> {
        self.weights.iter().map(|(kind, _)| *kind).chain(self.script.iter().map(|(_, kind, _)| *kind))
    }
}

impl fmt::Display for Mix {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.weights.is_empty() {
            true => f.write_str("none at random")?,
            false => write!(f, "up to {:?} apart:", self.gap_max)?,
        }
        self.weights.iter().try_for_each(|(kind, weight)| write!(f, " {kind}×{weight}"))?;
        if let Some(edge) = self.edge {
            write!(f, "; mostly at {edge}")?;
        }
        for (at, kind, node) in &self.script {
            write!(f, "; at {at:?} {kind}")?;
            if let Some(node) = node {
                write!(f, " of {}", host_name(*node))?;
            }
        }
        Ok(())
    }
}
