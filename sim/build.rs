//! Embeds the scenarios and the commit id in the binary. A seed reproduces a run only with the same build.

use std::path::Path;
use std::process::Command;
use std::{env, fs, io};

/// The output of a git command; `None` without git or outside a repository.
fn git(args: &[&str]) -> Option<String> {
    let output = Command::new("git").args(args).output().ok().filter(|output| output.status.success())?;
    String::from_utf8(output.stdout).ok().map(|text| text.trim().to_owned())
}

/// The list of all scenarios, as Rust.
fn scenarios() -> io::Result<String> {
    let mut files = fs::read_dir("scenarios")?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
    files.sort();
    let mut list = String::new();
    for file in files.iter().filter(|file| file.extension().is_some_and(|extension| extension == "txt")) {
        let name = file.file_stem().unwrap_or_default().to_string_lossy();
        let text = fs::read_to_string(file)?;
        let about = text.lines().map_while(|line| line.strip_prefix('#')).map(str::trim).collect::<Vec<_>>().join(" ");
        list += &format!("Scenario {{ name: {name:?}, about: {about:?}, text: {text:?} }},\n");
    }
    Ok(format!("&[{list}]"))
}

fn main() -> io::Result<()> {
    fs::write(Path::new(&env::var_os("OUT_DIR").unwrap_or_default()).join("scenarios.rs"), scenarios()?)?;
    let commit = git(&["describe", "--always", "--dirty", "--exclude=*"]).unwrap_or_else(|| "unknown".to_owned());
    println!("cargo::rustc-env=VESTIBULE_COMMIT={commit}");
    // Run this script again after a commit, and after a change to any source that a run depends on.
    let logs = git(&["rev-parse", "--git-path", "logs/HEAD"]);
    let builds = ["../Cargo.toml", "../Cargo.lock", "../.cargo", "../rust-toolchain.toml"];
    let sources = ["../engine", "../raft", "../gateway", "../client", "../proto", "."];
    for path in logs.iter().map(String::as_str).chain(builds).chain(sources).filter(|path| Path::new(path).exists()) {
        println!("cargo::rerun-if-changed={path}");
    }
    Ok(())
}
