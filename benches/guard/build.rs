//! Embeds build information in the guard, because instruction counts of different builds are not comparable.

use std::env;
use std::error::Error;
use std::process::Command;

fn main() -> Result<(), Box<dyn Error>> {
    let version = String::from_utf8(Command::new(env::var("RUSTC")?).arg("--version").output()?.stdout)?;
    let version = version.split_whitespace().nth(1).ok_or("rustc names no version")?;
    println!("cargo::rustc-env=GUARD_RUSTC={version}");
    println!("cargo::rustc-env=GUARD_TARGET={}", env::var("TARGET")?);
    println!("cargo::rerun-if-changed=build.rs");
    Ok(())
}
