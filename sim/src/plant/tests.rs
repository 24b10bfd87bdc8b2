//! Tests of which node exits are reported as violations.

use super::exit_checks::{MEMBERSHIP_EXIT_REASONS, disk_full_message};
use super::*;
use crate::history::History;
use crate::host::Ended;

/// Simulates an exit of node 1 with this reason. Returns the violation, if any, and whether the node is restarted.
fn ended(names_damage: bool, reason: &str, prepare: impl Fn(&Plant, &Machine)) -> (Option<String>, bool) {
    let options = Options::of(3);
    let trace = Trace::default();
    let shop = Shop::new(History::new(trace.clone()));
    let mut plant = Plant::new(&options, &trace, &shop, 1);
    let machine = plant.machines[&1].clone();
    prepare(&plant, &machine);
    let comes_again = plant.check_exit(&machine, &Ended { reason: reason.to_owned(), names_damage }).is_some();
    (plant.take_loss(), comes_again)
}

fn is_reported(reason: &str, prepare: impl Fn(&Plant, &Machine)) -> bool {
    ended(false, reason, prepare).0.is_some_and(|what| what.starts_with("node 1 exited unexpectedly"))
}

#[test]
fn only_device_errors_justify_an_exit() {
    assert_eq!(ended(false, "the log failed: the device failed", |_, _| ()), (None, true));
    let (loss, comes_again) = ended(false, "the log failed: no storage space", |_, _| ());
    assert!(loss.is_some_and(|what| what.starts_with("node 1 exited unexpectedly")), "a full disk is no exit cause");
    assert!(comes_again);
    let snapshot = format!("g1 stopped: when Write Snapshot: {}", disk_full_message());
    assert_eq!(ended(false, &snapshot, |_, _| ()), (None, true), "a failed snapshot write may stop Raft");
    let other = format!("g1 stopped: when Write Logs: {}", disk_full_message());
    assert!(ended(false, &other, |_, _| ()).0.is_some());
}

#[test]
fn requested_shutdown_may_succeed_or_hit_a_device_error() {
    assert!(!is_reported("it was asked to stop", |_, _| ()));
    let late = "it was asked to stop: the log has not closed in 60s";
    assert!(is_reported(late, |_, _| ()), "a shutdown timeout must be reported");
    assert!(!is_reported(late, |_, machine| machine.power.record_failure()));
    let full = format!("it was asked to stop: {}", disk_full_message());
    let without_store =
        "it was asked to stop: the checkpoints cannot be used until they are rebuilt: the disk was full, …";
    let failed = "it was asked to stop: the device failed: Sync";
    for reason in [&*full, without_store, failed] {
        assert!(!is_reported(reason, |_, _| ()), "{reason}");
    }
}

#[test]
fn only_non_members_may_be_rejected() {
    for words in MEMBERSHIP_EXIT_REASONS {
        let reason = format!("node 1 {words}");
        assert!(is_reported(&reason, |_, _| ()), "rejecting a member must be reported");
        for standing in [Standing::Lost, Standing::Retired] {
            assert!(!is_reported(&reason, |_, machine| machine.standing.set(standing)));
        }
        assert!(!is_reported(&reason, |plant, _| plant.operator.remove(1)));
        assert!(!is_reported(&reason, |plant, _| plant.operator.add(1)));
        assert!(is_reported(&reason, |plant, _| plant.operator.remove(2)), "removing another node is no excuse");
    }
}

#[test]
fn damage_is_reported_unless_injected() {
    let reason = "it cannot start: the log is damaged in 0000000000000003.wal at byte 4096: there is no frame";
    let is_loss =
        |(loss, _): (Option<String>, bool)| loss.is_some_and(|what| what.contains("damage that no fault explains"));
    assert!(is_loss(ended(true, reason, |_, _| ())));
    let rot = |_: &Plant, machine: &Machine| machine.is_rotten.set(true);
    assert_eq!(ended(true, reason, rot), (None, false), "a corrupted node is replaced");
    let rot = |_: &Plant, machine: &Machine| machine.has_rotten_manifest.set(true);
    assert!(is_loss(ended(true, reason, rot)), "manifest corruption must not explain other damage");
}

#[test]
fn corrupt_manifest_justifies_related_exits() {
    let rot = |_: &Plant, machine: &Machine| machine.has_rotten_manifest.set(true);
    for error in [
        "the log is damaged in manifest at byte 0: neither of its slots is valid",
        "the log is damaged in 4.wal at byte 4096: frame 9 is there, in a segment that the manifest does not list",
        "the log is damaged in 0000000000000005.wal at byte 0: the manifest does not list this segment",
        "segment 0000000000000002 is missing",
    ] {
        let reason = format!("it cannot start: {error}");
        assert_eq!(ended(true, &reason, rot), (None, false), "{error}");
        assert!(ended(true, &reason, |_, _| ()).0.is_some(), "damage without a fault must fail: {error}");
    }
    for error in ["frame 9 is invalid, although it had been synced", "the header is corrupt"] {
        let reason = format!("it cannot start: the log is damaged in 0000000000000004.wal at byte 4096: {error}");
        assert!(ended(true, &reason, rot).0.is_some(), "{error}");
    }
    let gone = "it cannot start: the log has segments but no manifest";
    assert!(ended(true, gone, rot).0.is_some(), "a flipped bit must not explain a missing file");
}

#[test]
fn removed_node_is_restarted_once() {
    let retired = |_: &Plant, machine: &Machine| machine.standing.set(Standing::Retired);
    assert_eq!(ended(false, "node 1 was removed from the cluster", retired), (None, true));
    let returned = |_: &Plant, machine: &Machine| {
        machine.standing.set(Standing::Retired);
        machine.has_returned.set(true);
    };
    assert_eq!(ended(false, "node 1 was removed from the cluster", returned), (None, false));
}
