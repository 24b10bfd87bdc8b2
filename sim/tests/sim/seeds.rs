//! A seed played twice, by the binary. `just sim` plays the scenarios, with an optimised one.

use std::process::Command;

fn sim(args: &[&str]) -> Result<(), String> {
    let output = Command::new(env!("CARGO_BIN_EXE_vestibule-sim")).args(args).output().expect("the binary starts");
    match output.status.success() {
        true => Ok(()),
        false => Err(format!(
            "{args:?}: {}\n{}",
            String::from_utf8_lossy(&output.stdout),
            String::from_utf8_lossy(&output.stderr)
        )),
    }
}

#[test]
fn one_seed_is_one_run() {
    sim(&["meta", "--seeds", "1", "--first", "4"]).unwrap_or_else(|error| panic!("{error}"));
}

#[test]
fn a_scenario_that_is_not_there_is_no_success() {
    assert!(sim(&["run", "--scenario", "no such scenario"]).is_err());
}
