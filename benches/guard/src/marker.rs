//! The marker call that separates callgrind profiles.

/// The function of the C library that [`mark`] calls, and nothing else does. A function of ours would not do: release
/// builds have no names. Callgrind's own requests need unsafe code.
pub(crate) const MARK: &str = "getppid";

/// Ends one profile and begins the next. Without callgrind it has no effect.
pub(crate) fn mark() {
    std::hint::black_box(std::os::unix::process::parent_id());
}
