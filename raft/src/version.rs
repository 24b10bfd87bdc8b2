//! The version that nodes report in their status.

use std::sync::OnceLock;

static VERSION: OnceLock<&'static str> = OnceLock::new();

/// Sets the version that all nodes of this process report. Only the first call has an effect.
///
/// The default is the version of this crate. A binary can add its commit without recompiling this crate for each commit.
pub fn set_reported_version(version: &'static str) {
    VERSION.get_or_init(|| version);
}

pub(crate) fn reported_version() -> &'static str {
    VERSION.get().copied().unwrap_or(env!("CARGO_PKG_VERSION"))
}
