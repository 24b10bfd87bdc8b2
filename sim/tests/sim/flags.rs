//! The simulator's command line stays compatible with the last release: see `docs/compatibility.md`.

#[path = "../../../tests/support/command_line.rs"]
mod command_line;

use std::path::Path;

/// `UPDATE_EXPECT=1` writes this release's snapshot from the current program, if it is missing.
const LAST_RELEASE: &str = "3fdb85d";

#[test]
fn released_flags_and_variables_are_unchanged() {
    let today = command_line::describe(Path::new(env!("CARGO_BIN_EXE_vestibule-sim")));
    let release = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/released").join(LAST_RELEASE);
    let file = release.join("simulator-flags.txt");
    if std::env::var_os("UPDATE_EXPECT").is_some() && !file.exists() {
        std::fs::write(&file, today.iter().map(|line| format!("{line}\n")).collect::<String>())
            .expect("the snapshot is writable");
    }
    let released =
        std::fs::read_to_string(file).expect("the snapshot file exists").lines().map(str::to_owned).collect();
    let known = std::fs::read_to_string(release.join("known-changes.txt")).unwrap_or_default();
    let changes = command_line::breaking_changes(&released, &today).into_iter();
    let mut changes: Vec<String> = changes.map(|change| format!("simulator-flags: {change}")).collect();
    changes.retain(|change| !known.lines().any(|line| line == change));
    assert_eq!(changes, [""; 0]);
}
