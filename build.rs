//! Sets `VESTIBULE_VERSION`: the package version, with the commit as build metadata where it is known (`0.4.0+4620d536`).
//!
//! The commit comes from `VESTIBULE_COMMIT`, for builds without a repository, or else from Git.

use std::env;
use std::path::Path;
use std::process::Command;

fn main() {
    println!("cargo::rerun-if-env-changed=VESTIBULE_COMMIT");
    let version = env!("CARGO_PKG_VERSION");
    match env::var("VESTIBULE_COMMIT").ok().filter(|commit| !commit.is_empty()).or_else(commit_from_git) {
        Some(commit) if commit.len() <= 64 && commit.bytes().all(|byte| byte.is_ascii_hexdigit()) => {
            println!("cargo::rustc-env=VESTIBULE_VERSION={version}+{commit}");
        }
        Some(commit) => println!("cargo::error=VESTIBULE_COMMIT is {commit:?}: expected a hexadecimal commit hash"),
        None => println!("cargo::rustc-env=VESTIBULE_VERSION={version}"),
    }
}

fn commit_from_git() -> Option<String> {
    // Sources that were copied into another repository must not report its commit.
    if !Path::new(".git").exists() {
        return None;
    }
    // The reflog changes with every commit and checkout. Cargo would rebuild every time for a file that is missing.
    for name in ["HEAD", "logs/HEAD"] {
        if let Some(file) = git(&["rev-parse", "--git-path", name]).filter(|file| Path::new(file).exists()) {
            println!("cargo::rerun-if-changed={file}");
        }
    }
    git(&["rev-parse", "--short=8", "HEAD"])
}

fn git(args: &[&str]) -> Option<String> {
    let output = Command::new("git").args(args).output().ok().filter(|output| output.status.success())?;
    Some(String::from_utf8(output.stdout).ok()?.trim().to_owned())
}
