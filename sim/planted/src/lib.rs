//! Mutation testing with planted bugs: an undetected bug means that a test is missing.
//!
//! The product's code contains none of these bugs. `bugs/` lists them as code replacements, and this crate's binary
//! applies them all to one copy of the workspace. Each replacement is behind a runtime switch, so the copy is built
//! once and behaves like the original until a bug is enabled.
//!
//! An example entry:
//!
//! ```text
//! refund-twice: An order's refund is due twice.
//! engine/src/shard/payments/refund_order.rs in fn refund_part
//! - order.refund_due.amount += amount.amount;
//! + order.refund_due.amount += 2 * amount.amount;
//! ```
//!
//! - The first line names the bug, with an optional description.
//! - The second line names the file. If the snippet is not unique there, ` in ` adds the enclosing item.
//! - The snippet is an expression, or whole statements without a `let` that later code needs. White space is ignored.
//!   It must match exactly once, so that a test of this crate detects a refactoring that breaks the entry.
//! - More snippets may follow, in any file. An empty line ends the entry.
//!
//! # Running
//!
//! - `just planted "credit"` enables each engine bug with that word in turn. An engine test must fail.
//! - `just mutants` enables each cluster bug in turn and replays the run that `catches.txt` stores for it. If no
//!   checker reports the bug, it searches other runs. Inconclusive runs do not count.
//! - `target/planted/target/checks/vestibule-sim run --seed 7 --plant refund-twice` runs one bug. `explain`, `shrink`
//!   and `sweep` also take `--plant`.
//! - `cargo test every_bug` reports the entries that no longer apply.

pub mod patch;

use std::sync::OnceLock;
use std::sync::atomic::AtomicU64;

/// The test suite that must detect a bug.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Watcher {
    /// The tests of the engine's library.
    Tests,
    /// The checkers of the simulator.
    Simulator,
}

/// All bug lists, each with the suite that must detect its bugs.
const LISTS: [(Watcher, &str); 4] = [
    (Watcher::Simulator, include_str!("../bugs/simulator.txt")),
    (Watcher::Tests, include_str!("../bugs/tests-directory.txt")),
    (Watcher::Tests, include_str!("../bugs/tests-shard.txt")),
    (Watcher::Tests, include_str!("../bugs/tests-state.txt")),
];

/// A bug that can be planted.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Bug {
    /// The bug's name on the command line.
    pub name: &'static str,
    /// A description, if the name is not self-explanatory.
    pub what: &'static str,
    /// The test suite that must detect the bug.
    pub watcher: Watcher,
    /// The bug's code changes.
    pub edits: Vec<Edit>,
}

/// A code snippet and its faulty replacement.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Edit {
    /// The file path, relative to the workspace root.
    pub file: &'static str,
    /// The opening text of the item that contains the snippet.
    pub item: Option<&'static str>,
    /// The original snippet.
    pub old: String,
    /// The faulty replacement.
    pub new: String,
}

/// Every bug, in the order of the lists.
pub fn bugs() -> Vec<Bug> {
    let blocks = LISTS.iter().flat_map(|(watcher, list)| list.split("\n\n").map(|block| (*watcher, block)));
    blocks.filter_map(|(watcher, block)| read(watcher, block)).collect()
}

/// Parses a bug entry. Returns `None` if the block contains only comments.
fn read(watcher: Watcher, block: &'static str) -> Option<Bug> {
    let mut lines = block.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let (name, what) = lines.next().map(|head| head.split_once(": ").unwrap_or((head, "")))?;
    let mut edits: Vec<Edit> = Vec::new();
    let mut place = ("", None);
    let mut is_open = false;
    for line in lines {
        if let Some(old) = line.strip_prefix('-') {
            if !is_open {
                edits.push(Edit { file: place.0, item: place.1, ..Edit::default() });
            }
            is_open = true;
            edits.last_mut()?.old += old;
        } else if let Some(new) = line.strip_prefix('+') {
            is_open = false;
            edits.last_mut()?.new += new;
        } else {
            is_open = false;
            place = line.split_once(" in ").map_or((line, None), |(file, item)| (file, Some(item)));
        }
    }
    Some(Bug { name, what, watcher, edits })
}

/// The environment variable that names the bug to enable.
pub const VARIABLE: &str = "VESTIBULE_PLANTED";

/// Whether this build is the mutated copy. Other builds never check the switch.
pub const IS_COPY: bool = cfg!(feature = "copied");

/// The error for requesting a bug in a build without planted bugs.
pub const NO_COPY: &str = "this build has no planted bugs. `just mutants` makes a copy that has them, in target/planted: \
                           its simulator is target/planted/target/checks/vestibule-sim";

/// Shared state for bugs that pass a number between snippets.
pub static NOTE: AtomicU64 = AtomicU64::new(0);

static PLANTED: OnceLock<String> = OnceLock::new();

/// The name of the bug that is switched on; empty if there is none.
fn name() -> &'static str {
    PLANTED.get_or_init(|| std::env::var(VARIABLE).unwrap_or_default())
}

/// Whether a bug is switched on.
pub fn is(bug: &str) -> bool {
    name() == bug
}

/// The bug that is switched on.
pub fn planted() -> Option<&'static str> {
    Some(name()).filter(|name| !name.is_empty())
}

/// Enables a bug for the whole process. Must be called before any switch is read. `Err` gives the reason for a failure.
pub fn plant(name: &str) -> Result<(), String> {
    if !IS_COPY {
        return Err(NO_COPY.to_owned());
    }
    if !bugs().iter().any(|bug| bug.name == name) {
        return Err(format!("there is no bug called {name}"));
    }
    PLANTED.set(name.to_owned()).map_err(|name| format!("it is too late for {name}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;
    use std::path::Path;

    /// Detects, without a build, a bug that no longer applies after a refactoring.
    #[test]
    fn every_bug_still_applies() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let broken: Vec<String> = patch::bent_files(&root, &bugs()).into_iter().filter_map(Result::err).collect();
        assert!(broken.is_empty(), "fix these in sim/planted/bugs:\n{}", broken.join("\n"));
    }

    /// A snippet that is only part of an expression can match, yet break the copy's build.
    #[test]
    #[ignore = "needs rustfmt: just integration"]
    fn mutated_files_parse() {
        use std::io::Write;
        use std::process::{Command, Stdio};
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        for (file, text) in patch::bent_files(&root, &bugs()).into_iter().flatten() {
            let mut parser = Command::new("rustfmt");
            parser.args(["--edition", "2024"]).stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::piped());
            let Ok(mut parser) = parser.spawn() else {
                return vestibule_servers::skip_test("rustfmt is not installed");
            };
            // If the parser has exited early, its error is reported below.
            let _ = parser.stdin.take().expect("it is piped").write_all(text.as_bytes());
            let said = String::from_utf8_lossy(&parser.wait_with_output().expect("it ends").stderr).into_owned();
            assert!(!said.contains("<stdin>:"), "{file}: {said}");
        }
    }

    #[test]
    fn bugs_are_complete_and_uniquely_named() {
        let mut names = BTreeSet::new();
        for bug in bugs() {
            assert!(names.insert(bug.name), "{} is there twice", bug.name);
            assert!(!bug.edits.is_empty(), "{} changes nothing", bug.name);
            for edit in &bug.edits {
                assert!(
                    !edit.file.is_empty() && !edit.old.is_empty() && edit.old != edit.new,
                    "{}: {edit:?}",
                    bug.name
                );
            }
        }
    }

    /// Ensures that a release contains neither planted bugs nor the switch that enables them.
    #[test]
    fn only_simulator_references_planted_bugs() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let read = |member: &str| std::fs::read_to_string(root.join(member).join("Cargo.toml")).expect("a manifest");
        let workspace = read(".");
        let members = workspace.lines().find_map(|line| line.strip_prefix("members = [")).expect("the list of members");
        let is_shipped = |member: &&str| !member.starts_with("sim");
        for member in members.split('"').skip(1).step_by(2).filter(is_shipped).chain(["."]) {
            let manifest = read(member);
            let own = manifest.split("[package]").last().unwrap_or_default();
            assert!(!own.contains("vestibule-planted"), "{member} depends on planted bugs");
        }
        assert!(!IS_COPY && plant("skip-sync").is_err());
    }
}
