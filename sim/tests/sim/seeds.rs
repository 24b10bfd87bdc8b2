//! The exit status of the binary. `just sim` runs seeds and scenarios, and checks that they are deterministic.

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
fn unknown_scenario_fails() {
    assert!(sim(&["run", "--scenario", "no such scenario"]).is_err());
}
