//! Performance regression check: counts the instructions of a hold, a queue join, a status poll, a page and the join form, and
//! compares them with `baseline.txt`. Unlike timings, instruction counts do not change on a busy machine.
//!
//! ```text
//!   main ──▶ callgrind ──starts this program with --play──▶ cases ──▶ sale ──▶ gateway ──▶ local_cluster
//!    │           │
//!    └─ baseline ◀┘ counts
//! ```
//!
//! Counts depend on the architecture and the compiler. If those differ from the baseline's, or valgrind is missing,
//! nothing is checked, and `--strict` fails.
//!
//! To see where the instructions of 100 holds go, keep the function names:
//!
//! ```sh
//! cargo run --profile checks -p vestibule-guard --config 'profile.checks.package.vestibule-guard.strip=false'
//! callgrind_annotate target/checks/guard-profiles/hold
//! ```

mod baseline;
mod callgrind;
mod cases;
mod forward_auth;
mod keys;
mod local_cluster;
mod marker;
mod sale;

use baseline::Counts;
use std::path::Path;
use std::process::ExitCode;

/// The production allocator.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Every failure ends the guard with its message.
type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

const BASELINE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/baseline.txt");
const COMMAND: &str = "cargo run --profile checks -p vestibule-guard";
const OPTIONS: &str = "\
Without an option it compares the counts with the baseline.
  --strict  also fails if it cannot compare: without valgrind, or with another architecture or compiler
  --write   makes the counts the baseline
  --play    only sends the requests and checks the answers, for a profiler
  --forward-auth  instead times /guard for admitted visitors, beside a bare axum";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let done = match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        [] => compare(false),
        ["--strict"] => compare(true),
        ["--write"] => write(),
        ["--play"] => cases::run_cases(),
        ["--forward-auth"] => forward_auth::run(),
        _ => Err(format!("usage: {COMMAND} -- [OPTION]\n{OPTIONS}").into()),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("guard: {error}");
            ExitCode::FAILURE
        }
    }
}

fn compare(is_strict: bool) -> Result<()> {
    let skip = |reason: &str| {
        if is_strict {
            return Err(reason.into());
        }
        println!("SKIPPED: speed was NOT checked: {reason}");
        Ok(())
    };
    if let Some(reason) = unsupported_reason() {
        return skip(reason);
    }
    let counts = Counts::for_current_build(callgrind::count()?);
    let baseline = Counts::read(Path::new(BASELINE)).inspect_err(|_| print!("{counts}"))?;
    print!("{}", counts.table(&baseline));
    if counts.build != baseline.build {
        return skip(&format!(
            "the baseline is for {}, and this is {}.\n\
             If CI has changed to this build, run `{COMMAND} -- --write` in a commit that changes nothing else.",
            baseline.build, counts.build
        ));
    }
    counts.check(&baseline)
}

fn write() -> Result<()> {
    if let Some(reason) = unsupported_reason() {
        return Err(reason.into());
    }
    let counts = Counts::for_current_build(callgrind::count()?);
    print!("{counts}");
    std::fs::write(BASELINE, counts.to_string()).map_err(|error| format!("cannot write {BASELINE}: {error}").into())
}

/// The reason why instructions cannot be counted in this environment, if any.
fn unsupported_reason() -> Option<&'static str> {
    if cfg!(debug_assertions) {
        return Some("only a build with --release is counted");
    }
    (!callgrind::is_installed()).then_some("valgrind is not installed")
}
