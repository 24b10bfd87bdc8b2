//! The client's integration tests, in one binary.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on stops")]

mod calls;
mod contract;
mod fake_gateway;
mod rush;
