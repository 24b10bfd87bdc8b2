//! An empty crate that enables the dependency features which tests and broker clients need.
//!
//! Cargo unifies features over all default members. With this member, `cargo run`, `cargo test` and
//! `cargo test --features full` compile each dependency once. No crate depends on it, so a build with `-p vestibule` has
//! none of these features. `just features` checks both, and names the features that are missing here.
