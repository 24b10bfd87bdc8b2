//! The client's integration tests, in one binary.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on stops")]

mod calls;
mod fake_gateway;
mod rush;
mod samples;
