//! The simulator's command line stays compatible with its releases: see `docs/compatibility.md`.

#[path = "../../../tests/support/command_line.rs"]
mod command_line;

use std::path::Path;

/// The releases with a snapshot. `UPDATE_EXPECT=1` writes a missing one from the current program.
const RELEASES: [&str; 3] = ["4620d53", "e017737", "bab4449"];

#[test]
fn released_flags_and_variables_are_unchanged() {
    let program = Path::new(env!("CARGO_BIN_EXE_vestibule-sim"));
    let today = command_line::describe(program);
    for release in RELEASES {
        let file =
            Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../tests/released/{release}/simulator-flags.txt"));
        if std::env::var_os("UPDATE_EXPECT").is_some() && !file.exists() {
            std::fs::write(&file, today.iter().map(|line| format!("{line}\n")).collect::<String>())
                .expect("the snapshot is writable");
        }
        let released =
            std::fs::read_to_string(file).expect("the snapshot file exists").lines().map(str::to_owned).collect();
        assert_eq!(command_line::breaking_changes(program, &released, &today), [""; 0], "{release}");
    }
}
