//! Runs this program under callgrind, and reads what it has counted.
//!
//! Callgrind writes a profile at every `marker::mark`, and counts from zero again. Each case stands between two marks, so
//! every second profile is that of a case:
//!
//! ```text
//!   set-up ─1─ holds ─2─ checks, set-up ─3─ joins ─4─ …
//! ```

use crate::Result;
use crate::cases::{CASES, Case};
use crate::marker::MARK;
use std::path::Path;
use std::process::Command;
use std::{env, fs};

pub(crate) fn is_installed() -> bool {
    Command::new("valgrind").arg("--version").output().is_ok()
}

/// Counts the instructions per request of each case. Profiles are saved in `guard-profiles/`, next to the binary.
pub(crate) fn count() -> Result<Vec<u64>> {
    let program = env::current_exe()?;
    let folder = program.with_file_name("guard-profiles");
    // The process id separates runs that share the folder.
    let parts = folder.join(std::process::id().to_string());
    fs::create_dir_all(&parts).map_err(|error| format!("cannot make {}: {error}", parts.display()))?;
    let counts = run_under_callgrind(&program, &parts).and_then(|()| collect(&parts, &folder));
    fs::remove_dir_all(&parts)?;
    counts
}

fn run_under_callgrind(program: &Path, parts: &Path) -> Result<()> {
    let status = Command::new("valgrind")
        .args(["--tool=callgrind", "--quiet", "--callgrind-out-file=part", &format!("--dump-before={MARK}")])
        .arg(program)
        .arg("--play")
        .current_dir(parts)
        // Environment variables can affect valgrind, the allocator and the cryptography libraries.
        .env_clear()
        .envs(env::var_os("PATH").map(|path| ("PATH", path)))
        .status()?;
    if status.success() { Ok(()) } else { Err(format!("the run under valgrind failed ({status})").into()) }
}

fn collect(parts: &Path, folder: &Path) -> Result<Vec<u64>> {
    let part = |number: usize| parts.join(format!("part.{number}"));
    let seen = (1..).take_while(|&number| part(number).exists()).count();
    let made = 2 * CASES.len();
    if seen != made {
        return Err(format!("callgrind saw {seen} calls of {MARK}, but the guard makes {made}").into());
    }
    let mut counts = Vec::new();
    for (Case { name, counted }, number) in CASES.into_iter().zip(1..) {
        let path = part(2 * number);
        let profile = fs::read_to_string(&path)?;
        let total = profile.lines().find_map(|line| line.strip_prefix("totals:")?.trim().parse::<u64>().ok());
        counts.push(total.ok_or_else(|| format!("the profile of {name} has no total"))? / counted as u64);
        fs::rename(path, folder.join(name))?;
    }
    Ok(counts)
}
