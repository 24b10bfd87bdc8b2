//! End-to-end tests of the simulator's commands.

use std::fs;
use std::path::Path;
use std::process::Command;

/// Runs the simulator. Returns whether it succeeded, its stdout and its stderr.
fn sim(folder: &Path, args: &[&str]) -> (bool, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_vestibule-sim"));
    let output = command.args(args).current_dir(folder).output().expect("the binary starts");
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    (output.status.success(), text(&output.stdout), text(&output.stderr))
}

/// Creates a folder with the scenario `it.txt`, in which only named buyers shop.
fn with_scenario(text: &str) -> tempfile::TempDir {
    let folder = tempfile::tempdir().expect("a temporary directory can be created");
    fs::write(folder.path().join("it.txt"), format!("buyers = 0\nvisitors = 0\n{text}")).expect("the file is writable");
    folder
}

#[test]
fn named_buyers_follow_the_script() {
    let folder = with_scenario(
        "queue = fifo
         at 0 s: ann joins the line
         at 0 s: bob holds 1 seat
         at 0 s: cem holds 1 seat
         at 0 s: expect ann has no hold
         at 0 s: ann holds 2 seats
         by 3 s: expect ann has a hold
         at 3 s: expect bob has a hold
         at 3 s: bob gives the seats back
         at 3 s: cem orders
         at 3 s: cem cancels the order
         at 3 s: ann orders
         at 3 s: ann pays with a bad card
         at 4 s: expect ann was never charged
         at 4 s: expect bob has no hold
         at 4 s: expect cem has no hold
         at 4 s: ann holds 1 seat
         at 4 s: ann pays
         at 4 s: ann gives the seats back
         at 5 s: expect ann has no hold
         at 5 s: bob pays
         in the end: expect ann has tickets
         in the end: expect ann was charged once
         in the end: expect at least 2 seats are sold
         in the end: expect at most 2 seats are sold
         in the end: expect bob has tickets",
    );
    let (has_passed, said, _) = sim(folder.path(), &["run", "--scenario", "it.txt"]);
    assert!(!has_passed && said.contains("GIVES UP: `bob pays`: there is no order to pay"), "{said}");
    assert_eq!(said.matches("TRUE").count(), 11, "{said}");
    assert!(said.contains("FAILED violation: scenario: `in the end: expect bob has tickets` does not hold"), "{said}");
    assert!(said.ends_with("\nFAIL\n"), "{said}");
}

#[test]
fn steps_wait_for_their_events() {
    let folder = with_scenario(
        "staff = no
         tick = 5 ms
         at 0 s: the organiser blocks seat A1
         at 0.2 s: ann buys seat A2
         when ann gets a hold: bob and cem buy seat A2
         when ann gets tickets: bob buys seat A1
         when ann's charge reaches the provider: expect seat A2 is not sold
         within 1 s after ann's charge reaches the provider: expect ann has seat A2
         in the end: expect the cluster answered every request",
    );
    let (has_passed, said, _) = sim(folder.path(), &["run", "--scenario", "it.txt"]);
    assert!(has_passed && said.ends_with("\nPASS\n") && !said.contains("HoldSeats="), "{said}");
    assert_eq!((said.matches("TRUE").count(), said.matches("seats_unavailable").count()), (3, 3), "{said}");
}

#[test]
fn step_without_effect_makes_the_run_inconclusive() {
    for (step, reason) in [
        ("the provider is down for 1 s", "never took effect"),
        ("the organiser undoes the opening", "`the organiser undoes the opening` failed"),
    ] {
        let folder = with_scenario(&format!("staff = no\ntick = 10 ms\nsale = 1 s\nat 0 s: {step}"));
        let (has_passed, said, _) = sim(folder.path(), &["run", "--scenario", "it.txt"]);
        assert!(!has_passed && said.contains("FAILED inconclusive") && said.contains(reason), "{said}");
    }
}

#[test]
#[ignore = "long: just long"]
fn long_event_that_never_occurs_fails_the_run() {
    let folder =
        with_scenario("staff = no\ntick = 10 ms\nat 0 s: ann holds 1 seat\nwhen ann gets tickets: node 1 crashes");
    let (has_passed, said, _) = sim(folder.path(), &["run", "--scenario", "it.txt"]);
    assert!(!has_passed && said.contains("`when ann gets tickets: node 1 is killed` never ran"), "{said}");
}

#[test]
#[ignore = "long: just long"]
fn long_failure_reports_time_and_faults_and_shrinks_to_its_cause() {
    let folder = with_scenario(
        "at 0.2 s: node 1 hangs for 200 ms
         at 0.5 s: node 2 is killed for 5 s
         at 0.6 s: the disk of node 3 is slow
         at 1 s: expect node 2 runs
         at 2 s: a node is killed",
    );
    let (has_passed, said, _) = sim(folder.path(), &["explain", "--scenario", "it.txt", "--host", "node-1"]);
    assert!(!has_passed, "{said}");
    for words in
        ["OVER: the network of node 1 stalls", "1 s into the sale", "FAULT kill: node 2", "shrink --scenario it.txt"]
    {
        assert!(said.contains(words), "{words}: {said}");
    }
    let (has_shrunk, smallest, said) = sim(folder.path(), &["shrink", "--scenario", "it.txt", "--tries", "0"]);
    let steps: Vec<&str> = smallest.lines().filter(|line| line.starts_with("at ")).collect();
    assert!(has_shrunk, "{said}");
    assert_eq!(steps, ["at 500 ms: node 2 is killed for 5 s", "at 1 s: expect node 2 runs"]);
    assert!(smallest.contains("staff = no"), "{smallest}");
    fs::write(folder.path().join("small.txt"), smallest).expect("the file is writable");
    assert!(
        sim(folder.path(), &["run", "--scenario", "small.txt"])
            .1
            .contains("`at 1 s: expect node 2 runs` does not hold")
    );
}

#[test]
fn delayed_fault_does_not_extend_expectation_deadline() {
    let folder = with_scenario(
        "at 0 s: all nodes lose power for 2 s
         at 0 s: the leader hangs for 100 ms
         by 1 s: expect g1 has a leader",
    );
    let (has_passed, said, _) = sim(folder.path(), &["sweep", "--scenario", "it.txt", "--seeds", "1", "--first", "4"]);
    assert!(!has_passed && said.contains("inconclusive: `by 1 s: expect g1 has a leader` cannot be checked"), "{said}");
    assert!(said.contains("run --scenario it.txt --seed 4"), "{said}");
}

#[test]
fn invalid_scenario_is_rejected_with_file_and_line() {
    let folder = with_scenario("at 1 s: node 2 explodes");
    let (has_passed, verdict, said) = sim(folder.path(), &["run", "--scenario", "it.txt"]);
    assert!(!has_passed && said.starts_with("it.txt: line 3: `node 2 explodes` is not understood"), "{said}");
    assert_eq!(verdict, "FAIL\n");
}

#[test]
#[ignore = "runs whole seeds unoptimised: just nightly"]
fn nightly_seed_exported_as_scenario_gives_the_same_run() {
    let folder = tempfile::tempdir().expect("a temporary directory can be created");
    let digest = |args: &[&str]| {
        let (has_passed, said, _) = sim(folder.path(), args);
        assert!(has_passed, "{said}");
        said.lines().find(|line| line.starts_with("trace ")).expect("every run prints a trace line").to_owned()
    };
    assert_eq!(digest(&["run", "--seed", "5", "--as-scenario", "5.txt"]), digest(&["run", "--scenario", "5.txt"]));
    let written = fs::read_to_string(folder.path().join("5.txt")).expect("the script was written");
    assert!(written.contains("\nat ") && !written.contains("random"), "{written}");
}

#[test]
#[ignore = "runs whole seeds unoptimised: just nightly"]
fn nightly_sweep_resumes_from_its_folder() {
    let folder = tempfile::tempdir().expect("a temporary directory can be created");
    // The default timeout is for the optimised simulator, which is ten times as fast.
    let sweep = ["sweep", "--seeds", "1", "--first", "3", "--seed-seconds", "3000", "--into", "night"];
    for passed in 1..=2 {
        let (has_passed, said, _) = sim(folder.path(), &sweep);
        assert!(has_passed && said.ends_with(&format!(": {passed}\nPASS\n")), "{said}");
    }
    let page = fs::read_to_string(folder.path().join("night/index.html")).expect("the index page exists");
    assert!(page.contains("2 seeds have passed in a row") && page.contains("3 to 4"), "{page}");
}
