//! The tests of the client, in one program.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on stops")]

mod calls;
mod contract;
mod rush;
mod fake_gateway;
