//! Checks that a node exits only for a valid reason, and does exit after a device error.

use super::Plant;
use crate::host::{Ended, Machine, Standing};
use crate::kind::Kind;
use crate::names::host_name;
use crate::pause::Pauser;
use std::io;
use std::time::Duration;
use vestibule_raft::types::NodeId;

/// How long a node may wait to recover a lost log tail before the operator makes it accept the log as it is.
const RECOVERY_TIMEOUT: Duration = Duration::from_secs(20);
/// How long a node may take to exit after its first device error.
const FAILURE_TIMEOUT: Duration = Duration::from_secs(1);
/// Substrings of the exit reasons that are valid for any node.
const VALID_EXIT_REASONS: [&str; 4] = [
    // The node cannot read its checkpoints, and must not go on without them.
    "it cannot start: the checkpoints cannot be read, but may be intact: \
     the checkpoints cannot be used until they are rebuilt",
    "it cannot start: the checkpoints cannot be read, but may be intact: no storage space",
    "the device failed",
    "the power is gone",
];
/// Substrings of the exit reasons that are valid for a joining node, a leaving node or a non-member.
pub(super) const MEMBERSHIP_EXIT_REASONS: [&str; 4] =
    ["was removed from the cluster", "is registered with other data", "refuses to register", "is older than it was"];

/// Whether a flipped bit in the manifest could explain this exit reason. The node falls back to the older slot, which
/// may lack the newest segment or list segments that have since been dropped.
fn is_manifest_error(reason: &str) -> bool {
    let is_missing = reason.starts_with("it cannot start: segment ") && reason.ends_with(" is missing");
    is_missing
        || ["the log is damaged in manifest at", "the manifest does not list"]
            .iter()
            .any(|words| reason.contains(words))
}

/// The text of a disk-full error.
pub(super) fn disk_full_message() -> String {
    io::Error::from(io::ErrorKind::StorageFull).to_string()
}

impl Plant {
    /// Whether a node has waited too long to recover a lost log tail, because the peers that it needs are gone.
    pub(super) fn is_recovery_stuck(&self, machine: &Machine) -> bool {
        let now = self.elapsed();
        let is_in_doubt = machine.node().is_some_and(|node| node.is_in_doubt());
        let since = is_in_doubt.then(|| machine.unsettled_since.get().unwrap_or(now));
        machine.unsettled_since.set(since);
        since.is_some_and(|since| now > since + RECOVERY_TIMEOUT)
    }

    /// Reports a node that keeps running after a device error. A node must exit at the first such error.
    pub(super) fn check_ignored_error(&self, machine: &Machine) -> Option<String> {
        let is_paused = || self.pauser(&host_name(machine.id)).is_some_and(Pauser::is_paused);
        if machine.node().is_none() || !machine.power.has_failed() || is_paused() {
            machine.failed_since.set(None);
            return None;
        }
        let now = self.elapsed();
        let since = machine.failed_since.get().unwrap_or(now);
        machine.failed_since.set(Some(since));
        (now > since + FAILURE_TIMEOUT)
            .then(|| format!("node {} has kept running for {:?} on a failed device", machine.id, now - since))
    }

    /// Checks a node's exit, and returns the node if it should be restarted. Reports an exit without a valid reason.
    /// Device errors, corruption and not being a member are valid reasons; a full disk or a slow operation is not.
    pub(super) fn check_exit(&mut self, machine: &Machine, ended: &Ended) -> Option<NodeId> {
        if !ended.names_damage && !self.is_valid_exit(machine, &ended.reason) {
            self.losses.push(format!("node {} exited unexpectedly: {}", machine.id, ended.reason));
        }
        if ended.names_damage {
            let has_rotten_manifest = machine.has_rotten_manifest.replace(false);
            if machine.is_rotten.replace(false) {
                self.tally.happened(Kind::LogRot);
            } else if !has_rotten_manifest || !is_manifest_error(&ended.reason) {
                self.losses.push(format!("node {} finds damage that no fault explains: {}", machine.id, ended.reason));
            }
        }
        let is_refused = machine.standing.get() == Standing::Lost && ended.reason.contains("under a new id");
        if is_refused {
            let is_old = ended.reason.contains("is older than it was");
            self.tally.happened(if is_old { Kind::OldCopy } else { Kind::DiskLoss });
        }
        if ended.names_damage || is_refused {
            machine.standing.set(Standing::Retired);
            self.replace(machine.id);
            return None;
        }
        // A removed node is started once more, and has to be refused.
        let comes_again = machine.standing.get() != Standing::Retired || !machine.has_returned.replace(true);
        comes_again.then_some(machine.id)
    }

    /// Whether a node may exit for this reason.
    pub(super) fn is_valid_exit(&self, machine: &Machine, reason: &str) -> bool {
        let says = |words: &[&str]| words.iter().any(|words| reason.contains(words));
        if let Some(error) = reason.strip_prefix("it was asked to stop") {
            let was_full = says(&["the disk was full", &disk_full_message()]);
            return error.is_empty() || machine.power.has_failed() || was_full || says(&VALID_EXIT_REASONS);
        }
        // The disk filled up after a snapshot was received, so the snapshot cannot be installed. Raft may neither
        // continue without it nor report it as installed.
        let has_no_room = reason.contains("when Write Snapshot")
            && (reason.ends_with(&disk_full_message())
                || reason.contains("the checkpoints cannot be used until they are rebuilt"));
        let is_here_to_stay = machine.standing.get() == Standing::Member && !self.operator.moves(machine.id);
        has_no_room || says(&VALID_EXIT_REASONS) || !is_here_to_stay && says(&MEMBERSHIP_EXIT_REASONS)
    }
}
