//! Reports tests that cannot run on this machine. Every skip in the workspace goes through [`skip_test`].

use std::fmt::Display;
use std::io::Write;

/// The tests that CI may skip: a name and a reason on each line.
const ALLOWED: &str = include_str!("../allowed-skips.txt");

/// Prints that the current test is skipped, with its name and the reason. The caller then returns.
///
/// # Panics
///
/// If `VESTIBULE_SERVERS` is `required`, as in CI, and the test is not listed in `allowed-skips.txt`.
#[track_caller]
pub fn skip_test(reason: impl Display) {
    // The test harness names each test's thread after the test.
    let thread = std::thread::current();
    let test = thread.name().unwrap_or("an unnamed thread");
    let is_strict = std::env::var_os("VESTIBULE_SERVERS").is_some_and(|value| value == "required");
    assert!(!is_strict || is_listed(ALLOWED, test), "{test} must not be skipped, but {reason}");
    // The harness hides the output of `eprintln!` when a test passes.
    let _ = writeln!(std::io::stderr(), "SKIPPED {test}: {reason}");
}

/// Skips the current test because a program is not installed. See [`skip_test`].
#[track_caller]
pub fn skip(name: &str, how_to_install: &str) {
    skip_test(format_args!("{name} is not installed; {how_to_install}"));
}

fn is_listed(list: &str, test: &str) -> bool {
    let entries = list.lines().filter_map(|line| line.split_once(": "));
    entries.filter(|(_, reason)| !reason.trim().is_empty()).any(|(name, _)| name == test)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::process::Command;

    #[test]
    fn an_entry_needs_the_full_name_and_a_reason() {
        let list = "# disk::commented: no reason\ndisk::full: needs root\ndisk::slow: \ndisk::torn\n";
        let tests = ["disk::full", "full", "disk::slow", "disk::torn", "disk::commented"];
        assert_eq!(tests.map(|test| is_listed(list, test)), [true, false, false, false, false]);
    }

    #[test]
    fn a_skip_is_printed_and_fails_in_strict_mode() {
        const TEST: &str = "skips::tests::a_skip_is_printed_and_fails_in_strict_mode";
        // The test runs itself as a child process, in which it only skips.
        if std::env::var_os("VESTIBULE_SKIP_CHILD").is_some() {
            return skip_test("the disk is missing");
        }
        let run = |mode| {
            let mut child = Command::new(std::env::current_exe().unwrap());
            child.args(["--exact", TEST]).env("VESTIBULE_SKIP_CHILD", "1").env("VESTIBULE_SERVERS", mode);
            child.output().unwrap()
        };
        let lenient = run("");
        let strict = run("required");
        assert!(lenient.status.success());
        assert_eq!(String::from_utf8_lossy(&lenient.stderr), format!("SKIPPED {TEST}: the disk is missing\n"));
        assert!(!strict.status.success());
        assert!(String::from_utf8_lossy(&strict.stdout).contains("must not be skipped, but the disk is missing"));
    }
}
