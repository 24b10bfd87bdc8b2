//! What every process needs from its operating system: output, logs, metrics, traces, signals and limits.

// Declared first, because the other modules use its macros.
#[macro_use]
pub(crate) mod print;

pub(crate) mod allocator;
pub(crate) mod exit_code;
pub(crate) mod logging;
pub(crate) mod metrics;
pub(crate) mod network;
pub(crate) mod open_files;
pub(crate) mod replacement;
pub(crate) mod shutdown;
pub(crate) mod systemd;
pub(crate) mod traces;
