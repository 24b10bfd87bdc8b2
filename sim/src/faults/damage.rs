//! Faults that destroy durable data. They are injected only while the other nodes still have that data.

use super::choose::fallback_kill;
use super::rollback::OldCopy;
use super::{Faults, Heal};
use crate::dice::Dice;
use crate::host::{Machine, Standing};
use crate::kind::Kind;
use crate::plant::Plant;
use crate::sentence::Sentence;
use std::rc::Rc;
use std::time::Duration;
use vestibule_raft::types::NodeId;

/// The delay between copying a node's disks and restoring the copy, in milliseconds. By then the other nodes have
/// usually recorded that the node had newer data. If not, the rollback is postponed by this delay.
const OLD_COPY_AGE_MIN: u64 = 2_500;
const OLD_COPY_AGE_MAX: u64 = 6_000;

impl Faults {
    /// Damages a node's data and returns the location. Returns `None` if the node must not lose data now.
    pub(super) fn damage(
        &mut self,
        node: NodeId,
        fault: &mut Sentence,
        dice: &mut Dice,
        plant: &mut Plant,
    ) -> Option<String> {
        let kind = fault.kind()?;
        let machine = plant.machines[&node].clone();
        if !self.may_damage(node, kind, plant) {
            return None;
        }
        if kind == Kind::OldCopy {
            let files = machine.disk.durable_files();
            let rows = machine.store.durable_rows();
            let copy = OldCopy { node, frames: machine.node()?.frames(), files, rows };
            self.schedule_heal(dice.millis(OLD_COPY_AGE_MIN..=OLD_COPY_AGE_MAX), Heal::PutBack(Rc::new(copy)), plant);
            return Some(String::new());
        }
        plant.kill(node);
        let span = dice.millis(20..=3_000);
        self.schedule_heal(span, Heal::Boot(node), plant);
        let in_file = |(file, offset)| format!("in {file} at byte {offset}");
        let (place, sign) = match kind {
            Kind::CheckpointRot => (machine.store.rot().map(|place| format!("in {place}")), &machine.is_marred),
            Kind::LogRot => (machine.disk.rot().map(in_file), &machine.is_rotten),
            Kind::ManifestRot => {
                (machine.disk.rot_manifest().map(|offset| format!("at byte {offset}")), &machine.has_rotten_manifest)
            }
            Kind::CutTail => (machine.disk.rot_tail().map(in_file), &machine.has_lost_tail),
            _ => {
                machine.lose_data();
                machine.standing.set(Standing::Lost);
                return Some(String::new());
            }
        };
        let Some(place) = place else {
            *fault = fallback_kill(node, span);
            plant.tally.happened(Kind::Kill);
            return Some("there was nothing to damage".to_owned());
        };
        sign.set(true);
        machine.is_marred.set(true);
        // Log corruption is counted only when the node reports it.
        if kind != Kind::LogRot {
            plant.tally.happened(kind);
        }
        Some(place)
    }

    fn may_damage(&self, node: NodeId, kind: Kind, plant: &Plant) -> bool {
        let can_be_replaced = || self.has_spare(kind, plant) && !plant.operator.moves(node);
        let is_allowed = match kind {
            Kind::LogRot | Kind::ManifestRot => can_be_replaced(),
            Kind::DiskLoss | Kind::OldCopy => can_be_replaced() && plant.directory().0.contains_key(&node),
            // Truncating two nodes' logs at once could lose committed entries.
            Kind::CutTail => plant.members().iter().all(|node| {
                let other = &plant.machines[node];
                !other.has_lost_tail.get() && !other.node().is_some_and(|node| node.is_in_doubt())
            }),
            _ => true,
        };
        is_allowed && plant.members().contains(&node) && plant.may_lose_storage(node)
    }

    /// Whether a spare machine is available for this fault. One spare is reserved for each node awaiting replacement,
    /// and for each other enabled fault that needs a spare and has not occurred yet.
    pub(super) fn has_spare(&self, kind: Kind, plant: &Plant) -> bool {
        let is_waited_for = |machine: &&Rc<Machine>| {
            machine.is_rotten.get() || machine.has_rotten_manifest.get() || machine.standing.get() == Standing::Lost
        };
        let waiting = plant.machines.values().filter(is_waited_for).count();
        let needs_one = |other: &Kind| *other != kind && other.takes_spare() && plant.tally.of(*other) == 0;
        plant.spares().len() > waiting + self.mix.kinds().filter(needs_one).count()
    }

    /// Restores an old copy once every other node has recorded that this node had newer data. Returns `false` if the
    /// rollback must wait.
    pub(super) fn roll_back_disks(&self, copy: &OldCopy, plant: &mut Plant) -> bool {
        let machine = plant.machines[&copy.node].clone();
        let knows = |node: &NodeId| {
            let known = plant.machines[node].node().and_then(|other| other.frames_known_of(copy.node));
            known.is_some_and(|known| known > copy.frames)
        };
        if machine.standing.get() != Standing::Member {
            return true;
        }
        let all_know = plant.members().iter().filter(|node| **node != copy.node).all(knows);
        if !all_know || !self.may_damage(copy.node, Kind::OldCopy, plant) {
            return false;
        }
        self.trace.note("world", format!("FAULT {}: {copy:?} is back", Kind::OldCopy));
        plant.kill(copy.node);
        machine.disk.put_back(copy.files.clone());
        machine.store.put_back(copy.rows.clone());
        machine.standing.set(Standing::Lost);
        plant.boot(copy.node);
        true
    }
}

/// The retry interval for a postponed rollback.
pub(super) const ROLLBACK_RETRY_INTERVAL: Duration = Duration::from_millis(OLD_COPY_AGE_MIN);
