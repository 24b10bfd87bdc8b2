//! Test helpers for both state machines, and the tests that pin the stored encoding.

pub(crate) mod golden;
pub(crate) mod precedence;
mod released_log;
pub(crate) mod rng;
pub(crate) mod transcript;
