//! Every replica passes its own audit, which recounts seats, holds, money, deadlines and the queue from scratch.
//!
//! Replicas are compared by their stored rows only. Data derived from those rows can still be wrong on a single node
//! after it loads its state or installs a snapshot.

use super::{Checker, Observation};
use std::collections::BTreeMap;
use vestibule_engine::GroupId;
use vestibule_raft::types::NodeId;

/// A replica is audited each time it has applied this many entries.
const EVERY: usize = 25;

/// Checks that every replica passes its own audit.
#[derive(Default)]
pub struct Audits {
    since: BTreeMap<(NodeId, GroupId), (u64, usize)>,
}

impl Checker for Audits {
    fn name(&self) -> &'static str {
        "audits"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for entry in &observation.applied {
            let key = (entry.node, entry.group);
            let life = observation.nodes.get(&entry.node).map_or(0, |node| node.life);
            let (seen, count) = self.since.entry(key).or_insert((life, EVERY));
            if *seen != life {
                *seen = life;
                *count = EVERY;
            }
            *count += 1;
            if *count >= EVERY
                && let Some(replica) = observation.replicas.get(&key)
            {
                *count = 0;
                replica.audit().map_err(|what| format!("{} on node {}: {what}", entry.group, entry.node))?;
            }
        }
        Ok(())
    }

    fn finish(&mut self, last: &Observation) -> Result<(), String> {
        for ((node, group), replica) in &last.replicas {
            replica.audit().map_err(|what| format!("{group} on node {node}: {what}"))?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::{Stage, StubReplica};
    use super::*;

    #[test]
    fn detects_failed_audit() {
        let mut stage = Stage::without_queue();
        let wrong = StubReplica { audit: Err("one seat too many".to_owned()), ..StubReplica::default() };
        let good = Observation { replicas: stage.replicas(&[1, 2]), ..stage.tick(1) };
        let mut checker = Audits::default();
        checker.observe(&good).expect("a consistent replica passes its audit");
        checker.finish(&good).expect("a consistent replica passes its audit");
        let mut bad = good;
        bad.replicas.insert((2, stage.group()), std::rc::Rc::new(wrong));
        checker.finish(&bad).expect_err("the final audit must detect the error");
        let noticed = (0..EVERY).any(|_| checker.observe(&bad).is_err());
        assert!(!noticed, "only nodes that applied entries are audited");
        bad.applied.iter_mut().for_each(|entry| entry.node = 2);
        checker.observe(&bad).expect_err("a replica's first entry must trigger an audit");
    }
}
