//! An empty crate that gives each dependency the same features in every development build, so that it is compiled once.
//!
//! Cargo resolves features for the selected packages and targets only. This crate is a default member, which covers
//! `cargo run` and `--features full`, and a dev-dependency of every other member, which covers `cargo test -p` and
//! `cargo test --test`. The shipped build has none of these features. `just features` and `just rebuilds` check this.
//!
//! `anyhow` is listed because `prost-derive` shares its build with the program. Without the program, Cargo would build it
//! with other settings, and then everything above `prost`.
